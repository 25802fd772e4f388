"""Turns what a page asks for into arguments of the command line."""

from __future__ import annotations

from msgspec import UNSET

from playground.lab.frames import LabCommand, Measuring, Seeking, Shrinking
from protocols import parse


def arguments_for(command: LabCommand) -> list[str]:
    """The arguments; none if the command asks for no job. Raises errors.Refused for a
    bad scenario.
    """
    if command.measure is not UNSET:
        words = _measure(command.measure)
    elif command.find is not UNSET:
        words = _find(command.find)
    elif command.shrink is not UNSET:
        return _shrink(command.shrink)
    else:
        return []
    return [*words, "--format", "lines"]


def _measure(wanted: Measuring) -> list[str]:
    sweep = [f"--sweep={wanted.sweep}", f"--seeds={wanted.seeds}"]
    about = [] if wanted.formula is UNSET else [f"--formula={wanted.formula}"]
    return ["measure", parse(wanted.scenario).text, *sweep, *about]


def _find(wanted: Seeking) -> list[str]:
    words = ["find", parse(wanted.scenario).text, f"--within={wanted.seconds}s"]
    if wanted.property:
        words.append(f"--property={wanted.property}")
    if wanted.faults is not UNSET:
        bounds = ",".join(f"{kind}={most}" for kind, most in sorted(wanted.faults.items()) if most)
        words.append(f"--faults={bounds or 'none'}")
    if wanted.fewer is not UNSET:
        words.append(f"--smaller-than={wanted.fewer}")
    if wanted.fair:
        words.append("--fair")
    return [*words, *(f"--another={parse(one).text}" for one in wanted.unlike)]


def _shrink(wanted: Shrinking) -> list[str]:
    named = [f"--property={wanted.property}"] if wanted.property else []
    return ["shrink", parse(wanted.scenario).text, *named, "--format", "json"]
