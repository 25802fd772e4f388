"""Lessons: Markdown files with moments of runs, questions and tasks. See docs/lessons.md."""
