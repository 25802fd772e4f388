"""Reads the addresses of pictures. Every function raises Refused for what is not allowed."""

from __future__ import annotations

import re
from typing import Final
from urllib.parse import unquote_plus

from playground.features.pages.protocol_list import description, first_scenario
from protocols import Refused, errors, link_text, parse
from protocols.pictures import PictureOptions, parse_panels, parse_ticks
from protocols.pictures.options import DecisiveOptions
from protocols.teaching.homework.rules import RULE_KEYS, read_rules

NUMBER: Final = "([0-9]{1,9})"
SHORT_PATH: Final = re.compile(r"/s/[a-z0-9]{1,32}", re.ASCII | re.IGNORECASE)
RUN_PATH: Final = re.compile(r"/([a-z0-9-]+)/(?:\?([^#]*))?(#[!-~]*)?")


def read_picture_query(
    slug: str, query: str, origin: str, names: tuple[str, ...]
) -> tuple[str, PictureOptions]:
    """The canonical scenario and the options with these names, unless a parameter has the name."""
    parameters = _parameters(slug)
    given: dict[str, str] = {}
    rest = []
    for piece in link_text.query_pieces(query, parameters):
        key, _, value = piece.partition("=")
        if key in (*names, *RULE_KEYS) and key not in parameters:
            given[key] = unquote_plus(value)
        else:
            rest.append(piece)
    scenario = read_scenario(slug, "&".join(rest))
    events = _number("event", given["event"]) + 1 if "event" in given else None
    shown = given.get("show")
    options = (DecisiveOptions if shown == "decisive" else PictureOptions)(
        theme=given.get("theme", "light"),
        ticks=_ticks(given["ticks"]) if "ticks" in given else None,
        events=_number("events", given["events"]) if "events" in given else events,
        origin=origin,
        view=given.get("view", ""),
        panels=parse_panels(given.get("panels", "")),
        challenge=_challenge(given, scenario),
        show_all=shown == "all",
    )
    if shown not in (None, "all", "decisive"):
        raise _refusal("show", "“all” or “decisive”", given["show"])
    return scenario, options


def read_scenario(slug: str, query: str) -> str:
    """The canonical scenario. As on the stage, an empty query means the first preset."""
    if link_text.query_pieces(query, _parameters(slug)):
        return parse(f"{slug}/?{query}").text
    return first_scenario(slug)


def read_qr_path(path: str) -> str:
    """The path of a short link, or the canonical path of a run with its fragment."""
    if SHORT_PATH.fullmatch(path):
        return path
    if found := RUN_PATH.fullmatch(path):
        slug, query, fragment = found.groups("")
        return f"/{read_scenario(slug, query)}{fragment}"
    raise _refusal("path", "the path of a run or a short link, such as /raft/?n=5", path)


def _parameters(slug: str) -> list[str]:
    return [one["name"] for one in description(slug)["parameters"]]


def _challenge(given: dict[str, str], scenario: str) -> str:
    """The page also shows the run of a link whose challenge is invalid, so its picture does too."""
    try:
        return read_rules(given, parse(scenario)).fragment if "goal" in given else ""
    except Refused:
        return ""


def _ticks(text: str) -> tuple[int, int]:
    if ticks := parse_ticks(text):
        return ticks
    hint = "For the ticks of a storyboard, write panels=8,17,26." if "," in text else ""
    raise _refusal("ticks", "the first and the last tick, such as 10-40", text, hint)


def _number(name: str, text: str) -> int:
    if re.fullmatch(NUMBER, text):
        return int(text)
    raise _refusal(name, "a whole number from 0 with at most nine digits", text)


def _refusal(name: str, allowed: str, text: str, hint: str = "") -> errors.Malformed:
    return errors.Malformed(f"The option “{name}” must be {allowed}, not “{text[:60]}”.", hint)
