"""Ben-Or: how long chance takes, exactly; what the counting is for; and what liars can do."""

from fractions import Fraction
from itertools import product

import pytest

import protocols
from protocols import preset
from protocols.search.analysis.sweep import theory
from tests.support.library.opening import opened, ran, red
from tests.support.library.player import Player
from tests.support.library.reading import inside, sent, since
from tests.support.library.shown import cells_at, headline, statuses

SLUG = "ben-or"
HALF = Fraction(1, 2)


def run(query):
    return ran(SLUG, query)


def decisions(one):
    """What each has decided; - is nothing yet."""
    nodes = one.report()["nodes"].values()
    return "".join((node["state"]["decision"] or "-")[0] for node in nodes)


def messages(one):
    return tuple(sent(one, kind) for kind in ("Report", "Proposal", "Decided"))


def coins(one):
    return [event.node for event in one.events if event.kind == "coin-tossed"]


# --- How long it takes ---------------------------------------------------------------------


def schedules():
    """Every way in which each of three nodes hears one of the others first, in both steps."""
    steps = [(kind, to) for kind in ("Report", "Proposal") for to in range(3)]
    for late in product((1, 2), repeat=len(steps)):
        pairs = zip(steps, late, strict=True)
        yield "".join(f"&do=delay:{(to + by) % 3}~{to}.{kind}:1" for (kind, to), by in pairs)


def steady(late):
    """Whether each node hears the same other node first in both steps."""
    delays = late.replace("Report", "Proposal").split("&do=")[1:]
    return delays[:3] == delays[3:]


def alike(one):
    """The chance that all are for the same after a phase: coins fall either way."""
    tossed = coins(one)
    nodes = one.report()["nodes"].items()
    values = {node["state"]["estimate"] for name, node in nodes if name not in tossed}
    return (len(values) < 2) * HALF ** len(tossed) * (1 if values else 2)


@pytest.mark.parametrize("ones", [1, 2])
def test_three_who_are_split_take_45_over_19_phases(ones):
    """Everybody hears one of the others first, any one, at each step: all 64 ways of a phase."""
    phases = [run(f"ones={ones}&until=2{late}") for late in schedules()]
    open_ = [one for one in phases if decisions(one) == "---"]
    assert 1 - Fraction(len(open_), len(phases)) == Fraction(3, 16)
    agreed = sum(alike(one) for one in open_) / len(phases)
    split = Fraction(len(open_), len(phases)) - agreed
    assert (1 + agreed) / (1 - split) == Fraction(45, 19)
    worst = min(alike(one) for one in open_)  # where somebody orders the messages who hates them
    assert (1 + worst) / worst == 5 == 2**2 + 1


def test_who_is_always_heard_first_decides_more_often_in_phase_1():
    """With equal delays a node hears the same other node first in both steps: 8 ways of a phase."""
    same = [late for late in schedules() if steady(late)]
    decided = [decisions(run(f"until=2{late}")) != "---" for late in same]
    assert (len(same), Fraction(sum(decided), len(same))) == (8, Fraction(1, 4))
    for seed in range(30):
        first = {}
        for event in run(f"until=2&seed={seed}").events:
            if event.kind == "message-delivered":
                first.setdefault((event.body.kind, event.receiver), event.sender)
        assert all(first["Report", to] == first["Proposal", to] for to in "012")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("query", "phases"),
    [("n=4&f=0&ones=2", 13 / 5), ("n=5&f=0&ones=2", 1), ("n=7&f=3&ones=7", 1), ("n=5&ones=1", 1)],
)
def test_what_a_phase_costs(query, phases):
    """2n(n - 1) messages, and n(n - 1) to say that all have decided."""
    scenario = protocols.parse(f"{SLUG}/?{query}")
    n, (said,) = scenario.protocol.n, theory(scenario).values()
    assert said == pytest.approx(n * (n - 1) * (2 * phases + 1))
    shown = protocols.measure(scenario, 120 if phases > 1 else 3)[0]
    assert abs(float(shown.mean) - said) <= 4 * shown.deviation / shown.runs**0.5


# --- Why each number -----------------------------------------------------------------------


@pytest.mark.parametrize(("against", "times"), [("crashes", 2), ("lies", 5)])
def test_what_the_numbers_are_for(against, times):
    """Exactly where n > 2f, or 5f, all of it holds; where it does not, nothing is promised."""
    for n, f in ((nodes, f) for nodes in range(3, 10) for f in range(min(nodes - 1, 5))):
        one = protocols.parse(f"{SLUG}/?n={n}&f={f}&against={against}").protocol
        lies = f if against == "lies" else 0
        assert 2 * one.majority - n > lies, "no two values are proposed by honest nodes"
        assert one.support > lies, "one of those is honest"
        follow = one.certain - f - lies >= one.support  # though f are missed, and f say otherwise
        decide = one.enough - lies >= max(one.majority, one.certain)  # once all are for the same
        assert (follow and decide) == (n > times * f) == (not one.tolerates().nothing)


def test_with_fewer_nodes_than_are_asked_for_it_says_so():
    with pytest.raises(protocols.errors.BadParameter, match="at least 4 nodes"):
        run("n=3&f=2")
    with pytest.raises(protocols.errors.BadParameter, match="needs at least 4 nodes"):
        run("n=3&ones=4")


# --- The presets ---------------------------------------------------------------------------

PRESETS = {
    # name: what each decides, sends of Report, Proposal and Decided, what is red
    "three-coins": ("111", (12, 12, 6), set()),
    "alike": ("111", (6, 6, 6), set()),
    "one-follows": ("000", (8, 8, 6), set()),
    "a-tick-late": ("000", (14, 14, 6), set()),
    "bad-luck": ("111", (26, 26, 6), set()),
    "two-crash": ("--111", (24, 24, 12), set()),
    "too-many-down": ("111", (6, 6, 6), set()),
    "half-may-crash": ("----", (36, 24, 0), set()),
    "one-liar": ("011", (6, 6, 6), {"agreement"}),
    "built-against-lies": ("111111", (30, 30, 30), set()),
    "one-too-few": ("011", (10, 10, 6), {"agreement"}),
    "half-of-heard": ("0011", (12, 12, 12), {"agreement"}),
    "unsure-counts": ("uuu", (6, 6, 6), {"validity"}),
    "stops-at-once": ("00-", (8, 6, 0), {"decided"}),
}


def test_every_preset_is_named_here():
    assert [one.name for one in protocols.get(SLUG).presets] == list(PRESETS)


@pytest.mark.parametrize("name", PRESETS)
def test_a_preset_comes_to_what_its_text_says(name):
    one = opened(SLUG, name)
    assert (decisions(one), messages(one), {*red(one)}) == PRESETS[name]


def test_one_slow_message_or_one_coin_turns_the_outcome():
    assert coins(opened(SLUG, "three-coins")) == ["0", "1", "2"]
    assert decisions(opened(SLUG, "a-tick-late")) == "000"
    assert decisions(opened(SLUG, "three-coins", "choose:0.coin:0")) == "000"


def test_a_third_crash_leaves_two_who_wait_for_ever():
    one = opened(SLUG, "two-crash", "crash:2@1")
    assert decisions(one) == "-----" and not inside(one)


def test_two_of_four_never_decide_and_three_of_four_do():
    assert decisions(opened(SLUG, "half-may-crash", until=100)) == "----"
    assert since(opened(SLUG, "half-may-crash", until=100, f=1), "decided")


def test_the_liar_needs_a_protocol_that_does_not_expect_one():
    assert not inside(opened(SLUG, "one-liar"))
    assert not red(opened(SLUG, "one-liar", without=["traitor:2:split"]))


# --- Lies ----------------------------------------------------------------------------------


@pytest.mark.soak
@pytest.mark.parametrize("strategy", protocols.get(SLUG).strategies())
def test_one_liar_among_six_never_splits_them_and_never_makes_them_wait_for_ever(strategy):
    for seed, ones in product(range(4), (0, 3)):
        query = f"n=6&ones={ones}&against=lies&net=1-3&seed={seed}&do=traitor:5:{strategy}"
        one = run(query)
        honest = decisions(one)[:5]
        assert inside(one) and not red(one) and len({*honest}) == 1 and "-" not in honest, query
        assert ones or honest == "00000"


def test_in_the_mended_ones_nobody_is_wrong():
    for name in protocols.get(SLUG).mutations:
        one = protocols.Run(preset(SLUG, name).mended()).finish()
        assert len({*decisions(one)}) == 1 and "-" not in decisions(one)


def test_statuses_and_headline_show_the_estimates_and_the_decision():
    one = opened(SLUG, "three-coins")
    assert statuses(one, "0") == ["estimate 0", "estimate 1", "decided 1"]
    assert headline(one) == "All 3 nodes decide value 1 in phase 2."


def test_the_view_keeps_the_estimate_of_each_phase():
    run = protocols.Run(protocols.preset(SLUG, "bad-luck")).finish()
    assert cells_at(run)["1"] == ["0", "0", "1", "0", "1", "1 final"]


def marks(run, node):
    steps = (run.beside(n) for n, event in enumerate(run.events) if event.node == node)
    return [mark["label"] for one in steps for mark in one.get("marks", ())]


def test_marks_say_which_votes_a_node_has_counted():
    run = protocols.Run(protocols.parse(f"{SLUG}/?seed=1")).finish()
    assert marks(run, "0") == [
        "sees both values: unsure", "gets “unsure” first and tosses a coin: 1",
        "sees both values: unsure", "gets “unsure” first and tosses a coin: 0",
        "sees two 0s and proposes 0", "decides 0",
    ]  # fmt: skip


@pytest.mark.parametrize("query", ["seed=1", "seed=7", "n=5&f=2&ones=2&net=1-6&until=40"])
def test_the_diagram_and_the_view_show_each_toss_once(query):
    run = protocols.Run(protocols.parse(f"{SLUG}/?{query}")).finish()
    for node, row in run.views_at(len(run.events) - 1)["estimates"].rows.items():
        notes = (run.beside(n).get("note", "") for n, e in enumerate(run.events) if e.node == node)
        shown = [one for one in (*marks(run, node), *notes) if "coin" in one]
        cells = [one for one in row.cells.values() if one.note == "coin"]
        assert len(shown) == len(cells) == coins(run).count(node)


def test_the_situation_names_all_nodes_with_an_invalid_decision():
    player = Player(
        "ben-or/?n=3&f=1&ones=1&against=crashes&seed=8&live=1&until=49&"
        "do=delay:1~0.Proposal:16&do=traitor:2:split@4"
    )
    assert player.word == "Broken"
    assert player.situation["text"] == (
        "Nodes 0 and 1 decide value 1, but no honest node began with value 1. "
        "A traitor's value does not count."
    )
