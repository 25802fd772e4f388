"""Chain replication: exact counts, whoever dies, a master that errs, and four mistakes."""

from functools import partial

import pytest

import protocols
from tests.support.library.opening import opened, ran, red
from tests.support.library.player import Player
from tests.support.library.restarts import crashes_and_restarts
from tests.support.library.shown import cells_at, headline, status_names

SLUG = "chain-replication"
run, preset = partial(ran, SLUG), partial(opened, SLUG)
A = "do=request:c1:update:value=a@0"


def kinds(one):
    return {k: v for k, v in one.report()["counts"]["by_kind"].items() if k != "Alive"}


def histories(one):
    """What each server that is up has carried out."""
    nodes = one.report()["nodes"].values()
    servers = [node for node in nodes if node["role"] == "Server" and node["up"]]
    return [" ".join(node["state"]["history"]) for node in servers]


def told(one, client="c1"):
    """When the client was answered, and what."""
    state = [(e.at, dict(e.state).get("result")) for e in one.events if e.node == client]
    return [(at, result) for at, result in state if result]


# --- Counts and delays ---------------------------------------------------------------------


@pytest.mark.parametrize("n", range(1, 7))
def test_an_update_costs_one_message_more_than_there_are_servers_and_a_query_two(n):
    one = run(f"n={n}&{A}&do=request:c1:query@8")
    acks = {"Ack": n - 1} if n > 1 else {}
    assert kinds(one) == acks | {"Update": n, "Reply": 1, "Query": 1, "Answer": 1}
    assert told(one) == [(n + 1, "a@c1.1 is done"), (10, "a@c1.1")]
    assert histories(one) == ["a@c1.1"] * n


# --- Whoever dies --------------------------------------------------------------------------


def test_one_in_the_middle_dies_with_an_update():
    one = preset("middle")
    assert told(one) == [(17, "a@c1.1 is done")]
    assert kinds(one)["Reply"] == 1 and histories(one) == ["a@c1.1"] * 2
    later = preset("middle", "crash:s2@3", without=["crash:s2@2"])
    assert told(later) == [(4, "a@c1.1 is done")] and kinds(later)["Reply"] == 1


def test_the_head_dies_and_the_client_sends_again():
    one = preset("head")
    assert told(one) == [(18, "a@c1.1 is done")] and histories(one) == ["a@c1.1"] * 2
    late = preset("head", "crash:s1@6", without=["crash:s1@5"])
    assert told(late)[0] == (8, "a@c1.1 is done") and histories(late) == ["a@c1.1"] * 2


def test_the_tail_dies_and_its_predecessor_answers():
    one = preset("tail")
    assert kinds(one)["Reply"] == 2
    before = preset("tail", "crash:s3@7", without=["crash:s3@s3~c1.Reply"])
    assert kinds(before)["Reply"] == 1 and told(before) == [(16, "a@c1.1 is done")]


def test_the_last_server_has_everything():
    one = preset("last")
    assert [result for _, result in told(one)] == ["a@c1.1 is done", "a@c1.1", "b@c1.3 is done"]
    assert one.report()["budget"]["inside"]
    other = preset("last", "crash:s3@8", without=["crash:s2@8"])
    assert [r for _, r in told(other)] == [r for _, r in told(one)]


@pytest.mark.soak
@pytest.mark.parametrize("n", [3, 4, 6])
def test_any_of_them_may_die_at_any_tick_and_nothing_is_lost(n):
    """One update after the other, and one server less: all inside the budget, all answered."""
    for tick in range(1, 16):
        for dead in range(1, n + 1):
            more = f"{A}&do=request:c2:update:value=b@3&do=request:c2:query@40"
            one = run(f"n={n}&clients=2&{more}&do=crash:s{dead}@{tick}")
            assert not red(one) and one.report()["budget"]["inside"], one.scenario.text
            assert len(set(histories(one))) == 1 and len(histories(one)) == n - 1
            assert one.report()["end"]["reason"] == "goal", one.scenario.text


def test_unequal_delays_within_the_bound_lose_no_ack():
    for seed in range(30):
        one = run(
            f"n=5&net=1-3&seed={seed}&{A}&do=request:c1:update:value=b@12"
            f"&do=crash:s{2 + seed % 4}@{2 + seed % 5}&do=crash:s1@{30 + seed % 3}"
            "&do=request:c1:query@60"
        )
        assert one.report()["budget"]["inside"] and not red(one), one.scenario.text
        assert one.report()["end"]["reason"] == "goal", one.scenario.text


# --- A master that errs --------------------------------------------------------------------


def test_a_late_sign_of_life_is_outside_the_model():
    one = preset("false-alarm")
    assert set(red(one)) == {"stable", "in_process"} and not one.report()["budget"]["inside"]
    patient = preset("false-alarm", patience=25)
    assert not red(patient) and patient.report()["budget"]["inside"]


def test_a_crashed_master_is_not_tolerated():
    one = run("live=1&do=crash:m@1&do=crash:s2@6&do=request:c1:update:value=a@10")
    assert one.report()["budget"]["broken"] == [
        "Master has failed. The guarantees hold only if it never fails."
    ]


def test_the_bound_follows_from_the_parameters():
    assert protocols.get(SLUG)().tolerates().delay == 3
    inside = run(f"net=3&{A}").report()["budget"]["inside"]
    assert inside and not run(f"net=4&{A}").report()["budget"]["inside"]


# --- Mistakes ------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("name", "broken"),
    [
        ("reads-at-head", {"stable": 7}),
        ("head-replies", {"stable": 6}),
        ("hands-on-once", {"prefix": 22, "in_process": 23}),
        ("carries-out-twice", {"prefix": 16, "once": 16}),
    ],
)
def test_a_mistake_and_what_it_breaks(name, broken):
    one = preset(name)
    assert red(one) == broken and not one.report()["budget"]["inside"]
    sound = protocols.Run(one.scenario.mended()).finish()
    assert not red(sound) and sound.report()["budget"]["inside"]


def test_what_the_head_alone_has_answered_is_gone():
    one = preset("head-replies")
    assert told(one) == [(6, "a@c1.1 is done")] and histories(one) == [""]


@pytest.mark.parametrize("query", ["n=0", "n=7", "clients=3", "beat=13", "patience=10"])
def test_refused_parameters(query):
    with pytest.raises(protocols.Refused):
        protocols.parse(f"{SLUG}/?{query}")


def test_status_and_result_show_the_new_tail():
    one = preset("tail")
    assert status_names(one, "s2") == ["middle", "tail"]
    assert headline(one) == ("S1 and S2 have applied update a. The Master has removed S3.")


def test_the_view_shows_an_update_that_has_not_reached_the_tail():
    run = opened("chain-replication", "update-and-query")
    assert cells_at(run, 2) == {"s1": ["a"], "s2": ["a"], "s3": ["missing"], "Confirmed": []}
    assert cells_at(run, 4)["Confirmed"] == ["a final"]


def test_each_crashed_head_comes_back_as_the_tail_with_every_update():
    player = Player(SLUG).wait(10)
    for chain in ("S2, S3, S1", "S3, S1, S2", "S1, S2, S3"):
        player.request()
        player.try_this(1).wait(25).repair()
        assert player.wait(5).situation["text"].endswith(f"The chain is {chain}.")
    assert histories(player.run) == ["a@c1.1 b@c1.2 c@c1.3 d@c1.4"] * 3


@pytest.mark.parametrize("message", ["s1~s2.Update", "s3~c1.Reply"])
def test_without_rejoin_a_dropped_message_is_named(message):
    assert Player(f"{SLUG}/?live=1&until=60&{A}&do=drop:{message}").word == "Stuck"


@pytest.mark.parametrize("message", ["s1~s2.Forward", "s3~c1.Reply", "s2~s1.Ack"])
def test_with_rejoin_a_dropped_message_is_made_up_for(message):
    player = Player(SLUG).add(f"drop:{message}").wait(40)
    assert (player.pending(), player.run.report()["ineffective"]) == ([], [])


@pytest.mark.parametrize("servers", [["s1", "s2"], ["s1", "s3"], ["s2", "s3"]])
def test_all_servers_but_one_may_crash_and_restart_again_and_again(servers):
    for seed in range(5):
        one = crashes_and_restarts(f"{SLUG}/?rejoin=1&clients=2&net=1-3", servers, seed)
        assert one.report()["budget"]["inside"] and not red(one), one.scenario.text
        assert len(set(histories(one))) == 1, one.scenario.text


def test_a_fault_that_was_not_possible_at_the_request_says_so_beside_a_repaired_chain():
    player = Player(SLUG).do("crash:s2").wait(40)
    assert player.request()
    assert player.wait(20).repair()
    middle = player.wait(40).latest("tries")[0]
    assert middle["why_not"] == (
        "Not possible at the latest request. This needs a chain of at least 3 servers."
    )


def test_a_cut_against_the_chain_stops_only_the_acks():
    faults = "do=cut:s2~s1@5&do=request:c1:update:value=a@10"
    player = Player(f"{SLUG}/?rejoin=1&live=1&until=20&{faults}")
    assert player.situation["text"] == "The tail has applied update a, but S1 gets no Ack from S2."


@pytest.mark.parametrize(
    ("faults", "expected"),
    [
        (
            "do=crash:c1@1",
            "S1, S2 and S3 have applied update a. C1 is down.",
        ),
        (
            "do=crash:s1@10&do=recover:s1@11&do=cut:s3~s1@10",
            "Waiting: S1 cannot get the history from S3.",
        ),
        (
            "do=cut:s1/s2@10",
            ("S1, S2 and S3 have applied update a. A new update would have to wait."),
        ),
        (
            "do=cut:s1,s3~c1@1",
            "Waiting: The whole chain has applied update a, but C1 gets no reply.",
        ),
    ],
)
def test_the_situation_says_what_was_done_and_who_waits(faults, expected):
    player = Player(
        f"chain-replication/?rejoin=1&do=request:c1:update:value=a@0&live=1&until=60&{faults}"
    )
    assert f"{player.word}: {player.situation['text']}".removeprefix(": ") == expected


def test_a_server_that_lacks_an_ack_waits_for_the_master():
    player = Player("chain-replication").add("crash:m@14", "request:c1:update:value=b@15")
    assert player.add("crash:s2@18").wait(60).word == "Waiting"


# --- Messages from a server's earlier life -------------------------------------------------


def test_a_restarted_server_ignores_a_state_transfer_for_its_earlier_life():
    one = run(
        "rejoin=1&patience=40&live=1&do=crash:s3@1&do=recover:s3@2&do=delay:s2~s3.State:25"
        "&do=crash:s2@5&do=recover:s2@6&do=request:c1:update:value=a@20&do=crash:s3@28"
        "&do=recover:s3@29&do=request:c1:query@33"
    )
    assert not red(one) and one.report()["budget"]["inside"]
    assert told(one)[-1][1] == "a@c1.1" and histories(one) == ["a@c1.1"] * 3


def test_a_restarted_server_ignores_an_update_that_was_forwarded_to_its_earlier_life():
    """When update a arrives, S1 is the predecessor of S2 again, but has lost the update."""
    one = run(
        f"n=4&rejoin=1&patience=40&live=1&until=60&{A}&do=crash:c1@1&do=delay:s1~s2.Forward:25"
        "&do=crash:s1@2&do=recover:s1@3&do=crash:s4@6&do=recover:s4@7&do=crash:s2@10"
        "&do=recover:s2@11&do=crash:s4@16&do=recover:s4@17"
    )
    assert not red(one) and one.report()["budget"]["inside"]
    assert histories(one) == [""] * 4


def test_a_late_duplicate_of_a_join_moves_no_server():
    player = Player(f"{SLUG}/?rejoin=1&fifo=0&live=1&until=40&do=crash:s1@1&do=recover:s1@2")
    player.add("crash:s2@8", "recover:s2@9", "copy:s1~m.Join", "delay:s1~m.Join*2:20")
    assert player.situation["text"].endswith("The chain is S3, S1, S2.")


def test_a_server_that_restarts_before_the_master_knows_of_its_history_becomes_the_tail():
    """In its old place, S2 would become a head without a predecessor to get the history from."""
    one = run(
        f"rejoin=1&live=1&until=80&{A}&do=crash:s2@7&do=recover:s2@8&do=drop:s2~m.Heartbeat.2"
        "&do=crash:s3@11&do=recover:s3@12&do=crash:s1@17&do=crash:s2@17&do=recover:s2@18"
    )
    assert histories(one) == ["a@c1.1"] * 2


# --- What clients were told ----------------------------------------------------------------


def test_a_removed_tail_that_answers_a_query_violates_linearizability():
    player = Player(
        f"{SLUG}/?rejoin=1&clients=2&live=1&until=30&do=cut:c2,s3/c1,s1,s2,m@2"
        "&do=request:c1:update:value=a@17&do=request:c2:query@24"
    )
    assert (player.word, red(player.run)) == ("Broken", {"linearizable": 26})


def test_a_confirmed_update_is_lost_with_the_last_server():
    assert red(run(f"n=2&live=1&until=10&{A}&do=crash:s1@8&do=crash:s2@8")) == {"stable": 8}


def test_an_update_is_not_lost_while_a_state_transfer_carries_it():
    faults = "do=crash:s2@7&do=recover:s2@8&do=crash:s1@s1~s2.State"
    one = run(f"n=2&rejoin=1&live=1&until=40&{A}&{faults}")
    assert not red(one) and histories(one) == ["a@c1.1"]


@pytest.mark.parametrize(("crash", "violated"), [("12", {"stable"}), ("s1~s2.State.2", set())])
def test_a_lost_state_transfer_saves_no_update_but_its_repetition_does(crash, violated):
    faults = f"do=crash:s2@7&do=recover:s2@8&do=drop:s1~s2.State&do=crash:s1@{crash}"
    assert set(red(run(f"n=2&rejoin=1&live=1&until=40&{A}&{faults}"))) == violated
