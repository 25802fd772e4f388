"""Which tests `./dev check`, `./dev soak` and `./dev test` choose."""

import os
import re
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

import protocols
from scripts.local_servers import program
from tests.released.test_runs import SLUGS as RELEASED_SLUGS
from tests.support.affected_tests import (
    CORE_FOLDERS,
    JOURNEY_FILES_MAX,
    SOURCES_BY_TEST,
    TABLE,
    choose,
    matches,
)
from tests.support.changed_files import changed_files
from tests.support.changed_scripts import concerns_scripts
from tests.support.installed import run
from tests.support.seeds import SEED
from tests.support.selection import IS_SHORT_CASE, is_in_first_check, soak_ranks
from tests.support.serving import ROOT
from tests.support.variants import SAMPLE, sampled

TREE = {
    "protocols/services/quorums.py": "",
    "protocols/services/raft_core.py": "from protocols.services import (\n    quorums,\n)",
    "protocols/library/_shared/lies.py": "from .values import other",
    "protocols/library/raft/rules.py": "from protocols.services.raft_core import Server",
    "protocols/library/raft_kv/rules.py": "from .._shared import lies",
    "protocols/library/bully/rules.py": "",
    "tests/kernel/test_run.py": "",
    "tests/library/test_raft.py": "",
    "tests/library/test_raft_against_etcd.py": "",
    "tests/library/test_raft_kv.py": 'beside = "raft"',
    "tests/library/test_lies.py": 'link = "raft/?n=3"',
    "tests/library/test_bugs.py": "golden(name, text)",
    "tests/library/test_bully.py": "",
    "tests/library/test_goldens.py": "@pytest.mark.core\ndef test_presets(): ...",
    "tests/pictures/test_svg.py": "from tests.support.shapes import box",
    "tests/playground/test_server.py": "",
    "tests/playground/features/rooms/test_votes.py": "from protocols.teaching import cells",
    "tests/playground/features/rooms/live/test_cache.py": "",
    "tests/exams/diagram/test_answers.py": "",
    "tests/test_docs.py": "",
    "tests/library/test_short_versions.py": "",
    "tests/search/test_undecided.py": "",
}
CORE = {"tests/kernel/test_run.py", "tests/library/test_goldens.py"}


def added_by(changed: str) -> set[str]:
    return {Path(name).stem for name in choose([changed], TREE).files - CORE}


def test_without_a_change_only_the_core_is_imported():
    assert choose([], TREE).files == CORE


def test_a_protocol_brings_its_own_files_those_that_name_it_and_its_goldens():
    added = added_by("protocols/library/raft/rules.py")
    assert added == {"test_raft", "test_raft_against_etcd", "test_lies", "test_bugs"}


@pytest.mark.parametrize(
    ("changed", "slugs"),
    [
        ("protocols/services/raft_core.py", {"raft"}),
        ("protocols/services/quorums.py", {"raft"}),
        ("protocols/library/_shared/values.py", {"raft-kv"}),
        ("tests/protocol_facts/raft_kv.py", {"raft-kv"}),
    ],
)
def test_shared_code_affects_the_protocols_that_use_it_even_indirectly(changed, slugs):
    assert choose([changed], TREE).protocols == slugs


@pytest.mark.parametrize(
    ("changed", "added"),
    [
        ("protocols/pictures/svg.py", {"test_svg"}),
        ("protocols/exams/__init__.py", {"test_answers"}),
        ("playground/features/rooms/live/cache.py", {"test_cache"}),
        ("playground/features/rooms/storage/votes.py", {"test_votes"}),
        ("playground/settings.py", {"test_server"}),
        ("protocols/teaching/cells.py", {"test_votes"}),
        ("tests/support/shapes.py", {"test_svg"}),
        ("tests/pictures/conftest.py", {"test_svg"}),
        ("tests/library/test_bully.py", {"test_bully"}),
        ("docs/teaching.md", {"test_docs"}),
        ("tests/library/test_deleted.py", set()),
        ("protocols/library/deleted/rules.py", {"test_lies"}),
        ("protocols/story/short_version/ends.py", {"test_short_versions"}),
        ("protocols/run.py", set()),
        ("LICENSE", set()),
    ],
)
def test_a_file_brings_the_tests_that_mirror_or_import_it(changed: str, added: set[str]):
    assert added_by(changed) == added


def test_the_javascript_tests_run_after_a_change_of_what_they_read():
    read = ["static/js/store.js", "tests/js/screens.mjs", "tests/golden/wire.json", "package.json"]
    others = ["protocols/run.py", "README.md", "tests/golden/cards.txt", "static/bundles/a.js"]
    assert list(filter(concerns_scripts, read + others)) == read


def test_a_script_that_needs_a_page_brings_a_few_journeys_and_no_test_of_the_soak():
    texts = dict.fromkeys((name for name in SOURCES_BY_TEST if "/browser/" in name), "")
    scripts = [path.relative_to(ROOT).as_posix() for path in ROOT.glob("static/js/*/*.js")]
    files = choose(scripts, texts).files
    assert len(files) == JOURNEY_FILES_MAX
    assert all("/journeys/" in name for name in files)
    assert choose(["playground/features/rooms/views.py"], texts).files == set()


def test_the_places_that_the_choice_names_exist():
    assert [place for place in CORE_FOLDERS if not (ROOT / place).exists()] == []
    for test, patterns in SOURCES_BY_TEST.items():
        place, _, start = test.partition("::")
        assert (ROOT / place).exists(), f"Correct {test} in {TABLE}."
        has_test = not start or f"def {start}" in (ROOT / place).read_text("utf-8")
        assert has_test, f"Correct {test} in {TABLE}."
        for pattern in patterns:
            assert any(ROOT.glob(pattern)), f"Correct {pattern} in {TABLE}."


def test_only_two_stars_reach_into_subfolders():
    assert matches("a/b.py", "a/*") and matches("a/b/c.py", "a/**")
    assert not matches("a/b/c.py", "a/*")


def stand_in(name: str, slug: str | None, *marks: str) -> Mock:
    """Make as much of a collected test as the selection reads."""
    test = Mock(
        path=ROOT / name,
        stash={IS_SHORT_CASE: "sweep" in marks},
        callspec=SimpleNamespace(params={"slug": slug}),
        fixturenames=[],
        get_closest_marker=lambda mark: mark in marks,
        iter_markers=lambda name=None: [
            getattr(pytest.mark, one) for one in marks if one != "sweep" and name in (None, one)
        ],
    )
    test.name = "test_it"
    return test


@pytest.mark.parametrize(
    ("test", "runs"),
    [
        (stand_in("tests/library/test_raft.py", None), True),
        (stand_in("tests/library/test_raft.py", None, "slow"), False),
        (stand_in("tests/library/test_lies.py", "raft"), True),
        (stand_in("tests/library/test_lies.py", "bully"), False),
        (stand_in("tests/library/test_goldens.py", "bully", "core", "slow"), True),
        (stand_in("tests/library/test_goldens.py", None), False),
        (stand_in("tests/kernel/test_run.py", "bully"), True),
        (stand_in("tests/kernel/test_run.py", "raft", "slow", "sweep"), True),
        (stand_in("tests/kernel/test_run.py", "raft", "slow"), False),
        (stand_in("tests/kernel/test_run.py", "two-phase-commit", "slow", "sweep"), False),
        (stand_in("tests/kernel/test_run.py", None, "soak"), False),
        (stand_in("tests/kernel/test_run.py", None, "long_soak"), False),
    ],
)
def test_of_a_chosen_file_only_the_short_tests_that_the_change_concerns_run(test, runs: bool):
    assert is_in_first_check(test, choose(["protocols/library/raft/rules.py"], TREE)) == runs


@pytest.mark.parametrize(
    ("test", "runs"),
    [
        (stand_in("tests/library/test_short_versions.py", "raft", "slow", "sweep"), True),
        (stand_in("tests/library/test_short_versions.py", "bully", "slow", "sweep"), False),
        (stand_in("tests/library/test_short_versions.py", None, "slow"), False),
        (stand_in("tests/kernel/test_run.py", "raft", "slow", "sweep"), False),
        (stand_in("tests/search/test_undecided.py", None, "slow"), True),
        (stand_in("tests/search/test_undecided.py", "bully", "slow"), False),
    ],
)
def test_a_change_brings_a_sample_of_its_sweeps_and_the_slow_tests_that_are_named(test, runs: bool):
    changed = ["protocols/story/short_version/ends.py", "protocols/search/undecided/report.py"]
    assert is_in_first_check(test, choose(changed, TREE)) == runs


def test_the_soak_begins_with_the_changed_files_tests_that_the_full_check_leaves_out():
    tests = [
        stand_in("tests/library/test_raft.py", None, "soak"),
        stand_in("tests/pictures/test_svg.py", "raft", "soak"),
        stand_in("tests/library/test_raft.py", None),
        stand_in("tests/library/test_lies.py", "bully", "soak"),
        stand_in("tests/library/test_bully.py", None, "soak"),
    ]
    ranks = soak_ranks(tests, choose(["protocols/library/raft/rules.py"], TREE))
    assert [*ranks.values()] == [0, 0, 1, 2, 2]


def test_a_sweep_without_a_protocol_of_the_sample_keeps_its_first():
    assert [bool(case.marks) for case in sampled(["bully", "zab"])] == [False, True]
    assert [bool(case.marks) for case in sampled(["bully", "raft"])] == [True, False]


# --- What git says -----------------------------------------------------------------------------


def git(folder: Path, *arguments: str) -> None:
    author = ("-c", "user.name=Test", "-c", "user.email=test@example.org")
    run(program("git"), *author, "-c", "commit.gpgsign=false", *arguments, cwd=folder)


def commit(folder: Path, *names: str) -> None:
    for name in names:
        (folder / name).write_text(name, "utf-8")
    git(folder, "add", "--all")
    git(folder, "commit", "--message", "Add files")


@pytest.fixture
def repository(tmp_path: Path) -> Path:
    """A repository without an upstream branch."""
    git(tmp_path, "init", "origin")
    commit(tmp_path / "origin", "edited", "deleted", "moved", "kept")
    return tmp_path / "origin"


@pytest.mark.slow
def test_edited_new_deleted_and_renamed_files_are_changed(repository: Path):
    for name in ("edited", "new ü", "ignored"):
        (repository / name).write_text("other", "utf-8")
    (repository / ".gitignore").write_text("*ignore*", "utf-8")
    (repository / "deleted").unlink()
    git(repository, "mv", "moved", "renamed")
    assert changed_files(repository) == ["deleted", "edited", "moved", "new ü", "renamed"]


@pytest.mark.slow
def test_own_commits_are_changes_and_those_of_the_upstream_branch_are_not(repository: Path):
    clone = repository.with_name("clone")
    git(repository, "clone", ".", str(clone))
    assert changed_files(clone) == []
    commit(clone, "mine")
    commit(repository, "theirs")
    git(clone, "fetch")
    assert changed_files(clone) == ["mine"]


@pytest.mark.slow
def test_a_download_inside_another_repository_has_no_changes(repository: Path):
    (repository / "parley").mkdir()
    (repository / "parley/dev").touch()
    assert changed_files(repository / "parley") == []


def test_without_git_nothing_has_changed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    (tmp_path / ".git").mkdir()
    monkeypatch.setenv("PATH", str(tmp_path))
    assert changed_files(tmp_path) == []


# --- What pytest collects ----------------------------------------------------------------------


def collected(*arguments: str, **environment: str) -> str:
    command = [sys.executable, "-m", "pytest", "--collect-only", "-q", *arguments]
    return subprocess.check_output(command, cwd=ROOT, env=os.environ | environment, text=True)


@pytest.mark.soak
def test_the_core_has_the_scenarios_of_every_protocol_and_a_real_server(tmp_path: Path):
    tests = collected("--suite=core", PATH=str(tmp_path))  # without git
    for slug in protocols.catalogue():
        assert f"test_golden[{slug}-" in tests
    for slug in RELEASED_SLUGS:
        assert f"test_runs_keep_their_events[{slug}]" in tests
    assert tests.count("tests/playground/test_runserver.py::") == 1
    assert "tests/library/test_raft.py" not in tests


@pytest.mark.soak
@pytest.mark.parametrize(
    ("line", "has_slow_tests"),
    [
        ("tests/exams/history", False),
        ("tests/exams/history --slow", True),
        ("tests/exams/history -k refutes", True),
        ("tests/exams/history/test_against_brute_force.py", True),
    ],
)
def test_a_folder_gives_only_its_short_tests(line: str, has_slow_tests: bool):
    output = collected(*line.split())
    assert ("::test_no_argument_refutes" in output) == has_slow_tests
    assert ("Add --slow" in output) != has_slow_tests


@pytest.mark.soak
def test_the_folder_of_the_browser_gives_its_tests_although_none_is_short():
    tests = collected("tests/browser", "--ignore-glob=*/test_[!o]*.py")
    assert "journeys/test_outage.py::" in tests
    assert "soak/test_old_browsers.py::" in tests
    assert "test_other_browsers.py::" not in tests


@pytest.mark.soak
@pytest.mark.parametrize(
    ("line", "protocols_run", "has_fuzzer"),
    [
        ("--suite=all", {*SAMPLE}, False),
        ("--suite=soak", {*SAMPLE}, True),
        ("--protocol=bully", {"bully"}, False),
        ("--long", {*protocols.catalogue()}, True),
    ],
)
def test_each_suite_has_its_cases(line: str, protocols_run: set, has_fuzzer: bool, tmp_path: Path):
    files = ("tests/library/test_campaigns.py", "tests/exams/history/test_history_fuzzing.py")
    tests = collected(line, *files, PATH=str(tmp_path))  # without git
    assert {*re.findall(r"::test_unusual_parameters_are_safe\[(.+)]", tests)} == protocols_run
    assert ("test_history_fuzzing.py::" in tests) == has_fuzzer


@pytest.mark.soak
def test_a_case_that_is_named_runs_whatever_its_markers():
    case = "tests/library/test_campaigns.py::test_rolling_restarts[bully]"
    assert case in collected(case)


# --- Chance ------------------------------------------------------------------------------------


def drawn_texts() -> list[str]:
    texts = []

    @settings(max_examples=300)
    @given(st.text())
    def collect(text: str) -> None:
        texts.append(text)

    collect()
    return texts


@pytest.mark.slow
def test_examples_are_the_same_whatever_was_imported(tmp_path: Path, monkeypatch):
    before = drawn_texts()
    words = [f"word {number}" for number in range(500)]
    (tmp_path / "many_words.py").write_text(f"WORDS = {words}", "utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    __import__("many_words")
    assert drawn_texts() == before


def test_only_the_soak_draws_new_examples():
    assert (settings().derandomize, settings().database) == (not SEED, None)
