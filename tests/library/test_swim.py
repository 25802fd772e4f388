"""SWIM: who beats whom, what a probe costs, how soon and how often it errs, and four mistakes."""

from functools import partial
from itertools import pairwise, product
from math import sqrt

import pytest

import protocols
from protocols.library.swim import mean_first_ping
from protocols.library.swim.member_status import ALIVE, DEAD, SUSPECT, MemberStatus
from tests.support.library.opening import opened, ran, red
from tests.support.library.player import Player
from tests.support.library.reading import inside, sends, state, status
from tests.support.library.shown import cells_at, head_texts, headline

SLUG = "swim"
run, preset = partial(ran, SLUG), partial(opened, SLUG)
A_TO_C = "do=choose:a.target:c"


def views(one):
    """What each member holds of the others, where there is anything to say."""
    return {member: state(one, member)["view"] for member in one.report()["nodes"]}


def probe(one, asker="a", number=1):
    """All messages of one member's probe: its pings and acks, and those of its helpers."""

    def of(body):
        return getattr(body, "asker", None) == asker and body.number == number

    requests = [e for e in sends(one, "PingReq") if (e.node, e.body.number) == (asker, number)]
    return [e for e in sends(one, "Ping", "Ack") if of(e.body)] + requests


def own_pings(one, member):
    """Whom a member has asked for itself, in order."""
    mine = (e for e in sends(one, "Ping") if e.node == member == e.body.asker)
    return [e.receiver for e in mine]


# --- The later word ------------------------------------------------------------------------


def test_who_beats_whom():
    """Das, Gupta, Motivala 2002, §4.2, rule by rule."""
    for i, j in product(range(3), repeat=2):
        alive, suspect, dead = (MemberStatus(one, i) for one in (ALIVE, SUSPECT, DEAD))
        assert alive.overrides(MemberStatus(SUSPECT, j)) == (i > j)
        assert alive.overrides(MemberStatus(ALIVE, j)) == (i > j)
        assert suspect.overrides(MemberStatus(SUSPECT, j)) == (i > j)
        assert suspect.overrides(MemberStatus(ALIVE, j)) == (i >= j)
        assert dead.overrides(MemberStatus(ALIVE, j)) and dead.overrides(MemberStatus(SUSPECT, j))
        assert not any(one.overrides(MemberStatus(DEAD, j)) for one in (alive, suspect, dead))


# --- What a probe costs, and how good it is ------------------------------------------------


@pytest.mark.parametrize("k", range(5))
def test_what_a_probe_costs(k):
    """Two messages; for a dead member 1 + 2k; where the ping is lost 1 + 4k, the ack one more."""
    asked = f"n=7&k={k}&until=12&{A_TO_C}"
    assert len(probe(run(asked))) == 2
    assert len(probe(run(f"{asked}&do=crash:c@0"))) == 1 + 2 * k
    assert len(probe(run(f"{asked}&do=drop:a~c.Ping"))) == 1 + 4 * k
    assert len(probe(run(f"{asked}&do=drop:c~a.Ack"))) == 2 + 4 * k


@pytest.mark.soak
def test_a_dead_member_is_soon_found(scale):
    """The first of its periods in which any of three asks for the dead fourth: 1.421 on average."""
    runs, found = 300 * scale, []
    for seed in range(runs):
        one = run(f"n=4&k=0&until=60&seed={seed}&do=crash:d@0")
        asked = (e.body.number for e in sends(one, "Ping") if e.receiver == "d")
        found.append(min(asked, default=6))  # once in four hundred runs, not within five periods
    p = 1 - (1 - 1 / 3) ** 3
    together = [mean_first_ping([0] * others, 1) + 1 for others in (3, 10_000)]
    assert [round(one, 3) for one in (1 / p, *together)] == [1.421, 1.421, 1.582]
    assert abs(sum(found) / runs - 1 / p) <= 4 * sqrt(1 - p) / p / sqrt(runs)


@pytest.mark.soak
@pytest.mark.parametrize("k", [1, 3])
def test_how_often_somebody_is_suspected_who_is_well(k, scale):
    """(1 - q²)(1 - q⁴)ᵏ, where a share q of the messages arrives."""
    failed = asked = 0
    for seed in range(80 * scale):
        one = run(f"n=6&k={k}&until=19&loss=0.3&seed={seed}")
        acks = [e for e in one.events if e.kind == "message-delivered" and e.body.kind == "Ack"]
        heard = {e.node for e in acks if (e.body.asker, e.body.number) == (e.node, 1)}
        failed, asked = failed + 6 - len(heard), asked + 6
    said = (1 - 0.7**2) * (1 - 0.7**4) ** k
    assert abs(failed / asked - said) <= 4 * sqrt(said * (1 - said) / asked)
    assert round((1 - 0.9**2) * (1 - 0.9**4) ** 3, 4) == 0.0077


def test_in_turn_nobody_is_forgotten():
    """Of m others everybody is asked once in m periods, so after at most 2m - 1 again."""
    for seed in range(5):
        asked = own_pings(run(f"n=5&k=0&order=round-robin&until=400&seed={seed}"), "a")
        passes = [set(asked[i : i + 4]) for i in range(0, len(asked) - 3, 4)]
        assert len(passes) > 7 and all(len(one) == 4 for one in passes)
        for other in "bcde":
            turns = [i for i, one in enumerate(asked) if one == other]
            assert max(after - before for before, after in pairwise(turns)) <= 2 * 4 - 1


def test_an_ack_timeout_after_all_others_are_declared_dead_asks_no_helper():
    early_periods = "".join(f"&do=fire:a.period.{tick}@{tick}" for tick in range(2, 6))
    one = run(f"n=3&patience=1&do=crash:b@0&do=crash:c@0{early_periods}")
    assert views(one)["a"] == {"b": "dead 0", "c": "dead 0"}
    assert "Member A receives no Ack and knows no member that could help." in one.texts


# --- The presets ---------------------------------------------------------------------------


def test_a_suspect_refutes_with_incarnation_1():
    one = preset("rumour")
    assert views(one) == {"a": {"c": "alive 1"}, "b": {"c": "alive 1"}, "c": {}}
    assert state(one, "c")["incarnation"] == 1 and not red(one)
    assert red(preset("rumour", patience=1)) == {"accuracy": 25}


def test_a_helper_gets_through():
    one = preset("helper")
    assert [e.message for e in sorted(probe(one), key=lambda e: e.at)] == [
        "a~c.Ping", "a~b.PingReq", "b~c.Ping", "c~b.Ack", "b~a.Ack",
    ]  # fmt: skip
    assert status(one)["suspicion"] == "pending"
    assert status(preset("helper", "drop:b~c.Ping"))["suspicion"] == "witnessed"


def test_a_dead_member_is_held_for_dead_by_all():
    one = preset("crash")
    assert status(one)["completeness"] == "holds" and inside(one)
    assert views(one) == {**{each: {"d": "dead 0"} for each in "abc"}, "d": {}}
    back = preset("crash", "recover:d@20", until=40)
    assert views(back) == {**{each: {"d": "alive 1"} for each in "abc"}, "d": {}}


def test_each_side_of_a_cut_buries_the_other():
    one = preset("partition")
    dead = {"ab": {"c": "dead 0", "d": "dead 0"}, "cd": {"a": "dead 0", "b": "dead 0"}}
    assert views(one) == {member: held for side, held in dead.items() for member in side}
    late = {(e.sender in "ab") == (e.receiver in "ab") for e in sends(one, "Ping") if e.at > 36}
    assert late == {True}, "nobody asks for the dead"
    assert red(one) == {"accuracy": 25} and not inside(one)
    assert not red(preset("partition", patience=3, until=96))


def test_who_sleeps_too_long_is_dead():
    assert red(preset("pause")) == {"accuracy": 25}
    assert views(preset("pause", patience=2))["a"] == {"c": "alive 1"}


@pytest.mark.parametrize(
    ("name", "broken"),
    [
        ("no-suspicion", {"accuracy": 13}),
        ("others-refute", {"own_incarnation": 14}),
        ("resurrects", {"stays_dead": 30}),
        ("any-ack", {"answered": 15}),
    ],
)
def test_a_mistake_and_what_it_breaks(name, broken):
    one = preset(name)
    assert red(one) == broken
    assert not red(protocols.Run(one.scenario.mended()).finish())


def test_news_reaches_everybody():
    """Each piece is passed on often enough, and no message is sent for it."""
    for seed in range(4):
        one = run(f"n=12&until=160&seed={seed}&do=crash:b@0")
        assert status(one)["completeness"] == "holds", one.scenario.text


@pytest.mark.parametrize("query", ["n=2", "n=21", "k=5", "period=7"])
def test_refused_parameters(query):
    with pytest.raises(protocols.Refused):
        protocols.parse(f"{SLUG}/?{query}")


def test_the_statuses_of_a_node_and_the_result():
    whole, cut_off = opened(SLUG, "rumour"), opened(SLUG, "rumour", until=14)
    assert head_texts(whole, "a") == ["no suspects", "suspects C", "no suspects"]
    assert headline(whole) == "Member C refuted a suspicion, and no member is suspected any more."
    assert headline(cut_off) == "Member C is suspected by Members A and B."


def test_the_view_shows_who_has_heard_a_refutation():
    rows = cells_at(opened("swim", "rumour"), 18)
    assert (rows["a"], rows["b"]) == (["alive", "suspect final"], ["alive", "alive (1)"])


def test_with_any_ack_a_restarted_member_accepts_an_ack_that_it_does_not_wait_for():
    query = f"n=3&until=8&{A_TO_C}&do=crash:a@3&do=recover:a@3"
    assert red(run(f"{query}&mutation=any-ack")) == {"answered": 3}
    assert not red(run(query))


RESTARTED_LATE = "swim/?seed=1&live=1&until=140&do=crash:c@10&do=recover:c@82"


def test_a_dead_member_returns_only_if_members_can_rejoin():
    player = Player(RESTARTED_LATE)
    assert player.word == "Stuck"
    assert {state(player.run, one)["view"]["c"] for one in "abd"} == {"dead 0"}
    assert state(player.way_out().run, "a")["view"]["c"] == "alive 1"
    assert player.word == "" and "violated" not in status(player.run).values()


def test_the_sides_of_a_partition_rejoin_after_it_heals():
    player = Player("swim/?rejoin=1&live=1&until=80&do=cut:a,b/c,d@0")
    assert all(state(player.run, "a")["view"][one].startswith("dead") for one in "cd")
    run = player.way_out().wait(60).run
    views = [state(run, one)["view"].values() for one in "abcd"]
    assert all(known.startswith("alive") for view in views for known in view)
    assert status(run)["stays_dead"] == status(run)["own_incarnation"] == "holds"


@pytest.mark.parametrize("tick", [40, 82], ids=["suspected", "declared dead"])
def test_a_restart_that_others_have_not_heard_of_is_no_false_alarm(tick):
    player = Player(f"swim/?rejoin=1&live=1&until={tick}&do=crash:d@10&do=recover:d@{tick}")
    assert player.situation["text"].startswith("Member D has restarted. Member")


def test_a_failed_link_is_not_called_a_partition_and_a_helper_relays():
    player = Player("swim/?period=9&patience=1&rejoin=1&live=1&until=120&do=cut:a/b@39")
    texts = " ".join(text for *_, text in player.situations())
    assert "relays the Ack" in texts and "partition" not in texts


@pytest.mark.parametrize(
    ("faults", "expected"),
    [
        (
            "do=crash:a@1&do=crash:b@60",
            "Members A and B are down. No live member has declared all of them dead yet.",
        ),
    ],
)
def test_the_situation_says_what_was_done_and_who_waits(faults, expected):
    player = Player(f"swim/?rejoin=1&live=1&until=60&{faults}")
    assert f"{player.word}: {player.situation['text']}".removeprefix(": ") == expected


def test_a_member_that_was_wrongly_declared_dead_is_shown_as_dead_after_its_crash():
    def colour(tick):
        run = Player(f"swim/?n=4&live=1&until={tick}&do=cut:a,c,d/b@1&do=crash:b@100").run
        return run.views_at(len(run.events) - 1)["membership"].rows["a"].cells["b"].colour

    assert (colour(99), colour(100)) == ("declared dead, but up", DEAD)


def test_a_member_refutes_a_suspicion_of_its_earlier_incarnation():
    """A has forgotten in its own restart that B has restarted."""
    one = run(
        "n=3&k=0&patience=5&order=round-robin&live=1&until=170&do=crash:b@2&do=recover:b@3"
        "&do=crash:a@60&do=recover:a@61&do=drop:a~b.Ping.4"
    )
    assert status(one)["suspicion"] == "witnessed"
    assert views(one)["a"]["b"] == views(one)["c"]["b"] == "alive 1"


def test_only_an_alive_update_lets_a_dead_member_rejoin():
    """As in memberlist's `suspectNode`, which ignores a suspicion of a member that is not alive."""
    one = run("n=4&k=0&rejoin=1&live=1&until=100&do=crash:d@19&do=recover:d@68")
    changes = (dict(event.state).get("view") for event in one.events if event.node == "b")
    known = [dict(view)["d"].status for view in changes if view and "d" in dict(view)]
    assert known[known.index(DEAD) :][-1] == ALIVE
    assert (DEAD, SUSPECT) not in pairwise(known)
