"""The account blames only faults that have a part in a problem, and names them as they are."""

import pytest

from protocols import preset
from tests.support.library.player import Player

OVERLAPPING_CUTS = (
    "crdt/?data=g-counter&n=3&start=apart&every=20&seed=1&live=1&until=39"
    "&do=crash:c@15&do=cut:a,c/b@19&do=cut:a/b@19&do=recover:c@27"
    "&do=request:a:increment:by=1@14"
)
CLIENT_RESTARTS = (
    "primary-backup/?rejoin=1&live=1&until=56&do=request:c1:update:value=a@22&do=cut:b/c1@24"
    "&do=crash:p@25&do=crash:c1@27&do=recover:c1@31"
)
ITEM_RETURNS = preset("dynamo", "item-returns")


def test_a_repair_that_only_uncovers_a_problem_is_not_its_cause():
    player = Player(
        "gossip/?n=6&mode=anti-entropy&endless=1&live=1&until=50"
        "&do=traitor:2:invented_version@8&do=cut:0/1@25&do=heal@26"
    )
    assert player.word == "Inconsistent"
    assert player.causes.startswith("Cause: Peer 2 is a traitor.")
    assert player.account[-1].endswith("Cause: 1.")


def test_a_restart_that_only_frees_the_client_does_not_block_a_new_request():
    assert Player(CLIENT_RESTARTS).account[-1].endswith("update b. Cause: 1 and 2 together.")


@pytest.mark.parametrize(
    "link",
    [OVERLAPPING_CUTS, CLIENT_RESTARTS, ITEM_RETURNS._replace(live=True, until=12).text],
    ids=["an older cut drops it too", "a cause", "a blocked message is in flight"],
)
def test_a_cut_that_matters_is_not_said_to_have_dropped_nothing(link):
    assert not [line for line in Player(link).account if "dropped no message" in line]


def test_a_problem_that_needs_no_fault_says_how_that_is_known():
    assert Player(ITEM_RETURNS.text).causes == "A replay without faults has the same problem."


def test_a_node_that_only_catches_up_is_no_working_part_of_a_protocol():
    player = Player(
        "streamlet/?epoch_ticks=4&endless=1&live=1&until=70"
        "&do=pause:v0@22-36&do=crash:v1@24&do=crash:v2@29"
    )
    assert player.title == "Two crashes keep Streamlet waiting"


def test_only_a_lag_between_two_nodes_is_a_slow_link():
    assert "the network slowdown" in "".join(
        map(str, Player(preset("streamlet", "ignores-gaps").text).situation["causes"]["parts"])
    )
    assert "a slow link" in Player("raft/?n=3&live=1&until=30&do=lag:s1/s2:3").title


@pytest.mark.parametrize(
    "link",
    [
        (
            "bully/?n=5&checks=1&live=1&until=60&do=crash:4@16&do=request:2:elect@17"
            "&do=request:3:elect@0&do=traitor:5:withholds_announcement@15"
        ),
        (
            "raft-kv/?n=3&clients=2&prevote=1&check_quorum=1&t=12&h=5&live=1&until=45&do=crash:c1@19"
            "&do=request:c2:write:value=a@20&do=request:s1:campaign@1&do=traitor:s2:higher_term@18"
        ),
    ],
    ids=["bully", "raft-kv"],
)
def test_an_unrelated_crash_lets_no_message_end_the_wait_for_a_traitor(link):
    situations = Player(link).situations()
    began = next(at for at, word, _ in situations if word)
    assert not [at for at, _, text in situations if at > began and "on its way" in text]
