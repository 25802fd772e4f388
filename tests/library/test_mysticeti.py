"""Mysticeti: worked DAGs, a plain model of its commit rules, lies, and catching up."""

from itertools import product

import pytest

import protocols
from protocols.story.facts.folds import folds
from tests.support.library.player import Player
from tests.support.library.reading import sends, sent, state, status
from tests.support.library.shown import final_situation
from tests.support.seeds import seeded

SAFETY = ("agreement", "one_per_slot", "total_order")
# Each block with the authors of the parents that it omits.
ONE_CERTIFICATE = {"D2": "A", "A3": "D", "B3": "A", "C3": "A", "D3": "A"}
TWO_VOTES = {"C2": "A", "D2": "A"}


def run_of(query):
    return protocols.Run(protocols.parse(f"mysticeti/?{query}")).finish()


def run_omitting(omitted, rounds, n=4, fault="delay:{}:5"):
    messages = (
        f"{author.lower()}~{block[0].lower()}.Block.{int(block[1:]) - 1}"
        for block, authors in omitted.items()
        for author in authors
    )
    faults = "".join(f"&do={fault.format(one)}" for one in messages)
    return run_of(f"n={n}&last_round={rounds}{faults}")


def lying(*lies, rounds=3):
    said = "".join(f"&do=say:a~{one}" for one in lies)
    return run_of(f"last_round={rounds}&do=traitor:a:person{said}")


def outcome(run, nodes="abcd"):
    """The decided slots and the order, which must be the same at these nodes."""
    first, *others = (
        (
            {int(slot): block or "skip" for slot, (block, _) in one["decided"].items()},
            " ".join(one["output"]),
        )
        for one in (state(run, node) for node in nodes)
    )
    assert all(one == first for one in others)
    return first


def is_safe(run):
    return all(status(run)[name] == "holds" for name in SAFETY)


def test_four_rounds_commit_two_leaders_directly():
    run = run_of("last_round=4")
    assert outcome(run) == ({1: "A1", 2: "B2"}, "A1 B1 C1 D1 B2")
    assert run.report()["counts"]["by_kind"] == {"Block": 48}


def test_a_crashed_leader_is_skipped_directly():
    run = run_of("last_round=4&do=crash:a@0")
    assert outcome(run, "bcd") == ({1: "skip", 2: "B2"}, "B1 C1 D1 B2")


def test_one_certificate_leaves_a_slot_undecided_until_its_anchor_commits_it():
    assert outcome(run_omitting(ONE_CERTIFICATE, 5)) == ({2: "B2", 3: "C3"}, "")
    run = run_omitting(ONE_CERTIFICATE, 6)
    assert outcome(run)[1] == "A1 B1 C1 D1 B2 C2 D2 C3 A2 A3 B3 D3 D4"
    assert state(run, "b")["decided"]["1"] == ["A1", "D4"]


@pytest.mark.parametrize("omitted", [TWO_VOTES, ONE_CERTIFICATE | {"D4": "A"}])
def test_an_anchor_without_a_certificate_in_its_history_skips_the_slot(omitted):
    assert outcome(run_omitting(omitted, 6))[0] == {1: "skip", 2: "B2", 3: "C3", 4: "D4"}


def test_a_skipped_slot_is_no_anchor():
    run = run_omitting(ONE_CERTIFICATE | {"A5": "D", "B5": "D", "C5": "D"}, 7)
    assert state(run, "b")["decided"]["1"] == ["A1", "A5"]


def test_a_later_leader_does_not_replace_an_undecided_anchor():
    omitted = ONE_CERTIFICATE | {"A5": "D", "B5": "D"}
    assert outcome(run_omitting(omitted, 8)) == ({2: "B2", 3: "C3", 5: "A5", 6: "B6"}, "")
    decided = state(run_omitting(omitted, 9), "b")["decided"]
    assert (decided["4"], decided["1"]) == (["", "C7"], ["A1", "A5"])


def test_of_two_leader_blocks_only_the_one_with_three_votes_is_committed():
    run = lying("d.Block:payload=b")
    assert outcome(run) == ({1: "A1"}, "A1")
    assert state(run, "b")["dag"]["D2"] == ["A1′", "B1", "C1", "D1"]
    assert {one.body.wanted for one in sends(run, "Fetch") if one.node == "d"} == {("A1",)}


def test_a_traitor_can_vote_for_its_second_block_and_certify_it():
    later = (f"{to}.Block.{lie}" for to in "bcd" for lie in ("2:extends=b", "3:extends=a"))
    run = lying("c.Block:payload=b", "d.Block:payload=b", *later)
    assert outcome(run, "bcd") == ({1: "A1′"}, "A1′")
    assert "3 votes in round 2 and 4 certificates" in final_situation(run)


def test_blocks_that_differ_only_in_their_parents_have_different_names():
    dag = state(lying("b.Block.2:omits=c", "c.Block.2:omits=d"), "d")["dag"]
    versions = ["".join(parents) for block, parents in dag.items() if block.startswith("A2")]
    assert sorted(versions) == ["A1B1C1", "A1B1C1D1", "A1B1D1"]


def test_a_block_without_a_quorum_of_parents_is_refused():
    run = lying("b.Block.2:omits=cd")
    assert state(run, "b")["dag"]["B3"] == ["B2", "C2", "D2"]


@pytest.mark.parametrize("strategy", ["random", "split", "equivocate"])
def test_a_lying_twin_gives_no_two_blocks_one_name(strategy):
    run = run_of(f"do=twin:a:b/c,d@0&do=traitor:a:{strategy}&do=drop:d~a_b.Block.2")
    dags = [state(run, node)["dag"] for node in ("a", "a_b", "b", "c", "d")]
    blocks = {(block, *parents) for dag in dags for block, parents in dag.items()}
    assert len(blocks) == len({one[0] for one in blocks}) > 24
    assert is_safe(run)


def test_a_validator_waits_for_the_leader_block_only_until_the_timeout():
    late = "do=deliver:a~d.Block@9&do=cut:d~a,b,c@2&last_round=3"
    assert "A1" in state(run_of(f"{late}&leader_timeout=5"), "d")["dag"]["D2"]
    assert "A1" not in state(run_of(f"{late}&leader_timeout=4"), "d")["dag"]["D2"]


class Model:
    """The commit rules for a whole DAG without traitors. A block is (round, author)."""

    def __init__(self, authors, rounds, omitted):
        self.authors, self.rounds, self.omitted = authors, rounds, omitted
        self.quorum = 2 * (len(authors) // 3) + 1

    def row(self, number):
        return [(number, author) for author in self.authors if 1 <= number <= self.rounds]

    def leader(self, slot):
        return slot, self.authors[(slot - 1) % len(self.authors)]

    def name(self, block):
        return f"{block[1]}{block[0]}"

    def parents(self, block):
        omitted = self.omitted.get(self.name(block), "")
        return {one for one in self.row(block[0] - 1) if one[1] not in omitted}

    def history(self, block):
        found = {block}
        for _ in range(block[0]):
            found = found.union(*map(self.parents, found))
        return found

    def verdict(self, slot):
        leader = self.leader(slot)
        votes = {one for one in self.row(slot + 1) if leader in self.parents(one)}
        proofs = {b for b in self.row(slot + 2) if len(self.parents(b) & votes) >= self.quorum}
        if len(proofs) >= self.quorum:
            return self.name(leader)
        if len(self.row(slot + 1)) - len(votes) >= self.quorum:
            return "skip"
        for later in range(slot + 3, self.rounds):
            if (verdict := self.verdict(later)) is None:
                break
            if verdict != "skip":
                return self.name(leader) if proofs & self.history(self.leader(later)) else "skip"
        return None

    def outcome(self):
        verdicts = {slot: one for slot in range(1, self.rounds) if (one := self.verdict(slot))}
        order, slot = [], 1
        while slot in verdicts:
            if verdicts[slot] != "skip":
                order += sorted(self.history(self.leader(slot)) - set(order))
            slot += 1
        return verdicts, " ".join(map(self.name, order))


def check_random_dag(seed, authors, rounds=10):
    """Returns the kinds of decisions, as (is committed, is indirect)."""
    rng, omitted, n = seeded(seed), {}, len(authors)
    for number, author in product(range(2, rounds + 1), authors):
        likely = authors + authors[(number - 2) % n]  # the leader twice
        omitted[f"{author}{number}"] = sorted(set(rng.sample(likely, n // 3)) - {author})
    fault = rng.choice(("delay:{}:5", "delay:{}:20", "drop:{}"))
    run, model = run_omitting(omitted, rounds, n, fault), Model(authors, rounds, omitted)
    assert state(run, "a")["dag"] == {
        model.name(block): sorted(map(model.name, model.parents(block)))
        for block in product(range(1, rounds + 1), authors)
    }, run.scenario.text
    assert outcome(run, authors.lower()) == model.outcome(), run.scenario.text
    return {(bool(block), bool(anchor)) for block, anchor in state(run, "a")["decided"].values()}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("authors", "count"),
    [
        ("ABCD", 12),
        pytest.param("ABCD", 300, marks=pytest.mark.long_soak),
        pytest.param("ABCDEFG", 40, marks=pytest.mark.long_soak),
    ],
)
def test_faults_build_any_dag_and_the_validators_decide_as_the_model(authors, count):
    kinds = set().union(*(check_random_dag(seed, authors) for seed in range(count)))
    assert len(kinds) == 4


def test_deleting_old_rounds_does_not_change_the_order():
    whole = state(run_of("last_round=16&do=crash:a@9"), "b")
    kept = state(run_of("endless=1&until=62&do=crash:a@9"), "b")
    assert kept["output_start"] > 1
    assert kept["output"] == whole["output"][kept["output_start"] - 1 :]


@pytest.mark.parametrize(
    ("faults", "needs_snapshot"),
    [
        ("do=crash:d@60&do=recover:d@70", False),
        ("do=crash:d@6&do=recover:d@70", True),
        ("do=cut:d/a,b,c@6&do=heal@70", True),
        ("do=cut:a,b/c,d@6&do=heal@70", False),
        ("do=pause:d@6-70", True),
    ],
)
def test_a_validator_catches_up_and_leads_again_with_a_bounded_state(faults, needs_snapshot):
    run = run_of(f"endless=1&until=110&{faults}")
    late, other = state(run, "d"), state(run, "a")
    assert is_safe(run)
    assert abs(late["next_slot"] - other["next_slot"]) <= 1
    assert {block[0] for block in late["final"][-4:]} == set("ABCD")
    assert bool(sent(run, "Snapshot")) == needs_snapshot
    assert sent(run, "Fetch") <= 6
    assert len(late["dag"]) + len(late["waiting"]) <= 40


@pytest.mark.parametrize("fault", ["cut:{}@0", "lag:{}:30"])
def test_a_growing_timeout_bounds_the_dag_if_each_validator_misses_another(fault):
    faults = "".join(f"&do={fault.format(one)}" for one in ("a~b", "b~c", "c~d", "d~a"))
    released = state(run_of(f"endless=1&until=100{faults}"), "a")
    assert not released["final"]
    assert len(released["dag"]) > 90
    free_play = protocols.parse(protocols.describe("mysticeti")["free_play"] + faults)
    run = protocols.Run(free_play._replace(until=200)).finish()
    assert is_safe(run)
    assert max(len(dict(one.state).get("dag", ())) for one in run.events) < 90


@pytest.mark.parametrize(
    ("fault", "word"), [("traitor:b:silent", "Stuck"), ("crash:b@0", "Waiting")]
)
def test_the_situation_says_when_a_silent_traitor_prevents_the_quorum(fault, word):
    run = run_of(f"endless=1&live=1&until=20&do=traitor:a:silent&do={fault}")
    assert run.situation_at(len(run.events) - 1)["word"] == word


def test_the_others_do_not_wait_for_a_validator_that_only_listens():
    run = run_of("endless=1&live=1&until=60&do=cut:a~b,c,d@5")
    assert {run.situation_at(number)["word"] for number in range(40, len(run.events))} == {""}


def test_rounds_with_commits_are_not_folded_as_repetitions():
    played = Player("mysticeti").wait(40).run
    assert folds(played.events, played.beside, len(played.events)) == []


def test_nobody_is_called_cut_off_who_commits_the_same_slots_a_tick_later():
    cuts = "".join(f"&do=cut:{one}@5" for one in ("a~b", "b~c", "c~d", "d~a"))
    run = run_of(f"endless=1&backoff=1&live=1&until=130{cuts}")
    shown = (run.beside(number).get("situation") for number in range(len(run.events)))
    assert not [one["text"] for one in shown if one and one["word"]]
    assert all(state(run, node)["final"] for node in "abcd")
