"""Which answers the server repeats from memory."""

from typing import Any

import pytest

from playground.infrastructure.static_files.bundle_cache import ANSWERS_MAX, BundleCache

REQUEST = {"method": "GET", "scheme": "http", "path": "/static/bundles/a.js", "headers": []}


class Server:
    """A cache before pages that number their answers, and send them in parts."""

    def __init__(self, status: int = 200, caching: bytes = b"immutable", ends: bool = True) -> None:
        self.start = {"status": status, "headers": [(b"Cache-Control", caching)]}
        self.ends = ends
        self.answered = 0
        self.cache = BundleCache(self.pages)

    async def pages(self, _scope: Any, _receive: Any, send: Any) -> None:
        self.answered += 1
        await send(self.start)
        await send({"body": b"answer ", "more_body": True})
        await send({"body": b"%d" % self.answered, "more_body": True})
        if self.ends:
            await send({})

    async def get(self, **changes: Any) -> bytes:
        sent = []

        async def send(message: dict[str, Any]) -> None:
            sent.append(message)

        await self.cache(REQUEST | changes, None, send)
        assert sent[0] == self.start
        return b"".join(message.get("body", b"") for message in sent)


@pytest.mark.parametrize(
    "other",
    [
        {"path": "/static/bundles/a.css"},
        {"scheme": "https"},
        {"headers": [(b"accept-encoding", b"br")]},
    ],
)
async def test_each_variant_of_a_bundle_is_read_once(other: dict[str, Any]):
    server = Server()
    assert [await server.get(**one) for one in ({}, other) * 2] == [b"answer 1", b"answer 2"] * 2


@pytest.mark.parametrize(
    "other",
    [
        {"method": "HEAD"},
        {"path": "/static/vendor/a.js"},
        {"path": "/static/bundles/a.js.map"},
        {"headers": [(b"range", b"bytes=0-1")]},
        {"headers": [(b"if-none-match", b'"1"')]},
    ],
)
async def test_other_requests_always_reach_django(other: dict[str, Any]):
    server = Server()
    await server.get()
    assert [await server.get(**other), await server.get(**other)] == [b"answer 2", b"answer 3"]


@pytest.mark.parametrize("answer", [{"status": 404}, {"caching": b"max-age=0"}, {"ends": False}])
async def test_an_error_a_changing_file_or_half_a_file_is_not_kept(answer: dict[str, Any]):
    server = Server(**answer)
    assert [await server.get(), await server.get()] == [b"answer 1", b"answer 2"]


async def test_the_least_recently_used_answer_makes_room():
    server = Server()
    for number in range(ANSWERS_MAX):
        assert await server.get() == b"answer 1"
        await server.get(path=f"/static/bundles/{number}.js")
    assert await server.get() == b"answer 1"
    assert await server.get(path="/static/bundles/0.js") != b"answer 2"
