"""Turns a page's search or measurement into arguments of the command line.

The server's lab and the browser's sandbox both use it. playground/lab/frames.py defines the fields.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from protocols import parse

DEFAULT_SEEDS: Final = 100
DEFAULT_SECONDS: Final = 10


def arguments_for(command: Mapping[str, Any]) -> list[str]:
    """The arguments; none if the command asks for no job. Raises Refused for a bad scenario."""
    if "measure" in command:
        return [*_measure(command["measure"]), "--format", "lines"]
    if "find" in command:
        return [*_find(command["find"]), "--format", "lines"]
    if "shrink" in command:
        return [*_shrink(command["shrink"]), "--format", "json"]
    return []


def _measure(wanted: Mapping[str, Any]) -> list[str]:
    sweep = [f"--sweep={wanted['sweep']}", f"--seeds={wanted.get('seeds', DEFAULT_SEEDS)}"]
    about = [f"--formula={wanted['formula']}"] if "formula" in wanted else []
    return ["measure", parse(wanted["scenario"]).text, *sweep, *about]


def _find(wanted: Mapping[str, Any]) -> list[str]:
    within = f"--within={wanted.get('seconds', DEFAULT_SECONDS)}s"
    words = ["find", parse(wanted["scenario"]).text, within, *_property(wanted)]
    if "faults" in wanted:
        bounds = [f"{kind}={most}" for kind, most in sorted(wanted["faults"].items()) if most]
        words.append(f"--faults={','.join(bounds) or 'none'}")
    if "fewer" in wanted:
        words.append(f"--smaller-than={wanted['fewer']}")
    if wanted.get("fair"):
        words.append("--fair")
    return [*words, *(f"--another={parse(one).text}" for one in wanted.get("unlike", ()))]


def _shrink(wanted: Mapping[str, Any]) -> list[str]:
    return ["shrink", parse(wanted["scenario"]).text, *_property(wanted)]


def _property(wanted: Mapping[str, Any]) -> list[str]:
    return [f"--property={wanted['property']}"] if wanted.get("property") else []
