"""The invariants on which catch-up, rejoining and retries rely, where Parley adds such rules.

Each module has a dict INVARIANTS with the functions of some protocols. They have the form of a
safety property, and must hold after every tick of a run within the tolerated faults.
"""

from functools import cache
from importlib import import_module
from pkgutil import iter_modules


@cache
def invariants_of(slug):
    modules = [import_module(f"{__name__}.{one.name}") for one in iter_modules(__path__)]
    return [invariant for one in modules for invariant in one.INVARIANTS.get(slug, ())]
