"""The editor's pages. They ignore the query: only the edited code knows which parameters exist."""

from __future__ import annotations

from typing import Any, Final

from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_safe

from playground.features.pages.errors import unknown
from playground.features.pages.page_cache import cached_page
from playground.features.pages.parameter_form import ScenarioForm
from playground.features.pages.protocol_list import description, families
from playground.features.pages.source_files import FirstSource, library_source
from playground.infrastructure.security.headers import may_contain_frames
from protocols import catalogue, own_slugs
from protocols.own_file.migration_table import TABLE
from protocols.own_file.template import protocol_text

NEW_NAME: Final = "my_protocol"
EMPTY_DESCRIPTION: Final[dict[str, Any]] = {
    "slug": "",
    "title": "Protocol",
    **dict.fromkeys(("parameters", "presets", "properties", "messages", "roles", "menu"), ()),
    **dict.fromkeys(("essay", "sources", "strategies", "formulas", "mutations", "views"), ()),
}
"""what the page shows until the browser has loaded the code"""


def sandbox_stage(slug: str | None) -> dict[str, Any]:
    """The context of sandbox-stage.html, for a protocol of the library or for any other."""
    about = description(slug) if slug else EMPTY_DESCRIPTION
    return {
        "sandboxed": True,
        "slug": about["slug"],
        "description": about,
        "families": families(),
        **ScenarioForm(EMPTY_DESCRIPTION, []).template_context(),
    }


@require_safe
@may_contain_frames
def edit(request: HttpRequest, slug: str) -> HttpResponse:
    """The editor with a protocol of the library."""
    if slug not in catalogue() or slug in own_slugs():
        return unknown(slug)
    page = {
        "page_title": f"{description(slug)['title']}, edited · Parley",
        "first_source": library_source(slug),
    }
    return cached_page(request, "editor.html", lambda: sandbox_stage(slug) | page, variant=slug)


@require_safe
@may_contain_frames
def new(request: HttpRequest) -> HttpResponse:
    """The editor with the protocol that `parley new` writes."""
    main = f"library/{NEW_NAME}.py"
    files = {main: protocol_text(NEW_NAME)}
    template = FirstSource(main=main, files=files, rule_files=[], migration=TABLE)
    page = {"page_title": "Write a protocol · Parley", "first_source": template}
    return cached_page(request, "editor.html", lambda: sandbox_stage(None) | page)
