"""The editor and Python agree on a protocol's files: in a link, in a .zip, and the shared ones."""

import pytest

from protocols.own_file.migration import migrated
from protocols.own_file.migration_table import TABLE
from protocols.own_file.packages import package_at
from protocols.own_file.shared_files import with_shared_files
from protocols.teaching.homework.linked_code import comparable, texts_in
from tests.own_file.test_migration import IMPORTS
from tests.released.test_edited_code import LINKS
from tests.support.in_node import answers_of_script
from tests.support.own_file.source_links import source_in
from tests.support.serving import ROOT

MAIN = "library/lock.py"
SOURCE = {
    "main": MAIN,
    "files": {
        MAIN: "# Größe\nfrom .rules import Lock\n",
        "library/lock/rules.py": "".join(f"VALUE_{number} = {number**7}\n" for number in range(99)),
        "library/_shared/poll/votes.py": "VOTES = 1\n",
        "services/quorums.py": "QUORUM = 2\n",
    },
}


def texts_of(folder):
    root = ROOT / "protocols"
    return {
        path.relative_to(root).as_posix(): path.read_text("utf-8") for path in folder.rglob("*.py")
    }


def test_both_find_the_same_shared_files_for_each_protocol():
    packages = [texts_of(path.parent) for path in ROOT.glob("protocols/library/[!_]*/__init__.py")]
    expected = []
    for files in packages:
        main = next(name for name in files if name.endswith("/__init__.py"))
        expected.append(sorted(with_shared_files(main, files).keys() - files.keys()))
    assert any(expected)
    find = """(files) => page.importedSharedFiles(
        Object.keys(files), (path) => files[path] ?? shared[path]).sort()"""
    shared = texts_of(ROOT / "protocols/library/_shared")
    assert answers_of_script("editor/shared-files.js", find, packages, shared) == expected


@pytest.mark.slow
def test_both_migrate_stored_code_alike():
    sources = [source_in(one["link"]) for one in LINKS.values()]
    paths = (MAIN, "library/lock/rules.py", "services/generals.py", "library/_shared/subjects.py")
    sources += [{"main": MAIN, "files": {path: old}} for path in paths for old in IMPORTS]
    migrate = "({ files }) => page.migrated(files, shared)"
    answers = answers_of_script("editor/migration.js", migrate, sources, TABLE)
    assert answers == [migrated(**one) for one in sources]


def test_python_reads_the_code_in_the_editors_link():
    [encoded] = answers_of_script("editor/source-link.js", "page.encodeSource", [SOURCE])
    assert texts_in(encoded) == comparable(**SOURCE)


def test_both_read_the_same_package_from_the_editors_zip(tmp_path):
    write_and_read = """(source) => {
        const zip = page.zipOf(source);
        const { folder, files } = page.packageIn(zip);
        const texts = Object.entries(files).map(([path, bytes]) => [path, `${Buffer.from(bytes)}`]);
        return [[...zip], folder, Object.fromEntries(texts)];
    }"""
    [(data, folder, texts)] = answers_of_script("editor/source-zip.js", write_and_read, [SOURCE])
    (tmp_path / "download.zip").write_bytes(bytes(data))
    package = package_at(tmp_path / "download.zip")
    assert package.name == folder == "lock"
    assert {path: content.decode() for path, content in package.contents.items()} == texts
    assert sorted(texts.values()) == sorted(SOURCE["files"].values())
