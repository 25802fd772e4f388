"""Turns the captions that an author has declared for a scenario into steps that a page can draw.

`declared.py` finds the captions of a run, `message_patterns.py` reads their `messages`, and
`steps.py` chooses the events and the cells of each step. `causes.py` adds what these events need,
`whole_story.py` fills the last step, and `remarks.py` tells of what is left out.
`notes.py` does the same for the notes of a link, with `first_effect.py` for those on faults.
Nothing here writes or chooses a caption.

The account of an unchanged preset has each step in its last tick, so steps come after the first
diagram, and reach recordings and classes as the account does. For notes, the page sends the
declarations in the command `steps`. Through `library_digests.py`, an edited copy of a protocol
shows no caption of another run.
"""
