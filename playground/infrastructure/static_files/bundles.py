"""Template tags for the scripts and style sheets that `./dev bundle` writes to static/bundles/.

Templates name the source, such as `js/pages/stage.js`. With `PARLEY_DEBUG=1` they get the source.
"""

from __future__ import annotations

import json
from functools import cache

from django.conf import settings
from django.template import Library
from django.templatetags.static import static
from django.utils.html import format_html, format_html_join

from playground.infrastructure.config.folders import folders

register = Library()


@register.simple_tag
def bundled(source: str) -> str:
    """The address of a style sheet or a classic script."""
    return _addresses(source)[0]


@register.simple_tag
def module_script(source: str, *, blocking: bool = False) -> str:
    """The tags that load a page's module, and at the same time the chunks that it imports.

    With `blocking`, the browser draws nothing before the module has run.
    """
    entry, *chunks = _addresses(source)
    return format_html(
        '{}<script type="module" src="{}"{}></script>',
        format_html_join("", '<link rel="modulepreload" href="{}">', zip(chunks)),
        entry,
        format_html(' blocking="{}"', "render") if blocking else "",
    )


def bundle_text(source: str) -> str:
    """A bundled style sheet, or a script that imports no chunk. It needs no Django settings."""
    return _read(_files(source)[0])


def _addresses(source: str) -> list[str]:
    return [static(name) for name in ([source] if settings.DEBUG else _files(source))]


@cache
def _files(source: str) -> tuple[str, ...]:
    """The entry point's file, then its chunks, as paths in static/."""
    index = json.loads(_read("bundles/index.json"))
    if source not in index:
        raise LookupError(
            f"{source} has no bundle. `./dev bundle` makes one for each script in js/pages/ "
            "and for each style sheet that no other imports."
        )
    return tuple(index[source])


def _read(name: str) -> str:
    return (folders().files / "static" / name).read_text("utf-8")
