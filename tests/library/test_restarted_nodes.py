"""A node that has crashed is still honest: properties and headlines count what it has done."""

import pytest

from tests.support.library.opening import opened, ran, red
from tests.support.library.shown import headline

TWO_WRONG_REPLIES = "&".join(
    f"do=traitor:{liar}:person&do=say:{liar}~client.Reply:result=3&do=delay:{other}~client.Reply:5"
    for liar, other in ("20", "31")
)


def restarts(nodes, tick):
    return [one for n in nodes for one in (f"crash:{n}@{tick}", f"recover:{n}@{tick + 1}")]


@pytest.mark.parametrize(
    "faults",
    [
        [*restarts("012", 20), "crash:3@32"],
        [*restarts("01", 20), "traitor:2:flip@30", "traitor:3:flip@30"],
    ],
)
def test_a_result_stays_right_when_the_replicas_forget_it(faults):
    one = opened("pbft", "normal", *faults)
    assert not red(one)
    assert headline(one) == "No honest replica remembers any executed operation."


@pytest.mark.parametrize("crashes", ["", "&do=crash:0@5", "&do=crash:0@5&do=crash:1@5"])
def test_a_result_that_two_traitors_invent_is_wrong_also_after_crashes(crashes):
    assert red(ran("pbft", TWO_WRONG_REPLIES + crashes)) == {"believed": 5}


def test_a_restarted_client_waits_only_for_its_new_requests():
    restarted = restarts(["client"], 20)
    assert not red(opened("pbft", "normal", *restarted))
    no_quorum = ["crash:2@20", "crash:3@20", "request:client:submit@25"]
    lost_replies = ["drop:0~client.Reply.2", "cut:1/client@20"]
    assert set(red(opened("pbft", "normal", *restarted, *no_quorum, *lost_replies))) == {"answered"}


@pytest.mark.parametrize(
    ("slug", "preset"),
    [("pbft", "small-quorum"), ("hotstuff", "two-chain"), ("tendermint", "ignores-lock")],
)
def test_an_earlier_restart_hides_no_disagreement(slug, preset):
    violated = red(opened(slug, preset)).keys()
    assert violated and red(opened(slug, preset, *restarts("123", 0))).keys() == violated


def test_an_earlier_restart_hides_no_different_deliveries():
    lie = "mutation=best-effort&do=traitor:0:person&do=say:0~1.Init:value=b"
    assert "consistency" in red(ran("reliable-broadcast", "&do=".join([lie, *restarts("1", 0)])))


@pytest.mark.parametrize("slug", ["hotstuff", "tendermint"])
def test_the_headline_keeps_a_persisted_decision_after_all_nodes_have_restarted(slug):
    restarted = ran(slug, "&".join(f"do={one}" for one in restarts("0123", 40)))
    assert headline(restarted) == headline(ran(slug, ""))
