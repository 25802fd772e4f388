"""An author's mistakes in a view or in free play: each is named, and the run stays the same."""

import json
import sys

import pytest

import protocols
from tests.playground.test_command import told
from tests.support.library.shown import cells_at
from tests.support.own_file.texts import greetings, line_of

START = "do=request:c:greet:word=hi@1"
FIRST_COUNTS = "[peer.counts[0] for peer in view.each(Peer)]"


def run_of(text, query=""):
    slug = protocols.use_source("a.py", {"a.py": text})
    return protocols.Run(protocols.parse(f"{slug}/?{query}")).finish()


def beside(run, key):
    return [run.beside(n)[key] for n in range(len(run.events)) if key in run.beside(n)]


@pytest.fixture
def command(tmp_path, capsys):
    def perform(text, name, *options):
        (tmp_path / "a.py").write_text(text)
        return told(capsys, name, str(tmp_path / "a.py"), *options)

    return perform


# --- The button


def with_button(result, choices=""):
    return greetings(
        f'@usual_request("greet", "Greet"{choices})\ndef greeter(self, view):\n    return {result}'
    )


@pytest.mark.parametrize(
    "result",
    [
        '[view.get("b", Peer)]', 'view.get("b", Peer)', '["b"]', '{"b", "z"}', '"b"',
        '(one for one in "b")', f'{FIRST_COUNTS} and "b"',
    ],
)  # fmt: skip
def test_the_button_takes_nodes_or_their_ids(result):
    buttons = beside(run_of(with_button(result), "live=1"), "button")
    assert buttons[-1]["title"] == "Greet at B"
    assert buttons[-1]["do"][0] == "request:b:greet:word=hi"
    assert not any("stopped" in one for one in buttons)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("result", "choices", "words"),
    [
        ("None", "", "`None` is no node. Return a list of nodes or of their ids, or a sentence"),
        ("True", "", "`True` is no node"),
        ('["B"]', "", "`'B'` is no node"),
        ('[["a"]]', "", "`['a']` is no node"),
        ("Peer", "", "is no node"),
        ('["z"]', "", "“greet” is no request of Z"),
        ('"a"', ', word="hi"', "`word` must be a tuple of choices from `('hi', 'hello')`"),
        ('"a"', ', word=("bye",)', "not `('bye',)`"),
        ('"a"', ", word=1", "not `1`"),
        ("view.leader", "", "AttributeError in the button `greeter` at tick 0"),
        ("exit()", "", "SystemExit"),
    ],
)
def test_a_mistake_in_the_usual_request_costs_only_the_button(result, choices, words, command):
    text = with_button(result, choices)
    status, output, error = command(text, "run", f"a/?live=1&{START}", "--format", "json")
    line = line_of(text, f"return {result}" if "Error" in words or "Exit" in words else "@usual")
    assert status == 0 and error.count("\n") == 1
    assert f"a.py, line {line}: " in error and words in error
    assert beside(run_of(text, "live=1"), "button")[-1]["do"] == []
    assert json.loads(output)["digest"] == run_of(greetings(), f"live=1&{START}").digest()


# --- Views and properties


def with_view(code):
    return greetings(f'@state_view("What?")\ndef what(self, view):\n    {code}')


COUNTS = with_view(f'return Grid({{"a": dict(enumerate(map(Cell, {FIRST_COUNTS})))}})')


@pytest.mark.parametrize("query", ["", "do=pause:b@0-3"])
def test_a_view_may_read_what_the_nodes_fill_when_they_start(query):
    assert cells_at(run_of(COUNTS, query)) == {"a": ["0", "0", "0"]}


@pytest.mark.parametrize("tick", [0, 5])
def test_a_view_that_fails_after_a_crash_names_the_tick_and_the_node(tick):
    stopped = beside(run_of(COUNTS, f"do=crash:b@{tick}"), "views")[-1]["what"]["stopped"]
    assert stopped["sentence"].startswith(f"IndexError in the view `what` at tick {tick}: ")
    assert "B is down, and a crash resets the fields that are not durable" in stopped["sentence"]


@pytest.mark.parametrize(
    ("nodes", "words"),
    [("each", "B is down, and a crash resets the fields"), ("up", "B has restarted, and a crash")],
)
def test_a_property_that_fails_after_a_crash_names_the_node(nodes, words):
    code = FIRST_COUNTS.replace("each", nodes)
    text = greetings(f'@safety("It can be read")\ndef readable(self, view):\n    {code}')
    with pytest.raises(protocols.errors.ProtocolMistake, match=f"property `readable`.* {words}"):
        run_of(text, "do=crash:b@2&do=recover:b@4")


def test_a_view_that_assigns_a_field_is_told_that_it_cannot(command):
    text = with_view('view.get("a", Peer).heard = set()\n    return Grid({})')
    status, _, error = command(text, "run")
    assert status == 0 and "A view or a property cannot change a node." in error
    assert "Did you mean" not in error


@pytest.mark.parametrize(
    "ids", ["heard", "heard - {'z'}", "{'b'} | heard", "heard.intersection(view.nodes)"]
)
def test_a_view_reads_a_set_in_sorted_order(ids):
    rows = f"Grid({{one: {{1: Cell()}} for one in {ids}}})"
    text = with_view(f'heard = view.get("a", Peer).heard\n    return {rows}')
    query = "n=9" + "".join(f"&do=request:{one}:greet:word=hi@1" for one in "ihgfedcb")
    assert "".join(cells_at(run_of(text, query))) == "bcdefghi"


# --- The first scenario


@pytest.mark.parametrize(
    ("options", "n", "do"),
    [
        ("", 4, [START]),
        ("n=3 --live 1", 3, [START]),
        ("n=2", 2, []),  # without the node C
        ("--do crash:a@1", 3, ["do=crash:a@1"]),
        ("a/?", 3, []),
    ],
)
def test_without_presets_a_run_starts_with_the_query_of_free_play(options, n, do, command):
    text = greetings(f'free_play = FreePlay("n=4&{START}")')
    run = json.loads(command(text, "run", *options.split(), "--format", "json")[1])
    assert (run["parameters"]["n"], [f"do={one}" for one in run["do"]]) == (n, do)
    assert protocols.describe("a")["first_scenario"] == protocols.parse(f"a/?n=4&{START}").text


def test_without_presets_a_search_has_the_requests_of_free_play(command):
    heard = '@liveness("A is greeted")\ndef greeted(self, view):\n    if not view.nodes["a"].heard:'
    text = greetings(f'{heard}\n        return "No."\nfree_play = FreePlay("{START}")')
    assert command(text, "find")[0] == 0


# --- Declarations without effect

VIEW = '@state_view("What?")\ndef what(self, view):\n    return Grid({})'
AFTER_CRASH = VIEW.replace("return", "if view.down: return")
BUTTON = '@usual_request("greet", "Greet")\ndef {}(self, view):\n    return "a"\n'
UNUSED = [
    (greetings(f'free_play = "{START}"'), "free_play", 'Write `free_play = FreePlay("…")`'),
    (greetings("freeplay = FreePlay(),"), "freeplay", "FreePlay("),
    (greetings("def free_play(self):\n    return FreePlay()"), "free_play", "FreePlay("),
    (greetings(top="normal = FreePlay()"), "normal", "into the class Greetings"),
    (greetings(role="normal = FreePlay()"), "normal", "into the class Greetings"),
    (greetings("first = FreePlay()\nsecond = FreePlay()"), "second", "`first` is the free play"),
    (greetings('play = FreePlay(strategy="flip")'), "play", "Fault.TRAITOR"),
    (greetings(role=VIEW), "what", "into the class Greetings"),
    (greetings(top=VIEW), "what", "into the class Greetings"),
    (greetings(VIEW.replace("return ", "")), "state_view", "Is `return` missing?"),
    (greetings(VIEW.replace('?"', '?", per=Hello')), "state_view", "its `per`"),
    (greetings(role=BUTTON.format("who")), "who", "into the class Greetings"),
    (greetings(BUTTON.format("who") + BUTTON.format("too")), "too", "the same request"),
    (greetings(BUTTON.format("who") + "play = FreePlay(button=False)"), "who", "button=False"),
    (greetings(role='@safety("Fine")\ndef fine(self, view): pass'), "fine", "into the class"),
    (greetings(role="size: int = param(1, lo=1, hi=2)"), "size", "into the class Greetings"),
    (greetings("@started\ndef go(self): pass"), "go", "the class of a role"),
    (greetings("preset = ()"), "preset", "Did you mean `presets`?"),
    (greetings("def tolerate(self): pass"), "tolerate", "Did you mean `tolerates`?"),
    (greetings(role="def show_as(self): pass"), "show_as", "Did you mean `shown_as`?"),
]


@pytest.mark.slow
@pytest.mark.parametrize(("text", "name", "words"), UNUSED, ids=[one[1] for one in UNUSED])
def test_a_declaration_without_effect_gets_a_warning(text, name, words):
    assert run_of(text, START).report()["counts"]["sent"] == 3
    (warning,) = protocols.own_warnings()
    assert name in text.splitlines()[warning.line - 1]
    assert words in warning.said


@pytest.mark.parametrize(
    "text",
    [
        greetings("play = NORMAL", top="NORMAL = FreePlay()"),
        greetings(f"{AFTER_CRASH}\npresets = (Preset('crash', 'A', 'do=crash:a@3', 'B'),)"),
        greetings(f"{AFTER_CRASH}\nplay = FreePlay('do=crash:a@3')"),
        greetings("def rows(self, view): pass\n" + VIEW.replace("{}", "self.rows(view)")),
        greetings("def seat(self, number): pass"),
        greetings("").replace("    counts: ", "    option: int = 0\n    counts: "),
    ],
    ids=["shared", "in a preset", "in free play", "helper", "similar name", "similar field"],
)
def test_a_declaration_that_is_used_gets_no_warning(text):
    protocols.use_source("a.py", {"a.py": text})
    assert protocols.own_warnings() == ()


def test_the_trial_of_the_views_prints_nothing_and_changes_no_variable(capsys):
    text = greetings(VIEW, top="STARTS = []").replace(
        "self.counts = [0]", "print(STARTS.append(1))"
    )
    slug = protocols.use_source("a.py", {"a.py": text})
    protocols.own_warnings()
    assert sys.modules[protocols.get(slug).__module__].STARTS == []
    assert capsys.readouterr().out == ""
