"""Chooses the test files of `./dev check`: a core, and those that belong to the changed files.

It reads files and imports none, because importing all tests takes longer than running the core.
All names are relative to the repository, with forward slashes.
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path, PurePosixPath

CORE_FOLDERS = (
    "tests/frontends/",
    "tests/kernel/",
    "tests/playground/infrastructure/wire/",
    "tests/services/",
    "tests/story/",
    "tests/views/",
)
CORE_MARKER = re.compile(r"^(?:@|pytestmark = .*)pytest\.mark\.core\b", re.MULTILINE)
PROTOCOL_CODE = ("protocols/library/", "protocols/services/")
TESTS_OF_OTHER_FILES = {
    "dev": "tests/test_dev.py",
    "docs/": "tests/test_docs.py",
    "README.md": "tests/test_docs.py",
    "CONTRIBUTING.md": "tests/test_docs.py",
    "CHANGELOG.md": "tests/test_docs.py",
    "deploy/": "tests/test_deploy.py",
    "templates/": "tests/playground/features/pages/",
    "tests/released/": "tests/released/",
}
"""for what has no mirror in tests/; a name that ends with a slash stands for all that is in it"""
IMPORT = re.compile(r"^ *from ([\w.]+) import (\([^)]*\)|.*)|^ *import ([\w.]+)", re.MULTILINE)

Texts = Mapping[str, str]
"""the text of each Python file, by its name"""


@dataclass(frozen=True)
class Choice:
    """The test files to import, by which of their tests run."""

    whole_files: frozenset[str]
    """all their short tests"""
    marked_files: frozenset[str]
    """their tests with the marker `core`"""
    protocol_files: frozenset[str]
    """their short tests, except those whose parameter `slug` is not among `protocols`"""
    protocols: frozenset[str]

    @property
    def files(self) -> frozenset[str]:
        return self.whole_files | self.marked_files | self.protocol_files


def read_texts(root: Path) -> dict[str, str]:
    """Read the Python files that `choose` needs. Browser tests are never part of this check."""
    texts = {}
    for folder in ("tests", *PROTOCOL_CODE):
        for path in (root / folder).rglob("*.py"):
            name = path.relative_to(root).as_posix()
            if path.is_file() and not name.startswith("tests/browser/"):
                texts[name] = path.read_text("utf-8", errors="replace")
    return texts


def choose(changed: Iterable[str], texts: Texts) -> Choice:
    """Choose the core and the tests of the changed files, which need not exist any more."""
    tests = {name: text for name, text in texts.items() if is_test_file(name)}
    whole_files = {name for name in tests if name.startswith(CORE_FOLDERS)}
    marked_files = {name for name, text in tests.items() if CORE_MARKER.search(text)}
    changed = list(changed)
    for name in changed:
        whole_files |= tests_beside(name, tests)
    whole_files |= importers(changed, tests)
    protocols = changed_protocols(changed, texts)
    return Choice(
        whole_files=frozenset(whole_files),
        marked_files=frozenset(marked_files),
        protocol_files=frozenset(tests_of_protocols(protocols, texts)),
        protocols=frozenset(protocols),
    )


def is_test_file(name: str) -> bool:
    return name.startswith("tests/") and PurePosixPath(name).match("test_*.py")


def is_within(name: str, place: str) -> bool:
    return name.startswith(place) if place.endswith("/") else name == place


def tests_beside(changed: str, tests: Texts) -> set[str]:
    """Find the tests of a file by its place in the tree."""
    if is_test_file(changed):
        return {changed} & tests.keys()
    for place, place_of_tests in TESTS_OF_OTHER_FILES.items():
        if is_within(changed, place):
            return {name for name in tests if is_within(name, place_of_tests)}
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


def protocol_of_test_file(name: str, slugs: Iterable[str]) -> str | None:
    """Give the slug for tests/library/test_NAME*.py. The longest one wins: raft-kv over raft."""
    stem = name.removesuffix(".py").replace("_", "-") + "-"
    fitting = [slug for slug in slugs if stem.startswith(f"tests/library/test-{slug}-")]
    return max(fitting, key=len, default=None)


def changed_protocols(changed: Iterable[str], texts: Texts) -> set[str]:
    """Find the protocols whose package has changed, or shared code that they use."""
    code = {name: text for name, text in texts.items() if name.startswith(PROTOCOL_CODE)}
    affected = {name for name in changed if name.startswith(PROTOCOL_CODE)}
    newly_affected = set(affected)
    while newly_affected:
        shared = [name for name in newly_affected if not protocol_of_package(name)]
        newly_affected = importers(shared, code) - affected
        affected |= newly_affected
    return set(filter(None, map(protocol_of_package, affected)))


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
