"""Random scenarios of every protocol: runs repeat exactly, and the kernel counts correctly."""

import pytest

from protocols import Run
from tests.support.kernel.audit import audit
from tests.support.kernel.campaign import (
    EVERY,
    SIZE,
    campaign,
    print_elsewhere,
    print_of,
    scenarios,
)
from tests.support.seeds import has_reached
from tests.support.variants import sampled

SOAK = range(SIZE, 2_000, 100)


def identical(runs):
    """The same bytes in another process, under another hash seed, and in another order."""
    texts = [run.scenario.text for run in runs]
    here = map(print_of, runs)
    there = [print_elsewhere(text) for text in reversed(texts)][::-1]
    differing = [text for text, a, b in zip(texts, here, there, strict=True) if a != b]
    assert not differing, "\n".join(differing)


@pytest.mark.parametrize("slug", sampled(EVERY))
def test_every_process_tells_the_same(slug, scale):
    identical(campaign(slug)[: 10 * scale])  # each is simulated once more


@pytest.mark.parametrize("slug", sampled(EVERY))
def test_the_books_are_exact_at_every_event(slug):
    for run in campaign(slug):
        audit(run)


@pytest.mark.parametrize("slug", sampled(EVERY))
def test_the_campaign_is_worth_its_name(slug):
    """Interventions that act and such that do not, messages and losses: all are there."""
    runs = campaign(slug)
    kinds = {event.kind for run in runs for event in run.events}
    acting = sum(len(run.scenario.do) - len(run.report()["ineffective"]) for run in runs)
    idle = sum(len(run.report()["ineffective"]) for run in runs)
    assert {"message-delivered", "message-dropped", "run-ended"} <= kinds
    assert has_reached(acting > len(runs) // 2 and idle > len(runs) // 4)
    assert len({run.scenario.text for run in runs}) > len(runs) * 0.9


@pytest.mark.long_soak
@pytest.mark.parametrize("first", SOAK)
@pytest.mark.parametrize("slug", EVERY)
def test_two_thousand_scenarios(slug, first):
    runs = [Run(one).finish() for one in scenarios(slug, first, 100)]
    identical(runs)
    for run in runs:
        audit(run)
