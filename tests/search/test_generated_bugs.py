"""One-line changes of the rules, which no preset and no deliberate bug points to."""

from itertools import count

import pytest

from benchmarks.generated_bugs import EXAM_QUESTION, is_confirmed, shows, stored_bugs
from benchmarks.support.line_changes import Change, applied, changes_of
from protocols import describe, get
from protocols.kernel.execution import state_machine
from protocols.search.jobs import Find, run_job
from tests.support.variants import sampled

KEEPS_TIMER = next(
    bug.change
    for bug in stored_bugs()
    if bug.witness.startswith("three-phase-commit/") and "cancel_timer" in bug.change.old
)
"""the nearest run that shows it has a timing that the protocol does not tolerate"""


@pytest.fixture(autouse=True)
def no_shared_steps(monkeypatch):
    monkeypatch.setattr(state_machine, "_machines", {})


def test_rules_are_changed_but_not_texts_or_the_fields_of_properties():
    method = "protocols.library._shared.paxos.paxos_acceptors:Acceptor.vote"
    changes = list(changes_of(get("paxos"), [method]))
    assert Change(method, "if breaks_promise:", "if False:") in changes
    assert not [one for one in changes if "because" in one.old or "self.votes" in one.old]


@pytest.mark.soak
def test_each_stored_link_shows_what_its_entry_says():
    wrong = [bug for bug in stored_bugs() if not is_confirmed(bug)]
    assert wrong == [], "Repair these entries as benchmarks/generated_bugs.py says. Remove none."


def test_no_entry_is_removed_and_a_harmless_one_says_why():
    generated = stored_bugs()[1:]
    assert len(generated) >= 173
    assert [bug for bug in generated if not bug.violated and not bug.note] == []


def test_a_link_does_not_confirm_another_claim():
    assert is_confirmed(EXAM_QUESTION)
    assert not is_confirmed(EXAM_QUESTION._replace(violated=""))
    assert not is_confirmed(EXAM_QUESTION._replace(violated="one_value_a_ballot"))
    two_crashes = EXAM_QUESTION.witness + "&do=crash:a2@90&do=crash:a3@90"
    assert shows(two_crashes, EXAM_QUESTION.change)
    assert not is_confirmed(EXAM_QUESTION._replace(witness=two_crashes))


@pytest.mark.soak
@pytest.mark.parametrize(
    ("slug", "change"),
    sampled([("paxos", EXAM_QUESTION.change), ("three-phase-commit", KEEPS_TIMER)]),
)
def test_the_widened_search_finds_it(slug, change):
    """Each look at the clock counts as a second."""
    job = Find(describe(slug)["free_play"], seconds=1000, widen=True)
    with applied(change):
        *_, last = run_job(job, count().__next__)
    assert shows(last["finding"]["found"]["scenario"], change)
