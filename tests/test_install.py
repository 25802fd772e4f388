"""Parley installed outside the checkout: from a wheel, and from a Git repository."""

import asyncio
import gzip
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
from scripts.local_servers import program, wait_for
from tests.support.installed import PROJECT, Installation, InstalledParley, build, run, wheel
from tests.support.reference_client import whole, wire_events
from tests.support.rooms.room_client import new_room
from tests.support.saved_data import data_of
from tests.support.serving import ROOT
from tests.support.socket_client import LARGE, SMALL, Page

pytestmark = pytest.mark.slow


def asked_for(name: str) -> set[Requirement]:
    """The packages that a requirements file names."""
    lines = (ROOT / name).read_text("utf-8").splitlines()
    return {Requirement(one.partition(" #")[0]) for one in lines if one and one[0] not in "#-"}


def test_what_is_installed_is_what_the_requirements_files_name():
    extras = PROJECT["optional-dependencies"]
    assert set(map(Requirement, PROJECT["dependencies"])) == asked_for("requirements.in")
    assert set(map(Requirement, extras["cluster"])) == asked_for("requirements-cluster.in")


@pytest.fixture(scope="module")
def server(installed: InstalledParley) -> Iterator[str]:
    with installed.serving() as url:
        yield url


def read(url: str) -> str:
    with urllib.request.urlopen(url, timeout=30) as answer:
        return answer.read().decode()


def test_the_command_runs(installed: InstalledParley):
    assert installed.parley("--version") == f"Parley {protocols.__version__}\n"
    assert installed.parley("run", "raft", "--format", "url").startswith("/raft/?n=")
    drawn = installed.parley("run", "two-generals")
    assert "To run it again: parley run 'two-generals/?" in drawn


@pytest.mark.soak
def test_the_command_exports_web_pages_and_writes_nothing_else(installed, tmp_path):
    # In the shared home, the server of other tests creates files while it runs.
    installed = InstalledParley(installed.folder, tmp_path)
    forms = {"run": [], "embed": ["--embed"], "python": ["--changes"]}
    for name, options in forms.items():
        said = installed.parley("export", "bully", "--output", f"{name}.html", *options)
        assert said.startswith(f"Wrote {name}.html (")
        data = data_of((installed.home / f"{name}.html").read_text("utf-8"))
        assert (data["description"]["slug"], data["python"]) == ("bully", name == "python")
    assert {one.stem for one in installed.home.rglob("*")} == set(forms)


def page_with_files(url: str, path: str) -> str:
    """The page, followed by the scripts and style sheets that it names."""
    page = read(url + path)
    names = set(re.findall(r'"/(static/bundles/[\w-]+\.[0-9a-f]{12}\.(?:js|css))"', page))
    assert {Path(name).suffix for name in names} == {".js", ".css"}
    return page + "".join(read(url + name) for name in sorted(names))


def assert_serves_stage_editor_and_tour(url: str) -> None:
    assert f"<span>Parley {protocols.__version__}</span>" in read(url)
    stage = page_with_files(url, "raft/")
    assert all(text in stage for text in ("bundles/pages-stage.", "WebSocket", "@layer"))
    with connect(url.replace("http", "ws", 1) + "ws/") as connection:
        page = Page(connection)
        page.say(id="c1", open={"scenario": SMALL})
        assert page.whole_run() == wire_events(whole(SMALL))

    assert "library/bully/rules.py" in page_with_files(url, "bully/edit/")
    manifest = re.search(r'id="manifest".*?>(.*?)</script>', read(f"{url}sandbox/frame.html"))
    for key, address in json.loads(manifest[1])["addresses"].items():  # Python and protocols/
        with urllib.request.urlopen(url + address[1:], timeout=30) as answer:
            content = answer.read()
        assert content
        if key in ("archive", "library"):  # the compiled modules are installed too
            assert re.search(rb"/(scanner|__init__\.cpython-\d+)\.pyc", gzip.decompress(content))

    assert "bundles/pages-tour." in page_with_files(url, "learn/two-generals/1")


@pytest.mark.slow
def test_a_wheel_serves_the_stage_the_editor_and_a_tour(server: str):
    assert_serves_stage_editor_and_tour(server)


@pytest.mark.slow
def test_the_server_searches(server: str):
    assert_searches(server)


def assert_searches(server: str) -> None:
    asked = {"scenario": "two-generals/?r=1", "faults": {}}
    with connect(server.replace("http", "ws", 1) + "ws/lab/", origin=server[:-1]) as page:
        page.send(json.dumps({"id": "a1", "find": asked}))
        frames = (json.loads(text) for text in page)
        found = next(one for one in frames if "refusal" in one or "finding" in one.get("line", {}))
    assert found["line"]["finding"]["verdict"] == "none"


@pytest.mark.slow
def test_data_are_kept_in_the_users_folder(server: str, installed: InstalledParley):
    data = installed.home / ".local" / "share" / "parley"
    names = {path.name for path in data.iterdir()}
    assert {"parley.sqlite3", "secret-key", "static"} <= names
    assert not any(installed.packages.rglob("*.sqlite3*"))


@pytest.mark.slow
def test_the_guide_for_authors_is_served(server: str):
    with urllib.request.urlopen(f"{server}write/", timeout=30) as answer:
        assert b'id="tutorial"' in answer.read()


@pytest.mark.soak
def test_the_command_deletes_a_short_link(server: str, installed: InstalledParley):
    with urllib.request.urlopen(f"{server}s/", b"/raft/", timeout=30) as answer:
        path = json.load(answer)["path"]
    assert installed.parley("delete-short-link", path).startswith(f"Deleted {path}, ")


@pytest.mark.slow
def test_the_command_backs_up_the_database(server: str, installed: InstalledParley, tmp_path: Path):
    url = f"sqlite:///{installed.home}/.local/share/parley/parley.sqlite3"
    said = run(installed.folder / "bin/parley", "backup", "file", cwd=tmp_path, DATABASE_URL=url)
    assert said.startswith("Wrote ")


@pytest.mark.soak
def test_a_git_installation_serves_the_stage_the_editor_and_a_tour(statics: Path, tmp_path: Path):
    run(program("git"), "clone", "--quiet", ROOT, "clone", cwd=tmp_path)
    source = f"git+file://{tmp_path}/clone"
    installed = Installation(tmp_path / "git", source, PROJECT["dependencies"])
    assert installed.parley("--version") == f"Parley {protocols.__version__}\n"
    assert installed.parley("run", "raft", "--format", "url").startswith("/raft/?n=")
    installed.reuse_compressed_files(statics)
    with installed.serving() as url:
        assert_serves_stage_editor_and_tour(url)


@pytest.mark.soak
def test_the_sdist_holds_all_that_a_wheel_is_built_from(builds: Path, tmp_path: Path):
    with zipfile.ZipFile(wheel(builds)) as archive:
        packed = {name for name in archive.namelist() if ".dist-info/" not in name}
    build(tmp_path, "sdist")
    with tarfile.open(next(tmp_path.glob("*.tar.gz"))) as sdist:
        sources = {name.partition("/")[2] for name in sdist.getnames()}
    mapped = {
        re.sub(r"^playground/(?=deploy/|docs/|static/|templates/)", "", name) for name in packed
    }
    assert {"pyproject.toml", "README.md", "LICENSE"} < sources
    assert mapped - sources == set()


class PingRecorder(ClientConnection):
    pinged = False

    def process_event(self, event: object) -> None:
        self.pinged |= isinstance(event, Frame) and event.opcode is Opcode.PING
        super().process_event(event)


@pytest.mark.soak
@pytest.mark.parametrize("versions", ["lowest", "newest"])
def test_allowed_versions_serve_websockets(versions: str, builds: Path, tmp_path: Path):
    needs = PROJECT["dependencies"]
    if versions == "lowest":
        needs = [one.replace(">=", "==") for one in needs]
    installed = Installation(tmp_path, wheel(builds), needs, download=True)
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
