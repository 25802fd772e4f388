"""A run as the text of a file. The arguments are `scenario` and the fields of PictureOptions."""

from __future__ import annotations

import json
from collections.abc import Callable
from functools import partial
from typing import Any

from protocols import Run, parse, pictures


def _export(
    write: Callable[[Run, pictures.PictureOptions], str],
    scenario: str,
    ticks: list[int] | None = None,
    **options: Any,
) -> str:
    chosen = pictures.PictureOptions(ticks=(ticks[0], ticks[1]) if ticks else None, **options)
    return write(Run(parse(scenario)).finish(), chosen)


def view(scenario: str, event: int, **options: Any) -> str:
    """A whole state view after the event with that number."""
    return _export(pictures.view_svg, scenario, events=event + 1, **options)


def storyboard(scenario: str, panels: str = "", **options: Any) -> str:
    """`panels` are ticks as the user has typed them."""
    ticks = pictures.parse_panels(panels)
    return _export(pictures.storyboard_svg, scenario, panels=ticks, **options)


svg = partial(_export, pictures.svg)
slide = partial(_export, pictures.slide_svg)
mermaid = partial(_export, pictures.mermaid)
text = partial(_export, pictures.text)
run_json = partial(_export, lambda run, options: json.dumps(pictures.run_json(run, options)))
