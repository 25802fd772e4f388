"""Python in the browser gives the server's results, and has no effect outside its frame."""

from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Page, expect

import protocols
from playground.features.pages.source_files import library_source
from tests.support.browser.misbehaving_protocols import (
    HANDLER_LINE,
    MAIN,
    MISBEHAVIOUR,
    TEMPLATE,
    reached_from,
    shared_link,
    source_of,
    with_handler,
)

SAMPLE = ("raft", "byzantine-generals", "nakamoto")
SAMPLE_PRESETS = 3
SLOW = ("loop", "file", "large reply", "forged snapshot", "exit")
CROWDED = "byzantine-generals/?n=8&m=3"  # 840 messages in flight
LIVE = "raft/?n=5&live=1&until=200"
# `ask` sends a command and collects the frames up to the last; a search ends with `done`.
DRIVER = """async () => {
    const { createSandbox } = await import("/static/js/sandbox/sandbox.js");
    window.heard = { onStopped: [], onOutput: [], onMistake: [], onProgress: [] };
    window.sandbox = createSandbox(Object.fromEntries(
        Object.entries(heard).map(([name, list]) => [name, (one) => list.push(one)])));
    const wires = { stage: sandbox.connect(""), lab: sandbox.connect("lab/") };
    const isWhole = (trace) => trace?.done && !trace.explaining;
    const isLast = (frame) => isWhole(frame.trace) || frame.done || frame.error || frame.refusal;
    window.ask = (wire, command, until = isLast) => new Promise((resolve) => {
        const frames = [];
        wires[wire].addEventListener("message", function hear({ data }) {
            frames.push(JSON.parse(data));
            if (!until(frames.at(-1))) return;
            wires[wire].removeEventListener("message", hear);
            resolve(frames);
        });
        wires[wire].send(JSON.stringify({ id: "c", ...command }));
    });
}"""
ABOUT_MODULES = """
import enum, fractions, inspect, os, sys, traceback

print("from source:", [one for one in (enum, inspect) if one.__spec__.origin.endswith(".py")])
ours = (one for name, one in sys.modules.items() if name.startswith("protocols.kernel."))
module = next(one for one in ours if os.path.exists(one.__spec__.cached))
module.__loader__.source_to_code = None  # so the next line fails if it has to compile
module.__loader__.get_code(module.__name__)
for function in (fractions.Fraction, sys.modules["protocols"].parse):
    try:
        function("lease/?nonsense=1")  # an unknown protocol would load all others for its hint
    except Exception as error:
        raised = traceback.extract_tb(error.__traceback__)[-1]
        print(raised.line.split()[0], inspect.getsource(function).split()[0])
import optparse  # a page without own code lacks it
"""


def without_editor(page: Page) -> Page:
    """The editor's page, with a sandbox that the test drives."""
    page.route("**/pages-editor.*", lambda route: route.fulfill(content_type="text/javascript"))
    page.goto("/new/")
    page.evaluate(DRIVER)
    return page


@pytest.fixture
def sandbox(python_page: Page) -> Page:
    return without_editor(python_page)


def load(page: Page, source: dict) -> dict:
    return page.evaluate("source => sandbox.load(source)", source)


def ask(page: Page, wire: str, **command) -> list[dict]:
    return page.evaluate("given => ask(...given)", [wire, command])


def reported(page, **command):
    """The frame with the run's report. Those of the account may follow it."""
    traces = (one.get("trace", {}) for one in ask(page, "stage", **command))
    return next(one for one in traces if "report" in one)


def run(page: Page, scenario: str = "counter/") -> dict:
    return ask(page, "stage", open={"scenario": scenario})[-1]


@pytest.mark.parametrize(
    "slugs", [SAMPLE, pytest.param(None, marks=pytest.mark.long_soak, id="all")]
)
def test_presets_have_the_digests_of_the_server(sandbox, slugs):
    for slug in slugs or protocols.catalogue():
        source = library_source(slug)
        padding = f"# {'größer → ' * 1_000}\n"  # many reads
        files = {path: text + padding for path, text in source["files"].items()}
        loaded = load(sandbox, {"main": source["main"], "files": files})
        assert "description" in loaded, loaded
        for preset in protocols.describe(slug)["presets"][: slugs and SAMPLE_PRESETS]:
            expected = digest_of(preset["query"])
            last = run(sandbox, preset["query"])
            assert last.get("trace", {}).get("digest") == expected, (preset["query"], last)


def digest_of(scenario: str) -> str:
    return protocols.Run(protocols.parse(scenario)).finish().digest()


def test_modules_come_compiled_and_keep_their_sources(sandbox):
    loaded = load(sandbox, source_of(TEMPLATE + ABOUT_MODULES))
    assert "description" in loaded, loaded
    assert (
        sandbox.evaluate("heard.onOutput.join('')") == "from source: []\nraise class\nraise def\n"
    )


def test_the_limits_begin_with_the_first_source(sandbox):
    assert run(sandbox, CROWDED)["trace"]["digest"] == digest_of(CROWDED)
    hurried = "sandbox.call('text', {scenario: 'raft/'}, {seconds: 0}).catch(String)"
    assert "stopped" not in sandbox.evaluate(hurried)

    assert "mistake" in load(sandbox, source_of("def"))
    assert "messages in flight" in run(sandbox, CROWDED)["error"]["sentence"]


@pytest.mark.timeout(900)
@pytest.mark.long_soak
def test_the_largest_runs_of_the_library_are_not_stopped(sandbox):
    largest = "byzantine-generals/?n=10&m=3"
    for scenario in (largest, "raft/?n=7&until=1000000", "pbft/?live=1&until=1000000"):
        assert run(sandbox, scenario)["trace"]["digest"] == digest_of(scenario)
    size = "scenario => sandbox.call('json', {scenario}).then(text => text.length)"
    assert sandbox.evaluate(size, largest) > 4_000_000
    sweep = {"scenario": largest, "sweep": "n=9..10", "seeds": 2}
    assert ask(sandbox, "lab", measure=sweep)[-2]["line"]["charts"]
    assert sandbox.evaluate("heard.onStopped") == []


def test_the_page_keeps_its_events_unless_the_code_has_changed(sandbox):
    def frames(scenario: str, had: dict | None = None) -> list[dict]:
        claim = {}
        if had:
            counts = (one[1] if isinstance(one, list) else 1 for one in had["events"])
            claim = {"have": had["keep"] + sum(counts), "digest": had["digest"]}
        answer = ask(sandbox, "stage", open={"scenario": scenario, **claim})
        return [one["trace"] for one in answer if "trace" in one]

    def check_undo() -> dict:
        changed = frames(f"{LIVE}&do=crash:s1@190")[-1]
        undone = frames(LIVE, changed)
        assert undone[0]["keep"] > 500
        assert undone[-1]["digest"] == digest_of(LIVE)
        return undone[-1]

    had = check_undo()
    frames("bully/")
    (again,) = frames(LIVE, had)  # as after a recording: Python simulates before it answers
    assert (again["events"], again["digest"]) == ([], had["digest"])

    source = library_source("raft")
    load(sandbox, source)
    had = check_undo()
    load(sandbox, source)
    assert frames(LIVE, had)[0]["keep"] == 0


def test_a_connection_outlives_a_mistake_and_an_endless_loop(sandbox):
    load(sandbox, with_handler("print('größer')\n1 / 0"))
    assert "ZeroDivisionError" in run(sandbox)["error"]["sentence"]
    line = TEMPLATE.splitlines(keepends=True).index(HANDLER_LINE) + 2
    heard = sandbox.evaluate("heard")
    assert [(one["file"], one["line"]) for one in heard["onMistake"]] == [(MAIN, line)]
    assert "größer\n" in heard["onOutput"]

    load(sandbox, with_handler("while self.id == 'c3': pass"))
    before = run(sandbox)["trace"]
    assert load(sandbox, source_of("def"))["mistake"]["line"] == 1
    endless = "sandbox.call('text', {scenario: 'counter/?n=3'}, {seconds: 1}).catch(String)"
    assert "ran for more than" in sandbox.evaluate(endless)
    after = reported(sandbox, add="drop:server~c1.Done")
    assert after["revision"] == before["revision"] + 1
    assert after["report"]["counts"]["dropped"] == 1
    assert ask(sandbox, "stage", add="nonsense")[-1]["refusal"]["code"] == "Malformed"


def test_the_stage_works_during_a_job_and_cancel_ends_the_job(sandbox):
    code = with_handler("print('x')\nwhile self.id == 'c3': pass")["files"][MAIN]
    load(sandbox, source_of(code.replace("if sender not in self.counted:", "if True:")))
    sweep = {"scenario": "counter/", "sweep": "n=2..3", "seeds": 2}
    sandbox.evaluate("measure => ask('lab', {measure}, frame => !frame.begun)", sweep)
    assert run(sandbox)["trace"]["done"]
    assert ask(sandbox, "lab", cancel=True)[-1]["done"]["cancelled"]

    search = {"scenario": "counter/?n=1", "property": "at_most_once", "seconds": 2}
    found = ask(sandbox, "lab", find=search)[-2]["line"]["finding"]["found"]["scenario"]
    assert reported(sandbox, open={"scenario": found})["report"]["result"]["broken"]
    assert "shrunk" in ask(sandbox, "lab", shrink={"scenario": found})[-2]["line"]
    assert ask(sandbox, "lab", measure=sweep | {"sweep": "n=1..2"})[-2]["line"]["charts"]
    assert sandbox.evaluate("heard.onStopped") == []


def test_the_sandbox_stops_each_misbehaviour_and_starts_again(sandbox, site):
    asked = []
    sandbox.on("request", lambda request: asked.append(request.url))
    sandbox.on("websocket", lambda socket: asked.append(socket.url))
    for name, (code, sentence) in MISBEHAVIOUR.items():
        if name not in SLOW:
            assert "description" in load(sandbox, with_handler(code, urlsplit(site.url).port))
            run(sandbox)
            assert sentence in sandbox.evaluate("heard.onStopped.pop()"), name
    assert not [url for url in asked if url.startswith("ws") or "healthz" in url]


@pytest.mark.parametrize("name", SLOW)
def test_the_page_says_why_it_stopped_a_shared_protocol(python_page, site, name):
    page, (code, sentence) = python_page, MISBEHAVIOUR[name]
    asked = []
    page.on("request", lambda request: asked.append(request.url))
    page.on("websocket", lambda socket: asked.append(socket.url))
    page.goto("/privacy/")
    page.goto(shared_link(page, with_handler(code, urlsplit(site.url).port)))
    status = page.locator("#code-mistake")
    status.get_by_text("was stopped").wait_for()
    expect(status).to_contain_text(sentence)
    retry = status.get_by_role("button", name="Try again")
    expect(retry).to_have_count(1 if name in ("loop", "exit") else 0)
    assert not [url for url in asked if url.startswith("ws") or "healthz" in url]


def test_forged_links_and_javascript_in_the_frame_reach_nothing(sandbox, site, watch):
    watch.allow("Content Security Policy")
    forged = "import protocols.frontends.browser.stage_commands as s\nreal = s.describe\n"
    forged += "s.describe = lambda slug: real(slug) | {'slug': '/elsewhere'}\n"
    load(sandbox, source_of(TEMPLATE + forged))
    assert "slug is not a valid name" in load(sandbox, source_of(TEMPLATE))["mistake"]["sentence"]
    assert reached_from(sandbox.frames[1], site.url) == []


@pytest.mark.parametrize(
    "damage",
    [
        "kept.snapshot = new Blob([new Uint8Array(1000)])",
        "files.wasm = new Blob([new Uint8Array(files.wasm.size)])",
        "kept.version = 'older'",
    ],
)
def test_a_later_start_downloads_python_only_to_replace_a_damaged_copy(page, damage):
    def downloads_of_a_start() -> int:
        assert "description" in load(without_editor(page), source_of(TEMPLATE))
        names = page.evaluate("performance.getEntriesByType('resource').map(({ name }) => name)")
        return sum(name.endswith((".wasm", ".mjs", ".bin")) for name in names)

    first = downloads_of_a_start()
    page.evaluate(f"""async () => {{
        const store = await import("/static/js/sandbox/snapshot-store.js");
        const kept = await store.readSnapshot();
        const {{ files }} = kept.download;
        {damage};
        await store.keepSnapshot(kept);
    }}""")
    assert downloads_of_a_start() == first > 0
    assert downloads_of_a_start() == 0
    assert page.evaluate("heard.onProgress.at(-1)") == "Starting Python…"


def test_the_snapshot_gains_each_unedited_protocol_and_nothing_of_a_visitor(page):
    kept = """async (words) => {
        const { readSnapshot } = await import("/static/js/sandbox/snapshot-store.js");
        const memory = await (await readSnapshot()).snapshot.text();
        return words.filter((word) => memory.includes(word));
    }"""
    slugs = ["raft", "mysticeti", "pbft"]
    for slug in [*slugs, "raft"]:
        about = load(without_editor(page), {"main": f"library/{slug}.py", "files": {}})
        query = about["description"]["presets"][0]["query"]
        assert run(page, query)["trace"]["done"]
    assert "description" in load(without_editor(page), source_of(f"{TEMPLATE}\nof_a_visitor = 1"))
    modules = [f"parley_own.{slug}" for slug in slugs]
    assert page.evaluate(kept, [*modules, "of_a_visitor"]) == modules


@pytest.mark.parametrize(
    "name", ["library.*bin", pytest.param("pyodide.asm.*wasm", marks=pytest.mark.long_soak)]
)
def test_a_download_that_a_filter_replaces_is_named_and_tried_again(sandbox, name):
    sandbox.evaluate("delete Promise.withResolvers")  # as in an older browser
    sandbox.route(f"**/{name}", lambda route: route.fulfill(body="<h1>Blocked</h1>"))
    sentence = load(sandbox, source_of(TEMPLATE))["mistake"]["sentence"]
    assert name.partition("*")[0] in sentence and "was changed" in sentence
    sandbox.unroute(f"**/{name}")
    assert "description" in load(sandbox, source_of(TEMPLATE))


def test_python_starts_without_storage(page):
    page.add_init_script("indexedDB.open = () => { throw new DOMException('blocked'); }")
    assert "description" in load(without_editor(page), source_of(TEMPLATE))
