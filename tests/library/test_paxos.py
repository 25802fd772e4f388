"""Paxos: exact counts, who must ask for what, a duel without end, and six mistakes."""

from functools import partial

import pytest

import protocols
from tests.support.library.opening import opened, ran, red
from tests.support.library.player import Player
from tests.support.library.reading import sends
from tests.support.library.shown import cells_at, headline, statuses

SLUG = "paxos"
run, preset = partial(ran, SLUG), partial(opened, SLUG)
X = "do=request:p1:propose:value=x@0"


def decisions(one):
    nodes = one.report()["nodes"].items()
    return {node: v["state"]["decision"] for node, v in nodes if "decision" in v["state"]}


def asked(one):
    """Ballot and value of every phase 2, in order."""
    sent = [e.body for e in one.events if e.kind == "message-sent" and e.body.kind == "Accept"]
    return list(dict.fromkeys((body.ballot, body.value) for body in sent))


def held(one, at):
    """What each acceptor holds at the end of a tick."""
    found = {}
    for event in one.events:
        if event.at <= at and "accepted" in dict(event.state) and event.node[0] == "a":
            found[event.node] = dict(event.state)["accepted"]
    return found


def decided(one):
    return next(row["at"] for row in one.report()["properties"] if row["name"] == "decided")


# --- Counts and delays ---------------------------------------------------------------------


@pytest.mark.parametrize("n", range(1, 8))
def test_a_proposer_without_rivals_costs_four_messages_for_each_acceptor(n):
    one = run(f"proposers=1&acceptors={n}&{X}")
    assert one.report()["counts"]["by_kind"] == dict.fromkeys(
        ("Prepare", "Promise", "Accept", "Accepted"), n
    )
    assert decided(one) == 4 and decisions(one) == {"p1": "x"}


@pytest.mark.parametrize(("n", "learners"), [(3, 1), (3, 3), (5, 2), (7, 3)])
def test_learners_are_told_directly(n, learners):
    """2N in phase 1, N and N for each learner in phase 2."""
    one = run(f"proposers=1&acceptors={n}&learners={learners}&{X}")
    assert one.report()["counts"]["sent"] == 3 * n + n * learners
    assert decided(one) == 4
    assert decisions(one) == {"p1": None, **{f"l{i + 1}": "x" for i in range(learners)}}


@pytest.mark.parametrize("n", [3, 5, 7])
def test_a_minority_of_the_acceptors_may_be_down(n):
    down = "".join(f"&do=crash:a{i}@0" for i in range(1, (n - 1) // 2 + 1))
    one = run(f"acceptors={n}&{X}{down}")
    assert decided(one) == 4 and one.report()["budget"]["inside"]
    more = run(f"acceptors={n}&{X}{down}&do=crash:a{n}@0&until=60")
    assert decisions(more)["p1"] is None and not more.report()["budget"]["inside"]


# --- Who must ask for what -----------------------------------------------------------------


def test_a_late_proposer_asks_for_what_is_chosen():
    one = preset("late")
    assert asked(one) == [(1, "x"), (2, "x")]
    assert decisions(one) == {"p1": "x", "p2": "x"}
    early = preset("late", "request:p2:propose:value=y@1")
    assert set(decisions(early).values()) == {"y"}


def test_accepted_once():
    assert asked(preset("must-adopt")) == [(1, "x"), (2, "x")]
    one = preset("may-choose")
    assert asked(one) == [(1, "x"), (2, "y")]
    assert held(one, 10) == {"a1": (1, "x"), "a2": (2, "y"), "a3": (2, "y")}


def test_of_two_accepted_values_the_one_of_the_higher_ballot():
    one = preset("three-ballots")
    assert asked(one)[:3] == [(1, "x"), (2, "y"), (3, "y")]
    promises = {
        e.node: e.body.accepted
        for e in one.events
        if e.kind == "message-sent" and e.body.kind == "Promise" and e.body.ballot == 3
    }
    assert promises == {"a1": (1, "x"), "a2": (2, "y")}
    other = preset("three-ballots", "drop:a2~p3.Promise", without=["drop:p3~a3.Prepare"])
    assert (3, "x") in asked(other)


def test_what_is_chosen_depends_on_who_answers():
    """What the hints of three presets promise."""
    again = preset("may-choose", "recover:p1@12", "request:p1:propose:value=z@13")
    assert asked(again)[-1] == (3, "y")
    assert set(decisions(preset("three-ballots", "crash:a2@13")).values()) == {None, "x"}
    assert set(decisions(preset("not-chosen", "crash:a3@15")).values()) == {None, "x"}


def test_a_learner_counts_more_votes_than_it_needs():
    one = run(f"proposers=1&learners=1&{X}")
    heard = [e.why for e in one.events if e.kind == "message-delivered" and e.node == "l1"]
    assert [why.partition("value x in ballot 1")[2] for why in heard] == [
        ", but value x needs 2 votes",
        "; 2 votes are enough, so value x is chosen",
        "; value x was already chosen with 2 votes",
    ]


def test_one_value_under_two_ballots_is_not_chosen():
    one = preset("not-chosen")
    assert held(one, 15) == {"a1": (1, "x"), "a3": (2, "y"), "a2": (3, "x")}
    assert asked(one) == [(1, "x"), (2, "y"), (3, "x"), (4, "y"), (5, "y")]
    assert decisions(one) == {"p1": "y", "p2": "y", "p3": None}
    assert not red(one) and one.report()["budget"]["inside"]
    reached = preset("not-chosen", without=["drop:p3~a1.Accept"])
    assert {value for ballot, value in asked(reached) if ballot > 3} == {"x"}


# --- The duel ------------------------------------------------------------------------------


def test_two_proposers_refuse_each_other_for_ever():
    one = preset("duel", until=397)
    prepared = [
        e.message for e in one.events if e.kind == "message-sent" and "~a1.Pre" in e.message
    ]
    ballots = [
        e.body.ballot for e in one.events if e.kind == "message-sent" and e.message in prepared
    ]
    assert ballots == list(range(1, 101))  # 1 by P1, 2 by P2, 3 by P1 …
    assert "Accepted" not in one.report()["counts"]["by_kind"]
    assert one.report()["end"]["reason"] == "horizon" and [*red(one)] == ["decided"]


def test_chance_ends_a_duel():
    one = preset("duel-ends")
    assert asked(one)[-1][0] == 4 and len(set(decisions(one).values())) == 1
    for seed in range(40):
        ended = preset("duel", backoff=20, seed=seed, until=400)
        assert ended.report()["end"]["reason"] == "quiescence", seed
        assert len(set(decisions(ended).values())) == 1


def test_another_seed_ends_the_duel_with_the_other_value():
    assert set(decisions(preset("duel-ends")).values()) == {"x"}
    assert set(decisions(preset("duel-ends", seed=2)).values()) == {"y"}


def test_refusals_only_save_time():
    told, silent = (
        run(f"{X}&do=request:p2:propose:value=y@1"),
        run(f"nack=0&{X}&do=request:p2:propose:value=y@1"),
    )
    assert decisions(told) == decisions(silent) == {"p1": "y", "p2": "y"}
    assert decided(told) < decided(silent)


def test_a_new_ballot_forgets_what_the_old_one_was_about_to_ask():
    """Its time to think ends in the new ballot, which has no promises yet."""
    one = run(f"think=6&wait=8&backoff=1&until=200&{X}&do=request:p2:propose:value=y@9")
    asking = {e.node for e in one.events if e.kind == "timer-fired" and "think" in str(e.more)}
    assert not asking and not asked(one)  # each ballot takes nine ticks, and is given eight
    for seed in range(60):
        hasty = f"think=5&wait=8&net=1-4&loss=0.1&until=120&seed={seed}"
        one = run(f"{hasty}&{X}&do=request:p2:propose:value=y@{seed % 9}")
        assert not red(one), one.scenario.text


# --- Mistakes ------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("name", "broken"),
    [
        ("skips-phase-1", {"chosen_stays": 5, "agreement": 6}),
        ("ignores-accepted", {"chosen_stays": 10, "agreement": 11}),
        ("adopts-lowest", {"chosen_stays": 16, "agreement": 17}),
        ("skips-promise", {"chosen_stays": 3, "agreement": 4}),
        ("forgets-promise", {"chosen_stays": 3, "agreement": 4}),
        ("half-is-enough", {"agreement": 5}),
        ("reuses-ballots", {"one_value_a_ballot": 10, "agreement": 11}),
    ],
)
def test_a_mistake_and_what_it_breaks(name, broken):
    one = preset(name)
    assert red(one) == broken and not one.report()["budget"]["inside"]
    sound = protocols.Run(one.scenario.mended()).finish()
    assert not red(sound) and sound.report()["budget"]["inside"]


def test_two_ballots_hide_that_the_lowest_is_adopted():
    """Whoever is asked, and whichever Accept is lost: no two of the values differ."""
    for lost in range(64):
        names = [f"p{p}~a{a}.Accept" for p in (1, 2) for a in (1, 2, 3)]
        drops = "".join(f"&do=drop:{name}" for i, name in enumerate(names) if lost >> i & 1)
        query = f"mutation=adopts-lowest&until=18&{X}&do=request:p2:propose:value=y@6"
        assert not red(run(query + drops)), drops


# --- Disks ---------------------------------------------------------------------------------


def test_what_is_on_the_disks():
    roles = {role["name"]: role for role in protocols.describe(SLUG)["roles"]}
    durable = {
        name: {f["name"] for f in role["fields"] if f["durable"]} for name, role in roles.items()
    }
    assert durable == {
        "Proposer": {"ballot"},
        "Acceptor": {"promised", "accepted"},
        "Learner": set(),
    }


def test_a_proposer_that_comes_back_takes_a_higher_ballot():
    one = run(f"proposers=1&{X}&do=crash:p1@1&do=recover:p1@3&do=request:p1:propose:value=y@4")
    assert asked(one) == [(2, "y")]


def test_a_proposer_stays_with_its_value():
    one = run(f"{X}&do=request:p1:propose:value=y@1")
    assert "P1 has already proposed value x and ignores value y." in one.texts
    assert decisions(one)["p1"] == "x"


@pytest.mark.soak
def test_copies_losses_and_late_messages_are_inside_the_budget():
    for seed in range(30):
        lossy = f"proposers=3&acceptors=5&net=1-12&loss=0.2&wait=25&seed={seed}&{X}"
        one = run(
            f"{lossy}&do=request:p2:propose:value=y@2&do=request:p3:propose:value=z@3"
            "&do=copy:p1~a1.Accept:2&do=copy:a2~p1.Promise:2&do=pause:a3@5-40"
        )
        assert one.report()["budget"]["inside"] and not red(one)


@pytest.mark.parametrize(
    "query", ["proposers=0", "acceptors=8", "learners=4", "wait=3", "backoff=0"]
)
def test_refused_parameters(query):
    with pytest.raises(protocols.Refused):
        protocols.parse(f"{SLUG}/?{query}")


def test_statuses_and_headline_show_the_chosen_value():
    one = opened(SLUG, "late")
    assert statuses(one, "p2") == ["proposer", "proposing", "learned x"]
    assert headline(one) == "Value x is chosen in ballot 1. P1 and P2 have learned it."


def test_the_view_fills_only_the_ballot_that_a_majority_has_accepted():
    run = protocols.Run(protocols.preset(SLUG, "three-ballots")).finish()
    assert sorted(cells_at(run, 15)[1]) == ["promise missing", "promise missing", "x"]
    assert cells_at(run, 15)[3] == ["y final"] * 3


def test_the_view_shows_both_values_that_a_bug_gets_chosen():
    reused = protocols.Run(protocols.preset(SLUG, "reuses-ballots")).finish()
    assert cells_at(reused)[1][0] == "x, y final broken"
    halves = protocols.Run(protocols.preset(SLUG, "half-is-enough")).finish()
    assert cells_at(halves) == {1: ["x final broken"] * 2, 2: ["y final broken"] * 2}


def test_a_proposer_finishes_after_a_majority_has_returned():
    player = Player("paxos").add("crash:a2@1", "crash:a3@1").wait(200)
    assert player.word == "Waiting"
    assert player.way_out().wait(25).situation["text"].endswith("P1 has learned it.")


@pytest.mark.parametrize("learners", [0, 1])
def test_in_free_play_a_proposal_after_the_second_crash_waits_for_a_majority(learners):
    """The page presses the button after each crash that meets an idle system."""
    link = protocols.describe(SLUG)["free_play"].replace("learners=0", f"learners={learners}")
    player = Player(link).wait(10).do("crash:a1")
    assert player.request()
    assert player.wait(40).word == ""
    assert player.do("crash:a2").request()
    assert player.wait(60).word == "Waiting"
    assert "P1 cannot complete a ballot: 2 of 3 acceptors are needed" in player.situation["text"]
    assert player.way_out().wait(25).word == ""
    assert asked(player.run)[-1][1] == "x"
    assert player.request()


def test_in_free_play_every_further_proposal_learns_the_first_value():
    player = Player(SLUG).wait(10)
    for _ in range(10):
        assert player.request()
        assert player.pending() == ["decided"]
        assert player.wait(10).pending() == []
    assert [value for _, value in asked(player.run)] == ["x"] * 11
    assert not red(player.run)


def test_a_busy_proposer_takes_no_further_value():
    player = Player(SLUG).add("crash:a1@1", "crash:a2@1")
    assert player.request()
    assert not player.request()
    assert player.latest("button")["why_not"].startswith("Every proposer is still busy")
    assert (
        player.do("request:p1:propose:value=z").run.report()["nodes"]["p1"]["state"]["wish"] == "x"
    )


def test_by_default_a_proposer_that_has_finished_takes_no_further_value():
    assert asked(run(f"{X}&do=request:p1:propose:value=y@10")) == [(1, "x")]


def test_a_learner_whose_votes_are_lost_is_stuck():
    player = Player("paxos/?learners=1&live=1&do=request:p1:propose:value=x@0")
    assert player.add("drop:a1~l1.Accepted", "drop:a2~l1.Accepted").word == "Stuck"
    assert player.do("request:p2:propose:value=y").wait(10).word == ""


def test_nobody_waits_before_a_proposal():
    player = Player(
        "paxos/?live=1&until=20&do=crash:a1@2&do=crash:a2@2&do=request:p1:propose:value=x@0&"
        "do=crash:p1@2"
    )
    assert player.word == ""
    assert player.situation["text"] == ("No value is chosen up to ballot 1.")


# --- Twins ---------------------------------------------------------------------------------


def test_one_twin_acceptor_lets_honest_proposers_learn_different_values():
    one = preset("twin-acceptor")
    assert decisions(one) == {"p1": "x", "p2": "y"}
    assert set(red(one)) == {"agreement", "chosen_stays"}


def test_the_view_shows_a_value_that_is_chosen_with_the_vote_of_a_second_copy():
    one = run(f"{X}&do=request:p2:propose:value=y@5&do=twin:a2:p1/p2@0&do=cut:p1,a1/p2,a3@0")
    assert list(cells_at(one, 8).values()) == [["x final broken"] * 2, ["y final"] * 2]


def test_the_value_of_a_second_copy_is_not_invented():
    one = run("do=twin:p1:/a1,a2,a3@0&do=request:p1_b:propose:value=y@0")
    assert decisions(one)["p1_b"] == "y"
    assert not red(one)


def test_a_twin_proposer_gets_two_values_accepted_in_one_ballot():
    one = run(f"{X}&do=request:p1_b:propose:value=y@0&do=twin:p1:a1/a3@0&do=twin:a2:a1/a3@0")
    assert (held(one, 3)["a1"], held(one, 3)["a3"]) == ((1, "x"), (1, "y"))
    assert "one_value_a_ballot" in red(one)


def test_termination_names_no_chosen_value_if_there_is_none():
    one = run(f"learners=1&{X}&do=drop:p1~a1.Accept&do=drop:p1~a2.Accept")
    assert "L1 has not learned a value yet." in one.world.verdicts


def test_a_timeout_between_the_phases_blames_no_acceptor():
    one = run(f"wait=4&think=3&until=4&{X}")
    assert "P1 timed out between the phases of ballot 1" in sends(one, "Prepare")[-1].why
