"""Holds the causes, the waits and the folds of a run against whole runs of edited links.

The checks use nothing of story/replay. Each returns how many claims it has checked.
"""

import re

import protocols
from protocols import Run
from protocols.kernel.scenario.intervention import Choose, Fire, FireRunning, Heal, Request
from protocols.run import account_of
from protocols.story.facts.folds import folds
from protocols.story.facts.guesses import NUMBERED, nodes_in
from tests.support.library.random_faults import with_keys

TOLERANCE_TICKS = 40
AS_BAD = {"Waiting": "Stuck", "Lost": "Broken"}


def variant(run, faults, kept, now, until, *, is_planned=True):
    """With requests and timings up to `now`. With nothing planned, a violation hides problems."""
    scenario, onsets = run.scenario, run.world.effective
    off = {one.key: one.value for n, one in enumerate(faults) if not one.parts and n not in kept}
    start = protocols.parse(with_keys(scenario.doing([]).text, off))
    staging = []
    for change in scenario.do:
        if isinstance(change, Request | FireRunning) and change.at <= now:
            staging.append(change)
        elif isinstance(change, Fire | Choose) and str(change) in onsets:
            staging += [change] * (onsets[str(change)].tick <= now)
    made = start.doing([*staging, *(part for one in kept for part in faults[one].parts)])
    return Run(made._replace(until=until, do=made.do + (Heal(until + 1),) * is_planned)).finish()


def situations(run, first, last):
    """The one at the end of the first tick, and all later ones."""
    besides = ((e.at, run.beside(n)) for n, e in enumerate(run.events) if e.at <= last)
    shown = [(at, one["situation"]) for at, one in besides if "situation" in one]
    return [one for at, one in shown if at <= first][-1:] + [s for at, s in shown if at > first]


def is_alike(problem, situation):
    """Whether the situation has the same violation, or else the same word or a worse one."""
    if problem["broken"]:
        return problem["broken"][0] in situation.get("broken", ())
    if situation["word"] == "Broken" and situation["text"].startswith("At tick"):
        return True  # a violation that is over covers any other problem until the user goes on
    return situation["word"] in (problem["word"], AS_BAD.get(problem["word"]))


def final_account(run):
    return account_of(run, len(run.events)).facts(run.events[-1].at)


def episodes_of(run):
    return [episode for group in final_account(run).groups for episode in group.episodes]


def check_causes_suffice(run):
    """Each set of causes gives the problem with no other faults than those named as given.

    Only a “Latest cause” may rest on earlier faults that it does not name.
    """
    count = 0
    for episode in episodes_of(run):
        findings = {finding.at: finding for finding in (episode.latest, episode.finding)}
        for now, finding in findings.items():
            problem = situations(run, now, now)[0]
            for some in finding.sets:
                causes = {*some, *(finding.kept if finding.may_need_kept else finding.needed or ())}
                until, is_planned = now + TOLERANCE_TICKS, not episode.broken
                alone = variant(run, finding.faults, causes, now, until, is_planned=is_planned)
                assert any(
                    is_alike(problem, shown) or shown.get("kind") == problem["kind"]
                    for shown in situations(alone, now - TOLERANCE_TICKS, until)
                ), f"{causes} alone do not cause the problem of tick {now}"
                count += 1
    return count


def check_violations_keep_their_causes(run):
    """While a violation lasts, the situation and the account name the causes of its first tick.

    Counts the violations that have outlasted a later fault.
    """
    account, last = account_of(run, len(run.events)), run.events[-1].at
    onsets = {fault.onset.tick for fault in final_account(run).faults}
    shown_after = {}  # by tick: the last event so far, and its situation
    for number, event in enumerate(run.events):
        if situation := run.beside(number).get("situation"):
            shown_after[event.at] = number, situation
    count, first_causes, was_over = 0, {}, False
    for tick in sorted({*shown_after, *onsets, last}):
        number, situation = shown_after[max(at for at in shown_after if at <= tick)]
        broken = situation.get("broken", [])[:1]
        is_over = situation["text"].startswith("At tick")
        if was_over and not is_over:  # a new violation of the same property has its own causes
            first_causes = {}
        was_over = is_over
        first_causes = {name: first_causes[name] for name in broken if name in first_causes}
        for name in broken:
            # A repair joins its fault, so the first intervention stands for the fault.
            causes = [fault[0] for fault in account.causes(number, tick)["faults"]]
            count += name in first_causes and tick in onsets
            assert first_causes.setdefault(name, causes) == causes, f"at tick {tick}"
    for episode in episodes_of(run):
        # Before the first fault, the account has no group.
        for group in account.facts(episode.at).groups[-1:] if episode.broken else ():
            assert episode.finding.sets == group.episodes[-1].finding.sets, f"of tick {episode.at}"
    return count


def check_waits_end_when_served(run):
    """The account ends a wait when its obstacle goes, or when some node gets on after that.

    If a node has waited ever since it got a request, the wait does not last beyond that node's.
    """
    lines = account_of(run, len(run.events)).at(run.events[-1].at).lines
    count = 0
    for line in lines:
        if not (ticks := re.fullmatch(r"Was \w+ from tick \d+ to (\d+)", line.word)):
            continue
        end, count = int(ticks[1]), count + 1
        blocked_until = next(one.end for one in episodes_of(run) if one.seq == line.seq)
        waits = _waits_after_requests(run)
        ends = [stop for start, stop in waits if start < blocked_until <= stop]
        assert blocked_until <= end <= max(ends, default=end), f"it is not over at tick {end}"
        in_tick = (number for number, event in enumerate(run.events) if event.at == end)
        gets_on = any("waits" in run.beside(number) for number in in_tick)
        assert end == blocked_until or gets_on or not _pending_after(run, end), f"at tick {end}"
    return count


def _waits_after_requests(run):
    """Lists the first and last tick of each wait that a node began with a request."""
    waits, began, is_waiting, held = [], {}, {}, {}
    for number, event in enumerate(run.events):
        beside, node = run.beside(number), event.node
        is_waiting[node] = bool(beside.get("waits", is_waiting.get(node)))
        if event.kind == "request-made" and is_waiting[node]:
            began.setdefault(node, event.at)
        if "status" in beside:
            holds = (beside["status"] or {}).get("lasts") == "holding"
            if event.kind == "node-crashed" or (held.get(node) and not holds):
                began.pop(node, None)  # what a former leader waits for is not about the request
            held[node] = holds
        if node in began and not is_waiting[node]:
            waits.append((began.pop(node), event.at))
    return waits + [(start, run.events[-1].at + 1) for start in began.values()]


def _pending_after(run, tick):
    """Lists the liveness properties that are not reached in the course of this tick."""
    properties = run.scenario.protocol.properties
    liveness = {one.name for one in properties if one.nature == "liveness"}
    pending = set(liveness)
    for event in run.events:
        if event.kind == "property-pending" and event.at < tick:
            pending.add(dict(event.more)["property"])
        elif event.kind == "property-satisfied" and event.at <= tick:
            pending.discard(dict(event.more)["property"])
    return pending & liveness


def check_first_reactions_are_in_sight(run):
    """No fold hides the first labelled step that a run without the fault lacks."""
    faults, last = final_account(run).faults, run.events[-1].at
    folded = folds(run.events, run.beside, len(run.events))
    count = 0
    for group in final_account(run).groups:
        for step in group.reactions[:1]:
            hiding = [fold.text for fold in folded if fold.start <= step.seq < fold.stop]
            assert not (step.label and hiding), f"{step.label} is in {hiding}"
    for number, fault in enumerate(faults):
        onset = fault.onset.tick
        if not fault.parts or not any(fold.last_tick >= onset for fold in folded):
            continue
        others = set(range(len(faults))) - {number}
        without = variant(run, faults, others, last, last + TOLERANCE_TICKS)
        usual = {step for _, step in _labelled_steps(without, onset)}
        reactions = [pair for pair in _labelled_steps(run, onset) if pair[1] not in usual]
        for seq, step in reactions[:1]:
            hiding = [fold.text for fold in folded if fold.start <= seq < fold.stop]
            assert not hiding, f"{step} after {fault.parts[0]} is in {hiding}"
            count += 1
    return count


def _labelled_steps(run, first_tick):
    """Gives the event of each, and its label without values, with the nodes that this names."""
    titles = {node: place.seat.title for node, place in run.scenario.protocol.places.items()}
    for number, event in enumerate(run.events):
        beside = run.beside(number)
        if event.at < first_tick or event.kind in ("request-made", "coin-tossed"):
            continue
        for label in (beside.get("note"), *(mark["label"] for mark in beside.get("marks", ()))):
            if label:
                yield (
                    number,
                    (NUMBERED.sub("#", label), nodes_in(titles, label)),
                )
