"""Chooses the events that lead from the faults of a run to its harm, and the steps to label.

`dependencies.py` reads what each step depends on, `ends.py` finds the causes and the sides of the
conflict, and `selection.py` chooses what to show between them.

A short version has what the verdict names: the messages that brought the conflicting values to
their nodes, and the failed attempts before a node gives up. If the verdict names another node
later, the short version gains that node's message.

The account has the short version in the tick in which a harm begins, and an extended one in the
tick of such a gain. Handlers run again to show which fields they read, and no later event is used.
The page decides whether the story fits without it, and lays out its events as it does all others.
"""
