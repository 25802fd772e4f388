"""The WebSocket /ws/room/: passes frames between the network and a `Member`."""

from __future__ import annotations

import asyncio
import logging
from time import monotonic
from typing import Any, ClassVar

from channels.exceptions import StopConsumer

from playground.features.rooms.live.process_hub import the_hub
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.frames import (
    RoomCommand,
    RoomJoin,
    id_of,
    read_command,
    refused,
)
from playground.features.rooms.model.refusals import Full, Locked, NotAllowed, ServerFull
from playground.features.rooms.session import join
from playground.features.rooms.session.member import Member
from playground.features.rooms.session.rate_limits import (
    TOO_FAST,
    TOO_MANY_CODES,
    JoinLimits,
    host_frames,
    viewer_limits,
)
from playground.infrastructure.database.refusals import Busy
from playground.infrastructure.monitoring.health import Readiness
from playground.infrastructure.security.address_limits import address_of
from playground.infrastructure.security.frame_limits import Verdict
from playground.infrastructure.transport.admission import Admission
from playground.infrastructure.transport.close_codes import CloseCode
from playground.runs.wire.consumer import SocketConsumer
from protocols import errors

logger = logging.getLogger("parley.rooms")
LOOK_S = 1.0
"""seconds between two checks whether the client has stalled"""
NOT_JOINED = NotAllowed("Join a class first.", 'Send {"id": "c1", "join": {"code": "…"}}.')


class RoomSocket(SocketConsumer):
    """One person's socket in a room."""

    admission: ClassVar[Admission] = Admission()
    join_limits: ClassVar[JoinLimits] = JoinLimits(monotonic())

    async def connect(self) -> None:
        """Also a full server accepts: only the join tells a host from a student."""
        loop = asyncio.get_running_loop()
        self.hub = the_hub()
        self.limits = viewer_limits(monotonic())
        self.member: Member | None = None
        self.opened = monotonic()
        self.news = asyncio.Event()
        self.following: asyncio.Task[None] | None = None
        self.looking = loop.call_later(LOOK_S, self._look)
        await self.accept()
        if Readiness.stopping:
            await self.end(CloseCode.RESTART)

    async def websocket_disconnect(self, message: dict[str, Any]) -> None:  # noqa: ARG002
        """Leave the room. The seat remains for when the person comes back."""
        RoomSocket.admission.release(self)
        self.gone = True
        self.looking.cancel()
        if self.following:
            self.following.cancel()
        if self.member:
            self.member.room.members.discard(self.member)
            self.hub.leave(self.member.room, self.news.set)
        raise StopConsumer

    async def receive(self, text_data: str | None = None, bytes_data: bytes | None = None) -> None:
        """Check the rate, then read and answer one command. No frame may raise an exception."""
        if self.gone:
            return
        frame = bytes_data if text_data is None else text_data
        match self.limits.judge(monotonic()):
            case Verdict.CLOSE:
                await self.end(CloseCode.FLOOD)
            case Verdict.REFUSE:
                await self.put(refused(id_of(frame), TOO_FAST))
            case Verdict.PASS:
                await self._perform(frame)

    async def _perform(self, frame: str | bytes | None) -> None:
        try:
            name, command = read_command(frame)
            if answer := await self._answer(name, command):
                await self.put(answer)
        except ServerFull:
            await self.end(CloseCode.FULL)  # without a refusal, the client tries again later
        except errors.Refused as why:
            await self.put(refused(id_of(frame), why))
            await self._end_if_so(why)
        except Exception:
            logger.exception("an error on a room's socket")
            await self.end(CloseCode.BUG)

    async def _answer(self, name: str, command: RoomCommand) -> str | None:
        if name == "join" and not self.member:
            assert isinstance(command.join, RoomJoin)
            return await self._join(command.id, command.join)
        if name == "create" and not self.member:
            about = (self.hub, self.join_limits, address_of(self.scope))
            return await join.create(*about, command.id, str(command.create))
        if not self.member:
            raise NOT_JOINED
        answer = await self.member.answer(name, command)
        if name == "seen":
            self.news.set()  # more may be sent now
        return answer

    async def _join(self, command_id: str, asked: RoomJoin) -> str:
        hosts_only = not RoomSocket.admission.admit(self, room_limits.sockets_max)
        if hosts_only and not (asked.secret or asked.token):
            raise ServerFull
        later = join.crowded(self.hub, self.join_limits, command_id)
        if later:
            return later
        about = (self.hub, self.join_limits, address_of(self.scope), asked, self.news.set)
        member = await join.join(*about, hosts_only=hosts_only)
        if hosts_only and not RoomSocket.admission.admit_host(self):
            await self.end(CloseCode.FULL)
        welcome = member.welcome(command_id, asked)
        if self.gone:
            self.hub.leave(member.room, self.news.set)
            return welcome
        self._promoted(member)
        self.member = member
        member.room.members.add(member)
        await self.put(welcome)
        self.news.set()
        self.following = asyncio.create_task(self._follow(member))
        return ""

    async def _follow(self, member: Member) -> None:
        """Send what is new until nothing more may be sent, then wait for news."""
        try:
            while not self.gone:
                await self.news.wait()
                self.news.clear()
                await self._read_own_steps(member)
                while frame := member.news():
                    self.limits.frames.give()  # its acknowledgement does not count
                    await self.put(frame)
                self._promoted(member)
                await self._leave_if_over(member)
        except Exception:
            logger.exception("an error while sending to a room's socket")
            await self.end(CloseCode.BUG)

    async def _read_own_steps(self, member: Member) -> None:
        """While the database does not answer, the class goes on without the teacher's steps."""
        try:
            await member.own_steps.catch_up(self.hub, member.room)
        except Busy:
            asyncio.get_running_loop().call_later(LOOK_S, self.news.set)

    def _promoted(self, member: Member) -> None:
        if member.role != "viewer" and self.limits.frames.rate != room_limits.host_per_second:
            self.limits.frames = host_frames(monotonic())

    async def _leave_if_over(self, member: Member) -> None:
        """Close the socket of somebody who was removed or whose room is over, with the code that
        says so.
        """
        state = member.room.state
        if member.room.ended:
            await self.end(member.room.ended)
        elif member.seat.number in state.removed:
            await self.end(CloseCode.FORBIDDEN)
        elif state.closed and member.role == "viewer":
            await self.end(CloseCode.GONE)

    def _look(self) -> None:
        """Once a second: close a socket that has not joined or not read for too long."""
        now, member = monotonic(), self.member
        stalled = member.stalled(now) if member else now - self.opened > room_limits.join_seconds
        if stalled:
            self.ending = asyncio.ensure_future(self.end(CloseCode.STALLED))
        else:
            self.looking = asyncio.get_running_loop().call_later(LOOK_S, self._look)

    async def _end_if_so(self, why: errors.Refused) -> None:
        """After some refusals the socket is closed, so that the client does not try
        again at once.
        """
        if why is TOO_MANY_CODES:
            await self.end(CloseCode.FLOOD)
        elif not self.member and isinstance(why, Locked | Full):
            await self.end(CloseCode.FORBIDDEN if isinstance(why, Locked) else CloseCode.FULL)
