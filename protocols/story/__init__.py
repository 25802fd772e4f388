"""Tells what a run shows. Imports go one way: facts, words, readers, replay, report."""
