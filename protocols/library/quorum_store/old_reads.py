"""Quorum store: the reads that have returned an older value than an earlier request."""

from __future__ import annotations

from collections.abc import Iterator

from .._shared.storage.invented_updates import INVENTED
from .rules import Client


def reads_older_than(kind: str, client: Client) -> Iterator[tuple[int, int]]:
    """Pairs of positions in `done`: a request of this kind, and a later read of a lower version.

    `kind` is “written” or “read”.
    """
    newest_at, newest_version = 0, 0
    for at, (what, version, value) in enumerate(client.done):
        if what == "read" and version < newest_version:
            yield newest_at, at
        elif what == kind and value != INVENTED:
            newest_at, newest_version = at, version
