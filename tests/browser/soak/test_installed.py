"""The pages of an installed Parley work as those of a checkout, without Node."""

from pathlib import Path
from types import SimpleNamespace

import pytest
from playwright.sync_api import Browser, expect

from tests.browser.conftest import Watch, new_profile
from tests.support.browser.saved_pages import offline_page
from tests.support.browser.stage import Stage
from tests.support.chromium import PYTHON_START_MS
from tests.support.variants import in_long_soak


@pytest.mark.parametrize("source", ["installed", *in_long_soak("installed_from_git")])
def test_the_stage_a_tour_and_the_editor_run(
    source: str, request: pytest.FixtureRequest, browser: Browser, watch: Watch, tmp_path: Path
):
    installed = request.getfixturevalue(source)
    with (
        installed.serving() as url,
        new_profile(browser, SimpleNamespace(url=url), watch, {}) as context,
    ):
        page = context.new_page()
        page.set_default_navigation_timeout(PYTHON_START_MS)  # the new server compiles its modules
        stage = Stage(page).open("/byzantine-generals/?n=4&m=1&order=attack&seed=1")
        stage.grasp("0~1.Order")
        stage.after(stage.action("drop").click)
        assert stage.changes() == ["drop:0~1.Order"]

        page.goto("/learn/")
        page.locator('main a[href^="/learn/"]').first.click()
        expect(page.locator("body.tour .dg-node").first).to_be_attached()

        page.goto("/bully/edit/")
        expect(page.get_by_role("tab", name="rules.py")).to_have_attribute("aria-selected", "true")
        expect(page.locator("#source-status")).to_contain_text("No errors", timeout=PYTHON_START_MS)
        with page.expect_download() as download:
            page.get_by_role("button", name="Download .zip").click()
        download.value.save_as(tmp_path / "bully.zip")
    assert installed.parley("run", tmp_path / "bully.zip", "--format", "url").startswith("/bully/")

    installed.parley("export", tmp_path / "bully.zip", "--output", tmp_path / "run.html")
    with offline_page(browser, watch, tmp_path) as page:
        page.goto((tmp_path / "run.html").as_uri())
        expect(page.locator(".dg-arrow").first).to_be_attached()
