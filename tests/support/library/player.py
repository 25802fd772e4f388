"""Free play without a browser: what the page shows at the playhead, and what its buttons do."""

from collections.abc import Iterable

import protocols
from protocols import Run, Scenario
from protocols.kernel.scenario.intervention import Request
from protocols.pictures.content.story import account_after
from tests.support.library.preset_runs import annotated


class Player:
    """The playhead is at the end of the tick `now`. Each action happens in the next tick."""

    def __init__(self, slug_or_link: str) -> None:
        is_slug = "/" not in slug_or_link
        link = protocols.describe(slug_or_link)["free_play"] if is_slug else slug_or_link
        scenario = protocols.parse(link)
        self.run = Run(scenario._replace(until=1) if is_slug else scenario).finish()

    def __repr__(self) -> str:
        return (
            f"{self.scenario.text}\n{self.word or 'plain'}: {self.situation['text']} {self.causes}"
        )

    @property
    def scenario(self) -> Scenario:
        return self.run.scenario

    @property
    def now(self) -> int:
        return self.scenario.until

    @property
    def situation(self) -> dict:
        return annotated(self.run).situation_at(-1)

    @property
    def causes(self) -> str:
        """The sentence about the causes of the problem; empty if all is well."""
        return self.situation.get("causes", {}).get("text", "")

    @property
    def survived(self) -> str:
        """The sentence of “Try this”, or else the present faults."""
        return self.latest("survived") or ""

    @property
    def title(self) -> str:
        return account_after(annotated(self.run), len(self.run.events)).title

    @property
    def account(self) -> list[str]:
        """Its lines as plain text."""
        lines = account_after(annotated(self.run), len(self.run.events)).lines
        return [f"{one.number or ''} {one.sentence}".lstrip() for one in lines]

    @property
    def word(self) -> str:
        """Empty for a plain situation."""
        return self.latest("situation")["word"]

    def latest(self, key: str):
        """The last annotation of that kind, or None."""
        besides = map(annotated(self.run).beside, reversed(range(len(self.run.events))))
        return next((one[key] for one in besides if key in one), None)

    def situations(self) -> list[tuple[int, str, str]]:
        """The tick, the word and the sentence of each."""
        run = annotated(self.run)
        found = ((e.at, run.beside(n).get("situation")) for n, e in enumerate(run.events))
        return [(at, one["word"], one["text"]) for at, one in found if one]

    def pending(self) -> list[str]:
        """The names of the liveness properties that are not reached now."""
        pairs = zip(self.scenario.protocol.properties, self.run.world.verdicts, strict=True)
        return [one.name for one, verdict in pairs if one.nature == "liveness" and verdict]

    def wait(self, ticks: int) -> Player:
        return self._open(self.scenario._replace(until=self.now + ticks))

    def do(self, *without_ticks: str) -> Player:
        return self.add(*(f"{one}@{self.now + 1}" for one in without_ticks)).wait(1)

    def add(self, *interventions: str) -> Player:
        scenario = self.scenario
        for one in interventions:
            scenario = scenario.add(one)
        return self._open(scenario)

    def request(self) -> bool:
        """Presses the main button. False if it is missing or disabled."""
        button = self.latest("button")
        if button and button["do"]:
            self.do(button["do"][0])
        return bool(button and button["do"])

    def try_this(self, number: int) -> Player:
        tries = self.latest("tries")
        chosen = tries[number]
        assert chosen["do"], f"{chosen['label']}: {chosen['why_not']}\n{self}"
        if chosen["at"] is None:
            return self.do(*chosen["do"])
        others = {text for one in tries for text in one["do"]}
        self.remove(others | set(self._faults_since(chosen["undo_since"])))
        if "parameters" in chosen:
            self._open(self._with_parameters(chosen["parameters"]))
        return self.add(*chosen["do"])

    def way_out(self) -> Player:
        button = self.situation["way_out"]
        assert button, f"There is no way out.\n{self}"
        self.remove(button["remove"])
        if button["parameters"]:
            changed = self._with_parameters(button["parameters"])
            assert changed != self.scenario, f"The way out changes nothing.\n{self}"
            self._open(changed)
        return self.do(*button["do"]) if button["do"] else self

    def _with_parameters(self, parameters: str) -> Scenario:
        changed = dict(pair.split("=") for pair in parameters.split("&"))
        pairs = self.scenario.query.split("&")
        kept = [pair for pair in pairs if pair.partition("=")[0] not in changed]
        return protocols.parse(f"{self.scenario.slug}/?{'&'.join(kept)}&{parameters}")

    def repair(self) -> bool:
        """Restarts every node that can restart, and heals the network. False if none is needed."""
        world = self.run.world
        restarts = sorted(world.down) if "recover" in self.scenario.protocol.faults else []
        repairs = [f"recover:{node}" for node in restarts] + ["heal"] * bool(world.cut | world.held)
        self.do(*repairs)
        return bool(repairs)

    def fork(self) -> Player:
        """Another player at the same moment."""
        made = object.__new__(Player)
        made.run = self.run
        return made

    def _faults_since(self, tick: int) -> list[str]:
        faults = (one for one in self.scenario.do if not isinstance(one, Request))
        return [str(one) for one in faults if self._tick_of(one) >= tick]

    def _tick_of(self, intervention) -> int:
        """One that names a message or a timer counts at the last event of that."""
        fields = intervention._asdict()
        name = next(
            filter(None, map(fields.get, ("copy", "message", "after", "timer", "coin"))), ""
        )
        if not name:
            return intervention.at
        named = (e for e in self.run.events if name in (e.message, *dict(e.more).values()))
        return max((event.at for event in named), default=self.now)

    def remove(self, texts: Iterable[str]) -> None:
        self._open(self.scenario.doing(one for one in self.scenario.do if str(one) not in texts))

    def _open(self, scenario: Scenario) -> Player:
        if scenario != self.scenario:
            self.run = self.run.branch(scenario)[0].finish()
        return self
