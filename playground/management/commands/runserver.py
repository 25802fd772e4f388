"""`python manage.py runserver`: the server of `parley serve`, under Django's reloader."""

from __future__ import annotations

import os
from typing import Any

from playground.infrastructure.transport.event_loop import Server  # before Daphne

# isort: split
from daphne.management.commands.runserver import Command as DaphneCommand
from django.db import DatabaseError
from django.utils.autoreload import raise_last_exception

from playground.infrastructure.database.single_process import lock_database
from playground.infrastructure.transport.listening import listen_at
from playground.serve_command import prepare


class Command(DaphneCommand):
    """Also collects the static files and migrates the database."""

    def inner_run(self, *args: Any, **options: Any) -> None:
        raise_last_exception()  # such as a syntax error, after which the reloader waits for a save
        try:
            lock_database()
            prepare()
            # Before Daphne prints the address, so that a quick visitor waits and is not refused.
            self.descriptor = listen_at(self.addr, int(self.port)).detach()
            super().inner_run(*args, **options)
        except (SystemExit, DatabaseError, OSError) as error:
            self.stderr.write(f"Parley cannot start: {error}")
            os._exit(1)  # under the reloader, an exception would end only this thread

    def server_cls(self, **options: Any) -> Server:
        """Daphne's command calls this with the arguments of its own `Server`."""
        # Only now: its import reads the list of the static files.
        from playground.server import ParleyServer  # noqa: PLC0415

        return ParleyServer(self.descriptor, **options)
