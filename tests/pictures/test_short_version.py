"""The picture of “Copy picture and link” draws the short version where a run has one."""

import re

import pytest

import protocols
from protocols import Run, pictures
from protocols.pictures.content.timeline import SENDS
from protocols.pictures.diagram.layout import NUMBER_PX
from protocols.pictures.diagram.lifeline_shapes import WALL_PX
from protocols.pictures.options import DecisiveOptions, PictureOptions
from protocols.run import short_version_at
from tests.pictures.test_explanations import FIGURE_8
from tests.pictures.test_svg import SLUGS, arrows, run_of, tick_labels
from tests.support.library.preset_runs import annotated_presets
from tests.support.own_file.billing_incident import BILLING, MAIN, QUERY
from tests.support.pictures.svg_geometry import defects, elements, size, texts
from tests.support.random_scenarios import Occurring, edited, makers, random_scenario
from tests.support.seeds import seeded
from tests.support.variants import sampled

DECISIVE = DecisiveOptions()
TITLE = "Short version"
ATTEMPTS_MAX = 12


def sends_among(run, numbers):
    return sum(run.events[number].kind in SENDS for number in numbers)


def margin_numbers(picture):
    """Finds the number and the tick of each fault beside the axis."""
    ticks, found = tick_labels(picture), []
    for text in elements(picture, "text"):
        if text.text.isdigit() and float(text.get("x")) < 25:
            y = float(text.get("y")) - NUMBER_PX / 4
            found.append((int(text.text), max(tick for tick, top in ticks if top <= y + 1)))
    return found


def test_it_draws_only_the_chosen_messages_and_ticks_and_says_so():
    run = run_of(FIGURE_8)
    short = short_version_at(run, len(run.events))
    count, drawn = short.seq + 1, sends_among(run, short.events)
    picture = pictures.svg(run, DecisiveOptions(events=count))
    assert f"{TITLE}: {drawn} of {sends_among(run, range(count))} messages" in texts(picture)
    assert len(arrows(picture)) == drawn
    ticks = sorted({run.events[number].at for number in short.events})
    assert [tick for tick, _ in tick_labels(picture)] == ticks
    assert "Term 5 election" in texts(picture) and "not shown" not in picture
    assert size(picture)[1] < 0.6 * size(pictures.svg(run))[1]


def test_the_number_of_a_cause_stands_where_it_acts():
    picture = pictures.svg(run_of(FIGURE_8), DECISIVE)
    assert margin_numbers(picture)[:3] == [(2, 16), (3, 26), (1, 44)]


def test_a_wall_keeps_its_caption_and_a_liar_its_name():
    picture = pictures.svg(run_of("raft-membership/two-majorities"), DECISIVE)
    assert TITLE in picture and "Partition: S1, S2 | S3, S4, S5" in texts(picture)
    assert any(float(line.get("stroke-width")) == WALL_PX for line in elements(picture, "line"))
    lying = pictures.svg(run_of("pbft/small-quorum"), DECISIVE)
    assert TITLE in lying and texts(lying).count("traitor") == 2  # on its lifeline and below


@pytest.mark.parametrize("write", [pictures.slide_svg, pictures.mermaid, pictures.text])
def test_the_other_formats_leave_out_the_same_messages(write):
    run = run_of(FIGURE_8)
    count = short_version_at(run, len(run.events)).seq + 1
    whole, short = (write(run, kind(events=count)) for kind in (PictureOptions, DecisiveOptions))
    assert "vote refused" in whole and TITLE not in whole
    assert "vote refused" not in short and TITLE in short


def test_it_reveals_nothing_after_its_last_event():
    run = run_of(FIGURE_8)
    harm = short_version_at(run, len(run.events)).seq
    assert TITLE not in pictures.svg(run, DecisiveOptions(events=harm))
    later = Run(run.scenario.add(f"crash:s5@{run.events[harm].at + 1}")).finish()
    options = DecisiveOptions(events=harm + 1)
    both = {re.sub("<metadata.*", "", pictures.svg(each, options)) for each in (run, later)}
    assert len(both) == 1 and TITLE in both.pop()


def has_short_version(run):
    short = short_version_at(run, len(run.events))
    return bool(short and short.events)


def disturbed_run(slug):
    """A random run, with a short version if a preset has one.

    Random faults alone lead to a short version in one run of twenty, so they are added to a preset.
    """
    rng = seeded(slug)
    harmed = [run for run in annotated_presets(slug) if has_short_version(run)]
    if not harmed:
        return Run(random_scenario(slug, rng)).finish()
    for _ in range(ATTEMPTS_MAX):
        preset = rng.choice(harmed)
        start = preset.scenario
        scenario = edited(start, Occurring(start, preset, rng), makers(type(start.protocol)), 2)
        if scenario != start and has_short_version(run := Run(scenario).finish()):
            return run
    pytest.fail(f"None of {ATTEMPTS_MAX} disturbed presets has a short version.")


@pytest.mark.soak
@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_it_is_legible_wherever_there_is_one(slug):
    for run in (*annotated_presets(slug), disturbed_run(slug)):
        short = short_version_at(run, len(run.events))
        picture = pictures.svg(run, DECISIVE)
        assert (TITLE in picture) == bool(short and short.events), run.scenario.text
        if TITLE in picture:
            assert defects(picture) == [], run.scenario.text
            assert defects(pictures.slide_svg(run, DECISIVE)) == [], run.scenario.text
            assert TITLE in pictures.mermaid(run, DECISIVE) and TITLE in pictures.text(
                run, DECISIVE
            )
            causes = {number for number, _ in short.causes}
            assert causes <= {number for number, _ in margin_numbers(picture)}, run.scenario.text


def test_a_persons_own_protocol_gets_its_whole_run():
    try:
        run = run_of(f"{protocols.use_source(MAIN, {MAIN: BILLING})}/?{QUERY}")
        assert short_version_at(run, len(run.events)).events
        drawn = texts(pictures.svg(run, DECISIVE))
    finally:
        protocols.forget_source()
    assert drawn.count("Charge $500") == 2 and "READONLY" in drawn
    assert not [one for one in drawn if TITLE in one]
