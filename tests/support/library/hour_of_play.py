"""An hour of free play with one action a minute, as a page asks the server for it."""

import json

import protocols
from protocols.frontends.stage import Revisions

MINUTE_TICKS = 240
HOUR_TICKS = 60 * MINUTE_TICKS
FRAME_EVENTS = 1_000


class HourOfPlay:
    """The action is the main button. Without one, the last node crashes and restarts in turn."""

    def __init__(self, slug: str, minutes: int = 60) -> None:
        self.stopped_views: list[dict] = []
        self.bytes = 0
        self._requests: list[str] = []
        self._revisions = Revisions()
        self._revisions.open(protocols.parse(protocols.describe(slug)["free_play"]))
        last = minutes * MINUTE_TICKS
        for tick in range(MINUTE_TICKS, last + 1, MINUTE_TICKS):
            self._revisions.extend(tick)
            self._receive()
            if tick < last and (action := self._action()):
                self._revisions.add(f"{action}@{tick + 1}")
        self.scenario = self._revisions.scenario
        self.event_count = len(self._revisions.run.events)

    def _action(self) -> str:
        run = self._revisions.run
        if self._requests or not {"crash", "recover"} <= set(run.scenario.protocol.faults):
            return next(iter(self._requests), "")
        *_, node = run.world.states
        return f"{'recover' if node in run.world.down else 'crash'}:{node}"

    def _receive(self) -> None:
        while stream := self._revisions.stream:
            frame = stream.turn(FRAME_EVENTS)
            self._revisions.advanced(stream)
            if frame is None:
                continue
            if frame.report:
                self.report = frame.report
            for entry in (one for one in frame.events if isinstance(one, bytes)):
                self.bytes += len(entry)
                if b'"button"' in entry or b'"stopped"' in entry:
                    self._read(json.loads(entry))

    def _read(self, event: dict) -> None:
        if "button" in event:
            self._requests = event["button"]["do"]
        self.stopped_views += [one for one in event.get("views", {}).values() if "stopped" in one]
