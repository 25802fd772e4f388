"""PBFT, HotStuff, Tendermint and Nakamoto consensus show how they recover from a fault."""

import pytest

from protocols.views.layout.view_layout import lay_out
from tests.support.library.player import Player
from tests.support.library.reading import state
from tests.support.library.shown import cells_at, statuses


def besides(player):
    return map(player.run.beside, range(len(player.run.events)))


def marks(player):
    return [mark["label"] for one in besides(player) for mark in one.get("marks", ())]


def arrows(player):
    return [one["arrow"] for one in besides(player) if "arrow" in one]


def sentences(player):
    return [text for *_, text in player.situations()]


def after_classic_fault(slug, ticks):
    player = Player(slug).wait(9)
    assert player.request()
    return player.wait(1).try_this(0).wait(ticks)


def test_a_new_view_of_pbft_repeats_an_executed_operation_quietly():
    player = after_classic_fault("pbft", 32)
    assert marks(player)[-8:-1] == [
        "becomes primary",
        *["is prepared for b"] * 3,
        *["executes b"] * 3,
    ]
    last = {one["label"]: one["weight"] for one in arrows(player)}
    assert last["Prepare a again"] == last["Commit a"] == "quiet" != last["Commit b"]


def test_a_restarted_replica_of_pbft_shows_the_reports_until_it_votes_again():
    player = after_classic_fault("pbft", 32).do("recover:0").wait(3)
    assert marks(player)[-1] == "executes b from reports"
    assert player.situation["text"].startswith("Replica 0 has caught up")
    subject, *reports = cells_at(player.run)["0"]
    assert (subject, len(reports)) == ("b", 2)
    assert player.request()
    assert "caught up" not in player.wait(8).situation["text"]


@pytest.mark.slow
def test_hotstuff_shows_the_block_that_a_crashed_leader_costs():
    player = after_classic_fault("hotstuff", 16)
    assert statuses(player.run, "0")[-1] == "next leader"
    assert "Replica 0 leads view 6, but is down" in " ".join(sentences(player))
    assert "view 6 timed out" in player.situation["text"]
    blocks = [cell for row in cells_at(player.run).values() for cell in row]
    assert {"5b gone", "7b final"} <= set(blocks)
    assert {"takes over in view 7", "certifies 7b", "executes b"} <= set(marks(player))


@pytest.mark.slow
def test_no_view_of_hotstuff_fails_after_the_crashed_leader_has_restarted():
    player = after_classic_fault("hotstuff", 16)
    player.repair()
    assert player.wait(4).request()
    assert "commands a, b and c" in player.wait(20).situation["text"]
    assert [one for one in marks(player) if "takes over" in one] == ["takes over in view 7"]


def test_empty_blocks_of_hotstuff_name_the_command_that_they_commit_after_a_timeout():
    player = Player("hotstuff/?n=5&endless=1&live=1").wait(9)
    player.do("request:0:submit:command=b").do("crash:2").wait(16)
    last = [one for one in arrows(player) if one["label"].startswith("Block")][-1]
    assert last["label"] == "Block 11*, after 10*"
    assert last["phase"]["detail"] == "of 8*, and with it 5b"


def test_each_height_of_tendermint_has_its_own_letter_after_a_failed_round():
    player = after_classic_fault("tendermint", 14)
    assert cells_at(player.run)["Locked on"] == ["c", "missing", "c", "c"]
    assert player.do("recover:1").wait(3).request()
    assert [value for _, value, _ in state(player.wait(6).run, "1")["commits"]] == ["a", "c", "d"]
    assert "catches up and decides c" in marks(player)


def test_a_traitor_of_tendermint_reuses_no_decided_letter():
    player = Player("tendermint").wait(9).do("traitor:2:equivocate")
    for _ in range(3):
        assert player.wait(25).request()
    decided = [value for _, value, _ in state(player.wait(25).run, "1")["commits"]]
    assert decided == ["a", "b", "c′", "d"]
    assert "legend traitor" in lay_out(player.run.views_at(-1)["locks"]).groups


def test_nakamoto_tells_why_a_fork_outlasts_its_partition_and_how_it_ends():
    player = Player("nakamoto").wait(31).try_this(0).wait(17).way_out()
    assert "only when a new block is sent" in player.situation["text"]
    assert "Miner b has discarded block b2" in player.wait(9).situation["text"]
    assert {"request for d3", "missing blocks up to d3"} <= {one["label"] for one in arrows(player)}
    assert "block b2" not in player.wait(40).situation["text"]


def test_hotstuff_gives_one_reason_for_two_traitors_and_does_not_claim_progress():
    faults = "do=traitor:1:equivocate@3&do=traitor:4:equivocate@7&do=request:0:submit:command=b@32"
    player = Player(f"hotstuff/?n=6&endless=1&live=1&until=130&{faults}")
    (reason,) = {text for _, word, text in player.situations() if word}
    assert reason.startswith("No new commit")
    assert player.pending() == ["progress"]


def test_hotstuff_commits_on_a_slow_network_because_its_timeout_keeps_doubling():
    assert Player("hotstuff/?endless=1&live=1&until=900&net=20").pending() == []


def test_four_replicas_of_hotstuff_name_the_rotation_of_leaders():
    player = Player("hotstuff/?endless=1&live=1&until=30&do=crash:2@2")
    assert "the leader rotates" in player.situation["text"]


def test_a_partition_of_hotstuff_names_both_sides_and_the_quorum():
    player = Player("hotstuff/?n=6&endless=1&live=1&until=20&do=cut:0,1,2/3,4,5@2")
    assert "5 of 6 replicas are needed" in player.situation["text"]
    assert "Replicas 0, 1 and 2 from Replicas 3, 4 and 5" in player.causes


def test_tendermint_says_that_two_traitors_are_too_many():
    faults = "do=request:2:submit@88&do=traitor:0:split@34&do=traitor:1:split@57"
    player = Player(f"tendermint/?endless=1&live=1&until=120&{faults}")
    assert player.word == "Broken" and "tolerates only 1 traitor" in player.causes


def test_a_long_fork_of_nakamoto_is_folded_behind_its_common_block():
    player = Player("nakamoto").add("cut:a,b,shop/c,d@26").wait(200)
    cells = [cell for row in cells_at(player.run).values() for cell in row]
    assert sum(cell.startswith("…") for cell in cells) == 2
    assert any("final" in cell for cell in cells)
