"""Renders pictures, reads lessons, solves their tasks and checks histories.

The work is done in child processes, within limits, and its results are cached.
"""
