"""A result from the build is used only by the code that computed it."""

from importlib.util import module_from_spec
from inspect import unwrap

import pytest

from playground.features.pages import prebuilt
from playground.features.pages.table_cells import row_cells
from playground.infrastructure.config import code_digests

RUN = "two-generals/?seed=1"
USED = ("kernel/run.py", "library/_shared/__init__.py", "library/two_generals/__init__.py")
UNUSED = ("library/raft/__init__.py", "teaching/lessons/tours/a.md", "kernel/__pycache__/run.pyc")


@pytest.fixture
def start(tmp_path):
    """Gives the module as a new process has it, with a small protocols/ of its own."""
    for path in (*USED, *UNUSED):
        (file := tmp_path / "protocols" / path).parent.mkdir(parents=True, exist_ok=True)
        file.touch()

    def started():
        digests = new_copy(code_digests, PROTOCOLS=tmp_path / "protocols")
        file = tmp_path / "prebuilt.json.gz"
        return new_copy(prebuilt, FILE=file, simulation_digest=digests.simulation_digest)

    return started


def new_copy(module, **replaced):
    copy = module_from_spec(module.__spec__)
    module.__spec__.loader.exec_module(copy)
    vars(copy).update(replaced)
    return copy


@pytest.mark.parametrize("changed", [*USED, *UNUSED, "own"])
def test_a_result_is_computed_again_only_if_its_code_has_changed(start, tmp_path, changed):
    calls = []

    def draw(text: str) -> str:
        calls.append(text)
        return f"<svg>{text}</svg>"

    build, server = start(), start()
    picture = build.prebuilt(draw)(RUN)
    build.write_computed()
    if changed == "own":
        server.own_slugs = lambda: ("two-generals",)
    else:
        (tmp_path / "protocols" / changed).write_bytes(b"new")
    assert server.prebuilt(draw)(RUN) == picture
    assert len(calls) == (1 if changed in UNUSED else 2)


def test_a_stored_result_has_the_types_of_a_computed_one(start):
    build = start()
    computed = build.prebuilt(unwrap(row_cells))("raft", 1)
    build.write_computed()
    assert repr(start().prebuilt(unwrap(row_cells))("raft", 1)) == repr(computed)
