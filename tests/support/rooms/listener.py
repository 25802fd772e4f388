"""A member of a room who keeps the text of all frames."""

import json
from typing import Any

from tests.support.rooms.room_client import Person


class Listener(Person):
    heard = ""
    explaining = False

    async def hear(self, wire: Any, frame: dict[str, Any]) -> None:
        self.heard += json.dumps(frame, ensure_ascii=False)
        await super().hear(wire, frame)

    async def follow(self, wire: Any, trace: dict[str, Any], size: int) -> None:
        self.heard += json.dumps(trace, ensure_ascii=False)
        self.explaining = bool(trace.get("explaining"))
        await super().follow(wire, trace, size)

    async def all_after(self, host: Person) -> str:
        """The text of its frames, once it has all that the host has caused."""
        await host.do(ping=True)
        await self.at(host.revision)
        await self.until(lambda: not self.explaining)
        await self.do(ping=True)
        return self.heard
