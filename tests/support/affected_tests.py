"""Finds the test files that belong to changed files, for `./dev check` and `./dev soak`.

It reads files and imports none, because importing all tests takes longer than running the core.
All names are relative to the repository, with forward slashes.

The core is CORE_FOLDERS and the tests with the marker `core`, among them every protocol's
scenarios, the released runs and one real server. A file counts as changed if it is new, or differs
from the last commit or from the upstream branch. Without git, only the core runs.

A change affects the tests below. `./dev check` adds the short ones to the core, and the soak
begins with all of them.

- A protocol's package, or its file in tests/protocol_facts/: those of that protocol, its goldens,
  and those of the shared files in tests/library/ that name it.
- A service, or library/_shared/: those of each protocol that imports it, also indirectly.
- Another folder of protocols/ or playground/: those of its mirror in tests/, or of the nearest
  folder above that has tests.
- Any Python module, also a helper of the tests: those of the test files that import it.
- A test file: its own.
- A script, a style sheet or a JSON file: those in tests/js/, which `./dev` starts.
- Any file: those that TABLE lists for it.

In `./dev check`, the sweeps in these files run for the SAMPLE of variants.py. After a change of
protocols, they and the sweeps of the core run for the first SWEPT_PROTOCOLS_MAX of those protocols.
"""

import re
import tomllib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path, PurePosixPath

CORE_FOLDERS = (
    "tests/frontends/",
    "tests/kernel/",
    "tests/playground/runs/wire/",
    "tests/services/",
    "tests/story/",
    "tests/views/",
)
CORE_MARKER = re.compile(r"^(?:@|pytestmark = .*)pytest\.mark\.core\b", re.MULTILINE)
PROTOCOL_CODE = ("protocols/library/", "protocols/services/")
TABLE = "tests/support/tests_by_source.toml"
SOURCES_BY_TEST: Mapping[str, list[str]] = tomllib.loads(
    (Path(__file__).parents[2] / TABLE).read_text("utf-8")
)
BROWSER, JOURNEYS = "tests/browser/", "tests/browser/journeys/"
JOURNEY_FILES_MAX = 2
"""in `./dev check`; a wider change needs `./dev check --all`"""
SWEPT_PROTOCOLS_MAX = 3
"""of the changed ones, because shared code can affect the whole library"""
IMPORT = re.compile(r"^ *from ([\w.]+) import (\([^)]*\)|.*)|^ *import ([\w.]+)", re.MULTILINE)

Texts = Mapping[str, str]
"""the text of each Python file, by its name"""


@dataclass(frozen=True)
class Choice:
    """The test files, by which of their tests `./dev check` runs."""

    core_files: frozenset[str]
    """all their short tests"""
    marked_files: frozenset[str]
    """their tests with the marker `core`"""
    whole_files: frozenset[str]
    """all their short tests, and their sweeps for the sample"""
    protocol_files: frozenset[str]
    """their short tests, except those whose parameter `slug` is not among `protocols`"""
    named_tests: tuple[str, ...]
    """FILE::START for the tests whose names begin so, also slow ones"""
    protocols: frozenset[str]
    journey_files: tuple[str, ...]
    """all their tests, where Chromium is installed"""

    @property
    def files(self) -> set[str]:
        """Those that `./dev check` imports."""
        named = {test.partition("::")[0] for test in self.named_tests}
        files = self.core_files | self.marked_files | self.whole_files | self.protocol_files | named
        return {name for name in files if not name.startswith(BROWSER)}.union(self.journey_files)

    @property
    def swept_protocols(self) -> list[str]:
        """The changed protocols for which the sweeps of all chosen files run."""
        return sorted(self.protocols)[:SWEPT_PROTOCOLS_MAX]


def read_texts(root: Path) -> dict[str, str]:
    """Read the Python files that `choose` needs."""
    texts = {}
    for folder in ("tests", *PROTOCOL_CODE):
        for path in (root / folder).rglob("*.py"):
            if path.is_file():
                texts[path.relative_to(root).as_posix()] = path.read_text("utf-8", errors="replace")
    return texts


def choose(changed: Iterable[str], texts: Texts) -> Choice:
    """Choose the core and the tests of the changed files, which need not exist any more."""
    tests = {name: text for name, text in texts.items() if is_test_file(name)}
    changed = list(changed)
    whole_files = importers(changed, tests)
    for name in changed:
        whole_files |= tests_beside(name, tests)
    protocols = changed_protocols(changed, texts)
    protocol_files = tests_of_protocols(protocols, texts)
    for name in changed:
        places = listed_tests([name])
        listed = {test for test in tests if any(is_within(test, place) for place in places)}
        if name.startswith(PROTOCOL_CODE):
            protocol_files |= listed
        else:
            whole_files |= listed
    named = [test for test in listed_tests(changed) if "::" in test]
    # A script that needs a page has no other test, whereas Python has its short ones.
    of_scripts = listed_tests([name for name in changed if name.startswith("static/")])
    candidates = dict.fromkeys((*changed, *of_scripts))
    journeys = [name for name in candidates if name.startswith(JOURNEYS) and name in tests]
    return Choice(
        core_files=frozenset(name for name in tests if name.startswith(CORE_FOLDERS)),
        marked_files=frozenset(name for name, text in tests.items() if CORE_MARKER.search(text)),
        whole_files=frozenset(whole_files),
        protocol_files=frozenset(protocol_files),
        named_tests=tuple(test for test in named if test.partition("::")[0] in tests),
        protocols=frozenset(protocols),
        journey_files=tuple(journeys[:JOURNEY_FILES_MAX]),
    )


def matches(name: str, pattern: str) -> bool:
    """Tell whether the file fits the pattern, in which only `**` reaches into subfolders."""
    return fnmatchcase(name, pattern) and ("**" in pattern or name.count("/") == pattern.count("/"))


def listed_tests(changed: list[str]) -> list[str]:
    """Find the keys of the table that these files select."""
    return [
        test
        for test, patterns in SOURCES_BY_TEST.items()
        if any(matches(name, pattern) for name in changed for pattern in patterns)
    ]


def is_test_file(name: str) -> bool:
    return name.startswith("tests/") and PurePosixPath(name).match("test_*.py")


def is_within(name: str, place: str) -> bool:
    return name.startswith(place) if place.endswith("/") else name == place


def tests_beside(changed: str, tests: Texts) -> set[str]:
    """Find the tests of a file by its place in the tree."""
    if is_test_file(changed):
        return {changed} & tests.keys()
    path = PurePosixPath(changed)
    if changed.startswith("protocols/library/"):
        return set()  # its mirror holds the tests of all protocols
    if changed.startswith("protocols/"):
        return tests_of_folder(PurePosixPath("tests", *path.parent.parts[1:]), tests)
    if changed.startswith("playground/"):
        return tests_of_folder("tests" / path.parent, tests)
    if changed.startswith("tests/") and path.name == "conftest.py":
        return tests_of_folder(path.parent, tests)
    return set()


def tests_of_folder(mirror: PurePosixPath, tests: Texts) -> set[str]:
    """Find the test files in this folder, or else in the nearest folder above it that has some.

    Those of subfolders count only if the folder has none of its own: they mirror other code.
    """
    own = {name for name in tests if PurePosixPath(name).parent == mirror}
    below = {name for name in tests if name.startswith(f"{mirror}/")}
    if mirror == PurePosixPath("tests"):
        return set()  # these files test the repository, and no folder of it
    if own or below:
        return own or below
    for folder in mirror.parents[:-2]:
        if found := {name for name in tests if PurePosixPath(name).parent == folder}:
            return found
    return set()


def module_of(name: str) -> str:
    return name.removesuffix(".py").removesuffix("/__init__").replace("/", ".")


def imported_modules(name: str, text: str) -> set[str]:
    """List what a file imports, by full names. `from a import b` gives a and a.b."""
    modules = set()
    for source, words, plain in IMPORT.findall(text):
        if plain:
            modules.add(plain)
            continue
        dots = len(source) - len(source.lstrip("."))
        package = name.split("/")[:-dots] if dots else []
        module = ".".join([*package, source[dots:]]).rstrip(".")
        modules.add(module)
        modules.update(f"{module}.{word}" for word in re.findall(r"\w+", words))
    return modules


def importers(imported: Iterable[str], texts: Texts) -> set[str]:
    """Find the files that import one of these files directly."""
    modules = {module_of(name) for name in imported if name.endswith(".py")}
    modules.discard("protocols")  # nearly every test imports it, and the core covers it
    if not modules:
        return set()
    return {name for name, text in texts.items() if modules & imported_modules(name, text)}


def protocol_of_package(name: str) -> str | None:
    """Give the slug for a file in protocols/library/NAME/."""
    found = re.match(r"protocols/library/([a-z]\w*)/", name)
    return found[1].replace("_", "-") if found else None


def protocol_of_facts(name: str) -> str | None:
    """Give the slug for tests/protocol_facts/NAME.py."""
    found = re.fullmatch(r"tests/protocol_facts/([a-z]\w*)\.py", name)
    return found[1].replace("_", "-") if found else None


def protocol_of_test_file(name: str, slugs: Iterable[str]) -> str | None:
    """Give the slug for tests/library/test_NAME*.py. The longest one wins: raft-kv over raft."""
    stem = name.removesuffix(".py").replace("_", "-") + "-"
    fitting = [slug for slug in slugs if stem.startswith(f"tests/library/test-{slug}-")]
    return max(fitting, key=len, default=None)


def changed_protocols(changed: list[str], texts: Texts) -> set[str]:
    """Find the protocols whose package or facts have changed, or shared code that they use."""
    code = {name: text for name, text in texts.items() if name.startswith(PROTOCOL_CODE)}
    affected = {name for name in changed if name.startswith(PROTOCOL_CODE)}
    newly_affected = set(affected)
    while newly_affected:
        shared = [name for name in newly_affected if not protocol_of_package(name)]
        newly_affected = importers(shared, code) - affected
        affected |= newly_affected
    slugs = [*map(protocol_of_package, affected), *map(protocol_of_facts, changed)]
    return set(filter(None, slugs))


def tests_of_protocols(protocols: set[str], texts: Texts) -> set[str]:
    """Find the protocols' own test files, and the library's shared ones that concern them.

    A shared file concerns those that it names in a string, or all if it compares their goldens.
    """
    slugs = set(filter(None, map(protocol_of_package, texts)))
    found = set()
    for name, text in texts.items():
        if not (name.startswith("tests/library/") and is_test_file(name)):
            continue
        if owner := protocol_of_test_file(name, slugs):
            concerned = {owner}
        elif "golden(" in text:
            concerned = slugs
        else:
            concerned = set(re.findall(r'"([a-z][a-z0-9-]*)["/?]', text))
        if concerned & protocols:
            found.add(name)
    return found
