"""A run leaves through the share dialog, and comes back as a link, a file or a pasted text."""

import json
import re
from urllib.parse import quote

from playwright.sync_api import expect

from protocols.kernel.scenario.link_notes import read_notes
from tests.support.browser.saved_pages import save
from tests.support.browser.share import copied, drop, open_share, saved
from tests.support.browser.stage import Stage, promised, situation_of
from tests.support.browser.steps import add_step
from tests.support.browser.tours import press

CLIPBOARD = {"permissions": ["clipboard-read", "clipboard-write"], "reduced_motion": "reduce"}
RUN = promised("two-phase-commit/?net=1-2&do=crash:c@3&do=drop:c~p1.Prepare").scenario.text
TITLE = "<b>Zebra</b> & 100% [sure]?"
NOTE = "- [x] *Zebra* https://example.org/raft/?seed=1 <!-- &amp; #1."
TYPES = "navigator.clipboard.read().then(([one]) => one.types)"
TWO_LEADERS = (
    "raft/?n=5&t=6&h=3&logs=empty&seed=8&live=1&until=80&do=cut:s1,s2,s3/s4,s5@30"
    "&do=request:s5:submit:command=a@14&do=request:s5:submit:command=b@47"
)


def test_a_sender_shares_a_run_with_a_title_and_a_note_that_the_server_never_sees(
    person, accessible, tmp_path
):
    page, sent = person(**CLIPBOARD), []
    page.on(
        "request", lambda one: sent.append(one.url + (one.post_data or "") * ("/s/" in one.url))
    )
    page.on("websocket", lambda socket: socket.on("framesent", sent.append))
    Stage(page).open(f"/{RUN}#e=6")
    assert not [url for url in sent if re.search(r"share\b|import|slide\.|qr\.", url)]
    add_step(page, NOTE)
    page.keyboard.press("Escape")

    dialog = open_share(page)
    expect(dialog).to_contain_text("works only on this computer")
    dialog.get_by_label("Title").fill("😀" * 81)
    expect(dialog).to_contain_text("80 characters")
    dialog.get_by_label("Title").fill(TITLE)
    accessible(page, "#share-dialog")
    short = copied(page, "Make a short link")
    assert re.search(r"/s/\w+#.*title=", short)

    preview = open_share(page, "Picture").get_by_alt_text("The picture of this run")
    expect(preview).to_have_attribute("src", re.compile("^data:.*Zebra"))
    with page.expect_request(re.compile(r"slide\.svg.*theme=dark")):
        page.get_by_label("Dark").check()
    picture = saved(page, "Save PNG")
    page.get_by_label("Storyboard").check()
    page.get_by_label("Ticks of up to six panels").fill("1, 3")
    name, content = saved(page, "Save SVG")
    assert name == "two-phase-commit-storyboard.svg"
    assert re.findall(rb">Tick (\d+)<", content) == [b"1", b"3"]

    # The server takes too long for the GIF, so the sender cancels it and saves a web page.
    open_share(page, "File")
    assert "sequenceDiagram" in copied(page, "Mermaid")
    page.route("**/run.gif?*", lambda _: None)
    dialog.get_by_role("button", name="Save GIF").click()
    page.locator(".share-progress").get_by_role("button", name="Cancel").click()
    expect(dialog.locator(".share-notice")).to_contain_text("cancelled")
    (file := tmp_path / "run.html").write_text(save(page), "utf-8")
    assert not [one for one in sent if "Zebra" in one and not one.startswith(("data:", "blob:"))]

    reader = person(**CLIPBOARD)
    reader.goto("/privacy/")
    for arrive in (
        lambda: drop(reader, *picture),
        lambda: reader.goto(file.as_uri()),
        lambda: reader.goto(short),
    ):
        arrive()
        expect(reader).to_have_title(re.compile(re.escape(TITLE)))
        expect(reader.get_by_text(NOTE).filter(visible=True).first).to_be_visible()


def test_a_phone_watches_a_shared_run_tries_a_repair_and_returns(person, accessible):
    page = person(viewport={"width": 390, "height": 844}, reduced_motion="reduce")
    fault, note, arabic = "S4 and S5 are cut off", "<b>S5</b> never notices", "لماذا S1"
    page.goto(
        f"/{TWO_LEADERS}#e=522&title=Two%20leaders&note=10:{quote(arabic)}&note=30f:{quote(note)}"
    )
    card, situation = page.locator("#watch-card"), situation_of(TWO_LEADERS, 522)["text"]
    expect(page.locator(".watch-head").get_by_role("heading", name="Two leaders")).to_be_visible()
    expect(card.get_by_role("listitem").filter(has_text=fault)).to_contain_text("tick 30")
    expect(card.get_by_text(arabic)).to_have_css("direction", "rtl")
    expect(page.locator(".watch-ending")).to_have_text(situation)
    accessible(page)

    card.get_by_role("listitem").filter(has_text=note).get_by_text(fault).click()
    expect(card).to_contain_text("Step 2 of 3")
    expect(card.locator(".watch-caption")).to_have_text(note)
    expect(page.locator("#diagram text", has_text="partition").first).to_be_in_viewport()
    press(page, "Back")
    expect(card.locator(".watch-caption")).to_have_text(arabic)
    for _ in range(2):
        page.keyboard.press("ArrowRight")
    expect(card).to_contain_text(situation)
    card.get_by_role("button", name="Take over").click()
    expect(page.locator("#scrubber")).to_have_value("522")

    # The sender's title does not fit the reader's own run.
    page.locator("#transport").get_by_role("button", name="Heal").first.click()
    expect(page).to_have_url(re.compile("do=heal@"))
    expect(page).not_to_have_title(re.compile("Two leaders"))
    expect(card).to_be_hidden()
    notice = page.locator(".toast", has_text="without the link’s title")
    expect(notice.get_by_role("button", name="Keep it as mine")).to_be_visible()
    press(page, "Back to the shared run")
    expect(notice).to_have_count(0)
    expect(page).to_have_url(re.compile(r"until=80(?!.*heal).*#title=Two.*&e=522"))

    # Without notes, the moments of the account are the stops.
    page.goto("about:blank")
    page.goto(f"/{TWO_LEADERS}#e=522")
    press(page, "Play from the start")
    expect(card.locator(".watch-progress")).to_contain_text("1 of")
    stops = int(card.locator("progress").get_attribute("max"))
    for number in range(2, stops + 1):
        if fault in card.inner_text():
            break
        press(page, "Next")
        expect(card.locator(".watch-progress")).to_contain_text(f"{number} of")
    expect(card).to_contain_text(fault)
    expect(page.locator("#place")).to_have_text(re.compile("^Tick 31"))
    expect(page.get_by_text("term 4").filter(visible=True)).to_have_count(0)
    page.keyboard.press("Escape")
    expect(page.locator("#scrubber")).to_have_value("522")


def test_a_student_drops_the_wrong_files_then_pastes_a_chat_and_passes_the_run_on(
    person, watch, accessible
):
    watch.allow("status of 40[04]")
    page, sent = person(**CLIPBOARD), []
    page.on("request", lambda request: sent.append(f"{request.url} {request.post_data}"))
    page.goto("/join/")
    refusal = page.get_by_role("alertdialog")
    for name, content, said in (
        ("diary.md", b"# Diary\n\n## Monday\n\n[Pay](https://a.example/secret?id=1)", "no run"),
        ("a.json", json.dumps({"link": "/my-lock/?n=2"}).encode(), "protocol “my-lock”"),
        ("a.py", "# zählen".encode("cp1252"), "Save it as UTF-8"),
        ("rules.py", b"from . import narration", "imports other files"),
        ("raft.zip", b"no archive", "is damaged"),
        ("screenshot.png", page.screenshot(), "no run in “screenshot.png”"),
    ):
        drop(page, name, content)
        expect(refusal).to_contain_text(said)
        if name == "diary.md":
            accessible(page, "[role=alertdialog]")
        page.keyboard.press("Escape")
        expect(refusal).to_be_hidden()
    assert not [one for one in sent if "secret" in one]

    # A field keeps what is pasted into it. Anywhere else, the link of another server opens here.
    notes = "title=%3Cb%3EOurs&note=1:early&note=3:%FF&e=6"
    chat = f"https://example.org/blog/?p=1 is wrong: https://parley.example/{RUN}#{notes}. Why?"
    page.evaluate("text => navigator.clipboard.writeText(text)", chat)
    page.locator(".join-code").press("Control+V")
    expect(page.locator(".join-code")).to_have_value(re.compile("^https"))
    page.locator(".join-code").blur()
    page.keyboard.press("Control+V")
    expect(page.locator("#stage")).to_have_attribute("data-scenario", RUN)
    expect(page.locator(".toast", has_text="damaged")).to_contain_text("tick 3")
    expect(page.locator("#scrubber")).to_have_value("6")

    page.get_by_role("button", name="Copy picture and link").click()
    expect(page.locator(".toast", has_text="link copied")).to_be_visible()
    assert {"image/png", "text/plain", "text/html"} <= set(page.evaluate(TYPES))
    assert read_notes(page.evaluate("navigator.clipboard.readText()")).notes == {"1": "early"}

    open_share(page, "File")
    animation = saved(page, "Save GIF")
    page.goto("/privacy/")
    drop(page, *animation)
    expect(page.locator("#stage")).to_have_attribute("data-scenario", RUN)
