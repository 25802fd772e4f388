"""The seed of the tests' random input. It is 0 in the checks, and `./dev soak` draws another."""

import os
from random import Random

SEED = int(os.environ.get("TEST_SEED", "0"))


def seeded(key: str | int) -> Random:
    """A generator for input of which any sample must pass. A chosen example takes `Random(key)`."""
    return Random(f"{key} with seed {SEED}" if SEED else key)


def has_reached(is_enough: object) -> bool:
    """For a count of the random cases that reach a test's subject. Such a count is chosen for the
    seed of the checks. With another seed a sample may miss it by chance, and that is no fault."""
    return bool(SEED or is_enough)
