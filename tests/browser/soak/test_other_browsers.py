"""Journeys in Firefox and in WebKitGTK. `./dev soak --long` installs them, and Selenium."""

import asyncio
import re
import subprocess
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from pathlib import Path
from shutil import which
from urllib.parse import urljoin

import pytest
from playwright.sync_api import expect

import protocols
from tests.support.browser.lesson import PHONE, Profile, begin
from tests.support.browser.misbehaving_protocols import ATTEMPTS
from tests.support.browser.questions import asked, open_desk, press
from tests.support.browser.reach import FIND_OPENERS, LAYERS, OPENERS, UNREACHABLE
from tests.support.library.hour_of_play import MINUTE_TICKS
from tests.support.published import FileServer
from tests.support.relay import LOOPBACK, relay_to
from tests.support.rooms.lecture_run import AHEAD_TICKS, START_TICKS, LectureRun
from tests.support.rooms.light_page import LightPage
from tests.support.rooms.room_client import new_room
from tests.support.saved_pages import exported
from tests.support.serving import Site

pytestmark = [
    pytest.mark.long_soak,
    pytest.mark.timeout(600),
    pytest.mark.filterwarnings("ignore:setting remote_server_addr"),  # within Selenium's WebKitGTK
]

PATIENCE_SECONDS = 30
PYTHON_START_SECONDS = 180
LIVE_RAFT = "raft/?n=3&live=1"
LECTURE_MAX_BYTES = {"join": 150_000, "watch": 825_000 // 6, "reveal": 30_000}
"""on TCP, in the tenth minute of Raft. Uncompressed, watching that minute takes 825 KB"""
# Firefox must talk only to the test's server, whose address needs no DNS.
FIREFOX_PREFERENCES = {
    "network.dns.disabled": True,
    "network.proxy.type": 0,
    "network.captive-portal-service.enabled": False,
    "network.connectivity-service.enabled": False,
    "services.settings.server": "data:,#remote-settings-dummy/v1",
}


@pytest.fixture
def firefox(monkeypatch: pytest.MonkeyPatch) -> Iterator:
    from selenium import webdriver

    monkeypatch.setenv("MOZ_REMOTE_SETTINGS_DEVTOOLS", "1")
    options = webdriver.FirefoxOptions()
    options.binary_location = program("firefox-esr")
    options.add_argument("-headless")
    for name, value in FIREFOX_PREFERENCES.items():
        options.set_preference(name, value)
    with webdriver.Firefox(options, webdriver.FirefoxService(program("geckodriver"))) as driver:
        yield driver


@pytest.fixture
def display(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """WebKitGTK has no headless mode."""
    command = [program("Xvfb"), "-displayfd", "1", "-screen", "0", "1500x1000x24"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        monkeypatch.setenv("DISPLAY", f":{server.stdout.readline().strip()}")
        yield
        server.terminate()


@pytest.fixture
def webkit(display: None) -> Iterator:
    from selenium import webdriver

    options = webdriver.WebKitGTKOptions()
    options.binary_location = str(next(Path("/usr/lib").glob("*/webkit*/MiniBrowser")))
    options.add_argument("--automation")
    service = webdriver.WebKitGTKService(program("WebKitWebDriver"))
    with webdriver.WebKitGTK(options, service) as driver:
        yield driver


def program(name: str) -> str:
    """Without a path, Selenium would download the program."""
    return which(name) or pytest.fail(f"{name} is not on the PATH; ./dev soak --long installs it")


class Visitor:
    """A browser's `driver`, and ways to wait for its page."""

    def __init__(self, driver) -> None:
        self.driver = driver

    def until(self, is_true, problem: str = "", seconds: int = PATIENCE_SECONDS):
        from selenium.common import StaleElementReferenceException
        from selenium.webdriver.support.wait import WebDriverWait

        wait = WebDriverWait(self.driver, seconds, 0.1, [StaleElementReferenceException])
        return wait.until(lambda _: is_true(), problem)

    def find(self, selector: str, text: str = "", seconds: int = PATIENCE_SECONDS):
        def first_match():
            found = self.driver.find_elements("css selector", selector)
            return next((one for one in found if text in one.get_property("textContent")), None)

        return self.until(first_match, f"found no {selector} with “{text}”", seconds)

    def open_raft(self) -> None:
        """The front page lays out its list only when a visitor has scrolled there."""
        self.driver.execute_async_script(
            """const [list, done] = arguments;
            list.scrollIntoView();
            requestAnimationFrame(() => requestAnimationFrame(done));""",
            self.find(".families"),
        )
        self.find(".family a", "Raft").click()

    def tick(self) -> int:
        return int(re.findall(r"\d+", self.find("#place", "ick").get_property("textContent"))[0])


@pytest.fixture(params=["firefox", "webkit"])
def visitor(request: pytest.FixtureRequest) -> Visitor:
    driver = request.getfixturevalue(request.param)
    driver.set_window_size(1400, 900)
    return Visitor(driver)


def test_a_visitor_changes_the_front_pages_run_and_plays_raft(visitor: Visitor, site: Site):
    driver, find = visitor.driver, visitor.find
    driver.get(site.url)
    driver.switch_to.frame(find("#demo iframe"))
    find('.node-switch[data-node="3"]').click()
    find('#open-stage[href*="do=traitor:3"]')
    driver.switch_to.default_content()

    visitor.open_raft()
    button = find('#usual-request[title*="to S"]')
    leader = button.get_property("title").partition("to S")[2][0]
    button.click()
    find("#state-views [role=cell] [role=button]")
    find(f'#diagram .node-control[data-node="s{leader}"]', "Crash").click()
    find(f'#diagram .node-control[data-node="s{leader}"]', "Restart")
    find('#usual-request[title*="to S"]')  # the others have elected a new leader
    assert "do=crash" in driver.current_url
    find("#undo").click()
    visitor.until(lambda: "do=crash" not in driver.current_url)
    assert "do=request" in driver.current_url

    driver.get(f"{site.url}raft/")
    find(".dg-node").click()
    find("#actions button")
    assert find(".term").value_of_css_property("text-decoration-line") == "underline"
    assert find(".dg text").value_of_css_property("-webkit-user-select") == "none"


def test_a_phone_joins_follows_and_votes(visitor: Visitor, site: Site, profile: Profile):
    """The teacher uses Chromium. These browsers keep their windows a little wider than a phone."""
    lesson, find = begin(profile, reduced_motion="reduce"), visitor.find
    visitor.driver.set_window_size(**PHONE)
    visitor.driver.get(f"{site.url}j/{lesson.code}")
    find("#room-say", "You follow the teacher")
    lesson.host.seek(10)
    visitor.until(lambda: find("#scrubber").get_property("value") == "10")
    open_desk(lesson).get_by_role("button", name="What does Lieutenant 1 decide?").first.click()
    find("#question label.choice", "attack").click()
    expect(asked(lesson.host)).to_contain_text("1 of 1")
    press(lesson, "Reveal")
    find("#question", "You were right")


@pytest.mark.parametrize("size", [(360, 640), (390, 844), (844, 390), (820, 1180)], ids=str)
@pytest.mark.parametrize("link", [LIVE_RAFT, "learn/bully/2", "compare/raft/paxos/"])
def test_webkit_reaches_each_control_of_each_menu_sheet_and_dialog(webkit, site: Site, link, size):
    def call(script: str, argument: object):
        return webkit.execute_script(f"return ({script})(arguments[0])", argument)

    def has_layer() -> bool:
        return any(one.is_displayed() for one in webkit.find_elements("css selector", LAYERS))

    def opened(path: list[int]) -> None:
        webkit.get(f"{site.url}healthz")
        webkit.get(f"{site.url}{link}")
        visitor.find(".dg-node")
        # Scripts that load later add openers, which changes their numbers.
        visitor.until(lambda: not webkit.find_elements("css selector", "[aria-busy=true]"))
        openers = webkit.find_elements("css selector", OPENERS)
        for number in path:
            call("(opener) => opener.click()", openers[number])

    visitor = Visitor(webkit)
    webkit.set_window_size(*size)
    opened([])
    assert call("() => innerWidth", None) <= 864, "the window is too wide for sheets"
    paths, seen = [[number] for number, _ in call(FIND_OPENERS, [OPENERS, LAYERS])], set()
    for path in paths:
        opened(path)
        opener = webkit.find_elements("css selector", OPENERS)[path[-1]]
        if link.startswith("learn/") and opener.get_attribute("data-tab"):
            continue  # a tour's panel is no sheet
        visitor.until(has_layer, f"{path} opened nothing")
        visitor.until(lambda: not call(UNREACHABLE, LAYERS), f"{path} has controls out of reach")
        if len(path) == 1 and webkit.find_elements("css selector", ".drop-menu:not([hidden])"):
            inner = {number for number, _ in call(FIND_OPENERS, [OPENERS, LAYERS])} - seen
            paths += [[*path, number] for number in sorted(inner)]
            seen |= inner
    assert paths


async def lecture_bytes(visitor: Visitor, site: Site) -> dict[str, int]:
    """What the phone is sent in each step of LECTURE_MAX_BYTES, with a warm cache."""
    run = LectureRun(protocols.parse(protocols.describe("raft")["free_play"]), minutes=10)
    room = await new_room(site.url, run.opening)
    teacher = LightPage(site.port, code=room["code"], secret=room["host"], screen=True)

    async def cost_of(show: dict, address: str = "") -> int:
        if address:  # an automated WebKit caches only in memory, and only while it stays on a site
            await asyncio.to_thread(visitor.driver.get, urljoin(address, "/healthz"))
        before, count = relay.bytes_to_clients, str(show["playhead"]["count"])
        await teacher.until(partial(teacher.has_all, (await teacher.do(show=show))["revision"]))
        if address:
            await asyncio.to_thread(visitor.driver.get, address)
        await asyncio.to_thread(
            visitor.until, lambda: visitor.find("#scrubber").get_property("value") == count
        )
        return relay.bytes_to_clients - before

    async with relay_to(site.port) as relay, teacher.opened():
        address = f"http://{LOOPBACK}:{relay.port}/j/{room['code']}"
        await teacher.do(future=False)
        await cost_of(run.up_to(START_TICKS), address)
        start, end = run.scenario.until - MINUTE_TICKS, run.scenario.until
        join = await cost_of(run.up_to(start), address)
        ends = range(start + AHEAD_TICKS, end + 1, AHEAD_TICKS)
        watch = sum([await cost_of(run.up_to(until)) for until in ends])
        await cost_of(run.with_held_fault())
        reveal = await cost_of(run.with_fault() | {"playhead": playhead_after(run)})
        assert not await asyncio.to_thread(lambda: visitor.find("#polling-note").is_displayed())
        return {"join": join, "watch": watch, "reveal": reveal}


def playhead_after(run: LectureRun) -> dict:
    """Beyond the hold, so the phone gets there only with the revealed events."""
    return {"count": run.count + 10, "playing": False, "speed": 1}


def test_a_phone_follows_a_long_lecture_with_few_bytes(visitor: Visitor, site: Site):
    """WebKit inflates in the page, and Firefox has the extension."""
    visitor.driver.set_window_size(**PHONE)
    with ThreadPoolExecutor(1) as thread:  # Playwright's event loop may be running in this one
        costs = thread.submit(asyncio.run, lecture_bytes(visitor, site)).result()
    assert all(costs[step] <= most for step, most in LECTURE_MAX_BYTES.items()), costs


def test_a_shared_link_opens_and_plays_on_a_phone(visitor: Visitor, site: Site):
    visitor.driver.set_window_size(**PHONE)
    visitor.driver.get(f"{site.url}{LIVE_RAFT}&until=60&do=crash:s1@20#title=Zebra&e=70")
    visitor.find("#account-title", "Zebra")
    visitor.find(".dg-arrow")
    before = visitor.tick()
    visitor.find("#watch-card button", "Play from the start").click()
    visitor.until(lambda: 0 < visitor.tick() < before)


def crash_and_undo(visitor: Visitor) -> None:
    """The click comes while Python starts. Undo leaves the playhead where it is."""
    control = '#diagram .node-control[data-node="s2"]'
    visitor.until(lambda: visitor.tick() >= 5)
    visitor.find(control, "Crash").click()
    visitor.find(control, "Restart", PYTHON_START_SECONDS)
    before = visitor.tick()
    visitor.find("#undo").click()
    visitor.find(control, "Crash")
    assert visitor.tick() >= before


def check_the_sandbox(visitor: Visitor, server: FileServer) -> None:
    from selenium.common import NoSuchWindowException

    driver = visitor.driver

    def attempts() -> dict | None:
        driver.switch_to.default_content()
        driver.switch_to.frame(visitor.find("iframe[title=Sandbox]"))
        script = f"({ATTEMPTS})(arguments[0]).then(arguments[1])"
        # WebKit's driver loses the frame whenever the playing page rewrites its address.
        with suppress(NoSuchWindowException):
            return {"reached": driver.execute_async_script(script, server.url)}
        return None

    assert visitor.until(attempts, "the driver could not enter the sandbox") == {"reached": []}
    assert not [path for path in server.asked if "healthz" in path or "/ws/" in path]


@pytest.mark.parametrize("options", [(), ("--embed",)], ids=str)
def test_a_recording_plays_from_the_disk(visitor: Visitor, tmp_path: Path, options):
    visitor.driver.get(exported(tmp_path / "run.html", LIVE_RAFT, *options).as_uri())
    visitor.find(".dg-node", "leader")
    visitor.find(".dg-arrow")
    assert not visitor.find("#saved-picture").is_displayed()
    controls = visitor.driver.find_elements("css selector", ".node-control")
    assert not [one for one in controls if one.is_displayed()]


def test_a_file_with_python_takes_a_change(visitor: Visitor, tmp_path: Path):
    visitor.driver.get(exported(tmp_path / "run.html", LIVE_RAFT, "--changes").as_uri())
    crash_and_undo(visitor)
    server = FileServer(tmp_path)
    try:
        check_the_sandbox(visitor, server)
    finally:
        server.stop()


def test_a_folder_under_a_sub_path_takes_a_change(visitor: Visitor, folder: FileServer):
    visitor.driver.get(folder.url)
    visitor.open_raft()
    crash_and_undo(visitor)
    assert visitor.driver.current_url.startswith(f"{folder.url}raft/?")
    check_the_sandbox(visitor, folder)
