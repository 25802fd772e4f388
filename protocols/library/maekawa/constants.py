"""Maekawa: constants that several of its files use."""

Wish = tuple[int, str]  # a request: its timestamp and the id of the requesting node
