"""Challenges as homework: the rules in a challenge's link, and the marks for the links that
students hand in. Nothing here runs code from a link, or uses the network.
"""
