"""What the author of a protocol is told about a mistake, and that all other protocols stay.

Another process has the wrong files in its library, so that this one keeps its own.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

import protocols
from tests.support.library.wrong_files import IN_A_RUN, ON_LOADING, RIGHT

ROOT = Path(__file__).parents[2]
BEGIN = """
import contextlib, io, json, sys
import protocols
protocols.library.__path__.append(sys.argv[1])
"""
ASK = """
from protocols.__main__ import main

def say(*words):
    out, err = (io.TextIOWrapper(io.BytesIO(), "utf-8", write_through=True) for _ in range(2))
    with contextlib.redirect_stdout(out), contextlib.redirect_stderr(err):
        status = main(words)
    return status, *(stream.buffer.getvalue().decode() for stream in (out, err))

found = {
    "mistakes": {slug: [m.said, m.file, m.line] for slug, m in protocols.mistakes().items()},
    "catalogue": protocols.catalogue(),
    "list": say("list"),
    "show": say("show", "wrong-no-title"),
}
for slug in sys.argv[2:]:
    found[slug] = say("run", f"{slug}/?do=request:0:ping@1")
found["find"] = say("find", "wrong-field/?do=request:0:ping@1")
found["n=3"] = say("run", "wrong-with-three/?n=3")
print(json.dumps(found))
"""
VISIT = """
import os
os.environ["DJANGO_SETTINGS_MODULE"] = "playground.settings"
import django
from django.conf import settings
django.setup()
settings.STORAGES = {**settings.STORAGES, "staticfiles": {"BACKEND": settings.PLAIN}}
from django.test import Client
web = Client(headers={"host": "localhost"})
pages = {}
for page in ("/", "/raft/", "/challenges/", "/glossary/", "/wrong-no-title/", "/wrong-field/"):
    answer = web.get(page)
    pages[page] = [answer.status_code, answer.content.decode()]
print(json.dumps(pages))
"""
THREE = ("range(self.n)", 'range(self.n if self.n < 3 else "3")')


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A right file, a wrong one for each mistake, and one that is wrong only with three nodes."""
    made = tmp_path_factory.mktemp("library")
    wrong = {name: one.text() for name, one in (ON_LOADING | IN_A_RUN).items()}
    for name, text in {**wrong, "with-three": RIGHT.replace(*THREE)}.items():
        (made / f"wrong_{name.replace('-', '_')}.py").write_text(text, "utf-8")
    (made / "right.py").write_text(RIGHT, "utf-8")
    return made


def run(code: str, *words: object) -> tuple[Any, str]:
    """What a process with these files prints as JSON, and what it logs."""
    done = subprocess.run(
        [sys.executable, "-c", BEGIN + code, *map(str, words)],
        cwd=ROOT, env={**os.environ, "PYTHONDONTWRITEBYTECODE": "1"},
        capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout.splitlines()[-1]), done.stderr


@pytest.fixture(scope="module")
def found(folder: Path) -> dict[str, Any]:
    return run(ASK, folder, *(f"wrong-{name}" for name in IN_A_RUN))[0]


@pytest.mark.slow
@pytest.mark.parametrize("name", ON_LOADING)
def test_a_mistake_in_the_file_is_told_with_its_line(
    name: str, found: dict[str, Any], folder: Path
) -> None:
    wanted = ON_LOADING[name]
    said, file, line = found["mistakes"][f"wrong-{name}"]
    assert wanted.said in said
    assert (file, line) == (str(folder / f"wrong_{name.replace('-', '_')}.py"), wanted.number())


@pytest.mark.parametrize("name", IN_A_RUN)
def test_a_mistake_in_a_run_is_told_in_one_line_that_shows_it_again(
    name: str, found: dict[str, Any]
) -> None:
    wanted, slug = IN_A_RUN[name], f"wrong-{name}"
    status, out, err = found[slug]
    assert (status, out, err.count("\n")) == (4, "", 1)
    assert f"wrong_{name.replace('-', '_')}.py, line {wanted.number()}: " in err
    assert wanted.said in err
    assert err.endswith(f"python -m protocols run '{slug}/?n=2&seed=1&do=request:0:ping@1'\n")


def test_a_search_tells_the_mistake_too(found: dict[str, Any]) -> None:
    status, _, err = found["find"]
    assert (status, err.count("\n")) == (4, 1)
    assert "has no field 'cuont'" in err


def test_a_mistake_with_some_parameters_alone_is_told_when_they_are_chosen(
    found: dict[str, Any],
) -> None:
    status, _, err = found["n=3"]
    assert (status, err.count("\n")) == (4, 1)
    assert "wrong_with_three.py, line" in err
    assert "TypeError in `seats`" in err


def test_all_other_protocols_stay(found: dict[str, Any]) -> None:
    kept = {"right", "wrong-with-three", *(f"wrong-{name}" for name in IN_A_RUN)}
    assert set(found["catalogue"]) == {*protocols.catalogue(), *kept}
    status, out, err = found["list"]
    assert status == 0
    assert "  raft\n" in out
    assert err.count("\n") == len(ON_LOADING)
    assert found["show"][0] == 4
    assert "Pings has no title." in found["show"][2]


@pytest.mark.soak
def test_the_pages_stay_and_that_of_the_wrong_file_tells_the_mistake(folder: Path) -> None:
    pages, log = run(VISIT, folder)
    assert {page: status for page, (status, _) in pages.items()} == {
        "/": 200, "/raft/": 200, "/challenges/": 200, "/glossary/": 200,
        "/wrong-no-title/": 500, "/wrong-field/": 200,
    }  # fmt: skip
    assert "Pings has no title." in pages["/wrong-no-title/"][1]
    assert "wrong_no_title.py, line 37: Pings has no title." in log
    assert "in the handler `hear`" in log


def test_no_protocol_of_the_library_has_a_mistake() -> None:
    assert protocols.mistakes() == {}
