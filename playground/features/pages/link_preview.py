"""What a link preview says about runs.

The result of a run that Parley links to is on its page for everybody. Any other run would have to
be simulated first, so only programs that build link previews get its result, from the renderer.
All words come from the run. A sender's title and notes are in the fragment, which no server gets.
"""

from __future__ import annotations

import gzip
import json
import re
from contextlib import suppress
from typing import Final, NamedTuple

from django.http import HttpRequest, HttpResponse
from django.utils.cache import patch_vary_headers

from playground.features.pages.known_results import result_of
from playground.features.pages.protocol_list import description
from playground.features.pages.run_title import details_of_run
from playground.infrastructure.render_pool.job import Job, RenderBug
from playground.infrastructure.render_pool.renderer import RENDERER
from playground.infrastructure.security.address_limits import request_address
from protocols import Refused, Scenario

CRAWLER: Final = re.compile(
    r"bot\b|preview|facebookexternalhit|whatsapp|mastodon|bluesky|synapse|onebox|embedly|iframely"
    r"|pagerenderer|snippet|vkshare|viber"
)
"""finds these programs in a User-Agent header in lower case"""
RESULT_SECONDS: Final = 2.0
"""how long a crawler waits for one result; then it gets the page without it"""


class Story(NamedTuple):
    """What is known of a run. The summary names its faults and its outcome."""

    summary: str = ""
    result: str = ""

    def description(self, scenario: Scenario) -> str:
        """The text below the title of a link preview."""
        parts = self.result, details_of_run(scenario), description(scenario.slug)["subtitle"]
        return self.summary or " ".join(filter(None, parts))


def story_for(request: HttpRequest, scenario: Scenario, *, known: bool) -> Story:
    """As much as this request gets. The caller must pass its response through `vary_by_crawler`."""
    if known:
        return known_story(scenario.text)
    if CRAWLER.search(request.META.get("HTTP_USER_AGENT", "").lower()):
        with suppress(Refused, RenderBug):
            return rendered_story(scenario.text, request_address(request), RESULT_SECONDS)
    return Story()


def known_story(scenario: str) -> Story:
    """That of a run that Parley links to."""
    return Story(result=(result_of(scenario) or {}).get("text", ""))


def rendered_story(scenario: str, address: str, seconds: float) -> Story:
    """Has a child process simulate the run. Raises Refused or RenderBug."""
    body = RENDERER.render(Job("story.json", scenario), address, seconds)
    return Story(*json.loads(gzip.decompress(body.gzipped)))


def vary_by_crawler(response: HttpResponse, *, known: bool) -> HttpResponse:
    """Keeps proxies from giving a crawler the page that a browser has just loaded."""
    if not known:
        patch_vary_headers(response, ["User-Agent"])
    return response


def preview_path(scenario: str) -> str:
    """The path of the preview picture of a canonical scenario."""
    return "/" + scenario.replace("/", "/preview.png", 1)
