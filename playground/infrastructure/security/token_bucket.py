"""A token bucket, which limits a rate but allows bursts. The caller passes the time."""

from __future__ import annotations


class TokenBucket:
    """Starts full with `burst` tokens and gains `rate` a second."""

    __slots__ = ("burst", "rate", "tokens", "updated")

    def __init__(self, rate: float, burst: float, now: float) -> None:
        self.rate = rate
        self.burst = burst
        self.tokens = burst
        self.updated = now

    def take(self, now: float, amount: float = 1.0) -> bool:
        """Take `amount` and return True if there is enough; else take nothing."""
        self._fill(now)
        if self.tokens < amount:
            return False
        self.tokens -= amount
        return True

    def charge(self, now: float, amount: float) -> None:
        """Take `amount` even if there is not enough: for costs that are known only afterwards."""
        self._fill(now)
        self.tokens -= amount

    def give(self, amount: float = 1.0) -> None:
        """Put `amount` back, up to the burst."""
        self.tokens = min(self.burst, self.tokens + amount)

    def _fill(self, now: float) -> None:
        self.tokens = min(self.burst, self.tokens + (now - self.updated) * self.rate)
        self.updated = now
