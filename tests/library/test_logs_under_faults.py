"""What the replicated logs say under several faults, one-way cuts and pauses."""

import json

import pytest

import protocols
from tests.support.library.player import Player

RAFT = "raft/?n=5&t=6&h=3&seed=8&live=1"
MULTI_PAXOS = "multi-paxos/?wait=8&t=8&live=1&do=request:r1:submit:command=a@0"
KAFKA = "kafka/?retries=1&live=1&do=request:p:produce:value=a@2"
SENTINEL = "sentinel/?retries=1&live=1&do=request:c1:write:value=a@1"


def said(player):
    return f"{player.word}: {player.situation['text']}".removeprefix(": ")


def drawn(player):
    """All that stands beside the events: labels, bands and state views."""
    besides = map(player.run.beside, range(len(player.run.events)))
    return json.dumps(list(besides), ensure_ascii=False, default=str)


@pytest.mark.parametrize(
    ("link", "needed", "causes"),
    [
        (
            f"{RAFT}&until=60&do=cut:s1,s2/s3,s4,s5@30&do=crash:s5@42", "3 of 5",
            "a partition separates S1 and S2 from S3, S4 and S5; S5 is down",
        ),
        (
            "zab/?live=1&until=120&do=cut:client,z3/z1,z2@30&do=crash:z1@70", "2 of 3",
            "a partition separates Z3 and Reader from Z1 and Z2; Z1 is down",
        ),
    ],
)  # fmt: skip
def test_a_partition_and_a_crash_are_both_causes(link, needed, causes):
    player = Player(link)
    assert said(player) == f"Waiting: No leader can be elected: {needed} servers are needed."
    assert player.causes == f"Causes: {causes}."


@pytest.mark.parametrize(
    ("link", "end"),
    [
        (f"{RAFT}&do=crash:s5@22&do=cut:s4~s3@21", "S5 is down; S4 cannot reach S3."),
        (f"{RAFT}&do=pause:s2@10-210", "S5 leads term 1. S2 is paused."),
        (f"{RAFT}&do=pause:s5@23-223", "S5, the leader of term 1, is paused."),
        (f"{SENTINEL}&do=pause:s3@26-226", "has write a. Sentinel 3 is paused."),
        (f"{KAFKA}&do=pause:c@9-209", "record a. The Controller is paused."),
    ],
)
def test_a_remark_has_the_direction_of_a_cut_and_tells_a_pause_from_it(link, end):
    assert said(Player(f"{link}&until=70")).endswith(end)


def test_raft_names_a_candidate_that_cannot_win():
    player = Player(f"raft/?{protocols.get('raft').presets[0].query}")
    texts = [text for at, _, text in player.situations() if at == 21]
    assert texts == ["There is no leader. S3 is a candidate, so far without a majority."]


def test_a_crashed_leader_is_ticked_only_when_another_one_leads():
    player = Player("raft").wait(20).try_this(0)
    assert not player.latest("tries")[0]["occurred"]
    assert player.wait(30).latest("tries")[0]["occurred"]


def test_multi_paxos_waits_while_its_leader_is_paused_and_the_others_are_apart():
    player = Player(f"{MULTI_PAXOS}&until=60&do=cut:r3~r2@20&do=pause:r1@15-215")
    assert said(player) == "Waiting: No replica can take over from R1."
    assert player.way_out().wait(30).word == ""


def test_multi_paxos_says_that_the_command_of_an_isolated_leader_was_not_chosen():
    faults = "do=cut:r1/r2,r3@13&do=heal@68&do=request:r1:submit:command=b@22"
    player = Player(f"{MULTI_PAXOS}&until=90&{faults}")
    assert said(player).endswith("have executed command a. Command b was not chosen.")
    assert said(player.do("request:r2:submit:command=b").wait(5)).endswith("commands a and b.")


def test_paxos_remembers_that_a_crashed_proposer_has_learned_the_value():
    player = Player("paxos").wait(10).do("crash:p1").do("recover:p1")
    assert said(player) == "Value x is chosen in ballot 1. P1 has learned it."


def test_raft_membership_says_that_a_server_could_not_be_added():
    player = Player("raft-membership").wait(20).do("crash:s4").do("request:s2:add:server=s4")
    assert said(player) == "Waiting: S4 cannot catch up, so S2 cannot add it."
    assert player.causes == "Cause: S4 is down."
    assert "Voters: S1, S2, S3 and S4;" in said(player.fork().way_out().wait(20))
    assert said(player.wait(20)).startswith("S4 did not catch up, so it was not added.")


def test_a_band_says_that_a_lone_replica_only_asks_for_a_view_change():
    player = Player("viewstamped-replication").wait(20).do("cut:c1,r0,r1/r2").wait(20)
    assert "view 1 is asked for" in drawn(player)
    assert "replaces the primary" not in drawn(player)


def test_kafka_names_the_brokers_that_may_lead_and_explains_only_marks_that_it_shows():
    player = Player(f"{KAFKA}&until=40&do=crash:b2@6&do=crash:b3@11").do("crash:b1").wait(20)
    assert said(player) == "Waiting: The Controller cannot elect a leader: only B1 and B3 may lead."
    assert "ELR: eligible" not in drawn(player)
    assert "ELR: eligible" in drawn(player.do("recover:b3"))


def test_kafka_commits_while_only_the_controller_is_cut_off():
    player = Player(f"{KAFKA}&until=60&do=cut:c/b1,b2,b3,p@9&do=request:p:produce:value=b@40")
    assert len(player.run.report()["nodes"]["p"]["state"]["confirmed"]) == 2
    assert (player.word, said(player).endswith("B1 still commits records.")) == ("", True)


def test_kafka_counts_a_duplicated_confirmation_once():
    player = Player(f"{KAFKA}&until=20&do=copy:b1~p.Produced")
    assert said(player).startswith("Kafka has confirmed and kept record a.")


@pytest.mark.parametrize(
    ("link", "label"),
    [
        (f"{SENTINEL}&do=request:c1:write:value=b@39", "Copy of write b"),
        (f"{KAFKA}&do=request:p:produce:value=b@20", "Fetch reply: record 1b"),
    ],
)
def test_a_repetition_without_a_fault_is_a_quiet_arrow(link, label):
    shown = drawn(Player(f"{link}&until=45"))
    assert shown.count(f'"label": "{label}"') == 2
    assert shown.count(f'"label": "appends {label.split()[-2]} b"') == 2


def test_kafka_explains_the_copies_that_retries_leave():
    faults = "do=crash:c@20&do=cut:p,b1,b2/b3,c@20&do=request:p:produce:value=b@22"
    player = Player(f"{KAFKA}&until=80&{faults}")
    assert said(player).endswith("Retries have left 3 copies of record b.")
    logs = player.run.views_at(len(player.run.events) - 1)["logs"]
    assert logs.content.caption.startswith("Record b is stored 3 times.")


def test_sentinel_says_when_no_failover_is_possible():
    player = Player(f"{SENTINEL}&until=20&do=crash:s2@10")
    assert "failover" not in said(player)
    assert "No failover is possible: it needs 2 of 3 Sentinels." in said(player.do("crash:s3"))


def test_sentinel_says_what_it_does_about_an_old_master():
    player = Player(f"{SENTINEL}&until=90&do=crash:r1@10&do=recover:r1@50")
    assert "tells Redis 1 to follow Redis 2" in drawn(player)


def test_zab_says_what_becomes_of_the_proposal_of_an_isolated_leader():
    player = Player("zab").wait(30)
    assert player.request()
    player.wait(5).try_this(1).wait(50)
    assert "Z3 must delete its uncommitted proposal 1.1a to rejoin." in said(player)
    arrows = (player.run.beside(n).get("arrow", {}) for n in range(len(player.run.events)))
    phases = [one["phase"]["name"] for one in arrows if "phase" in one]
    assert "Election" not in phases[-4:]
    assert "Z3 has deleted its uncommitted proposal 1.1a." in said(player.do("heal").wait(30))


@pytest.mark.parametrize(
    "slug", ["primary-backup", "chain-replication", "lease", "quorum-store", "abd-register"]
)
def test_the_button_does_not_soon_repeat_a_value(slug):
    clicks = Player(slug).wait(30).latest("button")["do"]
    assert len({one.rpartition("=")[2] for one in clicks}) == 10
