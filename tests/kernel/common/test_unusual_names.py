"""Timers and random choices whose names have characters that a link cannot contain."""

import re

import pytest

from protocols import Run, errors, parse, use_source
from protocols.__main__ import main
from tests.support.own_file.texts import COUNTS_TWICE, GOOD, greetings

TIMER = re.findall(r'@timeout\(("\w+")', GOOD)[0]


def finished(text, query=""):
    return Run(parse(f"{use_source('a.py', {'a.py': text})}/?{query}")).finish()


def subjects(run, kind, key):
    return [dict(event.more)[key] for event in run.events if event.kind == kind]


@pytest.mark.parametrize("name", ["retry.long", "Retry again*", "2", "повтор"])
def test_a_search_finds_the_counterexample_that_needs_the_timer(name, tmp_path, capsys):
    text = re.sub(
        r"faults = faults\(.*\)", "faults = faults(Fault.DROP, Fault.TIMER)", COUNTS_TWICE
    )
    text = re.sub(r"return Budget\(.*\)", "return Budget()", text).replace(TIMER, f'"{name}"')
    file = tmp_path / "unusual.py"
    file.write_text(text, "utf-8")
    assert main(["find", str(file), "--faults", "timer=1", "--format", "url"]) == 1
    link, warned = capsys.readouterr()
    assert "fire:" in link and warned == ""
    assert main(["run", str(file), link.strip()]) == 1


def test_a_link_fixes_a_choice_with_a_dot():
    text = greetings().replace("= [0]", '= [self.choose("first.count", range(99))]')
    run = finished(text)
    coin = subjects(run, "coin-tossed", "coin")[0]
    assert coin.endswith(".first_count")
    assert subjects(finished(text, f"do=choose:{coin}:7"), "coin-tossed", "outcome")[0] == "7"


def test_the_seed_decides_a_choice_by_its_name_in_the_code():
    """So a stored link keeps its outcomes."""
    texts = (
        greetings().replace("= [0]", f'= [self.choose("{name}", range(99))]')
        for name in ("first.count", "first_count")
    )
    dotted, plain = (subjects(finished(text), "coin-tossed", "outcome") for text in texts)
    assert dotted != plain


def test_two_timers_with_one_name_in_links_are_refused_at_their_line():
    text = GOOD.replace(f"@timeout({TIMER}", f'@timeout("a.b", "a_b", {TIMER}')
    with pytest.raises((errors.Refused, errors.ProtocolMistake), match=r"a\.py.*\d.*“a\.b” and"):
        finished(text)
