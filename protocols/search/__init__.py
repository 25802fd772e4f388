"""The searches for a run that violates a property, and how they share the work.

`analysis` and `explain` report what they find, and `jobs` starts them for every front end.
"""
