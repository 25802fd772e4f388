"""`python manage.py runserver`: the server of `parley serve`, under Django's reloader."""

from __future__ import annotations

import os
import socket
from collections.abc import Iterator, Mapping
from typing import Any, Final

from playground.infrastructure.transport.event_loop import Server  # before Daphne

# isort: split
from daphne.management.commands.runserver import Command as DaphneCommand
from django.conf import settings
from django.core.management import CommandError
from django.db import DatabaseError
from django.utils.autoreload import raise_last_exception

from playground.cli.serve_command import prepare
from playground.infrastructure.config.environment import LOCAL_HOSTS
from playground.infrastructure.config.host_names import browser_host
from playground.infrastructure.config.local_network import EVERYWHERE
from playground.infrastructure.database.single_process import lock_database
from playground.infrastructure.transport.listening import listen_at

PORT_MAX: Final = 65_535


class Command(DaphneCommand):
    """Also collects the static files and migrates the database.

    `--nostatic` and `--insecure` are about Django's handler of static files. Parley never uses
    that, and serves the files itself.
    """

    addr: str
    port: int | str
    skips_checks = False

    def run(self, **options: Any) -> None:
        """Django has read the address. Raises CommandError for an argument that cannot work."""
        if self.addr == "0":  # Django's short form
            self.addr = EVERYWHERE[0]
        if not options["use_asgi"]:
            raise CommandError("Parley needs WebSockets. Start runserver without --noasgi.")
        if int(self.port) > PORT_MAX:
            raise CommandError(f"A port is a number from 0 to {PORT_MAX}; got {self.port}.")
        if _serves_only_this_computer() and not _is_local(self.addr):
            raise CommandError(
                f"Parley would refuse every request for {self.addr}. Use `parley serve --class` "
                f"for phones in your network, or `parley serve --listen {self.addr}`."
            )
        self.skips_checks = options["skip_checks"]
        super().run(**options)

    def check(self, *args: Any, **options: Any) -> None:
        """Daphne's command calls this even with `--skip-checks`."""
        if not self.skips_checks:
            super().check(*args, **options)

    def inner_run(self, *args: Any, **options: Any) -> None:
        raise_last_exception()  # such as a syntax error, after which the reloader waits for a save
        try:
            lock_database()
            prepare()
            for notice in _notices(self.addr, options):
                self.stdout.write(notice)
            # Before Daphne prints the address, so that a quick visitor waits and is not refused.
            listener = listen_at(
                _as_ipv6(self.addr) if self.use_ipv6 else self.addr, int(self.port)
            )
            self.port = listener.getsockname()[1]  # the system chooses one for port 0
            self.descriptor = listener.detach()
            super().inner_run(*args, **options)
        except (SystemExit, DatabaseError, OSError) as error:
            self.stderr.write(f"Parley cannot start: {error}")
            os._exit(1)  # under the reloader, an exception would end only this thread

    def server_cls(self, **options: Any) -> Server:
        """Daphne's command calls this with the arguments of its own `Server`."""
        # Only now: its import reads the list of the static files.
        from playground.server import ParleyServer  # noqa: PLC0415

        return ParleyServer(self.descriptor, **options)


def _serves_only_this_computer() -> bool:
    return set(settings.ALLOWED_HOSTS) <= set(LOCAL_HOSTS)


def _is_local(address: str) -> bool:
    """Whether a browser on this computer reaches the address under one of LOCAL_HOSTS."""
    return address in EVERYWHERE or browser_host(address) in LOCAL_HOSTS


def _as_ipv6(host: str) -> str:
    return str(socket.getaddrinfo(host, None, socket.AF_INET6)[0][4][0])


def _notices(address: str, options: Mapping[str, Any]) -> Iterator[str]:
    if address in EVERYWHERE and _serves_only_this_computer():
        yield "Parley answers only at localhost. For other devices, use `parley serve --class`."
    if not options["use_threading"]:
        yield "Parley ignores --nothreading, because it simulates in a thread."
    if options.get("websocket_max_frame_size") is not None:
        yield "Parley ignores --websocket-max-frame-size, because it has a limit of its own."
