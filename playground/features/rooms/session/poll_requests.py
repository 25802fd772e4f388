"""Answers what members ask about questions and votes that is not in the room's log."""

from __future__ import annotations

from bisect import bisect_right
from itertools import takewhile
from time import thread_time
from typing import Final

from playground.features.rooms.live.hub import Hub
from playground.features.rooms.live.live_room import LiveRoom
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.frames import RoomCommand, write
from playground.features.rooms.model.poll_shapes import (
    ROUNDS,
    RoomBallot,
    RoomEvidence,
    RoomIdea,
    RoomIdeas,
    RoomResults,
    RoomTally,
    RoomVote,
)
from playground.features.rooms.model.polls import Ballot, accepts, check_stored
from playground.features.rooms.model.refusals import REMOVED, no_room
from playground.features.rooms.session.finished_run import branch_of_class
from playground.features.rooms.storage import votes
from playground.features.rooms.storage.results import all_results
from playground.features.rooms.storage.votes_csv import csv_file_name, csv_table
from playground.infrastructure.transport import socket_limits
from playground.runs.simulator.simulation_thread import perform_on
from protocols import Run, errors, limits, parse
from protocols.teaching.classroom.outlook import AHEAD_TICKS
from protocols.teaching.classroom.quiz import Offer, offering
from protocols.teaching.classroom.turns import Work

COMMANDS: Final = frozenset({"questions", "vote", "ballot", "tally", "results"})


async def answer(hub: Hub, room: LiveRoom, seat: int, name: str, command: RoomCommand) -> str:
    """The answer to one of these commands from this seat. Raises errors.Refused."""
    wanted = getattr(command, name)
    match name:
        case "questions":
            return write(ideas=await _ideas(room, command.id, wanted))
        case "vote":
            return write(ballot=await _vote(hub, room, seat, command.id, wanted))
        case "ballot":
            return write(ballot=await _ballot(hub, room, seat, command.id))
        case "tally":
            return write(tally=await _tally(hub, room, command.id))
    found = await hub.database.run(all_results, room.row.id, room.state.removed)
    file = csv_file_name(room.row.code)
    return write(results=RoomResults(command.id, file, csv_table(found)))


async def _ideas(room: LiveRoom, command_id: str, count: int) -> RoomIdeas:
    """Questions about the run that the class sees."""
    text = room.state.scenario
    scenario = parse(text)
    if scenario.live:
        scenario = scenario.extended(min(scenario.until + AHEAD_TICKS, limits.ticks_max))
    run = await branch_of_class(scenario)
    count = _after_start(run, min(count, len(run.events)))
    work, found = offering(run, count), None
    while found is None:
        found, _ = await perform_on([scenario], _take_turn, work)
    ideas = [_idea(run, one) for one in found]
    return RoomIdeas(command_id, text, count, [o for o in ideas if not _is_revealed(room, o)])


def _is_revealed(room: LiveRoom, idea: RoomIdea) -> bool:
    """Whether the class is looking at the answer. A reveal may stop before all nodes have acted."""
    shown = room.state.question
    if shown is None or idea.adds or shown.answer is None:
        return False
    asks = idea.text.removeprefix(idea.premise).strip()
    return shown.text.endswith(asks) and shown.options[shown.answer] == idea.options[idea.answer]


def _take_turn(work: Work[list[Offer]]) -> list[Offer] | None:
    """None if there is more to do."""
    until = thread_time() + socket_limits.turn_seconds
    try:
        next(work)
        while thread_time() < until:
            next(work)
    except StopIteration as end:
        found: list[Offer] = end.value
        return found
    return None


def _after_start(run: Run, count: int) -> int:
    """At least the events in which the nodes start: before them, the class would see nothing."""
    first_tick = list(takewhile(lambda event: event.at == 0, run.events))
    started = [n for n, one in enumerate(first_tick, 1) if one.kind == "node-started"]
    last = max(started, default=0)
    timers = takewhile(lambda event: event.kind == "timer-set", first_tick[last:])
    return max(count, last + len(list(timers)))


def _idea(shown: Run, offer: Offer) -> RoomIdea:
    one, run = offer.question, offer.run
    adds = [str(change) for change in run.scenario.do if change not in shown.scenario.do]
    because = one.because[: room_limits.reason_chars]
    deciding = run.events[one.seq]
    count = bisect_right(run.events, deciding.at, key=lambda event: event.at)
    evidence = RoomEvidence(count, deciding.at, deciding.node or "")
    return RoomIdea(
        text=one.text,
        options=list(one.options),
        answer=one.answer,
        because=because,
        evidence=evidence,
        adds=adds,
        premise=offer.premise,
        verdict=offer.verdict,
    )


async def _vote(hub: Hub, room: LiveRoom, seat: int, command_id: str, vote: RoomVote) -> RoomBallot:
    """The database decides the answer, also after the close: this vote may have been sent again,
    because the answer to the first attempt was lost.
    """
    if vote.question > room.state.revision:
        await hub.refresh(room)  # asked at another worker a moment ago
    if seat in room.state.removed:
        raise REMOVED
    if room.state.closed:
        raise no_room()
    if accepts(room.state, vote):
        room.votes.add(seat, vote)
    ballot = await room.votes.ballot(hub.database, votes.Voter(vote.question, seat))
    check_stored(vote, ballot)
    return RoomBallot(command_id, vote.question, _chosen(ballot))


async def _ballot(hub: Hub, room: LiveRoom, seat: int, command_id: str) -> RoomBallot:
    question = room.state.question
    if question is None:
        return RoomBallot(command_id, 0, [])
    ballot = await room.votes.ballot(hub.database, votes.Voter(question.number, seat))
    return RoomBallot(command_id, question.number, _chosen(ballot))


def _chosen(ballot: Ballot) -> list[int | None]:
    return [ballot[now].option if now in ballot else None for now in ROUNDS.values()]


async def _tally(hub: Hub, room: LiveRoom, command_id: str) -> RoomTally:
    question = room.state.question
    about = (room.row.id, room.state.removed)
    found = await hub.database.run(votes.results, *about, question.number) if question else []
    if not found:
        raise errors.NotEnabled("No question is open.", "Ask one.")
    (one,) = found
    return RoomTally(command_id, one.number, one.rounds, one.body["answer"])
