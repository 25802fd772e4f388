"""The page of an exercise, as a student uses it."""

from playwright.sync_api import expect

PASSED = "No counterexample found"


def handler(page):
    return page.get_by_role("textbox", name="Your handler")


def write_answer(page, answer):
    handler(page).press("Control+a")
    page.keyboard.press("Delete")
    page.keyboard.insert_text(answer)


def check(page, answer):
    """Replaces the answer, checks it and returns the headline."""
    write_answer(page, answer)
    page.get_by_role("button", name="Check my handler").click()
    return page.locator("#verdict h3").inner_text()


def exercise_link(page, which):
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.get_by_role("button", name="Share", exact=True).click()
    page.get_by_role("button", name=f"Copy the link {which}").click()
    expect(page.locator("#toasts")).to_contain_text("copied")
    return page.evaluate("navigator.clipboard.readText()")


def saved_answer(page, folder):
    page.get_by_role("button", name="Share", exact=True).click()
    with page.expect_download() as download:
        page.get_by_role("button", name="Save my answer").click()
    file = folder / download.value.suggested_filename
    download.value.save_as(file)
    return file
