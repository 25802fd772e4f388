"""A real server compresses in the way that each client can read, and limits what it inflates."""

import gzip
import json
import zlib
from http.client import HTTPConnection
from typing import Any

import pytest
from websockets.exceptions import ConnectionClosed
from websockets.extensions.permessage_deflate import ClientPerMessageDeflateFactory
from websockets.sync.client import ClientConnection, connect

from playground.infrastructure.transport import socket_limits
from playground.infrastructure.transport.socket_compression import BoundedInflater
from tests.support.local_servers import nginx
from tests.support.serving import Site
from tests.support.socket_client import SMALL, end_of, page_on

OPEN = json.dumps({"id": "c1", "open": {"scenario": SMALL}})
IPHONE = "Mozilla/5.0 (iPhone; CPU iPhone OS 17_4 like Mac OS X) AppleWebKit/605.1.15"
SAFARI = f"{IPHONE} (KHTML, like Gecko) Version/17.4 Mobile/15E148 Safari/604.1"
CHROME_ON_IOS = f"{IPHONE} (KHTML, like Gecko) CriOS/123.0.6312.52 Mobile/15E148 Safari/604.1"
CHROME = "Mozilla/5.0 (Linux; Android 10) AppleWebKit/537.36 Chrome/123.0.0.0 Mobile Safari/537.36"
FIREFOX = "Mozilla/5.0 (Android 14; Mobile; rv:124.0) Gecko/124.0 Firefox/124.0"


def first_trace(wire: ClientConnection) -> str | bytes:
    """The frame as it came."""
    wire.send(OPEN)
    before = b""
    while True:
        text = frame = wire.recv(timeout=20)
        if isinstance(frame, bytes):
            text = zlib.decompressobj(-zlib.MAX_WBITS, zdict=before).decompress(frame)
            before += text
        if "trace" in json.loads(text):
            return frame


def has_extension(wire: ClientConnection) -> bool:
    return bool(wire.protocol.extensions)


def test_the_extension_is_for_all_browsers_but_those_with_safaris_engine(site: Site):
    expected = {CHROME: True, FIREFOX: True, SAFARI: False, CHROME_ON_IOS: False}
    for agent, is_given in expected.items():
        with connect(site.socket_url, user_agent_header=agent) as wire:
            assert has_extension(wire) == is_given, agent
            assert isinstance(first_trace(wire), str), "as a page of an earlier release needs it"


@pytest.mark.parametrize(
    "wish", [{"server_max_window_bits": 10}, {"server_no_context_takeover": True}]
)
def test_a_client_that_keeps_less_of_the_past_gets_plain_frames(site: Site, wish: dict[str, Any]):
    offer = ClientPerMessageDeflateFactory(**wish)
    with connect(site.socket_url, extensions=[offer], compression=None) as wire:
        assert not has_extension(wire)
        assert first_trace(wire)


def test_all_three_ways_pass_through_nginx(site: Site):
    with nginx(site.port, site.port) as url:
        address = f"{url.replace('http', 'ws')}ws/"
        with connect(address) as wire:
            assert has_extension(wire)
            assert isinstance(first_trace(wire), str)
        with connect(f"{address}?packed=deflate-raw") as wire:
            assert not has_extension(wire)
            assert isinstance(first_trace(wire), bytes)
        poll(url, "open")
        poll(url, "send&count=0", OPEN)
        poll(url, "receive&count=0&wait=20")
        encodings = []
        while "gzip" not in encodings and len(encodings) < 10:
            encoding, body = poll(url, "receive&count=1&wait=1")
            encodings.append(encoding)
        poll(url, "close")
        assert json.loads(gzip.decompress(body))["frames"]


def poll(url: str, action: str, body: str = "") -> tuple[Any, bytes]:
    connection = HTTPConnection(url.split("/")[2], timeout=30)
    headers = {"Origin": url.rstrip("/"), "Accept-Encoding": "gzip, deflate, br"}
    connection.request("POST", f"/poll/?c=0123456789abcdef&action={action}", body, headers)
    with connection.getresponse() as response:
        answer = response.getheader("Content-Encoding"), response.read()
    connection.close()
    return answer


def test_the_limits_apply_to_a_command_once_it_is_inflated(site: Site):
    ping = json.dumps({"id": "c1", "ping": True})
    with page_on(site) as page:
        page.socket.send(ping.ljust(socket_limits.frame_max_bytes))
        assert page.hear("pong")
        page.socket.send(ping.ljust(socket_limits.received_max_bytes))
        assert page.hear("refusal")
        page.socket.send(ping.ljust(socket_limits.received_max_bytes + 1))
        with pytest.raises(ConnectionClosed):
            page.hear("refusal")


def test_a_damaged_message_ends_the_connection(site: Site):
    with page_on(site) as page:
        page.socket.socket.sendall(b"\xc1\x82\0\0\0\0\xff\xff")
        assert end_of(page).rcvd is None


def test_inflating_stops_at_the_limit_also_over_many_pieces():
    refusals = []
    inflater = BoundedInflater(lambda: refusals.append(True))
    packed = zlib.compress(bytes(5_000_000), wbits=-zlib.MAX_WBITS)
    inflater.start_decompress_message()
    pieces = [packed[at : at + 20] for at in range(0, len(packed), 20)]
    size = sum(len(inflater.decompress_message_data(piece)) for piece in pieces)
    assert 0 < size <= socket_limits.received_max_bytes
    assert refusals == [True]
