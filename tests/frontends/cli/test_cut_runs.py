"""A run that a limit cuts short says so in each format, and in the exit status."""

import json

import pytest

from protocols import Run, parse, pictures
from protocols.__main__ import main
from protocols.pictures.preview.preview_card import preview_svg, preview_words

LATE_CRASH = "raft/?n=3&live=1&until=500&do=crash:s1@400"
CUT = "cut short at tick"


@pytest.fixture(autouse=True)
def _low_limit(monkeypatch):
    monkeypatch.setattr("protocols.kernel.simulation.live_run.events_max", 150)
    monkeypatch.setattr("protocols.kernel.simulation.live_run.LIVE_EVENTS_PER_TICK", 0)


@pytest.mark.parametrize("command", ["run", "export"])
@pytest.mark.parametrize(
    "options",
    ["svg", "mermaid", "text", "json", "svg --slide", "svg --storyboard", "svg --ticks 0-3"],
)
def test_each_format_names_the_cut(command, options, capsys):
    assert main([command, LATE_CRASH, "--output", "-", "--format", *options.split()]) == 3
    written, warned = capsys.readouterr()
    assert CUT in written and CUT in warned
    assert "no effect" not in written


def test_too_many_messages_in_flight_cut_a_run_too(monkeypatch, capsys):
    monkeypatch.setattr("protocols.kernel.simulation.live_run.in_flight_max", 1)
    assert main(["run", LATE_CRASH]) == 3
    assert "too many messages" in capsys.readouterr().err


def test_a_fault_after_the_cut_is_not_ineffective(capsys):
    main(["run", LATE_CRASH, "--format", "json"])
    report = json.loads(capsys.readouterr().out)
    assert report["ineffective"] == []
    assert [one["text"] for one in report["unreached"]] == ["crash:s1@400"]


def test_a_violation_before_the_cut_decides_the_status(capsys):
    link = "two-phase-commit/?n=2&mutation=doubt-aborts&do=fire:p1.decision@1"
    count = len(Run(parse(link)).finish().events)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("protocols.kernel.simulation.live_run.events_max", count - 3)
        assert main(["run", link]) == 1
    assert CUT in capsys.readouterr().err


def test_the_ticks_do_not_change_the_status():
    endless = "raft/?n=3&live=1&until=1000000"
    assert main(["run", endless, "--ticks", "0-1"]) == main(["run", endless]) == 3


def test_the_picture_of_a_beginning_names_a_cut_before_a_fault(monkeypatch):
    monkeypatch.setattr("protocols.kernel.simulation.live_run.events_max", 3_500)
    scenario = parse("raft/?n=7&t=6&h=1&live=1&until=5000&do=crash:s5@4400")
    assert CUT in pictures.mermaid(Run(scenario))


def test_previews_views_frames_and_notebooks_name_the_cut():
    run = Run(parse(LATE_CRASH))
    assert "Cut short at tick" in preview_svg(run)
    assert CUT in preview_words(run, run.scenario)[1]
    assert CUT in pictures.preview_headline(run)
    frames = pictures.animation_frames(run, pictures.PictureOptions(), 2)
    for picture in (pictures.view_svg(run), *frames):
        assert "cut short" in picture.partition("</metadata>")[2]


def test_a_traitor_in_a_protocol_for_crashes_is_not_called_no_faulty_node(capsys):
    main(["run", "multi-paxos/?n=3&live=1&until=9&do=traitor:r1:higher_ballot@7"])
    written = capsys.readouterr().out
    assert "Faulty nodes: 0" not in written
    assert "Faults: traitor 1. The protocol's guarantees do not cover this run" in written


def test_a_measurement_counts_the_runs_that_were_cut(monkeypatch, capsys):
    monkeypatch.setattr("protocols.kernel.simulation.live_run.events_max", 10)
    main(["measure", "gossip", "--seeds", "2", "--format", "csv"])
    assert "cut short by a limit at,ticks,2," in capsys.readouterr().out
