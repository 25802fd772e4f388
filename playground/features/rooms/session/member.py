"""Somebody who has joined a room: answers their commands and says what to send them next."""

from __future__ import annotations

from secrets import randbits
from time import monotonic, time
from typing import Final, Literal

from msgspec import UNSET

from playground.features.rooms.live.change_log import append, append_due
from playground.features.rooms.live.hub import Hub
from playground.features.rooms.live.live_room import LiveRoom, Waker
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.access_codes import projector_secret
from playground.features.rooms.model.commands import ABOUT_A_SEAT, CHANGING, Decision, Request
from playground.features.rooms.model.frames import (
    LIMITS,
    RoomCommand,
    RoomJoin,
    RoomLink,
    RoomPeople,
    RoomPong,
    RoomRole,
    RoomWelcome,
    write,
)
from playground.features.rooms.model.game.masked_run import masked_name
from playground.features.rooms.model.game.offer import offer_of
from playground.features.rooms.model.game.player_view import view_of_game
from playground.features.rooms.model.game.start_and_end import run_to_play
from playground.features.rooms.model.game.state import GameState
from playground.features.rooms.model.permissions import HOSTS, check_powers
from playground.features.rooms.model.refusals import REMOVED, NotAllowed
from playground.features.rooms.model.state import Kind
from playground.features.rooms.session import lesson_requests, poll_requests
from playground.features.rooms.session.change_subscription import ChangeSubscription
from playground.features.rooms.session.own_steps_subscription import (
    OwnStepsSubscription,
    stored_steps,
)
from playground.features.rooms.session.rate_limits import TOO_FAST
from playground.features.rooms.session.rights_on_join import TakenSeat
from playground.features.rooms.session.run_subscription import RunSubscription
from playground.features.rooms.storage import store
from playground.infrastructure.database.erasure import erase_deleted_rows
from playground.infrastructure.security.token_bucket import TokenBucket
from playground.infrastructure.transport.admission import new_pass
from playground.runs.simulator.simulation_thread import perform_on
from playground.runs.wire.frames import WIRE_VERSION, Ack
from protocols import errors, parse

SELDOM: Final = frozenset({"explore", "follow", "questions", "solve", "extend", "relink", "revoke"})
"""commands that need much work or are told to hosts: a member may send one of them a second"""
NO_SEAT: Final = 0
"""seats count from 1, so this one has no player's card in a game"""
CURTAINED: Final = errors.NotEnabled(
    "What comes next is hidden just now.", "You may explore once it is shown."
)
NOT_THE_CREATOR: Final = NotAllowed("Only the person who created the class can remove co-teachers.")


class Member:
    """One socket's part in a room. `role` is the one that the client was told last."""

    def __init__(
        self, hub: Hub, room: LiveRoom, seating: TakenSeat, join: RoomJoin, waker: Waker
    ) -> None:
        self.hub = hub
        self.room = room
        self.seat = seating.place.seat
        self.name = seating.place.name
        self.token = seating.token
        self.secret = seating.secret
        self.revoked = room.state.revoked  # of the projector's link that the client was told last
        self.role = self.kind
        self.changes = ChangeSubscription(room.state.revision, monotonic())
        self.own = ""  # the scenario that is explored, since that revision
        self.own_since = 0
        self.lost_until = 0.0
        self.seldom = TokenBucket(
            room_limits.doing_per_second, room_limits.doing_burst, monotonic()
        )
        self.told: str | None = None  # the last frame about the viewers
        self.polled: str | None = None  # the last frame about votes
        self.seen_play: tuple[GameState | None, Kind] = (None, self.role)
        self.told_game = ""
        self.screen = join.screen or self.kind == "screen"
        claim = None if join.run is UNSET else join.run
        self.run = RunSubscription(hub.run_cache, claim, waker, skips=join.present)
        self.own_steps = OwnStepsSubscription()

    @property
    def number(self) -> int:
        """The number of its seat."""
        return self.seat.number

    @property
    def doing(self) -> str:
        """The scenario of its own that it looks at, until the host calls everybody back; else
        empty.
        """
        state = self.room.state
        away = state.mode == "explore" and state.gathered <= self.own_since
        return self.own if away and state.curtain is None else ""

    @property
    def lost(self) -> bool:
        """Whether this viewer has recently pressed "I'm lost"."""
        return monotonic() < self.lost_until

    @property
    def kind(self) -> Kind:
        """What its seat is by now."""
        return self.room.state.kind_of(self.seat)

    @property
    def on_host_page(self) -> bool:
        """Whether this socket may be sent what only hosts see."""
        return self.kind in HOSTS and not self.screen

    def welcome(self, command_id: str, join: RoomJoin) -> str:
        """The first frame. It has the room's state, unless the client has one that can be
        continued.
        """
        row, state = self.room.row, self.room.state
        same_past = join.epoch == row.epoch and self.room.has_change(join.revision, join.written)
        resumes = same_past and self.room.follows(join.revision)
        self.changes = ChangeSubscription(join.revision if resumes else state.revision, monotonic())
        return write(
            welcome=RoomWelcome(
                id=command_id,
                wire=WIRE_VERSION,
                code=row.code,
                epoch=row.epoch,
                revision=state.revision,
                role=self.role,
                seat=self.seat.number,
                name=self.name,
                token=self.token,
                now=milliseconds(),
                limits=LIMITS,
                creator=self.seat.creator,
                secret=self.secret,
                written=self.room.written[-1],
                restored=bool(join.epoch) and not same_past,
                projector=self._projector_secret() if self.on_host_page else UNSET,
                host_pass=new_pass() if self.on_host_page else UNSET,
                state=UNSET if resumes else state,
            )
        )

    async def answer(self, name: str, command: RoomCommand) -> str | None:
        """The answer to a command, if it has one. Raises errors.Refused."""
        self._admit(name)
        if name in poll_requests.COMMANDS:
            return await poll_requests.answer(self.hub, self.room, self.number, name, command)
        if name in ("page", "solve"):
            return await self._about_lesson(command)
        match name:
            case "seen":
                self.changes.acknowledge(int(command.seen or 0), monotonic())
                self.run.acknowledge(int(command.frames or 0))
                return None
            case "ping":
                return write(pong=RoomPong(command.id, self.changes.sent, milliseconds()))
            case "explore" | "follow" | "lost" | "resend":
                self._note(name, command)
                return write(ack=Ack(command.id, self.room.state.revision))
            case "people":
                return await self._people(command)
            case "offer":
                return await self._offer(command)
            case "relink" | "revoke":
                return await self._about_links(command)
            case "delete":
                return await self._delete(command)
        assert name in CHANGING
        return write(ack=Ack(command.id, await self._change(name, command)))

    def _admit(self, name: str) -> None:
        """Raises errors.Refused if this member may not ask for this, or not so often."""
        if self.number in self.room.state.removed:
            raise REMOVED
        if name not in CHANGING or self.kind not in HOSTS:
            # Commands that change the room are judged again when they are appended to its log.
            check_powers(self.room.state.powers_of(self.seat), name)
        if name in SELDOM and not self.seldom.take(monotonic()):
            raise TOO_FAST

    def news(self) -> str | None:
        """The next frame to send, if there is one."""
        # A caption comes before the change that shows it, so that a page draws its step only once.
        frame = self._steps() or self.changes.next(self.room, monotonic())
        if (
            frame is None
            and self.changes.sent == self.room.state.revision
            and self.role != self.kind
        ):
            self.role = self.kind
            return write(role=RoomRole(self.role))
        crowd = self.room.screen_crowd_text if self.screen else self.room.crowd_text
        if frame is None and self.role != "viewer" and self.told != crowd:
            self.told = frame = crowd
        if frame is None and self.role != "viewer" and self.polled is not self.room.poll_text:
            self.polled = frame = self.room.poll_text
        return frame or self._projector_link() or self._game() or self._run()

    def _projector_secret(self) -> str:
        return projector_secret(self.room.row.id, self.room.row.epoch, self.revoked)

    def _projector_link(self) -> str | None:
        """The projector's new secret, for a host who has stayed."""
        state = self.room.state
        if self.revoked == state.revoked or not self.on_host_page or self.number in state.removed:
            return None
        self.revoked = state.revoked
        return write(link=RoomLink("", "projector", self._projector_secret()))

    def _steps(self) -> str | None:
        """What this seat may know by now of the run's captions, or of the teacher's own steps."""
        own = self.own_steps
        steps = own.stored.steps if own.stored and own.is_current(self.room) else []
        about = own.next(self.room, is_host=self.on_host_page)
        return about or self.run.next_captions(self.room.state, steps)

    def _game(self) -> str | None:
        """The game that the class plays as this seat may see it, if that has changed."""
        play, _ = now = (self.room.play, self.kind)
        if now == self.seen_play:
            return None
        self.seen_play = now
        epoch, seat = self.room.row.epoch, NO_SEAT if self.screen else self.number
        game = view_of_game(play, epoch, seat, host=self.on_host_page) if play else None
        text = write(game=game)
        self.told_game, before = text, self.told_game
        return text if text != before else None

    def _run(self) -> str | None:
        """The next frame of the room's run. Hosts edit the run and have it on a socket of their
        own, except in a game. A player of a game is told only what happens at the own node.
        """
        state, play = self.room.state, self.room.play
        if play and not play.unmasked:
            if self.kind == "viewer" and play.node_of(self.number):
                return None
            return self.run.next(masked_name(play, state.scenario), state.curtain, monotonic())
        if self.on_host_page:
            return None
        if state.curtain is not None:
            self.own = ""
        held_since = state.held.since if state.held else None
        count, playing = state.playhead.count, state.playhead.playing
        return self.run.next(
            state.scenario, state.curtain, monotonic(), held_since, count, playing=playing
        )

    def stalled(self, now: float) -> bool:
        """Whether a frame has been unacknowledged for too long."""
        return self.changes.stalled(now) or self.run.stalled(now)

    def _note(self, name: str, command: RoomCommand) -> None:
        """Of a command that concerns only this socket."""
        if name == "resend":
            self.run.begin_again(skips=command.resend == "present")
        elif name == "lost":
            self.lost_until = monotonic() + room_limits.lost_seconds if command.lost else 0.0
        else:
            self._look_at(command)

    def _look_at(self, command: RoomCommand) -> None:
        if command.explore is UNSET:
            self.own = ""
        elif self.room.state.mode == "follow":
            raise errors.NotEnabled(
                "The teacher has called everybody.",
                "You can explore again when the teacher allows it.",
            )
        elif self.room.state.curtain is not None:
            raise CURTAINED
        else:
            self.own = parse(command.explore).text
            self.own_since = self.room.state.revision

    async def _about_lesson(self, command: RoomCommand) -> str:
        about = (self.hub, self.room, command.id)
        if command.solve is not UNSET:
            return write(verdict=await lesson_requests.judge(*about, self.number, command.solve))
        if self.kind == "viewer":
            return write(page=await lesson_requests.student_page(*about, self.number))
        return write(page=await lesson_requests.host_page(*about, screen=self.screen))

    async def _people(self, command: RoomCommand) -> str:
        state = self.room.state
        people = await self.hub.database.run(store.people_of, self.room.row.id, state)
        return write(people=RoomPeople(command.id, people))

    async def _offer(self, command: RoomCommand) -> str:
        run = run_to_play(self.room.state, self.room.play)
        offer, _ = await perform_on([run], offer_of, run, command.id)
        return write(offer=offer)

    async def _change(self, name: str, command: RoomCommand) -> int:
        # Extensions have their own limit, so that projectors cannot use up the host's.
        if name != "extend" and not self.room.pace.take(monotonic()):
            raise TOO_FAST
        other = None
        if name in ABOUT_A_SEAT:
            number = int(getattr(command, name))
            place = await self.hub.database.run(store.seat, self.room.row.id, number)
            other = place.seat if place else None
        if name == "unseat" and other and other.kind == "cohost" and not self.seat.creator:
            raise NOT_THE_CREATOR  # only the creator can renew the link that this voids
        creators: tuple[int, ...] = ()
        if name == "takeback":
            creators = await self.hub.database.run(store.creators, self.room.row.id)
        key = None if command.lesson is UNSET else command.lesson
        lesson = await lesson_requests.stored_lesson(self.hub, self.room, key)
        steps = await stored_steps(self.hub, self.room, command.own_steps or "")
        asked = Request(self.seat, name, command, other, randbits(64), creators, lesson)
        asked = asked._replace(now_ms=milliseconds(), events_sent=self.run.has, steps=steps)
        return await append(self.hub, self.room, asked)

    async def _about_links(self, command: RoomCommand) -> str:
        if command.relink is UNSET:
            await self._revoke(command, "cohost")
            return write(ack=Ack(command.id, self.room.state.revision))
        kind: Literal["host", "cohost"] = "host" if command.relink == "host" else "cohost"
        if kind == "host":
            await self._revoke(command, kind)
        secret = await self.hub.database.run(store.relink, self.room.row.id, kind, self.number)
        return write(link=RoomLink(command.id, kind, secret))

    async def _revoke(self, command: RoomCommand, link: Kind) -> None:
        """This works in a closed room and with a full log too, because the results outlive both."""

        def decided() -> Decision:
            if self.number in self.room.state.removed:
                raise REMOVED
            return Decision("revoke", {"link": link, "stays": self.number})

        await append_due(self.hub, self.room, f"{self.number}:{command.id}", decided)

    async def _delete(self, command: RoomCommand) -> str:
        await self.hub.database.run(store.delete, self.room.row.id)
        await erase_deleted_rows(self.hub.database)
        self.hub.deleted(self.room)
        return write(ack=Ack(command.id, self.room.state.revision))


def milliseconds() -> int:
    """The server's clock, in the unit of the log."""
    return int(time() * 1000)
