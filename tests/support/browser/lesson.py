"""A class in browsers: its host, the projector and phones, each with a profile of its own."""

import re
from collections.abc import Callable
from dataclasses import dataclass, field

from playwright.sync_api import Locator, Page, WebSocket, expect

from tests.support.browser.profiles import Person
from tests.support.browser.share import press_start_class
from tests.support.browser.stage import Stage

RUN = "byzantine-generals/?n=4&m=1&order=attack&seed=1"
PHONE = {"width": 390, "height": 844}
LAPTOP = {"width": 1366, "height": 768}
STILL = {"reduced_motion": "reduce"}
Profile = Callable[..., Person]


@dataclass
class Class:
    """The host's stage, and the ways for others to come in."""

    profile: Profile
    host: Stage
    code: str
    frames: dict[Page, list[str]] = field(default_factory=dict)

    def page(self, **options: object) -> Page:
        """A new person's page; whatever any socket tells it is kept in `frames`."""
        page = self.profile(**options).new_page()
        heard = self.frames[page] = []

        def listen(socket: WebSocket) -> None:
            socket.on("framereceived", lambda text: heard.append(str(text)))

        page.on("websocket", listen)
        return page

    def phone(self, *, types_code: bool = False, **options: object) -> Stage:
        """A pupil who opens the link of the QR code, or types the code as one hears it."""
        stage = Stage(self.page(viewport=PHONE, has_touch=True, **options))
        stage.page.goto("/join/" if types_code else f"/j/{self.code}")
        if types_code:
            typed = f" {self.code[:4]}-{self.code[4:]}".lower()
            stage.page.get_by_label("Code of the class").fill(typed)
            stage.page.get_by_role("button", name="Join").click()
        expect(stage.page).to_have_url(re.compile(f"/j/{self.code}$"))
        expect(words(stage)).to_contain_text(re.compile("You follow the teacher|begins soon"))
        return arrived(stage)

    def screen(self, **options: object) -> Stage:
        if self.host.page.locator("#lobby").is_visible():
            link = self.host.page.locator("#lobby-screen").get_attribute("href") or ""
        else:
            link = self.host.page.locator("#room-screen").get_attribute("href") or ""
        stage = Stage(self.page(**options))
        stage.page.goto(link)
        expect(words(stage)).to_contain_text("follows the teacher")
        return arrived(stage)

    def desk(self) -> Locator:
        self.host.page.locator('[data-key="desk"]').click()
        desk = self.host.page.locator("#room-desk")
        expect(desk).to_be_visible()
        return desk


def begin(profile: Profile, run: str = RUN, count: int = 9, **options: object) -> Class:
    """A room opened from a run at this event, whose host shows the future."""
    size = {"width": 1280, "height": 800}
    host = Stage(profile(viewport=size, **options).new_page()).open(f"/{run}#e={count}")
    start_class(host.page)
    expect(words(host)).to_have_text("nobody has joined yet")
    code = host.page.url.split("/")[-2]
    host.page.keyboard.press("s")
    return Class(profile, host.settle(), code)


def open_lobby(page: Page) -> Locator:
    press_start_class(page)
    expect(page).to_have_url(re.compile(r"/room/[0-9A-Z]{8}/host$"))  # its secret is put away
    expect(page.locator("#lobby")).to_be_visible()
    return page.locator("#lobby")


def start_class(page: Page) -> None:
    """Open a room with the page's run, and leave its lobby."""
    lobby = open_lobby(page)
    lobby.get_by_role("button", name="Begin").click()
    expect(lobby).to_be_hidden()


def start_free_play(page: Page, protocol: str, origin: str = "") -> str:
    """Open a room from the page Teach, and leave its lobby; the room's code."""
    page.goto(f"{origin}/teach/")
    page.get_by_label("Protocol", exact=True).select_option(label=protocol)
    page.get_by_role("button", name="Start the demonstration").click()
    page.locator("#lobby").get_by_role("button", name="Begin").click()
    expect(page.locator("#lobby")).to_be_hidden()
    return page.url.split("/")[-2]


def play_on(stage: Stage) -> None:
    """Wait until the playhead has passed all events that the page has now."""
    known = int(stage.scrubber.get_attribute("max") or 0)
    stage.until(lambda: int(stage.scrubber.input_value()) > known)


def arrived(stage: Stage) -> Stage:
    """All of the run is here, or as much of it as the host lets anybody see."""
    if not re.search("who hides|begins soon", words(stage).inner_text()):
        return stage.settle()
    stage.until(stage.traces)
    expect(stage.page.locator("#loading")).to_be_hidden()
    return stage


def words(stage: Stage) -> Locator:
    return stage.page.locator("#room-say")


def at(stage: Stage, count: int) -> None:
    expect(stage.scrubber).to_have_value(str(count))


def confirmation(page: Page) -> Locator:
    """What is asked before something that cannot be undone."""
    return page.get_by_role("alertdialog")


def confirm(page: Page, action: str) -> None:
    """Press the button that does it."""
    confirmation(page).get_by_role("button", name=re.compile(f"^{action}")).click()


def cohost_path(lesson: Class) -> str:
    """The address that “Copy a co-teacher's link” gives, without the server's name."""
    page = lesson.host.page
    lesson.desk().locator("#room-cohost").click()
    secret = page.wait_for_function("JSON.parse(localStorage['parley.rooms'])[0].cohost")
    page.keyboard.press("Escape")
    return f"/room/{lesson.code}/host#k={secret.json_value()}"
