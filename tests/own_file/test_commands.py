"""`parley new`, and the commands with a file in place of a slug."""

import os
import re
import shlex
import subprocess
import sys
from pathlib import Path

import pytest

import protocols
from protocols.own_file import watchdog
from tests.playground.test_command import told
from tests.support.own_file.texts import COUNTS_TWICE, GOOD, STEP, STEP_LINE, with_step
from tests.support.serving import ROOT


@pytest.fixture(autouse=True)
def in_an_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.mark.slow
def test_new_writes_a_test_that_passes_and_notices_the_suggested_bug(capsys):
    def run_test() -> str:
        command, env = [sys.executable, "test_my_lock.py"], os.environ | {"PYTHONPATH": str(ROOT)}
        return subprocess.run(command, env=env, capture_output=True, text=True, check=False).stderr

    assert told(capsys, "new", "My Lock")[0] == 0
    assert run_test().endswith("OK\n")
    Path("my_lock.py").write_text(COUNTS_TWICE)
    assert run_test().endswith("FAILED (failures=1)\n")


@pytest.mark.parametrize("existing", ["lock.py", "test_lock.py"])
def test_new_writes_nothing_if_one_file_exists(existing, capsys):
    Path(existing).write_text("mine")
    status, _, error = told(capsys, "new", "lock.py")
    assert (status, existing in error) == (2, True)
    assert {path.name: path.read_text() for path in Path().iterdir()} == {existing: "mine"}


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("new", "Which name?"),
        ("new ...", "cannot be the name"),
        ("new queue", "such as my_queue"),
        ("new nowhere/lock", "cannot be created"),
        ("run a.py", "There is no file “a.py”"),
        ("run a.py b.py", "second file"),
        ("a.py", "There is no file “a.py”"),
        ("serve --port 8001 a.txt", "ends with .py"),
    ],
)
def test_what_is_not_possible_is_refused(line, said, capsys):
    status, _, error = told(capsys, *line.split())
    assert status == 2
    assert said in error


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("list a.py", "Your protocols\n  a\n"),
        ("show a.py", "Role Server"),
        ("run n=3 a.py", "6 sent"),
        ("run a.py --preset lost-answer", "1 dropped"),
        ("measure a.py --seeds 2 --sweep n=1..2", "messages"),
    ],
)
def test_commands_take_a_file(line, said, capsys):
    Path("a.py").write_text(GOOD)
    status, out, _ = told(capsys, *line.split())
    assert status == 0
    assert said in out


@pytest.mark.parametrize("command", ["find", "shrink"])
def test_the_printed_command_shows_the_counterexample(command, capsys):
    Path("My Lock.py").write_text(COUNTS_TWICE)
    out = told(capsys, command, "My Lock.py", "--preset", "lost-answer")[1]
    again = shlex.split(out.partition("See it: parley ")[2].splitlines()[0])
    assert again[:2] == ["run", "My Lock.py"]
    assert told(capsys, *again)[0] == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "line"),
    [
        (with_step("while sender: pass"), STEP_LINE),
        ("\nwhile __name__: pass", 2),
        ("while True:\n  try: __import__('time').sleep(0.05)\n  except: pass", 2),
    ],
    ids=["handler", "import", "except"],
)
def test_an_endless_loop_is_stopped_at_its_line(text, line, capsys, monkeypatch):
    monkeypatch.setattr(watchdog, "CALL_MAX_SECONDS", 0.5)
    Path("a.py").write_text(text)
    status, _, error = told(capsys, "run", "a.py")
    assert status == 4
    assert error.startswith(f"parley: a.py, line {line}: This code was stopped after")


@pytest.mark.parametrize("mutation", ["none", "twice"])
def test_a_search_needs_no_preset(mutation, capsys):
    text = COUNTS_TWICE.partition("presets = ")[0].replace("Budget, ", "Budget, Mutation, ")
    if mutation == "twice":
        text = text.replace("if True:", 'if self.mutated("twice") or sender not in self.counted:')
    bug = 'Mutation("Twice", "It counts twice.", ("at_most_once",))'
    Path("a.py").write_text(f'{text}mutations = {{"twice": {bug}}}')
    status, out, _ = told(capsys, "find", "a.py", f"mutation={mutation}")
    assert status == 1
    assert "counted a client twice" in out


def test_a_search_never_succeeds_by_checking_nothing(capsys):
    only_liveness = GOOD.replace("@safety", "# ").replace("self.set_timer", "# ")
    only_liveness = only_liveness.replace('@timeout("retry")', "").replace("self.cancel_", "# ")
    Path("lock.py").write_text(only_liveness)
    assert "has no answer" in told(capsys, "find", "lock.py", "--first")[1]
    Path("lock.py").write_text(only_liveness.replace("@liveness", "# "))
    status, _, error = told(capsys, "find", "lock.py")
    assert (status, "has no property" in error) == (2, True)


def test_a_parameter_that_is_read_as_a_field_is_named(capsys):
    Path("lock.py").write_text(GOOD.replace("self.total += 1", "self.total += self.n"))
    assert "The parameter is `self.protocol.n`. To see" in told(capsys, "run", "lock.py")[2]


SHARED_LIST = (
    COUNTS_TWICE.replace("counted: set[str] = set()", "counted = []")
    .replace("counted.add", "counted.append")
    .replace("server.total > len(server.counted)", "len(server.counted) > len(set(server.counted))")
)


@pytest.mark.slow
@pytest.mark.parametrize("command", ["list", "show", "run", "measure", "find", "shrink"])
def test_every_command_warns_on_standard_error(command, capsys):
    Path("a.py").write_text(with_step("self.total += 1; id(self)"))
    _, out, error = told(
        capsys, command, "a.py", *(["--within", "0.1"] if command == "find" else [])
    )
    assert error.startswith(f"Warning: a.py, line {STEP_LINE}: `id`")
    assert "Warning" not in out


@pytest.mark.slow
def test_a_violation_that_earlier_runs_cause_is_no_counterexample(capsys):
    Path("a.py").write_text(SHARED_LIST)
    status, _, error = told(capsys, "find", "a.py", "--faults", "none", "--within", "0.5")
    assert status == 3
    assert "again from fresh state" in protocols.explore(protocols.parse("a"), {}).bound
    assert "`counted: list = []`" in error


@pytest.mark.parametrize(
    ("line", "beginning"),
    [
        ("run a.py --format json", "{"),
        ("run a.py --format svg", "<"),
        ("measure a.py --seeds 1 --format csv", "[a-z_]+,"),
    ],
)
def test_prints_go_to_standard_error(line, beginning, capsys):
    step = with_step(f"{STEP}; print('# step'); pprint(['# pretty'])")
    Path("a.py").write_text(f"{step}from pprint import pprint\nprint('# loaded')")
    _, out, error = told(capsys, *line.split())
    assert re.match(beginning, out)
    assert "# step" not in out
    assert error.startswith("# loaded\n# step\n['# pretty']\n")


def test_a_parameter_of_any_name_can_be_set(capsys):
    Path("a.py").write_text(GOOD + "    größe: int = param(1, lo=1, hi=3)")
    assert "größe=3" in told(capsys, "run", "a.py", "größe=3", "--format", "url")[1]
