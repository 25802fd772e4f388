"""Sends runs to pages: `simulator/` steps them, and `wire/` describes their frames."""
