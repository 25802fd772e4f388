"""“Keep it undecided”: the adversary of Fischer, Lynch and Paterson (1985), played against Paxos.

`ordered_run` simulates steps in a chosen order, `continuations` shows that a value is still
possible, `adversary` chooses the rounds, and `report` writes them for the page.
If its run changes, replace the links in teaching/lessons/tours/flp.md.
"""
