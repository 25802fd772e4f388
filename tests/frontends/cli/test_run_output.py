"""`run` with the formats and options of pictures."""

import json
import sys

import pytest

import protocols
from protocols import pictures
from protocols.__main__ import main

SLUG = "byzantine-generals"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "export"),
    [
        ("run.svg", pictures.svg),
        ("Übung 1.2.PNG", pictures.png),
        ("run.gif", pictures.gif),
        ("run.mmd", pictures.mermaid),
        ("run.txt", pictures.text),
    ],
)
def test_the_suffix_selects_the_format(name, export, tmp_path):
    options = "--theme dark --ticks 0-3 --events 12 --width 100".split()
    assert main(["run", SLUG, *options, "--output", str(tmp_path / name)]) == 0
    run = protocols.Run(protocols.parse(SLUG))
    expected = export(run, pictures.PictureOptions("dark", (0, 3), 12))
    content = (tmp_path / name).read_bytes()
    assert (content.decode() if isinstance(expected, str) else content) == expected


SEES_WARNING = (
    "Warning: Part of the link is left out. Only a web page can show what one node sees (sees=).\n"
)


@pytest.mark.parametrize(
    "command",
    ["run", "run --format json", "run --format url", "export --format svg --output -"],
)
def test_the_view_of_one_node_is_left_out_with_a_warning(command, capsys):
    link = f"{SLUG}/?n=3&do=traitor:2:flip#title=Two"
    status = main([*command.split(), link])
    whole = capsys.readouterr()
    assert main([*command.split(), f"{link}&sees=1"]) == status
    assert (whole.err, *capsys.readouterr()) == ("", whole.out, SEES_WARNING)


@pytest.mark.parametrize("fragment", ["sees=", "title=sees=1", "vs=n=5%26sees=1"])
def test_a_link_without_the_view_of_one_node_gets_no_warning(fragment, capsys):
    assert main(["run", f"{SLUG}/?n=4#{fragment}"]) == 0
    assert not capsys.readouterr().err


def test_json_carries_the_link(tmp_path):
    assert main(["run", SLUG, "n=5", "--output", str(tmp_path / "run.json")]) == 0
    link = json.loads((tmp_path / "run.json").read_bytes())["link"]
    assert link == "/" + protocols.parse(f"{SLUG}/?n=5").text


def test_a_png_goes_to_a_pipe_but_not_to_a_terminal(capsysbinary, monkeypatch):
    assert main(["run", SLUG, "--format", "png"]) == 0
    assert capsysbinary.readouterr().out.startswith(b"\x89PNG")
    monkeypatch.setattr(sys.stdout, "isatty", lambda: True)
    assert main(["run", SLUG, "--format", "png"]) == 2
    out, err = capsysbinary.readouterr()
    assert not out and b"--output run.png" in err


@pytest.mark.parametrize(
    ("options", "sentence"),
    [
        ("--ticks 5", "such as 10-40"),
        ("--ticks 9-2", "smaller one first"),
        ("--events -1", "whole number"),
        ("--theme blue", "dark"),
        ("--format png", "does not match"),
        ("--format url", "writes no file"),
        ("--output run.pdf", ".svg, .png"),
        ("--output missing/run.svg", "Cannot write"),
    ],
)
def test_a_bad_option_is_explained_and_changes_no_file(
    options, sentence, tmp_path, monkeypatch, capsys
):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "old.svg").write_text("old")
    assert main(["run", SLUG, "--output", "old.svg", *options.split()]) == 2
    assert sentence in capsys.readouterr().err
    assert [one.read_text() for one in tmp_path.iterdir()] == ["old"]


def test_a_storyboard_takes_ticks_and_a_view_that_show_lists(capsys):
    assert main(["show", SLUG]) == 0
    assert "majorities:NODE" in capsys.readouterr().out
    assert main(["run", SLUG, "--panels", "4,12", "--view", "reports", "--format", "svg"]) == 0
    run, options = protocols.Run(protocols.parse(SLUG)), pictures.PictureOptions(panels=(4, 12))
    assert capsys.readouterr().out == pictures.storyboard_svg(run, options)
    assert main(["run", SLUG, "--storyboard"]) == 2
    assert "SVG or PNG, not text" in capsys.readouterr().err


def test_a_slide_shows_one_moment(capsys):
    assert main(["run", SLUG, "--slide", "--events", "20", "--format", "svg"]) == 0
    run, options = protocols.Run(protocols.parse(SLUG)), pictures.PictureOptions(events=20)
    assert capsys.readouterr().out == pictures.slide_svg(run, options)
    assert main(["run", SLUG, "--slide", "--storyboard", "--format", "svg"]) == 2
    assert "Choose one of them" in capsys.readouterr().err
