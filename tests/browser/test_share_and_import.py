"""A run leaves through the share dialog, and comes back when it is dropped or pasted."""

import json
import re
import subprocess
import sys
from base64 import b64encode
from urllib.parse import unquote

import pytest
from playwright.sync_api import expect

from protocols import preset
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage, choose, promised

RUN = promised("two-phase-commit/?net=1-2&do=crash:c@3&do=drop:c~p1.Prepare").scenario.text
DROP = """([name, type, content]) => {
    const dataTransfer = new DataTransfer();
    const bytes = Uint8Array.from(atob(content), (letter) => letter.charCodeAt(0));
    if (name) dataTransfer.items.add(new File([bytes], name, {type}));
    else dataTransfer.setData(type, new TextDecoder().decode(bytes));
    document.body.dispatchEvent(new DragEvent("drop", {dataTransfer, bubbles: true}));
}"""
CLIPBOARD = """async () => {
    const [item] = await navigator.clipboard.read();
    const entry = async (type) => [type, await (await item.getType(type)).text()];
    return Object.fromEntries(await Promise.all(item.types.map(entry)));
}"""


@pytest.fixture
def page(person):
    return person(permissions=["clipboard-read", "clipboard-write"], reduced_motion="reduce")


def with_public_address(page, origin):
    """As the server of `parley serve --public` writes it into its pages."""
    page.evaluate(
        "content => document.head.append("
        "Object.assign(document.createElement('meta'), {name: 'parley-origin', content}))",
        origin,
    )


def open_dialog(page, origin="https://parley.example"):
    Stage(page).open(f"/{RUN}")
    with_public_address(page, origin)
    open_share(page)


def dialog(page):
    return page.locator("#share-dialog")


def named(page, button):
    """A button of the dialog if that is open, because the stage has one with a similar name."""
    within = dialog(page) if dialog(page).is_visible() else page
    return within.get_by_role("button", name=button)


def saved(page, button):
    with page.expect_download() as download:
        named(page, button).click()
    return download.value.suggested_filename, download.value.path().read_bytes()


def copied(page, button):
    named(page, button).click()
    expect(named(page, button)).to_have_text("Copied")
    return page.evaluate("navigator.clipboard.readText()")


def drop(page, name, content, type="text/plain"):
    page.evaluate(DROP, [name, type, b64encode(content).decode()])


def shows_the_run(page):
    expect(page.locator("#stage")).to_have_attribute("data-scenario", RUN)


def test_all_that_the_dialog_writes_opens_the_same_run_on_the_catalogue(page, accessible):
    open_dialog(page)
    expect(page.locator(".share-status")).to_contain_text("Copied")
    link = page.evaluate("navigator.clipboard.readText()")
    expect(dialog(page)).not_to_contain_text("works only")
    expect(page.get_by_alt_text("The picture that a chat shows")).to_be_visible()
    accessible(page, "#share-dialog")
    short = copied(page, "short link")
    page.get_by_role("tab", name="Link").press("ArrowRight")
    expect(page.get_by_alt_text("The picture of this run")).to_be_visible()
    accessible(page, "#share-dialog")
    copied(page, "Copy picture")
    assert page.evaluate("navigator.clipboard.read().then(([one]) => one.types)") == ["image/png"]
    files = [saved(page, f"Save {kind}") for kind in ("PNG", "SVG")]
    expect(page.get_by_alt_text("QR code")).to_have_attribute("src", re.compile("path=%2Fs%2F"))
    assert saved(page, "Save QR code")[1].startswith(b"\x89PNG")
    open_share(page, "File")
    files.append(saved(page, "Save GIF"))
    texts = [copied(page, name) for name in ("plain text", "Mermaid")]
    open_share(page, "Embed")
    texts += [copied(page, "Copy code"), short]
    assert all(one.count("https://parley.example/") == 1 for one in (link, *texts[2:]))
    texts.append(link.replace(".example/", ".example/course/exercises/"))
    texts.append(f"[10:42] It blocks, see {link}. Why?")
    command = [sys.executable, "-m", "protocols", "run", RUN, "--format", "json"]
    written = subprocess.check_output(command)
    earlier = {key: value for key, value in json.loads(written).items() if key != "link"}
    files += [("run.json", written), ("earlier.json", json.dumps(earlier).encode("utf-16"))]

    for name, content in [*files, *(("", text.encode()) for text in texts)]:
        page.goto("/")
        with_public_address(page, "https://parley.example")
        drop(page, name, content)
        shows_the_run(page)


def test_one_click_copies_the_picture_and_the_link(page):
    Stage(page).open(f"/{RUN}#title=%3Cb%3EOurs")
    with page.expect_request(re.compile(r"run\.png.*show=decisive")):
        page.get_by_role("button", name="Copy picture and link").click()
    expect(page.locator(".toast", has_text="link copied")).to_contain_text("only on this computer")
    found = page.evaluate(CLIPBOARD)
    assert found["image/png"][1:4] == "PNG"
    assert f"/{RUN}#title=" in unquote(found["text/plain"])
    assert re.search(r'<img src="data:image/png.*<a href=".*>&lt;b&gt;Ours', found["text/html"])


def test_on_plain_http_it_copies_the_link_and_offers_the_picture(page, watch, accessible):
    watch.allow("ERR_FAILED")
    Stage(page).open(f"/{RUN}")
    page.evaluate("window.kept = navigator.clipboard; delete Navigator.prototype.clipboard")
    page.evaluate("kept.writeText('earlier')")
    page.get_by_role("button", name="Copy picture and link").click()
    expect(page.get_by_role("dialog", name="Link copied, without the picture")).to_be_visible()
    assert RUN in unquote(page.evaluate("kept.readText()"))
    assert saved(page, "Save picture")[1].startswith(b"\x89PNG")
    accessible(page, ".share-offer")
    page.keyboard.press("Escape")

    open_share(page, "Link")
    short = page.get_by_role("button", name="short link")
    short.click()
    expect(short).to_have_text("Copied")
    expect(short).to_be_focused()
    assert "/s/" in page.evaluate("kept.readText()")
    page.keyboard.press("Escape")

    page.evaluate("document.execCommand = () => false")
    page.route("**/run.png?*", lambda route: route.abort())
    page.get_by_role("button", name="Copy picture and link").click()
    expect(page.get_by_role("dialog", name="Nothing was copied")).to_contain_text("did not answer")


def test_a_link_to_a_private_network_says_so_and_keeps_its_qr_code(page):
    open_dialog(page, "http://192.168.1.20:8000")
    expect(dialog(page)).to_contain_text("The link works only in this network.")
    open_share(page, "Picture")
    expect(page.get_by_alt_text("QR code")).to_be_visible()


def test_the_stage_loads_the_dialog_late_and_the_saved_picture_is_the_preview(page):
    requested = []
    page.on("request", lambda request: requested.append(request.url))
    Stage(page).open(f"/{RUN}#e=6")
    assert not [url for url in requested if re.search(r"share\b|import|run\.|slide\.|qr\.", url)]
    open_share(page, "Picture")
    page.get_by_label("Dark").check()
    preview = page.get_by_alt_text("The picture of this run")
    expect(preview).to_have_attribute("src", re.compile(r"slide\.svg.*theme=dark&events=6"))
    dialog(page).get_by_label("Diagram", exact=True).check()
    page.get_by_label("Up to now").check()
    expect(preview).to_have_attribute("src", re.compile(r"run\.svg.*theme=dark&events=6"))
    page.get_by_label("Show all ticks").check()
    expect(preview).to_have_attribute("src", re.compile("&show=all"))
    page.get_by_label("Show all ticks").uncheck()
    page.get_by_label("Ticks…").check()
    page.get_by_label("to tick").fill("4")
    expect(preview).to_have_attribute("src", re.compile("theme=dark&ticks=0-4$"))
    assert saved(page, "Save SVG")[1] == page.request.get(preview.get_attribute("src")).body()


@pytest.mark.soak
def test_a_storyboard_takes_other_ticks_and_ends_at_the_playhead_without_the_future(
    page, watch, accessible
):
    watch.allow("400")
    Stage(page).open(f"/{preset('raft', 'figure-8-broken').text}")
    open_share(page, "Picture")
    page.get_by_label("Storyboard").check()
    ticks = page.get_by_label("Ticks of up to six panels")
    assert b">Step 6 of 6, ticks 16 to 57<" in saved(page, "Save SVG")[1]
    accessible(page, "#share-dialog")
    ticks.fill("17, 999")
    expect(page.locator(".share-preview")).to_contain_text("not 999")
    ticks.fill("17, 30")
    name, content = saved(page, "Save SVG")
    assert (name, re.findall(rb">Tick (\d+)<", content)) == ("raft-storyboard.svg", [b"17", b"30"])
    open_share(page, "File")
    assert "sequenceDiagram" in copied(page, "Mermaid")
    page.keyboard.press("Escape")
    choose(page, "#future")
    open_share(page, "Picture")
    page.get_by_label("Storyboard").check()
    expect(ticks).to_have_value("")
    preview = page.get_by_alt_text("The picture of this run")
    expect(preview).to_have_attribute("src", re.compile(r"storyboard\.svg.*&events=\d+$"))


def test_free_play_has_a_slide_and_a_storyboard_of_the_run_so_far(page):
    link = "payments/?keys=0&seed=1&live=1&until=40&do=drop:p1~gateway.Result"
    events = promised(link).events
    count = sum(event.at <= 8 for event in events)
    Stage(page).open(f"/{link}#e={count}")
    open_share(page, "Picture")
    name, content = saved(page, "Save SVG")
    assert name == "payments-slide.svg" and b'width="1280" height="720"' in content
    expect(page.get_by_label("Ticks of up to six panels")).to_be_hidden()
    page.get_by_label("Storyboard").check()
    content = saved(page, "Save SVG")[1]
    assert b">Tick 6<" in content and b"Broken" not in content


def test_without_a_clipboard_or_a_server_the_dialog_says_what_to_do(page, watch):
    watch.allow("ERR_FAILED")
    page.add_init_script("delete Navigator.prototype.clipboard")
    page.add_init_script("document.execCommand = () => false")
    open_dialog(page)
    expect(page.locator(".share-status")).to_contain_text("Press Ctrl+C")
    expect(page.locator("#share-link")).to_be_focused()
    open_share(page, "Picture")
    assert saved(page, "Copy picture")[0] == "two-phase-commit-slide.png"
    open_share(page, "File")
    page.get_by_role("button", name="Mermaid").click()
    expect(page.locator("textarea:focus")).to_have_value(re.compile("sequenceDiagram"))
    page.evaluate("delete document.execCommand")  # as if only the first click had ended too early
    page.get_by_role("button", name="Copy now").click()
    expect(page.get_by_role("button", name="Copied")).to_be_focused()
    open_share(page, "Link")
    page.route("**/s/", lambda route: route.abort())
    page.get_by_role("button", name="short link").click()
    expect(page.locator(".share-notice")).to_contain_text("The server did not answer")


def test_a_link_of_another_server_is_pasted_on_any_page_but_not_into_a_field(page, watch):
    watch.allow("404")
    text = f"https://example.org/blog/?p=1 is wrong: https://parley.example/{RUN}"
    for path in ("/glossary/", "/bully/"):
        page.goto(path)
        page.evaluate("text => navigator.clipboard.writeText(text)", text)
        page.keyboard.press("Control+V")
        shows_the_run(page)
    page.goto("/join/")
    page.locator(".join-code").press("Control+V")
    expect(page.locator(".join-code")).to_have_value(re.compile("^https"))
    drop(page, "screenshot.png", page.screenshot(), "image/png")
    expect(page.get_by_role("alertdialog")).to_contain_text("There is no run in “screenshot.png”")
