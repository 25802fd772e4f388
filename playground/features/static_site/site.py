"""Makes the parts of a published folder: recordings, and the server's pages adapted to it."""

from __future__ import annotations

import gzip
import json
import re
from collections.abc import Callable, Iterable, Mapping
from functools import cache
from hashlib import sha256
from typing import Any, Final
from urllib.parse import urlsplit

import msgspec
from django.core.cache import caches
from django.http import HttpRequest, QueryDict
from django.urls import resolve
from django.utils.html import json_script
from django.utils.safestring import SafeString

from playground.features.pages.page_cache import RENDER_ONCE
from playground.features.sandbox.frame_page import digest_of, script_sources
from playground.features.static_site.assets import inline_text
from playground.features.static_site.parts import VERSION_MARK, Part
from playground.features.static_site.relative_addresses import way_to_root, with_relative_addresses
from playground.features.static_site.shared_description import (
    with_first_script,
    with_shared_description,
)
from playground.features.web_page.recorded_runs import last_tick, recording_key
from playground.infrastructure.static_files.bundles import module_script
from protocols import own_slugs, parse
from protocols.frontends.stage import record
from protocols.own_file.loading import loaded_source

GZIP_LEVEL: Final = 6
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


def recording_part(text: str) -> Part:
    """One file, with the recording's key as its note. Not `.gz`: some hosts would unpack it."""
    scenario = parse(text)
    content = msgspec.json.encode(record(scenario, last_tick(scenario)))
    file = f"static/runs/{sha256(content).hexdigest()[:12]}.bin"
    return Part({file: gzip.compress(content, GZIP_LEVEL, mtime=0)}, note=recording_key(scenario))


def pages_part(
    add: Callable[..., None], frame: str, recorded: Mapping[str, tuple[str, str]], *arguments: Any
) -> Part:
    """What `add` adds to a new Site, which it gets before the `arguments`."""
    caches["template_fragments"].clear()  # no page may depend on what its process made before
    site = Site(frame, recorded)
    add(site, *arguments)
    return Part(site.files, sorted(site.assets))


class Site:
    """Paths are those of the server, such as "/raft/" or "/learn/raft/3".

    `frame` is the sandbox's template. `recorded` has the key and the file of each run's recording.
    """

    def __init__(self, frame: str, recorded: Mapping[str, tuple[str, str]]) -> None:
        self._frame, self._recorded = frame, recorded
        self.files: dict[str, bytes] = {}
        self.assets: set[str] = set()

    def add_file(self, path: str, content: bytes | None = None) -> None:
        """A file that is no page; by default what the server has at this path."""
        self.files[path.removeprefix("/")] = served(path) if content is None else content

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

        `runs` are the canonical texts of its recorded runs. A page with runs also gets
        Python for all other runs, and `entry`, which sets both up before the page's own script.
        `data` goes to static/js/published/published-page.js with them.
        """
        file = f"{path.strip('/')}/index.html".removeprefix("/")
        html, frames = _SERVER_FRAME.subn("", served(path).decode() if html is None else html)
        texts = list(runs)
        end = self._frame if texts or frames else ""
        if texts:
            end += json_script(self._data(texts) | dict(data or {}), "published")
            if entry:
                html = with_first_script(html, module_script(entry))
        html, assets = with_relative_addresses(html, file)
        self.assets |= assets
        attributes = f'data-root="{way_to_root(file)}" data-lacks="server"'
        html = html.replace("<html", f"{VERSION_MARK} {attributes}", 1)
        html = html.replace(_CHARSET, _CHARSET + _policy() + _check_script(), 1)
        html = html.replace("</head>", f"{_inline_style()}</head>", 1)
        html = _compact(html.replace("</body>", f"{end}</body>", 1))
        html, shared = with_shared_description(html, way_to_root(file))
        self.files |= shared | {file: html.encode()}

    def _data(self, texts: list[str]) -> dict[str, Any]:
        """A page knows its recordings, so it never asks for a file that is not there."""
        addresses: dict[str, str] = {}
        for key, file in (self._recorded[text] for text in texts):
            addresses.setdefault(key, f"/{file}")
        is_own = any(text.partition("/")[0] in own_slugs() for text in texts)
        own = {"source": source._asdict()} if is_own and (source := loaded_source()) else {}
        return {"scenario": texts[0], "recordings": addresses} | own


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
