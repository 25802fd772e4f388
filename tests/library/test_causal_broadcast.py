"""Causal broadcast: who delivers what in which order, and the textbooks' six events with clocks."""

from itertools import combinations, product

import pytest

import protocols
from protocols import happened_before
from tests.support.library.opening import opened, ran, red
from tests.support.library.player import Player
from tests.support.library.reading import inside, sends, state, status
from tests.support.library.shown import cells_at, head_texts, headline
from tests.support.seeds import has_reached, seeded

SLUG = "causal-broadcast"


def orders(one):
    """What each node has delivered, in order: `0 ill, 0 well` is short for Node 0's two."""
    return [", ".join(state(one, node)["delivered"]).replace(":", "") for node in nodes(one)]


def nodes(one):
    return list(one.scenario.protocol.places)


# --- The presets ---------------------------------------------------------------------------

GLAD, ASKED, MISSED = "0 ill, 0 well, 1 hooray", "0 question, 1 answer", {"nothing_missed"}
PRESETS = {
    # name: what each delivers, how many messages, what is red
    "ill-hooray": ([GLAD, GLAD, "0 ill, 1 hooray, 0 well"], 6, {"causal_order"}),
    "held-back": ([GLAD] * 3, 6, set()),
    "answer-first": ([ASKED] * 3, 4, set()),
    "at-once": (["0 question, 1 thanks", *["1 thanks, 0 question"] * 2], 4, set()),
    "clocks": ([""] * 3, 2, set()),
    "overtaken": (["0 ill, 0 well"] * 3, 4, set()),
    "missed": ([GLAD, GLAD, ""], 6, MISSED),
    "by-hand": ([ASKED, *["1 answer, 0 question"] * 2], 6, set()),
    "counts-receipts": (["0 question", ASKED, "0 question"], 4, MISSED),
    "no-second-look": ([ASKED, ASKED, "0 question"], 4, MISSED),
}


def test_every_preset_is_named_here():
    assert [one.name for one in protocols.get(SLUG).presets] == list(PRESETS)


@pytest.mark.parametrize("name", PRESETS)
def test_a_preset_comes_to_what_its_text_says(name):
    one = opened(SLUG, name)
    assert (orders(one), one.report()["counts"]["sent"], {*red(one)}) == PRESETS[name]
    assert (status(one)["held_back"] == "witnessed") == (
        name in {"held-back", "answer-first", "overtaken", "missed"} | {*list(PRESETS)[-2:]}
    )


def test_the_stamps_and_the_buffer_are_those_of_the_textbooks():
    one = opened(SLUG, "answer-first")
    stamps = {post.body.text: list(post.body.stamp) for post in sends(one, "Post")}
    assert stamps == {"question": [1, 0, 0], "answer": [1, 1, 0]}
    buffers = [
        (e.at, dict(dict(e.state)["buffer"])) for e in one.events if "buffer" in dict(e.state)
    ]
    assert buffers[3:] == [(3, {"1: answer": (1, 1, 0)}), (5, {})]
    asides = [one.beside(seq).get("waits") for seq in range(len(one.events))]
    waits = [waits["what"] for waits in asides if waits]
    assert waits == ["broadcast 1 from Node 0, which comes before “answer” from Node 1"]


def test_who_has_read_nothing_answers_nothing_and_nobody_waits():
    both = "do=request:0:write:text=question@0&do=request:1:write:text=answer@0"
    one = ran(SLUG, f"{both}&do=delay:0~2.Post:4")
    assert status(one)["held_back"] == "pending" and not red(one)


# --- Clocks --------------------------------------------------------------------------------


def six():
    """The six events with both clocks; a clock stands at 0 when its node comes up."""
    events = opened(SLUG, "clocks").events
    rows = zip(events, protocols.lamport(events), protocols.clocks(events), strict=True)
    return [
        (event.node, number - 1, tuple(max(clock.get(node, 0) - 1, 0) for node in "012"), clock)
        for event, number, clock in rows
        if event.node and event.kind != "node-started"
    ]


def test_the_clocks_of_the_textbooks_six_events():
    lines = {node: [row[1:3] for row in six() if row[0] == node] for node in "012"}
    assert lines == {
        "0": [(1, (1, 0, 0)), (2, (2, 0, 0))],
        "1": [(3, (2, 1, 0)), (4, (2, 2, 0))],
        "2": [(1, (0, 0, 1)), (5, (2, 2, 2))],
    }


def test_eleven_pairs_are_ordered_four_concurrent_and_eleven_cuts_consistent():
    pairs = list(combinations(six(), 2))
    ordered = [happened_before(a[3], b[3]) or happened_before(b[3], a[3]) for a, b in pairs]
    apart = [(a[1], b[1]) for (a, b), known in zip(pairs, ordered, strict=True) if not known]
    assert (sum(ordered), len(apart), sum(a != b for a, b in apart)) == (11, 4, 3)
    cuts = 0
    for sizes in product(range(3), repeat=3):  # so many of the two events of each node
        inner = [row[2] for row in six() if row[2][int(row[0])] <= sizes[int(row[0])]]
        cuts += all(a <= b for clock in inner for a, b in zip(clock, sizes, strict=True))
    assert cuts == 11


# --- What it bears -------------------------------------------------------------------------


@pytest.mark.parametrize("seed", range(3))
def test_any_delay_any_order_any_copies_and_all_deliver_all_in_causal_order(seed):
    rng, held = seeded(seed), 0
    for _ in range(25):
        n = rng.randint(2, 6)
        said = "".join(
            f"&do=request:{rng.randrange(n)}:write:text={rng.choice(['ill', 'well'])}@{at}"
            for at in rng.sample(range(20), 6)
        )
        copies = f"&do=copy:0~1.Post:2&do=copy:1~0.Post.2:{rng.randint(1, 3)}"
        one = ran(SLUG, f"n={n}&net=1-15&seed={rng.randrange(999)}{said}{copies}")
        assert not red(one) and inside(one), one.scenario.text
        assert {len(state(one, node)["delivered"]) for node in nodes(one)} == {6}
        assert one.report()["counts"]["sent"] == 6 * (n - 1)
        held += status(one)["held_back"] == "witnessed"
    assert has_reached(held > 10)


def test_the_statuses_of_a_node_and_the_result():
    whole, cut_off = opened(SLUG, "held-back"), opened(SLUG, "held-back", until=6)
    assert head_texts(whole, "2") == [
        "0 delivered, vector [0, 0, 0]",
        "1 delivered, vector [1, 0, 0]",
        "holding back, vector [1, 0, 0]",
        "3 delivered, vector [2, 1, 0]",
    ]
    assert headline(whole) == "Every node has delivered “ill”, then “well”, then “hooray”."
    assert headline(cut_off) == "Node 2 lacks a broadcast that another node has."


def test_the_result_of_a_run_without_broadcasts_tells_of_notes_and_work():
    whole, cut_off = opened(SLUG, "clocks"), opened(SLUG, "clocks", until=1)
    assert headline(whole) == "Nodes 1 and 2 have received a note. Node 2 has worked alone."
    assert headline(cut_off) == "Node 1 has received a note. Node 2 has worked alone."


def test_the_view_shows_a_broadcast_as_held_back_until_its_cause_arrives():
    run = opened("causal-broadcast", "held-back")
    assert cells_at(run, 5)["2"] == ["ill final", "hooray"]
    cells = run.views_at(len(run.events) - 1)["deliveries"].rows["2"].cells
    assert [cells[at].text for at in (1, 2, 3)] == ["ill", "well", "hooray"]
    assert {one.state for one in cells.values()} == {"final"}


@pytest.mark.parametrize(
    ("faults", "word", "cause"),
    [
        (
            "request:0:write:text=ill@0 drop:0~2.Post",
            "Lost",
            "Node 2 lacks “ill” from Node 0",
        ),
        (
            "request:0:write:text=ill@0 drop:0~2.Post request:1:write:text=well@3",
            "Stuck",
            "Node 2 holds back “well” forever: it lacks “ill” from Node 0",
        ),
        (
            "request:0:write:text=ill@0 delay:0~2.Post:50 request:1:write:text=well@3",
            "",
            "until broadcast 1 from Node 0 arrives",
        ),
        (
            "request:0:write:text=ill@0 crash:2@2 recover:2@3 request:1:write:text=well@4",
            "Stuck",
            "it has forgotten “ill” from Node 0",
        ),
    ],
)
def test_the_situation_names_the_cause(faults, word, cause):
    player = Player("causal-broadcast/?live=1&until=30").add(*faults.split())
    assert player.word == word
    assert cause in player.situation["text"]


def test_a_held_broadcast_is_still_awaited_after_its_sender_crashes():
    faults = "do=hold:0~2@0&do=request:0:write:text=ill@1&do=crash:0@5"
    player = Player(f"causal-broadcast/?live=1&until=20&{faults}")
    assert (player.word, player.situation["text"]) == (
        "Waiting",
        "Node 2 waits for “ill” from Node 0.",
    )


@pytest.mark.parametrize(
    ("faults", "word", "said"),
    [
        ("crash:1@5 recover:1@6", "Lost", "Node 1 has forgotten “ill” from Node 0 in a crash."),
        ("cut:0/1,2@0", "Lost", "Nodes 1 and 2 lack “ill” from Node 0."),
        ("cut:0/1,2@9", "", "delivered “ill”. A new broadcast would not reach every node."),
    ],
)
def test_the_situation_tells_what_was_done_from_what_is_missing(faults, word, said):
    player = Player("causal-broadcast/?live=1&until=30&do=request:0:write:text=ill@0")
    assert player.add(*faults.split()).word == word
    assert said in player.situation["text"]
