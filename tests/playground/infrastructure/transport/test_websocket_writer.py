"""A WebSocket client can read the frames that are written, in order."""

import asyncio
import random
import socket
import threading
import zlib
from types import SimpleNamespace
from typing import Any

import pytest
from websockets.extensions.permessage_deflate import PerMessageDeflate
from websockets.frames import Opcode
from websockets.protocol import OPEN, Protocol, Side

from playground.infrastructure.transport.deflation import THREAD
from playground.infrastructure.transport.socket_compression import Compression
from playground.infrastructure.transport.websocket_writer import FrameSender, framed, send_now


@pytest.mark.parametrize("size", [1, 125, 126, 65_535, 65_536, 200_000])
def test_a_frame_is_read_as_it_was_meant(size: int):
    client = Protocol(Side.CLIENT, state=OPEN, max_size=None)
    text = "é" + "x" * (size - 2) if size > 1 else "x"
    client.receive_data(framed(text))
    (frame,) = client.events_received()
    assert (frame.opcode, frame.data.decode(), frame.fin) == (Opcode.TEXT, text, True)
    assert framed(text) is framed(text), "made once"


class Transport(SimpleNamespace):
    """As Twisted's, as far as it matters."""

    def __init__(self, wire: Any, waiting: bytes = b"") -> None:
        super().__init__(socket=wire, unsent_bytes=len(waiting), disconnecting=False)
        self.left = b""

    def write(self, data: bytes) -> None:
        self.left += data


def test_what_the_system_does_not_take_waits_in_order():
    ours, theirs = socket.socketpair()
    with ours, theirs:
        ours.setblocking(False)
        transport, data = Transport(ours), bytes(range(256)) * 20_000
        send_now(transport, data)
        assert transport.left
        assert data.endswith(transport.left)
        behind = Transport(ours, waiting=b"x")
        send_now(behind, b"abc")
        assert behind.left == b"abc", "never past what waits"
    gone = Transport(ours)
    send_now(gone, b"abc")
    assert gone.left == b"abc"


def read(written: list[bytes], compression: Compression) -> list[str]:
    client = Protocol(Side.CLIENT, state=OPEN, max_size=None)
    if compression is Compression.EXTENSION:
        client.extensions = [PerMessageDeflate(False, False, 15, 15)]
    client.receive_data(b"".join(written))
    texts, before = [], b""
    for frame in client.events_received():
        data = frame.data
        if frame.opcode is Opcode.BINARY:
            data = zlib.decompressobj(-15, zdict=before).decompress(data)
            before += data
        texts.append(data.decode())
    return texts


@pytest.mark.parametrize("compression", [Compression.EXTENSION, Compression.PAYLOAD])
async def test_compressed_frames_keep_their_order_behind_a_large_one(compression: Compression):
    texts = ["short", f"{compression} é" * 50_000, "behind it", "é" * 1_000, "y" * 100_000]
    written: asyncio.Queue[bytes] = asyncio.Queue()
    sender = FrameSender(written.put_nowait, compression, in_room=True)
    for text in texts:
        sender.send(text)
    frames = [await asyncio.wait_for(written.get(), 20) for _ in texts]
    assert read(frames, compression) == texts
    assert sum(map(len, frames)) < 10_000


@pytest.mark.parametrize("compression", [Compression.EXTENSION, Compression.PAYLOAD])
def test_a_frame_of_the_stage_refers_to_those_before_it(compression: Compression):
    view = random.Random(1).randbytes(10_000).hex()
    texts, written = [view, "short", f"again {view}", f"and again {view}"], []
    sender = FrameSender(written.append, compression, in_room=False)
    for text in texts:
        sender.send(text)
    assert read(written, compression) == texts
    assert sum(map(len, written[1:])) < len(written[0]) / 10


async def test_frames_that_wait_are_written_before_a_close():
    texts, written, may_go_on = ["z" * 100_000, "last"], [], threading.Event()
    THREAD.submit(may_go_on.wait, 20)
    sender = FrameSender(written.append, Compression.EXTENSION, in_room=False)
    for text in texts:
        sender.send(text)
    before = len(written)
    sender.flush()
    may_go_on.set()
    await asyncio.wrap_future(THREAD.submit(int))
    assert (before, read(written, Compression.EXTENSION)) == (0, texts)
