"""The stage and the embed of each protocol. One page serves all links, by reading its query."""

from __future__ import annotations

import re
from typing import Final

from playground.features.pages.first_frame import first_frame
from playground.features.pages.protocol_list import description, slugs_with_runs
from playground.features.static_site.site import Site, served
from playground.features.static_site.table_page import table_runs
from protocols import link_text, own_slugs

_FIRST_FRAME: Final = re.compile(r'<script id="forerun".*?</script>')


def add_stages(site: Site) -> None:
    """With recordings of all runs that the page itself offers."""
    for slug in dict.fromkeys((*own_slugs(), *slugs_with_runs())):  # a mistake shows at once
        about, runs = description(slug), offered_runs(slug) + table_runs(slug)
        data = {"trackingKey": link_text.TRACKING_KEY.pattern}
        embed = _without_first_frame(f"/embed/{slug}/")
        entry = "js/pages/published-embed.js"
        site.add_page(f"/embed/{slug}/", embed, runs=runs, entry=entry, data=data)
        # The catalogue links to this run, and its recording is too long to wait for.
        free_play = {"freePlay": first_frame(about["free_play"])}
        entry = "js/pages/published-stage.js"
        stage = _without_first_frame(f"/{slug}/")
        site.add_page(f"/{slug}/", stage, runs=runs, entry=entry, data=data | free_play)


def _without_first_frame(path: str) -> str:
    """Most links show another run than the page's first, which has a recording anyway."""
    return _FIRST_FRAME.sub("", served(path).decode())


def offered_runs(slug: str) -> list[str]:
    """The first run, free play, the presets and their suggested changes, and the challenges."""
    about = description(slug)
    return [
        about["first_scenario"],
        about["free_play"],
        *(preset["query"] for preset in about["presets"]),
        *(preset["action"]["query"] for preset in about["presets"] if preset["action"]),
        *(challenge["link"].partition("#")[0] for challenge in about["challenges"]),
    ]
