"""Shapes and the widths of texts, for state views and for exported pictures."""
