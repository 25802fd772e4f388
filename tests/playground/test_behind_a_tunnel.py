"""A real server behind a proxy that ends TLS: with `--public`, and with wrong settings."""

import json
import re
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path
from urllib.request import urlopen

import pytest
from websockets.sync.client import connect

from playground.features.short_links.views import REQUESTS_PER_HOUR
from playground.infrastructure.transport.close_codes import CloseCode
from tests.support.forked_site import ForkedSite
from tests.support.serving import ROOT, Site, environment
from tests.support.short_link_client import request, shorten
from tests.support.tunnel import KEEPS_HOST, USUAL, Tunnel, free_port

pytestmark = pytest.mark.slow

NAME = "quiet-lake.tunnel.test"
RUN = "/bully/?n=3"
POLL = "/poll/?c=0123456789abcdef&action=open"
KINDS = {
    "usual": USUAL,
    "tells nothing": KEEPS_HOST,
    "rewrites the host": {"X-Forwarded-Proto": "https"},
    "rewrites the host and tells nothing": {},
    "tells the scheme of its last hop": USUAL | {"X-Forwarded-Proto": "http"},
}


@pytest.fixture(scope="module")
def tunnel() -> Tunnel:
    return Tunnel(free_port(), NAME)


@pytest.fixture(scope="module")
def public(tunnel: Tunnel, statics: Path, tmp_path_factory) -> Iterator[Site]:
    log = tmp_path_factory.mktemp("public") / "log"
    site = ForkedSite(statics, log, PARLEY_PUBLIC=tunnel.origin)
    yield site
    site.stop()
    assert not site.complaints()


@pytest.fixture
def start(statics: Path, tmp_path: Path) -> Iterator[Callable[..., Site]]:
    with ExitStack() as stack:

        def started(**settings: str) -> Site:
            site = ForkedSite(statics, tmp_path / "log", **settings)
            stack.callback(site.stop)
            return site

        yield started


def works(tunnel: Tunnel) -> None:
    page = tunnel.request(RUN)
    assert page.status == 200
    assert f'property="og:image" content="{tunnel.origin}/' in page.text
    assert json.loads(tunnel.request(POLL, "").text)["closed"] is None
    short = json.loads(tunnel.request("/s/", RUN).text)["path"]
    assert tunnel.request(short).headers["Location"].startswith(RUN)
    connection = tunnel.connection()
    connection.connect()
    url = f"ws://{NAME}:{tunnel.port}/ws/room/"  # the given socket has TLS already
    with connect(url, sock=connection.sock, origin=tunnel.origin) as socket:
        socket.send(json.dumps({"id": "a", "create": RUN[1:]}))
        code = json.loads(socket.recv(timeout=30))["created"]["code"]
    assert f"QR code of {tunnel.origin}/j/{code}" in tunnel.request(f"/room/{code}/host").text


def advice(site: Site) -> list[str]:
    return re.findall(r"WARNING parley\.advice: (.*)", site.log.read_text())


@pytest.mark.parametrize("kind", KINDS)
def test_public_works_with_every_kind_of_tunnel(kind, public: Site, tunnel: Tunnel, tmp_path: Path):
    with tunnel.to(public.port, tmp_path / "nginx", KINDS[kind]):
        works(tunnel)
        assert "Strict-Transport-Security" not in tunnel.request(RUN).headers
        assert tunnel.request(POLL, "", Origin="https://other.tunnel.test").status == 403
        assert tunnel.request("/metrics").status == 404


def test_a_tunnel_may_rewrite_the_origin_to_the_servers_own(public: Site, tunnel, tmp_path: Path):
    with tunnel.to(public.port, tmp_path / "nginx", USUAL):
        for name in ("localhost", "127.0.0.1"):
            opened = tunnel.request(POLL, "", Origin=f"http://{name}:{public.port}")
            assert opened.status == 200 and json.loads(opened.text)["closed"] is None
        assert tunnel.request(POLL, "", Origin=f"http://localhost:{public.port + 1}").status == 403


def test_the_local_address_keeps_working(public: Site, tunnel: Tunnel):
    assert f'name="parley-origin" content="{tunnel.origin}"' in request(public, RUN).text
    assert request(public, POLL, "").status == 200
    assert shorten(public, RUN)


def test_a_visitor_cannot_claim_an_address(start, tunnel: Tunnel, tmp_path: Path):
    site = start(PARLEY_PUBLIC=tunnel.origin)
    claims = ({"X-Forwarded-For": f"192.0.2.{one}"} for one in range(2 * REQUESTS_PER_HOUR))
    with tunnel.to(site.port, tmp_path / "nginx", KEEPS_HOST):
        assert any(tunnel.request("/s/", "", **claim).status == 429 for claim in claims)


@pytest.mark.soak
def test_visitors_do_not_share_the_limits_of_a_named_proxy(start, tunnel: Tunnel):
    public = start(PARLEY_PUBLIC=tunnel.origin, PARLEY_PROXY="127.0.0.1")

    def status(visitor: str) -> int:
        return request(public, "/s/", "", **{"X-Forwarded-For": visitor}).status

    assert any(status("192.0.2.1") == 429 for _ in range(2 * REQUESTS_PER_HOUR))
    assert status("192.0.2.2") == 400


def test_without_a_setting_the_page_and_the_log_name_one(start, tunnel: Tunnel, tmp_path: Path):
    site = start()
    with tunnel.to(site.port, tmp_path / "keeps"):
        for path in (RUN, "/"):
            page = tunnel.request(path)
            assert page.status == 400
            assert "parley serve --public ADDRESS" in page.text
        assert [tunnel.request(path).status for path in ("/healthz", "/readyz")] == [200, 200]
    assert ["--public" in line for line in advice(site)] == [True]


def test_a_refused_page_is_told_why(start, tunnel: Tunnel, tmp_path: Path):
    site = start(PARLEY_HOSTS=NAME)
    for number, headers in enumerate((USUAL, {})):
        with tunnel.to(site.port, tmp_path / str(number), headers):
            assert tunnel.request(RUN).status == 200
            assert json.loads(tunnel.request(POLL, "").text)["closed"] == CloseCode.ADDRESS
    assert ["PARLEY_PROXY" in line for line in advice(site)] == [True]


@pytest.mark.soak
@pytest.mark.parametrize(
    ("proxy", "kinds"),
    [
        ("", ["usual", "tells nothing"]),
        ("127.0.0.1", ["tells nothing", "tells the scheme of its last hop"]),
    ],
)
def test_there_is_no_endless_redirect(proxy, kinds, start, tunnel: Tunnel, tmp_path: Path):
    site = start(PARLEY_BASE_URL=tunnel.origin, PARLEY_PROXY=proxy)
    for number, kind in enumerate(kinds):
        with tunnel.to(site.port, tmp_path / str(number), KINDS[kind]):
            page = tunnel.request(RUN)
            assert page.status == 400
            assert "Set PARLEY_PROXY" in page.text
            assert tunnel.request(re.findall(r'href="(\S+\.css)"', page.text)[0]).status == 200
    assert ["PARLEY_PROXY" in line for line in advice(site)] == [True]
    over_http = request(site, RUN, Host=NAME)
    assert (over_http.status, over_http.headers["Location"]) == (301, f"https://{NAME}{RUN}")
    local = request(site, RUN, **{"Sec-Fetch-Dest": "document"})
    assert local.status == 400
    assert f"Its address is {tunnel.origin}/" in local.text


@pytest.mark.soak
@pytest.mark.parametrize("variable", ["PARLEY_BASE_URL", "PARLEY_HOSTS"])
def test_the_variables_work_with_parley_proxy(variable, start, tunnel: Tunnel, tmp_path: Path):
    value = tunnel.origin if variable == "PARLEY_BASE_URL" else ".tunnel.test"
    site = start(PARLEY_PROXY="127.0.0.1", **{variable: value})
    with tunnel.to(site.port, tmp_path / "nginx"):
        works(tunnel)
    assert advice(site) == []


@pytest.mark.soak
def test_the_command_serves_a_file_in_public(statics: Path, tunnel: Tunnel, tmp_path: Path):
    file = tmp_path / "mine.py"
    file.write_text("import no_such_module\n")
    # As `parley`, but with the static files that the tests have collected already.
    parley = (
        "from playground import __main__; from playground.cli import serve_command as s; "
        "s.prepare = s.create_tables; "
    )
    options = ["--no-browser", "--port", str(free_port()), "--public"]
    pasted = f"{NAME.upper()}:{tunnel.port}/"
    with subprocess.Popen(
        [sys.executable, "-c", f"{parley}__main__.main()", file, *options, pasted],
        cwd=ROOT,
        env=environment(statics, DATABASE_URL=f"sqlite:///{tmp_path}/rooms.sqlite3"),
        stdout=subprocess.PIPE,
        text=True,
    ) as server:
        try:
            home = next(line for line in server.stdout if line.startswith("Parley:")).split()[1]
            local = home.removesuffix("mine/")
            told = f"Others open {tunnel.origin}/mine/ if your tunnel or proxy leads to {local}\n"
            assert server.stdout.readline() == told
            urlopen(local, timeout=30).close()
            with tunnel.to(int(local.split(":")[2][:-1]), tmp_path / "nginx"):
                state = tunnel.request("/watched-file/state").text
            assert "mine.py" in state
            assert str(tmp_path) not in state
        finally:
            server.kill()
