"""Which scripts a page requests, and which modules are in them."""

import json
from collections import Counter
from functools import cache

from playwright.sync_api import Page

from tests.support.serving import run_bundler


def requested_scripts(page: Page) -> list[str]:
    """A list that grows with the name of each bundled script that the page requests.

    Its frames do not count."""
    names = []

    def note(request):
        is_script = "/bundles/" in request.url and request.url.endswith(".js")
        if is_script and request.frame == page.main_frame:
            names.append(request.url.rpartition("/")[2])

    page.on("request", note)
    return names


@cache
def modules_by_bundle() -> dict[str, list[str]]:
    return json.loads(run_bundler("--modules"))


def module_counts(names: list[str]) -> Counter[str]:
    committed = (f"{name.partition('.')[0]}.content-hash.js" for name in names)
    return Counter(module for name in committed for module in modules_by_bundle()[name])
