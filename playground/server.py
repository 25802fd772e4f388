"""The web server, Daphne: python -m playground.server --fd N, or --listen HOST[:PORT]

On SIGTERM it tells every client to reconnect, finishes its answers and database writes, and
ends. The limits of each socket are in `infrastructure/transport/guarded_socket.py`.
"""

from __future__ import annotations

import asyncio
import gc
import os
import signal
from argparse import ArgumentParser
from functools import partial
from pathlib import Path
from threading import current_thread, main_thread
from time import monotonic
from typing import Any, Final

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "playground.settings")
# ruff: noqa: E402 - without garbage collection the imports take a third less time
gc.disable()

from playground.infrastructure.transport.event_loop import Server, reactor  # before Daphne

# isort: split
from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.db import DatabaseError

from playground.asgi import application, long_polling
from playground.features.pages.tour_list import tour_cards
from playground.features.rooms.live.process_hub import the_hub
from playground.features.rooms.model import room_limits
from playground.features.rooms.storage.expiry import delete_expired_rooms
from playground.infrastructure.config.environment import assigned_port
from playground.infrastructure.database.database_threads import the_database
from playground.infrastructure.database.single_process import lock_database
from playground.infrastructure.database.tables import create_tables
from playground.infrastructure.monitoring import metrics
from playground.infrastructure.monitoring.health import Readiness
from playground.infrastructure.render_pool import render_limits
from playground.infrastructure.render_pool.renderer import RENDERER
from playground.infrastructure.static_files import static_archive
from playground.infrastructure.static_files.collecting import require_collected_files
from playground.infrastructure.transport import open_files, socket_limits
from playground.infrastructure.transport.admission import Connections
from playground.infrastructure.transport.close_codes import CloseCode
from playground.infrastructure.transport.guarded_socket import GuardedSocket
from playground.infrastructure.transport.http_connection import HttpConnection
from playground.infrastructure.transport.listener import Listener
from playground.infrastructure.transport.listening import FIRST, listen_at
from protocols.operating_system.processes import STOP_SIGNALS

gc.freeze()
# Runs make many small objects and hardly any cycles, so frequent collections would find nothing.
# A collection stops every thread. With the default of 10, a middle one would take 0.15 s.
gc.set_threshold(20_000, 1, 40)
gc.enable()
FINISH_S: Final = 3.0
"""seconds at most to finish answers and database writes after the signal to stop"""


class ParleyServer(Server):
    """Daphne's server with guarded sockets, which tells its clients to reconnect before it ends."""

    def __init__(self, descriptor: int, **options: Any) -> None:
        """`options` are those of Daphne's server, as far as Parley does not set them."""
        about = options | {
            "application": application,
            "endpoints": [f"fd:fileno={descriptor}"],
            "signal_handlers": False,
            "server_name": "",
            "websocket_max_frame_size": socket_limits.received_max_bytes,
            # A request waits for its picture even if the visitor has left. By default Daphne would
            # kill it after 10 seconds, and log a warning with the whole link.
            "application_close_timeout": render_limits.answer_seconds + FINISH_S,
            "ready_callable": self.ready,
        }
        super().__init__(**about)
        self.endpoints: list[str] = []  # Daphne needs one, but the Listener accepts
        self.descriptor = descriptor
        self.connections_max = open_files.connections_max()

    def ready(self) -> None:
        """Everything is set up, but the event loop does not run yet."""
        if settings.STATIC_ARCHIVE and not settings.DEBUG:
            static_archive.add_release(Path(settings.STATIC_ROOT), Path(settings.STATIC_ARCHIVE))
        tour_cards()  # loads all protocols too, so that the first visitor waits for neither
        gc.freeze()
        self.http_factory.protocol = HttpConnection
        self.ws_factory.protocol = GuardedSocket
        self.listener = Listener(self.descriptor, self.http_factory, self.connections_max, reactor)
        Connections.open, Connections.most = self.listener.served, self.connections_max
        if current_thread() is main_thread():  # or else the reloader of `runserver` has the signals
            for number in STOP_SIGNALS:
                signal.signal(number, lambda *_: reactor.callFromThread(self.drain))
        if settings.REDIS_URL:  # the hub logs an outage of Redis, also before the first visitor
            reactor.callLater(0, the_hub)
        reactor.callLater(0, self.start_expiry)
        reactor.callLater(render_limits.warm_up_after_seconds, RENDERER.warm_up)
        for kind in ("room", "stage"):
            metrics.SOCKETS.labels(kind).set_function(partial(self.open, kind))

    def start_expiry(self) -> None:
        """Classes are deleted in time even if nobody uses one."""
        self.expiry = asyncio.ensure_future(delete_expired_rooms(the_database()))

    def create_application(self, protocol: Any, scope: dict[str, Any]) -> Any:
        """A request has come. Close its connection after the answer if this process is stopping or
        has many connections.
        """
        if scope["type"] == "http" and (Readiness.stopping or not self.listener.may_keep_alive):
            protocol.channel.persistent = False
            protocol.setHeader(b"Connection", b"close")
        return super().create_application(protocol, scope)

    def drain(self) -> None:
        """Tell all clients to reconnect, spread over a moment; then finish and stop."""
        if Readiness.stopping:
            reactor.stop()  # told twice: at once
            return
        Readiness.stopping = True
        long_polling.close_all(CloseCode.RESTART)
        sockets = self.sockets()
        spread = min(room_limits.drain_seconds, len(sockets) * 0.01)
        for place, one in enumerate(sockets):
            reactor.callLater(spread * place / len(sockets), self.dismiss, one)
        reactor.callLater(spread + 0.1, self.finish, monotonic() + FINISH_S)

    def sockets(self) -> list[GuardedSocket]:
        """Every WebSocket of this process."""
        return [one for one in self.connections if isinstance(one, GuardedSocket)]

    def open(self, kind: str) -> int:
        """How many sockets of this kind are open."""
        upgraded = sum(one.kind == kind and one.state == one.STATE_OPEN for one in self.sockets())
        return upgraded + long_polling.count_open(kind)

    def dismiss(self, one: GuardedSocket) -> None:
        """Close this socket with the code that asks its client to reconnect at once."""
        if one.state == one.STATE_OPEN:
            one.shut = True
            one.sendClose(code=int(CloseCode.RESTART))

    def finish(self, latest: float) -> None:
        """Stop once all sockets are closed, all answers sent and all database writes done."""
        self.listener.close()
        serving = any("disconnected" not in about for about in self.connections.values())
        if (serving or reactor.getWriters() or the_database().waiting) and monotonic() < latest:
            reactor.callLater(0.05, self.finish, latest)
        else:
            reactor.stop()


def listening(address: str) -> int:
    """The descriptor of a socket that listens at HOST:PORT, or at HOST and the variable PORT."""
    if ":" not in address.rpartition("]")[2]:
        address += f":{assigned_port(FIRST)}"
    host, _, port = address.rpartition(":")
    return listen_at(host.strip("[]"), int(port)).detach()


def main() -> None:
    """Serve on a listening socket that another process has opened, or on a new one."""
    parser = ArgumentParser(prog="python -m playground.server")
    place = parser.add_mutually_exclusive_group(required=True)
    place.add_argument("--fd", type=int, help="the listening socket")
    place.add_argument(
        "--listen", type=listening, dest="fd", metavar="HOST[:PORT]", help="where to listen"
    )
    parser.add_argument("--migrate", action="store_true", help="first create or update the tables")
    try:
        options = parser.parse_args()
        lock = lock_database()
        if options.migrate:
            create_tables()
        if not settings.DEBUG:
            require_collected_files()
    except (ImproperlyConfigured, DatabaseError, OSError) as error:
        raise SystemExit(f"Parley cannot start: {error}") from error
    ParleyServer(options.fd).run()
    if lock is not None:
        os.close(lock)


if __name__ == "__main__":
    main()
