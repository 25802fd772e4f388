"""The short version of each harm in the library leads from its causes to its sides."""

from random import Random

import pytest

import protocols
from protocols import Run
from protocols.frontends.stage import account_part
from protocols.frontends.stage.rolling_run import RollingRun
from protocols.kernel.scenario.intervention import Twin
from protocols.run import short_version_at
from protocols.story.short_version.short_version import ShortVersion
from tests.support.library import lying
from tests.support.library.preset_runs import annotated, annotated_presets, preset_run
from tests.support.random_scenarios import random_scenario

HARMS = ("Broken", "Lost", "Inconsistent")
SENDS = ("message-sent", "message-withheld", "message-duplicated")
RANDOM_EVENTS_MAX = 400


def first_harm(run: Run) -> int:
    """Counts the events up to the end of the first tick that ends with a harm; 0 without one."""
    events, situation = run.events, {"word": ""}
    for number, event in enumerate(events):
        situation = run.beside(number).get("situation", situation)
        is_last = number + 1 == len(events)
        if situation["word"] in HARMS and (is_last or events[number + 1].at > event.at):
            safety = {
                rule.name for rule in run.scenario.protocol.properties if rule.nature == "safety"
            }
            is_only_late = situation["broken"] and situation["broken"][0] not in safety
            return 0 if is_only_late else number + 1
    return 0


def assert_answers_have_questions(run: Run, short: ShortVersion) -> None:
    shown = [(seq, run.events[seq]) for seq in short.events]
    for seq, answer in shown:
        if answer.kind not in SENDS or run.beside(seq)["arrow"]["weight"] != "reply":
            continue
        question = (answer.cause or "").removeprefix("delivered ")
        if question.startswith(f"{answer.receiver}~"):
            assert any(e.message == question and e.kind in SENDS for _, e in shown), answer.message


def assert_has_causes(run: Run, count: int, short: ShortVersion) -> None:
    """A bug may have no certain step, a setting no event, and a slow link no slow message."""
    named = run.situation_at(count - 1)["causes"]["faults"]
    of_events = [parts for parts in named if ":" in parts[0] and not parts[0].startswith("lag:")]
    assert len({number for number, _ in short.causes}) >= len(of_events)
    for parts in of_events:
        kind, _, rest = parts[0].partition(":")
        subject = rest.replace("@", ":").partition(":")[0]
        acts = [run.events[seq] for _, seq in short.causes]
        if kind in ("cut", "hold"):
            assert any(event.kind.startswith("network-") for event in acts)
        else:
            assert any(
                subject in (e.node, (e.message or "").partition("*")[0], e.message) for e in acts
            )


def checked(run: Run) -> ShortVersion | None:
    """Checks the short version of the run's first harm, if it has one."""
    if not (count := first_harm(run)):
        return None
    short = short_version_at(run, count)
    assert short, run.scenario.text
    assert short.sides, run.scenario.text
    if not short.events:
        assert any(isinstance(part, Twin) for part in run.scenario.do)
        return short
    assert list(short.events) == sorted(set(short.events))
    assert short.events[-1] <= short.seq < count
    assert {*short.sides, *short.quorums, *(seq for _, seq in short.causes)} <= {*short.events}
    assert_has_causes(run, count, short)
    assert_answers_have_questions(run, short)
    for seq in short.events:
        marks = run.beside(seq).get("marks", ())
        assert {mark["seq"] for mark in marks if mark["broken"]} <= {*short.events}
    return short


def without_future(run: Run, short: ShortVersion) -> Run:
    """Simulates the same scenario again, only as far as the harm."""
    again = Run(run.scenario)
    again.extend(short.seq + 1)
    return again


@pytest.mark.parametrize("slug", protocols.catalogue())
def test_each_scenario_that_breaks_has_its_causes_and_sides(slug):
    for run in annotated_presets(slug):
        if short := checked(run):
            assert short_version_at(without_future(run, short), short.seq + 1) == short


@pytest.mark.parametrize("slug", lying.with_lies())
def test_each_named_lie_that_does_harm_is_shown_with_what_was_true(slug):
    before = lying.at_rest(slug)
    nodes = {name: node for node, name in lying.switches(before).items()}
    for node in nodes.values():
        run = annotated(lying.pressed(before, node).run)
        if short := checked(run):
            lies = [seq for _, seq in short.causes if run.events[seq].honest]
            assert lies, run.scenario.text
            assert all(run.beside(seq)["instead"] for seq in lies if run.events[seq].body)


@pytest.mark.parametrize("slug", protocols.catalogue())
def test_random_faults_raise_nothing(slug, scale):
    for number in range(2 * scale):
        run = Run(random_scenario(slug, Random(f"{slug} short {number}")))
        run.extend(RANDOM_EVENTS_MAX)
        if count := first_harm(run):
            short = short_version_at(run, count)
            assert short, run.scenario.text
            assert max(short.events, default=0) < count


def words(run: Run, short: ShortVersion) -> list[str]:
    return [
        run.beside(seq)["arrow"]["label"] for seq in short.events if run.events[seq].kind in SENDS
    ]


def test_figure_8_needs_few_messages_and_marks_the_early_commit():
    run = annotated(preset_run("raft", "figure-8-broken"))
    short = checked(run)
    assert len(words(run, short)) <= 12
    assert {"AppendEntries: 2b at index 2", "AppendEntries: 3c at index 2"} < {*words(run, short)}
    assert [mark["label"] for mark in run.beside(short.bug)["marks"]] == ["commits 2b at index 2"]
    assert [run.beside(seq)["quorum"]["text"] for seq in short.quorums] == [
        "3 copies needed: S1, S2, S3",
        "3 votes needed: S2, S4, S5",
    ]


def test_a_bug_that_acts_in_different_kinds_of_steps_is_not_marked():
    short = checked(annotated(preset_run("kafka", "kip-101")))
    assert short.bug is None


def test_a_wait_has_no_short_version():
    link = "raft/?n=3&seed=1&live=1&until=60&do=crash:s1@1&do=crash:s2@1"
    run = Run(protocols.parse(link)).finish()
    assert run.situation_at(-1)["word"] == "Waiting"
    assert short_version_at(run, len(run.events)) is None


def test_a_run_that_has_forgotten_its_events_sends_the_same_short_version():
    faults = "do=traitor:s5:other_command@300&do=request:s5:submit:command=a@301"
    scenario = protocols.parse(f"raft/?n=5&t=6&h=3&seed=8&live=1&until=500&{faults}")
    whole, rolling = Run(scenario).finish(), RollingRun(scenario).finish()
    expected = short_version_at(whole, first_harm(whole))
    rolling.beside(-1)
    rolling.forget(len(rolling.events))
    assert rolling.forgotten > expected.seq
    changes = account_part(rolling, 0, len(rolling.events), 10**6).part["changes"]
    assert [change["short"] for change in changes if "short" in change] == [expected._asdict()]


@pytest.mark.parametrize(
    ("slug", "name", "node", "tick"),
    [
        ("two-phase-commit", "tells-first", "c", 2),
        ("multi-paxos", "skips-holes", "r1", 5),
        ("mysticeti", "votes-suffice", "a", 5),
    ],
)
def test_the_bug_is_marked_where_it_first_makes_the_state_wrong(slug, name, node, tick):
    run = annotated(preset_run(slug, name))
    step = run.events[checked(run).bug]
    assert (step.node, step.at) == (node, tick)
