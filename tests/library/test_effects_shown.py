"""In the protocols for locks, commits and replication, the picture has what a caption relies on."""

import pytest

from tests.support.library.player import Player
from tests.support.library.preset_runs import annotated, preset_run
from tests.support.library.reading import sends
from tests.support.library.shown import cells_at


def words_at(slug, preset, tick, node):
    """The labels of the node's marks, and of the messages that it sends."""
    run, found = annotated(preset_run(slug, preset)), []
    for number, event in enumerate(run.events):
        if (event.at, event.node) == (tick, node):
            beside = run.beside(number)
            found += [mark["label"] for mark in beside.get("marks", ())]
            found += [beside.get("note"), beside.get("arrow", {}).get("label")]
    return found


@pytest.mark.parametrize(
    ("slug", "preset", "tick", "node", "words"),
    [
        ("abd-register", "write-and-read", 6, "c2", "picks a, the newest"),
        ("chain-replication", "update-and-query", 4, "s2", "need not resend a"),
        ("dynamo", "merge", 13, "c1", "has seen [A:1 C:1] and puts"),
        ("kafka", "kip-279", 20, "b2", "Fetch at offset 2, last epoch 2"),
        ("kafka", "kip-279", 23, "b1", "commits 1b"),
        ("kafka", "only-copy", 19, "b1", "appends and commits 1a"),
        ("lease", "in-turn", 2, "lock", "queues Client C2"),
        ("maekawa", "shared-lock", 3, "4", "queues Node 3"),
        ("primary-backup", "dies", 16, "c1", "Update b, request #2"),
        ("primary-backup", "dies", 17, "b", "takes over and already has b"),
        ("ring-election", "falling", 1, "4", "is defeated"),
        ("ring-election", "falling", 2, "5", "discards number 2"),
        ("ring-election", "falling", 6, "4", "learns the leader"),
        ("sentinel", "failover", 19, "s2", "counts Redis 1 as down"),
        ("sentinel", "failover", 22, "s2", "wins epoch 1"),
        ("sentinel", "ignores-epoch", 31, "s2", "adopts Redis 1, epoch 0"),
        ("suzuki-kasami", "scan-order", 7, "1", "leaves and marks no. 1 as served"),
        ("two-phase-commit", "commit", 1, "p1", "logs the yes vote"),
    ],
)
def test_the_diagram_says_what_the_caption_says(slug, preset, tick, node, words):
    assert words in words_at(slug, preset, tick, node)


def test_the_view_has_the_epoch_of_the_master_that_each_sentinel_knows():
    rows = cells_at(preset_run("sentinel", "ignores-epoch"), 22, "support")
    assert [rows[one][0] for one in ("s1", "s2")] == ["Redis 1, epoch 0", "Redis 2, epoch 1"]


def test_the_view_says_when_the_current_lease_expires():
    run = preset_run("lease", "in-turn")
    assert cells_at(run, 2)["lock"] == ["Client C1 until tick 11"]
    assert cells_at(run, 8)["lock"] == ["Client C1", "Client C2 until tick 18"]


def test_a_repeated_grant_does_not_postpone_the_end_of_a_lease():
    run = (
        Player("lease/?retry=4&do=request:c1:change:value=a@0&do=drop:lock~c1.Granted").wait(30).run
    )
    grants = [one.at for one in sends(run, "Granted")]
    assert grants[0] < grants[1] < 11
    assert cells_at(run, grants[1])["lock"] == ["Client C1 until tick 11"]
