"""The steps of the manual's two tutorials. A test follows them, and a script takes their pictures.

Each name that is clicked and each sentence that is awaited must stand in the tutorial's text.
"""

from collections.abc import Callable
from dataclasses import dataclass

from playwright.sync_api import Locator, Page, expect

from tests.support.serving import ROOT

LAPTOP = {"width": 1366, "height": 768}
PHONE = {"width": 390, "height": 844}
PLAYING_MS = 30_000
"""to wait for a run that plays"""


@dataclass(frozen=True)
class Reader:
    """`new_page(**options)` opens a new person's page; `picture(name, *pages)` may save it."""

    tutorial: str
    new_page: Callable[..., Page]
    picture: Callable[..., None] = lambda *_: None

    def quoted(self, words: str) -> str:
        text = " ".join((ROOT / "docs" / self.tutorial).read_text("utf-8").split())
        assert words in text, f"{self.tutorial} does not say {words!r}"
        return words

    def press(self, place: Page | Locator, name: str) -> None:
        place.get_by_role("button", name=self.quoted(name)).last.click()

    def see(self, page: Page, words: str) -> None:
        shown = page.get_by_text(self.quoted(words)).filter(visible=True).first
        expect(shown).to_be_visible(timeout=PLAYING_MS)


def first_ten_minutes(reader: Reader) -> None:
    page = reader.new_page(viewport=LAPTOP, permissions=["clipboard-read", "clipboard-write"])
    page.goto("/")
    page.locator(".families").get_by_role("link", name="Raft", exact=True).click()
    situation, logs = page.locator("#situation"), page.locator("#state-views")
    expect(situation).to_contain_text("S5 leads", timeout=PLAYING_MS)
    reader.press(page, "Send a command")
    for down, entry in enumerate(("1a", "1b", "1c")):
        expect(logs.get_by_label(f"{entry}, committed")).to_have_count(5 - down, timeout=PLAYING_MS)
        page.get_by_role("button", name=f"Crash S{down + 1}").click()
    reader.see(page, "S5 cannot commit")
    expect(situation.locator(".fault-number")).to_have_text(["1", "2", "3"])
    expect(logs.get_by_label("1d, not committed")).to_have_count(2)
    reader.see(page, "Copy picture and link")
    reader.picture("raft-waits", page)
    page.get_by_role("button", name="Restart S1").first.click()
    expect(logs.get_by_label("1d, committed")).to_have_count(3, timeout=PLAYING_MS)
    page.locator("#play").click()
    page.locator("#account").get_by_role("button", name="S3 is down").first.click()
    page.get_by_role("button", name="More", exact=True).click()
    reader.press(page, "Add a step")
    texts = ("Two of five are no majority", "Nobody else can store the entry")
    for number, (text, then) in enumerate(
        zip(texts, ("Add the next step", "Done"), strict=True), 1
    ):
        expect(page.locator(".step-options")).to_contain_text(f"Step {number} of {number}")
        page.locator("#step-text").fill(reader.quoted(text))
        if then == "Done":
            reader.picture("write-step", page)
        reader.press(page, then)
    reader.press(page, "Share")
    reader.press(page, "Copy")
    link = page.evaluate("navigator.clipboard.readText()")
    page.close()
    page = reader.new_page(viewport=LAPTOP)
    page.goto(link[link.index("/raft/") :])
    reader.see(page, texts[0])
    reader.press(page, "Next")
    reader.see(page, texts[1])


def class_with_a_question(reader: Reader) -> None:
    teacher = reader.new_page(viewport=LAPTOP)
    teacher.goto("/teach/")
    protocol = reader.quoted("Two-phase commit")
    teacher.get_by_label("Protocol", exact=True).select_option(label=protocol)
    reader.press(teacher, "Start the demonstration")
    lobby = teacher.locator("#lobby")
    expect(lobby).to_be_visible()
    phones = [reader.new_page(viewport=PHONE), reader.new_page(viewport=PHONE)]
    for phone in phones:
        phone.goto("/join/")
        phone.get_by_label("Code of the class").fill(teacher.url.split("/")[-2])
        reader.press(phone, "Join")
    reader.see(teacher, "2 have joined")
    reader.picture("lobby", teacher)
    reader.press(lobby, "Begin")
    teacher.get_by_role("button", name="Crash Site 3").click()
    reader.see(teacher, "The verdict is held back")
    reader.press(teacher, "Ask the class")
    reader.press(teacher.locator(".idea-best"), "Ask")

    def vote(*options: str) -> None:
        for phone, option in zip(phones, options, strict=True):
            phone.get_by_role("radio", name=option).check()
        reader.see(teacher, "2 of 2 have voted")

    vote("commit", "abort")
    reader.press(teacher, "Close the vote and discuss")
    reader.press(teacher, "Vote again")
    for phone in phones:
        expect(phone.locator("#question")).to_contain_text("your first vote")
    vote("abort", "abort")
    reader.press(teacher, "Reveal")
    reader.see(phones[0], "You were right")
    reader.picture("answer", teacher, phones[0])
    reader.press(teacher, "Done")
    reader.press(teacher, "Code and students")
    with teacher.expect_download():
        reader.press(teacher, "Save all results")


TUTORIALS = {"first-ten-minutes.md": first_ten_minutes, "teaching.md": class_with_a_question}
