"""How nginx chooses a worker and what it stores, in front of two stub workers."""

from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread
from urllib.request import Request, urlopen

import pytest

from tests.support.local_servers import nginx

pytestmark = pytest.mark.slow


class Worker(HTTPServer):
    failing = False
    requests = 0


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.server.requests += 1
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.server.failing:
            return  # closes the connection without an answer
        self.send_response_only(200)
        if self.path == "/stored/":
            self.send_header("X-Accel-Expires", "60")
        self.end_headers()
        self.wfile.write(body or self.headers.get("Accept-Encoding", "").encode())

    def do_POST(self) -> None:
        self.do_GET()


@pytest.fixture
def workers() -> Iterator[list[Worker]]:
    both = [Worker(("127.0.0.1", 0), Handler) for _ in range(2)]
    for one in both:
        Thread(target=one.serve_forever, args=[0.01]).start()
    yield both
    for one in both:
        one.shutdown()
        one.server_close()


@pytest.fixture
def front(workers: list[Worker]) -> Iterator[str]:
    with nginx(*(one.server_port for one in workers)) as url:
        yield url


def fetch(url: str, body: bytes | None = None, encodings: str = "gzip") -> bytes:
    with urlopen(Request(url, body, {"Accept-Encoding": encodings}), timeout=10) as answer:
        return answer.read()


@pytest.mark.parametrize("path", ["raft/", "ws/", "poll/"])
def test_a_failed_worker_is_left_out_until_the_other_fails(
    front: str, workers: list[Worker], path: str
):
    first, second = workers
    first.failing = True
    for number in range(30):
        fetch(f"{front}{path}?c={number}")
    assert (first.requests, second.requests) == (1, 30)
    first.failing, second.failing = False, True
    for number in range(30):
        fetch(f"{front}{path}?c={number}")
    assert first.requests == 31


def test_a_polling_connection_stays_with_one_worker(front: str, workers: list[Worker]):
    body = b"x" * 65_536
    for number in range(6):
        assert fetch(f"{front}poll/?c=abc&n={number}", body) == body
    assert sorted(one.requests for one in workers) == [0, 6]


@pytest.mark.parametrize(("path", "requests"), [("stored/", 3), ("other/", 5)])
def test_only_answers_with_a_lifetime_are_stored(
    front: str, workers: list[Worker], path: str, requests: int
):
    offered = ["gzip, deflate, br", "br;q=0.5, gzip", "gzip, deflate", "gzip, br;q=0", "identity"]
    passed_on = [fetch(front + path, encodings=one) for one in offered]
    assert passed_on == [b"br, gzip", b"br, gzip", b"gzip", b"gzip", b""]
    assert sum(one.requests for one in workers) == requests
