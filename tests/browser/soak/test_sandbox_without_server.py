"""In a saved page and in a published folder, a visitor's code stays in its sandbox, text stays
text, and Python either starts or says why it cannot."""

import gzip
import shutil
from collections.abc import Iterator
from html import escape
from pathlib import Path
from urllib.parse import quote

import pytest
from playwright.sync_api import Frame, Page, expect

from tests.support.browser.misbehaving_protocols import (
    MAIN,
    MISBEHAVIOUR,
    reached_from,
    with_handler,
)
from tests.support.chromium import PYTHON_START_MS
from tests.support.own_file.source_links import source_fragment
from tests.support.published import OWN_FILES, FileServer, Handler
from tests.support.published_files.tally import MARKUP
from tests.support.saved_pages import exported

RAFT = "raft/?n=3&live=1"
VISIBLE_MARKUP = MARKUP.partition("\u2028")[0]
INLINE = "default-src 'none'; img-src data:; font-src data:; style-src 'unsafe-inline'; "
INLINE += "script-src 'unsafe-inline'"


def long_soak(*values):
    return pytest.param(*values, marks=pytest.mark.long_soak)


class WithHeaders(Handler):
    def end_headers(self) -> None:
        for name, value in self.server.headers_for(self.path).items():
            self.send_header(name, value)
        super().end_headers()

    def guess_type(self, path: str) -> str:
        return "text/html" if path.endswith(".bin") else super().guess_type(path)


@pytest.fixture
def host(tmp_path: Path, watch) -> Iterator[FileServer]:
    """Serves `tmp_path`, with the headers of `headers_for(path)`, and Python as HTML."""
    server = FileServer(tmp_path, handler=WithHeaders)
    server.headers_for = lambda _: {}
    watch.origins.add(f"127.0.0.1:{server.server_port}")
    yield server
    server.stop()


@pytest.fixture
def reader(browser, watch) -> Iterator[Page]:
    """A new profile that knows no server."""
    with browser.new_context() as context:
        context.set_default_timeout(PYTHON_START_MS)
        context.on("page", watch.follow)
        yield context.new_page()


@pytest.fixture(scope="module")
def with_python(tmp_path_factory) -> Path:
    return exported(tmp_path_factory.mktemp("saved") / "run.html", RAFT, "--changes")


def crash_a_node(page: Page | Frame) -> None:
    page.locator("#diagram .node-control", has_text="Crash").first.click()


def wait_for_the_crash(page: Page | Frame) -> None:
    page.locator(".dg-node", has_text="down").wait_for()


def sandbox_frame(page: Page) -> Frame:
    return page.wait_for_selector("iframe[title=Sandbox]", state="attached").content_frame()


@pytest.mark.parametrize(
    "name", ["fetch", long_soak("storage"), long_soak("socket"), long_soak("memory")]
)
def test_a_saved_protocol_reaches_nothing(reader, host, tmp_path, watch, name):
    watch.allow("Content Security Policy")
    code, sentence = MISBEHAVIOUR[name]
    only_for_readers = f"import sys\nif sys.platform == 'emscripten': exec({code!r})"
    protocol = tmp_path / "counter.py"
    protocol.write_text(with_handler(only_for_readers, host.server_port)["files"][MAIN])
    reader.goto(exported(tmp_path / "run.html", protocol, "--changes").as_uri() + "#e=2")
    crash_a_node(reader)
    reader.get_by_text(sentence).first.wait_for()
    expect(reader.get_by_text("code has a problem")).to_be_visible()
    assert reached_from(sandbox_frame(reader), host.url) == []
    assert host.asked == []
    # Any other file on the disk could write to such a database.
    assert reader.evaluate("indexedDB.databases()") == []


@pytest.mark.parametrize(
    "name", ["fetch", long_soak("storage"), long_soak("socket"), long_soak("memory")]
)
def test_a_protocol_in_a_link_to_the_folder_reaches_nothing(folder_page, folder, watch, name):
    watch.allow("Content Security Policy")
    code, sentence = MISBEHAVIOUR[name]
    folder_page.goto("new/" + source_fragment(with_handler(code, folder.server_port)))
    folder_page.locator("#code-mistake").get_by_text(sentence).wait_for()
    assert reached_from(sandbox_frame(folder_page), folder.url) == []
    assert not [path for path in folder.asked if "healthz" in path or "/ws/" in path]


def test_a_saved_page_tries_a_stopped_run_again(reader, with_python):
    """Python's answer to the first request for the changed run is replaced by that of a crash."""
    reader.add_init_script("""if (window === top) {
        const { postMessage } = MessagePort.prototype;
        let isChanged = false;
        MessagePort.prototype.postMessage = function (message, ...rest) {
            const { name, args } = JSON.parse(message?.request ?? "{}");
            isChanged ||= JSON.stringify(args ?? "").includes("crash:");
            if (name !== "turn" || !isChanged || window.hasCrashed)
                return postMessage.call(this, message, ...rest);
            window.hasCrashed = true;
            this.dispatchEvent(new MessageEvent("message", { data: '{"stopped": "crash"}' }));
        };
    }""")
    reader.goto(with_python.as_uri())
    crash_a_node(reader)
    notice = reader.locator("#fault")
    expect(notice).to_contain_text("Python was stopped", timeout=PYTHON_START_MS)
    expect(notice).not_to_contain_text("a bug in Parley")
    notice.get_by_role("button", name="Try again").click()
    wait_for_the_crash(reader)
    expect(notice).to_be_hidden()


def check_markup_is_text(page: Page, selector: str, text: str = VISIBLE_MARKUP) -> None:
    expect(page.locator(selector).first).to_contain_text(text)
    expect(page.locator("#injected")).to_have_count(0)


def check_head_is_text(page: Page) -> None:
    """The name does not fit, so the head has its first character, and the tooltip all of it."""
    check_markup_is_text(page, ".dg-node", "<")
    assert VISIBLE_MARKUP in page.locator(".dg-node").first.get_attribute("title")


@pytest.mark.parametrize("options", [(), long_soak(("--embed",)), ("--changes",)], ids=str)
def test_markup_stays_text_in_a_saved_page(reader, tmp_path, options):
    link = f"tally-markup/?n=1#e=3&x={VISIBLE_MARKUP}&view={quote(MARKUP)}"
    file = exported(tmp_path / "run.html", OWN_FILES / "tally.py", link, *options)
    reader.goto(f"{file.as_uri()}#theme={quote(MARKUP)}")
    reader.locator(".dg-arrow").first.wait_for(state="attached")
    check_head_is_text(reader)
    assert VISIBLE_MARKUP in reader.title()
    if "--changes" in options:
        crash_a_node(reader)
        wait_for_the_crash(reader)
        check_markup_is_text(reader, "h1")


def test_markup_stays_text_in_the_folder(folder_page):
    page = folder_page
    page.goto(f"./?q={quote(MARKUP)}")
    check_markup_is_text(page, ".found h2")
    check_markup_is_text(page, '.card:has([href*="tally-markup"])')
    for path in ("tally-markup/", "embed/tally-markup/"):
        page.goto(path)
        page.locator(".dg-arrow").first.wait_for(state="attached")
        check_head_is_text(page)
        assert VISIBLE_MARKUP in page.title()
    page.goto("learn/markup/1/")
    page.locator(".dg-arrow").first.wait_for(state="attached")
    check_markup_is_text(page, "body", '</script><a id=injected href="/raft/"><!--<script>')
    expect(page.get_by_text("$& $' \\g<0>")).to_be_visible()
    page.goto(f"raft/?n={quote('<img id=injected>')}#view={quote(MARKUP)}")
    page.get_by_text("n=<img id=injected").wait_for()
    expect(page.locator("#injected")).to_have_count(0)


@pytest.mark.parametrize(
    "end", [long_soak('id="sandbox-frame"'), long_soak('id="python-library"'), None]
)
def test_a_file_that_was_cut_off_plays_and_says_so(reader, with_python, tmp_path, end):
    text = with_python.read_text("utf-8")
    cut = tmp_path / "cut.html"
    cut.write_text(text[: text.rindex(end) + 100 if end else -1000], "utf-8")
    reader.goto(cut.as_uri())
    crash_a_node(reader)
    reader.get_by_text("This file is incomplete").first.wait_for()


@pytest.mark.parametrize(
    "allowed",
    ["'wasm-unsafe-eval'", long_soak("blob:"), long_soak("'wasm-unsafe-eval'; worker-src blob:")],
)
def test_a_hosts_policy_is_named_if_it_forbids_python(reader, with_python, host, watch, allowed):
    watch.allow("Content Security")
    shutil.copy(with_python, host.folder)
    host.headers_for = lambda _: {"Content-Security-Policy": f"{INLINE} {allowed}"}
    reader.goto(host.url + with_python.name)
    crash_a_node(reader)
    reader.get_by_text("The site that shows this page does not allow").first.wait_for()


@pytest.mark.parametrize("attribute", ["src", "srcdoc"])
def test_python_starts_in_a_frame_without_storage(reader, with_python, host, attribute):
    shutil.copy(with_python, host.folder)
    value = with_python.name if attribute == "src" else escape(with_python.read_text("utf-8"))
    frame = f'<iframe sandbox="allow-scripts" {attribute}="{value}" width=1200 height=700></iframe>'
    (host.folder / "index.html").write_text(f'<meta charset="utf-8">{frame}', "utf-8")
    reader.goto(host.url)
    crash_a_node(reader.frames[1])
    wait_for_the_crash(reader.frames[1])


@pytest.mark.parametrize("packs_again", [False, True])
def test_python_starts_on_a_host_that_names_an_encoding(reader, published, host, packs_again):
    shutil.copytree(published, host.folder, dirs_exist_ok=True)
    for file in host.folder.glob("python/*.bin") if packs_again else ():
        file.write_bytes(gzip.compress(file.read_bytes(), 1))
    host.headers_for = lambda path: {"Content-Encoding": "gzip"} if "/python/" in path else {}
    reader.goto(f"{host.url}raft/?n=3&live=1")
    crash_a_node(reader)
    wait_for_the_crash(reader)


def test_a_page_from_before_an_update_asks_for_a_reload(folder_page, watch):
    watch.allow("404")
    folder_page.route("**/python/archive.*", lambda route: route.fulfill(status=404))
    folder_page.goto("raft/?n=3&seed=4711")
    folder_page.get_by_text("reload the page").first.wait_for()
