"""A person's own protocol, in a file, a folder or a zip archive.

Creates it, reads it, warns of its likely mistakes, and stops its endless loops.
"""
