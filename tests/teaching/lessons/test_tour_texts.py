"""The tours say what their runs show.

The reader of lessons decides each question whose options link to goals. These tests cover the
answers that are marked with [x], and claims in the explanations.
"""

import re
from functools import cache
from pathlib import Path

import pytest

import protocols
from protocols.teaching.lessons.reader import read_lesson
from protocols.teaching.lessons.spans import plain_text
from protocols.teaching.lessons.tasks import solution_steps, solves
from tests.support.library.shown import cells_at

FOLDER = Path(protocols.__file__).parent / "teaching/lessons/tours"
SOURCES = {path.stem: path.read_text("utf-8") for path in sorted(FOLDER.glob("*.md"))}
FAILURES = [tour for tour in SOURCES if tour.startswith("failure-")]
INTRODUCTIONS = [tour for tour in SOURCES if tour not in FAILURES]


@cache
def steps_of(tour):
    return {step["title"]: step for step in read_lesson(SOURCES[tour])["lesson"]["steps"]}


def run_of(text):
    return protocols.Run(protocols.parse(text)).finish()


def detours(step):
    spans = (span for paragraph in step["explanation"] for span in paragraph)
    return [run_of(span["moment"]["scenario"]) for span in spans if "moment" in span]


def violated(run):
    return {one["name"] for one in run.report()["properties"] if one["status"] == "violated"}


def state(run, node):
    return run.report()["nodes"][node]["state"]


def sends(run, since=0):
    return [event.as_dict() for event in run.events[since:] if event.kind == "message-sent"]


def next_send(step, run, node):
    return next(one for one in sends(run, step["moment"]["count"]) if one["from"] == node)


def position(run, kind, node):
    return [(event.kind, event.node) for event in run.events].index((kind, node))


# Each of these functions checks facts of a step's run, and returns the answer that follows.


def what_a_knows(step, run):
    other = run_of(step["moment"]["versus"])
    assert state(run, "b")["decision"] != state(other, "b")["decision"]
    assert protocols.same_view(run.events, other.events, "a").whole
    longer = [run_of(one.scenario.text.replace("r=3", "r=4")).events for one in (run, other)]
    assert not protocols.same_view(*longer, "a").whole
    return "Another message from B"


def fatal_losses(step, run):
    losses = [run_of(f"{run.scenario}&do=drop:{one['message']}") for one in sends(run)]
    decisions = [(state(one, "a")["decision"], state(one, "b")["decision"]) for one in losses]
    assert decisions == [("hold", "hold")] * 9 + [("hold", "attack")]
    assert detours(step)[0].scenario == losses[-1].scenario
    return "One"


def winner_of_term_one(_step, run):
    assert [state(run, server)["led"] for server in ("s1", "s2", "s3")] == [[], [], [2]]
    return "None of them"


def identified_traitor(step, run):
    [other] = detours(step)
    assert run.report()["nodes"]["2"]["faulty"]
    assert other.report()["nodes"]["0"]["faulty"]
    assert protocols.same_view(run.events, other.events, "1").whole
    return "Neither"


def generals_for_two_traitors(step, _run):
    outcomes = {len(one.report()["nodes"]): violated(one) for one in detours(step)}
    assert outcomes == {6: {"ic2"}, 7: set()}
    return "Seven"


def shown_clock(run, kind, node):
    """The page does not count a node's start as an event."""
    return protocols.lamport(run.events)[position(run, kind, node)] - 1


def clock_after_receiving(_step, run):
    assert shown_clock(run, "message-sent", "1") == 4
    assert shown_clock(run, "request-made", "2") == 1
    return str(shown_clock(run, "message-delivered", "2"))


def influence_of_work(_step, run):
    work, receipt = position(run, "request-made", "2"), position(run, "message-delivered", "1")
    clocks = protocols.clocks(run.events)
    assert shown_clock(run, "message-delivered", "1") == 3
    assert receipt < work
    assert not protocols.happened_before(clocks[receipt], clocks[work])
    return "Neither"


def early_answer(_step, run):
    assert run.events[position(run, "message-delivered", "2")].message == "1~2.Post"
    assert state(run, "2")["delivered"] == ["0: question", "1: answer"]
    return "It holds the answer back"


def what_the_client_knows(_step, run):
    other = run_of(run.scenario.text.replace("client~gateway.Pay", "gateway~client.Answer"))
    assert state(run, "p1")["taken"] != state(other, "p1")["taken"]
    assert protocols.same_view(run.events, other.events, "client").whole
    return "Nothing"


def reused_key(step, run):
    assert "422: key reused" in next_send(step, run, "gateway")["body"].values()
    assert state(run, "p1")["taken"] == {"order-1": 1}
    return "It reports an error"


def restarted_gateway(step, run):
    assert next_send(step, run, "gateway")["message"] == "gateway~p1.Query"
    return "It asks P1 what happened"


def restarted_worker(step, run):
    assert next_send(step, run, "server")["body"]["activity"] == "ReserveInventory"
    assert state(run, "payment")["charged"] == 1
    return "Reserving the goods"


def end_of_duel(step, run):
    assert [state(run, acceptor)["votes"] for acceptor in ("a1", "a2", "a3")] == [[], [], []]
    assert state(detours(step)[0], "p1")["decision"] == "x"
    return "No value is chosen"


def what_the_acceptor_knows(step, run):
    [other] = detours(step)
    assert [state(run, one)["votes"][0] for one in ("a1", "a2", "a3")] == [[1, "x"]] * 3
    assert state(other, "a2")["votes"] == state(other, "a3")["votes"] == [[2, "y"]]
    assert protocols.same_view(run.events, other.events, "a1").whole
    return "No, because A1 sees only its own vote"


def ticks_of(run, kind, message):
    """When the messages of this name were sent or delivered, each tick once."""
    events = (event for event in run.events if event.kind == kind)
    return sorted({event.at for event in events if event.message.split(".")[1] == message})


def first_message_for_b(step, run):
    assert next_send(step, run, "r1")["message"] == "r1~r2.Accept.2"
    assert ticks_of(run, "message-sent", "Prepare") == [0]
    assert ticks_of(run, "message-sent", "Commit") == [0 + 4, 6 + 2]
    return "Accept, without phase 1"


def tick_of_three_commands(_step, run):
    _, tick = ticks_of(run, "message-sent", "Commit")
    assert state(run, "r1")["executed"] == ["a", "b", "c", "d"]
    return f"At tick {tick}"


def command_after_a_hole(_step, run):
    waiting = state(run_of(f"{run.scenario}&until=7"), "r2")
    assert (waiting["chosen"], waiting["executed"]) == ({"2": "b"}, [])
    assert state(run, "r2")["executed"] == ["a", "b"]
    return "It waits for slot 1"


def command_of_an_unfinished_slot(_step, run):
    assert not state(run, "r1")["learnt"]
    assert state(run, "r3")["asking_for"] == {"1": "a", "2": "b"}
    return "a, and b for slot 2"


def command_for_a_hole(_step, run):
    assert state(run, "r1")["votes"]["3"] == state(run, "r2")["votes"]["3"][:1] == [[1, "c"]]
    assert state(run, "r2")["executed"] == ["a", "no-op", "c"]
    return "A command that does nothing"


def when_followers_apply(_step, run):
    assert cells_at(run, 8) == {"s1": ["1a final"], "s2": ["1a"], "s3": ["1a"]}
    assert cells_at(run, 11) == cells_at(run, 8)
    assert cells_at(run, 12)["s2"] == cells_at(run, 12)["s3"] == ["1a final"]
    return "After the next message from S1"


def log_of_old_leader(_step, run):
    [entry] = state(run, "s1")["log"]
    return f"Only {entry}"


def entry_on_a_majority(_step, run):
    assert [cells_at(run, 45)[server][1] for server in ("s1", "s2", "s3")] == ["2b"] * 3
    assert state(run, "s2")["log"] == state(run, "s3")["log"] == ["1a", "3c"]
    return "S5 overwrites it with 3c"


def voters_in_term_five(_step, run):
    [voter] = [one["from"] for one in sends(run) if one["body"] == {"term": 5, "granted": True}]
    assert state(run, "s5")["log"] == ["1a", "2b", "4d"]
    return f"Only {voter.upper()}"


def replies_needed(_step, run):
    two = run_of(f"{run.scenario}&do=cut:client/2,3@3")
    one = run_of(f"{run.scenario}&do=cut:client/1,2,3@3")
    assert state(two, "client")["results"]
    assert not state(one, "client")["results"]
    return "At least one of them is honest"


def backups_that_execute(_step, run):
    replies = [one for one in sends(run) if one["to"] == "client" and one["from"] != "0"]
    assert {one["body"]["view"] for one in replies} == {1}
    return "None"


def proposal_of_new_primary(step, run):
    [operation] = next_send(step, run, "1")["body"]["proposed"]
    assert "agreement" in violated(detours(step)[0])
    return f"Only {operation}"


def vote_despite_a_leader(step, run):
    reply = next(one for one in sends(run) if one["message"] == "s2~s3.VoteReply")
    assert reply in sends(run, step["moment"]["count"])
    assert reply["body"] == {"term": 2, "granted": True}
    return "It votes for S3"


def record_above_the_watermark(step, run):
    assert state(run, "b1")["high_watermark"] == 1
    assert next_send(step, run, "b3")["body"]["offset"] == 0
    return "It deletes the record"


def record_after_one_failover(_step, run):
    return f"The leader's record, {state(run, 'b1')['log'][1]}"


def copies_after_the_power_loss(_step, run):
    assert state(run, "b2")["log"] == state(run, "b3")["log"] == []
    return "B2 and B3 delete it"


def record_after_an_unclean_election(_step, run):
    assert state(run, "b2")["log"] == state(run, "b3")["log"] == ["1a"]
    assert "durability" in violated(run)
    return "It is lost"


def moment_of_confirmation(_step, run):
    order = [(event.kind, event.as_dict().get("message")) for event in run.events]
    copies = [order.index(("message-delivered", f"r1~{one}.Copy")) for one in ("r2", "r3")]
    assert order.index(("message-sent", "r1~c1.Ok")) < min(copies)
    return "Before any replica has the write"


def writes_after_healing(_step, run):
    return " and ".join(write.partition("@")[0] for write in state(run, "r1")["data"])


def writes_lost_despite_the_limit(_step, run):
    limited = run_of(run.scenario.text.replace("min_replicas=0", "min_replicas=1"))
    [lost] = set(state(limited, "c1")["confirmed"]) - set(state(limited, "r1")["data"])
    return f"Only {lost.partition('@')[0]}"


def proof_in_next_block(step, run):
    votes = [one for one in sends(run) if ".Vote" in one["message"] and one["body"]["view"] == 1]
    assert [one["to"] for one in votes] == ["2"] * 3
    assert list(next_send(step, run, "2")["body"]["certified"]) == ["1a"]
    return "The next block contains the votes"


def messages_of_a_view(_step, run):
    four, seven = (
        sum(one["body"]["view"] == 1 for one in sends(each))
        for each in (run_of("hotstuff/?views=4"), run)
    )
    pbft = [sends(run_of(f"pbft/?f={f}")) for f in (1, 2)]
    assert [sum("client" not in one["message"] for one in each) for each in pbft] == [24, 84]
    assert four == 6
    return str(seven)


def first_change(run, field):
    """The first event after which a node has something in this field."""
    events = (event.as_dict() for event in run.events)
    return next(one for one in events if one.get("state", {}).get(field))


def certificates_to_execute(_step, run):
    locking, executing = first_change(run, "lock"), first_change(run, "executed")
    assert list(locking["state"]["high"]) == ["1a", "2b"]
    assert (executing["node"], executing["at"]) == ("0", 6)
    pbft = run_of("pbft/?f=1")
    proposed = next(one["at"] for one in sends(pbft) if one["from"] == "0")
    assert first_change(pbft, "executed")["at"] - proposed == 3
    return "When {1} and {2} are certified too".format(*executing["state"]["high"])


def answer_to_a_block(_step, run):
    assert {one["from"] for one in sends(run) if one["body"]["block"] == "b1"} == {"b"}
    assert all(one["message"].split(".")[1] == "Block" for one in sends(run))
    assert {state(run, node)["chain"][0] for node in ("shop", "a", "c")} == {"b1"}
    return "They add it without a reply"


def blocks_kept_in_a_fork(_step, run):
    early = run_of(f"{run.scenario}&until=47")
    chains = [state(early, node)["chain"] for node in ("shop", "a", "b", "c")]
    assert chains == [["c1"], ["a1"], ["c1"], ["c1"]]
    assert next(one["at"] for one in sends(run) if one["from"] == "b") == 130
    return "Each keeps the one it saw first"


def double_spend_percent(run, confirmations):
    text = run.scenario.text.replace("z=6", f"z={confirmations}")
    protocol = protocols.parse(text).protocol
    return 100 * protocol.undone.compute(protocol, 0, 0)


def confirmations_for_certainty(_step, run):
    two, six, twelve = (double_spend_percent(run, count) for count in (2, 6, 12))
    assert (round(two), round(six, 1), round(twelve, 1)) == (21, 2.3, 0.1)
    assert (state(run, "shop")["gave_up"], len(state(run, "shop")["chain"])) == (6, 7)
    return "No number is enough"


def chance_of_a_majority(_step, run):
    assert double_spend_percent(run, 6) == 100
    return "Certain"


def activities(run):
    return [one["body"]["activity"] for one in sends(run) if ".ActivityTask" in one["message"]]


def first_compensation(_step, run):
    assert activities(run)[2:] == ["Brew", "ReturnIngredients", "Refund"]
    return "Return the ingredients"


def compensations_after_a_refusal(_step, run):
    assert activities(run) == ["TakePayment"]
    assert state(run, "server")["result"] == "refused"
    return "None"


def refund_after_a_timeout(step, run):
    for one, charges in ((run, 1), (detours(step)[0], 0)):
        assert activities(one) == ["TakePayment", "Refund"]
        assert state(one, "payment")["charged"] == state(one, "payment")["refunded"] == charges
    return "Yes, immediately"


def compared(step, run):
    """The step's node, its run B, and how far the node sees the same in both runs."""
    node, other = step["moment"]["sees"], run_of(step["moment"]["versus"])
    turned = {one.node for one in (*run.events, *other.events) if one.kind == "node-turned"}
    assert node not in turned
    assert run.scenario != other.scenario
    return node, other, protocols.same_view(run.events, other.events, node)


def forced_order(step, run):
    node, other, same = compared(step, run)
    assert same.whole
    [traitor] = [one.node for one in other.events if one.kind == "node-turned"]
    assert {node, traitor} == {"1", "2"}
    return dict(other.scenario.values)["order"]


def forced_value(step, run, field):
    """What the node decides in run B, which has only crashes, before it sees any difference."""
    node, other, same = compared(step, run)
    assert all(str(one).startswith(("crash:", "request:")) for one in other.scenario.do)
    assert "agreement" in violated(run) - violated(other)
    common = (one.as_dict() for one in run.events[: same.seq + 1] if one.node == node)
    assert any(one.get("state", {}).get(field) for one in common)
    assert state(run, node)[field] == state(other, node)[field]
    return state(other, node)[field]


def earlier_step(title, run):
    step = steps_of("why-impossible")[title]
    assert step["moment"]["scenario"] == run.scenario.text, "both pairs share run A"
    return step


def first_lieutenant(step, run):
    assert "ic2" in violated(run_of(step["moment"]["versus"]))
    return f"He {forced_order(step, run)}s"


def both_lieutenants(step, run):
    first = forced_order(earlier_step("What Lieutenant 1 sees", run), run)
    return f"Lieutenant 1 {first}s, and Lieutenant 2 {forced_order(step, run)}s"


def sign_of_a_partition(step, run):
    assert solved("why-impossible", "Proof 2: two halves").scenario == run.scenario
    _, other, same = compared(step, run)
    assert same.whole
    assert protocols.same_view(run.events, other.events, "a1").whole
    return "Nothing"


def both_halves(step, run):
    [first] = forced_value(earlier_step("A partition or a crash?", run), run, "learnt")
    [second] = forced_value(step, run, "learnt")
    return f"P1 decides {first}, and P2 decides {second}"


def first_difference(step, run):
    assert solved("why-impossible", "Proof 3: a traitor and delays").scenario == run.scenario
    node, _, same = compared(step, run)
    assert next(one for one in run.events[same.seq + 1 :] if one.node == node).sender == "1"
    return f"Only after it has decided {forced_value(step, run, 'decision')}"


def both_validators(step, run):
    first = forced_value(earlier_step("What Validator 0 sees", run), run, "decision")
    second = forced_value(step, run, "decision")
    return f"Validator 0 decides {first}, and Validator 1 decides {second}"


def waiting_for_a_rival(step, run):
    crashed, slow = detours(step)
    assert crashed.scenario == run.scenario
    assert protocols.same_view(crashed.events, slow.events, "p1").whole
    assert state(slow, "a1")["votes"][0] == [3, "x"]
    return "No, P1 must try again at some point"


def values_after_one_vote(step, run):
    count = step["moment"]["count"]
    assert [one.digest(count) for one in detours(step)] == [run.digest(count)] * 2
    assert [state(one, "p1")["decision"] for one in detours(step)] == ["x", "y"]
    return "Yes, x can still be chosen"


def what_ten_ballots_prove(_step, run):
    assert state(run, "a2")["votes"] == state(run, "a3")["votes"] == []
    assert state(run, "a2")["promised"] == state(run, "a3")["promised"] == 11
    return "Delays alone can make ten ballots of Paxos fail"


def crashes_of_the_adversary(_step, run):
    assert {str(one).partition(":")[0] for one in run.scenario.do} == {"request", "deliver"}
    return "No, a crash only has to be possible"


def receivers_of_a_vote(_step, run):
    votes = (one for one in run.events if one.sender == "1" and one.body.kind == "Prepare")
    assert {one.receiver for one in votes} == {"0", "2", "3"}
    return "All other replicas"


def block_after_a_gap(step, run):
    assert "5a" in state(run, "v0")["notarised"]
    assert state(run, "v0")["final"] == ["1a"]
    assert state(detours(step)[0], "v0")["final"] == ["1a", "2a", "4a", "5a"]
    return "No: it needs block 6a"


def final_end_of_a_link(_step, run):
    assert state(run, "v0")["justified"]["a2"][0] == "a1"
    [final] = state(run, "v0")["final"]
    return f"The source, {final}"


def first_to_enter(step, run):
    return f"Node {first_change(run, 'entries')['node']}, which asked later"


def number_of_calls(step, run):
    return f"{sum(state(run, person)['calls'] for person in '012345')} calls"


def subscriber_after_its_restart(step, run):
    assert "ann" in state(run, "notes")["known"]
    return "Yes, from the Broker"


def subscribers_after_a_dual_write(step, run):
    assert not (state(run, "notes")["known"] or state(run, "notifier")["known"])
    return "Neither"


def broker_after_a_poison_message(step, run):
    assert state(run, "broker")["dead"] and "ann" in state(run, "notes")["known"]
    return "It sets the event aside and delivers the next one"


MARKED = {
    ("event-driven", "A broker in between"): subscriber_after_its_restart,
    ("event-driven", "A crash between two writes"): subscribers_after_a_dual_write,
    ("event-driven", "An event that always fails"): broker_after_a_poison_message,
    ("finality", "Three epochs in a row"): block_after_a_gap,
    ("finality", "A vote names two checkpoints"): final_end_of_a_link,
    ("raft-traitor", "Every server counts the votes"): receivers_of_a_vote,
    ("flp", "Crashed or slow?"): waiting_for_a_rival,
    ("flp", "One vote is missing"): values_after_one_vote,
    ("flp", "Ten ballots later"): what_ten_ballots_prove,
    ("flp", "The theorem"): crashes_of_the_adversary,
    ("why-impossible", "What Lieutenant 1 sees"): first_lieutenant,
    ("why-impossible", "What Lieutenant 2 sees"): both_lieutenants,
    ("why-impossible", "A partition or a crash?"): sign_of_a_partition,
    ("why-impossible", "The other half"): both_halves,
    ("why-impossible", "What Validator 0 sees"): first_difference,
    ("why-impossible", "What Validator 1 sees"): both_validators,
    ("hotstuff", "All votes go to one replica"): proof_in_next_block,
    ("hotstuff", "Seven replicas"): messages_of_a_view,
    ("hotstuff", "When is a block executed?"): certificates_to_execute,
    ("nakamoto", "A block without a vote"): answer_to_a_block,
    ("nakamoto", "Two blocks at once"): blocks_kept_in_a_fork,
    ("nakamoto", "Are six enough?"): confirmations_for_certainty,
    ("nakamoto", "Most of the power"): chance_of_a_majority,
    ("coffee-shop", "The Barista refuses"): first_compensation,
    ("coffee-shop", "The card is declined"): compensations_after_a_refusal,
    ("coffee-shop", "No answer"): refund_after_a_timeout,
    ("failure-etcd-broken-link", "One link fails"): vote_despite_a_leader,
    ("failure-kafka-kip-101", "A new leader"): record_above_the_watermark,
    ("failure-kafka-kip-279", "One failover is harmless"): record_after_one_failover,
    ("failure-kafka-kip-966", "Two copies are left"): copies_after_the_power_loss,
    ("failure-kafka-kip-966", "An unclean leader election"): record_after_an_unclean_election,
    ("failure-redis-split-brain", "Confirm first, copy afterwards"): moment_of_confirmation,
    ("failure-redis-split-brain", "The partition heals"): writes_after_healing,
    ("failure-redis-split-brain", "Limit the loss"): writes_lost_despite_the_limit,
    ("raft-log", "One command, three logs"): when_followers_apply,
    ("raft-log", "Two entries for one index"): log_of_old_leader,
    ("raft-log", "Three copies of five"): entry_on_a_majority,
    ("raft-log", "S5 tries again"): voters_in_term_five,
    ("pbft", "Whom can the client believe?"): replies_needed,
    ("pbft", "The primary lies"): backups_that_execute,
    ("pbft", "A new primary"): proposal_of_new_primary,
    ("two-generals", "What General A knows"): what_a_knows,
    ("two-generals", "Ten messages"): fatal_losses,
    ("raft-election", "Three candidates"): winner_of_term_one,
    ("byzantine-generals", "Who is lying?"): identified_traitor,
    ("byzantine-generals", "Two traitors"): generals_for_two_traitors,
    ("paxos-two-phases", "Can the acceptors prevent it?"): what_the_acceptor_knows,
    ("paxos", "A duel"): end_of_duel,
    ("multi-paxos", "The second command"): first_message_for_b,
    ("multi-paxos", "Three commands at once"): tick_of_three_commands,
    ("multi-paxos", "A hole in the log"): command_after_a_hole,
    ("multi-paxos", "An unfinished slot"): command_of_an_unfinished_slot,
    ("multi-paxos", "A lost command"): command_for_a_hole,
    ("clocks-and-snapshots", "A message arrives"): clock_after_receiving,
    ("clocks-and-snapshots", "Lower value, earlier cause?"): influence_of_work,
    ("clocks-and-snapshots", "One counter for each node"): early_answer,
    ("payments", "No answer"): what_the_client_knows,
    ("payments", "Same key, another amount"): reused_key,
    ("payments", "The Gateway crashes"): restarted_gateway,
    ("durable-execution", "The Worker crashes"): restarted_worker,
    ("token-ring", "Who is next?"): first_to_enter,
    ("gossip", "Six people"): number_of_calls,
}


@pytest.mark.slow
@pytest.mark.parametrize(("tour", "title"), MARKED)
def test_a_marked_answer_follows_from_the_run(tour, title):
    step = steps_of(tour)[title]
    marked = step["question"]["options"][step["question"]["right"]]
    run = run_of(step["moment"]["scenario"])
    assert plain_text(marked["text"]) == MARKED[tour, title](step, run)


def test_every_marked_answer_is_checked():
    marked = {
        (tour, section.partition("\n")[0])
        for tour, source in SOURCES.items()
        for section in source.split("\n## ")
        if "- [x]" in section
    }
    assert marked == MARKED.keys()


def test_the_election_timeouts_are_those_that_the_text_names():
    run = run_of(steps_of("raft-election")["Three servers, no leader"]["moment"]["scenario"])
    timers = [run.events[position(run, "timer-set", server)] for server in ("s1", "s2", "s3")]
    assert [timer.as_dict()["due"] for timer in timers] == [24, 20, 22]


def test_the_promises_come_from_the_acceptors_that_the_text_names():
    run = run_of(steps_of("paxos")["Accepted, but not chosen"]["moment"]["scenario"])
    assert state(run, "p2")["promises"] == {"a1": [1, "x"], "a2": None}


def test_phase_1_is_added_to_the_attack_that_the_reader_has_made():
    steps = steps_of("paxos-two-phases")
    [attack] = solution_steps(steps["Get two values chosen"]["task"]["link"])
    assert attack["moment"]["scenario"] == steps["Ask first"]["moment"]["scenario"]


def solved(tour, title):
    return run_of(solution_steps(steps_of(tour)[title]["task"]["link"])[-1]["moment"]["scenario"])


def test_hotstuff_needs_two_lost_votes_to_fail_a_view_and_abandons_block_1a():
    step = steps_of("hotstuff")["Make a view fail"]
    assert state(run_of(f"{step['moment']['scenario']}&do=drop:0~2.Vote"), "2")["led"] == 2
    after_timeout = sends(solved("hotstuff", "Make a view fail"))
    assert [one["to"] for one in after_timeout if ".NewView" in one["message"]] == ["3"] * 3
    proposal = next(one for one in after_timeout if one["message"] == "3~0.Proposal")
    assert proposal["body"]["command"] == "a"
    fixed = solved("hotstuff", "Wait for the third certificate")
    assert [state(fixed, replica)["executed"] for replica in "123"] == [["4a"]] * 3
    assert first_change(solved("hotstuff", "Four leaders in a row"), "executed")["node"] == "4"


def test_hotstuff_with_one_crash_commits_nothing_in_a_longer_run_either():
    scenario = steps_of("hotstuff")["One replica crashes"]["moment"]["scenario"]
    run = run_of(scenario.replace("views=7", "views=14"))
    assert [state(run, replica)["voted"] for replica in "123"] == [14] * 3
    assert [state(run, replica)["executed"] for replica in "123"] == [[]] * 3


def test_the_attacker_publishes_nothing_if_the_shop_waits_longer():
    run = solved("nakamoto", "Wait longer")
    assert state(run, "x")["over"]
    assert not [one for one in sends(run) if one["from"] == "x"]


def test_the_coffee_shop_undoes_what_the_texts_say():
    cancelled = solved("coffee-shop", "Cancel in time")
    assert activities(cancelled)[2:] == ["ReturnIngredients", "Refund"]
    [strict] = detours(steps_of("coffee-shop")["Too late"])
    assert (state(strict, "barista")["discarded"], state(strict, "payment")["refunded"]) == (1, 0)
    failing = run_of(steps_of("coffee-shop")["The refund fails"]["moment"]["scenario"])
    assert activities(failing).count("Refund") == 3


def test_the_elections_of_bully_cost_what_the_text_says():
    step = steps_of("bully")["What an election costs"]
    [detour] = (span for span in step["text"][0] if "moment" in span)
    assert [len(sends(run_of(one["moment"]["scenario"]))) for one in (step, detour)] == [19, 4]


def test_the_first_holder_of_the_token_finishes_its_write_before_it_passes_the_token_on():
    run = run_of(steps_of("token-ring")["Only the holder enters"]["moment"]["scenario"])
    order = [(event.kind, event.message) for event in run.events]
    written = order.index(("message-delivered", "resource~1.Written"))
    assert written < order.index(("message-sent", "1~2.Token"))


def test_the_client_gives_up_soon_after_its_order_has_failed():
    run = solved("orders", "Make stock vanish")
    told = ticks_of(run, "message-delivered", "Reply")[-1]
    assert told < run.events[-1].at <= told + 3


@pytest.mark.parametrize("title", ["No schedule", "Half of all messages are lost"])
def test_a_question_on_random_gossip_opens_at_the_informed_peer(title):
    moment = steps_of("gossip")[title]["moment"]
    assert run_of(moment["scenario"]).events[moment["count"] - 1].node == "0"


@pytest.mark.parametrize(
    ("tour", "title", "change", "last"),
    [
        ("token-ring", "Lost, or only slow?", "delay:2~3.Token:{}", 17),
        ("pbft", "Stop the service", "crash:2@{0}&do=crash:3@{0}", 3),
        ("finality", "Casper FFG counts stake", "crash:v0@{}", 4),
        ("failure-consul-leader-lease", "Slow down one clock", "clock:s1:25@{}", 16),
        ("failure-etcd-prevote-alone", "Block the cluster yourself", "crash:s5@{}", 13),
        ("failure-etcd-stale-read", "Cause the stale read", "cut:c1,s1/c2,s2,s3@{}", 25),
        ("failure-kafka-kip-101", "Lose the record", "crash:b2@{}", 20),
        ("failure-kafka-kip-966", "Lose the record", "powerloss:b1@{}&do=recover:b1@40", 37),
        ("failure-raft-membership-bug", "Lose the committed command", "fire:s1.election.3@{}", 44),
    ],
)
def test_a_task_names_the_last_value_that_solves_it(tour, title, change, last):
    step = steps_of(tour)[title]
    start = step["task"]["start"]["scenario"]
    runs = [run_of(f"{start}&do={change.format(value)}") for value in (last, last + 1)]
    assert [solves(step["task"], run.scenario, run.report()) for run in runs] == [True, False]
    text = " ".join(map(plain_text, (*step["hints"], *step["explanation"])))
    assert f"by tick {last}" in text or f"to {last} ticks" in text


def test_push_gossip_takes_eight_rounds():
    [whole] = detours(steps_of("gossip")["No schedule"])
    assert len({one["at"] for one in sends(whole)}) == 8


def test_asking_and_voiding_prevent_the_second_charge():
    steps = steps_of("payments")
    [solution] = solution_steps(steps["Ask before switching"]["task"]["link"])
    assert not violated(run_of(solution["moment"]["scenario"]))
    [voided] = detours(steps["Is asking enough?"])
    assert state(voided, "p1")["charges"] == {"order-1": "voided"}
    assert not violated(voided)


@pytest.mark.slow
@pytest.mark.parametrize("tour", SOURCES)
def test_quoted_views_and_arrow_labels_exist(tour):
    sections = SOURCES[tour].split("\n## ")[1:]
    for section, step in zip(sections, steps_of(tour).values(), strict=True):
        text, scenario = " ".join(section.split()), step["moment"]["scenario"]
        views = protocols.describe(scenario.partition("/")[0])["views"]
        quoted = set(re.findall(r"“(\w+ [^”]+\?)”", text))
        assert len(quoted) <= 1, "a step shows one view"
        assert quoted <= {view["question"] for view in views if step["view"] in ("", view["name"])}
        for label, message in re.findall(r"\[“([^”]+)”\]\(#(\S+~\S+?)\)", text):
            run = run_of(scenario)
            sent = [event.as_dict().get("message") for event in run.events].index(message)
            assert run.beside(sent)["arrow"]["label"].startswith(label)


@pytest.mark.soak
@pytest.mark.parametrize("tour", INTRODUCTIONS)
def test_the_last_step_offers_an_exercise_or_a_solvable_challenge(tour):
    *_, last = steps_of(tour).values()
    links = [span.get("href", "") for paragraph in last["text"] for span in paragraph]
    challenges = [link for link in links if "#goal=" in link]
    assert challenges or any(link.startswith("/exercises/") for link in links)
    assert all(solution_steps(link, seconds=float("inf")) for link in challenges)


@pytest.mark.parametrize("tour", INTRODUCTIONS)
def test_a_tour_has_short_steps_two_tasks_and_a_reply_to_each_option(tour):
    steps = steps_of(tour).values()
    assert 8 <= len(steps) <= 11
    assert sum(bool(step["task"]) for step in steps) >= 2
    for step in steps:
        prose = [spans for spans in step["text"] if not any("href" in span for span in spans)]
        if question := step["question"]:
            prose.append(question["text"])
            assert all(option["reply"] for option in question["options"]), step["title"]
        assert 15 <= len(" ".join(map(plain_text, prose)).split()) <= 40, step["title"]


@pytest.mark.slow
@pytest.mark.parametrize("tour", FAILURES)
def test_a_real_failure_is_short_has_a_question_and_a_task_and_names_its_limits(tour):
    steps = steps_of(tour).values()
    assert 4 <= len(steps) <= 6
    assert any(step["question"] for step in steps)
    assert any(step["task"] for step in steps)
    assert "reduced model" in " ".join(SOURCES[tour].partition("\n## ")[0].split())
    assert re.search(r"https://(?!parley\.example)", SOURCES[tour]), "a link to the source"


@pytest.mark.slow
@pytest.mark.parametrize("tour", FAILURES)
def test_a_real_failure_begins_with_a_link_to_the_tour_that_it_builds_on(tour):
    first, *_ = steps_of(tour).values()
    links = {span.get("href") for paragraph in first["text"][:2] for span in paragraph}
    assert links & {f"/learn/{other}/1" for other in SOURCES if other != tour}


@pytest.mark.parametrize("tour", SOURCES)
def test_no_step_sends_the_reader_to_the_parameter_form(tour):
    assert "“Parameters”" not in SOURCES[tour]


@pytest.mark.parametrize("position", [0, 1, -1])
def test_always_choosing_the_same_position_does_not_pass_the_tours(position):
    everywhere = []
    for tour in SOURCES:
        asked = [step["question"] for step in steps_of(tour).values() if step["question"]]
        hits = [one["right"] == position % len(one["options"]) for one in asked]
        assert sum(hits) <= len(hits) // 2 + 1, tour
        everywhere += hits
    assert 0.3 < sum(everywhere) / len(everywhere) < 0.45


@pytest.mark.parametrize("tour", SOURCES)
def test_no_answer_stops_at_the_opening_tick_of_a_scenario(tour):
    """Without a position, the page would play only up to that tick."""
    questions = (step["question"] for step in steps_of(tour).values() if step.get("question"))
    for outcome in (one["outcome"] for one in questions):
        if outcome and outcome["count"] is None:
            presets = protocols.describe(protocols.parse(outcome["scenario"]).slug)["presets"]
            assert outcome["scenario"] not in {one["query"] for one in presets if one["at"]}


@pytest.mark.parametrize("tour", SOURCES)
def test_every_tour_has_a_task_without_a_button(tour):
    assert any(step["task"] and not step["task"]["button"] for step in steps_of(tour).values())


@pytest.mark.parametrize("tour", SOURCES)
def test_a_text_speaks_of_a_playing_run_only_in_a_link_that_plays_it(tour):
    for title, step in steps_of(tour).items():
        start = step["moment"]
        for span in (span for spans in (*step["text"], *step["explanation"]) for span in spans):
            if re.search(r"\b(run|it) plays?\b", span["text"]):
                assert span.get("moment", {}).get("scenario") == start["scenario"], title
                assert span["moment"]["count"] > start["count"], title


@pytest.mark.parametrize("tour", SOURCES)
def test_a_task_that_needs_a_traitor_names_the_switch(tour):
    for title, step in steps_of(tour).items():
        needed = step["task"]["interventions"] if step["task"] else []
        if any(one.startswith(("traitor:", "twin:")) for one in needed):
            assert "switch “Traitor”" in " ".join(map(plain_text, step["text"])), title


def test_no_tour_asks_for_the_play_button():
    """In a class, students read the same text, and only the host has that button."""
    assert [tour for tour, text in SOURCES.items() if re.search(r"(?i:press)\s+“?Play", text)] == []
