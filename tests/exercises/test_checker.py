"""The checker accepts right answers to every exercise and finds a run against wrong ones."""

import re
from pathlib import Path
from textwrap import indent

import pytest

import protocols
from protocols.exercises import checker, tasks
from protocols.exercises.page_calls import loaded_worksheet
from protocols.exercises.worksheet import GAP, NAMES, worksheets
from protocols.search.explain import violation
from tests.support.exercises.answers import ANSWERS

every_exercise = pytest.mark.parametrize("name", NAMES)
PING = "answer-the-ping"


@pytest.fixture(autouse=True)
def _forget_the_answer():
    yield
    protocols.forget_source()


def file_with(name, answer):
    sheet = worksheets()[name]
    return f"{sheet['before']}{indent(answer, ' ' * 8)}\n{sheet['after']}"


def load(text, main="library/mine.py"):
    return protocols.use_source(main, {main: text})


def results(name, answer):
    return list(checker.check(load(file_with(name, answer), worksheets()[name]["main"])))


def test_every_file_is_listed_and_hides_no_protocol():
    files = {path.stem.replace("_", "-") for path in Path(tasks.__file__).parent.glob("[a-z]*.py")}
    assert files == set(NAMES) == set(ANSWERS)
    assert not files & set(protocols.catalogue())


@pytest.mark.slow
@every_exercise
def test_right_answers_pass_every_run(name):
    for answer in (ANSWERS[name].model, ANSWERS[name].other):
        assert results(name, answer) == [
            checker.Result(title, passed=True, complete=True)
            for title in worksheets()[name]["checks"]
        ]


@pytest.mark.slow
@every_exercise
@pytest.mark.parametrize("number", [0, 1])
def test_a_wrong_answer_passes_the_presets_and_the_search_finds_it(name, number):
    *passed, failure = results(name, ANSWERS[name].wrong[number])
    assert len(passed) >= len(protocols.get(name).presets)
    assert not failure.passed
    report = protocols.Run(protocols.parse(failure.scenario)).finish().report()
    assert report["result"]["broken"]
    assert report["budget"]["inside"]
    assert report["result"]["text"] in failure.explanation


@every_exercise
def test_an_empty_answer_fails_the_first_preset(name):
    assert [one.passed for one in results(name, "")] == [False]


@every_exercise
def test_the_page_names_everything_that_the_model_answer_uses(name):
    sheet = worksheets()[name]
    shown = f"{sheet['names']} {sheet['given']}"
    used = re.findall(r"(?<![.\w])[a-z]+\.\w+|\b[A-Z]\w+", ANSWERS[name].model)
    assert [one for one in used if one not in shown] == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "old", "new"),
    [
        ("deposit-once", "+= deposit.amount", "+= 0"),
        ("lamport-clock", "max(self.clock, note.timestamp)", "self.clock"),
        ("bully-election", "self.start_election()", "pass"),
        ("bully-election", "start_election", "become_leader"),
        ("reply-or-defer", "self.state == INSIDE or ", ""),
        ("reply-or-defer", " and first", ""),
        ("reply-or-defer", "self.state == WAITING and ", ""),
        ("count-the-votes", "else COMMIT", "else ABORT"),
        ("count-the-votes", "vote.answer == NO", "True"),
        ("raft-vote", "ask.term == self.term and ", ""),
        ("raft-vote", "and recent", "and recent and ask.last_index >= len(self.log)"),
        ("raft-commit", "copies >", "copies >="),
        ("raft-commit", "2 * copies >", "copies =="),
    ],
)
def test_other_mistakes_fail(name, old, new):
    assert not results(name, ANSWERS[name].model.replace(old, new))[-1].passed


def test_the_headline_counts_the_faults():
    wrong = ANSWERS["relay-the-news"].wrong
    headlines = [results("relay-the-news", answer)[-1].headline for answer in wrong]
    assert headlines == ["One crash breaks it", "Two crashes break it"]


def test_the_headline_does_not_depend_on_the_words_of_the_narration(monkeypatch):
    moment = violation.Moment
    monkeypatch.setattr(
        violation, "Moment", lambda text, *seq: moment(text.replace("is enough", "suffices"), *seq)
    )
    failure = results("relay-the-news", ANSWERS["relay-the-news"].wrong[0])[-1]
    assert failure.headline == "One crash breaks it"


@pytest.mark.parametrize("send", ["self.broadcast(news)", "self.send(sender, news)"])
def test_endless_messages_fail(send):
    (failure,) = results("relay-the-news", f"self.delivered = [news.text]\n{send}")
    assert "do not stop" in failure.explanation


def test_a_search_that_ends_at_its_limit_says_so(monkeypatch):
    monkeypatch.setattr(checker, "STATES_MAX", 10)
    last = results("reply-or-defer", ANSWERS["reply-or-defer"].model)[-1]
    assert last.passed and not last.complete


@pytest.mark.parametrize("line", ["self.higest", "assert ping.number > self.highest"])
def test_an_exception_in_a_preset_or_a_search_names_its_line(line):
    with pytest.raises(protocols.errors.ProtocolMistake) as raised:
        results(PING, f"{line}\n{ANSWERS[PING].model}")
    assert raised.value.line == worksheets()[PING]["before"].count("\n") + 1


def test_a_teachers_file_gives_the_same_worksheet():
    sheet = loaded_worksheet(load(file_with(PING, GAP)))
    assert sheet == {**worksheets()[PING], "name": "mine", "main": "library/mine.py"}
    assert sheet["given"].startswith("@upon(Ping)\ndef answer(")


@pytest.mark.parametrize(
    ("old", "new", "sentence"),
    [
        (GAP, "pass", "0 places for an answer"),
        ("EXERCISE =", "TASK =", "no exercise"),
        ('"n=3"),)', '"n=3"))', "must be a tuple of Search"),
    ],
)
def test_a_mistake_in_a_teachers_file_is_explained(old, new, sentence):
    with pytest.raises((protocols.Refused, protocols.errors.ProtocolMistake), match=sentence):
        loaded_worksheet(load(file_with(PING, GAP).replace(old, new)))
