"""Collects the files of a published folder in memory, and adapts the server's pages to it."""

from __future__ import annotations

import gzip
import json
import re
from collections.abc import Callable, Iterable, Mapping
from functools import cache
from hashlib import sha256
from typing import Any, Final
from urllib.parse import urlsplit

from django.http import HttpRequest, QueryDict
from django.urls import resolve
from django.utils.html import json_script
from django.utils.safestring import SafeString

from playground.features.pages.page_cache import RENDER_ONCE
from playground.features.sandbox.frame_page import digest_of, script_sources
from playground.features.sandbox.without_server import frame_template
from playground.features.static_site.assets import asset_files, inline_text
from playground.features.static_site.relative_addresses import way_to_root, with_relative_addresses
from playground.features.static_site.shared_description import (
    with_first_script,
    with_shared_description,
)
from playground.features.web_page.recorded_runs import recordings
from playground.infrastructure.static_files.bundles import module_script
from protocols import Refused, own_slugs, parse
from protocols.own_file.loading import Source

VERSION_FILE: Final = "parley-version.txt"
"""A page that a browser has kept from before an update finds out by this file."""
GZIP_LEVEL: Final = 6
_VERSION_MARK: Final = '<html data-version=""'
_CHARSET: Final = '<meta charset="utf-8">'
_STYLE, _CHECK = "css/published.css", "js/pages/published-check.js"
_SERVER_FRAME: Final = re.compile(r'<template id="sandbox-frame">.*?</template>', re.DOTALL)
_JSON: Final = re.compile(r'<script id="([\w-]+)" type="application/json">(.*?)</script>')


def served(address: str) -> bytes:
    """What the server's view answers at an address such as "/raft/?n=3"."""
    parts = urlsplit(address)
    request = HttpRequest()
    request.method, request.path, request.GET = "GET", parts.path, QueryDict(parts.query)
    request.META = {"QUERY_STRING": parts.query, RENDER_ONCE: True}
    view, args, named = resolve(parts.path)
    response = view(request, *args, **named)
    assert response.status_code == 200, f"{address} answers {response.status_code}"
    return bytes(response.content)


def with_entry(html: str, server_entry: str, entry: str, *, blocking: bool = True) -> str:
    """The page with another script of js/pages/ in place of the server's."""
    tags = module_script(server_entry, blocking=blocking)
    assert tags in html, f"the page does not load {server_entry}"
    return html.replace(tags, module_script(entry, blocking=blocking), 1)


class Site:
    """Paths are those of the server, such as "/raft/" or "/learn/raft/3"."""

    def __init__(self, source: Source | None, progress: Callable[[str], None]) -> None:
        self._progress = progress
        self.source = source
        """of the teacher's own protocol, which is already loaded"""
        self._files: dict[str, bytes] = {}
        self._pages: dict[str, str] = {}
        self._assets: set[str] = set()
        self._recorded: dict[str, tuple[str, str]] = {}

    def add_file(self, path: str, content: bytes | None = None) -> None:
        """A file that is no page; by default what the server has at this path."""
        self._files[self._free(path.removeprefix("/"))] = (
            served(path) if content is None else content
        )

    def add_page(
        self,
        path: str,
        html: str | None = None,
        *,
        runs: Iterable[str] = (),
        entry: str | None = "js/pages/published.js",
        data: Mapping[str, Any] | None = None,
    ) -> None:
        """A page; by default the server's page at this path.

        `runs` are the canonical texts of the runs to record for it. A page with runs also gets
        Python for all other runs, and `entry`, which sets both up before the page's own script.
        `data` goes to static/js/published/published-page.js with them.
        """
        file = self._free(f"{path.strip('/')}/index.html".removeprefix("/"))
        html, frames = _SERVER_FRAME.subn("", served(path).decode() if html is None else html)
        texts = list(runs)
        end = frame_template() if texts or frames else ""
        if texts:
            end += json_script(self._data(texts) | dict(data or {}), "published")
            if entry:
                html = with_first_script(html, module_script(entry))
        html, assets = with_relative_addresses(html, file)
        self._assets |= assets
        attributes = f'data-root="{way_to_root(file)}" data-lacks="server"'
        html = html.replace("<html", f"{_VERSION_MARK} {attributes}", 1)
        html = html.replace(_CHARSET, _CHARSET + _policy() + _check_script(), 1)
        html = html.replace("</head>", f"{_inline_style()}</head>", 1)
        html = _compact(html.replace("</body>", f"{end}</body>", 1))
        self._pages[file], shared = with_shared_description(html, way_to_root(file))
        self._files |= shared
        self._progress(f"Pages: {len(self._pages)}. Recorded runs: {len(self._recorded)}.")

    def files(self) -> dict[str, bytes]:
        """The whole folder, by relative paths. A file comes after all files that it loads."""
        files = dict(sorted((self._files | asset_files(self._assets)).items()))
        digest = sha256()
        for path, content in (*files.items(), *((p, t.encode()) for p, t in self._pages.items())):
            digest.update(path.encode() + sha256(content).digest())
        version = digest.hexdigest()[:12]
        marked = _VERSION_MARK.replace('""', f'"{version}"')
        for path, html in self._pages.items():
            files[path] = html.replace(_VERSION_MARK, marked, 1).encode()
        return files | {VERSION_FILE: f"{version}\n".encode()}

    def _free(self, file: str) -> str:
        if file in self._files or file in self._pages:
            raise Refused(f"Two pages would be written to {file}.", "Rename your file.")
        return file

    def _data(self, texts: list[str]) -> dict[str, Any]:
        """A page knows its recordings, so it never asks for a file that is not there."""
        addresses: dict[str, str] = {}
        for text in texts:
            if text not in self._recorded:
                self._recorded[text] = self._record(text)
            addresses.setdefault(*self._recorded[text])
        is_own = any(text.partition("/")[0] in own_slugs() for text in texts)
        source = {"source": self.source._asdict()} if self.source and is_own else {}
        return {"scenario": texts[0], "recordings": addresses} | source

    def _record(self, text: str) -> tuple[str, str]:
        """The recording's key and path. Not `.gz`: some hosts would unpack such a file."""
        ((key, recording),) = recordings([parse(text)]).items()
        content = json.dumps(recording, separators=(",", ":")).encode()
        file = f"static/runs/{sha256(content).hexdigest()[:12]}.bin"
        self._files[file] = gzip.compress(content, GZIP_LEVEL, mtime=0)
        return key, f"/{file}"


def _compact(html: str) -> str:
    """Without the spaces in the page's JSON, which would add megabytes to the folder."""
    return _JSON.sub(lambda found: json_script(json.loads(found[2]), found[1], _Compact), html)


class _Compact(json.JSONEncoder):
    item_separator, key_separator = ",", ":"


def inline_parts() -> SafeString:
    """The style and the script of every page, for a page that has no others."""
    return SafeString(_inline_style() + _check_script())


@cache
def _inline_style() -> str:
    return f"<style>{inline_text(_STYLE)}</style>"


@cache
def _check_script() -> str:
    """Inline, because it is for the cases in which a browser loads no module."""
    return f'<script type="module">{inline_text(_CHECK)}</script>'


@cache
def _policy() -> str:
    """The server's Content Security Policy, which a static host does not send."""
    directives = (
        "default-src 'none'",
        f"script-src 'self' 'sha256-{digest_of(inline_text(_CHECK))}' {script_sources()}",
        f"style-src 'self' 'sha256-{digest_of(inline_text(_STYLE))}'",
        "img-src 'self' data:",
        *(f"{name} 'self'" for name in ("connect-src", "font-src", "frame-src", "form-action")),
        "base-uri 'none'",
    )
    return f'<meta http-equiv="Content-Security-Policy" content="{"; ".join(directives)}">'
