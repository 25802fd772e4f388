"""A teacher asks a question of their own, and reveals it after one vote."""

from playwright.sync_api import expect

from tests.support.browser.stage import Stage


def press(stage: Stage, name: str) -> None:
    stage.page.get_by_role("button", name=name, exact=True).click()


def ask(host: Stage) -> None:
    press(host, "Ask a question")
    dialog = host.page.get_by_role("dialog")
    expect(dialog).not_to_contain_text("Looking ahead")
    for folded in dialog.locator("details:not([open]) > summary", has_text="Write your own").all():
        folded.click()
    for label, text in (("Question", "What now?"), ("Option A", "this"), ("Option B", "that")):
        dialog.get_by_label(label, exact=True).fill(text)
    press(host, "Ask this")


def reveal(host: Stage, phone: Stage) -> None:
    phone.page.locator("#question").get_by_role("radio").first.check()
    expect(host.page.locator(".question-count")).to_contain_text("1 of 1")
    host.page.locator('#question [data-key="reveal"]').click()
