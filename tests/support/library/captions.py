"""Writes the steps of a scenario as text, with each caption above what its picture shows."""

from collections import defaultdict
from functools import cache
from textwrap import fill
from unittest.mock import patch

import protocols
from protocols import Run
from protocols.run import caption_steps
from protocols.story.captions.library_digests import LIBRARY_DIGESTS
from protocols.story.short_version.dependencies import SENDS
from protocols.views.layout.view_layout import lay_out

WIDTH_CHARS = 100


def captioned(slug):
    return [preset for preset in protocols.get(slug).presets if preset.captions]


@cache
def run_and_steps(slug, name):
    """Also if the run has changed since its captions were written, when the page shows none.

    All tests of a process share the result, so none may change it.
    """
    run = Run(protocols.preset(slug, name)).finish()
    with patch.dict(LIBRARY_DIGESTS, clear=True):
        return run, caption_steps(run)


def transcript(slug, name):
    run, steps = run_and_steps(slug, name)
    lines = [f"== {name}"]
    for step in steps:
        lines += ["", f"-- {step.number} of {step.total}, ticks {step.start} to {step.tick}"]
        lines.append(fill(step.text, WIDTH_CHARS, break_on_hyphens=False))
        if step.number == step.total and (situation := run.situation_at(step.count - 1)):
            verdict = filter(None, (situation["word"], situation["text"]))
            lines.append(f"  verdict: {': '.join(verdict)}")
        lines += drawn_lines(run, step)
        lines += [f"  remark: {remark.text}" for remark in step.remarks]
        if step.others:
            lines.append(f"  left out: {len(step.others)}")
        if step.view:
            view = run.views_at(step.count - 1)[step.view]
            groups = lay_out(view).groups
            lines.append(f"  view: {view.question}")
            lines += [f"  ring: {groups[key].name}" for key in step.cells]
    return "\n".join(lines) + "\n"


def drawn_lines(run, step):
    """One line for each label and fault, and for the equal messages of one tick."""
    ends = {run.events[seq].message: run.events[seq] for seq in step.events}
    routes = defaultdict(list)
    for seq in step.events:
        event, beside = run.events[seq], run.beside(seq)
        if event.kind in SENDS:
            end = ends[event.message]
            fate = " dropped" if end.by else " in flight" if end is event else ""
            label = beside["arrow"]["label"] + (" (lie)" if event.honest else "")
            routes[event.at, f"“{label}”{fate}:"].append(f"{event.sender}→{event.receiver}")
        elif labels := [
            mark.get("label") for mark in beside.get("marks", ()) if mark["seq"] == seq
        ]:
            routes[event.at, f"{' / '.join(filter(None, labels))}:"].append(event.node)
        elif not event.message:
            routes[event.at, f"{beside.get('note') or event.kind}:"].append(event.node or "all")
    return [f"  {tick:3} {what} {' '.join(who)}" for (tick, what), who in routes.items()]
