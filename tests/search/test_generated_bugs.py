"""One-line changes of the rules, which no preset and no deliberate bug points to."""

from itertools import count

import pytest

from benchmarks.generated_bugs import EXAM_QUESTION, shows, stored_bugs
from benchmarks.support.line_changes import Change, applied, changes_of
from protocols import describe, get
from protocols.kernel.execution import state_machine
from protocols.search.jobs import Find, run_job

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
    method = "protocols.services.paxos_acceptors:Acceptor.vote"
    changes = list(changes_of(get("paxos"), [method]))
    assert Change(method, "if breaks_promise:", "if False:") in changes
    assert not [one for one in changes if "because" in one.old or "self.votes" in one.old]


@pytest.mark.soak
def test_each_stored_bug_has_a_witness():
    assert [bug for bug in stored_bugs() if not shows(bug.witness, bug.change)] == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("slug", "change"), [("paxos", EXAM_QUESTION.change), ("three-phase-commit", KEEPS_TIMER)]
)
def test_the_widened_search_finds_it(slug, change):
    """Each look at the clock counts as a second."""
    job = Find(describe(slug)["free_play"], seconds=1000, widen=True)
    with applied(change):
        *_, last = run_job(job, count().__next__)
    assert shows(last["finding"]["found"]["scenario"], change)
