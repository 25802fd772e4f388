"""A bounded queue of jobs in which the addresses of clients take turns."""

from __future__ import annotations

from collections import deque
from threading import Lock

from playground.infrastructure.render_pool import render_limits
from playground.infrastructure.render_pool.job import Job, TooManyPictures, Unavailable
from playground.infrastructure.security.address_limits import AddressLimits


class FairQueue:
    """The first job of an address waits for at most one job of each other address.

    Any thread may add jobs; one thread takes them. The caller passes the time in seconds.
    """

    def __init__(self) -> None:
        self._waiting: dict[str, deque[Job]] = {}  # in the order of their turns
        self._seconds_left = AddressLimits(
            render_limits.address_seconds, render_limits.address_window_seconds
        )
        self._lock = Lock()

    def add(self, address: str, job: Job, now: float) -> None:
        """Raises TooManyPictures at a limit of the address, Unavailable if the queue is full."""
        with self._lock:
            own = len(self._waiting.get(address, ()))
            has_time = self._seconds_left.bucket(address, now).take(now, 0)
            if own >= render_limits.jobs_per_address_max:
                said = f"{own} pictures, histories or tours from your IP address are waiting."
                raise TooManyPictures(said, "That is the limit. Try again in a moment.")
            if not has_time:
                minutes = render_limits.address_window_seconds // 60
                share = f"{render_limits.address_seconds} seconds in {minutes} minutes"
                said = f"Your IP address has used up its {share} for pictures, histories and tours."
                raise TooManyPictures(said, "Try again in a minute.")
            most = render_limits.jobs_max // 2 if own else render_limits.jobs_max
            if sum(map(len, self._waiting.values())) >= most:
                raise busy()
            self._waiting.setdefault(address, deque()).append(job)

    def first(self) -> tuple[str, Job]:
        """The next job and its address. The job stays in the queue until `finish_first`."""
        with self._lock:
            address, jobs = next(iter(self._waiting.items()))
            return address, jobs[0]

    def finish_first(self, seconds: float, now: float) -> None:
        """Remove the first job, charge its address `seconds`, and move the address to the end."""
        with self._lock:
            address = next(iter(self._waiting))
            self._seconds_left.bucket(address, now).charge(now, seconds)
            jobs = self._waiting.pop(address)
            jobs.popleft()
            if jobs:
                self._waiting[address] = jobs


def busy() -> Unavailable:
    """The refusal when too much work waits."""
    return Unavailable("The server is drawing too many pictures.", "Try again in a minute.")
