"""The checker accepts right answers to every exercise and finds a run against wrong ones."""

import re
import tomllib
from pathlib import Path
from textwrap import indent

import pytest

import protocols
from protocols.exercises import checker, tasks
from protocols.exercises.page_calls import loaded_worksheet
from protocols.exercises.worksheet import GAP, NAMES, worksheets
from protocols.own_file.watchdog import start_watchdog
from protocols.search.explain import violation
from tests.support.exercises.answers import ANSWERS
from tests.support.exercises.mutants import change, mutants

every_exercise = pytest.mark.parametrize("name", NAMES)
PING = "answer-the-ping"
SUPPORT = Path(__file__).parents[1] / "support" / "exercises"
HARMLESS = tomllib.loads((SUPPORT / "harmless_mutants.toml").read_text("utf-8"))
MODEL_WRITTEN = tomllib.loads((SUPPORT / "model_written_answers.toml").read_text("utf-8"))


@pytest.fixture(autouse=True)
def _forget_the_answer():
    yield
    protocols.forget_source()


def file_with(name, answer):
    sheet = worksheets()[name]
    return f"{sheet['before']}{indent(answer, ' ' * 8)}\n{sheet['after']}"


def load(text, main="library/mine.py"):
    return protocols.use_source(main, {main: text})


def results(name, answer, edit=str):
    sheet = worksheets()[name]
    slug = load(edit(file_with(name, answer)), sheet["main"])
    first = sheet["before"].count("\n") + 1
    return list(checker.check(slug, range(first, first + answer.count("\n") + 1)))


def passes(name, answer):
    try:
        return results(name, answer)[-1].passed
    except protocols.errors.ProtocolMistake, protocols.errors.Interrupted:
        return False
    finally:
        protocols.forget_source()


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
def test_a_wrong_answer_fails_with_a_run_that_shows_it(name, number):
    failure = results(name, ANSWERS[name].wrong[number])[-1]
    assert not failure.passed
    run = protocols.Run(protocols.parse(failure.scenario)).finish()
    report = run.report()
    assert report["result"]["broken"]
    assert report["budget"]["inside"]
    shown = next(one for one in run.events if one.kind == "property-violated")
    assert dict(shown.more)["reason"] in failure.explanation


@pytest.mark.soak
@every_exercise
def test_only_harmless_mutants_of_the_model_answer_pass(name):
    start_watchdog()  # some mutants loop for ever
    model, sheet = ANSWERS[name].model, worksheets()[name]
    candidates = mutants(model, f"{model} {sheet['names']} {sheet['before']}")
    accepted = [change(model, mutant) for mutant in candidates if passes(name, mutant)]
    harmless = [text.strip() for group in HARMLESS[name] for text in group["changes"]]
    assert sorted(accepted) == sorted(harmless)


@pytest.mark.parametrize(
    ("name", "write", "words"),
    [
        ("count-the-votes", "self.log.append(self.decision)", "before it logs the commit"),
        ("raft-vote", "self.voted_for = sender", "before it sets `voted_for`"),
    ],
)
def test_a_send_before_its_write_is_named(name, write, words):
    late = ANSWERS[name].model.replace(write, "pass") + f"\n    {write}"
    assert words in results(name, late)[-1].explanation


@pytest.mark.soak
@pytest.mark.parametrize("name", MODEL_WRITTEN)
def test_model_written_answers_get_the_right_verdict(name):
    for answer in MODEL_WRITTEN[name]:
        assert results(name, answer["body"])[-1].passed == answer["right"], answer["why"]


def test_a_coordinator_may_log_only_commits():
    model = ANSWERS["count-the-votes"].model
    only_commits = model.replace("self.log.append", "if self.decision == COMMIT: self.log.append")
    assert passes("count-the-votes", only_commits)


@pytest.mark.parametrize("line", ["self.next = 1", "print(self.next)"])
def test_an_unknown_field_names_the_fields_that_an_answer_may_use(line):
    with pytest.raises(protocols.errors.ProtocolMistake) as raised:
        results("deliver-in-order", line)
    assert raised.value.said == (
        "Receiver has no field `next`, and an answer cannot add one. "
        "You may use `self.delivered` and `self.early`."
    )


@pytest.mark.parametrize(
    "value",
    [
        "self.committable",
        "(me := self).committable",
        "int(f'{self.committable}')",
        "getattr(self, 'committable')",
        "getattr(self, 'commit' + 'table', 0)",
        "vars(self).get('committable', 0)",
        "self.__dict__.get('committable', 0)",
        "self.__getattribute__('committable')",
        "self.frozen[-1]",
        "eval('self.committable')",
    ],
)
def test_an_answer_that_reads_a_history_variable_is_refused_at_its_line(value):
    with pytest.raises(protocols.errors.ProtocolMistake, match="history variable") as raised:
        results("raft-commit", f"pass\nself.commit_index = {value}")
    assert raised.value.line == worksheets()["raft-commit"]["before"].count("\n") + 2
    assert raised.value.file.endswith("library/raft_commit.py")


@pytest.mark.parametrize(
    ("name", "field"),
    [
        (name, field)
        for name, sheet in worksheets().items()
        for field in re.findall(r"(\w+): .* = ghost\(", sheet["before"] + sheet["after"])
    ],
)
def test_no_exercise_lets_an_answer_read_or_set_a_history_variable(name, field):
    for line in (f"print(self.{field})", f"self.{field} = None"):
        with pytest.raises(protocols.errors.ProtocolMistake, match=f"`{field}` is a history"):
            results(name, line)


def test_a_history_variables_name_is_free_for_other_uses():
    harmless = "receipts = getattr(self, 'clock')  # not self.receipts\nprint('receipts')"
    assert passes("lamport-clock", f"{harmless}\n{ANSWERS['lamport-clock'].model}")


def test_a_teacher_may_offer_a_history_variable():
    answer = f"len(self.receipts)\n{ANSWERS['lamport-clock'].model}"
    offered = results(
        "lamport-clock", answer, lambda text: text.replace("names={", 'names={"self.receipts": "",')
    )
    assert offered[-1].passed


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
        ("answer-the-ping", "max(self.highest, ping.number)", "self.highest + 1"),
        ("deposit-once", "+= deposit.amount", "+= 0"),
        ("deposit-once", "+= deposit.amount", "+= 10"),
        ("deliver-in-order", "item.letter", '"ORDER"[item.number - 1]'),
        ("relay-the-news", "self.broadcast(news)", "self.send(self.above, news)"),
        ("lamport-clock", "max(self.clock, note.timestamp) + 1", "self.clock + 10"),
        ("bully-election", "self.electing", "self.electing and not self.leader"),
        ("bully-election", "Ok()", "Leader()"),
        ("count-the-votes", "len(self.others)", "2"),
        ("count-the-votes", "append(self.decision)", "append(COMMIT)"),
        ("count-the-votes", "NO in self.votes.values()", "len(set(self.votes.values())) > 1"),
        (
            "raft-vote",
            " and recent:\n    self.voted_for = sender\n",
            ":\n    self.voted_for = sender\n    if recent:\n    ",
        ),
        ("raft-commit", "== self.term", "== self.log[-1]"),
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
        ('mixed"),)', 'mixed"))', "must be a tuple of Search"),
    ],
)
def test_a_mistake_in_a_teachers_file_is_explained(old, new, sentence):
    with pytest.raises((protocols.Refused, protocols.errors.ProtocolMistake), match=sentence):
        loaded_worksheet(load(file_with(PING, GAP).replace(old, new)))
