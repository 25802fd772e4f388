"""Challenges as homework: the rules in a challenge's link, and the command `check`, which marks
the links that students hand in. It never runs code from a link, and uses no network.
"""
