"""Serves the Python files of the library and the services, which the editor starts from."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache
from typing import Any, TypedDict

from django.http import Http404, HttpRequest, HttpResponse
from django.views.decorators.http import require_safe

from playground.features.pages.page_cache import KNOWN_GZIP_LEVEL, conditional_response
from playground.infrastructure.body_store import Body, compressed
from protocols import Protocol, get
from protocols.own_file.migration_table import TABLE, MigrationTable
from protocols.own_file.original_sources import original_sources
from protocols.own_file.shared_files import with_shared_files


class FirstSource(TypedDict):
    """What the editor starts from.

    `files` has the protocol's files, the shared files that they import, and the `rule_files`.
    """

    main: str
    files: dict[str, str]
    rule_files: list[str]
    migration: MigrationTable


def library_source(slug: str) -> FirstSource:
    """A protocol of the library. Its `main` is library/NAME.py, also if it is a package."""
    main, rules = f"library/{slug.replace('-', '_')}.py", _rule_files(get(slug))
    texts = _protocol_files(main) | {path: original_sources()[path] for path in rules}
    return {"main": main, "files": texts, "rule_files": rules, "migration": TABLE}


def _protocol_files(main: str) -> dict[str, str]:
    """With the shared files that they import. Empty for a name that is no protocol's."""
    folder, every = f"{main.removesuffix('.py')}/", original_sources()
    if main not in every and f"{folder}__init__.py" not in every:
        return {}
    own = {path: text for path, text in every.items() if path == main or path.startswith(folder)}
    return with_shared_files(main, own)


def _rule_files(protocol: type[Protocol]) -> list[str]:
    """The services and shared files that define a handler of one of the protocol's roles."""
    modules = (method.__module__ for role in protocol.roles for method in _handlers_of(role))
    paths = (f"{name.removeprefix('protocols.').replace('.', '/')}.py" for name in modules)
    return list(dict.fromkeys(one for one in paths if one.startswith(("services/", "library/_"))))


def _handlers_of(role: Any) -> list[Callable[..., None]]:
    found = role.handlers
    tables = (found.messages, found.timers, found.rounds)
    methods = [found.started, found.recovered, *(one for t in tables for one in t.values())]
    return [*filter(None, methods), *(one.method for one in found.requests.values())]


@cache
def _body(path: str) -> Body:
    text = original_sources()[path] if path in original_sources() else _whole_package(path)
    return compressed(text.encode(), KNOWN_GZIP_LEVEL)


def _whole_package(main: str) -> str:
    """For reading: each file below its path, the rules first. Raises Http404 if there are none."""
    texts = _protocol_files(main)
    if not texts or not main.endswith(".py") or main.count("/") != 1:
        raise Http404
    paths = sorted(texts, key=lambda path: not path.endswith("/rules.py"))
    return "\n\n".join(f"# ===== {path} =====\n\n{texts[path]}" for path in paths)


@require_safe
def source_file(request: HttpRequest, path: str) -> HttpResponse:
    """One of `original_sources` as plain text, or all files of a package for library/NAME.py.

    404 for any other path.
    """
    response = conditional_response(request, _body(path), "text/plain; charset=utf-8")
    response["Cache-Control"] = "no-cache"
    return response
