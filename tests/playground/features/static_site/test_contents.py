"""What a published folder contains, read without a browser."""

import gzip
import json
import re
import shutil
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import urljoin, urlsplit

import pytest

from protocols import Run, catalogue, describe, parse
from tests.support.published import OWN_FILES, copy_of_parley, page_data, run_publish, stage_pages
from tests.support.serving import ROOT
from tests.support.variants import in_long_soak

BASE = "http://host.test/any/path/"
SIZE_MAX_BYTES = 60_000_000
TOURS = "protocols/teaching/lessons/tours"


class Addresses(HTMLParser):
    """Every attribute that is an address by its name, or that begins like a path."""

    def __init__(self, html: str) -> None:
        super().__init__()
        self.found: set[str] = set()
        self.feed(html)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        for name, value in attrs:
            is_path = re.match(r"\.{0,2}/\w|\.\./", value or "") and name != "data-root"
            if value and (name in ("href", "src", "action") or is_path):
                self.found.add(value)


def files_of(folder: Path) -> dict[str, bytes]:
    files = (one for one in folder.rglob("*") if one.is_file())
    return {one.relative_to(folder).as_posix(): one.read_bytes() for one in files}


@pytest.fixture(scope="module")
def files(published: Path) -> dict[str, bytes]:
    return files_of(published)


def test_every_address_in_every_page_and_script_is_a_file_of_the_folder(
    files: dict[str, bytes], unpublished: frozenset[str]
):
    missing, used = {}, set()
    for path, content in files.items():
        if path.endswith(".html"):
            assert b'="//' not in content, f"{path} has an address that names a host"
            addresses = Addresses(content.decode()).found
            addresses |= {
                BASE + one[1:] for one in page_data(content).get("recordings", {}).values()
            }
        elif "/bundles/" in path:
            addresses = set(re.findall(r'(?:from|import)\(?"([^"]+\.js)"', content.decode()))
        else:
            continue
        for address in (urlsplit(urljoin(BASE + path, one)) for one in addresses):
            if address.netloc == "host.test":
                file = re.sub("/$", "/index.html", address.path).removeprefix("/any/path/")
                used.add(file)
                missing |= {} if file in files else {file: path}
    assert not {file: missing[file] for file in missing.keys() - stage_pages(unpublished)}
    assert not {one for one in files if "/bundles/" in one or "/vendor/" in one} - used


@pytest.mark.slow
def test_a_stage_has_the_runs_that_it_offers_with_the_servers_digests(
    files: dict[str, bytes], unpublished: frozenset[str]
):
    for about in (describe(slug) for slug in catalogue() if slug not in unpublished):
        paths = page_data(files[f"{about['slug']}/index.html"])["recordings"]
        assert paths == page_data(files[f"embed/{about['slug']}/index.html"])["recordings"]
        texts = [
            *(one["query"] for one in about["presets"]),
            *(one["action"]["query"] for one in about["presets"] if one["action"]),
            *(one["link"].partition("#")[0] for one in about["challenges"]),
            about["free_play"],
        ]
        for text in texts:
            path = paths[re.sub(r"(?<=&live=1)&until=\d+", "", text)]
            ends = json.loads(gzip.decompress(files[path[1:]]))["ends"]
            if "&live=1" in text:
                assert parse(text).until in [one["until"] for one in ends], text
        assert ends[0]["digest"] == Run(parse(about["free_play"])).finish().digest()
        assert ends[-1]["until"] >= 240 or ends[-1]["report"]["end"]["reason"] != "horizon"


@pytest.mark.usefixtures("scale")  # the long soak has the whole folder
def test_it_is_small_and_has_nothing_of_the_server_or_of_this_machine(files: dict[str, bytes]):
    assert sum(map(len, files.values())) < SIZE_MAX_BYTES
    assert ".nojekyll" in files
    unwanted = re.compile(r"htmx|frame\.html|^(join|privacy|room)/")
    assert not [path for path in files if unwanted.search(path)]
    for path, content in files.items():
        plain = gzip.decompress(content) if path.startswith("static/runs/") else content
        assert str(ROOT).encode() not in plain, path
        assert b"site-packages/p" not in plain, path


def test_the_pages_of_a_protocol_share_its_description(files: dict[str, bytes]):
    pages = [files[f"{one}/index.html"].decode() for one in ("raft", "embed/raft", "raft/edit")]
    (path,) = {re.search(r"static/descriptions/\w+\.js", page)[0] for page in pages}
    assert describe("raft")["free_play"].partition("&")[0].encode() in files[path]


def test_the_front_page_links_to_the_licences(files: dict[str, bytes]):
    assert b'href="./licences.txt"' in files["index.html"]
    vendored = (ROOT / "static/vendor" / one for one in ("pyodide", "codemirror", "fflate"))
    for folder in (ROOT, *vendored):
        assert (folder / "LICENSE").read_text("utf-8").strip() in files["licences.txt"].decode()


@pytest.mark.soak
@pytest.mark.parametrize(
    ("name", "text", "status", "said"),
    [
        ("wrong.py", "import protocols\n1 +\n", 4, "wrong.py, line 2"),
        ("learn.py", (OWN_FILES / "tally.py").read_text("utf-8"), 2, "one of Parley's pages"),
    ],
    ids=["mistake", "name"],
)
def test_a_protocol_that_cannot_be_published_gets_a_sentence(tmp_path, name, text, status, said):
    (tmp_path / name).write_text(text, "utf-8")
    done = run_publish(tmp_path / "site", tmp_path / name)
    assert (done.returncode, done.stderr.count("\n")) == (status, 1)
    assert said in done.stderr
    assert not (tmp_path / "site").exists()


@pytest.mark.soak
def test_the_same_files_give_the_same_bytes_in_any_place_and_environment(
    files: dict[str, bytes], tmp_path: Path, monkeypatch: pytest.MonkeyPatch, scale: int
):
    own = shutil.copytree(OWN_FILES, tmp_path / "own")
    monkeypatch.setenv("PARLEY_DEBUG", "1")
    monkeypatch.setenv("PARLEY_BASE_URL", "https://parley.example")
    monkeypatch.setenv("DATABASE_URL", "not a database")
    sources = (*sorted(own.glob("*.md")), *own.glob("*.py"))
    done = run_publish(tmp_path / "site", *sources, whole=scale > 1)
    assert done.returncode == 0, done.stderr
    again = files_of(tmp_path / "site")
    assert [path for path in files | again if files.get(path) != again.get(path)] == []


@pytest.mark.soak
@pytest.mark.parametrize(
    "changes",
    [
        {"own/Week 1.md": ("\n", ", new\n"), f"{TOURS}/paxos.md": ("\n", ", new\n")},
        *in_long_soak(
            {
                "own/tally.py": ('"""', '"""New: '),
                "templates/stage.html": ("<div", "<div data-new"),
            },
            {"protocols/library/two_generals/__init__.py": ('"""', '"""New: ')},
        ),
    ],
    ids=["tours", "own protocol and template", "library"],
)
def test_an_updated_folder_equals_a_new_one(
    published: Path, tmp_path: Path, changes: dict, scale: int
):
    root = copy_of_parley(tmp_path)
    shutil.copytree(OWN_FILES, root / "own")
    shutil.copytree(published, root / "updated")
    for path, (old, new) in changes.items():
        text = (root / path).read_text("utf-8")
        assert old in text
        (root / path).write_text(text.replace(old, new, 1), "utf-8")
    for folder in ("updated", "new"):  # without the second lesson
        done = run_publish(folder, "own/Week 1.md", "own/tally.py", cwd=root, whole=scale > 1)
        assert done.returncode == 0, done.stderr
    updated, new = files_of(root / "updated"), files_of(root / "new")
    assert [path for path in updated | new if updated.get(path) != new.get(path)] == []
