"""The database queries for questions and votes, and the answers that are still secret.

A vote is not a change in the room's log: three hundred votes at once would send three hundred
frames to three hundred people. Casting a vote and closing its round lock the same row, so a vote
that was acknowledged is always counted.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from typing import Any, NamedTuple

from django.db import transaction

from playground.features.rooms.model import room_limits
from playground.features.rooms.model.commands import Decision
from playground.features.rooms.model.poll_shapes import ROUNDS, RoomVote
from playground.features.rooms.model.polls import Ballot, is_stored
from playground.models import Change, Poll, Vote
from protocols import errors

SECRETS = ("answer", "because", "evidence", "verdict")


class Voter(NamedTuple):
    """A seat in the votes on one question."""

    question: int
    seat: int


class Result(NamedTuple):
    """A question of a room, and what was voted: for each round, how many chose each option.

    `moves[i][j]`: how many chose i at first and then j. The body of a `withdrawn` question has
    no answer.
    """

    number: int
    body: dict[str, Any]
    rounds: list[list[int]]
    moves: list[list[int]]
    withdrawn: bool = False


def withhold_answer(room: int, revision: int, decided: Decision) -> Decision:
    """The change without the answer, which is stored in the same transaction."""
    match decided.kind:
        case "ask" | "step" if "options" in decided.body:
            if Poll.objects.filter(room_id=room).count() >= room_limits.polls_max:
                raise errors.LimitReached(f"A class has {room_limits.polls_max} questions at most.")
            body = json.dumps(decided.body, ensure_ascii=False)
            about = {"room_id": room, "number": revision, "round": ROUNDS["vote1"], "body": body}
            Poll(**about).save(force_insert=True)
            public = {key: said for key, said in decided.body.items() if key not in SECRETS}
            return Decision(decided.kind, public)
        case "phase":
            _opened(room, decided.body["question"], ROUNDS.get(decided.body["to"], 0))
        case "reveal":
            shown = {key: said for key, said in decided.body.items() if key != "removed"}
            return Decision("reveal", shown | _revealed(room, decided.body))
        case "unmask" if "question" in decided.body:
            _store_answer(room, decided.body)
            return Decision("unmask", decided.body | _revealed(room, decided.body))
        case "endgame" if "question" in decided.body:
            _opened(room, decided.body["question"], 0)
    return decided


def _secrets(body: dict[str, Any]) -> dict[str, Any]:
    """Only a question that Parley has offered has evidence."""
    return {key: body[key] for key in SECRETS if key in body}


def _store_answer(room: int, body: dict[str, Any]) -> None:
    """Add the answer to the vote on the traitor, which was stored without one."""
    poll = Poll.objects.filter(room_id=room, number=body["question"])
    asked = json.loads(poll.get().body) | _secrets(body)
    poll.update(body=json.dumps(asked, ensure_ascii=False))


def _opened(room: int, number: int, now: int) -> None:
    """Open this round of votes, or none (0). Waits for votes that are being written."""
    Poll.objects.filter(room_id=room, number=number).update(round=now)


def _revealed(room: int, body: dict[str, Any]) -> dict[str, Any]:
    number = body["question"]
    _opened(room, number, 0)
    asked = json.loads(Poll.objects.values_list("body", flat=True).get(room_id=room, number=number))
    rounds, _ = _counted(_votes(room, number, body["removed"]), len(asked["options"]))
    return {"question": number, **_secrets(asked), "rounds": rounds}


def cast(
    room: int, votes: Mapping[tuple[Voter, int], RoomVote], asking: Collection[Voter]
) -> dict[Voter, Ballot]:
    """Store those votes whose round is open, unless their voter has a later one there. Returns the
    ballots of these voters and of those who are `asking`. `votes` are keyed by voter and round.
    """
    voters = {*asking, *(voter for voter, _ in votes)}
    if not votes:
        return _ballots(room, voters)
    with transaction.atomic():
        numbers = {vote.question for vote in votes.values()}
        polls = Poll.objects.select_for_update().filter(room_id=room, number__in=numbers)
        open_rounds = dict(polls.order_by("number").values_list("number", "round"))
        ballots, rows = _ballots(room, voters), []
        for (voter, now), vote in votes.items():
            if open_rounds.get(voter.question) == now and not is_stored(vote, ballots[voter]):
                ballots[voter][now] = vote
                which = {"number": voter.question, "round": now, "seat": voter.seat}
                rows.append(Vote(room_id=room, **which, option=vote.option, at=vote.at))
        Vote.objects.bulk_create(
            rows,
            update_conflicts=True,
            update_fields=["option", "at"],
            unique_fields=["room_id", "number", "round", "seat"],
        )
    return ballots


def _ballots(room: int, voters: Collection[Voter]) -> dict[Voter, Ballot]:
    ballots: dict[Voter, Ballot] = {voter: {} for voter in voters}
    numbers, seats = {one.question for one in voters}, {one.seat for one in voters}
    rows = Vote.objects.filter(room_id=room, number__in=numbers, seat__in=seats)
    for number, seat, now, option, at in rows.values_list(
        "number", "seat", "round", "option", "at"
    ):
        if (voter := Voter(number, seat)) in ballots:
            ballots[voter][now] = RoomVote(number, now, option, at)
    return ballots


def count_votes(room: int, number: int, now: int, removed: Iterable[int]) -> int:
    """How many have voted in this round."""
    rows = Vote.objects.filter(room_id=room, number=number, round=now)
    return rows.exclude(seat__in=list(removed)).count()


def results(room: int, removed: Iterable[int], number: int | None = None) -> list[Result]:
    """The results of all questions of the room in order, or of the one with this number."""
    polls = Poll.objects.filter(room_id=room).order_by("number")
    some = polls if number is None else polls.filter(number=number)
    withdrawn = _withdrawn(room)
    found = []
    for asked, text in some.values_list("number", "body"):
        body = json.loads(text)
        if asked in withdrawn:
            body = {key: said for key, said in body.items() if key not in SECRETS}
            body["answer"] = None
        counted = _counted(_votes(room, asked, removed), len(body["options"]))
        found.append(Result(asked, body, *counted, withdrawn=asked in withdrawn))
    return found


def _withdrawn(room: int) -> set[int]:
    """The numbers of the questions that have ended without a reveal. The end of a game ends its
    vote, and up to release 2.0.0 a lesson's step ended any open question.
    """
    kinds = ("phase", "reveal", "unmask", "step", "endgame")
    rows = Change.objects.filter(room_id=room, kind__in=kinds)
    revealed, put_away, last_left = set(), set(), 0
    for revision, kind, text in rows.values_list("revision", "kind", "body"):
        body = json.loads(text)
        if kind in ("reveal", "unmask"):
            revealed.add(body.get("question"))
        elif kind != "phase":
            last_left = max(last_left, revision)
        elif body["to"] == "done":
            put_away.add(body["question"])
    left = Poll.objects.filter(room_id=room, number__lt=last_left).values_list("number", flat=True)
    return {*put_away, *left} - revealed


Rows = list[tuple[int, int, int]]


def _votes(room: int, number: int, removed: Iterable[int]) -> Rows:
    """Seat, round and option of each vote, without those of removed seats."""
    rows = Vote.objects.filter(room_id=room, number=number).exclude(seat__in=list(removed))
    return list(rows.values_list("seat", "round", "option"))


def _counted(rows: Rows, options: int) -> tuple[list[list[int]], list[list[int]]]:
    by_round = {one: {seat: option for seat, now, option in rows if now == one} for one in (1, 2)}
    first, second = by_round[1], by_round[2]
    pairs = Counter((first[seat], second[seat]) for seat in first.keys() & second.keys())
    tallies = [Counter(one.values()) for one in (first, second)]
    rounds = [[tally[option] for option in range(options)] for tally in tallies]
    return rounds, [[pairs[i, j] for j in range(options)] for i in range(options)]
