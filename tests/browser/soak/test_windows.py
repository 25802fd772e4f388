"""An installed Parley in Python for Windows, under Wine. `./dev soak --long` installs both.

The packages are the pinned ones. pipx does not run under Wine 8. Wine ignores the memory limit of a
job object, so only the second guard is tested: a thread that ends a process at that limit.
"""

import asyncio
import csv
import json
import re
import shutil
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from io import BytesIO
from pathlib import Path
from urllib.parse import urlsplit
from urllib.request import urlopen

import pytest
from PIL import Image
from playwright.sync_api import Page, expect
from websockets.sync.client import connect

from playground.infrastructure.transport.listening import listen_at
from protocols.operating_system.processes import usable_cores
from scripts.local_servers import wait_for
from tests.browser.conftest import Watch
from tests.support.browser.lesson import RUN, Profile, begin
from tests.support.browser.stage import Stage, open_search, promised
from tests.support.installed import wheel
from tests.support.own_file.texts import COUNTS_TWICE, GOOD, STEP_LINE, with_step
from tests.support.published import OWN_FILES, FileServer
from tests.support.rooms.room_client import Person, gathered, new_room, people
from tests.support.serving import ROOT
from tests.support.windows.wine import START_S, Command, Windows

pytestmark = pytest.mark.long_soak

SLOW = {"timeout": START_S * 1_000}
PYTHON = r"venv\Scripts\python.exe"
CLASS_SIZE = 100
PRINT_DIGESTS = """
import protocols
for slug in protocols.catalogue():
    for one in protocols.get(slug).presets:
        run = protocols.Run(protocols.preset(slug, one.name)).finish()
        print(f"{slug}/{one.name}", run.digest()[:16])
"""


@pytest.fixture(scope="module")
def windows(tmp_path_factory: pytest.TempPathFactory, builds: Path) -> Iterator[Windows]:
    machine = Windows(tmp_path_factory.mktemp("wine"))
    with machine.booted():
        machine.install(wheel(builds))
        yield machine
    shutil.rmtree(machine.prefix)


def save(windows: Windows, name: str, text: str) -> None:
    (windows.home / name).write_text(text, "utf-8-sig", newline="\r\n")


def drop_a_message(page: Page) -> None:
    page.request.get(RUN, **SLOW)  # a new server compiles its modules
    stage = Stage(page).open(f"/{RUN}")
    stage.grasp("0~1.Order")
    stage.after(stage.action("drop").click)
    assert stage.digest() == promised(f"{RUN}&do=drop:0~1.Order").digest()


def run_the_editor(page: Page) -> None:
    page.goto("bully/edit/", **SLOW)
    expect(page.locator("#source-status")).to_contain_text("No errors", **SLOW)
    expect(page.locator(".dg-node").first).to_be_attached()


class TestCommands:
    def test_the_digests_are_those_of_the_goldens(self, windows: Windows):
        printed = windows.run(PYTHON, "-c", PRINT_DIGESTS)
        assert dict(map(str.split, printed.splitlines())) == {
            f"{file.parent.name}/{file.stem}": file.read_text("utf-8").split()[-1]
            for file in ROOT.glob("tests/golden/presets/*/*.txt")
        }

    def test_a_printed_command_runs_in_cmd(self, windows: Windows):
        save(windows, "my counter.py", GOOD)
        printed = windows.run("parley", "run", "my counter.py", "seed=2")
        again = re.search("To run it again: (.*)", printed)[1]
        (windows.home / "again.bat").write_text(f"@{again}\r\n", "ascii")
        assert windows.run("cmd", "/c", "again.bat") == printed

    def test_a_mistake_names_only_the_author_s_line(self, windows: Windows):
        save(windows, "wrong.py", with_step("self.send(sender)"))
        said = windows.run("parley", "run", "wrong.py", status=4)
        assert f"wrong.py, line {STEP_LINE}" in said and "kernel" not in said

    @pytest.mark.parametrize("kind", ["PNG", "GIF"])
    def test_a_picture_is_exported(self, windows: Windows, kind: str):
        name = f"схема.{kind.lower()}"  # not in the code page
        windows.run("parley", "export", "two-generals/?r=2", "--output", name)
        with Image.open(windows.home / name) as picture:
            assert picture.format == kind

    def test_homework_gets_the_released_marks(self, windows: Windows):
        def marks(file: Path) -> list[str]:
            return [
                row["solved"] for row in csv.DictReader(file.read_text("utf-8-sig").splitlines())
            ]

        released, task = (
            ROOT / "tests/released/homework",
            "two-generals/?r=3#goal=agreement&with=drop.1",
        )
        windows.run("parley", "check", task, released / "answers.csv", "--output=m.csv", status=3)
        assert marks(windows.home / "m.csv") == marks(released / "27d0431c.csv")

    @pytest.mark.parametrize("how", ["Ctrl+C", "kill"])
    def test_find_uses_all_cores_until_it_is_stopped(self, windows: Windows, how: str):
        save(windows, "mine.py", GOOD + "\nprint('Loaded.')")
        with windows.started("parley", "find", "mine.py", "--widen", "--within=10m") as find:
            find.printed("Loaded.\n" * usable_cores())
            find.stop(how)
        assert set(find.output.split()) == {"Loaded."}


class TestClass:
    @pytest.fixture(scope="class")
    @staticmethod
    def site(windows: Windows) -> Iterator[Command]:
        with windows.serving("--class") as server:
            yield server

    def test_a_fault_a_search_and_pictures(self, page: Page):
        drop_a_message(page)
        page.goto("/two-phase-commit/?n=2&mutation=doubt-aborts")
        open_search(page)
        page.get_by_role("button", name="Start the search").click()
        expect(page.locator(".attack h3")).to_contain_text("enough", **SLOW)
        assert "RequestVote" in page.request.get("/raft/run.svg?n=3&until=30", **SLOW).text()
        preview = page.request.get("/raft/preview.png?n=3", max_redirects=0, **SLOW)
        assert Image.open(BytesIO(preview.body())).format == "PNG"

    def test_the_editor_runs(self, page: Page):
        run_the_editor(page)

    def test_two_phones_vote(self, site: Command, profile: Profile, watch: Watch):
        in_network = site.printed(r"http://\S+/(?=join/)")
        watch.origins.add(urlsplit(in_network).netloc)
        watch.allow("Cross-Origin-Opener-Policy header has been ignored")  # over plain HTTP
        profile().new_page().request.get(RUN, **SLOW)
        lesson = begin(profile, reduced_motion="reduce")
        host, phones = lesson.host.page, [lesson.phone(base_url=in_network) for _ in range(2)]
        host.get_by_role("button", name="Ask a question", exact=True).click()
        host.get_by_role("button", name="What does Lieutenant 1 decide?").first.click()
        for phone in phones:
            phone.page.get_by_role("radio", name="attack").check()
        expect(host.locator("#question")).to_contain_text("2 of 2 have voted")

    def test_a_large_class_gets_the_run(self, site: Command):
        async def join() -> None:
            room = await new_room(site.url, open_timeout=START_S)
            phones = [Person([site.url], room["code"]) for _ in range(CLASS_SIZE)]
            async with people(*phones):
                await gathered(one.until(lambda one=one: one.run.header) for one in phones)
                assert not any(one.closes for one in phones)

        with ThreadPoolExecutor() as threads:  # Playwright's event loop runs in this thread
            threads.submit(asyncio.run, join()).result()


class TestOwnFile:
    @pytest.fixture
    def site(self, windows: Windows) -> Iterator[Command]:
        save(windows, "counter.py", GOOD)
        with windows.serving("counter.py") as server:
            yield server

    def test_the_page_and_its_picture_follow_a_save(self, windows: Windows, page: Page):
        page.goto("/counter/", **SLOW)
        expect(page.locator(".dg-arrow")).to_have_count(6)
        assert "Done 3" not in page.request.get("/counter/run.svg", **SLOW).text()
        save(windows, "counter.py", COUNTS_TWICE)
        expect(Stage(page).card("At most once")).to_be_visible()
        assert "Done 3" in page.request.get("/counter/run.svg", **SLOW).text()


class TestClone:
    @pytest.fixture
    def site(self, windows: Windows, monkeypatch: pytest.MonkeyPatch) -> Iterator[Command]:
        monkeypatch.setitem(windows.variables, "PYTHONUNBUFFERED", "1")  # the reloader drops -u
        for name in ("docs", "playground", "protocols", "static", "templates"):
            shutil.copytree(ROOT / name, windows.home / "clone" / name)
        shutil.copy(ROOT / "manage.py", windows.home / "clone")
        with listen_at("127.0.0.1", 0) as free:
            port = str(free.getsockname()[1])
        with windows.started(PYTHON, r"clone\manage.py", "runserver", port) as server:
            yield server
            server.stop("Ctrl+C")
        assert "Traceback" not in server.output

    def test_runserver_serves_the_stage(self, page: Page):
        drop_a_message(page)


class TestPublishedFolder:
    @pytest.fixture
    def site(self, windows: Windows) -> Iterator[FileServer]:
        windows.run("parley", "publish", "мой курс", OWN_FILES / "*.md", OWN_FILES / "tally.py")
        server = FileServer(windows.home / "мой курс")
        yield server
        server.stop()
        assert not server.missing

    def test_stages_a_tour_and_the_editor_run(self, page: Page):
        for path in ("raft/", "tally/", "learn/week-1/1/"):
            page.goto(path)
            expect(page.locator(".dg-node").first).to_be_attached(**SLOW)
        run_the_editor(page)


@pytest.mark.parametrize("how", ["Ctrl+C", "kill"])
def test_a_stop_during_a_search_leaves_no_process(windows: Windows, how: str):
    with (
        windows.serving() as server,
        connect(server.url.replace("http", "ws") + "ws/lab/", open_timeout=START_S) as lab,
    ):
        urlopen(server.url + "bully/run.svg?seed=7", timeout=START_S).close()
        lab.send(json.dumps({"id": "a", "find": {"scenario": "raft/", "seconds": 30}}))
        wait_for(lambda: "progress" in lab.recv(START_S), "the search", START_S)
        assert "lab.child" in server.processes() and "render_pool.child" in server.processes()
        assert server.stop(how) == {"Ctrl+C": 0, "kill": 1}[how]
