"""The HTML pages, except those of rooms and histories.

Among them are the catalogue, the run and its embed, comparisons, tours, challenges, exercises, the
editor and its guide, the glossary, and the page for teachers.
"""
