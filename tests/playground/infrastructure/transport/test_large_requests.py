"""A request's body has a limit, also without nginx."""

import re
import socket
from contextlib import closing
from http.client import HTTPConnection
from itertools import repeat
from pathlib import Path

import pytest

from tests.support.serving import Site

pytestmark = pytest.mark.slow
LIMIT_BYTES = 327_680
MEGABYTE = 1_000_000
both_ways = pytest.mark.parametrize("in_chunks", [False, True], ids=["length", "chunks"])


def post(site: Site, piece_bytes: int, pieces: int, in_chunks: bool) -> tuple[int, str]:
    headers = {} if in_chunks else {"Content-Length": str(piece_bytes * pieces)}
    with closing(HTTPConnection("127.0.0.1", site.port, timeout=30)) as connection:
        connection.request("POST", "/s/", repeat(b"x" * piece_bytes, pieces), headers)
        answer = connection.getresponse()
        return answer.status, answer.read().decode()


def peak_memory_bytes(site: Site) -> int:
    status = Path(f"/proc/{site.pid}/status").read_text("ascii")
    return int(re.findall(r"VmHWM:\s*(\d+) kB", status)[0]) * 1024


@both_ways
def test_a_huge_body_is_refused_and_not_kept(site: Site, in_chunks: bool):
    before = peak_memory_bytes(site)
    status, text = post(site, MEGABYTE, 300, in_chunks)
    assert peak_memory_bytes(site) - before < 50 * MEGABYTE
    assert status == 413
    assert f"{LIMIT_BYTES:,} bytes" in text


@both_ways
def test_the_limit_is_exact(site: Site, in_chunks: bool):
    assert "This link is too long" in post(site, LIMIT_BYTES, 1, in_chunks)[1]  # from the view
    assert "This request is too large" in post(site, LIMIT_BYTES + 1, 1, in_chunks)[1]


def test_a_client_that_asks_first_is_refused_before_it_sends(site: Site):
    head = f"POST /s/ HTTP/1.1\r\nContent-Length: {MEGABYTE}\r\nExpect: 100-continue\r\n\r\n"
    with socket.create_connection(("127.0.0.1", site.port), timeout=30) as connection:
        connection.sendall(head.encode())
        assert connection.recv(1024).startswith(b"HTTP/1.1 413 ")
