"""The one script, as far as it can be tried without a bare machine."""

import os
import re
import shutil
import subprocess
import sys
import venv
from pathlib import Path

import pytest

from scripts.local_servers import program
from tests.support.installed import run
from tests.support.serving import ROOT


def dev(
    *arguments: str, folder: Path = ROOT, **environment: str
) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        ["/bin/sh", str(folder / "dev"), *arguments],
        env={**os.environ, **environment},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
        timeout=60,
    )


@pytest.fixture
def clone(tmp_path: Path) -> Path:
    """A folder with the script and nothing installed."""
    for name in ("dev", ".python-version", "requirements.txt", "requirements-dev.txt"):
        shutil.copy(ROOT / name, tmp_path)
    return tmp_path


@pytest.fixture
def bare(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A PATH with little more than a shell on it, and a user who is not root."""
    monkeypatch.setenv("PYTHON", "python3")  # not the system's own, wherever it is
    folder = tmp_path / "bin"
    folder.mkdir()
    for tool in ("dirname", "cat", "cksum", "date", "tr", "uname"):
        (folder / tool).symlink_to(shutil.which(tool) or tool)
    script(folder, "id", "echo 1000")
    script(folder, "apt-get", "echo must not run; exit 9")
    return folder


def script(folder: Path, name: str, body: str) -> None:
    (folder / name).write_text(f"#!/bin/sh\n{body}\n", "utf-8")
    (folder / name).chmod(0o755)


def test_it_names_its_commands():
    told = dev("help").stdout
    assert all(f"./dev {command} " in told for command in ("run", "check", "soak", "lock"))


def test_an_unknown_command_is_refused_with_the_known_ones():
    done = dev("chekc")
    assert done.returncode == 1
    assert "./dev check" in done.stderr
    assert "no ./dev chekc" in done.stderr


@pytest.mark.parametrize("command", ["run", "check", "test", "golden"])
def test_without_root_a_bare_machine_is_asked_only_for_python(
    command: str, clone: Path, bare: Path
):
    done = dev(command, folder=clone, PATH=str(bare))
    assert done.returncode == 1
    assert "sudo apt-get update && sudo apt-get install -y" in done.stderr
    assert done.stderr.endswith("--no-install-recommends python3 python3-venv\n")


def test_the_full_check_names_missing_programs_before_it_installs_anything(clone: Path, bare: Path):
    variables = {"PATH": str(bare), "CHROMIUM": "none", "PYTHON": sys.executable}
    done = dev("check", "--all", folder=clone, **variables)
    assert done.returncode == 1
    assert re.match("dev: nothing was run; .*Chromium.*Redis", done.stderr.splitlines()[-1])
    assert not (clone / ".venv").exists()


@pytest.mark.soak
def test_a_test_without_its_program_fails_and_the_last_line_names_it(bare: Path):
    command = [sys.executable, "-m", "pytest", "-k", "redis", "test_cancellation.py"]
    folder, env = ROOT / "tests/playground/features/rooms/live", {"PATH": str(bare)}
    done = subprocess.run(command, cwd=folder, env=env, capture_output=True, text=True, check=False)
    assert done.returncode == 1
    assert done.stdout.splitlines()[-1].startswith("Not installed: redis-server.")


@pytest.mark.soak
def test_a_clone_with_autocrlf_has_the_committed_line_ends(tmp_path: Path):
    run(program("git"), "clone", "--quiet", "-c", "core.autocrlf=true", ROOT, ".", cwd=tmp_path)
    files = [line.split() for line in run("git", "ls-files", "--eol", cwd=tmp_path).splitlines()]
    assert [file[-1] for file in files if file[0][1:] != file[1][1:]] == []
    assert dev("help", folder=tmp_path).returncode == 0


def test_a_python_without_venv_is_told_apart(clone: Path, bare: Path):
    script(bare, "python3", "case $2 in *venv*) exit 1;; esac")
    done = dev("run", folder=clone, PATH=str(bare))
    assert "python3 has no venv module" in done.stderr
    assert "apt-get install" in done.stderr


def test_an_old_python_is_said_plainly(clone: Path, bare: Path):
    script(bare, "python3", "case $1 in --version) echo Python 3.9.2;; *) exit 1;; esac")
    done = dev("run", folder=clone, PATH=str(bare))
    assert done.stderr == "dev: Parley needs Python 3.14 or later; this is Python 3.9.2\n"


def test_an_old_node_is_said_plainly(clone: Path):
    fake_tools(clone, "process.versions")
    done = dev("check", folder=clone, PATH=with_fake_node(clone))
    assert done.stderr == "dev: nothing was run; the checks need Node.js 26 or later\n"


def with_fake_node(clone: Path) -> str:
    return f"{clone / 'node/bin'}:{os.environ['PATH']}"


def fake_tools(clone: Path, failing: str = "nothing", interrupting: str = "nothing") -> None:
    """Let all that a check starts succeed at once, except commands with one of these words.

    var/calls gets a line for each command."""
    (clone / "var").mkdir(exist_ok=True)
    tools = [f".venv/bin/{name}" for name in ("python", "parley", "hadolint")]
    tools += ["node/bin/node", "node/bin/npm"]
    for tool in (*tools, *(f"node_modules/.bin/{name}" for name in ("biome", "tsc", "knip"))):
        path = clone / tool
        path.parent.mkdir(parents=True, exist_ok=True)
        answers = f"*{failing}*) echo wrong; exit 1;;"
        answers += f" *{interrupting}*) kill $PPID;;"
        record = f'echo "seed=$TEST_SEED ${{0##*/}} $*" >>{clone}/var/calls'
        script(path.parent, path.name, f'{record}; case "${{0##*/}} $*" in {answers} esac')
    (clone / "package-lock.json").touch()
    (clone / "tests/js").mkdir(parents=True, exist_ok=True)
    (clone / "tests/js/any.test.js").touch()


@pytest.mark.parametrize(
    ("failing", "verdict"),
    [
        ("nothing", r"all \d+ checks passed in \d+ s"),
        ("tsc", r"FAILED after \d+ s: types in JavaScript \(tsc\)"),
        ("--suite?core", r"FAILED after \d+ s: tests of the core and of changed files"),
    ],
)
def test_the_last_line_says_what_failed_and_what_was_left_out(failing, verdict, clone: Path):
    fake_tools(clone, failing)
    done = dev("check", folder=clone, PATH=with_fake_node(clone))
    last_line = (done.stdout + done.stderr).splitlines()[-1]
    assert re.fullmatch(rf"dev: {verdict}; left out mypy.*: ./dev check --all runs them", last_line)
    assert done.returncode == done.stdout.count("wrong") == (failing != "nothing")


def calls_of(line: str, clone: Path, word: str) -> list[str]:
    """Run `./dev`, and list the commands with this word that it has started."""
    (clone / "var/calls").write_text("", "utf-8")
    dev(*line.split(), folder=clone, PATH=with_fake_node(clone), TEST_SEED="")
    return [one for one in (clone / "var/calls").read_text("utf-8").splitlines() if word in one]


@pytest.mark.slow  # it needs the programs of the full check
def test_an_interrupted_full_check_goes_on_unless_it_has_finished_or_a_file_has_changed(clone):
    fake_tools(clone, interrupting="--suite?all")
    assert calls_of("check --all", clone, "tsc")
    assert not calls_of("check --all", clone, "tsc")
    (tests,) = calls_of("check --all", clone, "pytest")
    assert tests.startswith("seed=0 ")
    (clone / "new.py").touch()
    assert calls_of("check --all", clone, "tsc")
    (clone / re.search(r"--results=(\S+)", tests)[1] / "finished").touch()
    assert calls_of("check --all", clone, "tsc")


@pytest.mark.slow
def test_the_parts_of_a_soak_share_their_seed_whatever_their_minutes(clone: Path):
    fake_tools(clone)
    (first,) = calls_of("soak --minutes 5 tests/story", clone, "pytest")
    seed, folder = re.match(
        r"seed=(\d+) .* --results=(\S+) --minutes=5 tests/story$", first
    ).groups()
    assert seed != "0"
    (clone / folder / "seed").write_text("7", "utf-8")
    (second,) = calls_of("soak tests/story --minutes=9", clone, "pytest")
    assert second == first.replace(seed, "7").replace("minutes=5", "minutes=9")
    (clone / folder / "finished").touch()
    assert not calls_of("soak tests/story", clone, "seed=7 ")


@pytest.mark.parametrize("line", ["check --al", "check tests"])
def test_an_unknown_option_is_refused_before_anything_is_installed(line: str, clone: Path):
    done = dev(*line.split(), folder=clone)
    assert done.returncode == 1
    assert f"but got: {line.split()[1]}" in done.stderr
    assert not (clone / ".venv").exists()


@pytest.mark.slow
def test_the_installed_command_works_from_anywhere_also_after_a_move(tmp_path: Path):
    clone = tmp_path / "clone"
    venv.create(clone / ".venv", symlinks=True)
    shutil.copy(ROOT / "dev", clone)
    shutil.copytree(ROOT / "scripts", clone / "scripts")
    for name in ("protocols", "playground"):
        (clone / name).symlink_to(ROOT / name)
    (clone / "requirements.txt").touch()
    (clone / "pip.py").touch()  # installs nothing, so the test needs no network
    assert ". .venv/bin/activate" in dev("install", folder=clone).stdout
    moved = clone.rename(tmp_path / "My courses")
    (tmp_path / "parley").symlink_to(moved / ".venv/bin/parley")
    for words in (["./parley", "new", "lock"], [moved / ".venv/bin/python", "test_lock.py"]):
        subprocess.run(words, cwd=tmp_path, env={"PATH": os.defpath}, check=True)


@pytest.mark.parametrize(
    ("line", "passed"),
    [
        ("", "--no-browser"),
        ("--class", "--no-browser --class"),
        ("--class /ring.py 9000", "/ring.py --no-browser --class --port 9000"),
        ("/ring.py --port 9000 --class", "/ring.py --no-browser --class --port 9000"),
        ("9000 --public https://a.example", "--no-browser --port 9000 --public https://a.example"),
    ],
)
def test_run_passes_its_options_on(line: str, passed: str, clone: Path):
    (clone / ".venv/bin").mkdir(parents=True)
    script(clone / ".venv/bin", "python", 'echo "$PARLEY_DEV_SCRIPT: $*"')
    told = dev("run", *line.split(), folder=clone).stdout
    assert told.endswith(f"{clone}/dev: -m playground serve {passed}\n")
