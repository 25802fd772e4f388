"""Costs in calls of a function, which a busy machine does not change."""

from collections.abc import Callable
from cProfile import Profile
from typing import Any


def calls_of(profile: Profile, function: Callable[..., Any]) -> int:
    return sum(one.callcount for one in profile.getstats() if one.code is function.__code__)
