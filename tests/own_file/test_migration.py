"""Code that was stored before its imports moved still runs, or says why its edit cannot."""

import pytest

import protocols
from protocols.kernel.common.errors import ProtocolMistake
from protocols.own_file.loading import use_file
from protocols.own_file.migration import migrated
from protocols.own_file.migration_table import TABLE
from protocols.own_file.original_sources import original_sources
from tests.own_file.test_packages import count, inside, use, zipped
from tests.support.own_file.packages import changed, write_files
from tests.support.own_file.texts import GOOD

IMPORTS = (
    "from protocols.services.verb_agreement import with_verb",
    "from protocols.services.verb_agreement import (  # verbs (two)\n    with_verb,\n)",
    "from protocols.services.verb_agreement \\\n    import with_verb",
    "from protocols.services.verb_agreement import *",
    (
        "from protocols.services import (\n    quorums,\n    verb_agreement as verbs,\n)\n"
        "with_verb = verbs.with_verb"
    ),
    "import protocols.services.verb_agreement as verbs\nwith_verb = verbs.with_verb",
    (
        "import protocols.services.verb_agreement\n"
        "with_verb = protocols.services.verb_agreement.with_verb"
    ),
    (
        "from protocols.services import _instances, verb_agreement\n"
        "with_verb = _instances and verb_agreement.with_verb"
    ),
)
MAJORITY = "from protocols.services.quorums import majority"
SIX = 'def majority(n):\n    return len(with_verb(["S1"]))'


@pytest.fixture(autouse=True)
def only_the_library_afterwards():
    yield
    protocols.forget_source()


@pytest.mark.parametrize("line", IMPORTS)
def test_a_package_imports_a_moved_service(line):
    assert count(use(changed("rules.py", MAJORITY, f"{line}\n{SIX}"))) == 6


@pytest.mark.parametrize("line", IMPORTS)
@pytest.mark.parametrize("file", ["one.py", "helper.py"])
def test_a_single_file_and_its_helper_keep_their_lines(line, file, tmp_path):
    files = {"one.py": f"{GOOD}\nimport helper\n", "helper.py": ""}
    text = files[file] = f'{files[file]}{line}\nraise ValueError(with_verb(["S1"]))'
    with pytest.raises(ProtocolMistake, match="S1 has") as raised:
        use_file(write_files(tmp_path, files) / "one.py")
    assert (raised.value.file, raised.value.line) == (file, text.count("\n") + 1)


@pytest.mark.parametrize(
    ("path", "line"),
    [
        ("pings/services/verb_agreement.py", "from protocols.services.verb_agreement import seven"),
        ("pings/_shared/subjects.py", "from .._shared.subjects import seven"),
        ("_shared/subjects.py", "from .._shared import subjects\nseven = subjects.seven"),
    ],
)
def test_a_folder_and_its_zip_keep_the_edit_of_a_moved_file(path, line, tmp_path):
    files = inside("pings/", changed("rules.py", MAJORITY, f"{line}\nmajority = seven"))
    files[path] = "def seven(n):\n    return 7\n"
    assert count(use_file(write_files(tmp_path, files) / "pings")) == 7
    if path.startswith("pings/"):
        assert count(use_file(zipped(tmp_path / "pings.zip", files))) == 7


def test_a_moved_file_still_imports_a_persons_own_shared_file():
    package = changed("rules.py", MAJORITY, "from .._shared.subjects import majority")
    shared = {"subjects.py": "from .mine import majority", "mine.py": "majority = lambda n: 5"}
    assert count(use(package, services=inside("library/_shared/", shared))) == 5


def test_an_edit_that_the_protocol_does_not_import_is_refused():
    edit = {"services/generals.py": "ATTACK = 'retreat'"}
    with pytest.raises(ProtocolMistake, match="its edit would have no effect") as raised:
        protocols.use_source("library/bully.py", edit)
    assert raised.value.file == "library/_shared/generals/generals.py"
    assert protocols.own_slugs() == ()


@pytest.mark.slow
def test_current_code_stays_as_it_is_and_every_moved_file_exists():
    files = original_sources()
    for slug in protocols.catalogue():
        name = f"library/{slug.replace('-', '_')}"
        folders = (f"{name}/", "library/_shared/", "services/")
        source = {path: text for path, text in files.items() if path.startswith(folders)}
        assert migrated(f"{name}.py", source) == source
    assert {f"library/{one.replace('.', '/')}.py" for one in TABLE["modules"].values()} <= {*files}
