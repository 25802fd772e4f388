"""The report about a run: counts, verdicts, nodes, fault budget, interventions without effect."""

from __future__ import annotations

from collections import Counter
from typing import Final

from protocols.kernel.authoring.fault import Fault, counted_nodes, for_faulty
from protocols.kernel.authoring.node import visible
from protocols.kernel.authoring.property import Nature
from protocols.kernel.authoring.seat import with_second_copies
from protocols.kernel.authoring.state_warning import state_warning
from protocols.kernel.common.values import plain
from protocols.kernel.scenario.timing_faults import at_will
from protocols.kernel.simulation.live_run import LiveRun
from protocols.kernel.simulation.property_check import global_state, is_idle, liars, twin_views
from protocols.story.facts.periods import periods
from protocols.story.readers.premises import Unjudged, trusted_traitors
from protocols.story.report.cut import cut_sentence, is_cut, not_applied
from protocols.story.report.report_shapes import (
    Budget,
    Counts,
    End,
    Ineffective,
    NodeReport,
    PropertyLine,
    PropertyStatus,
    PropertyType,
    Report,
    Result,
)
from protocols.story.words.events import intervention_sentence
from protocols.story.words.tolerance import traitor_warning

TYPES: Final[dict[Nature, PropertyType]] = {
    Nature.SAFETY: "safety",
    Nature.LIVENESS: "liveness",
    Nature.WITNESS: "witness",
}


def report(live: LiveRun, unjudged: Unjudged) -> Report:
    """The report as JSON; complete once the run has ended."""
    found: Report = {
        "counts": counts(live),
        "properties": properties(live, unjudged),
        "nodes": nodes(live),
        "budget": budget(live),
        "ineffective": ineffective(live),
        "end": end(live),
        "result": result(live),
    }
    if is_cut(live.world):
        found["unreached"], found["ineffective"] = found["ineffective"], []
    return found


def report_basis(live: LiveRun) -> tuple[object, ...]:
    """While this stays equal, only `counts` and `end` change in the report of a live run."""
    world = live.world
    properties = (world.verdicts, dict(world.broken), dict(world.reached))
    faults = (dict(world.used), set(world.effective))
    states = (global_state(live, is_idle(live)), *world.states.values())  # also of second copies
    return (world.now < 0, *states, *properties, *faults)


def end(live: LiveRun) -> End:
    """The last tick so far, and why the run has ended there."""
    return {"at": max(live.world.now, 0), "reason": live.world.ended}


def result(live: LiveRun) -> Result:
    """What the run has led to, as a headline, and whether it violates a property.

    The headline begins with the first violated property, safety before liveness, or else with the
    first liveness property that the run has not reached by its end. The rest is the protocol's.
    A live run has no end in this sense. Its headline describes a violation as it is now, or says
    that it is over, and warns if the properties hold although there are too many traitors.
    After a violation it says that a given state may be unreachable. A cut by a limit comes last.
    """
    found = _result(live)
    warning = state_warning(live.scenario.protocol) if found["broken"] else None
    parts = found["text"], warning and warning.headline, cut_sentence(live.scenario, live.world)
    return {"broken": found["broken"], "text": " ".join(filter(None, parts))}


def _result(live: LiveRun) -> Result:
    rows = properties(live, {})

    def first(nature: Nature, status: str) -> PropertyLine | None:
        return next((row for row in rows if (row["type"], row["status"]) == (nature, status)), None)

    for row, verdict in zip(rows, live.world.verdicts, strict=False):
        reason = verdict if live.scenario.live else row["reason"]
        if (row["type"], row["status"]) == (Nature.SAFETY, "violated") and reason is not None:
            return {"broken": True, "text": str(reason)}
    earlier = first(Nature.SAFETY, "violated")
    if live.world.now < 0:
        return {"broken": False, "text": ""}
    protocol, ended = live.scenario.protocol, bool(live.world.ended) and not live.scenario.live
    violated = first(Nature.LIVENESS, "violated")
    try:
        text = _protocols_words(live, ended=ended, is_violated=bool(violated))
    except (Exception, SystemExit) as error:
        live.raise_bug("in the result of a run", error)
    if violated:
        text = f"{violated['reason']} {text}" if text else violated["reason"] or ""
    elif ended and (unmet := first(Nature.LIVENESS, "pending")):
        text = f"{unmet['title']} is not reached. {text or unmet['reason']}"
    elif live.scenario.live and not earlier:
        text = f"{text} {traitor_warning(protocol, live.world.traitors, live.world.twins)}".strip()
    if earlier:
        text = f"At tick {earlier['at']}: {earlier['reason']}" + (text and f" Now: {text}")
    return {"broken": bool(violated or earlier), "text": str(text)}


def _protocols_words(live: LiveRun, *, ended: bool, is_violated: bool) -> str:
    protocol = live.scenario.protocol
    found = global_state(live, is_idle(live) if live.scenario.live else ended)
    if twins := twin_views(live, found):
        return "" if is_violated else twins.result(protocol)
    view = live.machine.view(found)
    outage = protocol.outage_of(view, periods(live.places, live.events)) if ended else ""
    return outage if outage or is_violated else protocol.result_of(view)


def counts(live: LiveRun) -> Counts:
    """How many messages were sent, delivered, dropped and so on; `by_kind` counts sends."""
    world = live.world
    by_kind: Counter[str] = Counter()
    for channel, count in world.numbers.items():
        by_kind[channel.rpartition(".")[2]] += count
    by_kind -= Counter(world.withheld)
    return {
        "sent": world.sent,
        "delivered": world.delivered,
        "dropped": world.dropped,
        "duplicated": world.duplicated,
        "in_flight": world.in_flight,
        "by_kind": dict(sorted(by_kind.items())),
    }


def properties(live: LiveRun, unjudged: Unjudged) -> list[PropertyLine]:
    """Each property with its verdict, the event at which it changed, and the reason."""
    verdicts = live.world.verdicts or ("",) * len(live.scenario.protocol.properties)
    shown, distrusted = [], [one for one in live.world.traitors if one not in liars(live)]
    for number, one in enumerate(live.scenario.protocol.properties):
        at, seq, reason = live.world.broken.get(number, (None, None, verdicts[number] or ""))
        status = _status(one.nature, number in live.world.broken, verdicts[number])
        if status == "holds" and number in live.world.reached:
            at, seq = live.world.reached[number]
        shown.append(
            PropertyLine(
                name=one.name,
                title=one.title,
                sentence=one.sentence,
                type=TYPES[one.nature],
                status=status,
                at=at,
                seq=seq,
                reason=str(reason),
            )
        )
        if status == "holds" and one.name in unjudged:
            shown[-1].update({"judged": False, "reason": unjudged[one.name]})
            if ids := trusted_traitors(live.scenario.protocol, one, distrusted):
                shown[-1]["unjudged_with"] = ids
    return shown


def _status(nature: Nature, turned: bool, verdict: str | None) -> PropertyStatus:
    match nature:
        case Nature.SAFETY:
            return "violated" if turned else "holds"
        case Nature.WITNESS:
            return "witnessed" if turned else "pending"
        case Nature.LIVENESS:
            return "violated" if turned else ("holds" if verdict is None else "pending")


def nodes(live: LiveRun) -> dict[str, NodeReport]:
    """Each node at the end: its role, whether it is faulty and up, and its state."""
    world = live.world
    return {
        node: {
            "role": place.seat.role.__name__,
            "title": place.seat.title,
            "faulty": place.seat.id in world.traitors or node in world.crashed,
            "up": node not in world.down,
            "state": {
                name: plain(v) for name, v in visible(live.machine.fields(node, world.states[node]))
            },
        }
        for node, place in with_second_copies(live.places, world.twins).items()
    }


def budget(live: LiveRun) -> Budget:
    """The faults used and tolerated, and the assumptions that the run broke."""
    protocol, world = live.scenario.protocol, live.world
    counted = counted_nodes(live.budget, world.hits)
    faulty = [node for node in live.places if node in counted]
    broken = live.budget.broken(
        world.used, [live.places[node].seat.title for node in faulty], faulty
    )
    used = {str(kind): count for kind, count in sorted(world.used.items()) if count}
    return {
        "used": {"nodes": len(faulty), **used},
        "at_will": [str(kind) for kind in Fault if kind in at_will(live.scenario)],
        "tolerated": for_faulty(live.budget, faulty).tolerated(protocol.faults),
        "inside": not broken,
        "broken": broken,
    }


def ineffective(live: LiveRun) -> list[Ineffective]:
    """The interventions that had no effect in this run."""
    idle = not_applied(live.scenario, live.world)
    protocol = live.scenario.protocol
    return [{"text": str(one), "sentence": intervention_sentence(one, protocol)} for one in idle]
