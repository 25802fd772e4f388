"""`python manage.py delete_short_link ID`, which `parley delete-short-link ID` also runs."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.db import DatabaseError, connection

from playground.features.short_links import store


class Command(BaseCommand):
    """Lets an operator delete a short link, also while the server runs."""

    help = "Delete a short link and print where it led."
    requires_system_checks = ()

    def add_arguments(self, parser: CommandParser) -> None:
        """One argument: the link."""
        parser.add_argument("link", metavar="ID", help="the id, or the whole short link")

    def handle(self, *_args: Any, **options: Any) -> str:
        """The line to print. Raises CommandError if nothing was deleted."""
        link_id = store.read_id(options["link"])
        database = connection.settings_dict["NAME"]
        if connection.vendor == "sqlite" and not Path(database).exists():
            raise _refusal(f"There is no database {database}. Set the server's DATABASE_URL.")
        try:
            target = store.delete(link_id)
        except DatabaseError as error:
            raise _refusal(f"Cannot use the database {database}: {error}") from error
        if target is None:
            raise _refusal(f"The database {database} has no short link {options['link']!r}.")
        return f"Deleted /s/{link_id}, which led to {target}"


def _refusal(reason: str) -> CommandError:
    """One line and the exit status 2, as in the other commands of `parley`."""
    return CommandError(" ".join(reason.split()), returncode=2)
