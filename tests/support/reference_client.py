"""A client of the run's socket as simple as possible, with which the tests check every frame."""

from __future__ import annotations

import json
from hashlib import sha256
from typing import Any

from prometheus_client import REGISTRY

from playground.features.stage_socket.session import Session, attempt
from playground.runs.wire.frames import Down, write
from protocols import Run, parse
from protocols.frontends.stage import KeptLinks
from protocols.run import account_of, count_after_tick, short_version_at, with_untagged

BESIDE = {"text", "status", "waits", "recalls", "between", "why", "rule", "reason", "withheld"}
BESIDE |= {
    "arrow",
    "views",
    "marks",
    "button",
    "further_buttons",
    "ignored",
    "countdown",
    "unjudged",
}
BESIDE |= {"situation", "survived", "tries", "instance", "note", "moment", "quiet", "loud", "guilt"}
BESIDE |= {"fitting_lie", "could_lie", "honest_label", "presses", "untagged", "instead", "quorum"}
CANONICAL = json.JSONEncoder(sort_keys=True, separators=(",", ":"), ensure_ascii=False)


def wire_events(run: Run) -> list[dict[str, Any]]:
    """The whole run as a client must end up with it."""
    pairs = zip(run.lines, run.texts, strict=True)
    return [
        {**json.loads(line), **with_untagged(run, seq, run.beside(seq)), "text": text}
        for seq, (line, text) in enumerate(pairs)
    ]


def wire_account(run: Run) -> list[dict[str, Any]]:
    """The changes of the account that a client must end up with."""
    account, last = account_of(run, len(run.events)), run.events[-1].at
    changes = {one["tick"]: one for one in account.part(0, last, 10**9)["changes"]}
    # A short version can grow in a tick in which the account stays the same.
    for tick in sorted({*changes, *(one.at for one in account.named_in(0, last))}):
        short = short_version_at(run, count_after_tick(run, tick))
        if short and run.events[short.seq].at == tick:
            change = changes.setdefault(tick, account.unchanged_at(tick))
            change["short"] = json.loads(json.dumps(short._asdict()))
    return [changes[tick] for tick in sorted(changes)]


def accounts_of(changes: list[dict[str, Any]]) -> dict[int, tuple[str, list[dict[str, Any]]]]:
    """The title and all lines, by the tick of their change."""
    lines, found = [], {}
    for one in changes:
        lines = lines[: one["keep"]] + one["lines"]
        found[one["tick"]] = one["title"], lines
    return found


def whole(text: str) -> Run:
    """The server's truth about a scenario."""
    return Run(parse(text)).finish()


def pump(session: Session, count: int) -> Down | None:
    """Simulates about `count` events on this thread; the next frame, if there is one."""
    stream = session.stream
    return session.settle(stream, attempt(stream, count)) if stream else None


class TraceClient:
    """What a page holds: the events, and the list as the revision before left it."""

    def __init__(self) -> None:
        self.revision = 0
        self.events: list[dict[str, Any]] = []
        self.former: list[dict[str, Any]] = []
        self.header: dict[str, Any] | None = None
        self.report: dict[str, Any] | None = None
        self.digest = sha256(b"").hexdigest()
        self.done = self.partial = False
        self.later_views: dict[int, dict[str, Any]] = {}  # by the seq of their event
        self.account: list[dict[str, Any]] = []  # its changes
        self._lines: dict[int, tuple[dict[str, Any], str]] = {}  # by the event's id

    def fold(self, trace: dict[str, Any]) -> None:
        """Keep, then append; a pair stands for events of the former list."""
        if trace["revision"] < self.revision:
            return
        if trace["revision"] > self.revision:
            assert "header" in trace, "the first frame of a revision has a header"
            self.former, self.header, self.report = self.events, trace["header"], None
            first = trace.get("account", {}).get("first", 0)
            self.account = [one for one in self.account if one["tick"] < first]
        self.account += trace.get("account", {}).get("changes", ())
        if short := trace.get("short"):
            for change in (one for one in self.account if one["tick"] == short["tick"]):
                change.pop("omits_short", None)
                change.update(short)
        assert trace["keep"] <= len(self.events), "a gap"
        self.events = self.events[: trace["keep"]]
        for entry in trace["events"]:
            if isinstance(entry, list):
                assert entry[1] > 0
                assert sum(entry) <= len(self.former)
                self.events += self.former[entry[0] : sum(entry)]
            else:
                self.events.append(entry)
        self.revision, self.digest, self.done = trace["revision"], trace["digest"], trace["done"]
        self.partial = trace.get("partial", False)
        self.later_views = {at: one for at, one in self.later_views.items() if at < trace["keep"]}
        if later := trace.get("views"):
            self.later_views |= dict(enumerate(later["changes"], later["start"]))
        self.report = trace.get(
            "report", self.report if self.done and not trace["events"] else None
        )
        assert (self.report is not None) == self.done
        assert self.digest == self._computed_digest()

    def _computed_digest(self) -> str:
        """Each event is written once, not for each frame. It is kept, so that its id is too."""
        known = self._lines
        self._lines = {id(one): known.get(id(one)) or (one, line_of(one)) for one in self.events}
        text = "\n".join(self._lines[id(one)][1] for one in self.events)
        return sha256(text.encode()).hexdigest()


def line_of(event: dict[str, Any]) -> str:
    """What counts of an event for the digest, which anybody can compute from the wire."""
    return CANONICAL.encode({key: value for key, value in event.items() if key not in BESIDE})


class Conversation:
    """A session and its client, connected without a network."""

    def __init__(self, links: KeptLinks | None = None) -> None:
        self.session = Session(links)
        self.page = TraceClient()
        self.frames: list[dict[str, Any]] = []
        self.number = 0

    def say(self, **command: Any) -> dict[str, Any]:
        """Send a command under a fresh id; the answer."""
        self.number += 1
        return self.send({"id": f"c{self.number}", **command})

    def send(self, frame: Any) -> dict[str, Any]:
        """Send anything; the answer."""
        text = frame if isinstance(frame, str | bytes | None) else json.dumps(frame)
        return json.loads(write(self.session.receive(text)))

    def pump(self, count: int = 1_000) -> dict[str, Any] | None:
        """One turn."""
        return self._heard(pump(self.session, count))

    def race(self, frame: Any, count: int) -> None:
        """A command that comes while a turn is being made elsewhere."""
        stream = self.session.stream
        outcome = attempt(stream, count) if stream else None
        self.send(frame)
        if stream:
            self._heard(self.session.settle(stream, outcome))

    def _heard(self, frame: Down | None) -> dict[str, Any] | None:
        if frame is None:
            return None
        shown = json.loads(write(frame))
        self.frames.append(shown)
        if "trace" in shown:
            self.page.fold(shown["trace"])
        return shown

    def finish(self) -> Conversation:
        """Turn by turn to the end of the run."""
        turns = 0
        while self.session.busy:
            self.pump()
            turns += 1
            assert turns < 10_000
        return self


def simulated_by(*talks: Conversation) -> float:
    """Answers their commands in turns. The events that this takes, by the server's metrics."""
    before = REGISTRY.get_sample_value("parley_events_simulated_total") or 0
    while any(one.session.busy for one in talks):
        for one in talks:
            one.pump(100)
    return (REGISTRY.get_sample_value("parley_events_simulated_total") or 0) - before
