"""Three-phase commit: exact costs, nobody blocks whoever dies, and what a cut does to that."""

from itertools import product

import pytest

import protocols
from tests.support.library.opening import opened
from tests.support.library.player import Player
from tests.support.library.reading import since, status
from tests.support.library.shown import cells_at, headline, status_names, statuses
from tests.support.seeds import seeded

SLUG = "three-phase-commit"
KINDS = ("CanCommit", "Vote", "PreCommit", "Ack", "DoCommit", "Abort", "Done")
LETTER = {
    "working": "I",
    "prepared": "R",
    "pre": "P",
    "lost": "L",
    "committed": "C",
    "aborted": "A",
}


def run(query):
    return protocols.Run(protocols.parse(f"{SLUG}/?{query}")).finish()


def preset(name, more=""):
    return protocols.Run(protocols.parse(protocols.preset(SLUG, name).text + more)).finish()


def sent(one):
    """Sends of each kind, in the order of KINDS, and of all others together."""
    counts = dict(one.report()["counts"]["by_kind"])
    return (*(counts.pop(kind, 0) for kind in KINDS), sum(counts.values()))


def states(one):
    """What each node is in at the end, the coordinator first; x: it is down."""
    nodes = one.report()["nodes"].values()
    return "".join(LETTER[node["state"]["state"]] if node["up"] else "x" for node in nodes)


def fine(one):
    """Nobody contradicts anybody, everybody who is up knows, and nothing was asked too much."""
    held = status(one)
    kept = held["agreement"] == held["all_yes"] == held["everybody_learns"] == "holds"
    return kept and one.report()["budget"]["inside"]


# --- The exact costs -----------------------------------------------------------------------


@pytest.mark.parametrize("n", range(1, 7))
def test_a_commit_costs_five_messages_a_participant_or_six(n):
    assert sent(run(f"n={n}")) == (n, n, n, n, n, 0, 0, 0)
    assert sent(run(f"n={n}&confirm=1")) == (n, n, n, n, n, 0, n, 0)


@pytest.mark.parametrize("n", range(1, 7))
def test_five_delays_until_everybody_knows(n):
    assert since(run(f"n={n}"), "everybody_learns") == 5


@pytest.mark.parametrize("n", range(1, 7))
def test_an_abort_goes_to_those_who_have_not_refused(n):
    for i in range(1, n + 1):
        one = run(f"n={n}&do=request:p{i}:refuse@0")
        assert sent(one) == (n, n, 0, 0, 0, n - 1, 0, 0)
        assert states(one) == "A" * (n + 1)


# --- The coordinator dies ------------------------------------------------------------------


@pytest.mark.parametrize(("n", "k"), [(n, k) for n in range(1, 5) for k in range(n + 1)])
def test_whether_anybody_heard_precommit_decides_and_nobody_blocks(n, k):
    one = run(f"n={n}&do=crash:c@{f'c~p{k}.PreCommit' if k else 2}")
    assert states(one)[1:] == ("C" if k else "A") * n
    assert fine(one)


@pytest.mark.parametrize("k", range(1, 4))
def test_whoever_was_not_asked_for_its_vote_aborts_all(k):
    one = run(f"do=crash:c@c~p{k}.CanCommit")
    assert states(one)[1:] == "AAA" and fine(one)


@pytest.mark.parametrize("k", range(1, 4))
def test_one_docommit_is_as_good_as_all(k):
    one = run(f"do=crash:c@c~p{k}.DoCommit")
    assert states(one)[1:] == "CCC" and fine(one)


@pytest.mark.parametrize("coordinator", range(6))
def test_nobody_blocks_when_the_first_to_take_over_dies_as_well(coordinator):
    for first in range(1, 45, 2):
        one = run(f"do=crash:c@{coordinator}&do=crash:p1@{first}")
        assert states(one)[2:] in ("CC", "AA") and fine(one), first


def test_the_last_one_finishes_alone():
    one = run("do=crash:c@3&do=crash:p1@5&do=crash:p2@6")
    assert states(one) == "xxxC" and fine(one)


def test_the_lower_one_leads_where_two_take_over_at_once():
    """Site 1 waits since it heard PreCommit, Site 2 since its vote: here both run out together."""
    one = run("net=1-4&seed=2075&do=crash:c@c~p1.PreCommit")
    asked = [e.sender for e in one.events if e.kind == "message-sent" and "StateReq" in e.message]
    assert asked == ["p1", "p1", "p2", "p2"]
    assert "Site 1 ignores the question of Site 2." in one.texts
    assert states(one) == "xCCC" and fine(one)


@pytest.mark.parametrize("seed", range(4))
def test_inside_the_model_nobody_blocks_and_nobody_contradicts(seed):
    """Delays up to what the patience allows, and any crashes of all but one."""
    rng = seeded(seed)
    for _ in range(40):
        n = rng.randint(1, 5)
        nodes = rng.sample(["c", *(f"p{i}" for i in range(1, n + 1))], rng.randint(0, n))
        crashes = "".join(f"&do=crash:{one}@{rng.randint(0, 60)}" for one in nodes)
        one = run(f"n={n}&net=1-4&seed={rng.randrange(1000)}{crashes}")
        assert fine(one), one.scenario.text


# --- A cut that looks like death ------------------------------------------------------------


def test_of_the_12_cuts_of_three_in_two_four_make_them_contradict_each_other():
    """Those that part all who know how the votes came out from somebody in doubt."""
    found = set()
    for k, alone in product(range(4), range(1, 4)):
        rest = ",".join(f"p{i}" for i in range(1, 4) if i != alone)
        crash = f"c~p{k}.PreCommit" if k else 2
        one = run(f"do=crash:c@{crash}&do=cut:p{alone}/{rest}@5")
        assert status(one)["everybody_learns"] == "holds"
        if status(one)["agreement"] == "violated":
            found.add((k, alone))
    assert found == {(1, 1), (1, 2), (1, 3), (2, 3)}


def test_a_decision_of_a_new_coordinator_cites_the_termination_protocol():
    decided = [e for e in preset("cut").events if e.at == 36 and e.why]
    assert len(decided) == 2 and all("termination protocol" in e.rule for e in decided)


def test_a_message_slower_than_the_patience_is_taken_for_a_death():
    one = run("do=crash:c@c~p1.PreCommit&do=delay:p3~p1.State:30&do=delay:p1~p3.DoCommit:40")
    assert not one.report()["budget"]["inside"]


# --- The presets ---------------------------------------------------------------------------

PRESETS = {
    # name: what each is in, sends of the seven kinds and of others, inside the budget
    "cut": ("xCAA", (3, 3, 1, 1, 0, 1, 0, 5), False),
    "commit": ("CCCC", (3, 3, 3, 3, 3, 0, 0, 0), True),
    "nobody-knows": ("xAAA", (3, 3, 0, 0, 0, 2, 0, 4), True),
    "one-knows": ("xCCC", (3, 3, 3, 3, 2, 0, 0, 4), True),
    "next-takes-over": ("xxCC", (3, 3, 3, 3, 1, 0, 0, 7), True),
    "returns": ("CCCC", (3, 3, 3, 3, 5, 0, 0, 7), True),
    "too-many-down": ("CCCC", (6, 5, 3, 3, 3, 3, 0, 0), True),
    "timers-alone": ("xCAA", (3, 3, 1, 1, 0, 0, 0, 0), False),
    "no-ack-aborts": ("xxCC", (3, 3, 3, 2, 1, 1, 0, 3), False),
    "returns-and-decides": ("xCAA", (3, 3, 1, 1, 0, 1, 0, 3), False),
}


def test_every_preset_is_named_here():
    assert [one.name for one in protocols.get(SLUG).presets] == list(PRESETS)


@pytest.mark.parametrize("name", PRESETS)
def test_a_preset_comes_to_what_its_text_says(name):
    one = preset(name)
    ended, counts, inside = PRESETS[name]
    assert (states(one), sent(one)) == (ended, counts)
    assert status(one)["everybody_learns"] == "holds"
    assert (status(one)["agreement"] == "holds") == one.report()["budget"]["inside"] == inside


def test_the_one_who_knew_takes_its_knowledge_with_it():
    one = run("do=crash:c@c~p1.PreCommit&do=crash:p1@p1~c.Ack")
    assert states(one) == "xxAA" and fine(one)


@pytest.mark.parametrize("at", [12, 50])
def test_whoever_comes_back_asks_and_obeys(at):
    one = run(f"do=crash:c@c~p1.PreCommit&do=recover:c@{at}")
    assert states(one) == "CCCC" and fine(one)


def test_a_participant_that_comes_back_is_told_too():
    assert states(run("do=crash:p3@3&do=recover:p3@20")) == "CCCC"


# --- Beside two-phase commit ----------------------------------------------------------------

OTHER = "two-phase-commit"
OUTCOMES = {
    # accident: two-phase and three-phase, what the participants are in
    "coordinator-dies": ("RRR", "AAA"),
    "one-told": ("CCC", "CCC"),
    "both-die": ("xRR", "xAA"),
    "cut-off": ("CRR", "CAA"),
    "refused": ("AAA", "AAA"),
    "vote-lost": ("AAA", "AAA"),
}


def test_the_same_accident_blocks_the_one_and_splits_the_other():
    for place, slug in enumerate((OTHER, SLUG)):
        assert [one.name for one in protocols.get(slug).accidents] == list(OUTCOMES)
        for one in protocols.get(slug).accidents:
            query = "&".join(f"do={each}" for each in one.do)
            found = protocols.Run(protocols.parse(f"{slug}/?{query}")).finish()
            assert states(found)[1:] == OUTCOMES[one.name][place], (slug, one.name)
            assert found.report()["ineffective"] == []


def test_statuses_and_headline_show_the_takeover():
    one = opened(SLUG, "one-knows")
    assert statuses(one, "p1") == [
        "undecided",
        "in doubt",
        "precommitted",
        "taking over",
        "committed",
    ]
    assert headline(one) == "Sites 1, 2 and 3 commit. The Coordinator is down."


def test_the_view_marks_the_different_outcomes_of_a_partition():
    run = protocols.Run(protocols.preset(SLUG, "cut")).finish()
    assert cells_at(run)["p1"] == ["yes", "committed final broken", "✓"]
    assert cells_at(run)["p2"] == ["yes", "aborted final broken", "missing"]


# --- One transaction after another ---------------------------------------------------------


def playing(*interventions, query="keep_asking=1", until=100):
    return Player(f"{SLUG}/?{query}&live=1&until={until}").add(*interventions)


def test_the_crash_that_blocks_two_phase_commit_does_not_block_in_a_later_transaction():
    player = playing("request:c:begin@7", "crash:c@9")
    assert {word for _, word, _ in player.situations()} == {""}
    assert player.situation["text"].startswith("Transaction 2: Sites 1, 2 and 3 abort.")


def test_a_partition_breaks_agreement_and_a_later_transaction_does_not_hide_it():
    player = playing("request:c:begin@7", until=14).try_this(2).wait(40)
    assert "A silent node counts as crashed" in player.situation["text"]
    player.do("heal").request()
    assert player.wait(10).word == "Broken"
    assert player.situation["text"].startswith("Transaction 2: The Coordinator and Sites 2 and 3")


def test_after_a_crash_of_all_nodes_they_decide_once_all_have_restarted():
    crashes = [f"crash:{node}@4" for node in ("c", "p1", "p2", "p3")]
    player = playing(*crashes, "recover:c@6", "recover:p1@8", "recover:p2@10")
    assert player.situation["text"].endswith("cannot learn the outcome.")
    assert "Site 3 is down" in player.causes
    assert player.way_out().wait(35).situation["text"] == "All 4 nodes abort."


def test_a_restarted_site_asks_again_after_a_partition():
    faults = ("crash:p2@3", "cut:p2/c,p1,p3@4", "recover:p2@20", "heal@50")
    assert playing(*faults).situation["text"] == "All 4 nodes commit."
    assert playing(*faults, query="keep_asking=0").way_out().word == ""


def test_a_site_in_doubt_votes_no_and_learns_the_earlier_outcome():
    player = playing("drop:c~p2.DoCommit", "request:c:begin@7", "request:c:begin@14", until=20)
    logs = player.run.report()["nodes"]["p2"]["state"]["other_logs"]
    assert logs == {"1": ["prepared", "pre", "committed"], "2": ["aborted"], "3": []}
    assert player.situation["text"] == "Transaction 3: All 4 nodes commit."


@pytest.mark.soak
def test_crashes_and_restarts_keep_agreement_among_many_transactions():
    requests = [f"request:c:begin@{tick}" for tick in range(7, 90, 7)]
    for seed in range(12):
        rng, faults = seeded(seed), []
        for node in rng.sample(["c", "p1", "p2", "p3"], 3):
            tick = rng.randint(1, 30)
            faults += [f"crash:{node}@{tick}", f"recover:{node}@{tick + rng.randint(1, 40)}"]
        player = playing(*requests, *faults, query=f"keep_asking=1&net=1-2&seed={seed}", until=170)
        assert player.run.report()["budget"]["inside"]
        assert (player.word, player.pending()) == ("", []), player
        assert status(player.run)["agreement"] == "holds"


def test_the_diagram_tells_precommitted_from_in_doubt_and_says_why_a_site_aborts():
    player = Player(SLUG).wait(40)
    assert status_names(player.run, "p1")[1:] == ["[in doubt]", "precommitted", "committed"]
    run = player.try_this(0).run
    labels = [
        one["label"] for n in range(len(run.events)) for one in run.beside(n).get("marks", ())
    ]
    assert labels == ["finds no PreCommit: aborts", "aborts", "aborts"]


def test_the_coordinator_has_its_article():
    player = playing("pause:c@3-200")
    assert (
        player.situation["text"] == "Sites 1, 2 and 3 have decided. The Coordinator cannot decide."
    )


@pytest.mark.parametrize(
    ("faults", "expected"),
    [
        ("do=crash:p1@0&do=crash:c@2&do=crash:p2@2&do=recover:p1@5&do=recover:p2@6", "xAA"),
        ("do=crash:p1@2&do=crash:c@2&do=crash:p2@2&do=recover:p1@5&do=recover:c@9", "AAx"),
    ],
)
def test_a_node_that_restarts_with_an_empty_log_aborts_and_unblocks_the_others(faults, expected):
    assert states(run(f"n=2&{faults}")) == expected


@pytest.mark.parametrize("more", ["", "&do=crash:c@c~p1.Abort&do=recover:c@3"])
def test_a_site_answers_a_question_before_it_leaves_an_undecided_transaction(more):
    one = run(
        "live=1&until=200&do=request:p2:refuse@0&do=crash:c@c~p2.CanCommit&do=recover:c@1"
        f"&do=crash:p1@2&do=crash:p2@3&do=recover:p1@3{more}&do=request:c:begin@3&do=crash:c@4"
        "&do=recover:c@10&do=recover:p2@10"
    )
    assert fine(one)


def test_a_duplicate_of_a_state_does_not_count_as_an_ack():
    one = run("do=crash:c@c~p1.PreCommit&do=copy:p2~p1.State&do=delay:p1~p2.PreCommit:3")
    assert one.report()["budget"]["inside"]
    assert one.report()["nodes"]["p2"]["state"]["log"] == ["prepared", "pre", "committed"]
