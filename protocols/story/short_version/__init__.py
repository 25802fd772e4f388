"""Chooses the events that lead from the faults of a run to its harm, and the steps to label.

`dependencies.py` reads what each step depends on, `ends.py` finds the causes and the sides of the
conflict, and `selection.py` chooses what to show between them.
"""
