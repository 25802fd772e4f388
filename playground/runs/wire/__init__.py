"""The JSON that server and browser exchange; static/js/wire.js is generated from it.

The page sends actions without waiting for answers, except behind a change of parameters. Undo and
the address get an action when it is sent, and lose it again if the server refuses it.
"""
