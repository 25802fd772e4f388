"""The search with its caches finds as many configurations as a plain one without."""

import pytest

from protocols import Fault, explore
from protocols.search.exhaustive.state_space import StateSpace
from tests.support.kernel.countable_protocol import parse
from tests.support.kernel.plain_search import PlainSearch

DROP, COPY, CRASH, RECOVER, TIMER = (
    Fault.DROP, Fault.DUPLICATE, Fault.CRASH, Fault.RECOVER, Fault.TIMER,
)  # fmt: skip
BULLY = "bully/?n=3&do=request:1:elect@1"
WANT = "do=request:0:want@0&do=request:1:want@0"
PROPOSE = "do=request:p1:propose:value=x@0&do=request:p2:propose:value=y@0"


@pytest.mark.soak
@pytest.mark.parametrize(
    ("text", "faults", "timeouts"),
    [
        ("asking/?clerks=2", {CRASH: 1}, None),
        ("asking/?clerks=2&fifo=1", {TIMER: 1, DROP: 1}, None),
        ("asking/?fifo=1", {COPY: 1, CRASH: 1}, None),
        ("asking/?bounded=0&do=request:c1:forget@7", {DROP: 1, COPY: 1}, None),
        ("two-phase-commit/?n=1", {CRASH: 2, RECOVER: 1}, None),
        (BULLY, {CRASH: 1}, None),
        (f"{BULLY}&fifo=1", {CRASH: 1, TIMER: 1}, None),
        (f"lamport-mutex/?n=2&{WANT}", {}, None),
        (f"paxos/?acceptors=2&nack=0&{PROPOSE}", {}, 0),
        ("raft/?n=2", {DROP: 1}, 2),
        (f"suzuki-kasami/?n=2&{WANT}", {DROP: 1}, None),
    ],
)
def test_it_counts_what_a_plain_search_counts(text, faults, timeouts):
    scenario = parse(text)
    found = explore(scenario, faults, properties=(), timeouts_max=timeouts)
    assert found.verdict == "none"
    assert (found.unique, found.generated) == PlainSearch(scenario, faults, timeouts).count()


@pytest.mark.slow
@pytest.mark.parametrize("text", [f"paxos/?nack=0&{PROPOSE}", "raft/?n=3", "hotstuff/?"])
def test_a_property_says_the_same_whatever_it_remembers(text):
    """It is asked again only where a field has changed that it reads."""
    space = StateSpace(parse(text), {})
    seen = [c for _, c in space.initial_configurations()]
    for one in seen:
        seen += [after for _, after in space.successors(one)] if len(seen) < 3_000 else []
        situation = space.global_state(space.visible(one))
        assert space.verdicts(one) == space.machine.judge(situation)
