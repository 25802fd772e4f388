"""The exhaustive search: every run of a scenario within given bounds.

Time is left out. Instead of a tick for each event there is every order of events that the network
allows, so one search covers all delays.
"""
