"""A connection between a browser and the server that delays everything, and can be cut."""

import asyncio
import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from time import monotonic
from urllib.parse import urlsplit

LOOPBACK = "127.0.0.1"


class SlowConnection:
    """A TCP relay in a thread of its own. Open the pages at `url`."""

    def __init__(self, server_url, round_trip_s):
        self.url = ""
        self.round_trip_s = round_trip_s
        self._server_port = urlsplit(server_url).port
        self._loop = asyncio.new_event_loop()
        self._connections = set()
        self._down_until = 0.0

    def cut(self, seconds=float("inf")):
        """Closes all connections, with what is on its way, and refuses new ones for that long."""
        self._down_until = monotonic() + seconds
        self._run(self._close_connections())

    def restore(self):
        self._down_until = 0.0

    def is_down(self):
        return monotonic() < self._down_until

    def _run(self, coroutine):
        return asyncio.run_coroutine_threadsafe(coroutine, self._loop).result()

    async def _close_connections(self):
        for task in self._connections:
            task.cancel()
        await asyncio.gather(*self._connections, return_exceptions=True)

    def _accept(self, reader, writer):
        if self.is_down():
            writer.close()
            return
        task = asyncio.create_task(self._connect(reader, writer))
        self._connections.add(task)
        task.add_done_callback(self._connections.discard)
        task.add_done_callback(lambda _: writer.close())

    async def _connect(self, from_client, to_client):
        with suppress(ConnectionError):
            from_server, to_server = await asyncio.open_connection(LOOPBACK, self._server_port)
            with closing(to_server):
                up, down = asyncio.Queue(), asyncio.Queue()
                await asyncio.gather(
                    self._read(from_client, up),
                    self._write(up, to_server),
                    self._read(from_server, down),
                    self._write(down, to_client),
                )

    async def _read(self, source, under_way):
        with suppress(ConnectionError):
            while data := await source.read(2**18):
                under_way.put_nowait((monotonic() + self.round_trip_s / 2, data))
        under_way.put_nowait((monotonic(), b""))

    async def _write(self, under_way, sink):
        with closing(sink):
            while (piece := await under_way.get())[1]:
                await asyncio.sleep(piece[0] - monotonic())
                sink.write(piece[1])


@contextmanager
def slow_connection(server_url, watch, round_trip_s=0.3) -> Iterator[SlowConnection]:
    """`watch` learns of the relay's address, and of the complaints that an outage causes."""
    relay = SlowConnection(server_url, round_trip_s)
    thread = threading.Thread(target=relay._loop.run_forever, daemon=True)
    thread.start()
    server = relay._run(asyncio.start_server(relay._accept, LOOPBACK, 0))
    relay.url = f"http://{LOOPBACK}:{server.sockets[0].getsockname()[1]}"
    watch.origins.add(urlsplit(relay.url).netloc)
    watch.allow("WebSocket connection to .* failed|Failed to load resource")
    try:
        yield relay
    finally:
        relay._loop.call_soon_threadsafe(server.close)
        relay.cut()
        relay._loop.call_soon_threadsafe(relay._loop.stop)
        thread.join()
        relay._loop.close()
