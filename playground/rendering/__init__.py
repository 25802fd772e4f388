"""Renders pictures in child processes, within limits, and caches them."""
