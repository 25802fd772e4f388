"""The state of a room at each revision, derived from the changes in its log.

The log holds the result of a command, not the command. So deriving the state needs no scenario,
cannot fail, and gives the same in every process and in every later version.
"""

from __future__ import annotations

from typing import Any, Final, Literal, NamedTuple

from msgspec import UNSET, Struct, UnsetType, convert
from msgspec.structs import replace

from playground.features.rooms.model.lesson_shapes import LessonPosition
from playground.features.rooms.model.live_text import reaching
from playground.features.rooms.model.poll_shapes import RoomEvidence, RoomQuestion
from playground.runs.wire.frames import Count, Text

Kind = Literal["host", "cohost", "viewer", "screen"]
Power = Literal["creator", "host", "cohost", "viewer", "screen"]
"""what a seat may act as: its kind, and the room's creator whatever kind that is just now"""
Mode = Literal["follow", "explore"]
_NEW_ACTIVITY: Final = {"lobby": False, "rules": False, "deadline": 0, "found": False}
"""what the start of a question or a game resets"""
SWITCHES: Final = {
    "lock": ("locked", "locked"),
    "lobby": ("open", "lobby"),
    "rules": ("shown", "rules"),
    "future": ("shown", "future"),
    "map": ("shown", "map"),
    "holds": ("on", "holds"),
}
"""the changes that turn something on or off: the key in their body, and the field of RoomState"""


class Playhead(Struct, frozen=True):
    """How many events are shown, whether it plays, how fast, and since when.

    `at` is the server's time in ms, from which a client works out how far the playhead has come.
    `fraction`: in a live run, how far it was on the way to the next event. `whole`: no short
    version replaces the run. `caption`: the number of the step of “Explain step by step” that is
    shown. A playhead that the server chooses, as in a reveal, has neither.
    """

    count: int = 0
    playing: bool = False
    speed: float = 1.0
    at: int = 0
    fraction: float | UnsetType = UNSET
    whole: bool | UnsetType = UNSET
    caption: int | UnsetType = UNSET


class RoomHold(Struct, forbid_unknown_fields=True, frozen=True):
    """The run halts after `count` events, at the interventions `changes` of the host.

    The events from the number `since` on are sent without what judges them.
    """

    count: Count
    since: Count
    changes: list[Text]


class ShownSteps(Struct, frozen=True):
    """The key of the teacher's own steps, which are stored outside the log, and their run."""

    key: str
    scenario: str


class RoomChange(Struct, frozen=True):
    """An entry of the log: its revision, what was done, the seat that did it, and when (ms)."""

    revision: int
    kind: str
    actor: int
    at: int
    body: dict[str, Any]


class Seated(NamedTuple):
    """A seat as it was taken: its number, its kind, the room's revision then, and whether it
    belongs to the person who created the room.
    """

    number: int
    kind: Kind
    since: int
    creator: bool = False


class RoomState(Struct, frozen=True):
    """A room at a revision.

    `mode` explore: viewers may leave the host's run and come back. `gathered`: the revision at
    which the host last called everybody back; `handed`: that of the last hand-over. `kinds` has
    only the seats whose kind a change has set. `curtain`: how many events of the run viewers and
    projector may see; None is all. `question`: the open question, or the one just answered. `game`:
    the revision that began the current game; 0 is none. `lobby`: the class has not begun.
    `deadline`: the server's time in ms at which the countdown ends; 0 is none. `found`: a student
    found the scenario. `future`: followers see the events after the playhead faintly. `map`: they
    see the map instead of the diagram. `rules`: a game is about to start, and its rules are shown.
    `held`: the curtain is at the host's faults. `holds`: the host wants that after each fault.
    `own_steps`: while the class has their run, they replace its captions. `revoked`: the revision
    that last voided secret links; the projector's link is always among them.
    """

    scenario: str
    revision: int = 0
    playhead: Playhead = Playhead()
    mode: Mode = "explore"
    gathered: int = 0
    handed: int = 0
    locked: bool = False
    closed: bool = False
    kinds: dict[str, Kind] = {}
    removed: list[int] = []
    curtain: int | None = None
    question: RoomQuestion | None = None
    game: int = 0
    lobby: bool = False
    deadline: int = 0
    found: bool = False
    future: bool = True
    lesson: LessonPosition | None = None
    map: bool = False
    rules: bool = False
    held: RoomHold | None = None
    holds: bool = True
    own_steps: ShownSteps | None = None
    revoked: int = 0

    def kind_of(self, seat: Seated) -> Kind:
        """What this seat is by now. A host's seat becomes co-host after a hand-over."""
        named = self.kinds.get(str(seat.number))
        if named:
            return named
        return "cohost" if seat.kind == "host" and seat.since < self.handed else seat.kind

    def powers_of(self, seat: Seated) -> frozenset[Power]:
        """The rights that this seat has by now."""
        kind = self.kind_of(seat)
        return frozenset({kind, "creator"}) if seat.creator else frozenset({kind})


def fold(state: RoomState, change: RoomChange) -> RoomState:
    """The state after the next change. An unknown kind of change changes only the revision."""
    if change.revision != state.revision + 1:
        raise ValueError(f"revision {change.revision} after {state.revision}")
    step = _steps.get(change.kind)
    changed: dict[str, Any] = step(state, change) if step else {}
    if step and "visible" in change.body:  # set by a hold, and by a lesson with later questions
        changed["curtain"] = change.body["visible"]
    if "curtain" in changed:
        changed |= _held(state, change)
    return replace(state, revision=change.revision, **changed)


def _held(state: RoomState, change: RoomChange) -> dict[str, Any]:
    """A hold outlasts a question that is asked or withdrawn, but no other move of the curtain."""
    if change.kind == "ask":
        return {}
    if change.kind == "phase":
        return {"curtain": state.held.count} if state.held else {}
    return {"held": convert(change.body.get("held"), RoomHold | None)}


def _playhead(body: dict[str, Any], at: int) -> Playhead:
    optional = {key: body[key] for key in ("fraction", "whole", "caption") if key in body}
    return Playhead(int(body["count"]), bool(body["playing"]), float(body["speed"]), at, **optional)


def _show(state: RoomState, change: RoomChange) -> dict[str, Any]:
    changed: dict[str, Any] = {"scenario": str(change.body["scenario"])}
    changed["found"] = "found" in change.body
    if "playhead" in change.body:
        changed["playhead"] = _playhead(change.body["playhead"], change.at)
    return changed


def _play(state: RoomState, change: RoomChange) -> dict[str, Any]:
    return {"playhead": _playhead(change.body, change.at)}


def _mode(state: RoomState, change: RoomChange) -> dict[str, Any]:
    return {"mode": change.body["mode"]}


def _gather(state: RoomState, change: RoomChange) -> dict[str, Any]:
    return {"gathered": change.revision}


def _switch(state: RoomState, change: RoomChange) -> dict[str, Any]:
    key, field = SWITCHES[change.kind]
    return {field: bool(change.body[key])}


def _countdown(state: RoomState, change: RoomChange) -> dict[str, Any]:
    seconds = int(change.body["seconds"])
    return {"deadline": change.at + 1_000 * seconds if seconds else 0}


def _own_steps(state: RoomState, change: RoomChange) -> dict[str, Any]:
    """The number of the shown step was one of other steps."""
    shown = convert(change.body["shown"], ShownSteps | None)
    return {"own_steps": shown, "playhead": replace(state.playhead, caption=UNSET)}


def _unseat(state: RoomState, change: RoomChange) -> dict[str, Any]:
    removed = sorted({*state.removed, *removed_by(change.body)})
    return {
        "removed": removed,
        "revoked": change.revision if "links" in change.body else state.revoked,
    }


def removed_by(body: dict[str, Any]) -> list[int]:
    """The `seat` that an `unseat` names, and the `seats` that were taken with voided `links`."""
    return ([body["seat"]] if "seat" in body else []) + list(body.get("seats", []))


def _handover(state: RoomState, change: RoomChange) -> dict[str, Any]:
    """The other seat becomes host, and the former host co-host. With `hosts` the creator takes the
    role back: these seats become host, and all others what they began as.
    """
    if "hosts" in change.body:
        back: dict[str, Kind] = {str(number): "host" for number in change.body["hosts"]}
        return {"kinds": back, "handed": change.revision}
    kinds: dict[str, Kind] = {
        number: "cohost" if kind == "host" else kind for number, kind in state.kinds.items()
    }
    kinds |= {str(change.actor): "cohost", str(change.body["seat"]): "host"}
    return {"kinds": kinds, "handed": change.revision}


def _began(state: RoomState, change: RoomChange) -> dict[str, Any]:
    """A game begins: the state has what everybody may know of it, `game/state.py` the rest."""
    now = change.revision
    shown = {"scenario": str(change.body["scenario"]), "game": now, "gathered": now}
    return {**_NEW_ACTIVITY, **shown, "question": None, **_further(state, change)}


def _further(state: RoomState, change: RoomChange) -> dict[str, Any]:
    """The class sees the events up to where the game has come."""
    curtain = int(change.body["curtain"])
    return {"curtain": curtain, "playhead": _playhead(change.body["playhead"], change.at)}


def _endgame(state: RoomState, change: RoomChange) -> dict[str, Any]:
    """The room shows the game's run, or the run from before the game, if the change has one."""
    shown = _show(state, change) if "scenario" in change.body else {}
    return {**shown, "game": 0, "curtain": None, "question": None, "deadline": 0}


def _close(state: RoomState, change: RoomChange) -> dict[str, Any]:
    return {"closed": True}


def _ask(state: RoomState, change: RoomChange) -> dict[str, Any]:
    """The playhead moves to the event that is asked about, and nobody may see later ones."""
    body = change.body
    about = (int(body["count"]), str(body["text"]), list(body["options"]), body["made"])
    question = RoomQuestion(change.revision, *about, premise=body.get("premise", UNSET))
    playhead = Playhead(question.count, False, state.playhead.speed, change.at)
    scenario = body.get("scenario", state.scenario)
    shown = {"question": question, "curtain": question.count, "scenario": scenario}
    return {**_NEW_ACTIVITY, **shown, "playhead": playhead, "gathered": change.revision}


def _phase(state: RoomState, change: RoomChange) -> dict[str, Any]:
    if state.question is None or state.question.number != change.body["question"]:
        return {}
    if change.body["to"] == "done":
        return {"question": None, "curtain": None, "deadline": 0}
    return {"question": replace(state.question, phase=change.body["to"]), "deadline": 0}


def _reveal(state: RoomState, change: RoomChange) -> dict[str, Any]:
    if state.question is None or state.question.number != change.body["question"]:
        return {}
    told = {key: change.body[key] for key in ("answer", "because", "rounds")}
    told["verdict"] = change.body.get("verdict", UNSET)
    question = replace(state.question, phase="reveal", **told)
    outcome = _disclose(state, change) if "position" in change.body else {}
    if "evidence" in change.body:  # it may lie beyond the `until` of a live run
        evidence = convert(change.body["evidence"], RoomEvidence)
        question = replace(question, evidence=evidence)
        playhead = Playhead(evidence.count, False, state.playhead.speed, change.at)
        outcome = {"scenario": reaching(state.scenario, evidence.tick), "playhead": playhead}
    return {**outcome, "question": question, "curtain": None, "deadline": 0}


def _disclose(state: RoomState, change: RoomChange) -> dict[str, Any]:
    """The position in the lesson changes. If a run is shown, everybody is called back to see it."""
    position = change.body["position"]
    changed = {"lesson": convert(position, LessonPosition) if position else None}
    if "scenario" not in change.body:
        return changed
    return {**changed, **_show(state, change), "gathered": change.revision, "deadline": 0}


def _step(state: RoomState, change: RoomChange) -> dict[str, Any]:
    """A lesson opens, closes or goes to another step, whose question is asked at once."""
    asked = _ask(state, change) if "options" in change.body else {"question": None, "deadline": 0}
    mode = change.body.get("mode", state.mode)
    return {**_disclose(state, change), **asked, "mode": mode, "future": False, "rules": False}


_steps = {
    "show": _show,
    "playhead": _play,
    "mode": _mode,
    "gather": _gather,
    **dict.fromkeys(SWITCHES, _switch),
    "countdown": _countdown,
    "own_steps": _own_steps,
    "unseat": _unseat,
    "revoke": _unseat,
    "handover": _handover,
    "close": _close,
    "ask": _ask,
    "phase": _phase,
    "reveal": _reveal,
    "step": _step,
    "disclose": _disclose,
    "play": _began,
    "act": _further,
    "late": _further,
    "unmask": _endgame,
    "endgame": _endgame,
}
