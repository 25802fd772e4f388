"""`parley FILE`: pages, pictures, searches and rooms follow the file when it is saved."""

import json
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urljoin
from urllib.request import urlopen

import pytest
from playwright.sync_api import expect
from websockets.sync.client import connect

from playground.infrastructure.transport.listening import listen_at
from scripts.local_servers import wait_for
from tests.support.browser.lesson import start_class
from tests.support.browser.stage import Stage
from tests.support.own_file.billing_incident import BILLING, QUERY
from tests.support.own_file.packages import PINGS, SEVEN, changed, write_files
from tests.support.own_file.texts import (
    COUNTS_TWICE,
    GOOD,
    STEP_LINE,
    WRONG_BUTTON,
    line_of,
    with_step,
)
from tests.support.serving import ROOT, environment

# As `parley`, but with the static files that the tests have collected already.
PARLEY = """
from playground import __main__
from playground.cli import serve_command
serve_command.prepare = serve_command.create_tables
__main__.main()
"""
PLACE = f"Raft.py, line {STEP_LINE}: "


class FileServer:
    """Serves a file or a folder that has the name of a protocol of the library."""

    def __init__(self, file: Path, statics: Path) -> None:
        self.file = file
        with listen_at("127.0.0.1", 0) as free:
            port = str(free.getsockname()[1])
        self.process = subprocess.Popen(
            [sys.executable, "-c", PARLEY, self.file, "--no-browser", "--port", port],
            cwd=ROOT,
            env=environment(statics, DATABASE_URL=f"sqlite:///{file.parent}/rooms.sqlite3"),
            stdout=subprocess.PIPE,
            text=True,
        )
        self.first_line = self.next_line()
        self.url = self.next_line().split()[1]

    def next_line(self) -> str:
        line = self.process.stdout.readline()
        assert line, "the server has ended"
        return line.strip()

    def save(self, text: str) -> None:
        self.file.with_suffix(".tmp").write_text(text, "utf-8-sig", newline="\r\n")
        self.file.with_suffix(".tmp").replace(self.file)

    def search(self, scenario: str) -> str:
        """The verdict, or the sentence of a refusal."""
        with connect(self.url.replace("http", "ws").replace("/raft/", "/ws/lab/")) as lab:
            lab.send(json.dumps({"id": "a", "find": {"scenario": scenario, "seconds": 1}}))
            while True:
                frame = json.loads(lab.recv(timeout=30))
                if "refusal" in frame:
                    return frame["refusal"]["sentence"]
                if "finding" in frame.get("line", ()):
                    return frame["line"]["finding"]["verdict"]


@pytest.fixture
def site(tmp_path: Path, statics: Path) -> Iterator[FileServer]:
    """The file has a mistake at first."""
    (tmp_path / "Raft.py").write_text(with_step("self.total +="), "utf-8")
    server = FileServer(tmp_path / "Raft.py", statics)
    with server.process:
        yield server
        server.process.terminate()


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


def test_the_stage_pictures_searches_and_rooms_follow_the_file(site, stage):
    page, violation = stage.page, stage.card("At most once")
    notice = page.locator("#file-mistake")
    assert "Done 3" not in page.request.get("run.svg").text()
    assert site.search("raft/?n=1") in ("none", "gave up")

    site.save(COUNTS_TWICE.replace('"Counter"', '"Twice"') + "print('debugging')")
    expect(violation).to_be_visible()
    expect(page.locator("[data-protocol-title]").first).to_have_text("Twice")
    front = page.request.get("/").text()
    assert front.index("Twice") < front.index("family=Agreement")

    site.save(with_step("self.total += 1 // 0"))
    expect(notice).to_contain_text(f"{PLACE}ZeroDivisionError")
    expect(violation).to_be_visible()
    picture = page.request.get("run.svg")
    assert "Done 3" in picture.text()
    assert picture.headers["cache-control"] == "no-cache"
    assert site.search("raft/?n=1") == "found"

    site.save(with_step("while sender: pass"))
    expect(notice).to_contain_text(f"{PLACE}This code was stopped")
    site.file.unlink()
    expect(notice).to_contain_text("The file cannot be read")
    site.save(GOOD)
    expect(notice).to_be_hidden()
    expect(violation).to_have_count(0)

    start_class(page)
    page.keyboard.press("End")
    expect(page).to_have_url(re.compile("/host$"))
    expect(page.locator(".dg-arrow")).to_have_count(6)
    site.save(COUNTS_TWICE)
    expect(page.locator("#diagram")).to_contain_text("Done 3")


@pytest.mark.soak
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


def test_a_mistake_that_only_the_open_scenario_reaches(site, stage):
    page, notice = stage.page, stage.page.locator("#file-mistake")
    page.goto("?n=4")
    expect(page.locator(".dg-arrow")).to_have_count(8)
    site.save(with_step("assert sender != 'c3'"))
    expect(notice).to_contain_text(PLACE)
    expect(page.locator(".dg-arrow")).to_have_count(8)
    assert site.search("raft/?n=3").startswith(PLACE)
    assert page.request.get("run.svg?n=3").text().startswith(PLACE)

    page.reload()
    expect(notice).to_contain_text(PLACE)
    site.save(GOOD.replace("hi=5", "hi=3"))
    expect(page.locator("#toasts")).to_contain_text("no longer fit")
    expect(page.locator(".dg-arrow")).to_have_count(4)
    expect(notice).to_be_hidden()


@pytest.mark.soak
def test_warnings_and_free_play_follow_the_file(site, stage):
    page, warnings = stage.page, stage.page.locator("#file-warnings")
    site.save(with_step("self.total += 1; id(self)"))
    expect(warnings).to_contain_text(f"{PLACE}id differs from process to process")
    page.reload()
    expect(warnings).to_be_visible()
    site.save(GOOD)
    expect(warnings).to_be_hidden()

    site.save(WRONG_BUTTON)
    expect(warnings).to_contain_text("The view what shows nothing")
    page.goto(site.url)
    expect(page.locator(".dg-arrow")).to_have_count(3)
    line = line_of(WRONG_BUTTON, "@usual_request")
    expect(warnings).to_contain_text(f"Raft.py, line {line}: Parley cannot offer the button")
    page.locator("#scenario-open").click()
    page.locator("#free-play").click()
    expect(page.locator("#usual-request")).to_have_attribute("title", re.compile("has an error"))
    site.save(WRONG_BUTTON.replace('["B"]', '["b"]'))
    expect(page.locator("#usual-request")).to_have_attribute("title", "Greet at B (R)")
    expect(warnings).not_to_contain_text("the button")
    expect(page).to_have_url(re.compile("live=1"))


@pytest.mark.soak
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


def test_pictures_and_searches_follow_a_package_and_its_service(tmp_path, statics):
    folder = write_files(tmp_path / "raft", PINGS)
    with (site := FileServer(folder, statics)).process:
        try:
            assert site.first_line == "Loaded raft."
            write_files(folder, {"services/quorums.py": "def majority(n):\n    return 1 // 0"})
            assert site.next_line().startswith("services/quorums.py, line 2: ZeroDivisionError")
            labelled = changed("rules.py", "(Message)", '(Message, label=f"Ping {majority(3)}")')
            write_files(folder, SEVEN | labelled)
            while site.next_line() != "Loaded raft.":
                pass
            wait_for(lambda: b"Ping 7" in urlopen(f"{site.url}run.txt?seed=1").read(), "the run")
            assert site.search("raft/?") == "found"
        finally:
            site.process.terminate()
