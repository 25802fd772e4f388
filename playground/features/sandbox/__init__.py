"""Serves what a browser needs to run a visitor's protocol. The server never runs that code.

The sandbox is an iframe with an opaque origin and `default-src 'none'`, whose replies the page
validates.

A module's bytecode is sent only if the digests of its source and of Pyodide match, so stale
bytecode only costs time. The browser keeps Python's files and a snapshot of its memory, about
70 MB. The snapshot has up to eight unedited protocols, and is taken before a worker gets any
visitor's code.
"""
