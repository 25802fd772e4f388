"""The guided search: random runs with requests and faults, which go on from states that were new.

It also varies the scenario itself, so it finds violations for which nobody has written one.
"""
