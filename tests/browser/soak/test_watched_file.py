"""`parley FILE`: embeds, classes and free play follow the file when it is saved."""

import re
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urljoin

import pytest
from playwright.sync_api import expect

from tests.support.browser.lesson import start_class
from tests.support.browser.stage import Stage
from tests.support.own_file.billing_incident import BILLING, QUERY
from tests.support.own_file.served_file import ServedFile, served
from tests.support.own_file.texts import (
    GOOD,
    STEP_LINE,
    with_step,
)

PLACE = f"Raft.py, line {STEP_LINE}: "


@pytest.fixture
def site(tmp_path: Path, statics: Path) -> Iterator[ServedFile]:
    """The file has a mistake at first."""
    (tmp_path / "Raft.py").write_text(with_step("self.total +="), "utf-8")
    with served(tmp_path / "Raft.py", statics) as server:
        yield server


@pytest.fixture
def stage(site, page, watch) -> Stage:
    """The page has shown the first mistake, and has followed its correction."""
    watch.allow("status of 409")
    page.goto(site.url)
    assert site.first_line.startswith(f"{PLACE}This is not valid Python")
    expect(page.locator("main")).to_contain_text(site.first_line)
    site.save(GOOD)
    expect(page.locator(".dg-arrow")).to_have_count(6)
    return Stage(page)


def test_an_embed_and_a_class_get_the_short_version_only_on_request(site, stage):
    page, offer = stage.page, "Show the short version"
    site.save(BILLING)
    expect(page.locator("[data-protocol-title]").first).to_have_text("Auto-recharge")
    page.set_viewport_size({"width": 1366, "height": 640})
    for path in ("/embed/raft/", "/raft/"):
        page.goto(urljoin(site.url, f"{path}?{QUERY}"))
        expect(page.get_by_role("button", name=offer)).to_be_visible()

    start_class(page)
    page.keyboard.press("End")
    student = page.context.new_page()
    student.set_viewport_size({"width": 1366, "height": 640})
    student.goto(page.url.removesuffix("/host").replace("/room/", "/j/"))
    expect(student.get_by_role("button", name=offer)).to_be_visible()
    page.get_by_role("button", name=offer).click()
    expect(student.get_by_role("button", name="Show everything")).to_be_visible()


def test_free_play_goes_on_after_the_file_is_saved(site, stage):
    page = stage.page
    page.locator("#scenario-open").click()
    page.locator("#free-play").click()
    expect(page).to_have_url(re.compile("live=1"))
    page.locator("#speed").select_option("8")
    site.save(GOOD.replace('"Counter"', '"Saved"'))
    expect(page.locator("[data-protocol-title]").first).to_have_text("Saved")
    expect(page.locator("#place")).to_contain_text("wait")
    expect(page).to_have_url(re.compile("live=1"))
