"""Serves Parley to the person who starts it: `parley`, `./dev run`.

It prepares the static files and the database, opens a port and the browser, and serves.
"""

from __future__ import annotations

import webbrowser
from pathlib import Path
from threading import Thread

import django
from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.db import DatabaseError

from playground.cli.class_option import class_notice
from playground.infrastructure.config.environment import Environment
from playground.infrastructure.config.host_names import browser_host
from playground.infrastructure.config.local_network import EVERYWHERE
from playground.infrastructure.database.single_process import lock_database, lock_free_database
from playground.infrastructure.database.tables import create_tables
from playground.infrastructure.static_files.collecting import collect_static_files
from playground.infrastructure.transport.listening import HOST, listen
from protocols.operating_system.desktop import can_open_browser


def serve(port: int, *, browser: bool, file: Path | None = None) -> None:
    """Serve on the first free port from `port` on, until Ctrl+C. Raises SystemExit with a sentence
    if that is not possible. `file` has protocols to serve first; see `watched_file/`.
    """
    try:
        django.setup()
        _lock(may_use_spare=file is not None and not settings.ENVIRONMENT.database_url)
        prepare()
        page = _watch(file) if file else ""
    except (ImproperlyConfigured, DatabaseError, OSError) as error:
        raise SystemExit(f"Parley cannot start: {error}") from error
    environment: Environment = settings.ENVIRONMENT
    server = listen(port, host=environment.listen)
    port = server.getsockname()[1]
    root = address(environment, port)
    home = root + (page or ("teach/" if environment.class_addresses else ""))
    print(f"Parley: {home}  (Ctrl+C stops it)", flush=True)
    if environment.class_addresses:
        print(*class_notice(environment.class_addresses, port, file), sep="\n", flush=True)
    if environment.tunnel:
        public = f"{environment.base_url}/{page}"
        print(f"Others open {public} if your tunnel or proxy leads to {root}", flush=True)
    # Only now: its import reads the list of the static files.
    from playground.server import ParleyServer  # noqa: PLC0415

    if browser and can_open_browser():
        # A browser in the terminal would not return before it has got its page.
        Thread(target=webbrowser.open, args=[home], daemon=True).start()
    ParleyServer(server.detach()).run()


def _lock(*, may_use_spare: bool) -> None:
    """Locks a database for as long as this process lives."""
    if not may_use_spare:
        lock_database()
    elif spare := lock_free_database():
        print(
            "Another process of Parley is running, "
            f"so this one keeps its classes and short links in {spare.name}.",
            flush=True,
        )


def _watch(file: Path) -> str:
    """Loads the file and has the server follow it. Returns the path of its page."""
    # These need Django's apps and the list of the static files.
    from playground.features.rooms.live.process_hub import the_hub  # noqa: PLC0415
    from playground.features.watched_file.watcher import WATCHER  # noqa: PLC0415
    from playground.infrastructure.transport.event_loop import reactor  # noqa: PLC0415

    WATCHER.open(file)
    reactor.callLater(0, lambda: the_hub().start(WATCHER.follow()))
    return f"{WATCHER.slug}/"


def prepare() -> None:
    """Collect the static files, unless they are current, and update the database.

    An installed Parley does this when it first starts, not when its wheel is built. The build then
    needs neither Django nor the other packages, and nothing is written into the installed package,
    which may belong to an administrator.
    """
    if not settings.DEBUG:
        collect_static_files()
    create_tables()


def address(environment: Environment, port: int) -> str:
    """What to open in a browser on this machine."""
    host = HOST if environment.listen in EVERYWHERE else browser_host(environment.listen)
    if environment.base_url and not environment.tunnel:
        return f"{environment.base_url}/"
    return f"http://{host}:{port}/"
