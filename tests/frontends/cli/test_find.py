"""`python -m protocols find`: its arguments, its progress and its result."""

import json
from collections.abc import Callable
from itertools import count

import pytest

import protocols
from protocols import Fault
from protocols.__main__ import main
from protocols.frontends.cli.search_output import one_line
from protocols.search.analysis.search import Search, lines_of
from protocols.search.analysis.search_setting import setting_for
from tests.support.serving import ROOT

BROKEN = ("two-phase-commit", "n=2", "mutation=doubt-aborts")
SMALL = ("two-phase-commit", "n=1", "--faults", "none")
Say = Callable[..., tuple[int, str, str]]


@pytest.fixture
def say(capsys: pytest.CaptureFixture[str]) -> Say:
    def call(*words: str) -> tuple[int, str, str]:
        status = main(("find", *words))
        out, err = capsys.readouterr()
        return status, out, err

    return call


def violated(link: str) -> set[str]:
    rows = protocols.Run(protocols.parse(link)).finish().report()["properties"]
    return {one["name"] for one in rows if one["status"] == "violated"}


@pytest.mark.parametrize(
    ("words", "status", "verdict"),
    [
        (BROKEN, 1, "Counterexample found: 5 steps. No smaller one exists."),
        (
            (*BROKEN, "--first"),
            1,
            "Counterexample found: 5 steps. No smaller one exists.",
        ),
        (SMALL, 0, "No counterexample exists within these bounds: the search tried every run."),
        (
            ("raft", "--within", "1ms"),
            3,
            "No counterexample found; the search stopped when its time was up.",
        ),
    ],
)
def test_the_verdict_in_honest_words(say: Say, words: list[str], status: int, verdict: str) -> None:
    ended, out, err = say(*words)
    assert (ended, err) == (status, "")
    assert any(line.startswith(verdict) for line in out.splitlines())
    assert "correct" not in out


def test_a_search_without_requests_says_how_to_add_some(say: Say, tmp_path) -> None:
    tutorial = (ROOT / "docs/writing-a-protocol.md").read_text("utf-8")
    code = tutorial.partition("```python election.py")[2].partition("    presets =")[0]
    (tmp_path / "election.py").write_text(code.partition("\n")[2])
    try:
        assert "The scenario has no request" in say(str(tmp_path / "election.py"))[1]
        assert "has no request" not in say("election", "--do", "request:n1:stand@0")[1]
        assert "do not include duplicate" in say("election", "--faults", "duplicate=1")[2]
        assert "delays without a bound" in say("election", "--faults", "delay=1")[2]
    finally:
        protocols.forget_source()


def test_an_early_timer_is_not_called_0_faults(say: Say) -> None:
    out = say(*BROKEN, "--faults", "none")[1]
    assert "One timer that fires early is enough." in out and "0 faults" not in out
    assert "Faults: none, besides changes of timing." in out


@pytest.mark.parametrize(
    ("words", "faults"),
    [
        (("paxos",), "any number that the protocol tolerates, widened"),
        (BROKEN, "any number that the protocol tolerates, and a few others, widened"),
        (("paxos", "--faults", "drop=2"), "drop 2, besides changes of timing, widened"),
    ],
)
def test_a_widened_search_names_bounds_only_if_it_has_them(say: Say, words, faults: str) -> None:
    assert f"Faults: {faults}." in say(*words, "--widen", "--within", "1ms")[1]


def test_a_search_says_when_it_checked_only_safety(say: Say) -> None:
    assert "checked only safety, not Termination (everybody_learns)." in say(*SMALL)[1]
    assert "checked only safety, not Progress (settled)." in say("raft", "--within", "1ms")[1]
    assert "only safety" not in say(*SMALL, "--property", "everybody_learns")[1]


def test_the_link_shows_what_was_found(say: Say) -> None:
    status, link, _ = say(*BROKEN, "--format", "url")
    assert status == 1
    assert violated(link.strip()) == {"agreement"}
    assert say(*SMALL, "--format", "url")[:2] == (0, "")


def test_lines_say_how_far_it_is_and_the_finding_last() -> None:
    scenario, faults, breaks = protocols.setting("two-phase-commit", "doubt-aborts")
    ticks = count()
    search = Search(scenario, faults, breaks, seconds=1_000)
    asked, *going, last = lines_of(search, lambda: float(next(ticks)))
    assert asked["asked"]["scenario"] == scenario.text
    assert asked["asked"]["faults"] == {"crash": 1}
    assert len(going) > 1 and all(list(one) == ["progress"] for one in going)
    assert {"method", "states", "rate", "depth", "best"} < set(going[0]["progress"])
    assert going[-1]["progress"]["rate"] > 0
    for attack in (going[-1]["progress"]["best"], last["finding"]["found"]):
        assert attack["property"] in violated(attack["scenario"])
    assert json.loads(one_line(last)) == last


@pytest.mark.slow
def test_a_smaller_one_and_another_one(say: Say) -> None:
    blocked = ("two-phase-commit", "n=1", "--property", "everybody_learns", "--faults", "crash=1")
    status, link, _ = say(*blocked, "--format", "url")
    assert status == 1
    assert say(*blocked, "--smaller-than", "1")[0] == 0
    status, out, _ = say(*blocked, "--another", link.strip(), "--within", "2s")
    assert status == 3 and "known" in out


def test_a_challenge_is_solved_with_all_that_it_began_with(say: Say) -> None:
    both = "ricart-agrawala/?n=2&do=request:0:want@0&do=request:1:want@0"
    bounds = (both, "--property", "everyone_enters", "--faults", "drop=1")
    one, fair = (say(*bounds, *more, "--format", "url")[1] for more in ([], ["--fair"]))
    assert (one.count("do=request:"), fair.count("do=request:")) == (1, 2)
    assert violated(fair.strip()) == {"everyone_enters"}


def test_shrink_leaves_what_matters_and_says_what_it_left_out(capsys) -> None:
    words = ["shrink", "byzantine-generals", "--preset", "scripted-split"]
    assert main([*words, "--format", "json"]) == 0
    short = json.loads(capsys.readouterr().out)["shrunk"]
    assert (short["before"], short["after"], short["property"]) == (7, 2, "ic1")
    assert "ic1" in violated(short["scenario"])
    assert main(words) == 0
    out = " ".join(capsys.readouterr().out.split())
    assert out.startswith("2 of 7 interventions are needed. Two traitors are enough.")
    assert all(one in out for one in short["left_out"])
    assert main(["shrink", "byzantine-generals"]) == 2


def test_who_names_no_bounds_asks_whether_it_keeps_its_word() -> None:
    scenario, faults, properties = setting_for(protocols.parse("bully/?do=crash:5@3"))
    assert [str(one) for one in scenario.do] == ["request:2:elect@0"]
    assert faults == {Fault.CRASH: 2, Fault.DUPLICATE: 1, Fault.RECOVER: 1}
    assert properties == ("one_leader", "highest_leads")
    assert not setting_for(protocols.parse("two-generals/")).faults.keys() & {Fault.DROP}
    shown = protocols.setting("raft", "forgets-vote")
    assert setting_for(protocols.parse("raft/?mutation=forgets-vote")) == shown


@pytest.mark.parametrize(
    "words",
    [
        ["--faults", "drop=10"], ["--faults", "earthquake"], ["--faults", "drop=1;crash=1"],
        ["--within", "0s"], ["--within", "2h"], ["--within", "99m"], ["--smaller-than", "few"],
        ["--property", "nosuch"], ["--another", "nosuch"], ["--format", "svg"],
    ],
    ids=" ".join,
)  # fmt: skip
def test_what_cannot_be_searched_for_is_one_line(say: Say, words: list[str]) -> None:
    status, out, err = say("bully", *words)
    assert (status, out, err.count("\n")) == (2, "", 1)
