"""The page /write/: the tutorial and the reference from docs/, and the editor's help."""

from __future__ import annotations

import json
import re
from functools import cache
from typing import Any, Final

from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_safe

from playground.features.pages.markdown import render_markdown
from playground.features.pages.page_cache import KNOWN_GZIP_LEVEL, cached_page, conditional_response
from playground.infrastructure.body_store import Body, compressed
from playground.infrastructure.config.folders import folders
from playground.infrastructure.security.headers import may_contain_frames
from protocols.frontends.reference import definitions

FORMER_ANCHORS: Final = {
    "free-play-and-the-situation": "free-play",
    "public-names": "all-names",
    "6-write-your-own": "5-write-your-own",
}
"""by the anchor of a heading, another one that released links have"""
LINK_WITHIN_GUIDE: Final = re.compile(r"\]\((?:writing-a-protocol|protocol-reference)\.md#")
LINK_TO_SECTION: Final = re.compile(r"\[([^]]+)\]\(links\.md(#[\w-]+)\)")
LINK_TO_FILE: Final = re.compile(r"\[([^]]+)\]\(([\w-]+\.md)[^)]*\)")
LINK_TO_EXAMPLE: Final = re.compile(
    r'^\[([^]]+)\]\(examples/(\S+\.py)(?: "(\S+)")?\)((?:.+\n)+)', re.MULTILINE
)
"""a paragraph that begins with a link to a file; the link's title is the scenario to run"""


def _with_code(paragraph: re.Match[str]) -> str:
    """The paragraph without its link, followed by the file as a code block."""
    name, path, query, rest = paragraph.groups("")
    code = (folders().files / "docs" / "examples" / path).read_text("utf-8")
    return f"{name}{rest}\n```python {path} {query}\n{code}```\n"


def guide_text() -> str:
    """The tutorial, the reference, and the sections of links.md that they name.

    The server has no pages for the other documents, so a link to one becomes the file's name.
    """
    tutorial, reference, links = (
        (folders().files / "docs" / f"{name}.md").read_text("utf-8")
        for name in ("writing-a-protocol", "protocol-reference", "links")
    )
    tutorial = LINK_TO_EXAMPLE.sub(_with_code, tutorial)
    # The page has its own title and table of contents.
    reference_sections = reference[reference.index("\n## ") :]
    guide = LINK_WITHIN_GUIDE.sub("](#", tutorial + reference_sections)
    guide = guide.replace("](../protocols/services/", "](/source/services/")
    titles = {title for title, _ in LINK_TO_SECTION.findall(guide)}
    sections = [one for one in links.split("\n## ") if one.partition("\n")[0] in titles]
    text = LINK_TO_SECTION.sub(r"[\1](\2)", "\n## ".join([guide, *sections]))
    return LINK_TO_FILE.sub(r"“\1” (`docs/\2` in Parley's repository)", text)


def _context() -> dict[str, Any]:
    return {"guide": render_markdown(guide_text(), FORMER_ANCHORS)}


@require_safe
@may_contain_frames
def guide_page(request: HttpRequest) -> HttpResponse:
    """The tutorial and the reference. static/js/guide/ makes the examples runnable."""
    return cached_page(request, "guide.html", _context)


@cache
def _definitions_body() -> Body:
    text = json.dumps([one._asdict() for one in definitions()])
    return compressed(text.encode(), KNOWN_GZIP_LEVEL)


@require_safe
def definitions_file(request: HttpRequest) -> HttpResponse:
    """The reference as a JSON list, for the editor's completion and help."""
    response = conditional_response(request, _definitions_body(), "application/json")
    response["Cache-Control"] = "no-cache"
    return response
