"""Redis Sentinel: failovers are unique and converge, and confirmed writes get lost by design."""

from collections import Counter
from functools import partial

import pytest

import protocols
from tests.support.library.opening import opened, ran, red
from tests.support.library.shown import cells_at, headline, status_names
from tests.support.seeds import seeded

SLUG = "sentinel"
run, preset = partial(ran, SLUG), partial(opened, SLUG)
A = "do=request:c1:write:value=a@1"


def state(one, node):
    return one.report()["nodes"][node]["state"]


def values(writes):
    return "".join(write[0] for write in writes)


def data(one):
    return [values(state(one, server)["data"]) for server in one.scenario.protocol.servers]


def confirmed(one):
    return values(state(one, "c1")["confirmed"]) + values(state(one, "c2")["confirmed"])


def witnessed(one):
    return {row["name"] for row in one.report()["properties"] if row["status"] == "witnessed"}


def sends(one, kind):
    return [e for e in one.events if e.kind == "message-sent" and e.body.kind == kind]


# --- The split brain, before and after min-replicas-to-write -------------------------------


def test_a_split_brain_loses_both_writes_of_the_old_master():
    one = preset("split-brain")
    assert (confirmed(one), data(one)) == ("abcd", ["ad"] * 3)
    assert cells_at(one)["lost"] == ["b gone", "c gone"]
    assert status_names(one, "r1") == ["[master]", "replica of Redis 2"]
    assert not red(one)


def test_min_replicas_refuses_the_second_write_but_still_loses_the_first():
    one = preset("min-replicas")
    assert one.scenario.do == protocols.preset(SLUG, "split-brain").do
    assert (confirmed(one), state(one, "c1")["refused"], data(one)) == ("abd", ["c"], ["ad"] * 3)
    assert status_names(one, "r1") == ["[master]", "[read-only]", "replica of Redis 2"]


def test_before_the_heal_each_side_has_writes_that_the_other_lacks():
    one = preset("two-histories")
    assert data(one) == ["abc", "ad", "ad"]
    assert witnessed(one) == {"split_brain", "diverged"}
    assert not red(one)


def test_without_a_promotion_nothing_is_lost_and_one_side_cannot_write():
    one = preset("split-brain", priority2=0, priority3=0)
    assert (confirmed(one), data(one), witnessed(one)) == ("abc", ["abc"] * 3, set())


# --- The rules -----------------------------------------------------------------------------


def test_the_master_confirms_before_it_copies():
    kinds = [e.body.kind for e in run(A).events if e.kind == "message-sent" and e.at == 4]
    assert kinds == ["Ok", "Copy", "Copy"]


@pytest.mark.parametrize(
    ("query", "promoted"),
    [
        ("", "r2"),
        ("&do=drop:r1~r2.Copy", "r3"),
        ("&do=drop:r1~r2.Copy&priority2=99", "r2"),
        ("&priority2=0", "r3"),
        ("&do=crash:r2@5", "r3"),
    ],
)
def test_priority_comes_before_offset_and_offset_before_id(query, promoted):
    assert [e.receiver for e in sends(run(f"{A}&do=crash:r1@5{query}"), "Promote")] == [promoted]


@pytest.mark.parametrize(
    ("query", "asks", "promotes"),
    [
        ("do=crash:s1@0", True, True),
        ("do=crash:s1@0&quorum=3", False, False),
        ("do=crash:s1@0&do=crash:s2@0&quorum=1", True, False),
    ],
)
def test_a_failover_needs_the_quorum_and_a_majority(query, asks, promotes):
    one = run(f"do=crash:r1@0&until=60&{query}")
    assert (bool(sends(one, "AskVote")), bool(sends(one, "Promote"))) == (asks, promotes)


def test_a_sentinel_remembers_its_vote_after_a_restart():
    one = run(
        "quorum=1&do=crash:r1@0&do=cut:s1/s3@0&do=fire:s1.election@11&do=fire:s3.election@14"
        "&do=fire:s2.election@16&do=crash:s2@13&do=recover:s2@14&until=16"
    )
    assert [(e.receiver, e.body.granted) for e in sends(one, "Vote")] == [
        ("s1", True),
        ("s3", False),
    ]


def test_a_sentinel_with_an_old_configuration_does_not_demote_the_new_master():
    one = preset("split-brain")
    assert {e.body.master for e in sends(one, "Follow")} == {"r2"}


def masters(one):
    """Whom the servers and the Sentinels take for the master."""
    protocol = one.scenario.protocol
    return {state(one, node)["master"] for node in (*protocol.servers, *protocol.sentinels)}


@pytest.mark.parametrize("seed", range(1, 5))
@pytest.mark.parametrize(
    ("do", "kept"),
    [
        (f"{A}&do=cut:s1,r1/s2,s3@8&do=request:c2:write:value=b@32", "ab"),
        ("do=cut:s1/s2,s3@6&do=crash:r1@8&do=recover:r1@45", ""),
    ],
)
def test_a_sentinel_that_reaches_only_servers_learns_of_the_failover(do, kept, seed):
    """Redis 7.0 with the same links cut: one failover, R1 becomes a replica, no write is lost."""
    one = run(f"clients=2&seed={seed}&live=1&until=100&{do}")
    assert [event.receiver for event in sends(one, "Promote")] == ["r2"]
    assert (masters(one), data(one)) == ({"r2"}, [kept] * 3)
    assert "lost_write" not in witnessed(one)


def test_a_replica_also_forwards_the_configuration():
    one = run("do=cut:s1/s2,s3,r2@3&do=crash:r1@3&live=1&until=45")
    assert (state(one, "s1")["master"], state(one, "s1")["master_epoch"]) == ("r2", 1)


def test_a_master_whose_promotion_was_not_announced_does_not_stay_a_second_master():
    one = run(
        "do=pause:r1@3-24&do=drop:r2~s1.Promoted&do=drop:r2~s2.Promoted&do=drop:r2~s3.Promoted"
    )
    assert "split_brain" in witnessed(one)
    assert [state(one, server)["master"] for server in ("r1", "r2", "r3")] == ["r1"] * 3


def test_an_empty_master_empties_its_replicas():
    assert data(preset("empty-master")) == [""] * 3
    assert data(preset("empty-master", persistence=1)) == ["a"] * 3


@pytest.mark.parametrize(("persistence", "lost"), [(0, True), (1, False)])
def test_without_persistence_a_write_is_lost_when_all_servers_are_down(persistence, lost):
    one = run(f"persistence={persistence}&{A}&do=crash:r1@8&do=crash:r2@8&do=crash:r3@8&until=10")
    assert ("lost_write" in witnessed(one)) == ("lost" in cells_at(one)) == lost
    assert bool(cells_at(one)["r1"]) != lost


def test_a_write_whose_copy_is_in_transit_is_not_lost_with_its_master():
    one = run(f"persistence=0&{A}&do=crash:r1@5")
    assert (data(one)[1:], witnessed(one)) == (["a", "a"], set())


def test_a_client_finds_the_new_master_after_a_timeout():
    one = run(f"{A}&do=crash:r1@8&do=request:c1:write:value=b@30&do=request:c1:write:value=c@40")
    assert values(state(one, "c1")["confirmed"]) == "ac"


def test_free_play_takes_100_writes():
    writes = "&".join(f"do=request:c1:write:value={'abc'[i % 3]}@{i}" for i in range(100))
    one = run(f"{writes}&until=110")
    assert data(one) == [("abc" * 34)[:100]] * 3
    assert headline(one) == "Redis 1 is master and has 100 writes."


# --- Random runs ---------------------------------------------------------------------------


def random_scenario(random):
    """The master fails or is separated while clients write; a second fault may hit the failover."""
    first = random.randint(3, 9)
    second, repaired = first + random.randint(8, 22), first + random.randint(14, 34)
    writes = {random.randint(0, 2), first + random.randint(-2, 3), random.randint(10, 35)}
    do = [
        f"request:c1:write:value={value}@{at}"
        for value, at in zip("abc", sorted(writes), strict=False)
    ]
    do.append(f"request:c2:write:value=d@{random.randint(15, 40)}")
    crashes = random.random() < 0.4
    if crashes:
        do += [f"crash:r1@{first}", f"recover:r1@{repaired}"]
    else:
        near = ["c1", "r1", *random.sample(["s1", "r2"], random.randint(0, 2))]
        far = [one for one in ("s1", "r2", "s2", "r3", "s3", "c2") if one not in near]
        do.append(f"cut:{','.join(near)}/{','.join(far)}@{first}")
    victim = random.choice(["s1", "s2", "s3", "r2", "r3"])
    peer = random.choice([one for one in ("s1", "s2", "s3") if one != victim])
    do += random.choice(
        [
            [f"pause:{victim}@{second}-{second + random.randint(2, 15)}"],
            [f"cut:{victim}/{peer}@{second}"],
            [] if crashes else [f"crash:{victim}@{second}", f"recover:{victim}@{second + 2}"],
        ]
    )
    if any(one.startswith("cut") for one in do):
        do.append(f"heal@{max(repaired, second + 1)}")
    query = (
        f"clients=2&seed={random.randint(1, 9999)}&quorum={random.choice('122')}"
        f"&min_replicas={random.choice('001')}&net={random.choice(['1', '1', '1-2', '1-3'])}"
        f"&loss={random.choice(['0', '0', '0.05'])}"
    )
    return protocols.parse(f"{SLUG}/?{query}{''.join(f'&do={one}' for one in do)}&until=55")


def campaign(count):
    """Checks so many runs, and counts in how many of them each situation occurs."""
    reached = Counter()
    for number in range(count):
        one = protocols.Run(random_scenario(seeded(number))).finish()
        report = one.report()
        assert report["budget"]["inside"], one.scenario.text
        assert not red(one), one.scenario.text
        kinds = {"Ok", "Info", "Promote", "FullCopy", "Refused"} & set(report["counts"]["by_kind"])
        reached.update(kinds | witnessed(one))
    return reached


@pytest.mark.soak
@pytest.mark.parametrize("count", [300, pytest.param(10_000, marks=pytest.mark.long_soak)])
def test_random_runs_violate_nothing_and_lose_writes_by_design(count):
    reached = campaign(count)
    for common in ("Ok", "Info", "Promote"):  # confirmations, won elections, promotions
        assert reached[common] > count / 3, reached
    for rare in ("FullCopy", "Refused", "lost_write", "split_brain"):  # a full copy truncates
        assert reached[rare] > count / 15, reached


@pytest.mark.parametrize("count", [10, pytest.param(1_000, marks=pytest.mark.long_soak)])
def test_after_random_faults_end_one_master_remains(count):
    for number in range(count):
        text = random_scenario(seeded(number)).text.replace("until=55", "until=400")
        rows = protocols.Run(protocols.parse(text)).finish().report()["properties"]
        assert {row["name"]: row["status"] for row in rows}["one_master"] == "holds", text
