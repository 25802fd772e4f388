"""The conversation on one socket, without the network: commands in, frames out, no `await`.

It may be lost at any moment: a client that opens its scenario again, on any server, goes on where
it was.
"""

from __future__ import annotations

from collections import OrderedDict
from functools import partial
from typing import Final

from msgspec import UNSET, to_builtins

from playground.infrastructure.transport import socket_limits
from playground.runs.simulator.shared_runs import (
    nearest_class_run,
    report_broken,
    start_first_run,
    start_run,
)
from playground.runs.simulator.simulation_thread import simulate
from playground.runs.wire.frames import (
    Ack,
    Command,
    Down,
    FrameTrace,
    Pong,
    ServerFault,
    id_of,
    read_command,
    refusal,
    trace_frame,
)
from protocols import Scenario, errors, get
from protocols.frontends.stage import KeptLinks, Revisions, RunStream, parse_changed

Outcome = FrameTrace | Exception | None
KEPT_LINKS_MAX: Final = 32
"""links whose runs this process keeps for their next visitors"""
KEPT_LINKS_BYTES_MAX: Final = 200_000_000
"""bytes of memory for them, by an estimate"""


def kept_links() -> KeptLinks:
    """Room for the links of one process."""
    return KeptLinks(KEPT_LINKS_MAX, KEPT_LINKS_BYTES_MAX)


class Session(Revisions):
    """The revisions of one socket, with its commands read strictly and its answers remembered.

    `receive` answers a frame at once and never simulates; `settle` turns the result of an `attempt`
    into the next frame of the run. A newer command supersedes a run under way.
    """

    def __init__(self, links: KeptLinks | None = None) -> None:
        """`links` are those that it shares with other sessions."""
        start_first = partial(start_first_run, links or kept_links())
        super().__init__(start_run, simulate, start_first, nearest_class_run)
        self.weight = 0  # bytes of events in the run that is kept
        self.answers: OrderedDict[str, tuple[Command, Down]] = OrderedDict()

    @property
    def busy(self) -> bool:
        """Whether a run is under way."""
        return self.stream is not None

    @property
    def scenarios(self) -> list[Scenario]:
        """Those of the runs that the next turn works on."""
        lists = (self.held, self.stream.base if self.stream else None)
        runs = (self.run, *(one.run for one in lists if one))
        return [one for one in (self.scenario, *(run.scenario for run in runs if run)) if one]

    def receive(self, frame: str | bytes | None) -> Down:
        """The answer to a frame: ack, refusal or pong. The same command again gets the
        same answer.
        """
        try:
            command = read_command(frame)
        except errors.Refused as refused:
            return refusal(id_of(frame), refused)
        asked, answer = self.answers.get(command.id, (command, None))
        if asked != command:
            other = errors.Malformed(
                f"The id {command.id} was another command's.", "Each has its own."
            )
            return refusal(command.id, other)
        return answer or self._remember(command, self._answer(command))

    def settle(self, stream: RunStream, outcome: Outcome) -> Down | None:
        """Take the result of a turn that was made on the simulation thread.

        It is ignored if a newer command has replaced the run meanwhile.
        """
        if stream is not self.stream:
            return None
        if isinstance(outcome, Exception):
            return self._broken(stream, outcome)
        self.advanced(stream)
        self.weight = stream.volume + (stream.window.volume if stream.window else 0)
        return Down(trace=outcome) if outcome else None

    def forget(self) -> None:
        """Forget the run, which then weighs nothing."""
        super().forget()
        self.weight = 0

    def _answer(self, command: Command) -> Down:
        try:
            return self._perform(command)
        except errors.Refused as refused:
            return refusal(command.id, refused)

    def _remember(self, command: Command, answer: Down) -> Down:
        self.answers[command.id] = (command, answer)
        if len(self.answers) > socket_limits.answers_remembered:
            self.answers.popitem(last=False)
        return answer

    def _perform(self, command: Command) -> Down:
        """The command's effect is decided here, so this may acknowledge it."""
        if command.ping is not UNSET:
            return Down(pong=Pong(command.id))
        if (opening := command.open) is not UNSET:
            scenario = parse_changed(opening.scenario, get, self.scenario)
            self.open(scenario, opening.have, opening.digest, command.near, opening.tick)
        elif command.add is not UNSET:
            self.add(command.add, command.near)
        elif command.remove is not UNSET:
            self.remove(command.remove, command.near)
        elif command.extend is not UNSET:
            self.extend(command.extend)
        elif command.move is not UNSET:
            self.move(command.move)
        elif command.views is not UNSET:
            self.lay_out(command.views)
        elif command.short is not UNSET:
            self.shorten(command.short)
        elif command.steps is not UNSET:
            self.draw_notes(to_builtins(command.steps))
        return Down(ack=Ack(command.id, self.revision))

    def _broken(self, stream: RunStream, error: Exception) -> Down:
        assert self.scenario is not None
        text = self.scenario.text
        self.failed(stream)
        return Down(error=ServerFault(stream.number, report_broken(text, error), text))


def attempt(stream: RunStream, count: int) -> Outcome:
    """One turn of a stream; an exception is returned, not raised."""
    try:
        frame = stream.turn(count)
        return trace_frame(frame) if frame else None
    except Exception as error:
        if stream.link:  # its run has stopped in the middle of a tick
            stream.link.is_kept = False
        return error
