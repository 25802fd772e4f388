"""A teacher's own steps for a run: what a host's page uploads, and what each member gets of it.

They may hold answers, so the log, which all members get, has only their key.
"""

from __future__ import annotations

from typing import Annotated, Any, Final

import msgspec
from msgspec import Meta, Struct

from playground.features.rooms.model import room_limits
from playground.features.rooms.model.live_text import same_run
from playground.features.rooms.model.state import RoomState
from playground.runs.wire.frames import Text
from playground.runs.wire.view_shapes import CaptionStep
from protocols import errors, parse
from protocols.teaching.link_fragment import NOTE_MAX_CHARS, NOTES_MAX, TITLE_MAX_CHARS

STEPS_MAX: Final = 2 * NOTES_MAX + 1
"""the notes, as many captions of a scenario's author between them, and the whole story"""
StepsKey = Annotated[str, Meta(pattern="^[0-9a-f]{0,16}$")]


class OwnSteps(Struct, forbid_unknown_fields=True, frozen=True):
    """The finished `steps` of the run `scenario`. `words` are the title and the notes that made
    them, as a link has them; only the pages of hosts read those.
    """

    scenario: Text
    title: Annotated[str, Meta(max_length=TITLE_MAX_CHARS)]
    steps: Annotated[list[CaptionStep], Meta(max_length=STEPS_MAX)]
    words: str


class RoomOwnSteps(Struct, frozen=True):
    """The title of the teacher's steps with this key. Only hosts get `steps` and `words` here."""

    key: str
    title: str
    steps: list[CaptionStep] = []
    words: str = ""


def read_own_steps(body: bytes) -> OwnSteps:
    """Checks an upload. Raises errors.Refused."""
    if len(body) > room_limits.own_steps_max_bytes:
        most = f"With their pictures, they may take {room_limits.own_steps_max_bytes // 1000} kB."
        raise errors.LimitReached(f"These steps are too long for a class. {most}", "Delete some.")
    try:
        own = msgspec.json.decode(body, type=OwnSteps)
    except (msgspec.MsgspecError, UnicodeDecodeError, RecursionError) as why:
        raise errors.Malformed("These steps cannot be read.", f"{str(why)[:200]}.") from None
    end = max((step["count"] for step in own.steps), default=0)
    for number, step in enumerate(own.steps, 1):
        if (step["number"], step["total"]) != (number, len(own.steps)):
            raise errors.Malformed(f"Step {number} of {len(own.steps)} has another number.")
        if len(step["text"]) > NOTE_MAX_CHARS:
            raise errors.LimitReached(f"Step {number} has more than {NOTE_MAX_CHARS} characters.")
        remarked = [remark["seq"] for remark in step["remarks"]]
        named = [*step["events"], *step["others"], *step["quorums"], *remarked]
        if min(step["start"], step["tick"], step["count"], *named) < 0:
            raise errors.Malformed(f"Step {number} has a negative tick or event.")
        if any(seq >= end for seq in named):
            raise errors.Malformed(f"Step {number} draws an event after the last step.")
    return msgspec.structs.replace(own, scenario=parse(own.scenario).text)


def key_in_force(state: RoomState) -> str:
    """The key of the shown steps while the class has their run; else empty."""
    shown = state.own_steps
    return shown.key if shown and same_run(shown.scenario, state.scenario) else ""


def showing(state: RoomState, key: str, stored: OwnSteps | None) -> dict[str, Any]:
    """The change that shows the steps with this key, or none. Raises errors.Refused."""
    if not key:
        return {"shown": None}
    if stored is None:
        raise errors.NotEnabled("The class does not have these steps.", "Show them again.")
    if not same_run(stored.scenario, state.scenario):
        raise errors.NotEnabled("These steps belong to another run.", "Show them again.")
    return {"shown": {"key": key, "scenario": stored.scenario}}
