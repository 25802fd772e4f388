"""Warns about a caption that cannot be shown as it is declared."""

from __future__ import annotations

from collections.abc import Iterator

from protocols.kernel.authoring.free_play import FreePlay, free_play_of
from protocols.kernel.authoring.preset import Caption, Preset
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.author_lines import place_of
from protocols.kernel.common.errors import ProtocolWarning
from protocols.kernel.common.wording import listed
from protocols.kernel.scenario.scenario import Scenario
from protocols.search.counterexample.fresh_run import fresh_simulation
from protocols.story.captions.declared import Mistake, checked, key_of, scenario_of
from protocols.story.captions.extent import extent_of
from protocols.story.captions.library_digests import LIBRARY_DIGESTS
from protocols.story.captions.steps import CaptionStep, step_of, within_run
from protocols.story.readers.annotations import Annotations
from protocols.story.short_version.dependencies import Window


def wrong_captions(protocol: type[Protocol]) -> Iterator[ProtocolWarning]:
    """Runs each preset that has captions, unless they are unchanged ones from the library."""
    yield from _wrong_introduction(protocol)
    for preset in protocol.presets:
        if key_of(checked(preset)[0]) in LIBRARY_DIGESTS:
            continue
        for mistake in caption_mistakes(protocol, preset):
            place = place_of(protocol, "presets", mistake.text)
            if not mistake.text or place == place_of(protocol, "presets"):  # it is in another file
                place = place_of(protocol, "presets", preset.name)
            yield ProtocolWarning(*place, f"In the preset “{preset.name}”: {mistake.sentence}")


def _wrong_introduction(protocol: type[Protocol]) -> Iterator[ProtocolWarning]:
    name = (free_play_of(protocol) or FreePlay()).introduction
    names = [f"“{preset.name}”" for preset in protocol.presets if preset.captions]
    if name and f"“{name}”" not in names:
        known = f"These have captions: {listed(names)}." if names else "No preset has captions."
        said = f"`introduction` must name a preset with captions, not “{name}”. {known}"
        yield ProtocolWarning(*place_of(protocol, "free_play"), said)


def caption_mistakes(protocol: type[Protocol], preset: Preset) -> list[Mistake]:
    """Lists what is wrong with the captions of one preset."""
    captions, mistakes = checked(preset)
    if not captions:
        return mistakes
    try:
        return mistakes + _mistakes_in_run(captions, scenario_of(protocol, preset))
    except Exception, SystemExit:
        return mistakes  # the run that the author opens reports the error


def _mistakes_in_run(captions: tuple[Caption, ...], scenario: Scenario) -> list[Mistake]:
    if scenario.live:
        return [Mistake("", "Captions need a run with an end. Remove `live=1` from the query.")]
    with fresh_simulation(scenario) as simulation:
        while not simulation.done:
            simulation.advance()
        machine, events = simulation.live.machine, simulation.events
        annotations = Annotations(machine, events)
        captions, mistakes = within_run(captions, events)
        steps: list[CaptionStep] = []
        for place in range(len(captions)):
            count = extent_of(captions, place, events).count
            window = Window(machine, events, annotations.beside, 0, count)
            step, found = step_of(captions, steps, window, annotations.views_at)
            steps.append(step)
            mistakes += found
    return mistakes
