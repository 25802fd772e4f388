"""What the replicated logs say in free play, and the rules that only free play turns on."""

import pytest

import protocols
from protocols import Run
from protocols.kernel.common.errors import Refused
from tests.support.library.player import Player
from tests.support.seeds import seeded


def said(player):
    return f"{player.word}: {player.situation['text']}".removeprefix(": ")


def marks(player):
    besides = map(player.run.beside, range(len(player.run.events)))
    return [mark["label"] for one in besides for mark in one.get("marks", ()) if not mark["broken"]]


def after_requests(slug, count, ticks=20):
    player = Player(slug).wait(ticks)
    for _ in range(count):
        player.request()
        player.wait(ticks)
    return player


def state_of(player, node):
    return player.run.report()["nodes"][node]["state"]


def press(player, number):
    return player.do(player.latest("further_buttons")[number]["do"][0]).wait(30)


def test_raft_says_what_is_committed_and_what_a_lost_majority_blocks():
    player = after_requests("raft", 3)
    assert said(player) == "S5 leads term 1. All 5 servers have committed 3 entries."
    player.do("crash:s1", "crash:s2", "crash:s3").request()
    cannot = "S5 cannot commit entry 1d, and nobody can take over"
    assert said(player) == f"Waiting: {cannot}: 3 of 5 servers are needed."
    assert player.situation["way_out"]["label"] == "Restart S1"
    assert said(player.way_out().wait(10)) == (
        "S5 leads term 1. All 3 running servers have committed 4 entries."
    )


@pytest.mark.parametrize(
    ("slug", "deaf", "heard"),
    [
        ("raft", "s1,s2,s3,s4~s5", "s5~s1,s2,s3,s4"),
        ("multi-paxos", "r2,r3~r1", "r1~r2,r3"),
        ("viewstamped-replication", "r1,r2~r0", "r0~r1,r2"),
    ],
)
def test_heartbeats_keep_a_leader_in_place_that_gets_no_replies(slug, deaf, heard):
    player = after_requests(slug, 1)
    unanswered = player.fork().do(f"cut:{deaf}").wait(40)
    assert unanswered.word == ""
    assert said(unanswered).endswith("would have to wait for a majority.")
    unanswered.request()
    assert unanswered.wait(20).word == "Waiting"
    assert player.do(f"cut:{heard}").word == player.wait(40).word == ""


@pytest.mark.parametrize(("slug", "cut"), [("raft", "s2,s3,s4,s5~s1"), ("multi-paxos", "r1,r2~r3")])
def test_a_server_that_sends_but_cannot_receive_deposes_every_leader(slug, cut):
    player = after_requests(slug, 0).do(f"cut:{cut}").wait(60)
    assert said(player).endswith("trying to lead, which can depose a working leader.")
    assert player.way_out().wait(40).word == ""


def test_a_follower_without_its_disk_catches_up_only_under_another_leader():
    link = "raft-kv/?live=1&until=200&do=request:s1:campaign@2&do=request:c1:write:value=a@7"
    player = Player(f"{link}&do=wipe:s2@20")
    assert said(player).startswith("Inconsistent: S2 has lost log entries and cannot catch up")
    assert player.way_out().wait(20).word == ""
    assert state_of(player, "s2")["value"] == "a"


def test_a_leader_whose_followers_have_all_lost_their_disks_is_stuck():
    player = after_requests("raft-kv", 1).do("wipe:s2", "wipe:s3")
    player.request()
    assert player.wait(60).word == "Stuck"
    assert state_of(player, "s1")["value"] == "a"


@pytest.mark.parametrize(("slug", "end"), [("raft-kv", "C1 has read a."), ("zab", "value a.")])
def test_the_situation_has_the_result_of_the_button_for_reading(slug, end):
    assert said(press(after_requests(slug, 1), 0)).endswith(end)


def test_the_buttons_of_raft_membership_offer_only_changes_that_succeed():
    player = Player("raft-membership").wait(30)
    assert [one["label"] for one in player.latest("further_buttons")] == ["Add S4", "Remove S1"]
    assert "Voters: S1, S2, S3 and S4;" in said(press(player, 0))
    assert "Voters: S2, S3 and S4;" in said(press(player, 1))
    assert said(player).endswith("S1 is removed, but still asks for votes.")
    assert player.latest("further_buttons")[0]["why_not"].startswith("S1 has a higher term")


def test_multi_paxos_gets_a_new_leader_and_the_old_one_catches_up_without_a_command():
    player = after_requests("multi-paxos", 1).do("crash:r1").wait(25)
    assert player.request()
    player.wait(10).do("recover:r1").wait(10)
    assert said(player).endswith("leads, and all 3 replicas have executed commands a, b and c.")
    assert {word for _, word, _ in player.situations()} == {""}


def test_multi_paxos_without_a_leader_timeout_offers_to_take_over():
    player = Player("multi-paxos/?live=1&until=40&do=crash:r1@6&do=request:r1:submit:command=a@0")
    assert (player.word, player.situation["way_out"]["label"]) == ("Waiting", "Let R2 take over")
    assert said(player.way_out().wait(10)).startswith("R2 leads,")


def test_a_leader_timeout_must_leave_time_for_a_heartbeat():
    with pytest.raises(Refused, match="t=3 must be 0 or at least 4"):
        protocols.parse("multi-paxos/?t=3")


@pytest.mark.soak
@pytest.mark.parametrize("slug", ["multi-paxos", "kafka", "sentinel"])
def test_timeouts_and_retries_keep_safety_under_loss_and_crashes(slug):
    for seed in range(8):
        rng, link = seeded(seed), protocols.describe(slug)["free_play"]
        scenario = protocols.parse(link.replace("seed=1", f"seed={seed}&loss=0.15&net=1-4"))
        nodes, scenario = list(scenario.protocol.places), scenario._replace(until=150)
        asked = str(scenario.do[0]).partition("=")[0]
        for at, letter in enumerate("bcdefg", 1):
            node = rng.choice(nodes)
            request = asked.replace("r1", node) if slug == "multi-paxos" else asked
            scenario = scenario.add(f"{request}={letter}@{15 * at}")
        for at in (20, 60, 100):
            node = rng.choice(nodes) if slug != "kafka" else "b1"
            scenario = scenario.add(f"crash:{node}@{at}").add(f"recover:{node}@{at + 25}")
        rows = Run(scenario).finish().report()["properties"]
        assert {row["status"] for row in rows if row["type"] == "safety"} == {"holds"}, seed


SPLIT_BRAIN = (
    "sentinel/?live=1&do=cut:c1,r1,s1/r2,r3,s2,s3@11&do=heal@44&do=request:c1:write:value=a@1"
    "&do=request:c1:write:value=b@15&do=request:c1:write:value=c@21"
)


def test_sentinel_keeps_two_masters_and_lost_writes_in_view():
    assert said(Player(f"{SPLIT_BRAIN}&until=40")) == (
        "Inconsistent: Redis 1 and Redis 2 are both masters. "
        "Of these, only the old Redis 1 has writes b and c."
    )
    player = Player(f"{SPLIT_BRAIN}&until=100")
    assert (
        said(player) == "Lost: 2 confirmed writes are gone: Redis 2, the new master, lacks them. "
        "Sentinel's design allows this."
    )
    assert said(player.way_out()) == "Redis 2 is master and has write a. Refused: writes b and c."


def test_min_replicas_is_the_way_out_where_it_saves_all_writes():
    player = after_requests("sentinel", 0).try_this(0).wait(80)
    assert player.situation["way_out"]["parameters"] == "min_replicas=1"
    assert said(player.way_out()).startswith("Writes x and y were refused, so Client 1 sent them")
    expected = {"starts to refuse writes", "refuses x: no replica", "resends writes x and y"}
    assert expected <= set(marks(player))
    player.do("request:c1:write:value=x")
    assert said(player.wait(5)) == "Redis 2 is master and has writes a, x, y and x."
    assert any(text.endswith("and refuses writes.") for *_, text in player.situations())


def test_sentinel_says_who_misses_the_master_and_why_it_is_demoted_late():
    player = after_requests("sentinel", 0).try_this(0).wait(80)
    texts = [text for *_, text in player.situations()]
    assert any(one.startswith("Sentinels 2 and 3 cannot hear Redis 1") for one in texts)
    assert any("two masters until a Sentinel demotes Redis 1" in one for one in texts)
    assert "sees two masters and waits" in marks(player)


def test_raft_kv_marks_a_retry_as_a_duplicate_only_if_it_is_not_applied():
    player = after_requests("raft-kv", 1).try_this(0).wait(20)
    assert marks(player)[-2:] == ["commits write a of term 1", "duplicate, not applied again"]
    assert "Entry 2a was a retry" in said(player)
    bug = Player(f"{player.scenario.text}&mutation=applies-retries")
    assert marks(bug)[-1] == "applies write a again"
    assert said(player.do("recover:s1")).endswith("S1 has yet to catch up.")
    assert marks(player.wait(8))[-1] == "catches up to index 4"


def test_raft_membership_shows_the_new_majority_before_the_change_is_committed():
    player = after_requests("raft-membership", 1).try_this(0).wait(20)
    assert marks(player)[-4:] == [
        "now needs 3 of 4 voters", "joins the voters", "wins: 3 of 4 votes suffice",
        "commits 1+S4 at index 3",
    ]  # fmt: skip
    leaderless = next(text for *_, text in player.situations() if "the last leader" in text)
    assert "majority: " in leaderless


def test_kafkas_way_out_starts_a_broker_that_was_shut_down():
    player = after_requests("kafka", 0).do("request:b2:shut_down", "request:b3:shut_down")
    assert player.request()
    assert player.situation["way_out"]["label"] == "Start B2 and B3"
    assert player.way_out().wait(20).word == ""


@pytest.mark.slow
def test_viewstamped_replication_is_stuck_from_the_crash_of_a_majority_on():
    player = after_requests("viewstamped-replication", 0).do("crash:r1")
    assert player.word == ""
    assert said(player.do("crash:r2")).startswith("Stuck: 2 of 3 replicas have lost their logs")
    assert player.do("recover:r1", "recover:r2").wait(60).word == "Stuck"
