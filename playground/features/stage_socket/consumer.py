"""The WebSocket of one person's run: passes frames between the network and a `Session`."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from time import monotonic
from typing import Any, ClassVar

from channels.exceptions import StopConsumer

from playground.features.stage_socket.run_memory import RunMemory
from playground.features.stage_socket.session import Session, attempt, kept_links
from playground.infrastructure.monitoring.bug_log import log_bug
from playground.infrastructure.security.frame_limits import FrameLimits, Verdict
from playground.infrastructure.security.token_bucket import TokenBucket
from playground.infrastructure.transport import socket_limits
from playground.infrastructure.transport.admission import Admission, has_pass
from playground.infrastructure.transport.close_codes import CloseCode
from playground.runs.simulator.simulation_thread import Pace, perform_on
from playground.runs.wire.consumer import SocketConsumer
from playground.runs.wire.frames import Down, hello, id_of, refusal, write
from protocols import errors
from protocols.frontends.stage import KeptLinks, RunStream

PAINTING_SECONDS = 0.04
"""between the effect of a change and its consequences. The page would read them before it paints,
and their simulation would slow a browser on the same machine"""
TOO_FAST = errors.LimitReached(
    "Too many commands at once.",
    f"At most {socket_limits.commands_per_second:.0f} a second; send it again in a moment.",
)


def frame_limits(now: float) -> FrameLimits:
    """The limits of a new socket."""
    return FrameLimits(
        frames=TokenBucket(socket_limits.commands_per_second, socket_limits.commands_burst, now),
        strikes=TokenBucket(socket_limits.strikes_per_second, socket_limits.strikes_burst, now),
        volume=TokenBucket(socket_limits.bytes_per_second, socket_limits.bytes_burst, now),
    )


class RunSocket(SocketConsumer):
    """One page's socket. Commands are answered while a run is being sent: they may change it."""

    admission: ClassVar[Admission] = Admission()
    run_memory: ClassVar[RunMemory[RunSocket]] = RunMemory()
    links: ClassVar[KeptLinks] = kept_links()

    async def connect(self) -> None:
        """Accept first, also when the server is full: else a browser is not told the close code."""
        self.session = Session(RunSocket.links)
        self.gate = frame_limits(monotonic())
        self.pace = Pace()
        self.streaming: asyncio.Task[None] | None = None
        self.changed = asyncio.Event()
        await self.accept()
        if RunSocket.admission.admit_by_pass(self, socket_limits.sockets_max, self.scope):
            await self._send(hello())
        else:
            await self.end(CloseCode.FULL)

    async def websocket_disconnect(self, message: dict[str, Any]) -> None:  # noqa: ARG002
        """Forget everything: the client can open the same again."""
        RunSocket.admission.release(self)
        RunSocket.run_memory.leave(self)
        if self.streaming:
            self.streaming.cancel()
        raise StopConsumer

    async def receive(self, text_data: str | None = None, bytes_data: bytes | None = None) -> None:
        """Check the rate, answer the command, and start to send its run."""
        if self.gone:
            return  # sent before the client knew that the socket is closed
        frame = bytes_data if text_data is None else text_data
        match self.gate.judge(monotonic()):
            case Verdict.CLOSE:
                await self.end(CloseCode.FLOOD)
            case Verdict.REFUSE:
                await self._send(refusal(id_of(frame), TOO_FAST))
            case Verdict.PASS:
                await self._send(self.session.receive(frame))
                self._go()

    def _go(self) -> None:
        if self.session.stream and self.session.stream.run is None:
            self.changed.set()
        if self.session.busy and (self.streaming is None or self.streaming.done()):
            self.streaming = asyncio.create_task(self._stream())

    async def _stream(self) -> None:
        """Simulate and send turn by turn. A newer command replaces the run that is being sent."""
        is_change = False
        try:
            while (stream := self.session.stream) and not self.gone:
                if stream.run is None:  # a new revision; an extension keeps its pace
                    self.pace = Pace(stream.first)
                    is_change = stream.base is not None or stream.effect_at is not None
                outcome, seconds = await perform_on(
                    self.session.scenarios, attempt, stream, self.pace.count
                )
                self.pace.took(seconds, is_unseen=stream.is_catching_up)
                frame = self.session.settle(stream, outcome)
                await self._make_room()
                if frame:
                    text = write(frame)
                    self.gate.sent(monotonic(), len(text))
                    await self.put(text)
                if is_change and stream.has_shown_effect:
                    is_change = False
                    await self._let_page_paint(stream)
        except Exception as error:
            log_bug("the stream of a socket", error)
            await self.end(CloseCode.BUG)

    async def _let_page_paint(self, stream: RunStream) -> None:
        """The next change does not wait."""
        self.changed.clear()
        if stream is self.session.stream:
            with suppress(TimeoutError):
                async with asyncio.timeout(PAINTING_SECONDS):
                    await self.changed.wait()

    @property
    def busy(self) -> bool:
        """Whether a run is being streamed."""
        return self.session.busy

    @property
    def is_host(self) -> bool:
        """Whether a teacher's page has opened this socket with its pass."""
        return has_pass(self.scope)

    async def _make_room(self) -> None:
        for other in RunSocket.run_memory.keep(
            self, self.session.weight, socket_limits.kept_bytes_max
        ):
            if other.busy:
                await other.end(CloseCode.FULL)
            other.session.forget()

    async def _send(self, frame: Down) -> None:
        await self.put(write(frame))

    async def put(self, text: str) -> None:
        """Send a frame; Daphne sends no larger ones."""
        if len(text) > socket_limits.frame_down_max_bytes:
            raise ValueError(f"a frame of {len(text)} bytes")
        await super().put(text)
