"""Votes share their transactions, and one that the database has refused is not forgotten."""

import asyncio

import pytest

from playground.features.rooms.live.vote_batches import VoteBatches
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.poll_shapes import RoomVote
from playground.features.rooms.storage.votes import Voter
from playground.infrastructure.database.refusals import Busy, busy


class RecordingDatabase:
    def __init__(self, failures=0):
        self.failures, self.batches = failures, []

    async def run(self, job, room, votes, asking):
        if self.failures:
            self.failures -= 1
            raise busy()
        self.batches.append({voter.seat: vote.option for (voter, _), vote in votes.items()})
        return {voter: {} for voter in asking}


async def vote(batches, database, seat, option=0, at=1):
    batches.add(seat, RoomVote(1, 1, option, at))
    await batches.ballot(database, Voter(1, seat))


async def test_a_thousand_votes_at_once_take_one_transaction():
    batches, database = VoteBatches(1), RecordingDatabase()
    await asyncio.gather(*(vote(batches, database, seat) for seat in range(1_000)))
    assert database.batches == [dict.fromkeys(range(1_000), 0)]


async def test_the_close_writes_a_vote_whose_batch_has_failed(monkeypatch):
    monkeypatch.setattr(room_limits, "closing_seconds", 0)
    batches, database = VoteBatches(1), RecordingDatabase(failures=3)
    for option, at in ((2, 9), (1, 5)):
        with pytest.raises(Busy):
            await vote(batches, database, 7, option, at)
    with pytest.raises(Busy):
        await batches.await_last_votes(database)
    await batches.await_last_votes(database)
    assert database.batches == [{7: 2}, {}]
