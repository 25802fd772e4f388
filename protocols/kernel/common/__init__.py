"""What all of the kernel uses: errors, limits, frozen values, keyed randomness, memoisation.

Also the words for lists and faults, the ids of twins, and an author's own modules and lines.
"""
