"""The quorums that protocols declare for the diagram agree with what has happened in the run."""

import sys
from collections import defaultdict
from collections.abc import Iterator
from typing import Any

import pytest

import protocols
from protocols import Run
from protocols.kernel import Quorum, step_quorum
from protocols.kernel.authoring.declarations import declared_in
from protocols.kernel.authoring.diagram import DeclaredQuorums
from protocols.kernel.authoring.mutation import NONE
from protocols.kernel.common.twins import identity
from protocols.kernel.scenario.link_parser import parse_scenario
from tests.support.library.exception_campaign import disturbed_scenario, variants
from tests.support.library.opening import opened, ran
from tests.support.library.preset_runs import annotated_presets, preset_run
from tests.support.protocol_facts import facts_of, where_to_say
from tests.support.seeds import has_reached

RANDOM_RUNS = 3
RANDOM_QUORUMS_MIN = 3
EXTRA_RUNS_MAX = 10
RANDOM_EVENTS_MAX = 300


def declares_quorums(slug: str) -> bool:
    """Says whether the protocol has `@step_quorum`, or imports Quorum for what a node waits for."""
    protocol = protocols.get(slug)
    display = sys.modules.get(f"{protocol.__module__}.display")
    return bool(declared_in(protocol, DeclaredQuorums)) or hasattr(display, "Quorum")


DECLARING = [slug for slug in protocols.catalogue() if declares_quorums(slug)]


def checked_quorums(run: Run) -> int:
    """Checks each quorum of the run, and returns how many there are."""
    scenario, count = run.scenario, 0
    heard: dict[str, set[str]] = defaultdict(set)
    for number, event in enumerate(run.events):
        node, beside = identity(event.node or ""), run.beside(number)
        if event.kind == "message-delivered":
            heard[node].add(identity(event.sender or ""))
        deciding, awaited = beside.get("quorum"), (beside.get("waits") or {}).get("quorum")
        for quorum in filter(None, (deciding, awaited)):
            count += 1
            have = quorum["have"]
            where = f"“{quorum['text']}” at {node}, tick {event.at} of {scenario.text}"
            assert (len(have) >= quorum["needed"]) == (quorum is deciding), (
                f"{where}: `@step_quorum` returns only a complete quorum, and `Waits` only an "
                "incomplete one."
            )
            if scenario.protocol.mutation == NONE:
                assert len(set(have)) == len(have), where
            if not facts_of(scenario.slug).counts_indirectly:
                assert set(have) <= {node, *heard[node]}, (
                    f"{where} counts a node that has sent it nothing. If that is meant, say why "
                    f"in {where_to_say(scenario.slug, 'counts_indirectly')}."
                )
    return count


def random_runs(slug: str, count: int) -> Iterator[Run]:
    """Yields the beginnings of runs with faults. Every second run has a deliberate bug, if any."""
    bugs = variants(slug)[1:] or [""]
    for number in range(count):
        bug = bugs[number // 2 % len(bugs)] if number % 2 else ""
        # The number decides whether a run is live, which must not depend on the bug.
        run = Run(disturbed_scenario(slug, bug, number // 2))
        run.extend(RANDOM_EVENTS_MAX)
        yield run


def labels(run: Run) -> list[tuple[str | None, str]]:
    """Lists the node and the label of each deciding step."""
    found = []
    for number, event in enumerate(run.events):
        if quorum := run.beside(number).get("quorum"):
            found.append((event.node, quorum["text"]))
    return found


def last_wait(run: Run, node: str) -> dict[str, Any]:
    """Finds what the node waits for at the end of the run."""
    waits = {}
    for number, event in enumerate(run.events):
        if event.node == node:
            waits = run.beside(number).get("waits", waits)
    return waits


def test_the_protocols_that_count_a_quorum_declare_it():
    counting = {slug for slug in protocols.catalogue() if facts_of(slug).counts_quorum}
    assert counting - set(DECLARING) == set()


@pytest.mark.parametrize("slug", DECLARING)
def test_the_presets_show_quorums_and_all_are_true(slug):
    assert sum(map(checked_quorums, annotated_presets(slug))) > 0, (
        "Add a preset in which a node reaches its quorum."
    )


@pytest.mark.usefixtures("only_situations")
@pytest.mark.parametrize("slug", DECLARING)
def test_quorums_are_true_in_runs_with_faults(slug, scale):
    runs, reached = RANDOM_RUNS * scale**2, 0
    for number, run in enumerate(random_runs(slug, runs + EXTRA_RUNS_MAX), 1):
        reached += checked_quorums(run)
        if number >= runs and reached >= RANDOM_QUORUMS_MIN:
            break
    assert has_reached(reached >= RANDOM_QUORUMS_MIN), (
        "`@step_quorum` must return a Quorum in usual runs."
    )


@pytest.mark.parametrize(
    ("protocol", "preset", "node", "label"),
    [
        ("raft", "figure-8-broken", "s5", "has 3 votes: S2, S4, S5"),
        ("raft", "copied-vote", "s1", "has 3 votes: S1, S2, S2"),
        ("raft", "two-halves", "s3", "has 2 votes: S3, S4"),
        ("raft-membership", "remove-leader", "s1", "has 2 copies: S2, S3"),
        ("paxos", "half-is-enough", "p2", "has 2 promises: A3, A4"),
        ("kafka", "only-copy", "b1", "replicas needed: only 1, from B1"),
        ("dynamo", "sloppy", "a", "has 2 copies: Server A, D"),
        ("two-phase-commit", "commit", "c", "has 3 yes votes: Site 1, 2, 3"),
    ],
)
def test_a_famous_step_says_whom_it_has_counted(protocol, preset, node, label):
    assert (node, label) in labels(preset_run(protocol, preset))


def test_a_leader_says_whom_it_has_after_a_new_voter_has_raised_the_majority():
    before_it_steps_down = protocols.preset("raft-membership", "no-learner")._replace(until=18)
    waits = last_wait(Run(before_it_steps_down).finish(), "s1")
    assert waits["quorum"]["text"] == "has 2 of 3 copies: S1, S2"


def test_a_commit_by_two_joint_majorities_has_no_label():
    run = preset_run("raft-membership", "joint-consensus")
    commits = [text for _, text in labels(run) if "copies" in text]
    assert len(commits) == 2  # the no-op entry and the new configuration, but not the joint one


def test_a_commit_after_a_timeout_has_no_votes():
    run = preset_run("two-phase-commit", "silence-is-yes")
    assert [text for _, text in labels(run) if "votes" in text] == []


def test_a_paxos_learner_counts_the_votes_in_place_of_the_proposer():
    counting = [node for node, text in labels(opened("paxos", "one-proposer", learners=1))]
    assert counting == ["p1", "l1"]


def test_a_candidate_whose_own_vote_is_half_waits_for_no_quorum():
    assert checked_quorums(ran("raft", "n=2&mutation=half-is-enough")) > 0


@pytest.mark.parametrize(
    ("returned", "said"),
    [
        (3, "a quorum is written `Quorum.*`, not `3`"),
        (Quorum("votes", ["S1"], 1), r"has the ids of nodes \(s1, s2, s3\), not .*S1"),
    ],
)
def test_a_wrong_declaration_is_refused_with_what_is_allowed(returned, said):
    declarations = {"quorums": step_quorum(lambda *_: returned), "_slug": "raft"}
    wrong = type("Wrong", (protocols.get("raft"),), declarations)
    run = Run(parse_scenario("raft/?n=3", lambda _: wrong)).finish()
    with pytest.raises(protocols.errors.ProtocolBug, match=said):
        labels(run)
