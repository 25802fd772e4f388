"""Labels never collide: for every preset, what is written on the arrows can be read.

The geometry of all presets is judged by the layout module itself, in a page whose fonts measure the
texts; the first screen of each preset is also judged as the stage draws it.
"""

import json
from pathlib import Path

from playwright.sync_api import Page, Route

from protocols import describe
from tests.support.browser.stage import frame_of
from tests.support.serving import ROOT

# The diagram's own width on a laptop, and on a phone.
WIDTHS = [1046, 390]
JUDGE = """async ([runs, widths]) =>
    (await import("/js-as-it-is/geometry.js")).judge(JSON.parse(runs), widths)"""
LEAST_SHOWN = 0.5  # of the labels of a run that is no thicket
THICKET = 60  # arrows
# The ratio of `to_be_in_viewport` for all of an element. Chromium computes it in single precision,
# so a box around a text may give 0.99999994, depending on the font.
WHOLE = 0.9999


def as_it_is(route: Route) -> None:
    """The modules under their own names, as they stand at the desk."""
    name = route.request.url.partition("/js-as-it-is/")[2]
    folder = Path(__file__).parent if name == "geometry.js" else ROOT / "static/js"
    route.fulfill(body=(folder / name).read_text("utf-8"), content_type="text/javascript")


def can_judge(page: Page) -> Page:
    """Gives the page the modules, once."""
    page.route("**/js-as-it-is/**", as_it_is)
    page.goto("/healthz")
    return page


def judged(page: Page, slug: str) -> list[str]:
    """What is wrong with all that is written in any preset, as the layout would have it."""
    about = describe(slug)
    runs = [
        {"name": preset["name"], "description": about, "frame": frame_of(preset["query"])}
        for preset in about["presets"]
    ]
    complaints = []
    # As one text: value by value they would take longer to get there than to be judged.
    for found in page.evaluate(JUDGE, [json.dumps(runs), WIDTHS]):
        where = f"{found['name']} at {found['width']} px"
        complaints += [f"{where}: {one}" for one in found["wrong"]]
        few = found["shown"] < LEAST_SHOWN * found["arrows"]
        if few and found["arrows"] < THICKET:
            complaints.append(f"{where}: {found['shown']} of {found['arrows']} labels show")
    return complaints
