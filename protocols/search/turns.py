"""Divides the work of a widened search among a scenario's variants and kinds of runs."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterator, Mapping
from typing import Final, NamedTuple

from protocols.kernel.authoring.epochs import is_paced
from protocols.kernel.authoring.fault import AnyFault
from protocols.kernel.authoring.mutation import NONE
from protocols.kernel.common.errors import Refused
from protocols.kernel.scenario.intervention import Intervention
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.scenario.validation import legal
from protocols.search.guided.allowance import allowance_of
from protocols.search.guided.campaign import Campaign, Suspect
from protocols.search.guided.paced import PacedCampaign
from protocols.search.guided.partition_campaign import PartitionCampaign
from protocols.search.guided.requests import REQUESTS_MAX
from protocols.search.guided.variants import Variants
from protocols.search.random_walk.random_stream import RandomStream
from protocols.search.untimed.campaign import UntimedCampaign, can_be_untimed

TURN_EVENTS: Final = 800
"""events of a turn"""
EXHAUSTED_EVENTS: Final = 150
"""the same after a turn that has shown nothing new"""
KEPT_EVENTS: Final = 300_000
"""events after which all campaigns start anew, which bounds their memory"""
PLAIN_TURNS: Final = 4
"""turns at the beginning in the given and the main variant, whose violations surprise least"""
TIMED_TURNS: Final = 12
"""turns at the beginning that all use the simulation, whose runs need fewer interventions"""
UNTIMED_PERCENT: Final = 85
"""of the later turns, those without time, if the protocol allows it"""
PACED_PERCENT: Final = 70
"""turns with the runs of paced.py, if they suit the protocol"""
PACED_UNTIMED_PERCENT: Final = 30
"""in place of UNTIMED_PERCENT there: without time, the nodes are rarely in the same round"""
BEYOND_PERCENT: Final = 15
UNTIMED_BEYOND_PERCENT: Final = 4
"""with a deliberate bug: turns that also use faults that the protocol does not tolerate"""
STORY_PERCENT: Final = 15
"""of all events, those of partition stories, which begin after the timed turns"""
DRAWS: Final = 4
"""random settings in each turn, whose counts are the shares of the turns"""

AnyCampaign = Campaign | UntimedCampaign | PacedCampaign


class Setting(NamedTuple):
    """What a campaign searches: the values of the parameters, with which faults, and how."""

    values: tuple[Hashable, ...]
    is_beyond: bool
    is_untimed: bool
    is_paced: bool = False


class Turns:
    """One campaign for each setting. `runs` and `events` count the work of all of them.

    A search has only some dozens of turns, so a random one each time would leave out whole
    variants. The next turn goes to the setting that is furthest behind its share.
    """

    def __init__(
        self, scenario: Scenario, faults: Mapping[AnyFault, int] | None, wanted: list[int]
    ) -> None:
        """`wanted` are the numbers of the properties."""
        self._scenario, self._variants = scenario, Variants(scenario.protocol, faults)
        self._faults, self._wanted = faults, wanted
        self._scenarios: dict[Setting, Scenario] = {}
        self._campaigns: dict[Setting, AnyCampaign] = {}
        self._shares: Counter[Setting] = Counter()
        self._turns: Counter[Setting] = Counter()
        self._exhausted: set[Setting] = set()
        self.runs = self.events = 0
        main = scenario._replace(protocol=self._variants.main)
        self._may_be_untimed = self._can_be_untimed(main, is_beyond=False)
        self._is_paced = faults is None and is_paced(main.protocol)
        self._untimed_percent = PACED_UNTIMED_PERCENT if self._is_paced else UNTIMED_PERCENT
        self._stories = PartitionCampaign(scenario, self._variants, faults, wanted)

    def take(self, stream: RandomStream) -> Iterator[Suspect]:
        """Some stretches of one campaign."""
        is_late = self._turns.total() >= TIMED_TURNS
        is_behind = 100 * self._stories.events < STORY_PERCENT * self.events
        if is_late and is_behind and self._stories.is_possible:
            yield from self._stretches(self._stories, TURN_EVENTS, stream)
            return
        if sum(one.events for one in self._campaigns.values()) > KEPT_EVENTS:
            self._campaigns.clear()
        self._shares.update(self._draw(stream) for _ in range(DRAWS))
        setting = max(self._shares, key=lambda one: self._shares[one] - DRAWS * self._turns[one])
        self._turns[setting] += 1
        if setting not in self._campaigns:
            self._campaigns[setting] = self._new_campaign(setting)
        campaign = self._campaigns[setting]
        features = len(campaign.archive)
        events = EXHAUSTED_EVENTS if setting in self._exhausted else TURN_EVENTS
        yield from self._stretches(campaign, events, stream)
        is_exhausted = len(campaign.archive) == features
        (self._exhausted.add if is_exhausted else self._exhausted.discard)(setting)

    def _stretches(
        self, campaign: AnyCampaign | PartitionCampaign, events: int, stream: RandomStream
    ) -> Iterator[Suspect]:
        end = self.events + events
        while self.events < end:
            before = campaign.events
            suspect = campaign.stretch(stream)
            self.runs += 1
            self.events += max(campaign.events - before, 1)
            if suspect:
                yield suspect

    def _draw(self, stream: RandomStream) -> Setting:
        if self._is_paced and stream.happens(PACED_PERCENT):
            return self._draw_paced(stream)
        is_late = self._turns.total() >= TIMED_TURNS
        is_untimed = self._may_be_untimed and is_late and stream.happens(self._untimed_percent)
        protocol = self._variants.draw(stream, is_near=is_untimed)
        if self._turns.total() < PLAIN_TURNS:
            protocol = stream.choice((self._variants.given, self._variants.main))
        variant = self._scenario._replace(protocol=protocol)
        is_beyond = (
            self._faults is None
            and variant.protocol.mutation != NONE
            and stream.happens(UNTIMED_BEYOND_PERCENT if is_untimed else BEYOND_PERCENT)
        )
        is_untimed = is_untimed and self._can_be_untimed(variant, is_beyond=is_beyond)
        setting = Setting(tuple(variant.values.values()), is_beyond, is_untimed)
        self._scenarios.setdefault(setting, variant)
        return setting

    def _draw_paced(self, stream: RandomStream) -> Setting:
        variant = self._scenario._replace(protocol=self._variants.draw(stream, is_near=True))
        is_beyond = variant.protocol.mutation != NONE and stream.happens(BEYOND_PERCENT)
        setting = Setting(tuple(variant.values.values()), is_beyond, False, is_paced=True)
        self._scenarios.setdefault(setting, variant)
        return setting

    def _can_be_untimed(self, variant: Scenario, *, is_beyond: bool) -> bool:
        allowance = allowance_of(variant.protocol, self._faults, is_beyond=is_beyond)
        return can_be_untimed(variant, self._wanted, allowance)

    def _new_campaign(self, setting: Setting) -> AnyCampaign:
        variant = self._scenarios[setting]
        if setting.is_paced:
            return PacedCampaign(variant, self._wanted, is_beyond=setting.is_beyond)
        start = variant._replace(do=tuple(first_requests(variant)))
        allowance = allowance_of(variant.protocol, self._faults, is_beyond=setting.is_beyond)
        return (UntimedCampaign if setting.is_untimed else Campaign)(start, self._wanted, allowance)


def first_requests(scenario: Scenario) -> Iterator[Intervention]:
    """The first of the scenario's own interventions that the variant accepts."""
    for one in sorted(scenario.do, key=lambda one: getattr(one, "at", 0))[: REQUESTS_MAX // 2]:
        try:
            yield legal(scenario.protocol, one)
        except Refused:
            continue
