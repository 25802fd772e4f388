"""The seed of the tests' random input. It is 0 in the checks, and `./dev soak` draws another."""

import os
from random import Random

SEED = int(os.environ.get("TEST_SEED", "0"))


def seeded(key: str | int) -> Random:
    """A generator for input of which any sample must pass. A chosen example takes `Random(key)`."""
    return Random(f"{key} with seed {SEED}" if SEED else key)
