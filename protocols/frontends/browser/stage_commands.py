"""Loads a visitor's source, and does for the page's connections what /ws/ does on the server."""

from __future__ import annotations

import json
from typing import Any, Final

from protocols import describe, get, own_slugs, own_warnings, parse, salvage, use_source
from protocols.frontends.stage import Revisions, parse_changed
from protocols.search.bug_parameters import offer_for_bug

DELAYED: Final = "delayed"
"""in place of a frame, while Parley looks for the events that the page can keep, or replays"""
_connections: dict[int, Revisions] = {}


def load(main: str, files: dict[str, str]) -> dict[str, Any]:
    """Use this source from now on; returns its description. Raises ProtocolMistake."""
    if not own_slugs():
        _connections.clear()  # even after a mistake, the page checks each run from its first event
    description = describe(use_source(main, files))
    _connections.clear()  # their runs belong to the code before
    return description


def warnings() -> list[dict[str, Any]]:
    """About the loaded source, each in the form of a mistake."""
    return [{"sentence": one.said, "file": one.file, "line": one.line} for one in own_warnings()]


def nearest(scenario: str) -> dict[str, Any]:
    """The nearest valid `scenario`, and a sentence for each of the text's `problems`.

    `offer`, if there is one, is the value that the text's bug needs.
    """
    valid, problems = salvage(scenario)
    answer = {"scenario": valid.text, "problems": [str(one) for one in problems]}
    offer = offer_for_bug(scenario)
    return {**answer, "offer": offer} if offer else answer


def command(connection: int, asked: dict[str, Any], revision: int, scenario: str) -> dict[str, Any]:
    """Perform a command of /ws/; returns the new `revision` and `scenario`. Raises Refused.

    The page passes the last ones back, so that a connection outlives a new source or a new worker.
    """
    revisions = _connections.setdefault(connection, Revisions())
    revisions.revision = revision
    # The page checks the limits of a visitor's code, and lists its mistakes, in the whole run.
    near = None if own_slugs() else asked.get("near")
    if "open" in asked:
        opening = asked["open"]
        # Events of other code are not reused: it may give the same digest but other reasons.
        is_other_code = revisions.run is None and bool(own_slugs())
        have = 0 if is_other_code else opening.get("have", 0)
        opened = parse_changed(opening["scenario"], get, revisions.scenario)
        revisions.open(opened, have, opening.get("digest", ""), near, opening.get("tick"))
    else:
        if revisions.scenario is None and scenario:
            revisions.scenario = parse(scenario)
        if "add" in asked:
            revisions.add(asked["add"], near)
        elif "extend" in asked:
            revisions.extend(asked["extend"])
        elif "move" in asked:
            revisions.move(asked["move"])
        elif "views" in asked:
            revisions.lay_out(asked["views"])
        elif "short" in asked:
            revisions.shorten(asked["short"])
        elif "steps" in asked:
            revisions.draw_notes(asked["steps"])
        else:
            revisions.remove(asked["remove"], near)
    assert revisions.scenario is not None
    return {"revision": revisions.revision, "scenario": revisions.scenario.text}


def turn(connection: int, count: int) -> dict[str, Any] | str | None:
    """The next `trace` frame of at most `count` events, or DELAYED. None if no run is under way."""
    revisions = _connections.get(connection)
    if revisions is None or (stream := revisions.stream) is None:
        return None
    try:
        frame = stream.turn(count)
    except BaseException:
        revisions.failed(stream)
        raise
    revisions.advanced(stream)
    if frame is None:
        return DELAYED
    fields = {name: value for name, value in frame._asdict().items() if value is not None}
    for flag in ("explaining", "partial"):
        if not fields[flag]:
            del fields[flag]
    events = [json.loads(one) if isinstance(one, bytes) else one for one in frame.events]
    return fields | {"events": events}


def close(connection: int) -> None:
    """Free the connection's run."""
    _connections.pop(connection, None)
