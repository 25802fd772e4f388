"""An update makes only the parts that have changed, and workers make them as this process would."""

import multiprocessing
import os
from concurrent.futures import BrokenExecutor
from contextlib import suppress
from functools import partial
from operator import call
from pathlib import Path
from random import Random

import pytest

from playground.features.static_site.folder import LIST_FILE, write_folder
from playground.features.static_site.parts import VERSION_MARK, Part, Parts
from playground.features.static_site.site import recording_part
from playground.features.static_site.stages import offered_runs
from playground.features.static_site.workers import workers
from protocols import Refused, describe, use_source
from protocols.loader import forget_source
from protocols.own_file.loading import read_source
from tests.support.published import OWN_FILES


def publish(folder: Path, texts: dict[str, int]) -> list[str]:
    """A part for each name. Returns the names of those that were made."""
    made = []

    def make(name: str) -> Part:
        made.append(name)
        page = f"{VERSION_MARK}>\n{texts[name]}".encode()
        return Part({f"{name}/index.html": page, f"{texts[name]}.js": b"1"}, ["favicon.svg"], name)

    parts = Parts(folder, partial(map, call), lambda _: None)
    for name, text in texts.items():
        parts.add(partial(make, name), name, text)
    assert {one.note for one in parts.finish("").values()} == {*texts}
    write_folder(folder, parts.files())
    return made


def files_of(folder: Path) -> dict[Path, bytes]:
    return {one.relative_to(folder): one.read_bytes() for one in sorted(folder.rglob("*.*"))}


def test_only_changed_and_missing_parts_are_made(tmp_path: Path):
    assert publish(tmp_path, {"a": 1, "b": 2, "c": 3}) == ["a", "b", "c"]
    (tmp_path / "3.js").unlink()
    assert publish(tmp_path, {"a": 1, "b": 4, "c": 3}) == ["b", "c"]


def test_a_file_that_somebody_has_changed_is_neither_reused_nor_lost(tmp_path: Path):
    publish(tmp_path, {"a": 1})
    (tmp_path / "1.js").write_bytes(b"mine")
    with pytest.raises(Refused, match=r"changed 1\.js"):
        publish(tmp_path, {"a": 1})
    assert (tmp_path / "1.js").read_bytes() == b"mine"


def test_an_update_equals_a_new_folder_after_interruptions_and_deletions(tmp_path, monkeypatch):
    random, site, rename = Random(1), tmp_path / "site", Path.replace

    def some_texts() -> dict[str, int]:
        return {name: random.randrange(2) for name in random.sample("abcd", 3)}

    def interrupted(*paths: Path) -> None:
        if random.random() < 0.2:
            raise KeyboardInterrupt
        rename(*paths)

    for turn in range(20):
        with monkeypatch.context() as patch, suppress(KeyboardInterrupt):
            patch.setattr(Path, "replace", interrupted)
            publish(site, some_texts())
        for file in files_of(site):
            if file.name != LIST_FILE and random.random() < 0.1:
                (site / file).unlink()
        publish(site, texts := some_texts())
        publish(tmp_path / str(turn), texts)
        assert files_of(site) == files_of(tmp_path / str(turn))


@pytest.fixture
def without_fork():
    before = multiprocessing.get_start_method(allow_none=True)
    multiprocessing.set_start_method("spawn", force=True)
    yield
    multiprocessing.set_start_method(before, force=True)
    forget_source()


@pytest.mark.soak
@pytest.mark.usefixtures("without_fork")
def test_workers_record_an_own_protocol_too_and_report_what_fails():
    slug = use_source(*read_source(OWN_FILES / "tally.py"))
    texts = [describe(slug)["first_scenario"], offered_runs("two-generals")[0]]
    with workers() as start:
        made = start([partial(recording_part, text) for text in texts])
        assert [*made] == [*map(recording_part, texts)]
        with pytest.raises(Refused, match="1000"):
            next(start([partial(recording_part, "raft/?n=1000")]))
        with pytest.raises(BrokenExecutor):
            next(start([partial(os._exit, 1)]))
