"""Finds what makes a person's own protocol run wrongly, although it loads.

The checks read the source and the loaded classes once. They add nothing to a run or a search.
"""
