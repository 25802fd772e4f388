"""Lays out and draws a run's sequence diagram as shapes."""
