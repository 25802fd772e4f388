"""Rate limits for rooms: wrong codes, new rooms, joins, and frames of one socket.

A whole class has one address, so successful joins are not limited by address: only wrong codes and
new rooms are. They are counted in this process. With Redis, wrong codes are counted over all
workers; if Redis does not answer soon, this process's own count decides. Redis never holds an
address, only a hash with our secret, for a minute.
"""

from __future__ import annotations

import asyncio
import logging
from time import monotonic
from typing import TYPE_CHECKING, Final

from django.conf import settings
from django.utils.crypto import salted_hmac

from playground.features.rooms.model import room_limits
from playground.infrastructure.config.redis_client import RedisError, redis_client
from playground.infrastructure.security.address_limits import AddressLimits
from playground.infrastructure.security.frame_limits import FrameLimits
from playground.infrastructure.security.token_bucket import TokenBucket
from playground.infrastructure.transport import socket_limits
from protocols import errors

if TYPE_CHECKING:
    from redis.asyncio import Redis

logger = logging.getLogger("parley.rooms")
WINDOW_S: Final = 60
"""seconds from the first that is counted"""
ANSWER_S: Final = 1.0
"""seconds that Redis has for it"""
PAUSE_S: Final = 5.0
"""seconds in which it is not asked again after it did not answer"""
TOO_MANY_CODES: Final = errors.LimitReached(
    "Too many wrong codes came from your address.", "Look at the code again, and wait a minute."
)
TOO_MANY_ROOMS: Final = errors.LimitReached(
    "Too many classes were opened from your address.",
    f"At most {room_limits.rooms_per_hour} an hour.",
)
TOO_FAST: Final = errors.LimitReached("Too much at once.", "Send it again in a moment.")


class SharedLimit:
    """A limit of `most` wrong codes a minute from an address, at all workers together."""

    def __init__(self, url: str, most: int) -> None:
        self.most = most
        self.redis = redis_client(url, ANSWER_S) if url else None
        self.here = AddressLimits(most, WINDOW_S)
        self.silent_until = 0.0

    async def take(self, address: str) -> bool:
        """Count one more wrong code from this address; whether it is within the limit."""
        here = self.here.take(address, monotonic())
        everywhere = await self._everywhere(address)
        return here if everywhere is None else everywhere <= self.most

    async def _everywhere(self, address: str) -> int | None:
        """The count over all workers; None if Redis does not say."""
        if self.redis is None or monotonic() < self.silent_until:
            return None
        try:
            async with asyncio.timeout(ANSWER_S):
                return await self._count(self.redis, key_of(address))
        except (RedisError, OSError, TimeoutError, ValueError, RuntimeError) as error:
            self.silent_until = monotonic() + PAUSE_S
            logger.debug("Redis does not count: %s", error)
            return None

    async def _count(self, redis: Redis, key: str) -> int:
        async with redis.pipeline(transaction=True) as steps:
            steps.set(key, 0, ex=WINDOW_S, nx=True)
            steps.incr(key)
            _, count = await steps.execute()
        return int(count)


class WrongCodes:
    """The limits on wrong codes: a low one for each browser, a high one for its address."""

    def __init__(self, url: str) -> None:
        self.browsers = SharedLimit(url, room_limits.wrong_codes_per_minute)
        self.addresses = SharedLimit(url, room_limits.wrong_codes_per_address)

    async def take(self, address: str, form: str = "") -> bool:
        """Count one more wrong code; whether it is within the limits. There are no cookies, so a
        random value in the join page's `form` tells browsers apart. All without one count as one.
        """
        if not form:
            return await self.browsers.take(address)
        allowed = await self.browsers.take(f"{address} form {form}")
        return allowed and await self.addresses.take(f"{address} all forms")


def key_of(address: str) -> str:
    """The Redis key for this address, from which the address cannot be found."""
    digest = salted_hmac("parley.wrong", address, algorithm="sha256").hexdigest()
    return f"parley:wrong:{digest[:32]}"


class JoinLimits:
    """The limits that all sockets of this process share."""

    def __init__(self, now: float) -> None:
        self.wrong_codes = WrongCodes(settings.REDIS_URL)
        self.new_rooms = AddressLimits(room_limits.rooms_per_hour, 3_600)
        self.joins = TokenBucket(room_limits.joins_per_second, room_limits.joins_burst, now)


def viewer_limits(now: float) -> FrameLimits:
    """The limits of a new socket."""
    return FrameLimits(
        frames=TokenBucket(room_limits.viewer_per_second, room_limits.viewer_burst, now),
        strikes=TokenBucket(room_limits.strikes_per_second, socket_limits.room_strikes_burst, now),
    )


def host_frames(now: float) -> TokenBucket:
    """A host may send more: moving the playhead sends many frames."""
    return TokenBucket(room_limits.host_per_second, socket_limits.room_host_burst, now)
