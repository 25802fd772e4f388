"""Zab: exact counts, the order of votes, ZooKeeper's bugs before and after their fixes."""

from collections import Counter
from functools import partial

import pytest

import protocols
from tests.support.library.effects import is_ignored
from tests.support.library.opening import opened, ran, red
from tests.support.library.player import Player
from tests.support.library.reading import inside, sends, sent, state
from tests.support.library.schedules import changes, played
from tests.support.library.shown import cells_at, headline
from tests.support.seeds import has_reached, seeded

run, preset = partial(ran, "zab"), partial(opened, "zab")


def restart(server, tick):
    """A crash at the tick, after which the server looks for a leader in the next tick."""
    return f"do=crash:{server}@{tick}&do=recover:{server}@{tick + 1}"


def values(one, node, field):
    """The values that a field has taken after the node's start, in order."""
    changes = (dict(event.state) for event in one.events if event.node == node)
    return [changed[field] for changed in changes if field in changed][1:]


def disk_at(one, node, tick):
    """The current epoch and the history of a server that started with epoch 1 and no history."""
    fields = {"current_epoch": 1, "history": ()}
    for event in one.events:
        if event.node == node and event.at <= tick:
            fields |= dict(event.state)
    return fields["current_epoch"], list(fields["history"])


@pytest.mark.parametrize("n", [3, 4, 5, 7])
def test_each_phase_takes_three_messages_for_each_follower(n):
    one = run(f"n={n}&do=request:z{n}:submit:value=a@14")
    kinds = "CEpoch NewEpoch AckEpoch NewLeader AckLeader CommitLeader Propose Ack Commit"
    assert {sent(one, kind) for kind in kinds.split()} == {n - 1}
    assert headline(one).endswith(f"All {n} servers have committed transaction 1.1a.")


@pytest.mark.parametrize("followers", [1, 2])
@pytest.mark.parametrize(
    ("answer", "next_message"),
    [
        ("CEpoch", "NewEpoch"), ("AckEpoch", "NewLeader"), ("AckLeader", "CommitLeader"),
        ("Ack", "Commit"),
    ],
)  # fmt: skip
def test_each_phase_needs_answers_from_a_majority(answer, next_message, followers):
    late = "".join(f"&do=delay:z{i}~z5.{answer}:20" for i in range(followers + 1, 5))
    one = run(f"n=5&do=request:z5:submit:value=a@13&until=17{late}")
    assert bool(sent(one, next_message)) == (followers == 2)


@pytest.mark.parametrize(("down", "roles"), [("45", []), ("345", ["looking"])])
def test_a_leader_gives_up_without_a_majority(down, roles):
    crashes = "".join(f"&do=crash:z{i}@1" for i in down)
    assert values(run(f"n=5&start=running&live=1&until=20{crashes}"), "z1", "role") == roles


def test_a_minority_of_equal_votes_ends_no_election():
    one = run("n=5&do=crash:z1@0&do=crash:z2@0&do=crash:z3@0&until=20")
    assert values(one, "z4", "role") == values(one, "z5", "role") == []


@pytest.mark.parametrize(
    ("query", "winner"),
    [
        ("start=empty", "z3"),  # the id
        ("start=uncommitted", "z1"),  # the zxid before the id
        ("start=diverged", "z1"),  # the epoch of a zxid before its counter
        ("start=diverged&do=crash:z1@0", "z3"),  # the current epoch before the zxid
    ],
)
def test_the_best_vote_wins(query, winner):
    assert state(run(query), winner)["role"] == "leader"


def votes(one, voter, receiver):
    """The round and the candidate of each vote."""
    found = (e.body for e in sends(one, "Vote") if (e.node, e.receiver) == (voter, receiver))
    return [(vote.round, vote.candidate) for vote in found]


def test_a_new_round_forgets_the_candidates_of_the_earlier_round():
    """Z1 votes for Z3, which crashes. Z2 then starts round 2."""
    round_1 = f"{restart('z1', 1)}&{restart('z3', 1)}&do=crash:z3@3"
    one = run(f"start=running&{round_1}&do=fire:z2.leader@3")
    assert votes(one, "z1", "z2") == [(1, "z1"), (1, "z3"), (2, "z2")]
    assert state(one, "z2")["led"] == [2]


def test_a_vote_of_an_earlier_round_is_answered_but_not_counted():
    round_2 = "do=crash:z1@1&do=fire:z2.leader@1&do=drop:z2~z3.Vote"
    one = run(f"start=running&{round_2}&{restart('z3', 1)}&until=5")
    assert votes(one, "z3", "z2") == [(1, "z3"), (2, "z3")]
    assert votes(one, "z2", "z3") == [(2, "z2"), (2, "z2"), (2, "z3")]


def test_a_new_epoch_is_higher_than_the_accepted_epochs_of_the_followers():
    """Z3 picks epoch 1 and crashes. Only Z1 has accepted that epoch, and Z2 is elected."""
    one = run("do=drop:z3~z2.NewEpoch&do=crash:z3@5")
    assert values(one, "z2", "accepted_epoch") == [2]


def test_a_follower_ignores_a_second_announcement_of_its_leader():
    one = run("start=running&do=fire:z3.leader@1&do=fire:z3.vote@2")
    assert is_ignored(one, "z1~z3.Leading.2")
    assert sent(one, "CEpoch") == 1


def test_a_follower_refuses_a_follower_of_its_own():
    """Z1 hears only the first vote of Z2, which then follows Z3."""
    one = run("do=drop:z3~z1.Vote&do=drop:z2~z1.Vote.2")
    assert is_ignored(one, "z1~z2.CEpoch")
    assert values(one, "z1", "leader") == ["z2", None, "z3"]


def test_a_leader_gives_up_for_a_follower_that_has_accepted_a_higher_epoch():
    epoch_2 = "do=cut:z1/z2,z3@1&do=fire:z2.leader@2&do=fire:z3.leader@2"
    back = f"do=crash:z3@9&do=heal@9&{restart('z2', 9)}"
    one = run(f"start=running&sync_limit=30&{epoch_2}&{back}&until=13")
    assert state(one, "z2")["accepted_epoch"] == 2
    assert values(one, "z1", "role") == ["looking"]
    assert {e.node for e in sends(one, "NewEpoch")} == {"z3"}


def test_a_follower_refuses_an_epoch_below_the_one_that_it_has_accepted():
    """With its empty disk, Z2 uses a connection number again, so an old NEWEPOCH fits."""
    old = f"{restart('z2', 13)}&do=deliver:z3~z2.NewEpoch.2@31"
    epoch_2 = f"do=wipe:z2@18&{restart('z3', 18)}"
    one = run(f"fifo=0&{old}&{epoch_2}&{restart('z2', 27)}&until=31")
    assert (state(one, "z2")["accepted_epoch"], state(one, "z2")["current_epoch"]) == (2, 0)
    assert values(one, "z2", "role")[-2:] == ["follower", "looking"]


@pytest.mark.parametrize(
    ("query", "elected", "ahead"),
    [
        # Only Z1 has 1.1a, and it is away during the election.
        ("start=uncommitted&do=crash:z1@0&do=crash:z2@4&do=recover:z1@5", "z3", "z1"),
        # Only Z3 has stored current epoch 1. All histories are empty.
        ("do=cut:z3/z1,z2@7&do=crash:z3@7&do=crash:z1@19&do=heal@19&do=recover:z3@19", "z2", "z3"),
    ],
    ids=["by its last zxid", "by its current epoch"],
)
def test_a_leader_gives_up_for_a_follower_that_is_ahead(query, elected, ahead):
    one = run(query)
    assert values(one, elected, "role")[-3:] == ["leader", "looking", "follower"]
    assert state(one, elected)["led"] == []
    assert state(one, ahead)["role"] == "leader"


def test_a_follower_counts_for_only_one_of_two_leaders_that_pick_the_same_epoch():
    """Z3 picks epoch 1 and is cut off. Z1 accepts epoch 1 from Z2, and then returns to Z3."""
    first = "do=crash:z2@0&do=cut:z3/z1,z2@5&do=fire:z1.leader@5&do=recover:z2@5"
    one = run(f"{first}&do=crash:z2@14&do=heal@14&{restart('z1', 14)}&until=24")
    promises = [(e.receiver, e.body.epoch, e.body.first_time) for e in sends(one, "AckEpoch")]
    assert promises == [("z2", 1, True), ("z3", 1, False)]
    assert (state(one, "z2")["led"], state(one, "z3")["led"]) == ([1], [])
    assert values(one, "z3", "role") == ["leader", "looking"], "Z3 times out in discovery"


def test_a_proposal_keeps_its_zxid_and_the_next_epoch_counts_from_one():
    one = preset("proposal-survives", "request:z2:submit:value=b@26")
    assert state(one, "z3")["ever_committed"] == ["1.1a", "2.1b"]


def test_a_follower_outside_the_new_majority_deletes_its_proposal():
    one = preset("proposal-deleted")
    assert values(one, "z2", "history") == [("1.1a",), ()]
    assert not red(one)


def test_counters_are_compared_as_numbers():
    writes = "".join(f"&do=request:z1:submit:value=a@{tick}" for tick in range(1, 11))
    one = run(f"start=running{writes}&do=drop:z1~z3.Propose.10&do=crash:z1@12")
    assert state(one, "z2")["role"] == "leader"
    assert state(one, "z3")["ever_committed"][-1] == "1.10a"


@pytest.mark.parametrize("lost", ["z1~z3.Propose", "z3~z1.Ack", "z1~z3.Commit"])
def test_a_lost_message_ends_the_connection(lost):
    one = preset("one-write", f"drop:{lost}", "request:z1:submit:value=b@20")
    assert values(one, "z3", "role") == ["looking", "follower"]
    assert state(one, "z3")["ever_committed"] == ["1.1a", "1.2b"]


@pytest.mark.parametrize(
    "message",
    [
        "z1~z2.NewEpoch", "z2~z1.AckEpoch", "z1~z2.NewLeader", "z2~z1.AckLeader",
        "z1~z2.CommitLeader", "z1~z2.Propose", "z2~z1.Ack", "z1~z2.Commit", "z1~z2.Ping",
    ],
)  # fmt: skip
def test_a_message_of_a_connection_from_before_a_restart_is_ignored(message):
    query = "start=uncommitted&do=request:z1:submit:value=b@14"
    send = next(event for event in run(query).events if event.message == message)
    one = run(f"{query}&do=delay:{message}:2&{restart(send.receiver, send.at + 1)}")
    assert is_ignored(one, message)


def test_a_leader_commits_only_when_a_majority_is_synchronised_again():
    rejoin = "".join(f"&do=fire:z{i}.leader@1" for i in (3, 4, 5))
    one = run(f"n=5&start=running&sync_limit=30&ping=20{rejoin}&do=request:z1:submit:value=a@4")
    assert [(e.node, e.at) for e in sends(one, "Ack")] == [("z2", 5)]
    assert sends(one, "Commit")[0].at == sends(one, "AckLeader")[0].at + 1


def test_a_joining_follower_confirms_a_proposal_only_with_its_epoch():
    one = preset("late-joiner")
    confirmations = [e.body for e in sends(one, "Ack", "AckLeader") if e.node == "z3"]
    assert [(body.kind, body.zxid) for body in confirmations] == [("AckLeader", "1.1")]


def test_a_leader_serves_neither_writes_nor_reads_before_a_majority_is_synchronised():
    early = "do=request:z1:submit:value=b@8&do=request:client:read:server=z1@8"
    one = run(f"start=uncommitted&{early}")
    assert state(one, "z1")["history"] == ["1.1a"]
    assert state(one, "client")["answer"] == "refused"


def test_a_read_does_not_return_an_uncommitted_transaction():
    one = preset("one-write", "request:client:read:server=z2@2")
    assert state(one, "client")["answer"] == "no value"


def test_a_read_may_be_stale_but_never_goes_back():
    assert values(preset("stale-read"), "client", "answer") == ["reading", "no value"]
    one = preset("stale-read", "request:client:read:server=z1@3")
    assert values(one, "client", "answer") == ["reading", "value a", "reading", "refused"]


def test_a_client_takes_a_newer_value():
    reads = (f"request:client:read:server=z1@{tick}" for tick in (4, 10))
    one = preset("one-write", "request:z1:submit:value=b@6", *reads)
    assert values(one, "client", "seen") == ["1.1a", "1.2b"]


def test_a_client_ignores_a_late_answer_with_an_older_value():
    reads = ("request:client:read:server=z2@1", "request:client:read:server=z1@4")
    one = preset("one-write", *reads, "delay:z2~client.Value:6", live=1, until=10)
    assert [e.body.transaction for e in sends(one, "Value")] == ["", "1.1a"]
    assert is_ignored(one, "z2~client.Value") and state(one, "client")["answer"] == "value a"


def test_zookeeper_4643_before_and_after_its_fix():
    before, after = preset("zookeeper-4643"), preset("zookeeper-4643", mutation="none")
    assert before.scenario.do == after.scenario.do
    assert disk_at(before, "z3", 26) == (2, [])
    assert state(before, "z3")["role"] == "leader"
    assert values(before, "z2", "history") == [("1.1a",), ()]
    assert set(red(before)) == {"durability"}
    assert disk_at(after, "z3", 26) == (1, ["1.1a"])
    assert state(after, "z2")["history"] == state(after, "z3")["history"] == ["1.1a"]
    assert not red(after)


def test_the_essay_and_the_lesson_name_the_releases_with_the_fix(pytestconfig):
    lesson = pytestconfig.rootpath / "protocols/teaching/lessons/tours/failure-zookeeper-epoch.md"
    for text in (protocols.get("zab").essay(), lesson.read_text("utf-8")):
        assert "3.9.2 and 3.8.5" in text and "ZOOKEEPER-4785" in text


@pytest.mark.parametrize("tick", range(21, 27))
def test_with_the_fix_no_moment_of_the_crash_loses_the_transaction(tick):
    moved = f"crash:z3@{tick}"
    one = preset("zookeeper-4643", moved, without=["crash:z3@25"], mutation="none")
    assert state(one, "z3")["ever_committed"] == ["1.1a"]
    assert not red(one)


def test_zookeeper_4646_before_and_after_its_fix():
    before, after = preset("zookeeper-4646"), preset("zookeeper-4646", mutation="none")
    assert before.scenario.do == after.scenario.do
    assert state(before, "client")["seen"] == "1.1a"
    assert state(before, "z3")["history"] == []
    assert set(red(before)) == {"durability"}
    assert state(after, "client")["answer"] == "refused"
    assert state(after, "z1")["ever_committed"] == []
    assert not red(after)


def test_a_missed_proposal_leaves_a_gap_if_another_one_follows():
    one = preset("missed-proposal", "request:z1:submit:value=b@14", "delay:z2~z1.Ack:6")
    assert {"primary_order", "total_order"} <= set(red(one))
    later = run(f"{one.scenario.query}&do=crash:z3@30&{restart('z1', 30)}")
    assert (state(later, "z2")["led"], state(later, "z2")["history"]) == ([2], ["1.1a", "1.2b"])
    assert "durability" not in red(later), "Z2 has 1.2b, although at another position than Z3"


def test_without_fsync_a_crash_loses_nothing_but_a_power_loss_does():
    lost = preset("no-fsync")
    assert "durability" in red(lost) and not inside(lost)
    assert not red(ran("zab", lost.scenario.query.replace("powerloss", "crash")))


def loss(one):
    """The tick at which Durability is violated, and the reason."""
    row = next(row for row in one.report()["properties"] if row["name"] == "durability")
    assert row["status"] == "violated"
    return row["at"], row["reason"]


def test_a_commit_is_lost_with_its_last_copy():
    two = "do=request:z3:submit:value=a@14&do=wipe:z1@25&do=wipe:z2@25"
    gone = "Z1 committed 1.1a, but no server has it any more."
    assert loss(run(f"{two}&do=wipe:z3@25")) == (25, gone)
    assert loss(preset("no-fsync")) == (6, gone)
    assert "durability" not in red(run(f"{two}&do=crash:z3@25&do=crash:z2@26"))


@pytest.mark.parametrize(
    ("before", "lost"),
    [
        ("do=request:z3:submit:value=a@14", "1.1a"),
        ("start=running&do=crash:z1@1&do=recover:z1@2&do=request:z3:submit:value=a@35", "2.1a"),
    ],
)
def test_a_leader_whose_epochs_begin_again_must_have_the_earlier_commits(before, lost):
    one = run(f"{before}&do=crash:z1@45&do=wipe:z2@45&do=wipe:z3@45")
    assert state(one, "z1")["history"] == [lost]
    assert loss(one)[1].endswith(f"committed {lost}, but Z3 leads epoch 1 without it.")


def test_a_leader_that_has_not_timed_out_yet_may_lack_the_commits_of_its_successor():
    early = "do=cut:z1/z2,z3@1&do=fire:z2.leader@2&do=fire:z3.leader@2"
    one = run(f"start=running&sync_limit=30&{early}&do=request:z3:submit:value=a@16&until=25")
    assert [state(one, "z1")[field] for field in ("role", "history")] == ["leader", []]
    assert state(one, "z2")["ever_committed"] == ["2.1a"] and not red(one)


def test_a_new_leader_flushes_the_truncation_of_an_interrupted_synchronisation():
    """Z2 deletes 1.2b and 1.3c, loses its leader before any disk write, and is elected itself."""
    interrupted = "do=crash:z1@7&do=crash:z2@8&do=recover:z2@9&do=wipe:z3@9"
    one = run(f"start=diverged&{interrupted}&do=powerloss:z2@30&until=31")
    assert state(one, "z2")["led"]
    assert state(one, "z2")["history"] == ["1.1a"]


def test_the_view_shows_what_is_not_on_disk():
    one = preset("zookeeper-4643")
    assert cells_at(one, 24) == {"z1": ["1.1a final"], "z2": ["1.1a final"], "z3": ["1.1a missing"]}
    assert cells_at(one, 26, "candidates")["z3"] == ["2", "none"]


def test_free_play_commits_a_hundred_writes():
    writes = "".join(f"&do=request:z3:submit:value=a@{tick}" for tick in range(14, 114))
    one = run(f"live=1&until=120{writes}")
    assert {state(one, server)["committed"] for server in ("z1", "z2", "z3")} == {100}


FAST = "sync_limit=6&ping=4&disk=1&live=1"


def random_query(random):
    """Any number of servers may crash or lose power: Zab's safety does not depend on that."""
    return random.choice((waves, waves, waves, interrupted_synchronisation))(random)


def interrupted_synchronisation(random):
    """Two servers fail while they synchronise, and the third takes the place of the later one."""
    absent, early, late = random.sample(("z1", "z2", "z3"), 3)
    kind, tick = random.choice(("crash", "powerloss")), random.randint(7, 10)
    end = tick + random.randint(1, 2)
    do = [f"crash:{absent}@0", f"{kind}:{early}@{tick}", f"{kind}:{late}@{end}"]
    do += [f"recover:{absent}@{end}", f"recover:{early}@{end}", f"recover:{late}@{end + 13}"]
    do += [f"request:{one}:submit:value=e@{end + 13}" for one in (absent, early)]
    start = random.choice(("diverged", "uncommitted", "one-behind"))
    return "&".join([f"start={start}&{FAST}&until={end + 26}", *(f"do={one}" for one in do)])


def waves(random):
    """Faults in waves, about one election apart, each with writes that it may interrupt."""
    n = random.choice((3, 3, 3, 3, 3, 3, 4, 5))
    servers = [f"z{i}" for i in range(1, n + 1)]
    start = random.choice(("running", "running", "diverged", "uncommitted", "one-behind"))
    do, tick = [], 1
    for _ in range(2 if n == 3 else 1):
        at, end = tick + random.randint(0, 2), tick + random.randint(9, 18)
        do += [f"request:{one}:submit:value={random.choice('abc')}@{tick}" for one in servers]
        if random.random() < 0.5:
            do.append(f"request:client:read:server={random.choice(servers)}@{at}")
        if random.random() < 0.6:
            alone = "z1" if tick == 1 else random.choice(servers)
            others = ",".join(one for one in servers if one != alone)
            do += [f"cut:{alone}/{others}@{at}", f"heal@{end}"]
        for one in random.sample(servers, random.choice((0, 1, 1, 2))):
            down = random.randint(at, end - 1)
            back = random.randint(down + 1, end)
            if random.random() < 0.2:
                do.append(f"pause:{one}@{down}-{back}")
            else:
                kind = random.choice(("crash", "powerloss"))
                do += [f"{kind}:{one}@{down}", f"recover:{one}@{back}"]
        tick = end + random.randint(1, 8)
    network = random.choice(("net=1", "net=1", "net=1-2", "net=1&loss=0.05"))
    settings = f"n={n}&start={start if n == 3 else 'running'}&{FAST}&{network}"
    ending = f"seed={random.randrange(10_000)}&until={tick + 12}"
    return "&".join([settings, ending, *(f"do={one}" for one in do)])


def situations(one):
    """Which of the interesting situations a run has reached, by the messages that it has sent."""
    reached = {
        "election": any(e.body.epoch > 1 for e in sends(one, "CommitLeader")),
        "truncation": any(e.body.truncate for e in sends(one, "NewLeader")),
        "commit": sends(one, "Commit"),
    }
    return [name for name, is_reached in reached.items() if is_reached]


@pytest.mark.soak
@pytest.mark.parametrize(
    "runs", [300, pytest.param(10_000, marks=[pytest.mark.long_soak, pytest.mark.timeout(3_600)])]
)
def test_random_runs_are_safe(runs):
    reached = Counter()
    for number in range(runs):
        one = run(random_query(seeded(number)))
        assert set(red(one)) <= {"settled"}, one.scenario.text
        reached.update(situations(one))
    assert has_reached(min(reached["election"], reached["commit"]) >= runs // 3), reached
    assert has_reached(reached["truncation"] >= runs // 10), reached


def test_a_leader_without_a_majority_and_without_a_write_does_not_wait():
    player = Player(
        "zab/?live=1&until=31&do=request:z3:submit:value=a@14&do=crash:z1@30&do=crash:z2@30"
    )
    assert player.word == ""
    assert player.situation["text"] == (
        "Z3 leads epoch 1. A new write would have to wait for a majority."
    )


def test_a_former_leader_takes_no_late_ack_for_a_message_of_its_new_leader():
    """Z1 follows Z2 on the votes of Z3, while an ACK of Z2 from epoch 1 is still on its way."""
    one = played(
        "zab",
        "request:z1:submit:value=a@1 delay:z2~z1.Ack:7 drop:z1~z3.Propose crash:z1@2 recover:z1@3"
        " crash:z2@3 recover:z2@4 fire:z3.leader@4 request:z2:submit:value=b@12",
        "start=running live=1 until=40",
    )
    assert not red(one)
    assert [event for event in sends(one, "Commit") if event.sender == "z1"] == []


def test_a_former_leader_keeps_its_new_connection_after_a_late_ack_epoch():
    """Z2 follows Z3 from tick 33 on. At tick 35, it gets the ACK-E that Z3 sent as its follower."""
    one = played(
        "zab",
        "cut:client,z3/z1,z2@3 delay:z2~z1.NewEpoch:15 delay:z2~z3.Leading:11 heal@4",
        "seed=439 net=1-6 live=1 until=36",
    )
    assert changes(one, "z2", "role")[-1] == (33, "follower")


def test_a_follower_that_crashes_at_tick_0_opens_a_new_connection():
    one = played("zab", "crash:z2@0 recover:z2@1 request:z1:submit:value=a@3", "start=running")
    assert changes(one, "z2", "role") == [(3, "follower")]
