"""The short version of each harm in the library leads from its causes to its sides."""

import pytest

import protocols
from protocols import Run
from protocols.frontends.stage import account_part
from protocols.frontends.stage.rolling_run import RollingRun
from protocols.kernel.scenario.intervention import Twin
from protocols.run import short_version_at
from protocols.story.short_version import selection
from protocols.story.short_version.short_version import ShortVersion
from tests.support.library import lying
from tests.support.library.preset_runs import annotated, annotated_presets, preset_run
from tests.support.library.random_faults import disturbed
from tests.support.seeds import has_reached
from tests.support.variants import sampled

HARMS = ("Broken", "Lost", "Inconsistent")
SENDS = ("message-sent", "message-withheld", "message-duplicated")
RANDOM_PARTS, RANDOM_SEEDS = 2, 6
RANDOM_HARMS_MIN = 8
"""with a short version, in each part of the library; about one run in thirteen reaches a harm"""
LATE_LIE = (
    "raft/?n=5&t=6&h=3&logs=empty&seed=8&live=1&until=79&do=drop:s5~s1.AppendEntries.11"
    "&do=request:s5:submit:command=a@38&do=traitor:s5:other_command@37"
)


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


@pytest.mark.parametrize("slug", sampled(protocols.catalogue()))
def test_each_scenario_that_breaks_has_its_causes_and_sides(slug):
    for run in annotated_presets(slug):
        if short := checked(run):
            assert short.events or any(isinstance(part, Twin) for part in run.scenario.do)
            assert short_version_at(without_future(run, short), short.seq + 1) == short


@pytest.mark.parametrize("slug", sampled(lying.with_lies()))
def test_each_named_lie_that_does_harm_is_shown_with_what_was_true(slug):
    before = lying.at_rest(slug)
    nodes = {name: node for node, name in lying.switches(before).items()}
    for node in nodes.values():
        run = annotated(lying.pressed(before, node).run)
        if short := checked(run):
            lies = [seq for _, seq in short.causes if run.events[seq].honest]
            assert lies, run.scenario.text
            assert all(run.beside(seq)["instead"] for seq in lies if run.events[seq].body)


@pytest.mark.soak
@pytest.mark.parametrize("first", range(RANDOM_PARTS))
def test_random_harms_have_their_causes_and_sides(first, scale):
    harms = 0
    for slug in list(protocols.catalogue())[first::RANDOM_PARTS]:
        for seed in range(RANDOM_SEEDS * scale):
            run = disturbed(slug, seed).run
            if short := checked(run):
                harms += bool(short.events)
                if last := short_version_at(run, len(run.events)):
                    assert max(last.events, default=0) <= last.seq, run.scenario.text
    assert has_reached(harms >= RANDOM_HARMS_MIN)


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
        "has 3 copies: S1, S2, S3",
        "has 3 votes: S2, S4, S5",
    ]


def messages(run: Run, short: ShortVersion) -> set[str]:
    return {run.events[seq].message for seq in short.events if run.events[seq].kind in SENDS}


def test_a_verdict_that_names_another_node_later_gets_the_message_to_that_node():
    run = Run(protocols.parse(LATE_LIE)).finish()
    first, last = short_version_at(run, first_harm(run)), short_version_at(run, len(run.events))
    assert "1z on S1" in run.situation_at(-1)["text"]
    assert messages(run, last) - messages(run, first) >= {"s5~s1.AppendEntries.12"}
    assert {*first.events} < {*last.events}
    assert short_version_at(without_future(run, last), last.seq + 1) == last
    changes = account_part(run, 0, len(run.events), 10**6).part["changes"]
    sent = {change["tick"]: change["short"] for change in changes if "short" in change}
    assert sent == {39: first._asdict(), 42: last._asdict()}


def test_a_discard_is_shown_with_the_failed_attempts():
    run = annotated(preset_run("event-driven", "thrown-away"))
    short = checked(run)
    assert words(run, short).count("cannot process it") == 3
    assert run.beside(short.sides[-1])["note"] == "discards “null”"
    assert "broker~notes.Deliver.4" not in messages(run, short)  # it leaves with the discard


def test_the_writing_of_both_conflicting_records_comes_before_all_context(monkeypatch):
    monkeypatch.setattr(selection, "LINES_MAX", 11)
    monkeypatch.setattr(selection, "LINES_FOR_CONTEXT", 0)
    run = Run(protocols.preset("kafka", "kip-279")).finish()
    assert {"Produce b", "Produce c"} < {*words(run, checked(run))}


def test_there_are_no_events_if_what_the_verdict_names_does_not_fit(monkeypatch):
    monkeypatch.setattr(selection, "LINES_MAX", 5)
    run = Run(protocols.preset("kafka", "kip-101")).finish()
    short = short_version_at(run, first_harm(run))
    assert short.sides
    assert not short.events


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
