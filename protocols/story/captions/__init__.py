"""Turns the captions that an author has declared for a scenario into steps that a page can draw.

`declared.py` finds the captions of a run, `message_patterns.py` reads their `messages`, and
`steps.py` chooses the events and the cells of each step. Nothing here writes or chooses a caption.
"""
