"""The phases, marks and colours of the consensus and replication protocols."""

from itertools import groupby

import pytest

from tests.support.library.opening import opened
from tests.support.library.player import Player
from tests.support.library.reading import state
from tests.support.library.shown import cells_at


def shown(run, key):
    return [one[key] for one in map(run.beside, range(len(run.events))) if one.get(key)]


def phase_names(run):
    names = (arrow["phase"]["name"] for arrow in shown(run, "arrow") if "phase" in arrow)
    return [name for name, _ in groupby(names)]


def marks(run):
    return [one["label"] for some in shown(run, "marks") for one in some if not one["broken"]]


@pytest.mark.parametrize(
    ("slug", "names"),
    [
        ("pbft", ["Request", "Pre-prepare", "Prepare", "Commit", "Reply"]),
        ("tendermint", ["Propose", "Prevote", "Precommit"]),
        ("hotstuff", ["View 1: Prepare", "View 2: Pre-commit", "View 3: Commit", "View 4: Decide"]),
        ("reliable-broadcast", ["Init", "Echo", "Ready"]),
        ("paxos", ["Phase 1: Prepare", "Phase 2: Accept"]),
        ("multi-paxos", ["Phase 1: Prepare", "Phase 2: Accept"]),
        ("two-phase-commit", ["Voting", "Decision"]),
        ("three-phase-commit", ["Voting", "Pre-commit", "Decision"]),
        ("zab", ["Election", "Discovery", "Synchronisation"]),
        ("raft", ["Term 1 election"]),
        ("raft-kv", ["Term 1 pre-vote", "Term 1 election"]),
        ("kafka", ["Replication"]),
    ],
)
def test_a_run_without_faults_has_each_phase_once(slug, names):
    assert phase_names(Player(slug).wait(15).run) == names


@pytest.mark.parametrize(
    ("slug", "number", "names"),
    [
        ("pbft", 0, ["View change", "New view"]),
        ("viewstamped-replication", 0, ["View change"]),
        ("three-phase-commit", 0, ["Termination protocol"]),
        ("sentinel", 1, ["Failure detection", "Election", "Failover"]),
        ("abd-register", 0, ["Query"]),
    ],
)
def test_a_fault_adds_its_phases(slug, number, names):
    player = Player(slug).wait(10)
    before = phase_names(player.run)
    after = phase_names(player.try_this(number).wait(35).run)
    assert [one for one in dict.fromkeys(after) if one not in before] == names


def test_pbft_marks_each_replica_twice_and_the_client_once():
    found = marks(Player("pbft").wait(8).run)
    assert found == [*["is prepared"] * 4, *["executes a"] * 4, "accepts result 1"]


def test_a_restarted_site_does_not_commit_again():
    player = Player("two-phase-commit").wait(8).do("crash:p1").do("recover:p1").wait(3)
    votes = ["logs the yes vote"] * 3
    assert marks(player.run) == [*votes, "logs the decision to commit", *["commits"] * 3]


def test_an_abd_server_stores_nothing_during_a_read_of_its_own_value():
    player = Player("abd-register").wait(5).do("request:c2:read").wait(6)
    during_the_read = ["picks a, the newest", "has read a"]
    assert marks(player.run) == [*["stores a"] * 3, "has written a", *during_the_read]


def test_the_attacker_has_a_hue_that_honest_miners_never_have():
    runs = Player("nakamoto").wait(30).run, opened("nakamoto", "twice-spent")
    hues = {(one["colour"], one["hue"]) for run in runs for one in shown(run, "arrow")}
    assert [colour for colour, hue in hues if hue == 0] == ["attacker"]


def test_old_blocks_of_the_winning_chain_are_not_shown_as_abandoned():
    run = Player("nakamoto").wait(150).run
    chain = state(run, "shop")["chain"]
    cells = cells_at(run)
    assert len(chain) > 8
    assert all(cells[block] == [f"{block} final"] for block in chain[-10:-1])
    assert all(cells.get(block, [""])[0] in ("", f"{block} final") for block in chain[:-1])
