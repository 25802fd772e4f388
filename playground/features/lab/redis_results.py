"""The results of jobs in Redis, shared by several processes.

Each job has a list of lines, a key that says who works on it and expires unless it is renewed, and
a channel on which every new line is announced. Redis knows the number of subscribers, so a reader
that has disappeared is not counted.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncGenerator
from contextlib import asynccontextmanager
from typing import TYPE_CHECKING, Any, Final

from playground.features.lab import lab_limits
from playground.features.lab.results import size
from playground.infrastructure.config.redis_client import RedisError, redis_client
from playground.infrastructure.monitoring import metrics
from protocols import errors

if TYPE_CHECKING:
    from redis.asyncio.client import PubSub

BELL: Final = "parley:lab:bell:"
SAID: Final = "parley:lab:said:"
AT_IT: Final = "parley:lab:at:"
KEPT: Final = "parley:lab:kept"
ASKED, DOING = b"asked", b"doing"
ANSWER_S: Final = 2.0
"""seconds that Redis has for one answer"""
LOOK_S: Final = 1.0
"""seconds after which a reader looks even without an announcement"""
LAST_S: Final = 3
"""seconds that a last line is kept if the results are not: its readers read it at once"""


class RedisResults:
    """Access to the shared results."""

    def __init__(self, url: str) -> None:
        most = 2 * lab_limits.sockets_max  # a reader has one to listen and one to ask
        self.redis = redis_client(url, ANSWER_S, max_connections=most)

    async def aclose(self) -> None:
        """Close the connections."""
        await self.redis.aclose()

    async def do(self, *steps: tuple[str | bytes | int, ...]) -> list[Any]:
        """Redis's answers to these commands, sent together."""
        async with asyncio.timeout(ANSWER_S), self.redis.pipeline() as line:
            for step in steps:
                line.execute_command(*step)
            return await line.execute()

    @asynccontextmanager
    async def following(self, key: str) -> AsyncGenerator[RedisReader]:
        """Read a job's results from the first line on. Raises errors.Refused if Redis cannot be
        reached.
        """
        try:
            async with self.redis.pubsub(ignore_subscribe_messages=True) as bell:
                async with asyncio.timeout(ANSWER_S):
                    await bell.subscribe(BELL + key)
                    # The confirmation: now we are counted as a reader.
                    await bell.get_message(timeout=None)
                yield RedisReader(self, key, bell)
        except (RedisError, OSError) as error:
            metrics.REDIS_FAILED.inc()
            said = "The server lost its connection to the workers for searches and statistics."
            raise errors.Refused(said, "Try again in a moment.") from error

    async def begin(self, key: str) -> bool:
        """Take the job; False if another worker has it already."""
        (before,) = await self.do(("SET", AT_IT + key, DOING, "EX", lab_limits.gone_seconds, "GET"))
        return bool(before != DOING)

    async def lines(self, key: str) -> list[bytes]:
        """All lines so far."""
        return list((await self.do(("LRANGE", SAID + key, 0, -1)))[0])

    async def append(self, key: str, line: bytes) -> None:
        """Add a line and announce it."""
        await self.do(("RPUSH", SAID + key, line), *_renewed(key))

    async def followers(self, key: str) -> int:
        """The number of readers. Asking also renews the key that says that we work on the job."""
        here = ("SET", AT_IT + key, DOING, "EX", lab_limits.gone_seconds)
        return int((await self.do(here, *_renewed(key)))[-1])

    async def finish(self, key: str, last: bytes) -> None:
        """Keep the results for later readers, if they are not too large; the oldest
        ones make room.
        """
        if size(await self.lines(key)) > lab_limits.kept_bytes_max:
            await self.abandon(key, last)
            return
        await self.append(key, last)
        stays = ("EXPIRE", SAID + key, lab_limits.kept_seconds)
        *_, kept = await self.do(stays, ("DEL", AT_IT + key), ("RPUSH", KEPT, key))
        if kept > lab_limits.kept_max:
            (oldest,) = await self.do(("LPOP", KEPT))
            await self.do(("DEL", SAID.encode() + oldest))

    async def abandon(self, key: str, *last: bytes) -> None:
        """Nobody works on the job any more. Its readers get the last line, or have the job done
        again.
        """
        for line in last:
            await self.do(("RPUSH", SAID + key, line), ("EXPIRE", SAID + key, LAST_S))
        await self.do(("DEL", AT_IT + key), ("PUBLISH", BELL + key, ""))

    async def waiting(self) -> int:
        """The number of jobs that somebody waits for and nobody works on yet."""
        (bells,) = await self.do(("PUBSUB", "CHANNELS", f"{BELL}*"))
        keys = [AT_IT + bell.decode().removeprefix(BELL) for bell in bells]
        return (await self.do(("MGET", *keys)))[0].count(ASKED) if keys else 0


def _renewed(key: str) -> tuple[tuple[str | int, ...], ...]:
    """Keep the lines while somebody works on the job, and until another worker takes over."""
    return ("EXPIRE", SAID + key, 2 * lab_limits.begun_seconds), ("PUBLISH", BELL + key, "")


class RedisReader:
    """Reads the results of one job."""

    def __init__(self, results: RedisResults, key: str, bell: PubSub) -> None:
        self.results, self.key, self.bell = results, key, bell
        self.seen = 0

    async def new_lines(self) -> list[bytes]:
        """The lines since the last call."""
        said = SAID + self.key
        found, number = await self.results.do(("LRANGE", said, self.seen, -1), ("LLEN", said))
        if number < self.seen:  # the lines were deleted and written anew
            found = await self.results.lines(self.key)
        self.seen = number
        return list(found)

    async def claim(self) -> bool:
        """Whether nobody works on the job and it is not finished: then the caller must have it
        done.
        """
        at_it = AT_IT + self.key
        asked = ("SET", at_it, ASKED, "EX", lab_limits.begun_seconds, "NX")
        free, last = await self.results.do(asked, ("LINDEX", SAID + self.key, -1))
        if free and last and not last.startswith(b"{"):
            await self.results.do(("DEL", at_it))
            return False
        return bool(free)

    async def wait(self) -> None:
        """Wait for an announcement, or for a moment."""
        await self.bell.get_message(timeout=LOOK_S)
