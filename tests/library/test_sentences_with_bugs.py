"""Sentences and labels stay true while a deliberate bug is on, or a node lies.

tests/golden/sentences/ has them in full. If it changes, check each sentence against its run.
"""

import pytest

import protocols
from protocols import Run, Scenario
from tests.support.library.player import Player


def texts_of(scenario: Scenario) -> str:
    """Every sentence, reason, label and situation of the run, each on a line with its tick."""
    run, lines = Run(scenario).finish(), []
    for number, event in enumerate(run.events):
        shown = run.beside(number)
        texts = [run.tell(number), event.why, shown.get("instead"), shown.get("note")]
        texts += [mark.get("label") for mark in shown.get("marks", ())]
        texts += [(shown.get(key) or {}).get("text") for key in ("situation", "quorum")]
        lines += [f"{event.at} {text}" for text in texts if text]
    return "\n".join(lines)


def passage(title: str, scenario: Scenario, false: str, true: str) -> str:
    """All that the run says in the first tick that has the phrase `true`. No tick has `false`."""
    texts = texts_of(scenario)
    assert false not in texts, title
    assert true in texts, title
    lines = dict.fromkeys(texts.splitlines())
    tick = next(line for line in lines if true in line).partition(" ")[0]
    return f"# {title}\n" + "".join(f"{line}\n" for line in lines if line.startswith(f"{tick} "))


# Each row ends with a phrase that would be false, and one that finds the tick of its transcript.
PRESETS = [
    ("abd-register", "half-is-enough", "every majority includes", "half of the servers"),
    ("abd-register", "half-is-enough", "if a majority does not", "if too few servers answer"),
    ("abd-register", "overwrites", "every majority includes", "C1 believes that"),
    ("causal-broadcast", "counts-receipts", "that Node 1 has delivered, including",
     "counts each delivery as a broadcast of Node 1"),
    ("causal-broadcast", "counts-receipts", "” from Node 1 depends on", "Node 0 believes that"),
    ("causal-broadcast", "no-second-look", "until broadcast 1", "never checks its buffer"),
    ("chandy-lamport", "where", "record each channel", "The banks record no channel."),
    ("chandy-lamport", "where", "ends the recording", "record no channel"),
    ("crdt", "forgets-tombstones", "a removed tag stays removed", "only while its tombstone"),
    ("crdt", "remove-wins", "stays removed;", "one removed tag hide its item"),
    ("dynamo", "deletes-hint-early", "until a handoff succeeds", "until the first attempt"),
    ("dynamo", "no-siblings", "the message has no newer version", "keep only one version"),
    ("event-driven", "thrown-away", "Stored here, then lost", "but its event is lost"),
    ("event-driven", "thrown-away", "discards the event for null", "discards “null”"),
    ("flooding-consensus", "never-relays", "enough for at most", "was the last round, and"),
    ("flooding-consensus", "stops-early", "enough for at most", "was the last round, and"),
    ("kafka", "kip-279", "which the whole ISR stores", "1b: it believes that the whole ISR"),
    ("kafka", "kip-279", "(B1 and B2) stores", "has fetched from offset 2 or later"),
    ("kafka", "kip-279", "has 2 copies", "23 has 2 replicas: B1, B2"),
    ("lease", "no-lease", "has not expired", "is down, and its lock never expires"),
    ("lease", "no-lease", " a lease", "grants Client C1 the lock with fencing token 1"),
    ("lease", "no-lease", "for a limited time", "You have the lock;"),
    ("multi-paxos", "ignores-accepted", "Command a was not chosen", "8 R2 leads"),
    ("multi-paxos", "ignores-accepted", "the first free slot", "that it believes to be free"),
    ("multi-paxos", "forgets-promise", "13 R3 has not promised", "13 R3 remembers no promise"),
    ("mysticeti", "one-certificate", "needs 3 certificates", "needs only 1 certificate"),
    ("mysticeti", "votes-suffice", "needs 3 certificates", "needs only 3 votes in round 2"),
]  # fmt: skip
LINKS = [
    ("byzantine-generals/?net=3&do=traitor:0:mislead@6", "a loyal commander", "his own order"),
    ("signed-generals/?net=3&do=traitor:0:split@6", "a loyal commander", "his own order"),
    ("byzantine-generals/?seed=1&net=1-3", "1 The lieutenants relay", "end of the round"),
    ("chandy-lamport/?do=request:0:next_snapshot@1&do=request:0:next_snapshot@7",
     "10 Bank 1 has received its first Marker,", "its first Marker of snapshot 2,"),
    (("nakamoto/?attack=none&easy=0&interval=10&blocks=3&fetch=1&seed=743&net=1-3&live=1"
     "&until=54&do=crash:b@9&do=request:shop:pay@7"),
     "the payment has 2", "payment 1 has 2 confirmations"),
    ("zab/?start=empty&seed=1&until=8", "3 Z3 looks for a leader. Z2 follows",
     "Z1 and Z2 follow Z3."),
    ("streamlet/?epoch_ticks=4&endless=1&seed=1&live=1&until=40&do=pause:v2@4-34",
     "36 ends epoch 9 without", "notarises 9a"),
    ("suzuki-kasami/?mutation=looks-not-back&until=9&do=request:1:want@0&do=request:2:want@3",
     "no other node waits", "does not look for open requests"),
    (("total-order-broadcast/?ordering=isis&mutation=skips-queue&until=6"
     "&do=request:p1:submit:operation=deposit@0&do=request:p2:submit:operation=interest@0"),
     "3 the deliberate bug", "2 the deliberate bug lets A pass B"),
    (("lease/?mutation=no-fencing&until=40&do=request:c1:change:value=a@0"
     "&do=request:c2:change:value=b@22"), "no fencing token higher", "compares no fencing"),
    (("hotstuff/?n=6&patience=4&endless=1&seed=1&live=1&until=44"
     "&do=request:0:submit:command=b@22&do=traitor:1:equivocate@24"),
     "pending. Replica 3 leads view 9", "33 Replica 3 leads view 9"),
    (("chain-replication/?beat=10&patience=13&rejoin=1&mutation=hands-on-once&live=1&until=40"
     "&do=cut:c1,s2/m,s1,s3@16&do=request:c1:update:value=b@14"),
     "cannot learn the new chain", "never gets update b: S1 does not send it again"),
    (("lamport-mutex/?cs=3&live=1&until=36&do=cut:0,1/2@9&do=hold:0/1,2@12"
     "&do=request:0:want@7&do=request:1:want@0&do=request:1:want@16&do=request:2:want@1"),
     "holds back messages", "without a Release"),
    (("primary-backup/?patience=10&rejoin=1&live=1&until=38&do=hold:b/p@16"
     "&do=request:c1:update:value=a@0&do=request:c1:update:value=b@14&do=pause:p@18-218"),
     "30 the log of S2", "30 S2 has got no Copy in time"),
    ("raft-kv/?prevote=1&until=4&do=request:s1:campaign@1",
     "3 There is no leader. The servers wait", "S1 asks for pre-votes."),
    (("ricart-agrawala/?mutation=compares-clock&until=9&do=request:1:want@0"
     "&do=request:2:want@1"), "own timestamp 1 < 2", "2 queues the request"),
]  # fmt: skip


def test_a_preset_says_nothing_that_its_run_contradicts(golden):
    passages = (
        passage(f"{slug} {name}", protocols.preset(slug, name), false, true)
        for slug, name, false, true in PRESETS
    )
    golden("sentences/presets.txt", "\n".join(dict.fromkeys(passages)))


def test_free_play_says_nothing_that_its_run_contradicts(golden):
    passages = (passage(link, protocols.parse(link), false, true) for link, false, true in LINKS)
    golden("sentences/free-play.txt", "\n".join(passages))


def test_a_node_that_waits_for_no_timestamps_is_not_stuck_without_them():
    link = "lamport-mutex/?cs=6&mutation=no-waiting&live=1&do=crash:2@0"
    link += "&do=request:0:want@1&do=request:1:want@3"
    situations = Player(f"{link}&until=30").situations()
    assert not [text for _, word, text in situations if word or "timestamp" in text]
    waits = Player(f"{link}&until=5").run
    assert "newer than its request" not in str([*map(waits.beside, range(len(waits.events)))])


def test_a_lie_names_the_record_of_an_honest_reply_that_would_be_quiet():
    link = "kafka/?retries=1&live=1&until=16&do=traitor:b1:other_record@0"
    link += "&do=request:p:produce:value=a@8&do=drop:b1~b2.Fetched"
    remarks = [one for one in texts_of(protocols.parse(link)).splitlines() if "instead of" in one]
    assert len(remarks) >= 2
    assert all("record 1a" in one for one in remarks)


def test_a_hotstuff_proposal_has_the_reason_of_a_proposal():
    run = Run(protocols.preset("hotstuff", "ignores-gaps")).finish()
    proposals = [
        event.why
        for number, event in enumerate(run.events)
        if " proposes block" in run.tell(number) and "executes" not in run.tell(number)
    ]
    assert len(proposals) >= 3
    assert all(" leads view " in why for why in proposals)


def test_an_invented_answer_breaks_a_property_that_is_named_after_integrity():
    link = "chain-replication/?rejoin=1&live=1&until=80&do=request:c1:update:value=a@0"
    player = Player(f"{link}&do=traitor:s3:invented_answer@41&do=request:c1:query@42")
    assert "“Durability and integrity” is violated" in player.account[-1]


@pytest.mark.parametrize("slug", ["durable-execution", "coffee-shop"])
def test_a_violation_does_not_point_at_the_service_that_did_its_part(slug):
    link = f"{slug}/?live=1&until=120&do=traitor:worker:early_end@61"
    run = Player(f"{link}&do=request:customer:next_order@62").run
    sides = [run.beside(number).get("between", ()) for number in range(len(run.events))]
    assert any(sides)
    assert not [one for side in sides for one in side if "~payment." in one]


def test_a_number_that_opens_an_election_beats_no_other():
    run = Run(protocols.parse("peterson-ring/?n=4&order=alternating&do=request:4:elect_again@7"))
    events = run.finish().events
    sends = (seq for seq, one in enumerate(events) if one.kind == "message-sent" and one.at > 7)
    opening = {}
    for seq in sends:
        if events[seq].body.kind == "Number" and events[seq].body.instance == 2:
            opening.setdefault(events[seq].sender, run.beside(seq)["arrow"]["label"])
    assert opening["3"] == "Own number 3"
