"""Reads the words by which people search for one protocol, from `search.toml` in its package."""

from __future__ import annotations

import tomllib
from collections.abc import Mapping, Sequence
from importlib.resources import files
from types import MappingProxyType
from typing import NamedTuple

from protocols import own_slugs


class PackageWords(NamedTuple):
    """Each field is an optional key of the file.

    `names`, such as “ZooKeeper”, favour all scenarios of the protocol alike. `subjects` favour it
    less, and most the scenarios that mention them. The table `scenarios` has phrases by the name of
    a preset, as in `stale-read = "outdated znode data, lagging follower"`.
    """

    names: Sequence[str] = ()
    subjects: Sequence[str] = ()
    scenarios: Mapping[str, str] = MappingProxyType({})


def package_words(slug: str) -> PackageWords:
    """Gives no words for a protocol without that file, or from outside the library."""
    file = files("protocols.library") / slug.replace("-", "_") / "search.toml"
    if slug in own_slugs() or not file.is_file():
        return PackageWords()
    return PackageWords(**tomllib.loads(file.read_text(encoding="utf-8")))
