"""Thumbnails and measurements of the library's runs, which `./dev bundle` computes in advance.

A result's key has the digest of the code that computed it. After a change the key is not found, and
the process computes the result itself. So an outdated file only costs time.
"""

from __future__ import annotations

import gzip
from collections.abc import Callable
from functools import cache, wraps
from inspect import getfile
from pathlib import Path
from typing import Any, Final, cast, get_type_hints

import msgspec

from playground.infrastructure.config.code_digests import (
    digest_of_values,
    file_digest,
    simulation_digest,
)
from protocols import own_slugs

FILE: Final = Path(__file__).with_name("prebuilt.json.gz")
_computed: Final[dict[str, object]] = {}


def prebuilt[Function: Callable[..., Any]](function: Function) -> Function:
    """Like `cache`, so only for the limited number of runs that Parley's own pages show.

    The first argument is a slug or a scenario's text, and the result must fit into JSON. It may
    depend only on the function's own file and on protocols/, but on no second protocol.
    """
    code = function.__name__, file_digest(Path(getfile(function)))

    @cache
    @wraps(function)
    def result(text: str, *arguments: object) -> object:
        slug = text.removeprefix("/").partition("/")[0]
        if slug in own_slugs():
            return function(text, *arguments)
        key = digest_of_values(code, simulation_digest(slug), text, arguments)
        if stored := _stored().get(key):
            return msgspec.json.decode(stored, type=get_type_hints(function)["return"])
        _computed[key] = function(text, *arguments)
        return _computed[key]

    return cast("Function", result)


def write_computed() -> None:
    """Replaces the file with the results that this process has computed itself."""
    FILE.write_bytes(gzip.compress(msgspec.json.encode(_computed), mtime=0))


@cache
def _stored() -> dict[str, msgspec.Raw]:
    content = gzip.decompress(FILE.read_bytes()) if FILE.exists() else b"{}"
    return msgspec.json.decode(content, type=dict[str, msgspec.Raw])
