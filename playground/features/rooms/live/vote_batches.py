"""Collects the votes of one room in this process, and writes them in batches.

A transaction for each vote takes seconds in a full lecture hall, and a reveal would overtake the
votes that wait. Requests for a seat's ballot join the same batches, because every phone sends one
when a question is asked.
"""

from __future__ import annotations

import asyncio
from time import monotonic

from playground.features.rooms.model import room_limits
from playground.features.rooms.model.poll_shapes import RoomVote
from playground.features.rooms.model.polls import Ballot
from playground.features.rooms.storage import votes
from playground.features.rooms.storage.votes import Voter
from playground.infrastructure.database.database_threads import Database


class VoteBatches:
    """All methods raise Busy if the database does not answer."""

    def __init__(self, room: int) -> None:
        self._room = room
        self._unsaved: dict[tuple[Voter, int], RoomVote] = {}  # by voter and round
        self._asking: set[Voter] = set()
        self._next_batch: asyncio.Task[dict[Voter, Ballot]] | None = None
        self._writing = asyncio.Lock()
        self._pause_until = 0.0

    def add(self, seat: int, vote: RoomVote) -> None:
        """The vote goes into the next batch. If that batch fails, it goes into the one after."""
        key = (Voter(vote.question, seat), vote.round)
        self._unsaved[key] = max(self._unsaved.get(key, vote), vote, key=lambda one: one.at)

    async def ballot(self, database: Database, voter: Voter) -> Ballot:
        """What the database has of this voter, once all votes that were added are written."""
        self._asking.add(voter)
        return (await self._written(database))[voter]

    async def await_last_votes(self, database: Database) -> None:
        """Wait for the votes that are on their way, and write them. The round may close then."""
        # A socket reads a changed vote only after the answer to the vote before it.
        await self._written(database)
        await asyncio.sleep(room_limits.closing_seconds)
        await self._written(database)

    async def _written(self, database: Database) -> dict[Voter, Ballot]:
        self._next_batch = self._next_batch or asyncio.create_task(self._write(database))
        return await asyncio.shield(self._next_batch)

    async def _write(self, database: Database) -> dict[Voter, Ballot]:
        async with self._writing:
            await asyncio.sleep(self._pause_until - monotonic())
            self._pause_until = monotonic() + room_limits.vote_batch_seconds
            cast, asking = dict(self._unsaved), self._asking
            self._next_batch, self._asking = None, set()
            ballots = await database.run(votes.cast, self._room, cast, asking)
            self._unsaved = {
                key: vote for key, vote in self._unsaved.items() if cast.get(key) is not vote
            }
            return ballots
