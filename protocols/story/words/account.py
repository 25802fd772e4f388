"""The lines of an account. See AccountLine in playground/infrastructure/wire/view_shapes.py."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from protocols.kernel.authoring.property import Nature
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.wording import capitalised, quantity
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.event import Event
from protocols.story.facts.account import Account, Episode, Group, NoEffect, Row, Step, Weight
from protocols.story.facts.faults import Incident, RunFault, Setting, repair_for
from protocols.story.facts.guesses import in_plural, is_office
from protocols.story.words.causes import Parts, causes_by_number, plain
from protocols.story.words.events import STILL_FAULTY, timer_title
from protocols.story.words.faults import FATES, clauses, nodes_named, setting_clause, sides_named
from protocols.story.words.tolerance import fault_warning

INNER_QUOTES: Final = str.maketrans("“”", "\u2018\u2019")


class Line(NamedTuple):
    """A fault, or something that the faults above it have led to."""

    sort: str
    seq: int
    tick: int
    text: str = ""
    word: str = ""
    detail: str = ""
    number: int = 0
    key: str = ""
    changes: Sequence[str] = ()
    parts: Parts = ()
    repair: str = ""
    find_harm: bool = False
    is_over: bool = False

    def with_causes(self, parts: Parts) -> Line:
        """With these as its detail."""
        return self._replace(detail=plain(parts), parts=parts)

    @property
    def sentence(self) -> str:
        """All of it as plain text."""
        head = ": ".join(filter(None, (self.word, self.text)))
        is_open = self.sort == "fault" or not self.text
        return f"{head}{'.' * is_open} {self.detail}".rstrip()


def group_lines(scenario: Scenario, account: Account, group: Group) -> Iterator[Line]:
    """Its rows, then what has happened in the order of the events, then its verdict."""
    protocol, faults = scenario.protocol, account.faults
    yield from (_row(scenario, account, group, one) for one in group.rows)
    lines = [line for one in group.episodes for line in _episode(protocol, one)]
    for before, step in zip([None, *group.reactions], group.reactions, strict=False):
        when = "" if before and before.at == step.at else f" (tick {step.at})"
        text = f"{step_clause(protocol, step)}{when}."
        lines.append(Line("outcome", step.seq, step.at, text))
    lines.sort(key=lambda one: one.seq)
    yield from lines
    last = max([_place(faults[group.rows[-1].fault]), *((one.seq, one.tick) for one in lines)])
    for word, text, detail in _verdicts(protocol, account, group):
        yield Line("verdict", *last, text, word, detail)
    if group.blockers:
        line = Line("verdict", *last, "A new request would have to wait.")
        yield line.with_causes(causes_by_number(group.blockers))


def _verdicts(protocol: Protocol, account: Account, group: Group) -> Iterator[tuple[str, str, str]]:
    """The word, the text and the detail of each."""
    has_result = group.is_survived or group.is_unchanged or (group.goes_on and group.progress)
    word, is_bare = "Survived" * group.is_survived, not (group.episodes or group.reactions)
    if group.saved and all(one.end is not None for one in group.episodes):
        yield word, group.saved, ""
    elif has_result and not (group.episodes or group.blockers):
        yield word, _going_on(protocol, account.faults, group), ""
    elif (step := group.progress) and not (group.goes_on or group.episodes):
        yield "", f"Meanwhile: {step_clause(protocol, step)} (tick {step.at}).", ""
    elif is_bare and not group.is_judged:
        yield "", "Parley could not replay this run without these faults.", ""
    elif is_bare and group.acting and not (group.pending or group.blockers):
        yield (
            "",
            "No problem so far." if group is account.groups[-1] else "No problem followed.",
            "",
        )
    if group.pending:
        name, reason = group.pending
        yield "", f"“{_title(protocol, name)}” is not reached so far.", capitalised(reason)


def _title(protocol: Protocol, name: str) -> str:
    return next(one.title for one in protocol.properties if one.name == name)


def step_clause(protocol: Protocol, step: Step) -> str:
    """“S3 becomes leader”. A label that is no predicate keeps its words."""
    who, is_plural = nodes_named(protocol, step.nodes), len(step.nodes) > 1
    if step.weight is Weight.TIMEOUT:
        return (
            f"The {timer_title(protocol.places, f'{step.nodes[0]}.{step.name}')} expires at {who}"
        )
    if step.weight is Weight.MESSAGE:
        return f"{capitalised(who)} {'send' if is_plural else 'sends'} “{step.name}”"
    if plural := in_plural(step.label):
        return f"{capitalised(who)} {plural if is_plural else step.label}"
    if not step.label:
        when = "now" if step.weight is Weight.HOLDER else "no longer"
        if is_office(step.name) and not is_plural:
            return f"{capitalised(who)} is {when} the {step.name}"
        return (
            f"{capitalised(who)} {when} {'have' if is_plural else 'has'} the status “{step.name}”"
        )
    return f"At {who}: {step.label}"


def _going_on(protocol: Protocol, faults: Sequence[RunFault], group: Group) -> str:
    if group.is_unchanged:
        parts = (part for one in group.rows for part in faults[one.fault].parts)
        other = "other " * any(hasattr(one, "node") for one in parts)
        so_far = "" if group.goes_on else "so far, "
        return capitalised(f"{so_far}the {other}nodes reach the same results.")
    if step := group.progress:
        said = f"{step_clause(protocol, step)} (tick {step.at})."
        return said if group.is_survived else f"The run goes on: {said}"
    return ""


def _episode(protocol: Protocol, one: Episode) -> Iterator[Line]:
    # While the problem stays as it began, the situation has its sentence.
    text = (
        one.text if one.end is not None else f"{one.text} That has changed since." * one.has_changed
    )
    found = one.latest._replace(involved=one.finding.involved) if one.has_changed else one.latest
    if one.has_new_causes or one.broken or one.end is not None:
        is_worse = one.broken and one.finding.remaining == "Broken"
        found = one.finding if is_worse else one.finding._replace(others=())
    causes = causes_by_number(found, one.word)
    if one.broken:
        text = f"“{_title(protocol, one.broken)}” is violated. {one.text}"
        yield Line("violation", one.seq, one.at, text, f"Broken at tick {one.at}").with_causes(
            causes
        )
        return
    when = f"since tick {one.at}" if one.end is None else f"at tick {one.at}"
    # The word of a problem may go long before the nodes have what they waited for.
    if one.is_overtaken:
        causes += (f" Unsolved at the next fault or request (tick {one.end}).",)
    elif one.is_repaired and one.word in ("Waiting", "Inconsistent") and not one.has_new_causes:
        causes += (f" The obstacle is gone at tick {one.end}.",)
    elif one.end is not None and one.word == "Inconsistent" and not one.is_repaired:
        when = f"from tick {one.at} to {one.end}"
    line = Line("problem", one.seq, one.at, text, f"{one.word} {when}", is_over=one.end is not None)
    yield line.with_causes(causes)
    if one.has_new_causes and one.end is None:
        at, causes = one.latest.at, causes_by_number(one.latest, one.word)
        word = f"Still {one.word.lower()} at tick {at}"
        yield Line("problem", one.latest_seq, at, "", word).with_causes(causes)


def _row(scenario: Scenario, account: Account, group: Group, row: Row) -> Line:
    protocol, faults, fault = scenario.protocol, account.faults, account.faults[row.fault]
    details: list[str] = []
    if isinstance(fault, Setting):
        text = setting_clause(scenario, fault.key)
    else:
        text = _heading(protocol, fault, row)
        details += _circumstances(protocol, fault, row)
    # The reactions to a single harmless fault say more than the first message that it met.
    is_told = group.reactions and not (group.episodes or group.rows[1:])
    is_traitor = any(isinstance(one, do.Traitor | do.Twin) for one in fault.parts)
    if row.no_effect:
        details.append(_no_effect(fault, row.no_effect))
    elif row.hit and (is_traitor or not is_told):
        details.append(_hit(protocol, fault, *row.hit))
    elif not row.hit and any(isinstance(one, do.Traitor | do.Cut) for one in fault.parts):
        details.append(_no_hit(fault))
    if row.missed_at is not None:
        details.append("It misses a request.")
    warning = fault_warning(protocol, faults[: row.fault + 1])
    detail = " ".join(filter(None, [*details, warning]))
    is_excess = bool(is_traitor and warning) and fault.until is None
    return Line("fault", *_place(fault), capitalised(text), "", detail, row.fault + 1)._replace(
        changes=[str(one) for one in fault.parts],
        repair=repair_for(protocol, fault),
        find_harm=is_excess and _may_find_harm(protocol, account),
    )


def _may_find_harm(protocol: Protocol, account: Account) -> bool:
    is_broken = any(one.broken for group in account.groups for one in group.episodes)
    return not is_broken and any(one.nature is Nature.SAFETY for one in protocol.properties)


def _circumstances(protocol: Protocol, fault: Incident, row: Row) -> Iterator[str]:
    match fault.parts[0], row.held:
        case do.Twin(), _:
            node, sides, at = [one for one in fault.parts if isinstance(one, do.Twin)][-1]
            if at > fault.onset.tick:
                yield f"Since tick {at}, {sides_named(protocol, node, sides)}."
        case do.Cut(groups) | do.Hold(groups), [(holder, status)] if is_office(status):
            if holder in min(groups, key=len):
                yield f"{capitalised(nodes_named(protocol, [holder]))} was the {status}."
        case do.Pause(until=until), _ if fault.until not in (None, until):
            yield f"It was to last until tick {until}."
        case do.Traitor(), _ if fault.until is not None:
            yield f"{capitalised(STILL_FAULTY)}."
        case _:
            pass


def _place(fault: RunFault) -> tuple[int, int]:
    """Its event and its tick. A delay takes effect just after its message is sent."""
    is_delay = any(isinstance(one, do.Delay | do.Deliver | do.Lag) for one in fault.parts)
    return fault.onset.event - is_delay, fault.onset.tick


def _heading(protocol: Protocol, fault: Incident, row: Row) -> str:
    at, until = fault.onset.tick, fault.until
    when = {None: f" since tick {at}", at: f", tick {at}"}.get(until, f", ticks {at}–{until}")
    match first := fault.parts[0]:
        case do.Drop() | do.Copy() | do.Delay() | do.Deliver() if row.hit:
            said = f"{_message(protocol, *row.hit)} was {FATES[type(first)]}"
        case do.Crash(node) if isinstance(fault.parts[-1], do.Recover):
            said = f"{nodes_named(protocol, [node])} was down"
        case do.Twin(node):
            said = f"{nodes_named(protocol, [node])} is a traitor with two copies"
        case do.Cut([one, other], False) if len(one) + len(other) == len(protocol.places):
            few = min(one, other, key=len)
            verb = (("is", "are") if until is None else ("was", "were"))[len(few) > 1]
            said = f"{nodes_named(protocol, few)} {verb} cut off"
        case _:
            said = clauses(protocol, [fault])[0]
    if isinstance(first, do.Delay):
        said += f" by {quantity(first.ticks, 'tick')}"
    elif isinstance(first, do.Deliver | do.Fire):
        when = f" (to tick {first.at})"
    held = dict(row.held)
    if (node := getattr(first, "node", "")) in held:
        who, status = nodes_named(protocol, [node]), held[node]
        said = said.replace(
            who, f"{who}, the {status}," if is_office(status) else f"{who} ({status})", 1
        )
    return said + when


def _message(protocol: Protocol, event: Event, label: str) -> str:
    sender, receiver = (
        nodes_named(protocol, [one or ""]) for one in (event.sender, event.receiver)
    )
    return f"{_quoted(event, label)} from {sender} to {receiver}"


def _quoted(event: Event, label: str) -> str:
    """As its arrow names the message."""
    message = event.body or event.honest
    words = label or (message.kind if message else "")
    return f"“{words.translate(INNER_QUOTES)}”"


def _no_effect(fault: RunFault, found: NoEffect) -> str:
    said = "No effect." if found.is_final else "No effect so far."
    if found.until is not None:
        said = f"No effect up to tick {found.until}."
    if found.is_idle:
        return f"{said} The nodes were idle."
    return f"{said} {_no_hit(fault) or 'It changed no message.'}"


def _no_hit(fault: RunFault) -> str:
    match fault.parts:
        case [do.Cut(), *_]:
            return "It has dropped no message."
        case [do.Crash() | do.PowerLoss(), *_]:
            return "It has missed no message."
        case [do.Traitor(), *_]:
            return "It has not lied."
        case _:
            return ""


def _hit(protocol: Protocol, fault: RunFault, event: Event, label: str) -> str:
    receiver = nodes_named(protocol, [event.receiver or ""])
    match fault.parts:
        case [do.Crash() | do.PowerLoss(), *_]:
            said = f"It misses {_quoted(event, label)}"
        case [do.Traitor() | do.Twin(), *_] if event.body is None:
            said = f"It withholds {_quoted(event, label)} from {receiver}"
        case [do.Traitor() | do.Twin(), *_]:
            said = f"It lies to {receiver}: {_quoted(event, label)}"
        case [do.Pause() | do.Hold(), *_]:
            said = f"{_quoted(event, label)} to {receiver} has to wait"
        case [do.Cut(), *_] | []:
            said = f"{_quoted(event, label)} to {receiver} is lost"
        case _:
            return ""  # the heading names the message
    return f"{said}."
