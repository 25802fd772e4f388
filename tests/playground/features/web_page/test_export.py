"""`parley export`: what the web page contains, and what the command says."""

import io
import re
import shutil
import subprocess
import sys
from base64 import b64decode
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import quote

import pytest

import protocols
from playground.__main__ import main
from protocols import pictures
from protocols.__main__ import main as protocols_main
from protocols.own_file.template import protocol_text
from tests.support.installed import environment
from tests.support.longest_words import LONGEST
from tests.support.saved_data import data_of, unpacked
from tests.support.serving import ROOT

RUN = protocols.parse("two-phase-commit/?n=2&do=drop:p1~c.Vote")
OTHER = protocols.parse("two-phase-commit/?n=2&seed=2")


@pytest.fixture(autouse=True)
def in_an_empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    monkeypatch.chdir(tmp_path)
    yield
    protocols.forget_source()


def exported(*words: str) -> str:
    assert main(["export", *words, "--output", "run.html"]) == 0
    return Path("run.html").read_text("utf-8")


def digest_of(scenario: protocols.Scenario) -> str:
    return protocols.Run(scenario).finish().digest()


def test_the_page_has_the_run_and_begins_with_its_link(capsys):
    page = exported(RUN.text)
    size = Path("run.html").stat().st_size
    assert capsys.readouterr() == (f"Wrote run.html ({round(size / 1000)} kB).\n", "")
    assert size < 1_000_000
    assert data_of(page)["recordings"][RUN.text]["ends"][-1]["digest"] == digest_of(RUN)
    assert protocols.parse(re.search('"parley-link" content="(.*?)"', page[:500])[1]) == RUN
    assert "<!--parley:" not in page
    assert len(exported(RUN.text, "--embed")) < len(page)


@pytest.mark.parametrize(
    "place",
    [
        "http://127.0.0.1:8000/{}/",
        "https://name.github.io/course/parley/{}/",
        "https://name.github.io/learn/{}/index.html",
        "https://parley.example/embed/{}/",
    ],
)
def test_a_link_may_come_from_any_site(place: str, capsys):
    link = f"{place.format(RUN.slug)}?{RUN.query}#e=3"
    assert data_of(exported(link))["scenario"] == RUN.text
    capsys.readouterr()
    main(["run", link, "--format", "url"])
    assert protocols.parse(capsys.readouterr().out) == RUN


@pytest.mark.parametrize(
    "pasted",
    [str, lambda link: f"„{link}“.", lambda link: link.replace("&", "&amp;"), quote],
    ids=["as it is", "quoted", "from HTML", "encoded"],
)
def test_the_fragment_keeps_goal_position_and_compared_run_but_no_secret(pasted):
    kept = f"#goal=agreement&with=drop.1,crash.1&locked&e=4&b={digest_of(RUN)[:8]}"
    page = exported(pasted(f"/{RUN.text}{kept}&k=hostsecret&vs=n=2%26seed=2"))
    data = data_of(page)
    assert data["fragment"] == f"{kept}&vs={OTHER.query.replace('&', '%26')}"
    assert list(data["recordings"]) == [RUN.text, OTHER.text]
    assert "hostsecret" not in page + unpacked(page)


def test_a_twin_and_the_view_of_its_second_copy_are_kept():
    data = data_of(exported(r"two-phase-commit/?do=twin:c:p1/p2@0#sees=c\_b"))
    assert data["link"].endswith("&do=twin:c:p1/p2@0#sees=c_b")


def test_options_change_the_run_and_the_old_digest_is_left_out():
    data = data_of(exported(f"{RUN.text}#e=4&b={digest_of(RUN)[:8]}", "n=3"))
    assert (protocols.parse(data["scenario"]).values["n"], data["fragment"]) == (3, "#e=4")


def test_a_link_without_a_query_has_the_run_that_its_page_shows():
    first = protocols.describe("bully")["first_scenario"]
    assert data_of(exported("https://parley.example/bully/?utm_source=x"))["scenario"] == first


def test_a_preset_comes_with_its_compared_run_and_its_suggested_change():
    presets = {one["name"]: one for one in protocols.describe("byzantine-generals")["presets"]}
    preset = next(one for one in presets.values() if one["beside"] and one["action"])
    wanted = {preset["query"], presets[preset["beside"]]["query"], preset["action"]["query"]}
    page = exported("byzantine-generals", "--preset", preset["name"])
    assert set(data_of(page)["recordings"]) == wanted


@pytest.mark.slow
@pytest.mark.parametrize(("crash", "last"), [(100, 350), (900_000, 1250)])
def test_a_live_run_goes_on_for_a_minute_after_its_last_fault(crash: int, last: int):
    scenario = protocols.parse(f"raft/?n=2&live=1&until=50&do=crash:s1@{crash}")
    ((key, recording),) = data_of(exported(scenario.text))["recordings"].items()
    assert key == scenario.text.replace("&until=50", "")
    first, *_, end = recording["ends"]
    assert (first["until"], first["digest"], end["until"]) == (50, digest_of(scenario), last)


@pytest.mark.slow
def test_the_still_picture_does_not_grow_with_the_run():
    pages = [exported(f"raft/?n=3&live=1&until={until}") for until in (100, 1000)]
    short, long = (len(re.search('<img src="data:image/svg[^>]*', one)[0]) for one in pages)
    assert long < 2 * short


@pytest.mark.soak
@pytest.mark.parametrize("fragment", ["", "#e=5", "#e=0", "#e=99999"])
def test_the_still_picture_shows_the_moment_at_which_the_page_opens(fragment: str):
    scenario = protocols.preset("raft", "forgotten-vote")
    events = protocols.Run(scenario).finish().events
    violation = next(one for one in events if one.kind == "property-violated")
    last = events[: int(fragment[3:]) or 1][-1] if fragment else violation
    picture = re.search('<img src="data:image/svg.*?,(.*?)"', exported(scenario.text + fragment))
    assert f"Raft, tick {last.at}." in b64decode(picture[1]).decode()


@pytest.mark.slow
def test_the_still_picture_ends_with_the_link_although_the_recording_goes_on():
    scenario = protocols.parse("raft/?n=3&live=1&until=150&do=crash:s1@30&do=crash:s2@140")
    picture = re.search('<img src="data:image/svg.*?,(.*?)"', exported(scenario.text))
    assert b64decode(picture[1]).decode() == pictures.slide_svg(protocols.Run(scenario))


@pytest.mark.soak
@pytest.mark.parametrize("form", ["my lock.py", "my_lock", "my_lock.zip"])
def test_own_code_is_only_in_a_page_that_may_be_changed(form: str, tmp_path: Path):
    code = protocol_text("lock") + "# my private remark\n"
    Path("my lock.py").write_text(code, "utf-8")
    Path("my_lock").mkdir()
    Path("my_lock/__init__.py").write_text(code, "utf-8")
    shutil.make_archive("my_lock", "zip", ".", "my_lock")
    file = str(tmp_path / form)

    page = exported(file)
    assert data_of(page)["description"]["title"] == "Lock"
    assert data_of(page)["edited"]
    assert not re.search(f"private remark|{tmp_path.name}", page + unpacked(page))

    page = exported(file, "https://parley.example/new/?n=3#src=1abc&e=2", "--changes")
    data = data_of(page)
    assert tmp_path.name not in unpacked(page)
    assert (data["scenario"], data["fragment"]) == ("my-lock/?n=3&seed=1", "#e=2")
    assert protocols.use_source(**data["source"]) == "my-lock"
    assert "source" not in data_of(exported(file, "bully", "--changes"))


def test_the_text_of_a_protocol_stays_text():
    title = "</title><script>alert(1)</script><!--parley:python--> \\\\1 é"
    Path("lock.py").write_text(protocol_text("lock").replace('"Lock"', f'"{title}"'), "utf-8")
    page = exported("lock.py")
    assert "<script>alert" not in page
    assert "<!--parley:" not in page


def test_the_author_is_warned_of_a_state_view_that_fails(capsys):
    code = protocol_text("lock").replace("return Grid(", "return 1 / 0 and Grid(")
    Path("lock.py").write_text(code, "utf-8")
    exported("lock.py")
    assert re.match(r"Warning: lock\.py, line \d+: ZeroDivisionError", capsys.readouterr().err)


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("export raft", "Add --output run.html"),
        ("export raft --output run.pdf", ".json, .html"),
        ("export raft --output run.svg --embed", "--embed is only for a web page"),
        ("export raft --output run.json --changes", "--changes is only for a web page"),
        ("export raft --output run.html --events 0", "--events is for pictures"),
        ("export raft --output run.html --format svg", "does not match"),
        ("export raft --output missing/run.html", "Cannot write “missing/run.html”"),
        ("export raft/?n=3#vs=n=99 --output run.html", "The run to compare with"),
        ("export http://x.example/raft/edit/?n=3#src=1a --output run.html", "Download the code"),
        ("export http://x.example/s/abc123 --output run.html", "a short link"),
        ("export http://x.example/learn/raft/ --output run.html", "a link to a tour"),
        ("export http://x.example/history/#text=abc --output run.html", "a link to a history"),
        ("export http://x.example/compare/raft/paxos/ --output run.html", "a comparison"),
        ("run raft --output run.html", "Use `parley export`"),
        ("run raft --output run.pdf", "`parley export` also writes .html"),
    ],
)
def test_what_is_not_possible_gets_a_sentence_and_no_file(line: str, said: str, capsys):
    assert main(line.split()) == 2
    assert said in capsys.readouterr().err
    assert not any(Path().iterdir())


def test_the_simulation_alone_exports_pictures_and_names_the_command_for_pages(capsys):
    assert protocols_main(["export", RUN.text, "--output", "run.html"]) == 2
    assert "parley export" in capsys.readouterr().err
    assert protocols_main(["export", RUN.text, "--slide", "--output", "exported.svg"]) == 0
    protocols_main(["run", RUN.text, "--slide", "--output", "run.svg"])
    assert Path("exported.svg").read_bytes() == Path("run.svg").read_bytes()


def test_the_page_may_go_to_standard_output(capsysbinary):
    assert main(["export", RUN.text, "--format", "html", "--output", "-"]) == 0
    assert capsysbinary.readouterr().out.decode() == exported(RUN.text)


def in_a_process(setup: str, *words: str) -> subprocess.CompletedProcess[str]:
    code = f"import sys; {setup}; from playground.__main__ import main; sys.exit(main())"
    return subprocess.run(
        [sys.executable, "-B", "-c", code, "export", RUN.text, *words],
        env=environment(PYTHONPATH=str(ROOT), DJANGO_SETTINGS_MODULE="of.another.project"),
        capture_output=True,
        text=True,
        check=False,
    )


@pytest.mark.slow
def test_a_full_disk_leaves_the_old_file():
    Path("run.html").write_text("before", "utf-8")
    limit = "import resource; resource.setrlimit(resource.RLIMIT_FSIZE, (9999, 9999))"
    done = in_a_process(limit, "--output", "run.html")
    assert (done.returncode, done.stderr) == (
        2,
        "parley: Cannot write “run.html”: File too large.\n",
    )
    assert {one.name: one.read_text("utf-8") for one in Path().iterdir()} == {"run.html": "before"}


def test_a_symbolic_link_and_the_permissions_stay():
    Path("target.html").touch(0o640)
    Path("run.html").symlink_to("target.html")
    assert exported(RUN.text) == Path("target.html").read_text("utf-8")
    assert Path("target.html").stat().st_mode & 0o777 == 0o640


@pytest.mark.soak
def test_it_needs_no_settings_and_no_module_that_windows_lacks():
    unix = "sys.modules.update(dict.fromkeys(['fcntl', 'grp', 'pwd', 'resource', 'termios']))"
    done = in_a_process(unix, "--changes", "--output", "run.html")
    assert (done.returncode, done.stderr) == (0, "")


@pytest.mark.slow
def test_a_picture_needs_no_django():
    done = in_a_process("sys.modules['django'] = None", "--output", "run.svg")
    assert (done.returncode, done.stderr) == (0, "")


CHALLENGE = "pbft/?f=1&requests=1&patience=8&seed=1#goal=answered&with=crash.2"


@pytest.mark.parametrize("options", [(), ("--embed",), ("--embed", "--changes")], ids=" ".join)
def test_a_page_without_the_challenge_says_how_to_keep_it(options: tuple[str, ...], capsys):
    exported(CHALLENGE, *options)
    assert re.search("challenge.*--changes, and without --embed", capsys.readouterr().err)


def test_a_page_with_the_challenge_has_no_warning(capsys):
    assert "goal=answered" in data_of(exported(CHALLENGE, "--changes"))["fragment"]
    assert capsys.readouterr().err == ""


@pytest.mark.parametrize("name", ["run.svg", "run.txt", "run.json"])
def test_a_picture_says_that_it_lacks_the_challenge_and_has_it_in_its_link(name: str, capsys):
    assert main(["export", f"{CHALLENGE}&locked", "--output", name]) == 0
    assert "Only a web page can show the challenge" in capsys.readouterr().err
    written = Path(name).read_text("utf-8").replace("&amp;", "&")
    assert "#goal=answered&with=crash.2&locked" in written


@pytest.mark.soak
@pytest.mark.parametrize("more", ["run.html", "run.html n=3", "run.svg --storyboard"])
def test_the_longest_notes_are_exported(more: str, capsys):
    words = more.split()
    assert main(["export", f"raft/?n=3&until=20#{LONGEST.fields}", "--output", *words]) == 0
    file = Path(words[0]).read_text("utf-8")
    assert file.count(quote(LONGEST.notes["1"])) >= len(LONGEST.notes)
    assert "eft out" not in capsys.readouterr().err


def test_a_link_that_is_too_long_for_a_shell_comes_from_standard_input(monkeypatch, capsys):
    monkeypatch.setattr(sys, "stdin", io.StringIO(f"{RUN.text}#{LONGEST.fields}\n"))
    assert main(["run", "-", "--format", "url"]) == 0
    link = capsys.readouterr().out
    assert protocols.parse(link) == RUN and LONGEST.fields in link
