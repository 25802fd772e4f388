"""One room in this process: its state, its latest changes as frames, and the sockets that watch it.

Nothing is queued for a socket. Each asks for the changes after the last that it was sent, so a slow
one costs nothing, and all that are up to date get the same text.
"""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Callable, Iterable
from time import monotonic
from typing import Protocol

import msgspec

from playground.features.rooms.live.vote_batches import VoteBatches
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.frames import changes_text, write
from playground.features.rooms.model.game.state import GameState, fold_game, public_change
from playground.features.rooms.model.lessons import StoredLesson
from playground.features.rooms.model.own_steps import OwnSteps
from playground.features.rooms.model.poll_shapes import RoomPoll
from playground.features.rooms.model.presence import RoomCrowd, count_viewers
from playground.features.rooms.model.state import Kind, RoomChange, RoomState, fold
from playground.features.rooms.storage.store import RoomRow
from playground.infrastructure.security.token_bucket import TokenBucket
from playground.infrastructure.transport.close_codes import CloseCode


class Watcher(Protocol):
    """What is known of a member here."""

    @property
    def kind(self) -> Kind:
        """What the member's seat is by now."""

    @property
    def doing(self) -> str:
        """The scenario of its own that it looks at; empty if it follows the host."""

    @property
    def lost(self) -> bool:
        """Whether the member has recently pressed "I'm lost"."""

    @property
    def number(self) -> int:
        """The number of the member's seat."""


Waker = Callable[[], None]


class LiveRoom:
    """A room as far as this process has read its log."""

    def __init__(self, row: RoomRow) -> None:
        self.row = row
        self.state = RoomState(row.scenario)
        self.play: GameState | None = None
        self.lesson: StoredLesson | None = None  # the one that was last read from the database
        self.own_steps: dict[str, OwnSteps | None] = {}  # likewise, by their key
        self.reading_steps = asyncio.Lock()
        self.ring: deque[bytes] = deque(maxlen=room_limits.ring_changes)
        self.written = [0]  # for each revision, the `at` of its change
        self.texts: dict[tuple[int, int], str] = {}
        self.wakers: set[Waker] = set()
        self.members: set[Watcher] = set()
        self.crowd_text: str | None = None
        self.screen_crowd_text: str | None = None
        self.seen_crowd: RoomCrowd | None = None
        self.poll_text: str | None = None
        self.seen_poll: RoomPoll | None = None
        self.votes = VoteBatches(row.id)
        self.closing = False  # the open round waits for its last votes
        self.appending = asyncio.Lock()
        self.pace = TokenBucket(
            room_limits.room_per_second, room_limits.room_per_second, monotonic()
        )
        self.ended: CloseCode | None = None
        self.encoded = 0  # frames serialised, for a benchmark

    def take(self, changes: Iterable[RoomChange]) -> bool:
        """Apply new changes; whether there were any. Changes that are known already are skipped."""
        before = self.state.revision
        for change in changes:
            if change.revision > self.state.revision:
                self.state = fold(self.state, change)
                self.play = fold_game(self.play, change)
                self.written.append(change.at)
                self.ring.append(msgspec.json.encode(public_change(change)))
        if self.state.revision > before:
            self.texts.clear()
        return self.state.revision > before

    def has_change(self, revision: int, written: int) -> bool:
        """Whether the log has this revision, written at this time; 0 is any time. After a restore
        of the database, a revision is given out a second time.
        """
        return revision < len(self.written) and written in (0, self.written[revision])

    def follows(self, revision: int) -> bool:
        """Whether the changes after this revision are still in memory, and not too many to be sent
        one by one.
        """
        behind = self.state.revision - revision
        return 0 <= behind <= min(len(self.ring), room_limits.behind_max)

    def after(self, revision: int, most: int) -> tuple[str, int]:
        """The frame of the changes after this revision, `most` at most, and the last revision in
        it.
        """
        upto = min(self.state.revision, revision + most)
        text = self.texts.get((revision, upto))
        if text is None:
            first = len(self.ring) - (self.state.revision - revision)
            lines = [self.ring[place] for place in range(first, first + upto - revision)]
            text = self.texts[revision, upto] = changes_text(lines, upto)
            self.encoded += 1
        return text, upto

    def wake(self) -> None:
        """Call all wakers."""
        for waker in tuple(self.wakers):
            waker()

    @property
    def has_host(self) -> bool:
        """Whether a host, co-host or projector is connected to this process."""
        return any(member.kind != "viewer" for member in self.members)

    def crowd(self) -> RoomCrowd:
        """The viewers who are connected to this process."""
        viewers = [member for member in self.members if member.kind == "viewer"]
        # Of a seat's tabs, one that explores counts.
        doings = dict(sorted((one.number, one.doing) for one in viewers))
        return count_viewers(doings, len({one.number for one in viewers if one.lost}))

    def counted(self, crowd: RoomCrowd) -> None:
        """Set the viewers at all processes; hosts are told if that has changed."""
        if crowd != self.seen_crowd:
            self.seen_crowd, self.crowd_text = crowd, write(crowd=crowd)
            self.screen_crowd_text = write(
                crowd=msgspec.structs.replace(crowd, lost=0, branches=[])
            )
            self.wake()

    def polled(self, poll: RoomPoll) -> None:
        """Set how many have voted; hosts are told if that has changed."""
        poll = msgspec.structs.replace(poll, closing=self.closing)
        if poll != self.seen_poll:
            self.seen_poll, self.poll_text = poll, write(poll=poll)
            self.wake()
