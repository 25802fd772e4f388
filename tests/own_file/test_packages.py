"""A protocol that is a package: edited in a link, in a folder, or in a .zip."""

import re
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest

import protocols
from protocols.__main__ import main
from protocols.kernel.common.errors import ProtocolMistake
from protocols.loader import prepare_source
from protocols.own_file.loading import use_file
from tests.support.own_file.packages import INIT, PINGS, SEVEN, changed, write_files
from tests.support.own_file.texts import GOOD, line_of
from tests.support.reference_client import whole, wire_events
from tests.support.serving import ROOT

LIBRARY = Path(protocols.__file__).parent / "library"
COUNT = "self.count += majority(3)"


def use(files, name="pings", services=None):
    texts = {f"library/{name}/{file}": text for file, text in files.items()}
    return protocols.use_source(f"library/{name}.py", texts | (services or {}), trial_run=True)


def count(slug="pings"):
    return whole(f"{slug}/?seed=1").report()["nodes"]["a"]["state"]["count"]


def library_files(name):
    return {path.name: path.read_text("utf-8") for path in (LIBRARY / name).glob("*.py")}


def zipped(path, files, compression=zipfile.ZIP_DEFLATED):
    with zipfile.ZipFile(path, "w", compression) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return path


def inside(folder, files):
    return {f"{folder}{name}": text for name, text in files.items()}


@pytest.mark.parametrize("slug", ["raft", "bully"])
def test_a_prepared_protocol_is_used_once_and_equals_a_fresh_one(slug, monkeypatch):
    def results():
        protocols.use_source(file, {})
        about = protocols.describe(slug)
        return about, whole(about["presets"][0]["query"]).report()

    file = f"library/{slug}.py"
    assert (prepare_source(file), prepare_source(file), protocols.own_slugs()) == (True, False, ())
    assert not prepare_source("library/unknown.py")
    use(PINGS, name=slug)
    assert count(slug) == 2
    checked = []
    monkeypatch.setattr("protocols.loader.check", lambda protocol, _: checked.append(protocol))
    assert results() == results()
    assert len(checked) == 1


def test_a_package_has_the_name_of_its_folder_and_follows_each_edit():
    assert use(PINGS) == "pings"
    assert protocols.describe("pings")["subtitle"] == "Two peers count each other's pings."
    assert (count(), protocols.own_warnings()) == (2, ())
    assert count(use(changed("rules.py", COUNT, "self.count += 5"))) == 5
    assert count(use(PINGS, services=SEVEN)) == 7
    assert count(use(PINGS)) == 2


def test_a_copy_of_a_library_package_is_described_and_runs_as_the_original():
    about, events = protocols.describe("bully"), wire_events(whole("bully/?n=4"))
    original = protocols.get("bully")
    assert protocols.get(use(library_files("bully"), "bully")) is not original
    assert protocols.describe("bully") == about | {"challenges": []}
    assert wire_events(whole("bully/?n=4")) == events


@pytest.mark.parametrize(
    ("missing", "said"), [("narration.py", "narration"), ("__init__.py", "is missing")]
)
def test_the_library_does_not_complete_an_edited_package(missing, said):
    files = library_files("bully")
    del files[missing]
    with pytest.raises(ProtocolMistake, match=said):
        use(files, "bully")


def test_a_replay_imports_every_module_anew():
    files = changed("rules.py", COUNT, "narration.SEEN.append(1)")
    files["narration.py"] += "SEEN = []\n"
    files["__init__.py"] += """
    @safety("At most two pings are seen")
    def few(self, view):
        from .narration import SEEN
        return "Too many." if len(SEEN) > 2 else None
"""
    slug = use(files)
    count(slug)
    assert protocols.explore(protocols.parse(slug), {}).found is None


MISTAKES = {
    "syntax": ("narration.py", 'return "it', 'return ("it', "not valid Python"),
    "handler": ("rules.py", COUNT, "self.count += self.cont", "Did you mean “count”?"),
    "sentence": ("narration.py", '"it has started"', "1 // 0", "ZeroDivisionError"),
    "in a service": ("rules.py", "majority(3)", "majority(None)", "raised in protocols/services/"),
    "query": ("presets.py", '"seed=2"', '"size=2"', "The query of the preset “other”"),
    "twice": ("presets.py", '"other", "Other"', '"plain", "Other"', "Two presets"),
    "message": ("rules.py", "class Peer", "class Pong(Message): pass\nclass Peer", "is missing"),
    "timer": ("rules.py", COUNT, 'self.set_timer("late", 1, why="x")', "no method handles"),
    "mutation": ("rules.py", COUNT, 'self.mutated("lazy")', "not in `mutations`"),
    "no default": ("rules.py", "count: int = 0", "count: int", "needs a default value"),
    "signature": ("rules.py", "sender, message):", "sender):", "takes other arguments"),
    "field": ("rules.py", "count: int = 0", "count: int = 0; send: int = 0", "cannot be called"),
    "unknown file": ("display.py", "from .rules", "from .rule", "has no file rule.py"),
    "no dot": ("display.py", "from .rules", "from rules", "`from .rules import name`"),
    "unknown name": (
        "display.py", "import Peer", "import Pear", "from 'pings.rules'. Did you mean “Peer”?"
    ),
}  # fmt: skip


@pytest.mark.parametrize("name", MISTAKES)
def test_a_mistake_names_its_file_and_line(name):
    file, old, new, said = MISTAKES[name]
    files = changed(file, old, new)
    with pytest.raises(ProtocolMistake) as raised:
        use(files)
    assert said in raised.value.said
    place = f"library/pings/{file}", line_of(files[file], new.partition("\n")[0])
    assert (raised.value.file, raised.value.line) == place


@pytest.mark.parametrize("old", ['Status("counting")', "str(one.count)"])
def test_a_failing_display_function_or_view_names_its_line(old, tmp_path, capsys):
    files = changed("display.py", old, "1 // 0")
    main(["run", str(write_files(tmp_path / "pings", files)), "--format", "json"])
    line = line_of(files["display.py"], "1 // 0")
    assert f"pings/display.py, line {line}: ZeroDivisionError" in capsys.readouterr().err


def with_parts(parts="(display,)", more="", wiring=""):
    """Pings whose class names `parts`, with more text at the end of display.py."""
    init = INIT.replace("(Protocol):", f"(Protocol, parts={parts}):")
    init = init.replace("    counts = display.counts\n", wiring)
    return PINGS | {"__init__.py": init, "display.py": PINGS["display.py"] + more}


def test_the_parts_of_a_class_give_it_their_views_and_their_result():
    more = (
        "@state_view('Again?')\ndef again(protocol, view):\n    return Grid({'a': {1: Cell(1)}})\n"
    )
    more += "def result_of(protocol, view):\n    return 'Counted.'\n"
    use(with_parts(more=more + "def seats(protocol):\n    return []\n"))
    assert [one.name for one in protocols.get("pings").state_views] == ["counts", "again"]
    assert "Counted." in str(whole("pings/?seed=1").report()["result"])
    assert protocols.own_warnings() == ()


@pytest.mark.parametrize(
    ("files", "file", "line", "said"),
    [
        (with_parts("display"), "__init__.py", "class Pings", "Write `parts=(display,)`"),
        (with_parts(wiring="    counts = 3\n"), "__init__.py", "counts = 3", "declares `counts`"),
        (
            with_parts(more="@state_view('?')\ndef rounds(protocol, view): ...\n"),
            "display.py", "def rounds", "A view cannot be called `rounds`",
        ),
    ],
)  # fmt: skip
def test_a_mistake_about_parts_names_its_file_and_line(files, file, line, said):
    with pytest.raises(ProtocolMistake, match=re.escape(said)) as raised:
        use(files)
    assert raised.value.file == f"library/pings/{file}"
    assert raised.value.line == line_of(files[file], line)


@pytest.mark.parametrize(
    ("file", "old", "new", "said"),
    [
        ("narration.py", '"it has started"', "str(id(1))", "differs from process to process"),
        ("rules.py", "    @started", "    def shown_a(self): pass\n    @started", "`shown_a`"),
        ("rules.py", COUNT, "narration.SEEN = 1", "shared by all nodes"),
        (
            "display.py", "@display_of", "more = state_view('?')(lambda a, b: None)\n@display_of",
            "Add `display` to `parts=(…)` of the class Pings",
        ),
    ],
)  # fmt: skip
def test_a_warning_names_its_file_and_line(file, old, new, said):
    files = changed(file, old, new)
    if "shown_a" in new:
        files["display.py"] = files["display.py"].replace("@display_of(Peer).shown_as\n", "")
    use(files)
    (warning,) = protocols.own_warnings()
    assert said in warning.said
    place = f"library/pings/{file}", line_of(files[file], new.partition("\n")[0])
    assert (warning.file, warning.line) == place


IN_LIBRARY = """
import sys, protocols, protocols.library
protocols.library.__path__.append(sys.argv[1])
for slug in sys.argv[2:]:
    try:
        protocols.Run(protocols.parse(slug)).finish()
    except (protocols.Refused, protocols.errors.ProtocolMistake) as error:
        print(error.sentence)
"""


@pytest.mark.slow
def test_a_mistake_in_a_package_of_the_library_names_its_file_and_line(tmp_path):
    names, places = ("query", "message", "timer", "mutation", "in a service", "syntax"), []
    for number, name in enumerate(names):
        file, old, new, _ = MISTAKES[name]
        files = changed(file, old, new)
        folder = write_files(tmp_path / f"wrong{number}", files)
        line = line_of(files[file], new.partition("\n")[0])
        places.append(f"{folder / file}, line {line}")
    command = [
        sys.executable,
        "-c",
        IN_LIBRARY,
        tmp_path,
        *(f"wrong{n}" for n in range(len(names))),
    ]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True)
    assert [line.partition(": ")[0] for line in done.stdout.splitlines()] == places


@pytest.mark.parametrize("given", ["", "pings", "pings/__init__.py", "pings/rules.py"])
def test_a_folder_and_its_files_stand_for_the_package_with_its_services(given, tmp_path):
    write_files(tmp_path / "pings", PINGS | SEVEN | {"rules copy.py": "(", ".#rules.py": "("})
    assert use_file(tmp_path / given) == "pings"
    assert count() == 7


@pytest.mark.parametrize("name", ["counter.py", "rules.py"])
def test_a_protocol_of_one_file_stays_one_beside_an_init_file(name, tmp_path):
    write_files(tmp_path, {name: GOOD, "__init__.py": f"from .{name[:-3]} import Counter"})
    assert use_file(tmp_path / name) == name[:-3]


ALL = PINGS | SEVEN
ZIPS = {
    "pings.zip": inside("pings/", ALL),
    "pings (1).zip": ALL,
    "Archive.ZIP": inside("./homework/pings (2)/", ALL),
    "finder.zip": inside("pings/", ALL | {".DS_Store": b"\xff", "__pycache__/rules.pyc": b"\xff"})
    | {"__MACOSX/pings/._rules.py": b"\xff", "__MACOSX/__init__.py": b"\xff"},
    "windows.zip": {
        name.replace("/", "\\"): text.replace("\n", "\r\n").encode("utf-8-sig")
        for name, text in inside("pings/", ALL).items()
    },
}


@pytest.mark.parametrize("name", ZIPS)
def test_a_zip_loads_as_programs_write_it(name, tmp_path):
    assert use_file(zipped(tmp_path / name, ZIPS[name])) == "pings"
    assert count() == 7
    assert [one.name for one in tmp_path.iterdir()] == [name]


@pytest.mark.parametrize(
    ("files", "said"),
    [
        ({"counter.py": GOOD}, "has no __init__.py"),
        (inside("a/", PINGS) | inside("b/", PINGS), "has 2 packages, such as a/ and b/"),
        (PINGS | {"large.py": " " * 5_000_000}, "reads up to 5,000,000 bytes"),
        (PINGS | {f"m{number}.py": "" for number in range(200)}, "in 205 files"),
    ],
    ids=["none", "two", "large", "many"],
)
def test_a_zip_without_one_small_package_is_refused(files, said, tmp_path):
    with pytest.raises(protocols.Refused, match=said):
        use_file(zipped(tmp_path / "a.zip", files))


def test_a_damaged_zip_is_refused(tmp_path):
    whole_zip = zipped(path := tmp_path / "a.zip", PINGS).read_bytes()
    for damaged in (b"", whole_zip[:-30], whole_zip[:60] + bytes(20) + whole_zip[80:]):
        path.write_bytes(damaged)
        with pytest.raises(protocols.Refused, match="is damaged"):
            use_file(path)


def test_a_slug_stays_the_library_protocol_beside_a_folder_of_its_name(
    tmp_path, monkeypatch, capsys
):
    write_files(tmp_path / "bully", PINGS)
    write_files(tmp_path / "pings", PINGS)
    (tmp_path / "raft").mkdir()
    monkeypatch.chdir(tmp_path)
    for word, title, is_warned in [
        ("bully", "Bully election", True), ("./bully", "Pings", False), ("bully/", "Pings", False),
        ("pings", "Pings", False), ("raft/", "Raft", False),
    ]:  # fmt: skip
        protocols.forget_source()
        assert main(["show", word, "--format", "json"]) == 0
        printed = capsys.readouterr()
        assert f'"title": "{title}"' in printed.out
        assert ("For the folder, write ./bully" in printed.err) == is_warned
    assert main(["run", "./bully"]) == 0
    assert "run ./bully 'bully/?" in capsys.readouterr().out
