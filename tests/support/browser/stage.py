"""The stage as a person meets it: by what stands on it, and by what came over its socket."""

import json
import re
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cache
from typing import Any
from urllib.parse import unquote, urlsplit

from playwright.sync_api import Locator, Page, WebSocket, expect

from playground.runs.wire.frames import Down, trace_frame, write
from protocols import Run, parse
from protocols.frontends.stage import RunStream, StartedRun
from tests.support.chromium import PATIENCE_MS
from tests.support.published import SUB_PATH

LONGEST_S = PATIENCE_MS // 1_000
LONGEST_RUN_S = 60  # the account of a run with many faults needs many replays
FIRST_PAUSE_MS, PAUSE_MAX_MS = 10, 50
"""between two looks at the page; each look costs CPU time in four processes"""


@cache
def promised(text: str) -> Run:
    """The run that the link stands for, simulated here."""
    run = Run(parse(text))
    run.finish()
    return run


def situation_of(text: str, count: int | None = None) -> dict[str, Any]:
    """The situation after so many events of the run, or at its end."""
    run = promised(text)
    return run.situation_at(len(run.events[:count]) - 1)


def _with_numbers(sentence: dict[str, Any], plain_key: str) -> str:
    """The page names a fault by its number, if it has one."""
    return "".join(map(str, sentence.get("parts") or [sentence.get(plain_key, "")]))


def large_sentence(situation: dict[str, Any]) -> str:
    causes = _with_numbers(situation.get("causes", {}), "text")
    return f"{situation['word']}: {situation['text']} {causes}".removeprefix(": ").strip()


def is_last_frame(trace: dict[str, Any]) -> bool:
    return bool(trace["done"] and not trace.get("explaining"))


def _frames(text: str, is_enough: Callable[[dict[str, Any]], bool]) -> list[dict[str, Any]]:
    stream = RunStream(1, lambda: StartedRun(promised(text), 0), None)
    frames = []
    while not (frames and is_enough(frames[-1])):
        if frame := stream.turn(1_000):
            frames.append(json.loads(write(Down(trace=trace_frame(frame))))["trace"])
    return frames


def frame_of(text: str) -> dict[str, Any]:
    """All events of the run as one frame of the wire. A diagram needs no account."""
    frames = _frames(text, lambda frame: frame["done"])
    events = [event for frame in frames for event in frame["events"]]
    return frames[0] | {"events": events, "done": True, "explaining": False}


def account_of(text: str, count: int | None = None) -> dict[str, Any]:
    """The title and the lines that Python sends for so many events of the run, or for its end."""
    events, title, lines = promised(text).events[:count], "", []
    for frame in _frames(text, is_last_frame):
        for change in frame.get("account", {}).get("changes", []):
            if change["tick"] <= events[-1].at:
                title, lines = change["title"], lines[: change["keep"]] + change["lines"]
    return {"title": title, "lines": [line for line in lines if line["seq"] < len(events)]}


def line_texts(account: dict[str, Any]) -> list[str]:
    """The text content of each line on the page."""
    return [
        f"{line['number'] or ''}{line['word']}{line['word'] and (': ' if line['text'] else '.')}"
        f"{line['text']}{_with_numbers(line, 'detail')}"
        for line in account["lines"]
    ]


def choose(page: Page, item: str) -> None:
    """Opens the menu that contains this item, and clicks the item."""
    found = page.locator(f".drop-menu {item}")
    if not found.is_visible():
        menu = found.evaluate("item => item.closest('.drop-menu').id")
        button = page.locator(f"[data-menu={menu}]")
        if button.is_visible():
            button.click()
        else:
            choose(page, f"[data-opens={menu}]")
    found.click()


def open_about(page: Page) -> None:
    """A narrow window has “About” in a menu."""
    if page.locator("#about-open").is_visible():
        page.locator("#about-open").click()
    else:
        choose(page, "[data-dialog=about]")


def unfold(page: Page, fold: str) -> None:
    """Opens one of the rows at the foot of the side panel."""
    if not page.locator("#side-panel").is_visible():
        page.locator("#sheet-open").click()
    if page.locator(fold).get_attribute("open") is None:
        page.locator(f"{fold} > summary").click()


def open_search(page: Page) -> None:
    """Opens “Find a counterexample”."""
    if page.locator("#tab-counterexample").is_visible():
        page.locator("#tab-counterexample").click()
        return
    if page.locator("#tab-why").is_visible():
        page.locator("#tab-why").click()
    unfold(page, "#properties-fold")
    page.locator("[data-tab=tab-counterexample]").click()


@dataclass
class Stage:
    page: Page
    frames: list[dict[str, Any]] = field(default_factory=list)
    socket: WebSocket | None = None

    def __post_init__(self) -> None:
        self.page.on("websocket", self._follow)

    def _follow(self, socket: WebSocket) -> None:
        """Only the stage's own socket: another beside it brings a run to compare with."""
        if self.socket is None or self.socket.is_closed():
            self.socket = socket
            socket.on("framereceived", lambda data: self._hear(socket, data))

    def _hear(self, socket: WebSocket, data: str | bytes) -> None:
        if socket is self.socket:  # the page before a reload may still get its account
            self.frames.append(json.loads(data))

    # --- What was heard and what is seen

    def open(self, link: str) -> Stage:
        self.frames.clear()
        self.socket = None
        self.page.goto(link)
        self.settle()
        # In a narrow window, a link with faults or notes first shows their list.
        if self.page.locator('body[data-watch="list"]').count():
            self.page.locator("#watch-card").wait_for()
            self.page.keyboard.press("Escape")
        return self

    def settle(self) -> Stage:
        """All that was asked for has come, and is on the page."""

        def has_arrived() -> bool:
            # After a fault a live run plays on, so its length may still grow.
            shown = self.scrubber.get_attribute("max")
            is_whole = is_last_frame(self.last())
            return is_whole and shown == str(len(promised(self.text()).events))

        self.until(
            lambda: self.traces() and is_last_frame(self.last()) and has_arrived(), LONGEST_RUN_S
        )
        expect(self.page.locator("#why-panel[aria-busy]")).to_have_count(0)
        return self

    def until(self, true: Callable[[], Any], longest_s: float = LONGEST_S) -> None:
        """Lets the page go on until it is true: frames are heard only meanwhile."""
        end, pause_ms = time.monotonic() + longest_s, FIRST_PAUSE_MS
        while not true():
            assert time.monotonic() < end, "it never came true"
            self.page.wait_for_timeout(pause_ms)
            pause_ms = min(pause_ms + FIRST_PAUSE_MS, PAUSE_MAX_MS)

    def traces(self) -> list[dict[str, Any]]:
        return [frame["trace"] for frame in self.frames if "trace" in frame]

    def runs(self) -> dict[str, dict[str, Any]]:
        """The last trace of each run that was heard, with its report, by its canonical text."""
        text, found = "", {}
        for trace in self.traces():
            text = trace.get("header", {}).get("text", text)
            report = trace.get("report") or found.get(text, {}).get("report")
            found[text] = trace | {"report": report} if trace["done"] else trace
        return found

    def last(self) -> dict[str, Any]:
        """With the report, which the frames of the account do not repeat."""
        *_, last = traces = self.traces()
        reports = [one["report"] for one in traces if "report" in one]
        return last | {"report": reports[-1]} if last["done"] and reports else last

    def revision(self) -> int:
        return self.last()["revision"]

    def text(self) -> str:
        """The canonical text of the run on the stage, by the server's last word."""
        headers = [trace["header"] for trace in self.traces() if "header" in trace]
        text, until = headers[-1]["text"], self.last().get("until")
        return re.sub(r"&until=\d+", f"&until={until}", text) if until else text

    def changes(self) -> list[str]:
        return sorted(part[3:] for part in self.text().split("&") if part.startswith("do="))

    def digest(self) -> str:
        return self.settle().last()["digest"]

    def after(self, act: Callable[[], Any]) -> Stage:
        """Does it, and waits for the run that comes of it."""
        heard = len(self.traces())
        until = self.last().get("until") if heard else None

        def is_news(trace: dict[str, Any]) -> bool:
            return bool("header" in trace or trace["events"] or trace.get("until") != until)

        act()
        # The account of the run before may still arrive.
        self.until(lambda: any(map(is_news, self.traces()[heard:])))
        return self.settle()

    def at(self) -> int:
        """How many events lie before the playhead."""
        return int(self.scrubber.input_value())

    def verdicts(self) -> dict[str, str]:
        """Each property's name, and whether it holds."""
        names = self.page.locator(".property .property-name").all_text_contents()
        words = self.page.locator(".property .verdict").all_text_contents()
        return dict(zip(names, words, strict=True))

    # --- What can be taken hold of

    @property
    def scrubber(self) -> Locator:
        return self.page.locator("#scrubber")

    @property
    def menu(self) -> Locator:
        return self.page.locator("#actions")

    def head(self, node: str) -> Locator:
        return self.page.locator(f'.dg-node[data-id="{node}"]')

    def switch(self, node: str) -> Locator:
        """The traitor switch in its head."""
        return self.page.locator(f'#diagram .node-switch[data-node="{node}"]')

    def gap(self, left: str) -> Locator:
        """Partitions or heals to the right of a node. It shows only on pointing or focus."""
        return self.page.locator(f'.dg-part[data-left="{left}"]')

    def arrow(self, name: str) -> Locator:
        return self.page.locator(f'.dg-arrow[data-name="{name}"]')

    def ghosts(self) -> Locator:
        return self.page.locator(".dg-ghost")

    def action(self, name: str) -> Locator:
        return self.menu.locator(f'[data-action~="{name}"]')

    def card(self, name: str) -> Locator:
        unfold(self.page, "#properties-fold")
        return self.page.locator(".property.broken").filter(has_text=name)

    def rows(self) -> Locator:
        """The rows of “Faults” that hold interventions. A repair is in its fault's row."""
        return self.page.locator("#account [data-changes]")

    def listed(self) -> list[str]:
        """The interventions in those rows."""
        return self.rows().evaluate_all(
            "rows => [...new Set(rows.flatMap(row => row.dataset.changes.split(' ')))]"
        )

    def row(self, intervention: str) -> Locator:
        return self.page.locator(f'#account [data-changes~="{intervention}"]')

    def remove(self, intervention: str) -> Stage:
        """Clicks its × in the list."""
        if self.page.locator(f'#other-changes [data-changes="{intervention}"]').count():
            choose(self.page, "#changes-open")
        return self.after(self.row(intervention).get_by_role("button", name="Remove").click)

    def grasp(self, name: str, share: float = 0.5) -> None:
        """Clicks the arrow of a message, so far along its way."""
        line = self.arrow(name).locator(".dg-line")
        x, y = line.evaluate(
            """(line, share) => {
                line.scrollIntoView({ block: "center", inline: "center", behavior: "instant" });
                const at = line.getPointAtLength(line.getTotalLength() * share);
                const seen = at.matrixTransform(line.getScreenCTM());
                return [seen.x, seen.y];
            }""",
            share,
        )
        self.page.mouse.click(x, y)
        expect(self.menu).to_be_visible()

    def seize(self, node: str) -> None:
        self.head(node).click()
        expect(self.page.locator("#selected")).to_be_visible()
        if (more := self.page.locator("#node-buttons [data-key=more]")).is_visible():
            more.click()
        expect(self.menu).to_be_visible()

    def seek(self, count: int) -> None:
        """Puts the playhead after so many events, as the slider's own drag does."""
        self.scrubber.fill(str(count))
        expect(self.scrubber).to_have_value(str(count))

    def place(self) -> tuple[str, str]:
        """The address: the scenario and the fragment."""
        parts = urlsplit(self.page.url)
        path = parts.path.removeprefix(SUB_PATH).lstrip("/")
        return f"{path}?{unquote(parts.query)}", parts.fragment
