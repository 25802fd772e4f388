"""Long after “Try this”, a laptop's screen still tells what was done and what came of it."""

import pytest
from playwright.sync_api import Browser, Page, expect

from protocols import catalogue
from tests.browser.conftest import Watch, new_profile
from tests.support.browser.stage import account_of, line_texts
from tests.support.library.player import Player
from tests.support.library.progress import progress_of
from tests.support.serving import Site
from tests.support.variants import in_long_soak

LAPTOP = {"viewport": {"width": 1366, "height": 768}, "reduced_motion": "reduce"}
USUAL = ("raft", "two-phase-commit")
LATER_TICKS = 200
LOAD_MS = 30_000  # the longest run has 5,000 events


@pytest.fixture(scope="session")
def laptop(browser: Browser, shared_site: Site, ears: Watch) -> Page:
    return new_profile(browser, shared_site, ears, LAPTOP).new_page()


@pytest.mark.usefixtures("site", "watch")
@pytest.mark.parametrize("which", ["first", *in_long_soak("others")])
@pytest.mark.parametrize("slug", [*USUAL, *in_long_soak(*sorted(set(catalogue()) - set(USUAL)))])
def test_the_fault_and_its_outcome_stay_on_the_screen(slug: str, which: str, laptop: Page) -> None:
    settling = progress_of(slug).settles_in
    player = Player(slug).wait(settling)
    player.request()
    offered = [n for n, one in enumerate(player.wait(settling).latest("tries")) if one["do"]]
    for number in offered[:1] if which == "first" else offered[1:]:
        assert_story_is_shown(laptop, player.fork().try_this(number).wait(LATER_TICKS))


def assert_story_is_shown(page: Page, player: Player) -> None:
    count, account = len(player.run.events), account_of(player.scenario.text)
    page.goto(f"/{player.scenario.text}#e={count}")
    expect(page.locator("#scrubber")).to_have_value(str(count), timeout=LOAD_MS)
    links = page.locator("#account .account-link")
    expect(links).to_have_text(line_texts(account), timeout=LOAD_MS)
    last = max((line["number"] for line in account["lines"]), default=0)
    if not last:  # some of them only make requests
        assert player.scenario.text.count("do=") == player.scenario.text.count("do=request:")
        return
    assert any(line["detail"] or line["sort"] != "fault" for line in account["lines"]), player
    expect(links.last).to_be_in_viewport()
    # Once the fault has scrolled away, its number stays in the corner, which comes first.
    expect(page.locator("#diagram .fault-number", has_text=str(last)).first).to_be_in_viewport()
