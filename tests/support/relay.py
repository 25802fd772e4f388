"""A TCP relay to a server on this machine. It counts bytes, and can stand for a shared Wi-Fi."""

from __future__ import annotations

import asyncio
from asyncio import StreamReader, StreamWriter
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing, suppress
from time import monotonic
from typing import Final

LOOPBACK: Final = "127.0.0.1"
TURN_BYTES: Final = 4_096
"""that one connection may pass on a limited relay before the others have their turn"""
UNLIMITED_TURN_BYTES: Final = 262_144
BACKLOG_CONNECTIONS: Final = 1_024
"""a whole class connects at once, and the system repeats a dropped attempt only after a second"""


class Relay:
    """All connections and both directions share `bits_per_s`, as on a Wi-Fi; None: no limit.

    It knows only TCP's payload: no headers, no latency and no loss.
    """

    def __init__(self, server_port: int, bits_per_s: float | None) -> None:
        self.port = 0
        self.bytes_to_clients = 0
        self._server_port, self._bits_per_s = server_port, bits_per_s
        self._free_at = 0.0
        self._connections: set[asyncio.Task[None]] = set()

    def accept(self, reader: StreamReader, writer: StreamWriter) -> None:
        task = asyncio.create_task(self._connect(reader, writer))
        self._connections.add(task)
        task.add_done_callback(self._connections.discard)
        task.add_done_callback(lambda _: writer.close())

    async def cut_all(self) -> None:
        for task in self._connections:
            task.cancel()
        await asyncio.gather(*self._connections, return_exceptions=True)

    async def _connect(self, from_client: StreamReader, to_client: StreamWriter) -> None:
        with suppress(ConnectionError):
            from_server, to_server = await asyncio.open_connection(LOOPBACK, self._server_port)
            await asyncio.gather(
                self._copy(from_client, to_server, is_to_client=False),
                self._copy(from_server, to_client, is_to_client=True),
            )

    async def _copy(self, source: StreamReader, sink: StreamWriter, *, is_to_client: bool) -> None:
        with closing(sink), suppress(ConnectionError):
            while data := await source.read(
                TURN_BYTES if self._bits_per_s else UNLIMITED_TURN_BYTES
            ):
                await self._transmit(len(data))
                self.bytes_to_clients += len(data) if is_to_client else 0
                sink.write(data)
                await sink.drain()

    async def _transmit(self, size: int) -> None:
        """Waits until so many bytes have passed, behind those that came before."""
        if self._bits_per_s:
            now = monotonic()
            self._free_at = max(self._free_at, now) + size * 8 / self._bits_per_s
            await asyncio.sleep(self._free_at - now)


@asynccontextmanager
async def relay_to(server_port: int, bits_per_s: float | None = None) -> AsyncIterator[Relay]:
    relay = Relay(server_port, bits_per_s)
    server = await asyncio.start_server(relay.accept, LOOPBACK, 0, backlog=BACKLOG_CONNECTIONS)
    relay.port = server.sockets[0].getsockname()[1]
    try:
        yield relay
    finally:
        server.close()
        await relay.cut_all()
