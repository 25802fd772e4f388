"""Long polling keeps the order, the limits and the close codes of a WebSocket."""

import asyncio
import gzip
import json
from http.client import HTTPConnection
from typing import Any

import pytest
from channels.testing import HttpCommunicator

from playground.infrastructure.long_polling.connection import Connection
from playground.infrastructure.long_polling.endpoint import LongPolling
from playground.infrastructure.monitoring.health import Readiness
from playground.infrastructure.transport import socket_limits
from playground.infrastructure.transport.close_codes import CloseCode
from tests.support.serving import Site

ID = "0123456789abcdef"


class Echo:
    """The endpoint in front of a consumer that returns each frame, and closes on "bye"."""

    def __init__(self) -> None:
        self.endpoint = LongPolling(self.consumer, pytest.fail)
        self.disconnected = asyncio.Event()

    async def consumer(self, scope: dict[str, Any], receive: Any, send: Any) -> None:
        self.scope = scope
        while (event := await receive())["type"] != "websocket.disconnect":
            if event.get("text") == "bye":
                await send({"type": "websocket.close", "code": CloseCode.GONE})
            elif "text" in event:
                await send({"type": "websocket.send", "text": event["text"]})
        self.disconnected.set()

    async def post(self, action: str, body: bytes = b"", origin: bytes = b"https://localhost"):
        """The frames and the close code, or the status of a refusal."""
        headers = [(b"host", b"localhost"), (b"origin", origin)]
        path = f"/poll/room/?c={ID}&action={action}"
        self.request = request = HttpCommunicator(self.endpoint, "POST", path, body, headers)
        request.scope.update(scheme="https", client=["192.0.2.7", 0])
        response = await request.get_response(timeout=10)
        answer = json.loads(response["body"])
        return tuple(answer.values()) if response["status"] == 200 else response["status"]


@pytest.fixture
async def echo():
    echo = Echo()
    assert await echo.post("open") == ([], None)
    yield echo
    await echo.post("close")
    assert echo.disconnected.is_set()


async def test_the_consumer_sees_a_websocket_of_the_same_client(echo: Echo):
    assert (echo.scope["path"], echo.scope["client"][0]) == ("/ws/room/", "192.0.2.7")
    assert echo.endpoint.count_open("room") == 1


async def test_repeated_requests_change_nothing(echo: Echo):
    for _ in range(2):
        await echo.post("open")
        await echo.post("send&count=0", b"a\nb")
        assert await echo.post("receive&count=0") == (["a", "b"], None)
    waiting = asyncio.create_task(echo.post("receive&count=2&wait=25"))
    await echo.post("receive&count=0&c=" + ID[::-1])  # another connection's request
    assert not waiting.done()
    await echo.post("send&count=1", b"b\nc")
    assert await waiting == (["c"], None)


@pytest.mark.parametrize("action", ["send&count=1", "receive&count=1", "close"])
async def test_a_gap_or_an_unknown_id_is_a_closed_connection(echo: Echo, action: str):
    await echo.post(action, b"a")
    assert await echo.post("receive") == ([], 1006)


async def test_the_close_code_follows_the_last_frame(echo: Echo, monkeypatch):
    monkeypatch.setattr(socket_limits, "polling_answer_bytes", 1)
    await echo.post("send", b"a\nb\nbye\nc")
    assert await echo.post("receive") == (["a"], None)
    assert await echo.post("receive&count=1") == (["b"], CloseCode.GONE)


async def test_foreign_and_malformed_requests_are_refused(echo: Echo):
    for origin in (b"http://localhost", b"https://other.example", b"null"):
        assert await echo.post("send", b"a", origin) == 403
    for action in ("", "eat", "open&c=short", "send&count=-1", "send&count=x", "receive&wait=99"):
        assert await echo.post(action) == 400
    for body in (b"\xff", b"a" * (socket_limits.polling_body_max_bytes + 1)):
        assert await echo.post("send", body) == 400
    assert await echo.post("receive") == ([], None)


async def test_too_many_frames_close_the_connection(echo: Echo):
    await echo.post("send", b"a\n" * 1000)
    assert await echo.post("receive") == ([], CloseCode.FLOOD)


async def test_unread_frames_are_bounded(echo: Echo):
    for count in range(socket_limits.room_unread_bytes_max // 60_000 + 2):
        await echo.post(f"send&count={count}", b"a" * 60_000)
    assert await echo.post("receive") == ([], CloseCode.STALLED)


async def test_acknowledged_frames_do_not_count_as_unread(echo: Echo):
    frame = "a" * 60_000
    for count in range(socket_limits.room_unread_bytes_max // len(frame) + 2):
        await echo.post(f"send&count={count}", frame.encode())
        assert await echo.post(f"receive&count={count}&wait=5") == ([frame], None)


async def test_an_abandoned_request_ends_with_its_connection(echo: Echo):
    waiting = asyncio.create_task(echo.post("receive&wait=25"))
    await asyncio.sleep(0)
    await echo.request.send_input({"type": "http.disconnect"})
    assert await waiting == ([], 1006)
    assert echo.endpoint.count_open("room") == 0


async def test_an_idle_connection_expires(echo: Echo, monkeypatch):
    monkeypatch.setattr(socket_limits, "polling_idle_seconds", 0.01)
    assert await echo.post("receive&wait=25") == ([], CloseCode.STALLED)
    assert await echo.post("receive") == ([], 1006)


async def test_a_full_or_stopping_worker_opens_nothing(monkeypatch):
    monkeypatch.setattr(socket_limits, "polling_connections_max", 0)
    assert await Echo().post("open") == ([], CloseCode.FULL)
    monkeypatch.setattr(Readiness, "stopping", True)
    assert await Echo().post("open") == ([], CloseCode.RESTART)


def test_a_stopping_worker_answers_a_waiting_request(own_site: Site):
    web = HTTPConnection("127.0.0.1", own_site.port, timeout=30)
    web.request("POST", f"/poll/room/?c={ID}&action=open")
    assert json.load(web.getresponse())["closed"] is None
    web.request("POST", f"/poll/room/?c={ID}&action=receive&wait=25")
    own_site.stop()
    assert json.load(web.getresponse())["closed"] == CloseCode.RESTART
    web.close()


async def test_long_frames_come_as_gzip_to_a_client_that_accepts_it(echo: Echo):
    frames = ["a", '"é"' * 5_000, "b" * 300]
    await echo.post("send&count=0", "\n".join([*frames, "bye"]).encode())
    headers = [(b"host", b"localhost"), (b"origin", b"http://localhost")]
    headers.append((b"accept-encoding", b"br, gzip"))
    path = f"/poll/room/?c={ID}&action=receive"
    response = await HttpCommunicator(echo.endpoint, "POST", path, b"", headers).get_response(10)
    assert (b"content-encoding", b"gzip") in response["headers"]
    assert len(response["body"]) < 1_000
    expected = {"frames": frames, "closed": CloseCode.GONE}
    assert json.loads(gzip.decompress(response["body"])) == expected
    assert await echo.post("receive") == tuple(expected.values())


async def test_acknowledgements_of_a_long_run_are_no_flood():
    async def send_for_each(scope: dict[str, Any], receive: Any, send: Any) -> None:
        while (await receive())["type"] != "websocket.disconnect":
            await send({"type": "websocket.send", "text": "x" * socket_limits.room_seen_chars})

    connection = Connection(send_for_each, {"path": "/ws/room/"})
    for count in range(1_000):
        assert (await connection.frames_after(count, 20)).closed is None
        connection.deliver(count, ["seen"])
    connection.close(1000)
