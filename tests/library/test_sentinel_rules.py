"""Redis Sentinel: a written schedule for each rule that the presets do not need.

If R1 crashes at tick 3, the Sentinels suspect it at tick 12. S2 asks for votes at tick 15, is
elected at 17, selects R2 at 19 and announces it at 21.
"""

import pytest

from tests.support.library.player import Player
from tests.support.library.reading import sends, state
from tests.support.library.schedules import changes, played

A = "request:c1:write:value=a@1"


def run(schedule, until, query=""):
    return played("sentinel", schedule, f"{query} live=1 until={until}")


def values(writes):
    return "".join(write[0] for write in writes)


def data_of(one, server):
    """The server's data after each change."""
    return [values(writes) for _, writes in changes(one, server, "data")]


def phases(one, sentinel):
    return [phase for _, phase in changes(one, sentinel, "phase")]


# --- Clients -------------------------------------------------------------------------------


def test_a_client_asks_the_next_sentinel_if_one_does_not_answer():
    one = run(f"crash:s1@0 {A}", 15)
    assert [event.receiver for event in sends(one, "WhoIsMaster")] == ["s1", "s2"]
    assert values(state(one, "c1")["confirmed"]) == "a"


def test_a_confirmation_after_the_timeout_does_not_answer_another_write():
    one = run(f"{A} delay:r1~c1.Ok:12 request:c1:write:value=b@13 drop:c1~r1.Write.2", 20)
    assert (values(state(one, "c1")["confirmed"]), state(one, "c1")["unanswered"]) == ("a", ["b"])


def test_a_further_write_does_not_postpone_the_timeout_of_the_first():
    one = run(f"{A} crash:r1@2 request:c1:write:value=b@6", 15)
    assert changes(one, "c1", "master") == [(3, "r1"), (11, None)]


def test_a_late_answer_of_a_sentinel_starts_no_timeout():
    assert changes(run(f"{A} delay:s1~c1.MasterIs:15", 30), "c1", "master") == [(11, "r1")]


def test_a_former_master_refuses_a_write_and_the_client_finds_the_new_one():
    one = run(
        f"{A} crash:r1@6 recover:r1@30 request:c1:write:value=b@50 request:c1:write:value=c@53", 60
    )
    client = state(one, "c1")
    assert (client["refused"], list(client["confirmed"])) == (["b"], ["a@r1.1", "c@r2.1"])


# --- Replication ---------------------------------------------------------------------------


def test_a_restarted_replica_fetches_what_it_has_missed():
    one = run(f"{A} crash:r2@2 recover:r2@8", 12)
    assert (data_of(one, "r2"), sends(one, "FullCopy")) == (["a"], [])


def test_a_replica_appends_no_write_after_a_gap():
    one = run(f"{A} request:c1:write:value=b@2 drop:r1~r2.Copy", 9)
    assert data_of(one, "r2") == ["ab"]


def test_a_replica_appends_no_write_twice():
    assert data_of(run(f"{A} delay:r1~r2.Copy:6", 15), "r2") == ["a"]


def test_a_late_copy_of_the_former_master_is_ignored():
    one = run(f"{A} delay:r1~r2.Copy:30 delay:r1~r3.Copy:30 crash:r1@5", 40)
    assert data_of(one, "r2") == data_of(one, "r3") == []


def test_a_late_full_copy_of_the_former_master_is_ignored():
    one = run(
        f"{A} crash:r1@7 recover:r1@9 delay:r1~r2.FullCopy:30 delay:r1~r3.FullCopy:30 crash:r1@12",
        45,
        "persistence=0",
    )
    assert data_of(one, "r2") == data_of(one, "r3") == ["a"]


def test_a_late_full_copy_deletes_no_newer_write():
    """R1 has copied b from R2, and is the only server with b after the crash of R2."""
    one = run(
        f"{A} cut:c1,r1,s1/r2,s2,r3,s3,c2@3 heal@30 deliver:r2~r1.FullCopy@80 cut:r2/r3@55 "
        "request:c2:write:value=b@60 crash:r2@80",
        110,
        "clients=2",
    )
    assert one.report()["budget"]["inside"]
    assert data_of(one, "r1") == ["a", "", "b"]


def test_a_replica_sends_no_writes_to_a_server_that_takes_it_for_the_master():
    one = run("cut:r3/s1,s2,s3@0 crash:r1@3 recover:r1@25 request:c1:write:value=a@45", 60)
    assert (state(one, "r3")["master"], state(one, "r1")["replicas"]) == ("r1", [])
    assert (data_of(one, "r1"), data_of(one, "r3")) == (["a"], [])


# --- Is the master down? -------------------------------------------------------------------


def test_a_sentinel_that_alone_suspects_the_master_starts_no_failover():
    one = run("cut:s1/r1@0", 30)
    assert (state(one, "s1")["suspecting"], phases(one, "s1")) == (["s1"], [])


def test_a_late_agreement_does_not_renew_a_suspicion_that_has_ended():
    one = run("pause:r1@3-14 delay:s2~s1.DownReply:4 delay:s3~s1.DownReply:4", 20)
    assert (state(one, "s1")["suspecting"], phases(one, "s1")) == ([], [])


def test_a_late_agreement_about_the_former_master_does_not_count_for_the_new_one():
    one = run("crash:r1@3 delay:s3~s1.DownReply:19 cut:s1/r2@22", 34)
    assert (state(one, "s1")["master"], state(one, "s1")["suspecting"]) == ("r2", ["s1"])


def test_a_sentinel_asks_for_no_agreement_during_a_failover():
    assert {event.at for event in sends(run("crash:r1@3", 25), "IsDown")} == {12}


def test_a_pong_before_the_election_cancels_the_failover():
    one = run("pause:r1@3-14", 25)
    assert (phases(one, "s2"), sends(one, "AskVote")) == (["waiting", "watching"], [])


def test_the_pong_of_a_master_that_has_become_a_replica_does_not_count():
    one = run("crash:s1@0 crash:r1@3 recover:r1@25 crash:s2@50 crash:s3@50 recover:s1@53", 65)
    assert (state(one, "r1")["master"], state(one, "s1")["master"]) == ("r2", "r1")
    assert state(one, "s1")["suspecting"] == ["s1"]


def test_a_suspicion_of_the_new_master_does_not_count_for_the_former_one():
    """S1 hears nothing of the failover, and keeps asking about R1."""
    one = run("cut:s2,s3,r2,r3~s1@0 crash:r1@3 crash:r2@23", 38)
    assert state(one, "s3")["suspecting"]
    answers = [e.body for e in sends(one, "DownReply") if e.receiver == "s1" and e.at > 33]
    assert {(answer.master, answer.down) for answer in answers} == {("r1", False)}


# --- The election and the promotion --------------------------------------------------------


def test_a_sentinel_with_an_old_configuration_gets_no_vote():
    one = run("crash:s1@0 crash:r1@3 cut:s2,s3,r2,r3~s1@23 recover:s1@24", 75, "quorum=1")
    votes = {(e.body.epoch, e.body.granted) for e in sends(one, "Vote") if e.receiver == "s1"}
    assert votes == {(1, False), (2, False)}


def test_a_refused_vote_does_not_count():
    one = run("crash:r1@3 fire:s1.election@15 fire:s3.election@15", 25)
    assert {phases(one, sentinel)[-1] for sentinel in ("s1", "s2", "s3")} == {"candidate"}


def test_a_vote_from_an_earlier_epoch_does_not_count():
    one = run("crash:s1@0 crash:r1@3 delay:s3~s2.Vote:30 crash:s3@37", 50, "quorum=1")
    assert (state(one, "s2")["epoch"], phases(one, "s2")[-1]) == (2, "candidate")
    assert state(one, "s2")["won"] == []


def test_an_offset_that_arrives_after_the_selection_promotes_no_second_replica():
    one = run("crash:r1@3 delay:r2~s2.InfoReply:3", 30)
    assert [event.receiver for event in sends(one, "Promote")] == ["r3"]


def test_a_sentinel_announces_no_promotion_after_its_failover_has_timed_out():
    one = run("crash:r1@3 delay:r2~s2.Promoted:15", 36)
    assert state(one, "s2")["adopted"] == []


# --- Correcting servers --------------------------------------------------------------------


@pytest.mark.parametrize(
    ("schedule", "query", "until"),
    [
        pytest.param("crash:r1@13 cut:s1/s2,s3@13", "", 55, id="it suspects the master"),
        pytest.param("cut:s2/r1@0 fire:s1.correct_r2@25", "quorum=1", 26, id="it has voted"),
    ],
)
def test_a_sentinel_demotes_no_server_while_the_master_may_be_replaced(schedule, query, until):
    """S2 promotes R2 and crashes. S1 pings R2, because R1 does not list it."""
    one = run(f"cut:r1/r2@0 {schedule} crash:s2@s2~r2.Promote", until, query)
    assert [set(servers) for _, servers in changes(one, "s1", "disagreeing")][:2] == [{"r2"}, set()]
    assert [event for event in sends(one, "Follow") if event.sender == "s1"] == []


def test_a_sentinel_does_not_correct_a_server_that_follows_the_master_again():
    one = run("crash:r1@3 recover:r1@25 cut:s3/r1@25 heal@31", 60)
    assert "s3" not in {e.sender for e in sends(one, "Follow") if e.receiver == "r1"}


@pytest.mark.parametrize("query", ["net=4", "net=4&quorum=1&down_after=30"])
def test_the_situation_names_a_failover_timeout_that_is_too_short(query):
    player = Player(f"sentinel/?retries=1&{query}&live=1&until=200&do=crash:r1@5")
    assert player.word == "Waiting"
    assert "failover timeout of 20 ticks" in player.situation["text"]
    assert (player.way_out().word, player.pending()) == ("", [])


def test_a_sentinel_selects_again_if_the_replicas_answer_late_and_one_is_down():
    one = run("crash:r1@5 crash:r5@5", 100, "n=5 net=3 failover_timeout=30")
    assert state(one, "s1")["master"] == "r2"
