"""The routes that answer with a picture or a text of a run, a link preview or a QR code.

Each web worker draws in two lasting processes, a quick and a slow one, in whose queues the clients'
addresses take turns.
"""
