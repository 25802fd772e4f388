"""The WebSocket /ws/lab/ on which a page has statistics computed or a counterexample searched."""

from __future__ import annotations

import asyncio
from contextlib import aclosing
from time import monotonic
from typing import Any, ClassVar, Final

from channels.exceptions import StopConsumer
from msgspec import UNSET, Raw, to_builtins

from playground.features.lab import lab_limits
from playground.features.lab.frames import LabBegun, LabCommand, LabDone, read_command, write
from playground.features.lab.job_request import write_request
from playground.features.lab.jobs import Jobs, the_jobs
from playground.features.lab.run_job import FAILED
from playground.infrastructure.monitoring.bug_log import log_bug
from playground.infrastructure.security.token_bucket import TokenBucket
from playground.infrastructure.transport.admission import Admission
from playground.infrastructure.transport.close_codes import CloseCode
from playground.runs.wire.consumer import SocketConsumer
from playground.runs.wire.frames import Pong, Refusal, id_of
from protocols import errors
from protocols.search.jobs import job_of_page

TOO_FAST: Final = errors.LimitReached(
    "Too many commands at once.",
    f"At most {lab_limits.commands_per_second:.0f} a second; send it again in a moment.",
)


class LabSocket(SocketConsumer):
    """One page's socket. It has one job at a time: a newer one replaces it."""

    admission: ClassVar[Admission] = Admission()
    jobs: ClassVar[Jobs | None] = None

    async def connect(self) -> None:
        """Accept first, also when the server is full: else a browser is not told the close code."""
        self.pace = TokenBucket(
            lab_limits.commands_per_second, lab_limits.commands_burst, monotonic()
        )
        self.work: asyncio.Task[None] | None = None
        LabSocket.jobs = LabSocket.jobs or the_jobs()
        await self.accept()
        if not LabSocket.admission.admit_by_pass(self, lab_limits.sockets_max, self.scope):
            await self.end(CloseCode.FULL)

    async def websocket_disconnect(self, message: dict[str, Any]) -> None:  # noqa: ARG002
        """Stop the job: nobody waits for its results any more."""
        LabSocket.admission.release(self)
        self.gone = True
        self._stop()
        raise StopConsumer

    async def receive(self, text_data: str | None = None, bytes_data: bytes | None = None) -> None:
        """Answer one command and start what it asks for."""
        frame = bytes_data if text_data is None else text_data
        try:
            if not self.pace.take(monotonic()):
                raise TOO_FAST
            await self._perform(read_command(frame))
        except errors.Refused as refused:
            await self._refuse(id_of(frame), refused)

    async def _perform(self, command: LabCommand) -> None:
        if command.ping is not UNSET:
            await self.put(write(pong=Pong(command.id)))
            return
        self._stop()
        if job := job_of_page(to_builtins(command)):
            assert self.jobs
            await self.put(write(begun=LabBegun(command.id, await self.jobs.waiting())))
            self.work = asyncio.create_task(self._do(command.id, write_request(job)))
        else:
            await self.put(write(done=LabDone(command.id, cancelled=True)))

    async def _do(self, command_id: str, request: str) -> None:
        assert self.jobs
        try:
            async with aclosing(self.jobs.lines(request)) as lines:
                async for line in lines:
                    await self.put(write(line=Raw(line)))
            await self.put(write(done=LabDone(command_id)))
        except errors.Refused as refused:
            await self._refuse(command_id, refused)
        except Exception as error:
            log_bug(request, error)
            await self._refuse(command_id, FAILED)

    def _stop(self) -> None:
        if self.work:
            self.work.cancel()
            self.work = None

    async def _refuse(self, command_id: str, why: errors.Refused) -> None:
        said = Refusal(command_id, why.code, why.sentence, why.hint)
        await self.put(write(refusal=said))
