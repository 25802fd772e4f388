"""What the WebSocket consumers of runs, rooms and the lab have in common."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from typing import Any

from channels.consumer import get_handler_name
from channels.exceptions import StopConsumer
from channels.generic.websocket import AsyncWebsocketConsumer

from playground.infrastructure.transport.close_codes import CloseCode


class SocketConsumer(AsyncWebsocketConsumer):
    """A WebSocket that uses no channel layer and no database connection of its own."""

    gone = False  # closed by us, or the other side cannot be reached any more

    async def __call__(self, scope: dict[str, Any], receive: Any, send: Any) -> None:
        """Channels starts a task for every message, and goes through a thread to close old database
        connections. There are none here, and one slow call there would hold up every socket.
        """
        self.scope, self.base_send = scope, send
        with suppress(StopConsumer):
            while True:
                message = await receive()
                await getattr(self, get_handler_name(message))(message)
                await asyncio.sleep(0)  # `receive` does not let others run while messages wait

    async def put(self, text: str) -> None:
        """Send a frame, unless the other side has gone. Each ASGI server raises another exception
        then; it needs no handling, because the disconnect follows.
        """
        try:
            if not self.gone:
                await self.send(text_data=text)
        except OSError, RuntimeError:
            self.gone = True

    async def end(self, code: CloseCode) -> None:
        """Close the socket, once."""
        if not self.gone:
            self.gone = True
            await self.close(int(code))  # Autobahn takes no enum


async def refuse(scope: dict[str, Any], receive: Any, send: Any) -> None:
    """Refuse a socket at an address that has none, without the error that Channels would log."""
    await receive()
    await send({"type": "websocket.close"})
