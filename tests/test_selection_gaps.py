"""A change of any source folder selects tests of that folder in `./dev check`."""

import re
import subprocess
import sys
from collections import defaultdict
from pathlib import PurePosixPath

import pytest

from tests.support.affected_tests import (
    SOURCES_BY_TEST,
    TABLE,
    choose,
    is_test_file,
    listed_tests,
    protocol_of_package,
    read_texts,
)
from tests.support.serving import ROOT

SOURCES = ("protocols", "playground", "static/js", "scripts", "benchmarks")
HAS_CODE = re.compile(r"\b(?:def|class|function) \w+[(:]|=>")
WITHOUT_TESTS = {
    "benchmarks/rivals": "needs the packages of other simulators, which only ./dev bench installs",
    "scripts/codemirror": "builds a vendored file, and needs packages of its own",
}
ADVICE = f"""No test is selected for these folders. For each, do one of these:
- add a test file to the same path under tests/, or for scripts one in tests/js/ that imports them;
- list the folder in {TABLE}, beside tests that run its code.
Then break one of its functions, and see that ./dev check fails."""


def source_files_by_folder():
    folders = defaultdict(list)
    for source in SOURCES:
        for path in (ROOT / source).rglob("*"):
            is_source = path.suffix in (".py", ".js") and not {"node_modules", "dist"} & {
                *path.parts[len(ROOT.parts) :]
            }
            if is_source and HAS_CODE.search(path.read_text("utf-8")):
                name = path.relative_to(ROOT)
                folders[name.parent.as_posix()].append(name.as_posix())
    return folders


def folders_that_node_tests_import():
    folders = set()
    for path in ROOT.glob("tests/js/**/*.test.js"):
        folders.update(re.findall(r'\.\./(static/js[\w/-]*)/[\w-]+\.js"', path.read_text("utf-8")))
    return folders


def folders_without_tests(test_files):
    """List the source folders that select none of these Python files, and no test in Node."""
    mirrors = {str(PurePosixPath(name).parent) for name in test_files}
    tested = folders_that_node_tests_import() | WITHOUT_TESTS.keys()
    gaps = []
    for folder, files in source_files_by_folder().items():
        # The sweeps run for a changed protocol, so a new one needs no entry.
        is_protocol = protocol_of_package(f"{folder}/")
        has_mirror = f"tests/{folder.removeprefix('protocols/')}" in mirrors
        if not (is_protocol or has_mirror or folder in tested or listed_tests(files)):
            gaps.append(folder)
    return gaps


@pytest.mark.core
def test_every_source_folder_has_tests_that_its_change_selects():
    assert folders_without_tests(filter(is_test_file, read_texts(ROOT))) == [], ADVICE


@pytest.mark.soak
@pytest.mark.timeout(600)  # it imports all tests
def test_no_folder_relies_on_files_without_a_short_test():
    command = [sys.executable, "-m", "pytest", "--collect-only", "-q"]
    lines = subprocess.check_output(command, cwd=ROOT, text=True).splitlines()
    with_short_tests = {line.partition("::")[0] for line in lines if "::" in line}
    assert folders_without_tests(with_short_tests) == [], f"Their tests are all slow. {ADVICE}"
    listed = {test for test in SOURCES_BY_TEST if is_test_file(test) and "/browser/" not in test}
    sweep = r'\("slug"|@each_protocol'
    with_sweeps = {test for test in listed if re.search(sweep, (ROOT / test).read_text("utf-8"))}
    assert listed - with_sweeps <= with_short_tests, (
        f"Name a slow test of these in {TABLE}, as FILE::START."
    )


def test_a_change_in_either_language_selects_the_comparison_that_the_table_names():
    page = (ROOT / "tests/counterparts/README.md").read_text("utf-8")
    rows = [
        re.findall("`(.+?)`", line)
        for line in page.splitlines()
        if "`tests/" in line and line.startswith("|")
    ]
    assert rows
    texts = read_texts(ROOT)
    for *sources, test in rows:
        for source in sources:
            name = source if source.endswith(".py") else f"static/js/{source}"
            assert (ROOT / name).exists(), f"Correct {source} in its table."
            changed = f"{name}any.js" if name.endswith("/") else name
            chosen = choose([changed], {test: texts[test]})
            named = [one.partition("::")[0] for one in chosen.named_tests]
            assert test in (*chosen.whole_files, *named), f"List {name} for {test} in {TABLE}."
