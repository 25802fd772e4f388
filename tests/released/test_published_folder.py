"""A folder that a release has published can be updated, and its pages keep their addresses.

published/27d0431c.zip has the folder's list of files, but only three of the files themselves:
an update treats them all alike, and accepts that some are missing.
"""

from __future__ import annotations

import json
import re
from pathlib import Path
from zipfile import ZipFile

import pytest

from playground.features.static_site.folder import write_folder
from tests.released.keeping import HERE
from tests.support.published import stage_pages

LIST_FILE = ".parley-files.json"
PAGE = re.compile(r"\.(html|md)$")
OF_THE_TEACHER = re.compile(r"\b(tally|week-1|markup)\b")  # the folder had a protocol and lessons
ARCHIVES = sorted((HERE / "published").glob("*.zip"))
each_release = pytest.mark.parametrize("archive", ARCHIVES, ids=lambda one: one.stem)


@each_release
def test_an_update_replaces_the_releases_files_and_keeps_the_teachers(
    archive: Path, tmp_path: Path
):
    with ZipFile(archive) as released:
        released.extractall(tmp_path)
    (tmp_path / "notes.txt").write_bytes(b"the teacher's")

    assert write_folder(tmp_path, {"protocols.json": b"new"}) == []

    left = {one.name: one.read_bytes() for one in tmp_path.iterdir() if one.name != LIST_FILE}
    assert left == {"protocols.json": b"new", "notes.txt": b"the teacher's"}


@each_release
def test_every_page_keeps_its_address(archive: Path, published: Path, unpublished: frozenset[str]):
    with ZipFile(archive) as released:
        paths = json.loads(released.read(LIST_FILE))["files"]
    pages = [path for path in paths if PAGE.search(path) and not OF_THE_TEACHER.search(path)]
    assert pages
    missing = {path for path in pages if not (published / path).is_file()}
    assert missing - stage_pages(unpublished) == set()
