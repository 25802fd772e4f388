"""What the commands share that generate a JavaScript file from Python."""

from __future__ import annotations

from argparse import ArgumentParser
from pathlib import Path
from typing import Any, ClassVar

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError


class GeneratesFile(BaseCommand):
    """Writes `path`, or with --check only says whether the file there is stale."""

    path: ClassVar[str]
    """the file, from the root of the repository"""

    def add_arguments(self, parser: ArgumentParser) -> None:
        """The one option."""
        parser.add_argument("--check", action="store_true", help="write nothing; exit 1 if stale")

    def text(self) -> str:
        """The whole text of the file."""
        raise NotImplementedError

    def files(self) -> dict[str, str]:
        """The text of each file, by its path."""
        return {self.path: self.text()}

    def handle(self, *args: Any, **options: Any) -> None:  # noqa: ARG002
        """Write the files, or compare."""
        for path, fresh in self.files().items():
            target = Path(settings.BASE_DIR) / path
            if not options["check"]:
                target.write_text(fresh, encoding="utf-8")
            elif not target.exists() or target.read_text(encoding="utf-8") != fresh:
                command = type(self).__module__.rpartition(".")[2]
                raise CommandError(f"{path} is stale: run `python manage.py {command}`.")
