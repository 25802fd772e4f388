"""No step of the library draws an effect without its cause.

The checks read only the events and their annotations, and share no code with the choice of events.
"""

from collections import Counter

import pytest

import protocols
from protocols.kernel.common.event_kinds import SENDS
from protocols.kernel.common.twins import identity
from protocols.run import short_version_at
from tests.support.library.captions import captioned, run_and_steps
from tests.support.variants import sampled

SLUGS = [slug for slug in protocols.catalogue() if captioned(slug)]


class Reader:
    """Has seen the `known` events of a run."""

    def __init__(self, run, known):
        self.run, self.known = run, known
        self.seen = {run.events[seq].message for seq in known if run.events[seq].kind in SENDS}

    def arrivals(self, sender, node, last):
        return [
            event
            for event in self.run.events[: last + 1]
            if event.kind == "message-delivered"
            and event.node == node
            and sender in (event.sender, identity(event.sender))
        ]

    def lacks_request(self, seq, weights):
        reply = self.run.events[seq]
        if reply.kind != "message-sent":
            return False
        is_heartbeat_reply = weights[reply.message] == "quiet" and "Reply" in reply.body.kind
        if weights[reply.message] != "reply" and not is_heartbeat_reply:
            return False
        handled = reply.cause.removeprefix("delivered ")
        arrived = [one.message for one in self.arrivals(reply.receiver, reply.sender, seq)]
        if handled in arrived:
            return handled not in self.seen
        requests = [name for name in arrived if weights[name] == "request"]
        return bool(requests) and self.seen.isdisjoint([*arrived, handled])

    def labels(self, seq):
        marks = self.run.beside(seq).get("marks", ())
        return {one["label"] for one in marks if one["seq"] == seq and one.get("label")}

    def lacks_votes(self, seq):
        decision = self.run.events[seq]
        voters = Counter(self.run.beside(seq)["quorum"]["have"])
        del voters[identity(decision.node)]
        for voter, times in voters.items():
            arrived = self.arrivals(voter, decision.node, seq)
            votes = [one for one in arrived if resembles(one.body, decision.body)]
            drawn = [one for one in arrived if one.message in self.seen]
            if len(drawn) < min(times, len(arrived)) or (votes and not set(votes) & set(drawn)):
                return True
        return False

    def has_example(self, seq):
        return any(
            "quorum" in self.run.beside(other)
            and self.run.events[other].node != self.run.events[seq].node
            and self.labels(other) == self.labels(seq)
            and not self.lacks_votes(other)
            for other in self.known
        )


def resembles(message, last):
    if last is None or message.kind == last.kind:
        return True
    return not set(message.pairs()).isdisjoint(last.pairs())


def effects_without_causes(run, steps):
    sends = [(seq, event) for seq, event in enumerate(run.events) if event.kind in SENDS]
    weights = {event.message: run.beside(seq)["arrow"]["weight"] for seq, event in sends}
    for step in steps:
        pictures = [step] if step.number == step.total else steps[: step.number]
        reader = Reader(run, {seq for one in pictures for seq in one.events})
        says_alike = any("alike" in remark.text for one in pictures for remark in one.remarks)
        for seq in step.events:
            if reader.lacks_request(seq, weights):
                yield step.number, f"{run.events[seq].message} has no request"
            quorum, has_label = run.beside(seq).get("quorum"), seq in step.quorums
            traitors = {one.node for one in run.events[:seq] if one.kind == "node-turned"}
            has_mark = reader.labels(seq) and run.events[seq].node not in traitors
            is_lacking = quorum and (has_label or has_mark) and reader.lacks_votes(seq)
            if is_lacking and (has_label or not (says_alike and reader.has_example(seq))):
                yield step.number, f"event {seq} lacks votes: {quorum}"


@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_each_reply_has_its_request_and_each_decision_its_votes(slug):
    found = [
        (preset.name, *fault)
        for preset in captioned(slug)
        for fault in effects_without_causes(*run_and_steps(slug, preset.name))
    ]
    assert found == []


def test_a_remark_stands_for_the_lost_attempts_that_the_last_step_leaves_out():
    run, steps = run_and_steps("event-driven", "long-outage")
    (remark,) = steps[-1].remarks
    assert remark.text.endswith("attempts 2 to 12 are lost too")
    lost = [seq for seq, event in enumerate(run.events) if event.kind == "message-dropped"]
    assert len(lost) == 12
    assert [seq for seq in lost if seq in steps[-1].events] == [lost[0]] == [remark.seq]


def test_the_last_step_of_a_long_story_has_the_message_at_which_the_bug_acts():
    run, steps = run_and_steps("zab", "zookeeper-4643")
    acting = run.events[short_version_at(run, steps[-1].count).bug]
    assert acting.kind == "message-delivered"
    assert acting.message in Reader(run, steps[-1].events).seen


def test_the_last_step_adds_no_arrow_that_would_end_in_the_air():
    run, steps = run_and_steps("crdt", "forgets-tombstones")
    arrived = {one.message for one in run.events[: steps[-1].count] if one.kind not in SENDS}
    assert not Reader(run, range(steps[-1].count)).seen <= arrived
    assert Reader(run, steps[-1].events).seen <= arrived


def test_the_last_step_leaves_out_earlier_steps_whose_texts_have_no_room():
    run, steps = run_and_steps("tendermint", "this-round-only")
    last = Reader(run, steps[-1].events).seen
    assert Reader(run, steps[-2].events).seen <= last
    assert not Reader(run, steps[0].events).seen <= last


def test_the_remark_on_votes_stands_below_the_arrows_and_names_their_tick():
    _, steps = run_and_steps("sentinel", "lost-write")
    (remark,) = steps[-1].remarks
    assert remark.seq == steps[-1].count - 1
    assert "(tick 14)" in remark.text


def test_a_heartbeat_is_not_the_request_of_a_reply_that_was_put_off():
    run, steps = run_and_steps("zab", "elected")
    drawn = [run.events[seq].body.kind for seq in steps[2].events if run.events[seq].body]
    assert "Ping" not in drawn and "NewLeader" in drawn


def test_a_step_draws_the_withheld_messages_that_its_caption_names():
    run, steps = run_and_steps("signed-generals", "passed-along")
    drawn = [run.events[seq] for seq in steps[1].events]
    assert [one.receiver for one in drawn if one.kind == "message-withheld"] == ["1", "2"]


def test_a_step_counts_what_it_leaves_out_also_in_the_ticks_of_its_causes():
    run, steps = run_and_steps("tendermint", "two-faced")
    step = steps[2]
    sends = {
        seq
        for seq, event in enumerate(run.events[: step.count])
        if event.kind in SENDS and step.start <= event.at < step.tick
    }
    assert sends - set(step.events) <= set(step.others)


def test_the_last_step_keeps_the_earlier_arrows_and_completes_their_broadcasts():
    run, steps = run_and_steps("ricart-agrawala", "put-off")
    sends = [seq for seq, event in enumerate(run.events) if event.kind in SENDS]
    assert set(sends) <= set(steps[-1].events)
