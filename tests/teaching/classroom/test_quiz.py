"""The questions that a teacher is offered, and their answers and reasons."""

from cProfile import Profile
from functools import cache
from itertools import pairwise

import pytest

from protocols import Run, catalogue, get, parse
from protocols.kernel.authoring.try_this import tries_of
from protocols.kernel.common.values import text
from protocols.kernel.scenario.validation import MENU
from protocols.run import count_after_tick
from protocols.teaching.classroom.outlook import AHEAD_TICKS
from protocols.teaching.classroom.quiz import (
    LABEL_MAX,
    OPTIONS_MAX,
    QUESTIONS_MAX,
    TEXT_MAX,
    Offer,
    Question,
    offering,
    questions,
)
from protocols.teaching.classroom.turns import PIECE_EVENTS, completed
from tests.library.test_recovery import random_fault
from tests.support.call_counts import calls_of
from tests.support.kernel.campaign import harsh_scenario
from tests.support.library.player import Player
from tests.support.library.progress import progress_of
from tests.support.seeds import has_reached, seeded
from tests.support.variants import sampled

RAFT = "raft/?n=5&t=6&h=3&logs=empty&seed=8&live=1&until=130&do=request:s5:submit:command=a@10"
KINDS = ("crash", "cut", "drop", "delay", "copy", "pause", "traitor")
NO_VALUES = ("No decision", "Not all of them decide", "Different values")
NO_VALUES += ("The same value", "Some value")
RUNS = 3
MOMENTS = 2


def offers(run: Run, count: int) -> list[Offer]:
    return completed(offering(run, count))


@cache
def after_try_this(slug: str, number: int) -> list[Question]:
    """What is offered where the page stands after the click."""
    settling = progress_of(slug).settles_in
    player = Player(slug).wait(settling)
    player.request()
    replayed = player.wait(settling).latest("tries")[number]["at"]
    tick = player.now + 1 if replayed is None else replayed
    run = Run(player.try_this(number).scenario._replace(until=tick + AHEAD_TICKS)).finish()
    return [one.question for one in offers(run, count_after_tick(run, tick))]


def right(question: Question) -> str:
    return question.options[question.answer]


@pytest.mark.parametrize(
    ("link", "asked"),
    [
        ("coffee-shop/?do=crash:payment@3", "Does the Barista finish the coffee?"),
        ("durable-execution/?do=crash:payment@3", "Does Shipping Service ship the parcel?"),
        ("nakamoto/?do=crash:shop@3", "Does Miner b find a block?"),
    ],
)
def test_a_class_is_asked_about_the_purpose_of_a_run(link, asked):
    run = Run(parse(f"{link}&live=1&until=70")).finish()
    assert offers(run, count_after_tick(run, 3))[0].question.text.endswith(asked)


def test_a_mark_with_several_parts_is_not_reworded_into_a_question():
    run = Run(parse("hotstuff/?live=1&until=70&do=crash:2@3")).finish()
    texts = [one.question.text for one in offers(run, count_after_tick(run, 3))]
    assert texts
    assert not [one for one in texts if "the correct value" in one]


def test_a_class_is_asked_what_a_loyal_lieutenant_decides():
    run = Run(parse("byzantine-generals/?n=4&m=1&order=attack&do=traitor:3:mislead")).finish()
    asked = questions(run, count_after_tick(run, 0))[0]
    assert asked.text == (
        "Lieutenant 3 becomes a traitor and sends “retreat” to Lieutenants 1 and 2. "
        "What do Lieutenants 1 and 2 decide?"
    )
    # Every process gives this order.
    assert asked.options == ("Not all of them decide", "retreat", "Different values", "attack")
    assert right(asked) == "attack"
    assert asked.because == (
        "Tick 12: Lieutenant 2 decides to attack: "
        "his values are attack, attack and retreat, and the majority is attack."
    )
    assert run.events[asked.seq].at == 12


@pytest.mark.parametrize(
    ("slug", "number", "ending", "answer", "reason"),
    [
        ("raft", 0, "S5 crashes. Does another node become the leader?", "Yes", "3 of 5 votes"),
        ("raft-kv", 0, "Does any node commit write a?", "Yes", "write in its log"),
        ("ring-election", 0, "Does any node get its number back and win?", "Yes", "skips Node 5"),
        ("paxos", 0, "What does P2 decide?", "No decision", "2 of 3 acceptors are needed"),
        ("payments", 0, "does any node charge the card?", "More than once", "idempotency"),
        ("coffee-shop", 0, "does Payment Service charge the card?", "Exactly once", "a replay"),
        ("coffee-shop", 1, "does Payment Service charge the card?", "Exactly once", "same key"),
        ("token-ring", 0, "is dropped. Does Node 0 enter?", "No", "The token is lost"),
        ("lamport-mutex", 0, "at tick 43. Does Node 0 enter?", "No", "has not been delivered"),
        ("chain-replication", 0, "Which of S1 and S3 apply b?", "All of them", "Master removed"),
        ("quorum-store", 0, "What will the Client have read?", "a", "R + W ≤ N"),
        ("three-phase-commit", 0, "commit transaction 2?", "None of them", "found no PreCommit"),
        ("swim", 0, "has crashed and stays down”?", "Yes", "suspicion timed out"),
        ("sentinel", 0, "Does another node become the master?", "Yes", "confirmed writes are gone"),
        ("lease", 0, "Does the Storage store c?", "Yes", "no fencing token higher than 3"),
        ("crdt", 0, "B and C merge and show 71?", "All of them", "merges and shows 71"),
        ("chandy-lamport", 0, "Does the snapshot end and add up?", "No", "missed a Marker"),
    ],
)
def test_the_first_question_is_about_what_the_fault_changes(slug, number, ending, answer, reason):
    asked = after_try_this(slug, number)[0]
    assert asked.text.endswith(ending)
    assert right(asked) == answer
    assert reason in asked.because


@pytest.mark.parametrize("slug", sampled([one for one in catalogue() if tries_of(get(one))]))
def test_every_protocol_has_a_question_with_a_reason_after_its_first_fault(slug: str):
    assert after_try_this(slug, progress_of(slug).first_fault)[0].because


def at_last_fault(link: str) -> Question:
    """The first offer where a class stands after the last fault."""
    run = Run(parse(link)).finish()
    onsets = (at for one, at in run.world.effective.items() if not one.startswith("request"))
    return offers(run, max(onsets).event + 1)[0].question


@pytest.mark.soak
@pytest.mark.parametrize(
    ("harmless", "harmful", "question", "reason"),
    [
        ("crash:s5@11", "cut:s5/s1,s2,s3,s4@11", "Does command a survive?", "1a is missing"),
        (
            "crash:s4@20 crash:s5@20",
            "crash:s3@20 crash:s4@20 crash:s5@20",
            "crash. Does another node become the leader?",
            "No leader can be elected: 3 of 5 servers are needed.",
        ),
        (
            "crash:s1@20 crash:s2@20",
            "crash:s1@20 crash:s2@20 crash:s3@20",
            "S5 gets command b at tick 21. Does any node commit command b?",
            "3 of 5 servers are needed",
        ),
    ],
)
def test_the_question_is_the_same_whatever_the_answer(harmless, harmful, question, reason):
    yes, no = (at_last_fault("&do=".join([RAFT, *one.split()])) for one in (harmless, harmful))
    assert yes.text.endswith(question)
    assert no.text.endswith(question)
    assert sorted(yes.options) == sorted(no.options)
    assert (right(yes)[:3], right(no)[:2]) == ("Yes", "No")
    assert reason in no.because


@pytest.mark.parametrize(
    ("slug", "fault", "question", "answer"),
    [
        ("raft-membership", "cut:s1,s4/s2,s3@48", "commit 1a at index 2?", "Yes"),
        ("ricart-agrawala", "cut:0/1,2@43", "heals at tick 68. Does Node 0 enter?", "No"),
        ("primary-backup", "pause:p@45-59", "in the end?", "Nodes disagree or data is lost"),
        ("three-phase-commit", "cut:c,p1,p2/p3@67", "Does Site 3 commit transaction 2?", "Yes"),
        ("tendermint", "copy:1~0.Proposal", "Does the copy make it send another?", "No"),
        ("sentinel", "cut:c1,r2,r3,s1,s2/r1,s3@84", "become the master?", "Yes"),
        ("peterson-ring", "cut:1,2,4/3@76", "the highest number is elected”?", "No"),
        ("raft", "pause:s4@49-62", "commit command b?", "Yes, during the pause"),
        ("paxos", "copy:p2~a3.Accept", "Does the copy make it send another?", "Yes"),
        ("causal-broadcast", "delay:2~1.Post:20", "before the late message arrives?", "No"),
        ("mysticeti", "crash:a@49", "in the long run?", "Yes"),
        ("two-phase-commit", "crash:p1@49", "log the decision to commit?", "Yes"),
        ("payments", "copy:gateway~p1.Charge.2", "charge the card?", "More than once"),
        ("three-phase-commit", "copy:p2~c.Ack.2", "count the Ack from Site 2 twice?", "No"),
    ],
)
def test_the_first_question_has_a_clear_answer_that_is_not_obvious(slug, fault, question, answer):
    player = Player(slug).wait(progress_of(slug).settles_in)
    player.request()
    asked = at_last_fault(player.scenario.extended(player.now + AHEAD_TICKS).add(fault).text)
    assert asked.text.endswith(question)
    assert right(asked) == answer


def test_the_class_of_the_tutorial_chooses_between_commit_and_abort():
    asked = at_last_fault("two-phase-commit/?live=1&until=100&do=crash:p3@1")
    assert ({*asked.options}, right(asked)) == ({"abort", "commit", "keep waiting"}, "abort")


def test_the_reason_for_a_node_that_stays_behind_names_the_lost_message():
    asked = at_last_fault("reliable-broadcast/?live=1&until=103&do=crash:2@3&do=recover:2@28")
    assert right(asked) == "No"
    assert asked.because == "Ready to Node 2 is lost at tick 3, and nothing arrives later."


def test_an_idle_traitor_gets_a_request_to_lie_about():
    fault = "traitor:0:mislead@38"
    run = Run(Player("pbft").scenario.extended(138).add(fault)).finish()
    offered = offers(run, run.world.effective[fault].event + 1)
    assert offered[0].question.text.endswith("accept the correct result for the new operation?")
    assert any("stops lying" in one.premise for one in offered)
    assert all("Sends conflicting numbers" in one.premise for one in offered)


PBFT = "pbft/?endless=1&f=1&requests=1&patience=8&seed=1&live=1&until=130&do=traitor:0:mislead@1"


def test_a_question_names_no_result_that_only_a_lie_has_shown():
    asked = at_last_fault(f"{PBFT}&do=crash:2@22")
    assert asked.text == (
        "Replica 0 becomes a traitor with the strategy “Sends conflicting numbers and wrong "
        "results”. Replica 2 crashes. The Client is told to request an operation at tick 23. "
        "Does the Client accept the correct result for the new operation?"
    )
    assert right(asked) == "Yes"
    assert at_last_fault(PBFT).text.endswith("accept the correct result for operation a?")


@pytest.mark.parametrize(
    ("slug", "fault", "question"),
    [
        ("raft", "crash:s1", "Does any node commit command b?"),
        ("multi-paxos", "crash:r3", "Is c chosen?"),
        ("tendermint", "crash:3", "decide the new transaction?"),
        ("three-phase-commit", "crash:p3", "commit the new transaction?"),
        ("crdt", "crash:c", "merge and show the correct value?"),
    ],
)
def test_a_question_names_no_value_that_a_coming_request_has_yet_to_get(slug, fault, question):
    player = Player(slug).wait(20)
    player.request()
    tick = player.wait(30).now
    asked = at_last_fault(player.scenario.extended(tick + AHEAD_TICKS).add(f"{fault}@{tick}").text)
    assert asked.text.endswith(question)


def test_a_value_that_two_requests_have_does_not_name_either():
    asked = at_last_fault(f"{RAFT}&do=crash:s1@30&do=request:s5:submit:command=a@31")
    assert asked.text.endswith("Does any node commit the new command?")


def test_a_request_that_a_question_adds_to_a_run_at_rest_is_in_its_premise():
    player = Player("causal-broadcast").wait(20)
    player.request()
    tick = player.do("cut:0/1,2").now
    run = player.wait(AHEAD_TICKS).run
    offered = offers(run, count_after_tick(run, tick))
    assert any("well" in one.question.text for one in offered)
    assert all("well" in one.premise for one in offered if "well" in one.question.text)


def test_a_reason_says_that_the_faults_exceed_the_budget():
    assert at_last_fault(f"{PBFT}&do=crash:2@22").because.endswith(
        "The fault budget is exceeded: 2 nodes are faulty (Replica 0, Replica 2); "
        "the protocol tolerates 1."
    )
    assert "budget" not in at_last_fault(PBFT).because
    in_turn = PBFT.replace("traitor:0:mislead@1", "crash:1@8&do=recover:1@12&do=crash:2@12")
    assert "budget" not in at_last_fault(in_turn).because
    asked = at_last_fault("reliable-broadcast/?live=1&until=102&do=cut:0,2/1,3@2")
    assert asked.because.endswith("Some guarantees assume that no link fails.")


def test_a_premise_leaves_out_a_fault_that_is_over():
    asked = at_last_fault(f"{RAFT}&do=crash:s5@11&do=recover:s5@40&do=cut:s1,s2/s3,s4,s5@60")
    assert asked.text == "A partition isolates S1 and S2. Does another node become the leader?"


def test_a_premise_keeps_a_fault_that_is_over_if_its_harm_lasts():
    player = Player("token-ring").wait(20)
    tick = player.try_this(0).wait(30).now
    asked = at_last_fault(player.scenario.extended(tick + AHEAD_TICKS).add(f"crash:2@{tick}").text)
    assert "is dropped. Node 2 crashes." in asked.text


def test_the_right_option_has_no_favourite_place_and_numbers_stay_sorted():
    link = "flooding-consensus/?live=1&do=crash:2@2&until="
    asked = [at_last_fault(f"{link}{until}") for until in range(100, 112)]
    assert {right(one) for one in asked} == {"5"}
    assert {one.answer for one in asked} == {0, 1, 2}
    assert all("5 7 8 9" in " ".join(one.options) for one in asked)


def test_no_piece_of_the_work_simulates_the_run_at_once():
    run = Run(parse(f"{RAFT}&do=crash:s1@20"))
    sizes = [len(run.events) for _ in offering(run, 150)]
    assert max(after - before for before, after in pairwise([0, *sizes])) < len(run.events) / 4


def test_a_second_fault_is_not_about_a_command_that_all_logs_show():
    asked = at_last_fault(f"{RAFT}&do=crash:s5@11&do=crash:s1@24&do=crash:s2@24")
    assert (asked.name, right(asked)) == ("succession", "No")
    asked = at_last_fault(f"{RAFT}&do=crash:s5@11&do=crash:s2@24&do=crash:s3@24")
    assert asked.text.endswith("Does any node commit command b?")
    assert right(asked) == "No"


def test_a_step_under_another_label_is_not_called_missing():
    # B3 “appends records b and c”, and without the partition it “appends record c”.
    player = Player("kafka").wait(60)
    player.request()
    others = ",".join(one for one in player.scenario.protocol.places if one != "b1")
    tick = player.wait(1).do(f"cut:b1/{others}").now
    assert player.request()
    run = player.wait(AHEAD_TICKS).run
    assert "None of them" not in map(right, questions(run, count_after_tick(run, tick)))


@pytest.mark.parametrize("slug", sampled(catalogue()))
def test_an_answer_after_overlapping_faults_stays_true_when_the_run_goes_on(slug, scale):
    for seed in range(scale):
        rng, player = seeded(f"overlap {slug} {seed}"), Player(slug)
        if player.latest("button"):
            player.wait(20).request()
        menu = [one for one in KINDS if MENU[one] in player.scenario.protocol.faults]
        for kind in rng.sample(menu, min(len(menu), rng.randint(2, 3))):
            random_fault(player, kind, rng)
        now = player.now
        run = player.wait(AHEAD_TICKS).run
        count = count_after_tick(run, now)
        for asked, shown, premise, *_ in offers(run, count)[:1]:
            assert asked.text.startswith(premise)
            assert asked.because
            assert not any("tick" in one for one in asked.options)
            assert_events_agree(shown, count, asked)
            if asked.name == "fate" and right(asked) in ("No", "None of them"):
                longer = shown.branch(shown.scenario.extended(now + 2 * AHEAD_TICKS))[0].finish()
                for seq in range(count, len(longer.events)):
                    node = longer.scenario.protocol.places.get(longer.events[seq].node)
                    if node and node.seat.title in asked.text.removeprefix(premise):
                        verbs = (one["plural"] for one in longer.beside(seq).get("marks", ()))
                        assert not any(asked.text.endswith(f" {one}?") for one in verbs)


def test_what_only_fails_to_happen_has_no_reason():
    run = Run(parse("bully/?n=3&do=request:1:elect@1"))
    holding = [one for one in questions(run, 3) if "stay true" in one.text]
    assert [(right(one), one.because) for one in holding] == [("Yes", "")]


def test_nothing_is_asked_where_nothing_follows():
    run = Run(parse("bully/?n=5&do=crash:5@3&do=request:2:elect@4")).finish()
    last = max(seq for seq, event in enumerate(run.events) if event.node)
    assert questions(run, 8)
    assert questions(run, last + 1) == questions(run, 10_000) == []


def assert_events_agree(run: Run, count: int, question: Question) -> None:
    """Looks for the answers about decisions, leaders and safety in the events alone."""
    head, _, rest = question.name.partition(".")
    deciding, answer = run.events[question.seq], right(question)
    if rest == "decision":
        decided = [one for e in run.events if e.node == head and (one := dict(e.state).get(rest))]
        if answer not in NO_VALUES:
            assert answer in (
                text(dict(e.state).get(rest))
                for e in run.events[count : question.seq + 1]
                if e.node == head
            )
        elif answer == "No decision" and not run.scenario.live and decided:
            assert not any(e.node == head and dict(e.state).get(rest) for e in run.events[count:])
    elif head == "next":
        assert run.scenario.protocol.places[deciding.node].seat.title == answer
        assert question.text.endswith(f"{run.beside(question.seq)['status']['name']}?")
    elif "stay true" in question.text:
        violated = (e for e in run.events if e.kind == "property-violated")
        assert (answer == "No") == any(dict(e.more)["property"] == rest for e in violated)


@pytest.mark.parametrize("slug", sampled(catalogue()))
def test_the_run_itself_answers(slug: str, scale: int):
    rng, asked = seeded(f"quiz {slug}"), 0
    for number in range(RUNS * scale):
        run = Run(harsh_scenario(slug, number)).finish()
        again = Run(parse(run.scenario.text))
        for count in sorted(rng.randint(0, len(run.events)) for _ in range(MOMENTS)):
            found = questions(run, count)
            if number % RUNS == 0:
                assert found == questions(again, count), "the same again"
            assert len({one.text for one in found}) == len(found) <= QUESTIONS_MAX
            for one in found:
                assert 2 <= len(set(one.options)) == len(one.options) <= OPTIONS_MAX
                assert all(0 < len(label) <= LABEL_MAX for label in one.options)
                assert len(one.text) <= TEXT_MAX
                assert one.seq >= count, "what decides it is still to come"
                assert_events_agree(run, count, one)
            asked += len(found)
    assert has_reached(asked)


@pytest.mark.parametrize(
    "link",
    [
        "two-phase-commit/?live=1&until=130&do=crash:p1@1",
        "two-phase-commit/?do=crash:c@3&do=recover:c@25",
        "three-phase-commit/?do=crash:c@2",
    ],
)
def test_nothing_is_asked_about_an_ending_that_the_class_has_seen(link: str):
    run = Run(parse(link)).finish()
    states = ((one.at, dict(one.state).get("state")) for one in run.events)
    decided = max(tick for tick, state in states if state in ("aborted", "committed"))
    assert offers(run, count_after_tick(run, 1))
    later = offers(run, count_after_tick(run, decided))
    about_same_run = [one.question.text for one in later if one.run.scenario == run.scenario]
    assert about_same_run == []
    assert not any(one.question.text.endswith("Sites 2 and 3 commit?") for one in later)


def test_all_questions_share_one_run_without_an_early_fault():
    def pieces_simulated(until: int) -> int:
        link = f"raft/?n=3&seed=1&live=1&until={until + AHEAD_TICKS}&do=crash:s1@5"
        run, profile = Run(parse(link)).finish(), Profile(builtins=False)
        assert len(profile.runcall(offers, run, count_after_tick(run, until))) > 1
        return calls_of(profile, Run.extend)

    without_fault = Run(parse("raft/?n=3&seed=1&live=1&until=1000")).finish()
    more = pieces_simulated(1_200) - pieces_simulated(200)
    assert 0 < more < 1.5 * len(without_fault.events) / PIECE_EVENTS
