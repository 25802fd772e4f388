"""Runs database functions on threads of their own, with a time limit.

The one thread of asgiref is shared with every page, so it is not used. SQLite has one thread,
because two writers would only wait for each other; PostgreSQL has a few.
"""

from __future__ import annotations

import asyncio
import os
import socket
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from functools import cache, partial
from selectors import EVENT_READ, DefaultSelector
from threading import Lock
from time import monotonic
from typing import Any

from django.db import DatabaseError, IntegrityError, InterfaceError, connections
from django.db import connection as default

from playground.infrastructure.database import database_limits
from playground.infrastructure.database.outage_log import OutageLog, Writes
from playground.infrastructure.database.refusals import busy
from playground.infrastructure.monitoring import metrics

MOMENT_S = 0.5
"""seconds after a failure during which nobody else is made to wait for one"""
ABANDONED_S = 5.0
"""seconds that a job may go on after its caller has stopped waiting"""


class JobConnection:
    """Lets the event loop disconnect a job's thread from PostgreSQL.

    TCP's timeouts do not free the thread if a frozen server or a proxy still acknowledges packets.
    """

    def __init__(self) -> None:
        self.lock = Lock()
        self.socket: socket.socket | None = None

    @contextmanager
    def in_use(self) -> Iterator[None]:
        """Surrounds the job, on its thread."""
        try:
            if default.vendor == "postgresql":
                _close_if_dead()
                # A new connection sets its timeouts, and a pooler can keep that statement waiting.
                with default.execute_wrapper(self._execute_with_socket):
                    default.ensure_connection()
                self._copy_socket()
            yield
        finally:
            with self.lock:
                if self.socket:
                    self.socket.close()

    def _execute_with_socket(self, execute: Callable[..., Any], *statement: Any) -> Any:
        self._copy_socket()
        return execute(*statement)

    def _copy_socket(self) -> None:
        """A copy: psycopg may close its descriptor, whose number then goes to another socket."""
        if self.socket is None:
            with default.wrap_database_errors:
                self.socket = socket.socket(fileno=os.dup(default.connection.fileno()))

    def disconnect(self) -> None:
        """Make the job fail with a DatabaseError. Does nothing if it has ended."""
        with self.lock, suppress(OSError):
            if self.socket:
                self.socket.shutdown(socket.SHUT_RDWR)


class Database:
    """Runs blocking functions. Raises Busy if the database does not answer in time."""

    def __init__(self, threads: int) -> None:
        self.threads = ThreadPoolExecutor(max_workers=threads, thread_name_prefix="database")
        self.waiting = 0
        self.failed = 0
        self.silent_until = 0.0
        self.outages = OutageLog()
        metrics.DATABASE_WAITING.set_function(lambda: self.waiting)

    @property
    def down(self) -> bool:
        """Whether it failed a moment ago."""
        return monotonic() < self.silent_until

    async def run[**P, R](self, job: Callable[P, R], *args: P.args, **named: P.kwargs) -> R:
        """The result of `job`. A job that took too long may still be done if a thread has begun it;
        because changes have ids, that does no harm. A job that was not begun is cancelled.
        """
        if self.down or self.waiting >= database_limits.database_queue_max:
            raise busy()
        self.waiting += 1
        connection, writes = JobConnection(), Writes()
        submitted = self.threads.submit(_guarded, partial(job, *args, **named), connection, writes)
        future = asyncio.wrap_future(submitted)
        future.add_done_callback(self._done)
        try:
            # A timeout cancels the job only if it has not begun.
            result = await asyncio.wait_for(future, database_limits.database_seconds)
        except (TimeoutError, DatabaseError, InterfaceError) as error:
            self.outages.failed(error, writes)
            self.failed += 1
            metrics.DATABASE_FAILED.inc()
            self.silent_until = monotonic() + MOMENT_S
            raise busy() from None
        finally:
            if not submitted.done():
                future.get_loop().call_later(ABANDONED_S, connection.disconnect)
        self.outages.succeeded(writes)
        return result

    def _done(self, future: asyncio.Future[Any]) -> None:
        self.waiting -= 1
        if not future.cancelled():
            future.exception()  # no warning if nobody waits for it any more


def _close_if_dead() -> None:
    """Close this thread's connection if PostgreSQL has ended it, as it does in a restart.

    Between two jobs there is nothing to read on a working connection. Django's health check would
    cost each job a round trip, and would wait for a frozen server.
    """
    if default.connection is None:
        return
    with default.wrap_database_errors, DefaultSelector() as selector:
        selector.register(default.connection.fileno(), EVENT_READ)
        has_ended = bool(selector.select(timeout=0))
    if has_ended:
        default.close()


def _guarded[R](job: Callable[[], R], connection: JobConnection, writes: Writes) -> R:
    """Close the connections after an error, so that the next job opens new ones."""
    try:
        with connection.in_use(), default.execute_wrapper(writes):
            return job()
    except IntegrityError:
        raise
    except DatabaseError, InterfaceError:
        connections.close_all()
        raise


@cache
def the_database() -> Database:
    """The threads of this process."""
    return Database(1 if default.vendor == "sqlite" else database_limits.database_threads)
