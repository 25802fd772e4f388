"""HotStuff: constants that several of its files use."""

Chain = tuple[str, ...]  # blocks from the first on, each its view and its command: 1a, 2b, 5c
