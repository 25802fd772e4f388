"""The searches for a run that violates a property, and how they share the work.

`analysis` and `explain` report what they find, and `jobs` starts them for every front end.

A search of the given scenario takes turns between `exhaustive/`, `random_walk/` and `untimed/`. A
widened one tries the nearest configurations, then `guided/` and `untimed/` runs with several
parameters, and partition stories. One with twins uses only `guided/`. Only a violation that an
ordinary simulation of its link shows is reported.
"""
