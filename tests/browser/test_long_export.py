"""A long download from the share dialog shows its progress and can be cancelled."""

import re

from playwright.sync_api import expect

from tests.support.browser.share import open_share


def test_cancelled_exports_save_nothing_and_the_dialog_stays_usable(person):
    page, downloads = person(reduced_motion="reduce"), []
    page.on("download", lambda one: downloads.append(one.suggested_filename))
    page.route("**/run.gif?*", lambda _: None)  # a server that takes long
    page.goto("/nakamoto/?live=1&until=1000000#e=5")
    expect(page.locator("#scrubber")).to_have_value("5")
    open_share(page, "File")
    dialog, progress = page.locator("#share-dialog"), page.locator(".share-progress")

    for name, words, place in (
        ("Save as a web page", r"Tick [\d,]+ of at most 1,000,000", ".save-page"),
        ("Save GIF", "Preparing the file", ".share-notice"),
    ):
        dialog.get_by_role("button", name=name).click()
        expect(progress).to_contain_text(re.compile(words))
        progress.get_by_role("button", name="Cancel").click()
        expect(dialog.locator(place)).to_contain_text("You cancelled the export.")
        expect(progress).to_have_count(0)

    dialog.get_by_role("tab", name="Picture").click()
    with page.expect_download():
        dialog.get_by_role("button", name="Save SVG").click()
    assert downloads == ["nakamoto-slide.svg"]
