"""The one Django app."""

from __future__ import annotations

from importlib import import_module

from django.apps import AppConfig


class Playground(AppConfig):
    """The only app of this Django project."""

    name = "playground"

    def ready(self) -> None:
        """Import the modules that register a system check or a signal's receiver."""
        import_module("playground.infrastructure.database.server_timeouts")
        import_module("playground.infrastructure.database.single_process")
