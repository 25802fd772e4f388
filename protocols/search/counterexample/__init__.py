"""A violation that a search found, and how it is shrunk."""
