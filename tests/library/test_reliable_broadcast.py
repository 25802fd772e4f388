"""Reliable broadcast: exact costs, all or none whatever the sender says, and why each threshold."""

from random import Random

import pytest

import protocols
from protocols.kernel.common.sentences import SITUATION_MAX_CHARS
from tests.support.library.opening import opened
from tests.support.library.player import Player
from tests.support.library.shown import cells_at, headline, statuses
from tests.support.seeds import seeded

SLUG = "reliable-broadcast"


def run(query):
    return protocols.Run(protocols.parse(f"{SLUG}/?{query}")).finish()


def preset(name):
    return protocols.Run(protocols.preset(SLUG, name)).finish()


def sent(one):
    counts = one.report()["counts"]["by_kind"]
    return tuple(counts.get(kind, 0) for kind in ("Init", "Echo", "Ready"))


def delivered(one):
    """What each delivers, the sender first; ? is a traitor, - is nothing."""
    nodes = one.report()["nodes"].values()
    return "".join("?" if n["faulty"] else n["state"]["delivered"] or "-" for n in nodes)


def red(one):
    return {row["name"] for row in one.report()["properties"] if row["status"] == "violated"}


# --- The exact costs -----------------------------------------------------------------------


@pytest.mark.parametrize("n", range(4, 11))
def test_all_honest_n_minus_1_times_2n_plus_1_messages_and_three_delays(n):
    for f in range((n - 1) // 3 + 1):
        one = run(f"n={n}&f={f}")
        assert sent(one) == (n - 1, n * (n - 1), n * (n - 1))
        assert sum(sent(one)) == (n - 1) * (2 * n + 1)
        assert delivered(one) == "a" * n
        assert one.report()["end"]["at"] == 3


def test_who_is_not_fewer_than_a_third_is_too_many():
    with pytest.raises(protocols.errors.BadParameter, match="more than 6 nodes"):
        run("n=6&f=2")


@pytest.mark.parametrize(
    ("n", "f"), [(n, f) for n in range(4, 11) for f in range((n - 1) // 3 + 1)]
)
def test_two_quorums_of_echoes_share_an_honest_node_and_the_honest_are_one(n, f):
    quorum = protocols.parse(f"{SLUG}/?n={n}&f={f}").protocol.quorum
    assert 2 * quorum - n > f
    assert 2 * (quorum - 1) - n <= f  # one less would not do
    assert n - f >= quorum


# --- The presets ---------------------------------------------------------------------------

PRESETS = {
    # name: what each delivers, sends of Init, Echo and Ready, what is red
    "two-values": ("?aaa", (3, 12, 9), set()),
    "honest": ("aaaa", (3, 12, 12), set()),
    "falls-silent": ("?---", (3, 9, 0), set()),
    "one-left-out": ("?---", (2, 6, 0), set()),
    "told-all": ("?aaa", (3, 9, 9), set()),
    "pulled-over": ("?aaa", (3, 11, 10), set()),
    "seven": ("?bbbbb?", (6, 42, 42), set()),
    "too-many-down": ("aaaa", (3, 12, 12), set()),
    "best-effort": ("?a--", (1, 3, 0), {"totality"}),
    "no-amplification": ("?a--", (3, 11, 7), {"totality"}),
    "delivers-early": ("?a--", (3, 10, 4), {"totality"}),
    "small-quorum": ("?bababa", (6, 42, 42), {"consistency"}),
}


def test_every_preset_is_named_here():
    assert [one.name for one in protocols.get(SLUG).presets] == list(PRESETS)


@pytest.mark.parametrize("name", PRESETS)
def test_a_preset_comes_to_what_its_text_says(name):
    one = preset(name)
    assert (delivered(one), sent(one), red(one)) == PRESETS[name]


def test_the_third_is_pulled_over_by_amplification():
    one = preset("pulled-over")
    ready = [(e.at, e.node) for e in one.events if "ready" in dict(e.state) and e.at]
    assert ready == [(2, "0"), (2, "1"), (2, "2"), (3, "3")]
    assert one.report()["budget"]["inside"]


# --- Every lie of a sender -----------------------------------------------------------------

WORDS = ("value=a", "value=b", "nothing")


def lies(rng):
    """One word for each of the nine messages of a traitor that sends."""
    names = [f"0~{to}.{kind}" for kind in ("Init", "Echo", "Ready") for to in (1, 2, 3)]
    return "".join(f"&do=say:{name}:{rng.choice(WORDS)}" for name in names)


@pytest.mark.soak
@pytest.mark.parametrize("seed", range(4))
def test_all_or_none_whatever_it_says_and_whatever_comes_first(seed):
    rng, found = seeded(seed), set()
    for _ in range(60):
        one = run(f"net=1-9&seed={rng.randrange(10_000)}&do=traitor:0:person{lies(rng)}")
        assert not red(one), one.scenario.text
        assert one.report()["budget"]["inside"]
        found.add(delivered(one))
    assert found == {"?aaa", "?bbb", "?---"}


@pytest.mark.parametrize(
    ("name", "breaks"), [("no-amplification", "totality"), ("delivers-early", "totality")]
)
def test_with_four_nodes_the_two_mistakes_break_totality_and_never_consistency(name, breaks):
    rng, found = Random(1), set()
    for _ in range(80):
        query = f"net=1-9&seed={rng.randrange(10_000)}&mutation={name}&do=traitor:0:person"
        found |= red(run(query + lies(rng)))
    assert found == {breaks}


def test_a_word_is_counted_once_however_often_it_comes():
    one = run("do=traitor:0:starts_only&do=say:0~3.Init:nothing&do=copy:1~2.Echo:3")
    assert delivered(one) == "?---"


def test_the_reason_of_a_step_is_the_threshold_that_it_needs():
    """A node's own Ready, which it counts next, does not replace the reason for becoming ready."""
    one = preset("two-values")
    reasons = {
        step: {(event.node, event.why) for event in one.events if dict(event.state).get(step)}
        for step in ("ready", "delivered")
    }
    knows = "knows 3 nodes that echoed value a, and needs 3 to become ready (n = 4, f = 1)"
    titles = {"0": "Sender", "1": "Node 1", "2": "Node 2", "3": "Node 3"}
    assert reasons["ready"] == {(node, f"{title} {knows}") for node, title in titles.items()}
    knows = "knows 3 nodes that are ready to deliver value a, and needs 3 (f = 1)"
    assert reasons["delivered"] == {(node, f"{title} {knows}") for node, title in titles.items()}


def test_statuses_and_headline_show_the_steps_to_the_delivery():
    one = opened(SLUG, "two-values")
    assert statuses(one, "3") == ["no value", "echoed b", "ready for a", "delivered a"]
    assert headline(one) == "Nodes 1, 2 and 3 deliver value a."


def test_the_view_shows_who_lacks_a_third_ready_message():
    run = protocols.Run(protocols.preset(SLUG, "no-amplification")).finish()
    assert cells_at(run)["1"][0] == "a final"
    assert [cell for cell in cells_at(run)["2"] if "final" not in cell] == ["a", "N2", "N1"]


def test_the_page_says_why_a_misled_node_delivers_the_value_of_the_others():
    player = Player(SLUG).wait(6)
    assert player.situation["text"] == "All 4 nodes deliver value a."
    player.try_this(0).way_out().wait(3)
    assert player.situation["text"].endswith("Node 3 got value b, but sent Ready after 2 Readies.")
    assert player.latest("marks")[0]["label"] == "joins after 2 Readies and delivers a"
    assert player.latest("arrow")["phase"]["name"] == "Late Ready"


def test_the_situation_calls_the_sender_by_its_article():
    player = Player("reliable-broadcast/?live=1&until=48&do=crash:1@2&do=cut:1,2~0,3@3")
    assert player.word == "Stuck"
    assert player.situation["text"] == (
        "The Sender and Node 3 cannot deliver: messages are missing, and none is ever resent."
    )


def test_the_article_of_the_sender_counts_towards_the_length_of_the_situation():
    """With the remark on the nodes that have joined, the last one would have 113 characters."""
    one = run("n=8&seed=298&net=1-3&loss=0.3")
    news = map(one.beside, range(len(one.events)))
    texts = [each["situation"]["text"] for each in news if "situation" in each]
    assert "All 8 nodes deliver value a." in texts
    assert max(map(len, texts)) <= SITUATION_MAX_CHARS
