"""Calculations over many runs: searches, measurements, shrunk violations, solved challenges."""
