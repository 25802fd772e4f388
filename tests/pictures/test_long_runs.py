"""An export of a long link does only the work for what it shows."""

import gzip
import json
import re
from itertools import count
from pathlib import Path

import pytest

from playground.infrastructure.render_pool import child
from playground.infrastructure.render_pool.job import Job
from protocols import Run, errors, parse, pictures
from protocols.__main__ import main
from protocols.frontends.cli import progress
from protocols.pictures import PictureOptions
from protocols.pictures.content.beginning import shortened
from protocols.pictures.preparation import run_for_export

RAFT = "raft/?n=3&live=1&until=1000000"
SWIM = "swim/?live=1&until=1000000"
FORMATS = [
    pictures.svg,
    pictures.slide_svg,
    pictures.storyboard_svg,
    pictures.view_svg,
    pictures.mermaid,
    pictures.text,
]


@pytest.mark.parametrize("write", FORMATS)
@pytest.mark.parametrize("options", [PictureOptions(ticks=(5, 20)), PictureOptions(events=30)])
def test_a_part_is_simulated_alone_and_looks_as_in_the_finished_run(write, options):
    scenario = parse("raft/?n=3&live=1&until=120&do=crash:s1@12&do=recover:s1@60")
    run, callers = run_for_export(scenario, "svg"), Run(scenario)
    assert write(run, options) == write(callers, options)
    assert run.world.now < 30 and callers.done


def test_a_storyboard_ends_with_its_last_panel():
    run = Run(parse(RAFT))
    assert pictures.storyboard_svg(run, PictureOptions(panels=(8, 17)))
    assert len(run.events) < 2_100


@pytest.mark.soak
def test_a_diagram_shows_the_beginning_and_its_advice_gives_the_next_part():
    run, pattern = Run(parse(SWIM)), r"add ticks=(\d+)-1000000"
    first = int(re.search(pattern, pictures.svg(run, PictureOptions(show_all=True)))[1])
    following = PictureOptions(ticks=(first, 1_000_000))
    assert int(re.search(pattern, pictures.svg(run, following))[1]) > first > 0
    assert "Too long for Mermaid" in pictures.mermaid(run, following)
    assert len(run.events) < 5_000


@pytest.mark.slow
def test_folded_ticks_go_on_only_to_the_last_intervention():
    run = Run(parse(f"{RAFT}&do=crash:s1@1500"))
    picture = pictures.svg(run)
    assert "S1 is down" in picture and "Not drawn" in picture and run.world.now < 2_000


@pytest.mark.parametrize(
    ("link", "until"),
    [
        (RAFT, 100),
        (f"{RAFT}&do=pause:s1@10-5000", 5_080),
        ("raft/?n=3&live=1&until=2400", 2_400),
        ("raft/?n=3&live=1&until=14400&do=crash:s1@14000", 14_400),
        ("raft/?n=3&until=1000000&do=crash:s1@0&do=crash:s2@0", 100),
        ("nakamoto/?until=1000000", 1_000_000),  # it ends at its goal
    ],
)
def test_the_last_tick_of_a_preview(link, until):
    assert shortened(parse(link)).until == until


def test_a_preview_waits_for_a_dropped_message_and_names_its_tick():
    events = Run(parse("raft/?n=3&live=1&until=200")).finish().events
    late = [one for one in events if one.kind == "message-delivered"][-1]
    body = child.answer(Job("story.json", f"{RAFT}&do=drop:{late.message}"))
    summary, _ = json.loads(gzip.decompress(body.gzipped))
    assert summary.startswith(f"Up to tick {late.at + 80}: ") and "was dropped" in summary


@pytest.fixture
def clock(monkeypatch):
    """Each step of the renderer takes a tenth of a second."""
    seconds = count(step=0.1)
    monkeypatch.setattr(child, "process_time", seconds.__next__)
    return seconds


@pytest.mark.parametrize("kind", ["run.txt", "run.json", "slide.svg", "storyboard.svg", "view.svg"])
def test_the_server_refuses_early_and_its_advice_works(kind, clock):
    link = f"{RAFT}&do=crash:s1@900000"
    refusal = child.answer(Job(kind, link))
    assert isinstance(refusal, errors.LimitReached) and next(clock) < 1
    advised = {
        "ticks=0-50.": Job(kind, link, PictureOptions(ticks=(0, 50))),
        "until=50.": Job(kind, link.replace("until=1000000", "until=50")),
    }
    assert child.answer(advised[refusal.hint.split()[-1]]).gzipped


@pytest.mark.usefixtures("clock")
def test_a_preview_that_would_take_too_long_is_neutral():
    preview = child.answer(Job("preview.png", f"{RAFT}&do=crash:s1@900000"))
    assert preview == child.answer(Job("neutral.png", parse(RAFT).protocol.title))


def test_the_exit_status_covers_later_ticks(capsys):
    assert main(["run", "raft", "--preset", "forgotten-vote", "--ticks", "0-1"]) == 1
    assert capsys.readouterr().err == ""


def test_a_long_export_shows_progress_and_ctrl_c_leaves_the_old_file(tmp_path, monkeypatch, capsys):
    def times():
        yield from (0, 5, 5)
        raise KeyboardInterrupt

    monkeypatch.setattr(progress, "monotonic", times().__next__)
    file = Path(tmp_path, "run.txt")
    file.write_text("before", "utf-8")
    assert main(["export", RAFT, "--output", str(file)]) == 130
    assert re.search(r"Ctrl\+C.*\n.*tick \d+ of at most 1,000,000", capsys.readouterr().err)
    assert [one.read_text("utf-8") for one in tmp_path.iterdir()] == ["before"]
    assert main(["export", RAFT, "--output", str(tmp_path / "missing" / "run.txt")]) == 2
