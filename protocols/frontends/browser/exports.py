"""A run as the text of a file. It takes `scenario`, `decisive` and the fields of PictureOptions."""

from __future__ import annotations

import json
from collections.abc import Callable, Generator
from functools import partial
from time import monotonic
from typing import Any, Final

from protocols import Run, own_slugs, parse, pictures
from protocols.pictures.options import DecisiveOptions
from protocols.pictures.preparation import prepare, run_for_export, within

Export = Generator[int, None, str]
"""Yields the ticks that it reaches, and returns the text."""
ADVICE: Final = "Choose an earlier moment, or a diagram of fewer ticks."


def _export(
    name: str,
    write: Callable[[Run, pictures.PictureOptions], str],
    scenario: str,
    ticks: list[int] | None = None,
    seconds: float | None = None,
    **options: Any,
) -> Export:
    """For a long run, the page gives the `seconds` after which it stops a visitor's code."""
    kind = DecisiveOptions if options.pop("decisive", False) else pictures.PictureOptions
    chosen = kind(ticks=(ticks[0], ticks[1]) if ticks else None, **options)
    run = run_for_export(parse(scenario), name)
    if seconds:
        steps = prepare(run, name, chosen)
        for step in within(steps, seconds, monotonic, ADVICE) if own_slugs() else steps:
            yield step.tick
    return write(run, chosen)


def view(scenario: str, event: int, **options: Any) -> Export:
    """A whole state view after the event with that number."""
    return _export("view", pictures.view_svg, scenario, events=event + 1, **options)


def storyboard(scenario: str, panels: str = "", **options: Any) -> Export:
    """`panels` are ticks as the user has typed them."""
    ticks = pictures.parse_panels(panels)
    return _export("storyboard", pictures.storyboard_svg, scenario, panels=ticks, **options)


svg = partial(_export, "svg", pictures.svg)
slide = partial(_export, "slide", pictures.slide_svg)
mermaid = partial(_export, "mermaid", pictures.mermaid)
text = partial(_export, "text", pictures.text)
run_json = partial(_export, "json", lambda run, chosen: json.dumps(pictures.run_json(run, chosen)))
