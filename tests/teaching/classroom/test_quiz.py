"""The questions that a teacher is offered, and their answers and reasons."""

from random import Random

import pytest

from protocols import Question, Run, catalogue, get, parse, questions
from protocols.kernel.authoring.try_this import tries_of
from protocols.kernel.common.values import text
from protocols.run import count_after_tick
from protocols.teaching.classroom.outlook import AHEAD_TICKS
from protocols.teaching.classroom.quiz import (
    LABEL_MAX,
    OPTIONS_MAX,
    QUESTIONS_MAX,
    TEXT_MAX,
    offers,
)
from tests.support.kernel.campaign import harsh_scenario
from tests.support.library.player import Player
from tests.support.library.progress import progress_of

RUNS = 3
MOMENTS = 2


def after_try_this(slug: str, number: int = 0) -> list[Question]:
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


def test_a_class_is_asked_what_a_loyal_lieutenant_decides():
    run = Run(parse("byzantine-generals/?n=4&m=1&order=attack&do=traitor:3:mislead")).finish()
    asked = questions(run, count_after_tick(run, 0))[0]
    assert asked.text == (
        "Lieutenant 3 becomes a traitor. Lieutenant 3 sends “retreat” to Lieutenants 1 and 2. "
        "What does Lieutenant 1 decide?"
    )
    assert (asked.options, asked.answer) == (("attack", "retreat", "No decision"), 0)
    assert asked.because == (
        "Lieutenant 1 decides to attack: "
        "his values are attack, attack and retreat, and the majority is attack."
    )
    assert run.events[asked.seq].node == "1"


@pytest.mark.parametrize(
    ("slug", "number", "ending", "answer", "reason"),
    [
        ("raft", 0, "timeout of S1 expires first. Who is the next leader?", "S1", "3 of 5 votes"),
        (
            "raft-kv",
            0,
            "Does another node commit write a of term 1?",
            "Yes",
            "had the write in its log",
        ),
        ("ring-election", 0, "starts an election. Who is the next leader?", "Node 4", "own number"),
        ("paxos", 0, "A2 restarts at tick 83. What does P2 decide?", "x", "adopts x instead of y"),
        ("payments", 0, "How often does Provider P1 charge the card?", "Twice", "idempotency"),
        ("coffee-shop", 0, "How often does Payment Service charge the card?", "Once", "replays"),
        ("coffee-shop", 1, "How often does Payment Service charge the card?", "Once", "same key"),
        ("token-ring", 0, "is dropped. Does Node 0 enter?", "No", "The token is lost"),
        ("lamport-mutex", 0, "to Node 0. Does Node 0 enter?", "No", "has not been delivered"),
        ("chain-replication", 0, "at tick 64. Does S3 apply b?", "Yes", "The Master removed it"),
        ("quorum-store", 0, "What will the Client have read?", "a", "R + W ≤ N"),
        (
            "three-phase-commit",
            0,
            "What does Site 3 do?",
            "It aborts transaction 2",
            "found no PreCommit",
        ),
        ("swim", 0, "Members A, B, C and D declare D dead?", "3", "suspicion timed out"),
        ("sentinel", 0, "that a client was told is stored?", "Yes", "2 confirmed writes are gone"),
        ("lease", 0, "Does the Storage store b?", "Yes", "now has a lease, with fencing token 4"),
        ("crdt", 0, "the state of Replica B in the end?", "shows 71", "keeps the larger value"),
        ("chandy-lamport", 0, "Does the snapshot end and add up?", "No", "missed a Marker"),
    ],
)
def test_the_first_question_is_about_what_the_fault_changes(slug, number, ending, answer, reason):
    asked = after_try_this(slug, number)[0]
    assert asked.text.endswith(ending)
    assert right(asked) == answer
    assert reason in asked.because


@pytest.mark.parametrize("slug", [one for one in catalogue() if tries_of(get(one))])
def test_every_protocol_has_a_question_with_a_reason_after_its_first_fault(slug: str):
    assert after_try_this(slug)[0].because


def test_a_step_counts_also_where_it_has_further_words():
    # Site 1 “finds no PreCommit: aborts”, and the others only abort.
    many = next(one for one in after_try_this("three-phase-commit") if one.name == "many")
    assert right(many) == "3"


def test_a_count_names_the_nodes_that_it_is_about():
    # The Coordinator aborts too.
    player = Player("two-phase-commit").wait(40)
    player.request()
    tick = player.do("crash:p2").now
    run = player.wait(AHEAD_TICKS).run
    many = next(one for one in questions(run, count_after_tick(run, tick)) if one.name == "many")
    assert many.text.endswith("How many of Sites 1, 2 and 3 abort transaction 2?")
    assert right(many) == "2"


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
        if not answer.startswith("No decision"):
            assert (deciding.node, text(dict(deciding.state)[rest])) == (head, answer)
        elif not run.scenario.live and decided:
            assert not any(e.node == head and dict(e.state).get(rest) for e in run.events[count:])
    elif head == "next" and not answer.startswith("No node"):
        assert run.scenario.protocol.places[deciding.node].seat.title == answer
        assert question.text.endswith(f"{run.beside(question.seq)['status']['name']}?")
    elif "stay true" in question.text:
        violated = (e for e in run.events if e.kind == "property-violated")
        assert (answer == "No") == any(dict(e.more)["property"] == rest for e in violated)


@pytest.mark.parametrize("slug", catalogue())
def test_the_run_itself_answers(slug: str, scale: int):
    rng, asked = Random(f"quiz {slug}"), 0
    for number in range(RUNS * scale):
        run = Run(harsh_scenario(slug, number)).finish()
        again = Run(parse(run.scenario.text))
        for count in sorted(rng.randint(0, len(run.events)) for _ in range(MOMENTS)):
            found = questions(run, count)
            assert found == questions(again, count), "the same again"
            assert len({one.text for one in found}) == len(found) <= QUESTIONS_MAX
            for one in found:
                assert 2 <= len(set(one.options)) == len(one.options) <= OPTIONS_MAX
                assert all(0 < len(label) <= LABEL_MAX for label in one.options)
                assert len(one.text) <= TEXT_MAX
                assert one.seq >= count, "what decides it is still to come"
                assert_events_agree(run, count, one)
            asked += len(found)
    assert asked
