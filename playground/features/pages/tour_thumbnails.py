"""Chooses the run and the ticks that a tour's thumbnail shows."""

from __future__ import annotations

import re
from typing import Final

from django.utils.safestring import SafeString

from playground.features.pages.prebuilt import prebuilt
from playground.features.pages.thumbnails import thumbnail
from playground.features.pages.tour_list import TourCard
from protocols import Run, parse
from protocols.pictures.content.messages import Arrow
from protocols.pictures.content.timeline import read_timeline

VISIBLE_FAULT: Final = re.compile(r"do=(?:drop|crash|cut|traitor|twin|powerloss):")
EVENTS_MAX: Final = 250
ARROWS_PER_NODE: Final = 3
"""Few enough to tell them apart. The picture still shows all that are sent in its last tick."""


def tour_thumbnail(card: TourCard) -> SafeString:
    """One of the tour's runs, around its first lost message or lie."""
    text = telling_run(card.runs or [card.scenario])
    first_tick, last_tick = _shown_ticks(text)
    picture = thumbnail(text, first_tick=first_tick, last_tick=last_tick, tall=True)
    # The card's width depends on the length of its track.
    return SafeString(picture.replace("<svg ", '<svg preserveAspectRatio="none" ', 1))


@prebuilt
def _shown_ticks(text: str) -> tuple[int, int | None]:
    run = Run(parse(text))
    run.extend(EVENTS_MAX)
    ended = [one for one in read_timeline(run, range(len(run.events))).arrows if one.end_at]
    arrows = [one for one in ended if one.look.weight != "quiet"] or ended
    shown = around_first_fault(arrows, ARROWS_PER_NODE * len(run.scenario.protocol.places))
    first_tick = min((one.sent_at for one in shown), default=0)
    return first_tick, max((one.end_at or 0 for one in shown), default=None)


def telling_run(runs: list[str]) -> str:
    """The simplest run with a visible fault. If there is none, the run in which most is done."""
    if faulty := [run for run in runs if VISIBLE_FAULT.search(run)]:
        return min(faulty, key=lambda run: run.count("do="))
    return max(runs, key=lambda run: run.count("do="))


def around_first_fault(arrows: list[Arrow], count: int) -> list[Arrow]:
    """That many arrows in a row. Without a lost message or a lie, they are the first."""
    faults = (place for place, one in enumerate(arrows) if one.lie or one.fate != "delivered")
    start = max(0, min(next(faults, 0) - count // 2, len(arrows) - count))
    return arrows[start : start + count]
