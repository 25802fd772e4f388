"""Links and bodies of every allowed length pass through nginx, in front of a real worker."""

import json
from collections.abc import Iterator
from urllib.error import HTTPError
from urllib.parse import quote
from urllib.request import Request, urlopen

import pytest

from playground.infrastructure.transport.http_connection import BODY_MAX_BYTES
from protocols import limits, link_text, parse
from tests.support.local_servers import nginx
from tests.support.serving import Site

QUERY_MAX_CHARS = limits.text_max_chars - len("/raft/?")
# nginx's default buffer of 4 kB is too small for a redirect at 1,700, and for a page at 3,300.
LENGTHS = (1_700, 3_300, QUERY_MAX_CHARS)
SOAK = [pytest.param(n, marks=pytest.mark.long_soak) for n in range(200, QUERY_MAX_CHARS, 200)]


@pytest.fixture
def front(site: Site) -> Iterator[str]:
    with nginx(site.port, site.port) as url:
        yield url


def query_of(length: int, seed: int = 1) -> str:
    """A short run of Raft with as many interventions as fit into so many characters."""
    delays = (f"&do=delay:s1~s2.AppendEntries.{10_000 + n}:100000" for n in range(250))
    return f"n=3&until=5&seed={seed}{''.join(delays)}"[: length + 1].rpartition("&")[0]


def final_address(url: str, accept: str = "*/*") -> str:
    """Follows redirects. Raises HTTPError unless they end with a success."""
    with urlopen(Request(url, headers={"Accept": accept}), timeout=30) as answer:
        answer.read()
        return answer.url


@pytest.mark.parametrize("length", [*LENGTHS, *SOAK])
def test_stage_embed_picture_and_redirects_open(front: str, length: int):
    plain = query_of(length)
    for query in (plain, quote(plain, safe="&=").replace("~", "%7E")):
        for path in ("raft/", "embed/raft/", "raft/run.svg"):
            assert final_address(f"{front}{path}?{query}") == f"{front}{path}?{query}"
        for path in ("raft", "Raft/"):
            assert final_address(f"{front}{path}?{query}") == f"{front}raft/?{query}"


@pytest.mark.parametrize("length", [*LENGTHS, *SOAK])
def test_a_short_link_with_a_comparison_opens(front: str, length: int):
    run = f"raft/?{query_of(length)}"
    link = f"/{run}#vs={query_of(length, seed=2).replace('&', '%26')}"
    link = link_text.escape_markup(link)
    with urlopen(Request(f"{front}s/", link.encode(), {"Origin": front.rstrip("/")})) as answer:
        path = json.load(answer)["path"]
    assert final_address(front + path[1:]).startswith(f"{front}{parse(run).text}#vs=")
    in_a_browser = final_address(front + path[1:], "text/html")
    assert in_a_browser.startswith(f"{front}{parse(run).text}%23vs=")


def test_a_link_with_escapes_of_16_kb_is_redirected(front: str):
    plain = query_of(QUERY_MAX_CHARS)
    escaped = "".join(f"%{byte:02X}" for byte in b"delay:s1~s2.AppendEntries")
    query = plain.replace("delay:s1~s2.AppendEntries", escaped, 158)
    assert len(query) > 16_000
    assert final_address(f"{front}raft?{query}") == f"{front}raft/?{query}"


def test_the_longest_run_opens_with_every_character_escaped(front: str):
    query = "".join(f"%{byte:02X}" for byte in query_of(QUERY_MAX_CHARS).encode())
    for path in ("raft/", "embed/raft/", "raft/run.svg"):
        assert final_address(f"{front}{path}?{query}")


def posted(url: str, size: int) -> tuple[int, bytes]:
    origin = "/".join(url.split("/")[:3])
    try:
        answer = urlopen(Request(url, b"x" * size, {"Origin": origin}), timeout=30)
    except HTTPError as refusal:
        answer = refusal
    with answer:
        return answer.status, answer.read()


def test_nginx_leaves_the_answer_to_the_largest_body_to_the_worker(front: str, site: Site):
    paths = ["s/", "learn/read", "learn/solve", "history/check", "raft/storyboard.svg"]
    paths += ["room/ABCD/lesson", "room/ABCD/steps", "room/results/list", "poll/send?c=a"]
    for path in paths:
        assert posted(front + path, BODY_MAX_BYTES) == posted(site.url + path, BODY_MAX_BYTES), path
