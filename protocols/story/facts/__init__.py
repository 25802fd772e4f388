"""Records about a run and its faults. Nothing here writes a sentence.

Only `guesses` reads English: the labels of a protocol's author.
"""
