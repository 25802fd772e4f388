"""Labels never collide: in every preset and in free play, all that is written can be read.

The diagram draws the runs in an empty page, where Chromium measures its texts.
"""

import json
import re
from pathlib import Path

from playwright.sync_api import Page, Route

from protocols import describe
from tests.support.browser.stage import frame_of
from tests.support.library.player import Player
from tests.support.published import recorded_frames
from tests.support.serving import ROOT

# The diagram's own width in a window of 1366 px, and on a phone.
LAPTOP_PX, PHONE_PX = 1046, 390
JUDGE = """async ([runs, ...more]) =>
    (await import("/js-as-it-is/geometry.js")).judge(JSON.parse(runs), ...more)"""
STYLES = ("tokens.css", "base.css", "diagram.css", "diagram-playhead.css")
STEP_TICKS = 16  # between two actions in free play
# Of the labels of a run that is no thicket. Seven lifelines on a phone leave no room for half.
LEAST_SHOWN = {LAPTOP_PX: 0.5, PHONE_PX: 0.4}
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


def with_imports(name: str) -> str:
    """Reads a style sheet with those that it imports, which a constructed one would ignore."""
    text = (ROOT / "static/css" / name).read_text("utf-8")
    return re.sub(r'@import "\./(.+)";', lambda found: with_imports(found[1]), text)


def free_plays(slug: str) -> dict[str, str]:
    """The links of free play after a request, and after each fault of “Try this”."""
    player = Player(slug).wait(STEP_TICKS)
    player.request()
    links = {"free play": player.wait(STEP_TICKS).scenario.text}
    for number, one in enumerate(player.latest("tries") or ()):
        if one["do"]:
            links[one["label"]] = player.fork().try_this(number).wait(STEP_TICKS).scenario.text
    return links


def judged(page: Page, slug: str, published: Path) -> list[str]:
    """What is wrong with all that is written in any preset and in free play.

    The presets come from the recordings in the `published` folder.
    """
    about = describe(slug)
    presets = {preset["name"]: preset["query"] for preset in about["presets"]}
    frames = dict(zip(presets, recorded_frames(published, slug, presets.values()), strict=True))
    frames |= {name: frame_of(link) for name, link in free_plays(slug).items()}
    runs = [{"name": name, "description": about, "frame": one} for name, one in frames.items()]
    styles = "".join(map(with_imports, STYLES))
    widths = [LAPTOP_PX, PHONE_PX]
    complaints = []
    # As one text: value by value they would take longer to get there than to be judged.
    for found in page.evaluate(JUDGE, [json.dumps(runs), widths, styles]):
        where = f"{found['name']} at {found['width']} px"
        complaints += [f"{where}: {one}" for one in found["wrong"]]
        labels = found["shown"] + found["missing"]
        if found["shown"] < LEAST_SHOWN[found["width"]] * labels and found["arrows"] < THICKET:
            complaints.append(f"{where}: {found['shown']} of {labels} labels show")
    return complaints


def overlaps(page: Page) -> list[str]:
    """Lists what strikes through a text of the page's diagram, or makes it seem another node's."""
    page.route("**/js-as-it-is/**", as_it_is)
    return page.evaluate('async () => (await import("/js-as-it-is/geometry.js")).overlaps()')
