"""Drawn diagrams for tests: random ones, and their answers by the definitions alone."""

from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from itertools import product
from random import Random

import protocols
from protocols import pictures
from protocols.exams.diagram.names import Names, named

IDS = "abcdefgh"
Place = tuple[int, int]
"""a process and a tick"""


def figure_at(link: str) -> dict:
    return named(protocols.header(protocols.parse(link))["figure"], Names())


def answer_to(figure: dict, question: str) -> dict:
    [found] = (one for one in figure["answers"] if one["question"].startswith(question))
    return found


@dataclass
class Sketch:
    """A message is its send, its receiver, and the tick of its receipt or None."""

    processes: int
    events: list[Place]
    messages: list[tuple[Place, int, int | None]]

    def link(self, settings: str = "") -> str:
        ends = {send for send, _, _ in self.messages} | {one[1:] for one in self.messages}
        do = [f"request:{IDS[p]}:local@{tick}" for p, tick in self.events if (p, tick) not in ends]
        channels = []
        for (sender, tick), receiver, arrival in self.messages:
            channels.append(f"{IDS[sender]}~{IDS[receiver]}.Note")
            name = f"{channels[-1]}.{channels.count(channels[-1])}"
            do.append(f"request:{IDS[sender]}:send:to={IDS[receiver]}@{tick}")
            do.append(f"drop:{name}" if arrival is None else f"deliver:{name}@{arrival}")
        return f"diagram/?n={self.processes}{settings}" + "".join(f"&do={one}" for one in do)

    def at(self, process: int) -> list[Place]:
        return sorted(one for one in self.events if one[0] == process)

    @cached_property
    def past(self) -> dict[Place, set[Place]]:
        """The events that happened before each event."""
        past = {}
        for event in sorted(self.events, key=lambda one: one[1]):
            direct = [one for one in self.at(event[0]) if one < event]
            direct += [send for send, *receipt in self.messages if tuple(receipt) == event]
            past[event] = set(direct).union(*(past[one] for one in direct))
        return past

    def longest_chain(self, event: Place) -> int:
        return 1 + max(map(self.longest_chain, self.past[event]), default=0)

    def included(self, cut: tuple[int, ...]) -> set[Place]:
        return {one for process, count in enumerate(cut) for one in self.at(process)[:count]}

    def cuts(self) -> list[tuple[int, ...]]:
        return list(product(*(range(len(self.at(one)) + 1) for one in range(self.processes))))

    def is_consistent(self, cut: tuple[int, ...]) -> bool:
        included = self.included(cut)
        return all(self.past[one] <= included for one in included)


def random_sketch(random: Random, processes: int, ticks: int) -> Sketch:
    """With local events, multicasts, crossing messages and messages that are never received."""
    free = list(product(range(processes), range(1, ticks + 1)))
    sketch = Sketch(processes, [], [])
    for tick in range(1, ticks + 1):
        starts = [one for one in free if one[1] == tick]
        if not starts:
            continue
        event = random.choice(starts)
        free.remove(event)
        sketch.events.append(event)
        others = [one for one in range(processes) if one != event[0]]
        for receiver in random.sample(others, min(random.choice([0, 1, 1, 2]), len(others))):
            later = [one for one in free if one[0] == receiver and one[1] > tick]
            receipt = random.choice(later) if later and random.random() < 0.85 else None
            sketch.messages.append((event, receiver, receipt and receipt[1]))
            if receipt:
                free.remove(receipt)
                sketch.events.append(receipt)
    return sketch


def links_to_damage() -> list[str]:
    random, links = Random(1), []
    for processes in (2, 3, 4, 8) * 20:
        cut = "-".join(str(random.randint(0, 5)) for _ in range(processes))
        settings = f"&cut={cut}&select=b{random.randint(1, 4)}&answers={random.randint(0, 1)}"
        links.append(random_sketch(random, processes, random.choice([1, 3, 6, 40])).link(settings))
    return links


def try_link(text: str, _random: Random) -> None:
    """A damaged link is refused, and the nearest valid one can be drawn."""
    with suppress(protocols.Refused):
        protocols.parse(text)
    try:
        scenario, _ = protocols.salvage(text)
    except protocols.Refused:
        return
    assert protocols.parse(scenario.text) == scenario
    assert pictures.svg(protocols.Run(scenario))
