"""A run as JSON: its scenario, all events, the report and the link."""

from __future__ import annotations

from typing import Any

from protocols.pictures.content.proofs import read_guilt
from protocols.pictures.content.story import read_story
from protocols.pictures.drawn.drawn_exports import drawn_figure
from protocols.pictures.options import DEFAULT_OPTIONS, PictureOptions, sender_notes
from protocols.run import Run
from protocols.story.report.protocol_json import header


def run_json(run: Run, options: PictureOptions = DEFAULT_OPTIONS) -> dict[str, Any]:
    """The whole run, as `--format json` prints it. The options give its link, title and notes."""
    sent = sender_notes(options)
    head = header(run.finish().scenario)
    story = read_story(run, PictureOptions(words=options.words))
    moments = story.stops
    if story.account_title:
        requests = (one for one in story.stops if one.sort == "request")
        moments = tuple(sorted((*story.moments, *requests), key=lambda one: one.seq))
    guilt = read_guilt(run, len(run.events))
    return {
        "protocol": run.scenario.slug,
        **{key: head[key] for key in ("parameters", "network", "seed", "until")},
        "do": [str(one) for one in run.scenario.do],
        "events": [{"seq": i, **event.as_dict()} for i, event in enumerate(run.events)],
        **run.report(),
        **({"figure": figure} if (figure := drawn_figure(run, options)) else {}),
        **({"title": sent.title} if sent.title else {}),
        **({"notes": dict(sent.notes)} if sent.notes else {}),
        **({"guilt": guilt._asdict()} if guilt.text else {}),
        "moments": [one._asdict() for one in moments],
        "folds": [
            {"ticks": [one.first_tick, one.last_tick], "text": one.text} for one in story.folds
        ],
        "digest": run.digest(),
        "link": options.link(run.scenario),
    }
