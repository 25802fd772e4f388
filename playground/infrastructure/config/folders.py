"""Where Parley's files are and where it keeps its data, in a checkout and when installed."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Final, NamedTuple

from protocols.operating_system.desktop import application_data

PACKAGE: Final = Path(__file__).resolve().parents[2]


class Folders(NamedTuple):
    """The folders of this process."""

    code: Path
    """holds the packages `playground` and `protocols`"""
    files: Path
    """holds templates/, static/ and deploy/database.sh"""
    data: Path
    """for the database, the secret key and the collected static files"""
    installed: bool
    """whether Parley was installed from a wheel, so that its files change only with an update"""


def folders(package: Path = PACKAGE) -> Folders:
    """The folders for the package `playground` at this path.

    A wheel has templates/ and static/ inside the package (pyproject.toml). A checkout has them
    beside it, and keeps its data in var/.
    """
    root = package.parent
    if (package / "templates").is_dir():
        return Folders(root, package, user_data(), installed=True)
    return Folders(root, root, root / "var", installed=False)


def user_data() -> Path:
    """Parley's folder among the user's application data. XDG_DATA_HOME counts on every system; a
    relative path in it is ignored, as its specification demands.
    """
    chosen = Path(os.environ.get("XDG_DATA_HOME", ""))
    return (chosen if chosen.is_absolute() else application_data()) / "parley"
