"""Parley installed outside the checkout: from a wheel, and from a Git repository."""

import asyncio
import json
import re
import tarfile
import urllib.request
import zipfile
from collections.abc import Iterator
from pathlib import Path

import pytest
from packaging.requirements import Requirement
from websockets.frames import Frame, Opcode
from websockets.sync.client import ClientConnection, connect

import protocols
from scripts.local_servers import wait_for
from tests.support.installed import PROJECT, Installation, build, run
from tests.support.reference_client import whole, wire_events
from tests.support.rooms.room_client import new_room
from tests.support.saved_data import data_of
from tests.support.serving import ROOT, once
from tests.support.socket_client import LARGE, Page

# One process for all of them: each would install anew.
pytestmark = pytest.mark.xdist_group("install")


def asked_for(name: str) -> set[Requirement]:
    """The packages that a requirements file names."""
    lines = (ROOT / name).read_text("utf-8").splitlines()
    return {Requirement(one.partition(" #")[0]) for one in lines if one and one[0] not in "#-"}


def test_what_is_installed_is_what_the_requirements_files_name():
    extras = PROJECT["optional-dependencies"]
    assert set(map(Requirement, PROJECT["dependencies"])) == asked_for("requirements.in")
    assert set(map(Requirement, extras["cluster"])) == asked_for("requirements-cluster.in")


@pytest.fixture(scope="module")
def built(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder with the wheel and the sdist."""
    return once(tmp_path_factory.mktemp("install") / "dist", build)


@pytest.fixture(scope="module")
def installed(built: Path, tmp_path_factory: pytest.TempPathFactory) -> Installation:
    folder = tmp_path_factory.mktemp("wheel")
    return Installation(folder, next(built.glob("*.whl")), PROJECT["dependencies"])


@pytest.fixture(scope="module")
def server(installed: Installation) -> Iterator[str]:
    with installed.serving() as url:
        yield url


def read(url: str) -> str:
    with urllib.request.urlopen(url, timeout=30) as answer:
        return answer.read().decode()


def test_the_command_runs(installed: Installation):
    assert installed.parley("--version") == f"Parley {protocols.__version__}\n"
    assert installed.parley("run", "raft", "--format", "url").startswith("/raft/?n=")
    drawn = installed.parley("run", "two-generals")
    assert "To run it again: parley run 'two-generals/?" in drawn


def test_the_command_exports_web_pages_and_writes_nothing_else(installed: Installation):
    before = set(installed.home.rglob("*"))
    forms = {"run": [], "embed": ["--embed"], "python": ["--changes"]}
    for name, options in forms.items():
        said = installed.parley("export", "bully", "--output", f"{name}.html", *options)
        assert said.startswith(f"Wrote {name}.html (")
        data = data_of((installed.home / f"{name}.html").read_text("utf-8"))
        assert (data["description"]["slug"], data["python"]) == ("bully", name == "python")
    assert {one.stem for one in set(installed.home.rglob("*")) - before} == set(forms)


@pytest.mark.real_server
def test_the_server_has_its_pages_scripts_and_styles(server: str):
    assert f"This is Parley {protocols.__version__}." in read(server)
    page = read(f"{server}raft/")
    script = re.search(r'src="/(static/bundles/pages-stage\.[0-9a-f]{12}\.js)"', page)
    style = re.search(r'href="/(static/bundles/stage\.[0-9a-f]{12}\.css)"', page)
    assert script
    assert style
    chunks = re.findall(r'rel="modulepreload" href="/([^"]+)"', page)
    assert "WebSocket" in "".join(read(server + name) for name in (script[1], *chunks))
    assert "@layer" in read(server + style[1])


@pytest.mark.real_server
def test_the_server_searches(server: str):
    asked = {"scenario": "two-generals/?r=1", "faults": {}}
    with connect(server.replace("http", "ws", 1) + "ws/lab/", origin=server[:-1]) as page:
        page.send(json.dumps({"id": "a1", "find": asked}))
        frames = (json.loads(text) for text in page)
        found = next(one for one in frames if "refusal" in one or "finding" in one.get("line", {}))
    assert found["line"]["finding"]["verdict"] == "none"


@pytest.mark.real_server
def test_data_are_kept_in_the_users_folder(server: str, installed: Installation):
    data = installed.home / ".local" / "share" / "parley"
    names = {path.name for path in data.iterdir()}
    assert {"parley.sqlite3", "secret-key", "static"} <= names
    assert not any(installed.packages.rglob("*.sqlite3*"))


@pytest.mark.real_server
def test_the_guide_for_authors_is_served(server: str):
    with urllib.request.urlopen(f"{server}write/", timeout=30) as answer:
        assert b'id="tutorial"' in answer.read()


@pytest.mark.real_server
def test_the_command_deletes_a_short_link(server: str, installed: Installation):
    with urllib.request.urlopen(f"{server}s/", b"/raft/", timeout=30) as answer:
        path = json.load(answer)["path"]
    assert installed.parley("delete-short-link", path).startswith(f"Deleted {path}, ")


def test_a_git_repository_can_be_installed(tmp_path: Path):
    run("git", "clone", "--quiet", ROOT, "clone", cwd=tmp_path)
    source = f"git+file://{tmp_path}/clone"
    installed = Installation(tmp_path / "git", source, PROJECT["dependencies"])
    assert installed.parley("--version") == f"Parley {protocols.__version__}\n"
    assert installed.parley("run", "raft", "--format", "url").startswith("/raft/?n=")
    assert (installed.packages / "playground" / "templates" / "stage.html").exists()
    assert (installed.packages / "playground" / "static" / "bundles" / "index.json").exists()


def test_the_sdist_holds_all_that_a_wheel_is_built_from(built: Path):
    with zipfile.ZipFile(next(built.glob("*.whl"))) as wheel:
        packed = {name for name in wheel.namelist() if ".dist-info/" not in name}
    with tarfile.open(next(built.glob("*.tar.gz"))) as sdist:
        sources = {name.partition("/")[2] for name in sdist.getnames()}
    mapped = {re.sub(r"^playground/(?=docs/|static/|templates/)", "", name) for name in packed}
    assert {"pyproject.toml", "README.md", "LICENSE"} < sources
    assert mapped - sources == set()


class PingRecorder(ClientConnection):
    pinged = False

    def process_event(self, event: object) -> None:
        self.pinged |= isinstance(event, Frame) and event.opcode is Opcode.PING
        super().process_event(event)


@pytest.mark.soak
@pytest.mark.parametrize("versions", ["lowest", "newest"])
def test_allowed_versions_serve_websockets(versions: str, built: Path, tmp_path: Path):
    needs = PROJECT["dependencies"]
    if versions == "lowest":
        needs = [one.replace(">=", "==") for one in needs]
    installed = Installation(tmp_path, next(built.glob("*.whl")), needs, download=True)
    with installed.serving() as url:
        sockets = url.replace("http", "ws", 1) + "ws/"
        with connect(sockets) as connection:
            page = Page(connection)
            page.say(id="c1", open={"scenario": LARGE})
            assert page.whole_run() == wire_events(whole(LARGE))
        # Only in a room does the server count unread bytes and send pings of its own.
        room = asyncio.run(new_room(url))
        with connect(f"{sockets}room/", create_connection=PingRecorder) as connection:
            Page(connection).say(id="c1", join={"code": room["code"]})
            wait_for(lambda: connection.pinged, "a ping")
