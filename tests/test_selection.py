"""Which tests `./dev quick`, `./dev check` and `--protocol` run."""

import subprocess

import pytest

import protocols
from tests.support import selection
from tests.support.library.changes import SLUGS, concerned_by, uncommitted_files

pytest_plugins = ["pytester"]

TESTS = {
    "tests/test_a": """
        import pytest
        from tests.support.library.changes import SLUGS
        every = pytest.mark.parametrize("slug", sorted(SLUGS))
        @pytest.fixture
        def golden(): ...
        @pytest.fixture
        def shared_site(): ...
        def test_unit(): ...
        @pytest.mark.slow
        def test_slow(): ...
        @pytest.mark.thorough
        def test_thorough(): ...
        def test_server(shared_site): ...
        @pytest.mark.journey
        def test_journey(shared_site): ...
        @pytest.mark.parametrize("slug", ["zab"])
        def test_example(slug): ...
        @every
        def test_sweep(slug): ...
        @every
        def test_golden(slug, golden): ...
    """,
    "tests/library/test_raft_kv_example": "def test_kv(): ...",
    "tests/library/test_zab_example": """
        import pytest
        def test_zab(): ...
        @pytest.mark.slow
        def test_zab_slow(): ...
    """,
}
ZAB = {"zab", "zab_slow", "sweep[zab]", "golden[zab]"}
SWEEPS, GOLDENS = ({f"{name}[{slug}]" for slug in SLUGS} for name in ("sweep", "golden"))
CHECK = {"unit", "example[zab]", "slow", "journey", "kv", "zab", *GOLDENS}


@pytest.mark.parametrize(
    ("option", "expected"),
    [
        ("--size=quick", {"unit", "example[zab]", *ZAB}),
        ("--size=check", CHECK | {f"sweep[{slug}]" for slug in selection.UNLIKE}),
        ("--protocol=zab", ZAB),
        ("-q", CHECK | SWEEPS | ZAB | {"thorough", "server"}),
    ],
)
def test_markers_and_paths_select_the_tests(option, expected, pytester, monkeypatch):
    monkeypatch.setattr(selection, "changed_protocols", lambda: {"zab"})
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    pytester.makepyfile(**TESTS)
    plugins = ("-p", "tests.support.markers", "-p", "tests.support.selection")
    quiet = ("-W", "ignore::pytest.PytestUnknownMarkWarning", "--import-mode=importlib")
    done = pytester.inline_run("--collect-only", *plugins, *quiet, option)
    items = done.getcall("pytest_collection_finish").session.items
    assert {item.name.removeprefix("test_") for item in items} == expected


def test_the_slugs_are_those_of_the_catalogue():
    assert set(selection.UNLIKE) < SLUGS == set(protocols.catalogue())


@pytest.mark.parametrize(
    ("path", "slugs"),
    [
        ("protocols/library/raft/rules.py", {"raft"}),
        ("protocols/library/raft_kv/rules.py", {"raft-kv"}),
        ("tests/library/test_raft_against_etcd.py", {"raft"}),
        ("tests/golden/presets/raft-kv/rollback.txt", {"raft-kv"}),
        ("protocols/services/workflow_history.py", {"coffee-shop", "durable-execution"}),
        ("protocols/kernel/run.py", set()),
    ],
)
def test_a_changed_file_concerns_its_protocols(path, slugs):
    assert concerned_by([path]) == slugs


def test_new_and_staged_files_are_uncommitted(tmp_path):
    assert uncommitted_files(tmp_path) == []
    (tmp_path / "new folder").mkdir()
    for name in ("staged.py", "new folder/é.py"):
        (tmp_path / name).touch()
    for command in (["git", "init", "-q"], ["git", "add", "staged.py"]):
        subprocess.run(command, cwd=tmp_path, check=True)
    assert sorted(uncommitted_files(tmp_path)) == ["new folder/é.py", "staged.py"]
