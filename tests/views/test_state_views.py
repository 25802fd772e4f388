"""The kinds of view, their folding and marks, and the mistakes of their authors."""

import pytest

import protocols
from protocols import Run
from protocols.kernel import (
    FINAL,
    GONE,
    Budget,
    Cell,
    Dag,
    Fault,
    Grid,
    Intervals,
    Ledger,
    Message,
    Node,
    Protocol,
    Seat,
    Tally,
    Tree,
    Violation,
    faults,
    safety,
    started,
    state_view,
    timeout,
    upon,
)
from protocols.kernel.scenario.link_parser import parse_scenario
from protocols.views.layout.view_layout import lay_out
from tests.support.library.shown import cells_at
from tests.support.protocol_facts import facts_of

X = Cell("x")


class Clock(Node):
    ticks: int = 0

    @started
    def start(self):
        self.set_timer("tick", 1)

    @timeout("tick")
    def tick(self):
        self.ticks += 1
        self.start()


def run_with(content_at, until=3, cells=None, **options):
    """A run whose view is `content_at(tick)`. At tick 2, a violation marks `cells`."""

    class Counting(Protocol):
        title, roles = "Counting", (Clock,)

        def seats(self):
            return [Seat("a", Clock, "A")]

        def tolerates(self):
            return Budget()

        @safety("It is not tick 2")
        def early(self, view):
            return Violation("It is tick 2.", cells=cells) if view.nodes["a"].ticks == 2 else None

        if content_at:

            @state_view("What is the time?", **options)
            def time(self, view):
                return content_at(view.nodes["a"].ticks)

    return Run(parse_scenario(f"counting/?until={until}", lambda _: Counting)).finish()


def names(run, **options):
    groups = lay_out(run.views_at(-1)["time"], **options).groups
    return [group.name for group in groups.values() if group.name]


def found(run, key):
    return [run.beside(n)[key] for n in range(len(run.events)) if key in run.beside(n)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("content_at", "marked"),
    [
        (lambda t: Grid({"a": {t: Cell(f"v{t}.")}}), ("a", 2)),
        (lambda t: Grid({t: {"a": Cell(f"v{t}.")}}), (2, "a")),
        (lambda t: Tally({t: (Cell(f"v{t}."), {"Votes": ([], 2)})}), 2),
        (lambda t: Tree({t: (t - 1, Cell(f"v{t}."), ())}), 2),
        (lambda t: Dag({"a": {t: (t, [t - 1], Cell(f"v{t}."))}}), 2),
        (lambda t: Ledger({t: ("line", Cell(f"v{t}."))}), 2),
        (lambda t: Intervals({"a": (t, Cell(f"v{t}."))}), ("a", 2)),
    ],
)
def test_old_cells_fold_away_but_marked_ones_stay(content_at, marked):
    run = run_with(content_at, 60, {marked: "wrong"}, keep=True)
    shown = names(run)
    assert "Show the whole view" in shown
    assert [one for one in shown if "v2." in one and "breaks a property" in one]
    assert "v60." in "".join(shown) and "v0." not in "".join(shown)
    assert len(names(run, whole=True)) == 61


def test_a_mark_ends_when_its_cell_shows_something_else():
    run = run_with(lambda t: Grid({"a": {1: Cell(t // 4)}}), 4, {("a", 1): "wrong"})
    assert [cells_at(run, tick)["a"] for tick in (1, 2, 3, 4)] == [
        ["0"],
        ["0 broken"],
        ["0 broken"],
        ["1"],
    ]


def test_intervals_that_no_longer_overlap_are_not_marked_as_wrong_now():
    def content_at(tick):
        return Intervals({"a": ("leads", X), "b": ("leads", X) if tick < 4 else ("follows", X)})

    cells = {("a", "leads"): "leads", ("b", "leads"): "leads"}
    during, after = (run_with(content_at, until, cells) for until in (3, 5))
    assert sum("breaks a property" in one for one in names(during)) == 2
    assert [one for one in names(after) if "breaks" in one] == [
        "b, tick 0 to 4, x, breaks a property"
    ]
    assert ["marks" in lay_out(run.views_at(-1)["time"]).groups for run in (during, after)] == [
        True,
        False,
    ]


def test_empty_rows_are_left_out_only_if_the_view_would_scroll():
    def shown(caption):
        rows = {f"r{n}": {1: X} if n % 2 else {} for n in range(8)}
        legend = {one: one * 7 for one in ("held", "final", "missing")}
        run = run_with(lambda _: Grid(rows, caption=caption), **legend)
        return sum(key.startswith("title") for key in lay_out(run.views_at(-1)["time"]).groups)

    assert (shown(""), shown("A long caption. " * 14)) == (8, 4)


def test_colours_follow_the_branches_in_the_view_and_on_the_arrows():
    run = Run(
        protocols.parse("casper-ffg/?n=4&epoch_ticks=4&first=0&until=11&do=cut:v0,v1/v2,v3@3")
    ).finish()
    hues = {key: row.cells[""].hue for key, row in run.views_at(-1)["checkpoint_tree"].rows.items()}
    assert hues["a1"] == hues["a2"] == hues["a2.3"] != hues["a1.2"] == hues["a3"]
    arrows = {one["label"]: one["hue"] for one in found(run, "arrow")}
    assert arrows["Block a3 after a1"] == arrows["Vote a1→empty 2"] == hues["a3"]


def test_chains_and_dags_are_wide():
    wide = {slug for slug in protocols.catalogue() if protocols.describe(slug)["views"][0]["wide"]}
    assert wide == {slug for slug in protocols.catalogue() if facts_of(slug).has_wide_view}


def test_an_empty_log_has_numbered_slots():
    run = run_with(lambda _: Grid({"a": {}}, caption="Nothing yet."), columns="index")
    groups = lay_out(run.views_at(-1)["time"]).groups
    assert [one.text for one in groups["headings"].shapes] == ["index", *"123456"]
    assert len(groups["slots a"].shapes) == 6


def test_a_violation_can_mark_an_empty_place():
    run = run_with(lambda _: Grid({"a": {}, "b": {1: Cell("x")}}), cells={("a", 1): "lacks x"})
    assert cells_at(run)["a"] == ["missing broken"]


def test_retained_cells_can_be_struck_through():
    run = run_with(lambda t: Grid({"a": {t: Cell(t)}}), 2, keep=GONE)
    assert cells_at(run) == {"a": ["0 gone", "1 gone", "2"]}


def test_a_key_that_returns_starts_a_new_interval_and_a_result_renames_the_latest():
    def content_at(tick):
        results = {("a", "read"): Cell("read x")} if tick == 5 else {}
        return Intervals({"a": ("read", Cell("read")) if tick in (1, 3, 4) else None}, results)

    assert sorted(names(run_with(content_at, 5))) == [
        "A, tick 1 to 2, read",
        "A, tick 3 to 5, read x",
    ]


def test_a_moment_is_marked_once():
    run = run_with(lambda t: Grid({}, moments={"late": Cell("!", note="late")} if t > 1 else {}))
    [[mark]] = found(run, "marks")
    assert (run.events[mark["seq"]].at, mark["label"]) == (2, "late")


def test_a_cell_knows_the_events_that_wrote_it_and_made_it_final():
    run = Run(protocols.preset("raft", "figure-8-broken")).finish()
    cell = run.views_at(-1)["log_entries"].rows["s1"].cells[2]
    assert "appends command b" in run.tell(cell.wrote)
    assert run.tell(cell.final).startswith("S1 commits its log up to index 2")
    broken = next(mark for marks in found(run, "marks") for mark in marks if mark["broken"])
    assert broken["seq"] == cell.final


def test_a_lie_that_a_loyal_general_relays_is_not_marked_again():
    link = "byzantine-generals/?n=4&do=traitor:0:always_retreat"
    cells = cells_at(Run(protocols.parse(link)).finish())
    assert (cells["0"], cells["1"]) == (["retreat lie"] * 3, ["retreat"] * 2)


def test_a_protocol_without_a_view_shows_its_fields():
    assert cells_at(run_with(None)) == {"a": ["3"]}


@pytest.mark.parametrize(
    ("content_at", "words"),
    [
        (lambda t: Grid({"a": {1: Cell(6 // (2 - t))}}), "in the view `time` at tick 2: "),
        (
            lambda _: {"a": 1},
            "returns a Grid, Tally, Tree, Dag, Intervals, Ledger or None, not dict",
        ),
        (lambda _: Grid({"a": {1: "x"}}), "`{row: {column: Cell(…)}}`, not `{'a': {1: 'x'}}`"),
        (lambda _: Grid({"a": {}, "b": [X]}), "not `{'b': [Cell('x')]}`"),
        (lambda _: Grid([[X]]), "`rows` of Grid as `{row: {column"),
        (lambda _: Grid({"a": {1: X}}, [1]), "`columns` of Grid as `{column: heading}`"),
        (lambda _: Grid({"a": {1: X}}, titles=["A"]), "`titles` of Grid as `{row: text}`"),
        (lambda _: Grid({"a": {1: X}}, notes="x"), "`notes` of Grid as `{row: text}`"),
        (lambda _: Grid({}, moments={1: "x"}), "`moments` of Grid as `{key: Cell(…)}`"),
        (lambda _: Tally({1: {"Votes": (["a"], 2)}}), "{phase: ([voter, …], needed)}"),
        (lambda _: Tally({1: (X, {"Votes": (1, 2)})}), "{phase: ([voter, …], needed)}"),
        (lambda _: Tally({1: (X, {"Votes": ("s1", 2)})}), "{phase: ([voter, …], needed)}"),
        (lambda _: Tree({1: X}), "`{key: (parent or None, Cell(…))}`"),
        (lambda _: Tree({1: (X, None)}), "`{key: (parent or None, Cell(…))}`"),
        (lambda _: Tree({1: (None, X)}, [1]), "`headings` of Tree as `[text, …]`"),
        (lambda _: Intervals({"a": X}), "`{row: (key, Cell(…)) or None}`"),
        (lambda _: Intervals({"a": (1, X)}, {("a", 1): "x"}), "`{(row, key): Cell(…)}`"),
        (lambda _: Ledger({1: "a line"}), "`{key: (text, Cell(…) or None)}`"),
        (lambda _: Ledger(["a line"]), "`{key: (text, Cell(…) or None)}`"),
        (lambda _: Ledger({1: ("x", X)}, cursor=1), "`cursor` of Ledger as `(key, text)`"),
        (lambda _: Ledger({}, totals={"Sum": 3}), "`totals` of Ledger as `{text: Cell(…)}`"),
        (lambda _: Grid({"a": {1: Cell("x", state="done")}}), "MISSING or GONE, not `'done'`"),
        (lambda _: Grid({"a": {1: Cell(3, FINAL)}}), "write `state=FINAL`"),
        (lambda _: Ledger({1: ("x", Cell(3, GONE))}), "write `state=GONE`"),
        (lambda _: Grid({"a": {1: Cell(0.5)}}), "a text or a whole number, not `0.5`"),
        (lambda _: Grid({Clock(): {1: X}}), "write `node.id`"),
        (lambda _: Grid({"a": {Clock(): X}}), "write `node.id`"),
        (lambda _: Tree({1: (1, Cell("x"), ())}), "its own ancestor"),
        (lambda _: Tree({1: (None, X)}, levels={1: "2"}), "`levels` of Tree as `{key: level"),
        (lambda _: Tree({1: (None, X)}, levels={1: 10**9}), "levels without a cell"),
        (lambda _: Dag({1: (1, [], X)}), "`{row: {key: (column number, [parent, …], Cell(…))}}`"),
        (lambda _: Dag({"a": {1: ("one", [], X)}}), "(column number, "),
        (lambda _: Dag({"a": {1: (1, "a1", X)}}), "[parent, …]"),
        (lambda _: Dag({"a": {1: (1, None, X)}}), "[parent, …]"),
        (lambda _: Dag({"a": {1: (1, [[0]], X)}}), "[parent, …]"),
        (lambda _: Dag({"a": {1: (1, [], X)}, "b": {1: (1, [], X)}}), "two rows have `1`"),
        (lambda _: Dag({"a": {1: (1, [], X)}}, {1: [2]}), "`{key: {name: [key, …]}}`"),
        (lambda _: Dag({"a": {1: (1, [], X)}}, {1: dict.fromkeys("abcd", ())}), "at most 3 groups"),
    ],
)
def test_a_mistake_in_a_view_names_its_line_and_the_run_goes_on(content_at, words):
    run = run_with(content_at)
    stopped = found(run, "views")[-1]["time"]["stopped"]
    assert words in stopped["sentence"]
    assert __file__.endswith(stopped["file"]) and stopped["line"] > 1
    assert run.digest() == run_with(None).digest()


@pytest.mark.parametrize(
    ("options", "words"),
    [
        ({"per": Clock}, "write `def time(self, view, node)`"),
        ({"columns": ["a"]}, "`columns` in @state_view is a text, not `['a']`"),
        ({"colour": "term {term}"}, 'a template such as "term {}"'),
    ],
)
def test_a_mistake_in_the_declaration_of_a_view_says_what_to_write(options, words):
    run = run_with(lambda _: Grid({"a": {1: Cell("x", 1)}}), **options)
    [change] = found(run, "views")[-1].values()
    assert words in change["stopped"]["sentence"]


def test_the_inputs_of_a_tree_are_optional():
    run = run_with(lambda _: Tree({1: (None, Cell("root")), 2: (1, Cell("leaf"), [X])}))
    assert cells_at(run) == {1: ["root"], 2: ["leaf", "x"]}


@pytest.mark.slow
def test_a_view_with_too_many_cells_says_so():
    run = run_with(lambda _: Tree({key: (None, Cell(), ()) for key in range(5_000)}))
    assert "at most 4,500" in found(run, "views")[-1]["time"]["stopped"]["sentence"]


def test_searches_and_reports_call_no_view():
    calls = []
    run = run_with(calls.append)
    run.report()
    assert protocols.explore(run.scenario, {}, timeouts_max=3).verdict == "found"
    assert calls == []
    run.beside(0)
    assert calls == [0]


def test_messages_call_a_view_only_while_it_reads_them():
    calls = []

    class Beat(Message):
        says = "I am here."

    class Beating(Node):
        @started
        @timeout("beat")
        def beat(self):
            self.send(self.others[0], Beat())
            self.set_timer("beat", 1)

        @upon(Beat)
        def on_beat(self, sender, beat):
            pass

    class Beats(Protocol):
        title, roles, messages = "Beats", (Beating,), (Beat,)
        faults = faults(Fault.CRASH)

        def seats(self):
            return [Seat("a", Beating, "A"), Seat("b", Beating, "B")]

        def tolerates(self):
            return Budget()

        @state_view("How many beats are known?")
        def beats(self, view):
            calls.append(view)
            count = len(view.sent("a")) if "b" not in view.down else "unknown"
            return Grid({"a": {0: Cell(count)}})

    def shown_and_calls(link):
        calls.clear()
        run = Run(parse_scenario(f"beats/?net=1&{link}", lambda _: Beats)).finish()
        return run.views_at(-1)["beats"].rows["a"].cells[0].text, len(calls)

    assert shown_and_calls("until=9")[0] == "10"
    assert shown_and_calls("until=9&do=crash:b@3") == shown_and_calls("until=90&do=crash:b@3")


def test_a_long_chain_keeps_its_newest_final_and_noted_cells_in_sight():
    chain = {at: (at - 1, Cell(at, state=FINAL) if at < 9 else Cell(at)) for at in range(20)}
    chain[3] = (2, Cell(3, note="paid"))
    shown = names(run_with(lambda _: Tree(chain)))
    assert {"child of 2, 3, paid", "child of 7, 8, final", "child of 18, 19"} <= set(shown)


def test_a_cell_of_a_tree_can_skip_levels():
    fork = {"a": (None, Cell("a")), "b": ("a", Cell("b")), "c": ("a", Cell("c")), "d": ("c", X)}
    run = run_with(lambda _: Tree(fork, list("01234"), {"c": 3, "d": 1}))
    groups = lay_out(run.views_at(-1)["time"]).groups
    lefts = [groups[f"cell {key}/"].x for key in fork]
    before = [sum(one.x < left for one in groups["headings"].shapes) for left in lefts]
    assert before == [0, 1, 3, 4]
    assert groups["cell c/"].name == "child of a, c"


def test_inputs_with_only_a_note_belong_to_their_cell():
    chain = {1: (None, X, [Cell(note="vote of A")]), 2: (1, Cell("y"))}
    assert names(run_with(lambda _: Tree(chain))) == ["x, vote of A", "child of x, y"]


def test_crowded_columns_keep_their_letters_and_signs_without_small_type():
    letters = {one: one for one in "ABCDEFGHIJKLMNOPQRST"}
    run = run_with(lambda _: Grid({"A long title": dict.fromkeys(letters, Cell("×"))}, letters))
    groups = lay_out(run.views_at(-1)["time"]).groups
    assert {one.text: one.size for one in groups["headings"].shapes} == dict.fromkeys(letters, 12)
    _, *sign = groups["cell A long title/A"].shapes
    assert sign and all(getattr(one, "size", 12) == 12 for one in sign)
