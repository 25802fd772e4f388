"""What a class's page does on its socket, so cheaply that 200 of them fit beside their server.

It offers permessage-deflate, and joins, acknowledges and repeats commands as `room/socket.js` does.
Unlike a `Person`, it only counts events while they come; `events` gives them afterwards.
"""

from __future__ import annotations

import asyncio
import itertools
import json
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, suppress
from functools import lru_cache
from time import monotonic
from typing import Any, Final, NamedTuple

import msgspec
from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import ConnectionClosed

from playground.features.rooms.model.live_text import live_until, same_run
from playground.features.rooms.model.state import RoomChange, RoomState, fold
from tests.support.relay import LOOPBACK
from tests.support.rooms.room_client import SEEN_BYTES, SEEN_EVERY, SEEN_S

Json = dict[str, Any]

PATIENCE_S: Final = 300
"""for any one thing: the first simulation of a long lecture takes most"""
BUSY_S: Final = 1.0
SEEN_GAP_S: Final = 0.02
"""between two acknowledgements. A page needs time to draw, and earlier releases take 60 a second"""
DROPS_MAX: Final = 5
"""connections that the server may end before the page gives up"""
FRAMES_KEPT: Final = 256
SOCKET_OPTIONS: Final[Json] = {
    "compression": "deflate",
    "open_timeout": PATIENCE_S,
    "close_timeout": 1,
    "max_size": None,
    "ping_interval": None,
    "proxy": None,
}
_names = itertools.count()


class Frame(NamedTuple):
    kind: str
    body: Any
    chars: int
    added_events: int


@lru_cache(maxsize=FRAMES_KEPT)
def _parsed(text: str | bytes) -> Frame:
    """A class gets the same frames, so each is parsed once. Nobody may change the result."""
    ((kind, body),) = msgspec.json.decode(text).items()
    return Frame(kind, body, len(text), sum(map(_length, body["events"])) if kind == "trace" else 0)


def _length(entry: Json | list[int]) -> int:
    return entry[1] if isinstance(entry, list) else entry.get("times", 1)


class LightPage:
    """One seat at the server on this port. `join`: the fields of the command of that name."""

    def __init__(self, port: int, **join: Any) -> None:
        self._address, self._join = f"ws://{LOOPBACK}:{port}/ws/room/", join
        self.drops = 0
        self._wire: ClientConnection | None = None
        self._pending: dict[str, Json] = {}
        self._answers: dict[str, Json] = {}
        self._news = asyncio.Event()
        self._forget()

    def _forget(self) -> None:
        """Only the seat's token outlasts a connection, as it outlasts a reload."""
        self.state: RoomState | None = None
        self.count = 0
        self._traces: list[Json] = []
        self._header: Json = {}
        self._told_revision = self._untold_chars = 0
        self._untold, self._much_untold = asyncio.Event(), asyncio.Event()

    @asynccontextmanager
    async def opened(self) -> AsyncIterator[None]:
        """Loads the page in the background. Entering it again is a reload."""
        self._forget()
        self._living = asyncio.create_task(self._live())
        self._living.add_done_callback(lambda _: self._news.set())
        try:
            yield
        finally:
            self._living.cancel()
            await asyncio.wait([self._living])
            if not self._living.cancelled():
                self._living.result()

    async def until(self, holds: Callable[[], bool]) -> float:
        """The monotonic clock when it holds. Raises what has ended the page, or TimeoutError."""
        async with asyncio.timeout(PATIENCE_S):
            while not holds():
                if self._living.done():
                    self._living.result()
                self._news.clear()
                await self._news.wait()
        return monotonic()

    async def do(self, **command: Any) -> Json:
        """The body of the answer, which must be no refusal."""
        name = f"c{next(_names)}"
        await self.until(lambda: self.state is not None)
        self._pending[name] = {"id": name, **command}
        await self._send(self._pending[name])
        await self.until(lambda: name in self._answers)
        return self._answers.pop(name)

    # --- What it has

    def has_playhead(self, revision: int) -> bool:
        """Whether it can draw the room at this revision, as `hasReached` of the page says."""
        state = self.state
        if not (state and state.revision >= revision and self._header):
            return False
        if not same_run(self._header["text"], state.scenario):
            return False
        if state.curtain is not None:
            return self.count == state.curtain
        return self.count > state.playhead.count or self._has_end(state)

    def has_all(self, revision: int) -> bool:
        """Whether it also has the events after the playhead that it may see, and the account."""
        if not (self.state and self.has_playhead(revision)) or self._traces[-1].get("explaining"):
            return False
        return self.state.curtain is not None or self._has_end(self.state)

    def _has_end(self, state: RoomState) -> bool:
        last = self._traces[-1]
        return bool(last["done"]) and last.get("until", 0) == live_until(state.scenario)

    @property
    def digest(self) -> str:
        return str(self._traces[-1]["digest"])

    def events(self) -> list[Json]:
        """An entry that stands for several skipped events is repeated."""
        events: list[Json] = []
        former: list[Json] = []
        for trace in self._traces:
            if "header" in trace:
                former = list(events)
            del events[trace["keep"] :]
            for entry in trace["events"]:
                is_reference = isinstance(entry, list)
                events += (
                    former[entry[0] : sum(entry)] if is_reference else [entry] * _length(entry)
                )
        return events

    # --- The socket

    async def _live(self) -> None:
        for _ in range(DROPS_MAX + 1):
            async with connect(self._address, **SOCKET_OPTIONS) as self._wire:
                with suppress(ConnectionClosed):
                    await self._listen(self._wire)
            self.drops += 1
            self._forget()
        raise ConnectionError(f"dropped {DROPS_MAX + 1} times")

    async def _listen(self, wire: ClientConnection) -> None:
        self._timers = [asyncio.create_task(self._acknowledge())]
        self._pending["join"] = {"id": "join", "join": self._join}
        try:
            await self._send(self._pending["join"])
            async for text in wire:
                await self._hear(_parsed(text))
                self._news.set()
        finally:
            for timer in self._timers:
                timer.cancel()

    async def _hear(self, frame: Frame) -> None:
        body = frame.body
        match frame.kind:
            case "welcome":
                await self._enter(body)
            case "changes" | "resync":
                self._change(body)
            case "trace":
                self._follow(frame)
            case "later":
                self._repeat(body["id"], body["retry_ms"] / 1_000)
            case "refusal" if body["code"] == "Busy":
                self._repeat(body["id"], BUSY_S)
            case "refusal" | "error":
                raise AssertionError(body)
            case _ if body and self._pending.pop(body.get("id"), None):
                self._answers[body["id"]] = body

    async def _enter(self, welcome: Json) -> None:
        del self._pending["join"]
        self._join = self._join | {"token": welcome["token"]}
        self.state = msgspec.convert(welcome["state"], RoomState)
        for command in list(self._pending.values()):
            await self._send(command)

    def _change(self, body: Json) -> None:
        state = msgspec.convert(body["state"], RoomState) if "state" in body else self.state
        assert state
        for change in body.get("changes", ()):
            state = fold(state, msgspec.convert(change, RoomChange))
        self.state = state
        self._note_untold(is_much=state.revision - self._told_revision >= SEEN_EVERY)

    def _follow(self, frame: Frame) -> None:
        trace = frame.body
        assert trace["keep"] <= self.count, "a gap"
        self.count = trace["keep"] + frame.added_events
        self._header = trace.get("header", self._header)
        self._traces.append(trace)
        self._untold_chars += frame.chars
        self._note_untold(is_much=self._untold_chars >= SEEN_BYTES)

    def _note_untold(self, *, is_much: bool) -> None:
        self._untold.set()
        if is_much:
            self._much_untold.set()

    async def _acknowledge(self) -> None:
        """At once when much has come, else soon."""
        while await self._untold.wait():
            with suppress(TimeoutError):
                async with asyncio.timeout(SEEN_S):
                    await self._much_untold.wait()
            self._untold.clear()
            self._much_untold.clear()
            assert self.state
            self._told_revision, self._untold_chars = self.state.revision, 0
            await self._send({"seen": self._told_revision, "frames": len(self._traces)})
            await asyncio.sleep(SEEN_GAP_S)

    def _repeat(self, name: str, after_s: float) -> None:
        async def repeat() -> None:
            await asyncio.sleep(after_s)
            if name in self._pending:
                await self._send(self._pending[name])

        self._timers.append(asyncio.create_task(repeat()))

    async def _send(self, command: Json) -> None:
        assert self._wire
        with suppress(ConnectionClosed):  # the next connection repeats what has no answer
            await self._wire.send(json.dumps(command))
