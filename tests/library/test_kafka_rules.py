"""Kafka: a written schedule for each rule that the presets do not need."""

import pytest

from tests.support.library.reading import sends, state, status
from tests.support.library.schedules import changes, played

A = "request:p:produce:value=a@2"


def run(schedule, query=""):
    return played("kafka", schedule, query)


def confirmed(one):
    return [record for _, record in state(one, "p")["confirmed"]]


def isrs(one):
    """Each ISR that the controller has stored after the start."""
    return [" ".join(isr) for _, isr in changes(one, "c", "isr")]


def logs_of(one, broker):
    return [" ".join(log) for _, log in changes(one, broker, "log")]


# --- The producer --------------------------------------------------------------------------


def test_a_former_leader_refuses_a_record_and_the_producer_asks_for_the_leader():
    one = run(
        "request:c:move:to=b2@0 drop:c~p.Metadata request:p:produce:value=a@2"
        " request:p:produce:value=b@8"
    )
    assert [(e.sender, e.body.error) for e in sends(one, "Refused")] == [("b1", "not the leader")]
    assert (confirmed(one), logs_of(one, "b1")) == (["2b"], ["2b"])


def test_a_confirmation_after_the_timeout_does_not_answer_another_record():
    one = run(
        f"{A} delay:b1~p.Produced:25 request:p:produce:value=b@28 drop:p~b1.Produce.2", "until=35"
    )
    assert (confirmed(one), state(one, "p")["waiting"]) == (["1a"], ["b"])


@pytest.mark.parametrize("node", ["p", "b1"])
def test_late_metadata_does_not_bring_back_an_earlier_leader(node):
    one = run(f"request:c:move:to=b2@0 request:c:move:to=b3@2 delay:c~{node}.Metadata:5")
    assert changes(one, node, "leader") == [(3, "b3")]


@pytest.mark.parametrize(
    "schedule",
    [
        "crash:b2@0 crash:b3@0 request:p:produce:value=a@15",
        "request:c:move:to=b2@2 request:p:produce:value=a@2",
    ],
)
def test_the_producer_asks_for_the_leader_only_if_its_own_leader_denies_to_lead(schedule):
    one = run(schedule, "until=20")
    assert (len(sends(one, "Refused")), sends(one, "FindLeader")) == (1, [])


def test_the_producer_keeps_its_last_leader_while_the_partition_has_none():
    one = run(f"request:c:move:to=b2@0 drop:c~p.Metadata crash:b1@2 crash:b2@2 {A}", "n=2 until=30")
    assert (sends(one, "Metadata")[-1].body.leader, state(one, "p")["leader"]) == (None, "b1")


# --- Confirming records --------------------------------------------------------------------


def test_the_leader_confirms_only_the_records_that_the_whole_isr_stores():
    one = run(f"{A} request:p:produce:value=b@3 cut:b1~b3@5", "until=12")
    assert (logs_of(one, "b1")[-1], confirmed(one)) == ("1a 1b", ["1a"])


def test_with_acks_1_a_small_isr_refuses_no_record():
    one = run("crash:b2@0 crash:b3@0 request:p:produce:value=a@15", "acks=1 until=20")
    assert (confirmed(one), state(one, "b1")["high_watermark"]) == (["1a"], 0)


def test_a_follower_that_has_missed_the_high_watermark_gets_it_with_its_next_fetch():
    assert changes(run(f"{A} drop:b1~b2.Fetched.2"), "b2", "high_watermark") == [(11, 1)]


# --- Joining and leaving the ISR -----------------------------------------------------------


def test_a_follower_joins_the_isr_only_with_the_records_of_earlier_epochs():
    """B2 leads without knowing that record a is committed. B3 reaches B2's high watermark, 0."""
    one = run(
        "cut:b1/b3@0 cut:b2~b3@0 request:p:produce:value=a@15 cut:b1/b2@19"
        " request:c:move:to=b2@19 request:c:move:to=b3@25",
        "until=28",
    )
    assert (confirmed(one), state(one, "b2")["high_watermark"]) == (["1a"], 0)
    assert list(state(one, "b2")["fetched"]) == ["b3"]
    assert (isrs(one), status(one)["durability"]) == (["b1 b2"], "holds")


def test_a_follower_that_fetches_but_receives_nothing_leaves_the_isr():
    one = run(f"cut:b1~b3@0 {A}", "until=40")
    assert (isrs(one), confirmed(one)) == (["b1 b2"], ["1a"])


def test_a_follower_joins_the_isr_only_with_all_committed_records():
    one = run(f"{A} powerloss:b3@8 recover:b3@9 cut:b1~b3@9", "until=20")
    assert list(state(one, "b1")["fetched"]["b3"]) == [2, 0]
    assert isrs(one) == ["b1 b2"]


def test_a_fetch_from_before_a_power_loss_does_not_put_a_follower_into_the_isr():
    one = run(f"{A} powerloss:b3@8 recover:b3@9 cut:b1/b3@9", "until=20")
    assert list(state(one, "b1")["fetched"]["b3"]) == [1, 1]
    assert isrs(one) == ["b1 b2"]


def test_the_controller_rejects_the_proposal_of_a_former_leader():
    """B1's proposal of B1 and B2 arrives when B2 and B3 have committed a record without B1."""
    one = run(
        "cut:b1/b3@0 delay:b1~c.AlterIsr:15 request:c:move:to=b2@13 cut:b1/b2@13"
        " request:p:produce:value=a@15 request:c:move:to=b1@32",
        "until=35",
    )
    assert confirmed(one) == ["2a"]
    assert (isrs(one), status(one)["durability"]) == (["b2 b3"], "holds")


def test_a_fenced_leader_steps_down_when_its_proposal_is_rejected():
    one = run("cut:b1/b3@0 drop:b1~c.Heartbeat drop:b1~c.Heartbeat.2", "until=14")
    assert (state(one, "c")["fenced"], state(one, "b1")["role"]) == (["b1"], "follower")


def test_the_leader_keeps_its_proposal_until_the_controller_answers():
    one = run("cut:b1/b3@0 cut:b1/b2@3 cut:b1~c@11", "session=30 until=24")
    assert [event.body.isr for event in sends(one, "AlterIsr")] == [("b1", "b2")] * 3


def test_no_broker_is_an_eligible_leader_once_the_isr_is_large_enough_again():
    one = run("crash:b2@1 crash:b3@6 recover:b2@22")
    assert [elr for _, elr in changes(one, "c", "elr")] == [("b3",), ()]


# --- Late and repeated fetches and replies -------------------------------------------------


def test_the_leader_ignores_a_late_fetch():
    one = run(f"{A} copy:b2~b1.Fetch:1 delay:b2~b1.Fetch*2:6", "until=12")
    assert [e.receiver for e in sends(one, "Fetched") if e.body.records] == ["b2", "b3"]


def test_the_leader_ignores_a_fetch_from_an_earlier_epoch():
    """B2's late fetch says that it stores record a, which B2 has deleted since."""
    one = run(
        f"{A} cut:b1~b3@0 delay:b2~b1.Fetch.2:14 request:c:move:to=b3@5 request:c:move:to=b1@12"
        " cut:b1~b2@12",
        "until=22",
    )
    assert logs_of(one, "b2") == ["1a", ""]
    assert list(state(one, "b1")["fetched"]["b2"]) == [1, 0]


def test_a_former_leader_answers_no_fetch_while_the_partition_has_no_leader():
    """B2 has the only copy of record a, and still takes B1 for the leader of epoch 1."""
    one = run(f"{A} cut:b2/c@7 powerloss:b1@20 recover:b1@21", "n=2 until=35")
    assert (state(one, "b1")["leader_epoch"], logs_of(one, "b2")) == (1, ["1a"])


@pytest.mark.parametrize(
    ("schedule", "log"),
    [
        (f"{A} delay:b1~b2.Fetched:20 crash:b2@4 crash:b1@5 recover:b2@6", []),
        (
            (
                f"cut:b1/b2@0 request:c:move:to=b2@0 {A} request:c:move:to=b1@4 heal@5"
                " delay:b1~b2.Diverged:20 crash:b2@8 crash:b1@9 recover:b2@10"
            ),
            ["2a"],
        ),
    ],
)
def test_a_follower_ignores_a_reply_while_the_partition_has_no_leader(schedule, log):
    follower = state(run(schedule, "n=2 min_isr=1 until=30"), "b2")
    assert (follower["leader"], follower["log"]) == (None, log)


@pytest.mark.parametrize("reply", ["Fetched", "Fetched.2"])
def test_a_follower_ignores_a_repeated_reply(reply):
    plain, one = run(A, "live=1 until=12"), run(f"{A} copy:b1~b2.{reply}:1", "live=1 until=12")
    assert logs_of(one, "b2") == ["1a"]
    assert len(sends(one, "Fetch")) == len(sends(plain, "Fetch"))


DIVERGED = f"cut:b1/b2@0 {A} request:c:move:to=b2@4 heal@6"


def test_a_follower_does_not_truncate_again_for_a_repeated_reply():
    one = run(
        f"{DIVERGED} request:p:produce:value=b@8 copy:b2~b1.Diverged:1 delay:b2~b1.Diverged*2:10",
        "n=2",
    )
    assert (logs_of(one, "b1"), confirmed(one)) == (["1a", "", "2b"], ["2b"])


def test_with_fsync_a_truncation_survives_a_power_loss():
    assert logs_of(run(f"{DIVERGED} powerloss:b1@20", "n=2 fsync=1 until=21"), "b1") == ["1a", ""]


# --- The controller ------------------------------------------------------------------------


@pytest.mark.parametrize(
    "late",
    [
        "delay:b2~c.Heartbeat:25 crash:b2@6 recover:b2@7 crash:b2@9",
        "crash:b2@1 recover:b2@2 delay:b2~c.Register:25 crash:b2@3 recover:b2@4 crash:b2@6",
    ],
)
def test_a_message_from_before_a_restart_does_not_unfence_a_broker(late):
    assert state(run(late, "live=1 until=33"), "c")["fenced"] == ["b2"]


def test_a_repeated_registration_does_not_remove_a_broker_from_the_isr_again():
    one = run("crash:b2@1 recover:b2@2 copy:b2~c.Register:1 delay:b2~c.Register*2:10")
    assert isrs(one) == ["b1 b3", "b1 b2 b3"]


def test_the_controller_repeats_metadata_that_a_broker_has_missed():
    one = run("request:c:move:to=b2@1 drop:c~b3.Metadata", "lag=30")
    assert (changes(one, "b3", "leader"), isrs(one)) == ([(12, "b2")], [])


@pytest.mark.parametrize(
    ("schedule", "query"),
    [
        ("request:c:move:to=b1@5", ""),
        ("cut:b1/b2@0 request:c:move:to=b2@15", ""),
        ("crash:b2@1 crash:b1@7 request:c:move:to=b1@25", "n=2 mutation=last-replica-stays"),
    ],
)
def test_the_leadership_moves_only_to_a_running_follower_in_the_isr(schedule, query):
    assert state(run(schedule, f"{query} until=27"), "c")["leader_epoch"] == 1


@pytest.mark.parametrize("bug", ["", "mutation=last-replica-stays"])
def test_a_restarted_controller_watches_the_brokers_again(bug):
    assert isrs(run("crash:b3@1 crash:c@2 recover:c@3", f"until=20 lag=60 {bug}")) == ["b1 b2"]


# --- Late messages of a broker that has shut down ------------------------------------------

LATE_HEARTBEAT = "delay:b2~c.Heartbeat:5 request:b2:shut_down@7"


@pytest.mark.parametrize("more", ["", "crash:c@9 recover:c@10"])
def test_a_late_heartbeat_does_not_bring_a_stopped_broker_back_into_the_isr(more):
    one = run(f"{LATE_HEARTBEAT} {more}", "live=1 until=25")
    assert isrs(one) == ["b1 b3"]
    assert [at for at, _ in changes(one, "c", "fenced")] == [8]


def test_a_stopped_broker_rejoins_after_its_next_start():
    assert isrs(run(f"{LATE_HEARTBEAT} request:b2:start@14")) == ["b1 b3", "b1 b2 b3"]


def test_a_registration_that_arrives_after_the_shutdown_elects_no_stopped_broker():
    one = run(
        "request:b2:shut_down@1 request:b1:shut_down@3 request:b2:start@5 delay:b2~c.Register:4"
        " request:b2:shut_down@6",
        "n=2 live=1 until=25",
    )
    assert changes(one, "c", "leader") == [(4, None)]
