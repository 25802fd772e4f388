"""Sentences and labels that must stay true while a deliberate bug is on, or a node lies."""

import pytest

import protocols
from protocols import Run
from protocols.run import count_after_tick
from tests.support.library.player import Player
from tests.support.library.preset_runs import annotated, preset_run


def sentences_at(run: Run, tick: int) -> str:
    """Joins the reasons, the narration and the situations of this tick."""
    found = []
    for number, event in enumerate(annotated(run).events):
        if event.at == tick:
            situation = run.beside(number).get("situation") or {}
            found += [str(event.why or ""), run.tell(number), situation.get("text", "")]
    return "\n".join(found)


@pytest.mark.parametrize(
    ("slug", "preset", "tick", "false", "true"),
    [
        ("paxos", "forgets-promise", 3, "A1 has not promised", "A1 remembers no promise to ignore"),
        ("payments", "expired-key", 23, "the card is not charged", "Gateway knows of no charge"),
        ("pbft", "no-proof", 22, "1 is free", "Replica 1 believes that sequence number 1 is"),
        ("raft", "figure-8-broken", 14, "Only a new command", "without a new command"),
        ("raft", "figure-8-broken", 40, "only together with", "2b without a new command"),
        ("raft", "forgotten-vote", 8, "S2 has not voted", "S2 remembers no vote in term 1"),
        ("raft", "copied-vote", 4, "S1 has 3 of 5 votes", "S1 counts 3 of 5 votes"),
        ("raft", "old-vote", 4, "S1 has 2 of 3 votes", "S1 counts 2 of 3 votes for term 2"),
        ("raft", "own-length", 10, "which 3 of 5 servers store", "S3 believes that 3 of 5"),
        ("raft-kv", "lost-fsync", 11, "is stored on 2 of 3", "is confirmed by 2 of 3"),
        ("ring-election", "forwards-lower", 0, "only the highest", "Election 1 is running."),
        ("ring-election", "stays-out", 0, "only the highest", "Election 1 is running."),
        ("ring-election", "cloned", 2, "receives its own number", "takes it for its own"),
        ("suzuki-kasami", "same-number", 21, "has already been served", "as served"),
        ("tendermint", "counts-copies", 0, "still needs 3 equal votes", "is a traitor."),
        ("tendermint", "counts-copies", 1, "has 3 prevotes in round 0\n", "counts copies"),
        ("two-phase-commit", "doubt-aborts", 3, "can ask the other", "aborts at its timeout"),
    ],
)
def test_no_sentence_ignores_the_bug(
    slug: str, preset: str, tick: int, false: str, true: str
) -> None:
    said = sentences_at(preset_run(slug, preset), tick)
    assert false not in said
    assert true in said


def test_a_traitor_that_deposes_leaders_may_last_as_the_leader() -> None:
    player = Player("raft/?n=5&t=6&h=3&seed=8&live=1&until=64&do=traitor:s1:higher_term@19")
    waits = {text for _, word, text in player.situations() if word == "Waiting"}
    assert waits
    assert all(text.startswith("No honest leader lasts") for text in waits)


@pytest.mark.parametrize("slug", ["raft", "raft-kv", "raft-membership"])
def test_a_follower_does_not_lie_instead_of_a_heartbeat(slug: str) -> None:
    link = f"{slug}/?seed=1&live=1&until=80&do=traitor:s1:higher_term@40"
    run = annotated(Run(protocols.parse(f"{link}&do=traitor:s2:higher_term@40")).finish())
    remarks = [
        one["instead"] for one in map(run.beside, range(len(run.events))) if "instead" in one
    ]
    assert remarks[0].startswith("instead of “accepted in term")
    assert not any("heartbeat" in one for one in remarks)


def test_sentinels_view_says_that_the_new_master_lacks_a_confirmed_write() -> None:
    run = preset_run("sentinel", "min-replicas")
    views = run.views_at(count_after_tick(run, 60) - 1).values()
    captions = [one.content.caption for one in views]
    assert "Redis 2, the master, lacks confirmed write b." in captions
