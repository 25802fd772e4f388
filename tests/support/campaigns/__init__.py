"""Campaigns that look for faults in the rules of any protocol.

Each is a function of a slug and a seed that yields cases. `findings` checks them, and counts what
took effect. `python -m tests.support.campaigns` runs them for a given time.
"""

from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import cache
from itertools import count, islice
from random import Random
from typing import NamedTuple

import protocols
from protocols import Fault, Refused, Run, Scenario
from protocols.kernel.scenario import intervention as do
from protocols.search.guided.allowance import allowance_of
from protocols.search.guided.partition_stories import (
    distinct_messages,
    leaks,
    partition_story,
    restarts,
)
from protocols.search.random_walk.random_stream import RandomStream
from tests.support.campaigns import random_faults as faults
from tests.support.campaigns import stories
from tests.support.campaigns.buttons import buttons_of
from tests.support.campaigns.checks import (
    Checked,
    CheckedForSafety,
    CheckedUnderLoad,
    CheckedWithNodesDown,
    Finding,
    is_tolerated,
)
from tests.support.campaigns.old_messages import old_messages
from tests.support.campaigns.schedules import schedules_of
from tests.support.campaigns.settings import cluster_sizes, free_play, setting, unusual_setting
from tests.support.campaigns.stalls import reason_for
from tests.support.protocol_facts import facts_of
from tests.support.seeds import SEED

CHANGED_SHARES = (0, 0, 0.2, 0.5)
"""of the parameters"""
PAGE_EVERY_RUNS = 13
"""Reading the views and situations takes several times as long as the other checks."""
CHANGES_OF_A_KIND = 8
"""for each partition story"""
VARIANTS_WITH_OLD_MESSAGES = 2
ROLES_SHIFT_RUNS = 12
"""after which the roles' turns to crash shift, so that each role meets each size of cluster"""
LATE_TICKS = (3, 20, 60)


class Case(NamedTuple):
    """`original` is the run that the scenario changes in one place; its own stall is no finding."""

    scenario: Scenario
    original: Checked | None = None
    is_rolling: bool = False
    checked_by: type[Checked] = Checked
    is_beyond_budget: bool = False


def _drawn(slug, seed, disturb):
    sizes = (*cluster_sizes(slug), {})
    for number in count():
        rng = Random(f"{slug} {seed} {number} {disturb.__name__}")
        start = setting(slug, sizes[number % len(sizes)], rng.choice(CHANGED_SHARES), rng)
        with suppress(protocols.errors.LinkFull):
            yield disturb(start, number + number // ROLES_SHIFT_RUNS, rng)


def random_runs(slug: str, seed: int) -> Iterator[Case]:
    """Endless. The smallest cluster, a large one and one like free play's take turns."""
    return map(Case, _drawn(slug, seed, faults.with_random_faults))


def unusual_parameters(slug: str, seed: int) -> Iterator[Case]:
    """Endless. Such parameters may prevent progress, but they must keep the protocol safe."""
    for number in count():
        rng = Random(f"{slug} {seed} {number}")
        with suppress(protocols.errors.LinkFull):
            scenario = faults.with_random_faults(unusual_setting(slug, rng), number, rng)
            yield Case(scenario, checked_by=CheckedForSafety)


def rolling_restarts(slug: str, seed: int) -> Iterator[Case]:
    """Endless, or empty if the protocol tolerates no restart."""
    if faults.restartable(setting(slug, {}, 0, Random(0)).protocol):
        for one in _drawn(slug, seed, faults.with_rolling_restarts):
            yield Case(one, is_rolling=True)


def partition_stories(slug: str, seed: int) -> Iterator[Case]:
    """Stories, each followed by some single changes. Empty if no partition is tolerated."""
    small, large = cluster_sizes(slug)
    rng, stream = Random(f"{slug} {seed}"), RandomStream(slug, seed)
    for number in count():
        start = setting(slug, (large, large, small)[number % 3], 0, rng)
        allowance = allowance_of(start.protocol, None, is_beyond=False)
        if not allowance.is_free(Fault.PARTITION):
            return
        story = partition_story(start, faults.machine_of(start), allowance, stream)
        scenario = story.scenario.doing(story.scenario.do)
        yield Case(scenario)
        original = Checked(Run(scenario))
        sends = [sent for sent, end in distinct_messages(story.events) if not end.by]
        in_partition = [sent for sent in sends if story.cut.at - 2 <= sent.at < story.heal.at]
        changes = []
        for alike in (
            [change.added for change in leaks(story)],
            [change.added for change in restarts(story, allowance)],
            _delays_and_duplicates(scenario, allowance, in_partition),
        ):
            changes += stream.shuffled(alike)[:CHANGES_OF_A_KIND]
        for added in stream.shuffled(changes):
            yield Case(scenario.doing([*scenario.do, *added]), original)


def _stories(slug, seed, tell, *arguments):
    small, large = cluster_sizes(slug)
    for number in count():
        rng = Random(f"{slug} {seed} {number} {tell.__name__}")
        size = (large, small)[number % 2]
        with suppress(protocols.errors.LinkFull):
            yield tell(setting(slug, size, rng.choice(CHANGED_SHARES), rng), rng, *arguments)


def _tolerates(slug, fault):
    protocol = free_play(slug).protocol
    return fault in (protocol.budget().free | protocol.budget().counting) & protocol.faults


def leader_changes(slug: str, seed: int) -> Iterator[Case]:
    """Endless. Each story is followed by some in which old messages arrive."""
    rng = Random(f"{slug} {seed}")
    for scenario in _stories(slug, seed, stories.with_leader_changes):
        yield Case(scenario)
        run = Run(scenario).finish()
        for _ in range(VARIANTS_WITH_OLD_MESSAGES):
            with suppress(Refused):  # the story has another fault there, or the link is full
                changed = scenario.doing([*scenario.do, *old_messages(run, rng)])
                yield Case(changed, checked_by=CheckedForSafety)


def single_lies(slug: str, seed: int) -> Iterator[Case]:
    """Endless, or empty if the protocol tolerates no traitor."""
    if _tolerates(slug, Fault.TRAITOR):
        for scenario in _stories(slug, seed, stories.with_single_lies):
            yield Case(scenario, checked_by=CheckedForSafety)


def steady_requests(slug: str, seed: int) -> Iterator[Case]:
    """Endless, or empty if the protocol takes no requests or tolerates no loss.

    Also empty without `progress` in its facts, which says when a single request is served.
    """
    is_judged = facts_of(slug).progress is not None
    if is_judged and _tolerates(slug, Fault.DROP) and buttons_of(free_play(slug).protocol):
        for scenario in _stories(slug, seed, stories.with_one_loss_under_load):
            yield Case(scenario, checked_by=CheckedUnderLoad)


def nodes_stay_down(slug: str, seed: int) -> Iterator[Case]:
    """Endless, or empty unless the protocol tolerates the crash of some nodes, but not of all."""
    protocol = free_play(slug).protocol
    budget = protocol.budget()
    counted = protocol.places.keys() - budget.exempt - budget.essential
    if _tolerates(slug, Fault.CRASH) and 0 < budget.nodes < len(counted):
        for scenario in _stories(slug, seed, stories.with_nodes_down):
            yield Case(scenario, checked_by=CheckedWithNodesDown)


def beyond_budget(slug: str, seed: int) -> Iterator[Case]:
    """Endless, or empty without a `progress_condition` in the protocol's facts."""
    if condition := facts_of(slug).progress_condition:
        for scenario in _stories(slug, seed, stories.with_faults_beyond_budget, condition):
            yield Case(scenario, checked_by=CheckedWithNodesDown, is_beyond_budget=True)


def written_schedules(slug: str, seed: int) -> Iterator[Case]:
    """The runs in `schedules/`, with any seed."""
    return map(Case, schedules_of(slug))


def short_partitions(slug: str, seed: int) -> Iterator[Case]:
    """Free play in both cluster sizes. One node is cut off for a tick, at or after a send."""
    rng, usual = Random(f"{slug} {seed}"), free_play(slug)
    for size in cluster_sizes(slug):
        scenario = setting(slug, size, 0, rng)
        for request in usual.do:
            with suppress(Refused):  # the cluster lacks that node
                scenario = scenario.add(str(request))
        yield from _each_changed([Run(scenario).finish()], _isolations, rng)


def changed_presets(slug: str, seed: int) -> Iterator[Case]:
    """Free play and each tolerated preset. One message is late, or comes twice."""
    presets = (protocols.parse(one["query"]) for one in protocols.describe(slug)["presets"])
    safe = (one for one in (free_play(slug), *presets) if not one.protocol.budget().nothing)
    runs = filter(is_tolerated, (Run(one).finish() for one in safe))
    return _each_changed(runs, _delays_and_duplicates, Random(seed))


def _each_changed(runs, changes_of, rng):
    """In a random order, so that the first ones are a sample."""
    changes, checked = [], cache(lambda scenario: Checked(Run(scenario)))
    for run in runs:
        last = max([run.world.now, 1, *(getattr(one, "at", 0) for one in run.scenario.do)])
        live = run.scenario._replace(live=True, until=last + 1)
        allowance = allowance_of(live.protocol, None, is_beyond=False)
        sends = [sent for sent, end in distinct_messages(run.events) if not end.by]
        changes += [(live, added) for added in changes_of(live, allowance, sends)]
    rng.shuffle(changes)
    for scenario, added in changes:
        with suppress(Refused):  # the preset itself changes this message
            yield Case(scenario.doing([*scenario.do, *added]), checked(scenario))


def _isolations(scenario, allowance, sends):
    if allowance.is_free(Fault.PARTITION):
        for node, tick in dict.fromkeys((one.sender, one.at + d) for one in sends for d in (0, 1)):
            others = tuple(one for one in scenario.protocol.places if one != node)
            yield [do.Cut(((node,), others), False, tick), do.Heal(tick + 1)]


def _delays_and_duplicates(scenario, allowance, sends):
    slack = max(LATE_TICKS) if allowance.delay is None else allowance.delay - scenario.network.hi
    delays = sorted({min(ticks, slack) for ticks in LATE_TICKS if slack > 0})
    for sent in sends:
        yield from ([do.Delay(sent.message, ticks)] for ticks in delays)
        if allowance.is_free(Fault.DUPLICATE):
            yield [copy := do.Copy(sent.message, 1)]
            yield from ([copy, do.Delay(f"{sent.message}*2", ticks)] for ticks in delays[:2])


CAMPAIGNS = {
    random_runs: 24,
    unusual_parameters: 16,
    rolling_restarts: 9,
    partition_stories: 24,
    short_partitions: 16,
    changed_presets: 24,
    leader_changes: 36,
    single_lies: 16,
    steady_requests: 4,
    nodes_stay_down: 6,
    beyond_budget: 24,
    written_schedules: 100,
}
"""each with its number of runs for one protocol outside the long soak"""
FINITE = (short_partitions, changed_presets, written_schedules)
TEST_SEED = SEED or 1


def sample(campaign, slug: str, scale: int) -> Iterator[Case]:
    """The cases of a test. With the long soak's `scale`, a finite campaign is whole."""
    is_whole = scale > 1 and campaign in FINITE
    return islice(campaign(slug, TEST_SEED), None if is_whole else CAMPAIGNS[campaign] * scale)


def unexplained(case: Case, counts: Counter, *, reads_page: bool = False) -> Finding | None:
    """Checks one case, and adds to `counts` what took effect in it."""
    original = case.original
    run = original.run.branch(case.scenario)[0] if original else Run(case.scenario)
    checked = case.checked_by(run, reads_page=reads_page)
    if not is_tolerated(checked.run, counts_nodes=not (case.is_rolling or case.is_beyond_budget)):
        counts["not tolerated"] += 1
        return None
    counts.update(_effects(case.scenario, checked.run), runs=1, served=int(checked.was_served))
    counts["beyond budget"] += not is_tolerated(checked.run)
    found, known = checked.finding, original and original.finding
    if found and (reason_for(found) or (known and known.kind == found.kind == "stall")):
        counts["explained"] += 1
        return None
    return found


def _effects(scenario, run):
    for one in scenario.do:
        if getattr(one, "at", 0) <= run.world.now or run.done:  # a violation ends the checks early
            yield f"{do.kind_of(one)} drawn"
        if str(one) in run.world.effective:
            yield do.kind_of(one)
            if type(one) is do.Recover:
                yield f"recover {scenario.protocol.places[one.node].seat.role.__name__}"


def findings(cases: Iterable[Case], counts: Counter) -> Iterator[tuple[Case, Finding]]:
    for number, case in enumerate(cases):
        if found := unexplained(case, counts, reads_page=number % PAGE_EVERY_RUNS == 2):
            yield case, found
