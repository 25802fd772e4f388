"""The command `parley`, as far as it needs no server. tests/test_install.py starts one."""

from pathlib import Path

import pytest

import protocols
from playground.__main__ import main
from protocols.__main__ import main as run_command
from tests.support.database_script import parley


def told(capsys: pytest.CaptureFixture[str], *words: str) -> tuple[int, str, str]:
    """The exit status, and what is printed."""
    try:
        status = main(words)
    except SystemExit as left:
        status = int(left.code or 0)
    return status, *capsys.readouterr()


def test_it_tells_its_version(capsys: pytest.CaptureFixture[str]):
    assert told(capsys, "--version") == (0, f"Parley {protocols.__version__}\n", "")


@pytest.mark.parametrize("word", ["help", "--help"])
def test_its_help_names_every_command(word: str, capsys: pytest.CaptureFixture[str]):
    status, out, _ = told(capsys, word)
    assert status == 0
    commands = ("list", "show SLUG", "run SLUG", "measure SLUG", "find SLUG", "shrink LINK")
    assert [one for one in commands if f"\n  parley {one} " not in out] == []
    assert "parley [serve] [FILE]" in out and "\n  --class " in out


def test_the_other_commands_are_those_of_protocols(capsys: pytest.CaptureFixture[str]):
    asked = ("run", "two-generals", "r=1", "--format", "url")
    assert run_command(asked) == 0
    link = capsys.readouterr().out
    assert told(capsys, *asked) == (0, link, "")
    assert told(capsys, "run", "--help")[1].startswith("usage: parley run SLUG ")
    status, _, complaint = told(capsys, "run", "two-general")
    assert status == 2
    assert complaint.startswith("parley: There is no protocol “two-general”.")


@pytest.mark.parametrize(
    ("words", "complaint"),
    [
        (["serv"], "must be one of serve, list, show, run, "),
        (["--no-browser", "run"], "the first word must be"),
        (["--port", "http"], "a port is one number from 1 to 65535"),
        (["--port", "0"], "a port is one number from 1 to 65535"),
        (["--port", "65536"], "a port is one number from 1 to 65535"),
        (["--port", "1", "2"], "the first word must be"),
    ],
)
def test_what_it_does_not_know_is_refused(
    words: list[str], complaint: str, capsys: pytest.CaptureFixture[str]
):
    status, _, error = told(capsys, *words)
    assert status == 2
    assert complaint in error


@pytest.mark.soak
@pytest.mark.parametrize(
    ("url", "words"),
    [
        ("no address", ["serve", "--no-browser"]),
        ("no address", ["delete-short-link", "ABCD1234"]),
        ("sqlite:///missing", ["delete-short-link", "ABCD1234"]),
    ],
)
def test_an_operator_is_refused_with_status_2(tmp_path: Path, url: str, words: list[str]):
    done = parley(words[0], url, *words[1:], folder=tmp_path, PARLEY_SECRET_KEY="of-this-test")
    assert (done.returncode, done.stderr.count("\n")) == (2, 1), done.stderr
