"""The pages of the documentation: their links lead somewhere, and their examples run."""

from __future__ import annotations

import datetime as dt
import doctest
import os
import re
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

import protocols
from playground.__main__ import main, parser
from playground.features.static_site import command as publishing
from protocols.exercises import Exercise
from protocols.kernel.scenario.intervention_grammar import GRAMMAR
from tests.support.serving import ROOT

PAGES = sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/*.md"), ROOT / "benchmarks" / "README.md"])
NAMES = [page.relative_to(ROOT).as_posix() for page in PAGES]
TITLE = re.compile(r"^#+ (.+)$", re.MULTILINE)
LINK = re.compile(r'\]\(([^)\s]+)(?: "[^"]*")?\)')
CODE_SPAN = re.compile(r"`[^`\n]+`")  # Markdown makes no link of what it contains


def blocks(page: str, language: str) -> list[str]:
    """The code blocks of a page in that language."""
    text = (ROOT / page).read_text("utf-8")
    return re.findall(rf"^```{language}(?: [^\n]*)?\n(.*?)^```$", text, re.MULTILINE | re.DOTALL)


def prose(page: Path) -> str:
    """The page without its code blocks."""
    return re.sub(r"^```.*?^```$", "", page.read_text("utf-8"), flags=re.MULTILINE | re.DOTALL)


def anchors(page: Path) -> set[str]:
    """The anchors that GitHub gives the headings."""
    titles = (re.sub(r"[^\w\s-]", "", title.lower()) for title in TITLE.findall(prose(page)))
    return {re.sub(r"\s", "-", title) for title in titles}


def broken_links(page: Path) -> list[str]:
    """The links to files, pages and headings that are not there."""
    broken = []
    for link in LINK.findall(CODE_SPAN.sub("", prose(page))):
        place, _, anchor = link.partition("#")
        target = (page.parent / place) if place else page
        if "://" in link:
            continue
        if not target.exists() or (anchor and anchor not in anchors(target)):
            broken.append(link)
    return broken


@pytest.mark.parametrize("page", PAGES, ids=NAMES)
def test_every_link_leads_somewhere(page: Path):
    assert broken_links(page) == []


def test_a_broken_link_is_found(tmp_path: Path):
    page = tmp_path / "page.md"
    page.write_text("# One `two`\n[a](#one-two) [b](#two) [c](none.md) [d](page.md#one-two)\n")
    assert broken_links(page) == ["#two", "none.md"]


def test_the_index_lists_every_page():
    index = ROOT / "docs" / "README.md"
    listed = {
        (index.parent / one.partition("#")[0]).resolve() for one in LINK.findall(prose(index))
    }
    assert listed | {index} == set(PAGES)


def sources(*patterns: str) -> str:
    return "\n".join(path.read_text("utf-8") for one in patterns for path in ROOT.glob(one))


@pytest.mark.slow
def test_the_pages_that_the_code_names_exist():
    code = sources("p*/**/*.py", "static/js/**/*.js", "deploy/*.*")
    named = set(re.findall(r"(?<!/)docs/[\w-]+\.md", code))
    assert named and named - set(NAMES) == set()


@pytest.mark.slow
def test_the_controls_in_italics_exist():
    code = sources("p*/**/*.py", "static/js/**/*.js", "templates/**/*.html")
    text = " ".join(CODE_SPAN.sub("", "\n".join(map(prose, PAGES))).split())
    paths = re.findall(r"(?<!\*)\*([A-Z][^*]+)\*(?!\*)", text)
    assert paths
    assert [name for path in paths for name in path.split(" → ") if name not in code] == []


# --- Adding a protocol to the library ----------------------------------------------------------

ADDING = "docs/adding-to-the-library.md"
EXAMPLE = ROOT / "docs" / "examples" / "stop_and_wait"
COPIED = ("docs", "protocols", "playground", "tests")


def step(start: str) -> list[str]:
    """The arguments of the step's command that begins so."""
    [line] = re.findall(
        rf"^\| \d\. .*`{start} (.*?)`", (ROOT / ADDING).read_text("utf-8"), re.MULTILINE
    )
    return shlex.split(line)


def copy_checkout(folder: Path) -> None:
    """With the compiled modules, which would take longer to make than the tests take to run."""
    for path in ROOT.iterdir():
        if path.name in COPIED:
            shutil.copytree(path, folder / path.name, ignore=shutil.ignore_patterns("*.pyc.*"))
        elif path.name != "var" and not path.name.startswith("."):
            (folder / path.name).symlink_to(path)


def contents(folder: Path) -> set[tuple[str, bytes]]:
    paths = (path for name in COPIED for path in (folder / name).rglob("*"))
    files = (path for path in paths if path.is_file() and "__pycache__" not in path.parts)
    return {(path.relative_to(folder).as_posix(), path.read_bytes()) for path in files}


@pytest.mark.soak
@pytest.mark.timeout(600)
def test_the_example_protocol_joins_the_library_by_the_steps_of_the_manual(tmp_path: Path):
    copy_checkout(tmp_path)
    shutil.copytree(*(tmp_path / path for path in step("cp -r")))
    before = contents(tmp_path)
    ran = subprocess.run(
        [sys.executable, "-m", "pytest", "-q", *step("./dev test")],
        cwd=tmp_path, env={**os.environ, "PYTHONPATH": str(tmp_path)},
        capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert ran.returncode == 0, ran.stdout + ran.stderr
    assert {name for name, _ in before ^ contents(tmp_path)} == {
        "tests/golden/captions/stop-and-wait.txt",
        "tests/golden/defaults/stop-and-wait.txt",
        "tests/golden/presets/stop-and-wait/lost-ack.txt",
        "tests/golden/presets/stop-and-wait/no-faults.txt",
    }


@pytest.fixture
def defined() -> Iterator[dict]:
    """What the page's code defines, while the example is loaded."""
    files = {f"stop_and_wait/{path.name}": path.read_text("utf-8") for path in EXAMPLE.glob("*.py")}
    protocols.use_source("stop_and_wait.py", files)
    names = {}
    exec("\n".join(blocks(ADDING, "python")), names)
    yield names
    protocols.forget_source()


def test_the_tests_of_the_manual_pass_on_the_example(defined: dict):
    tests = [value for name, value in defined.items() if name.startswith("test_")]
    assert tests
    for test in tests:
        test()


def test_the_challenge_of_the_manual_can_be_solved(defined: dict):
    [challenge] = defined["CHALLENGES"]
    start = protocols.parse(f"stop-and-wait/?{challenge.query}")
    assert protocols.wander(start, challenge.faults, properties=(challenge.goal,), walks=50).found


# --- Command line and Python -------------------------------------------------------------------

LINES = sorted(
    {
        line.partition("  #")[0].strip()
        for page in NAMES
        for block in blocks(page, "sh")
        for line in block.splitlines()
    }
)
SERVING = [line for line in LINES if line.startswith("parley serve")]
PUBLISHING = [line for line in LINES if line.startswith("parley publish")]
# tests/test_backups.py runs these with a database.
BACKUPS = [line for line in LINES if line.startswith(("parley backup", "parley restore"))]
OTHER_EXAMPLES = [
    line
    for line in LINES
    if line.startswith("parley ") and line not in SERVING + PUBLISHING + BACKUPS
]


@pytest.fixture
def words(line: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[list[str]]:
    """The arguments of an example, in a folder with the files that the manual's reader has."""
    monkeypatch.chdir(tmp_path)
    Path("week-1.md").write_text(blocks("docs/lessons.md", "markdown")[0], "utf-8")
    answer = "two-generals/?r=3&do=drop:a~b.Ack#goal=agreement&with=drop.1&locked"
    Path("answers.csv").write_text(f"{answer}\n")
    if "my_lock.py" in line:
        main(["new", "my_lock"])
        own = Path("my_lock.py")  # with the bug that its comment suggests
        own.write_text(re.sub(r"(# Try `(.+)` here.*\n +).+", r"\1\2", own.read_text()))
    yield shlex.split(line)[1:]
    protocols.forget_source()


@pytest.mark.slow
@pytest.mark.parametrize("line", OTHER_EXAMPLES)
def test_an_example_of_the_command_line_runs(words: list[str]):
    ran = subprocess.run(
        [Path(sys.executable).with_name("parley"), *words], capture_output=True, check=False
    )
    assert ran.returncode in {"find": (1,), "run": (0, 1)}.get(words[0], (0,)), ran.stderr
    assert b"Traceback" not in ran.stderr
    assert Path(words[-1]).read_bytes() if "--output" in words else ran.stdout


@pytest.mark.parametrize("line", SERVING)
def test_an_example_of_serving_is_accepted(words: list[str]):
    """Other tests start these servers, where no other machine can reach them."""
    assert parser().parse_intermixed_args(words).command == "serve"


@pytest.mark.slow
@pytest.mark.parametrize("line", PUBLISHING)
def test_an_example_of_publishing_is_accepted(words: list[str], monkeypatch: pytest.MonkeyPatch):
    """The pages take minutes, so only the fixture `published` writes them."""
    monkeypatch.setattr(publishing, "_site_files", lambda *_: {"index.html": b""})
    assert main(words) == 0
    assert Path("site/index.html").exists()


def test_the_manual_has_one_spelling_and_only_commands_that_dev_knows():
    text = "\n".join(page.read_text("utf-8") for page in PAGES if page.stem != "compatibility")
    assert "python -m protocols" not in text
    known = subprocess.check_output([ROOT / "dev", "help"], text=True)
    assert [one for one in re.findall(r"\./dev \w+", text) if f"{one} " not in known] == []


def test_the_task_of_an_exercise_can_be_declared():
    names = {"Fault": protocols.Fault}
    exec(blocks("docs/lessons.md", "python")[0], names)
    assert isinstance(names["EXERCISE"], Exercise)


@pytest.mark.parametrize("page", NAMES)
def test_the_answers_of_python_are_those_of_the_page(page: str):
    text = "\n".join(code for code in blocks(page, "python") if code.startswith(">>> "))
    test = doctest.DocTestParser().get_doctest(text, {}, page, page, 0)
    assert doctest.DocTestRunner(optionflags=doctest.ELLIPSIS).run(test).failed == 0


def test_the_worked_examples_of_causes_are_what_parley_prints(capsys):
    def printed(link: str) -> str:
        main(["run", link])
        return " ".join(capsys.readouterr().out.split())

    [line] = (one for one in blocks("docs/protocol-reference.md", "sh") if "do=copy:" in one)
    link = shlex.split(line)[-1]
    [quoted] = re.findall(r"prints “(.+?)”", prose(ROOT / "docs/protocol-reference.md"))
    assert quoted in printed(link)
    [panel] = blocks("docs/using-the-page.md", "text")
    without_copy = printed(re.sub(r"&do=copy:[^&]+", "", link))
    assert [one for one in re.findall(r"[^.]+\.", panel) if one.strip() not in without_copy] == []


def test_the_changelog_begins_with_the_version_and_its_date():
    version, date = re.findall(r"^## (\d\S*), (\S+)$", prose(ROOT / "CHANGELOG.md"), re.MULTILINE)[
        0
    ]
    assert version == protocols.__version__
    assert dt.date.fromisoformat(date)


def test_every_protocol_is_compared_with_a_source_or_said_not_to_be():
    text = prose(ROOT / "docs/how-protocols-are-checked.md").partition("## Sources")[2]
    compared = re.findall(r"^\| ([a-z-]+) \|", text, re.MULTILINE)[1:]
    assert len(compared) == len(set(compared)) and set(compared) <= set(protocols.catalogue())
    assert "The sources of all other protocols were not read." in text


# --- Links -------------------------------------------------------------------------------------


def test_the_example_links_are_scenarios():
    links = "".join(one for page in NAMES for one in blocks(page, "links")).splitlines()
    links += re.findall(r"\((http://127\S+)\)", prose(ROOT / "README.md"))
    assert len(links) > 3
    assert all(protocols.Run(protocols.parse(link)).finish().events for link in links)


def test_every_intervention_is_listed_in_its_form():
    text = (ROOT / "docs" / "links.md").read_text("utf-8").replace("`", "")
    assert [form for form, _, _ in GRAMMAR.values() if f"| {form} |" not in text] == []


def test_the_limits_of_a_run_are_those_of_the_page():
    text = (ROOT / "docs" / "limits.md").read_text("utf-8")
    names = ("text_max_chars", "interventions_max", "nodes_max", "events_max", "ticks_max")
    known = {f"{getattr(protocols.limits, name):,}" for name in (*names, "in_flight_max")}
    assert known <= set(re.findall(r"[\d,]*\d", text.partition("## Pictures")[0]))


# --- Paths -------------------------------------------------------------------------------------

PATH = re.compile(r"`((?:protocols|playground|static|templates|tests|scripts)/[\w./-]*)`")


def test_the_paths_that_the_manual_names_exist():
    paths = PATH.findall("\n".join(map(prose, PAGES)))
    assert paths
    assert [path for path in paths if not (ROOT / path).exists()] == []
