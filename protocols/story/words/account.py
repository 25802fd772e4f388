"""The lines of an account. See AccountLine in playground/runs/wire/view_shapes.py."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from heapq import merge
from math import inf
from typing import Final, NamedTuple

from protocols.kernel.authoring.fault import Fault
from protocols.kernel.authoring.message import Sending
from protocols.kernel.authoring.property import Nature
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.twins import identity
from protocols.kernel.common.wording import capitalised, quantity
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.event import Event, lie_named
from protocols.story.facts.account import (
    BLOCKED,
    Account,
    Episode,
    Finding,
    Group,
    NoEffect,
    Row,
    Step,
    Weight,
)
from protocols.story.facts.fault_moments import FaultMoment
from protocols.story.facts.faults import Incident, RunFault, Setting, is_down, repair_for
from protocols.story.facts.guesses import in_plural
from protocols.story.words.causes import Parts, causes_by_number, plain
from protocols.story.words.events import STILL_FAULTY, timer_title
from protocols.story.words.faults import FATES, clause, nodes_named, setting_clause, sides_named
from protocols.story.words.lies import lie_clause, strategy_title
from protocols.story.words.onsets import onset_clause
from protocols.story.words.tolerance import fault_warning, timing_warning
from protocols.story.words.twins import TWO_COPIES, why_no_effect

INNER_QUOTES: Final = str.maketrans("“”", "\u2018\u2019")
ONSETS: Final = {
    "Waiting": "Began to wait",
    "Stuck": "Became stuck",
    "Inconsistent": "Became inconsistent",
}
"""for a problem that lasts a while, in a line that has only its first tick"""


class Line(NamedTuple):
    """A fault, a timing, or something that the faults above it have led to."""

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
    is_unexpected: bool = False
    warning: str = ""

    def with_causes(self, parts: Parts) -> Line:
        """With these as its detail."""
        return self._replace(detail=plain(parts), parts=parts)

    @property
    def sentence(self) -> str:
        """All of it as plain text."""
        head = ": ".join(filter(None, (self.word, self.text)))
        is_open = self.sort in ("fault", "timing") or not self.text
        return f"{head}{'.' * is_open} {self.detail}".rstrip()


def timing_line(scenario: Scenario, timing: Incident) -> Line:
    """For a moved timer or a chosen coin."""
    text = onset_clause(scenario, FaultMoment(*timing.onset, timing.parts))
    warning = timing_warning(scenario.protocol, [timing])
    changes = [str(one) for one in timing.parts]
    return Line("timing", *timing.onset, text, detail=warning, changes=changes, warning=warning)


def group_lines(scenario: Scenario, account: Account, group: Group) -> Iterator[Line]:
    """Its rows and what has happened, in the order of their ticks, and then its verdict.

    A problem that lasts stands below all rows, since it is the present state of the group. A
    violation stays at its tick, where no later fault seems to have a part in it.
    """
    protocol, faults = scenario.protocol, account.faults
    rows = [_row(scenario, account, group, one) for one in group.rows]
    lines = [line for one in group.episodes for line in _episode(protocol, account, one)]
    if not rows:
        yield from lines
        return
    does_last = lines and group.episodes[-1].end is None and not group.episodes[-1].broken
    lasting = lines[-1] if does_last else None

    def tick_of(line: Line) -> float:
        if line is not lasting:
            return line.tick
        return max(line.tick, rows[-1].tick) if _has_onset(group.episodes[-1]) else inf

    for before, step in zip([None, *group.reactions], group.reactions, strict=False):
        when = "" if before and before.at == step.at else f" (tick {step.at})"
        text = f"{step_clause(protocol, step)}{when}."
        lines.append(Line("outcome", step.seq, step.at, text))
    lines.sort(key=lambda one: (tick_of(one), one.seq))
    yield from merge(rows, lines, key=tick_of)
    last = max([_place(faults[group.rows[-1].fault]), *((one.seq, one.tick) for one in lines)])
    for text in _verdicts(account, group):
        yield Line("verdict", *last, text)
    if group.blockers:
        line = Line("verdict", *last, f"If a new request came: {group.blockers.foreseen}")
        yield line.with_causes(_causes(protocol, account, group.blockers))


def _causes(protocol: Protocol, account: Account, finding: Finding, word: str = "") -> Parts:
    is_obvious = len(account.faults) == 1 and finding.causes and not finding.timings
    return () if is_obvious else causes_by_number(protocol, finding, word)


def _verdicts(account: Account, group: Group) -> Iterator[str]:
    # A twin can leave a node behind in ways that the protocol does not report as a problem.
    has_twin = any(isinstance(p, do.Twin) for n in group.acting for p in account.faults[n].parts)
    pending = None if has_twin else group.pending
    is_newest = group is account.groups[-1]
    needs_verdict = not group.is_harmless or (is_newest and not group.is_stalled)
    is_well = needs_verdict and group.is_uneventful and not (group.blockers or pending)
    if group.saved and all(one.end is not None for one in group.episodes):
        yield group.saved
    elif group.is_safe:
        yield "No safety property is violated."
    elif group.is_stalled and is_well and not group.is_finished:
        yield "The nodes get no further, but that violates no property."
    elif is_well:
        is_open = is_newest and not group.is_finished
        yield f"No {'violation' if has_twin else 'problem'} {'so far' if is_open else 'followed'}."
    if pending:
        yield capitalised(pending)


def _title(protocol: Protocol, name: str) -> str:
    return next(one.title for one in protocol.properties if one.name == name)


def step_clause(protocol: Protocol, step: Step) -> str:
    """“S3 becomes leader”. A label that is no predicate keeps its words."""
    who, is_plural = nodes_named(protocol, step.nodes), len(step.nodes) > 1
    if step.weight is Weight.TIMEOUT:
        return (
            f"The {timer_title(protocol.places, f'{step.nodes[0]}.{step.name}')} expires at {who}"
        )
    if step.sent:
        message, receiver, cause = step.sent
        titles = {node: place.seat.title for node, place in protocol.places.items()}
        sending = Sending(identity(step.nodes[0]), receiver, cause, titles.__getitem__)
        label = str(message.drawn_as(sending).label or step.name).translate(INNER_QUOTES)
        return f"{capitalised(who)} {'send' if is_plural else 'sends'} “{label}”"
    if plural := in_plural(step.label):
        return f"{capitalised(who)} {plural if is_plural else step.label}"
    if not step.label:
        when = "now" if step.weight is Weight.HOLDER else "no longer"
        if step.is_office and not is_plural:
            return f"{capitalised(who)} is {when} the {step.name}"
        return (
            f"{capitalised(who)} {when} {'have' if is_plural else 'has'} the status “{step.name}”"
        )
    return f"At {who}: {step.label}"


def _has_onset(lasting: Episode) -> bool:
    """Whether its first tick also holds for the situation's sentence, which may be younger."""
    # With a twin, a trial finds the problem while the nodes are still at work.
    is_foreseen = any(isinstance(p, do.Twin) for one in lasting.finding.faults for p in one.parts)
    is_younger = lasting.has_changed or lasting.has_new_causes or lasting.has_new_request
    return not (is_foreseen or is_younger)


def _past_wait(account: Account, one: Episode) -> Line:
    """Its sentence is in the present tense, so it is quoted. Several faults leave it no room."""
    is_whole = one.served_at is not None and not (one.is_overtaken or one.has_new_causes)
    whole = f"Was {one.word.lower()} from tick {one.at} to {one.served_at}"
    text = "" if account.faults[1:] else f"“{one.text.translate(INNER_QUOTES)}”"
    return Line("problem", one.seq, one.at, text, whole if is_whole else _onset(one), is_over=True)


def _onset(one: Episode) -> str:
    return f"{ONSETS.get(one.word, one.word)} at tick {one.at}"


def _also_violated(protocol: Protocol, episode: Episode) -> Parts:
    named = [
        f"“{_title(protocol, name)}”" + f" (tick {at})" * (at != episode.at)
        for name, at in episode.also_broken
    ]
    return (f" Also violated: {', '.join(named)}.",) if named else ()


def _episode(protocol: Protocol, account: Account, one: Episode) -> Iterator[Line]:
    """While the problem lasts, the situation has its sentence, or that of another violation."""
    is_worse = one.broken and one.finding.remaining == "Broken"
    causes = _causes(
        protocol, account, one.finding if is_worse else one.finding._replace(others=()), one.word
    )
    is_over, word = one.end is not None, _onset(one)
    if one.broken:
        violated = f"“{_title(protocol, one.broken)}” is violated." + " " * bool(causes)
        text = one.text if is_over or one.has_changed else ""
        parts = (violated, *causes, *_also_violated(protocol, one))
        yield Line("violation", one.seq, one.at, text, word).with_causes(parts)
        return
    if is_over and one.word in BLOCKED:
        yield _past_wait(account, one).with_causes(causes)
        return
    # The word of a problem may go long before the nodes agree again.
    if one.is_repaired and one.word == "Inconsistent" and not one.has_new_causes:
        causes += (" " * bool(causes) + f"The fault ended at tick {one.end}.",)
    elif one.end and one.word == "Inconsistent" and not (one.is_repaired or one.is_overtaken):
        word = f"{one.word} from tick {one.at} to {one.end}"
    if is_over or one.has_new_causes:
        line = Line("problem", one.seq, one.at, one.text, word, is_over=is_over)
        yield line.with_causes(causes)
    if not is_over:
        when = f"since tick {one.at}" if _has_onset(one) else "now"
        place = (one.latest_seq, one.latest.at) if one.has_new_causes else (one.seq, one.at)
        line = Line("problem", *place, "", f"{one.word} {when}")
        yield line.with_causes(_causes(protocol, account, one.latest, one.word))


def _row(scenario: Scenario, account: Account, group: Group, row: Row) -> Line:
    protocol, faults, fault = scenario.protocol, account.faults, account.faults[row.fault]
    details: list[str] = []
    if isinstance(fault, Setting):
        text = setting_clause(scenario, fault.key)
    else:
        text = _heading(protocol, fault, row)
        details += _circumstances(scenario, fault, row)
        details.append(_erasure(protocol, fault, row, group))
    # The reactions to a single harmless fault say more than the first message that it met.
    # After the last round they may be only the decisions, which do not.
    is_told = group.reactions and not (group.episodes or group.rows[1:] or group.is_finished)
    is_traitor = any(isinstance(one, do.Traitor | do.Twin) for one in fault.parts)
    if row.no_effect:
        details.append(_no_effect(protocol, fault, row.no_effect))
    elif row.hit and (is_traitor or not (is_told or _is_moot(faults, row.hit[0]))):
        details.append(_hit(protocol, fault, *row.hit, has_more=row.has_more_hits))
    elif not row.hit and any(isinstance(one, do.Traitor) for one in fault.parts):
        # A cut may matter without a hit: a message is about to meet it, or another fault drops it.
        details.append(_no_hit(fault))
    if lies := _named_lies(protocol, fault, row):
        text += f": {_lying(protocol, fault, lies[0][1])}"
        for at, name in lies[1:]:
            text += f", and from tick {at} {_lying(protocol, fault, name)}"
    elif count := sum(isinstance(one, do.Say) and bool(one.lie) for one in fault.parts):
        text += f": it lied in {quantity(count, 'message')}"
    if row.missed_at is not None:
        details.append("It missed a request.")
    warning = fault_warning(protocol, faults[: row.fault + 1], group.blamed)
    detail = " ".join(filter(None, [*details, warning]))
    is_liar = Fault.TRAITOR not in protocol.faults and any(
        isinstance(one, do.Traitor) for one in fault.parts
    )
    is_excess = bool(is_traitor and warning) and fault.until is None and not is_liar
    return Line("fault", *_place(fault), capitalised(text), "", detail, row.fault + 1)._replace(
        changes=[str(one) for one in fault.parts],
        repair=repair_for(protocol, fault),
        find_harm=is_excess and _may_find_harm(protocol, account),
        is_unexpected=is_liar and bool(warning),
        warning=warning,
    )


def _is_moot(faults: Sequence[RunFault], hit: Event) -> bool:
    """Whether the network has lost a message whose receiver was down anyway."""
    return hit.by in ("partition", "loss") and is_down(faults, hit.receiver, hit.at)


def _erasure(protocol: Protocol, fault: Incident, row: Row, group: Group) -> str:
    """A node with a disk is built to restart, so its memory matters only beside a problem."""
    match fault.parts:
        case [do.Crash(node), do.Recover()] if row.has_erased:
            if not any(one.durable for one in protocol.places[node].seat.role.fields):
                return "The crash erased its memory."
            lasts = group.blockers or any(one.end is None for one in group.episodes)
            matters = lasts and row.fault in group.blamed
            return "The crash erased what was not on its disk." if matters else ""
        case _:
            return ""


def _may_find_harm(protocol: Protocol, account: Account) -> bool:
    is_broken = any(one.broken for group in account.groups for one in group.episodes)
    return not is_broken and any(one.nature is Nature.SAFETY for one in protocol.properties)


def _circumstances(scenario: Scenario, fault: Incident, row: Row) -> Iterator[str]:
    protocol = scenario.protocol
    match fault.parts[0], row.held:
        case do.Twin(), _:
            node, sides, at = [one for one in fault.parts if isinstance(one, do.Twin)][-1]
            if at > fault.onset.tick:
                yield f"Since tick {at}, {sides_named(protocol, node, sides)}."
        case do.Cut(groups) | do.Hold(groups), [(holder, status)] if status.is_office:
            if holder in min(groups, key=len):
                yield f"{capitalised(nodes_named(protocol, [holder]))} was the {status.name}."
        case do.Delay() | do.Deliver(), _ if row.is_late:
            yield "It came too late for its round, so it counts as lost."
        case do.Delay(), _ if scenario.network.fifo:
            yield "The link is FIFO, so any later message waits behind it."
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
    first = fault.parts[0]
    aside = _status_aside(row, getattr(first, "node", ""))
    match first:
        case do.Drop() | do.Copy() | do.Delay() | do.Deliver() if row.hit:
            said = f"{_message(protocol, *row.hit)} was {FATES[type(first)]}"
        case do.Crash(node) if isinstance(fault.parts[-1], do.Recover):
            said = f"{nodes_named(protocol, [node])}{aside} was down"
        case do.Cut([one, other], False) if len(one) + len(other) == len(protocol.places):
            few = min(one, other, key=len)
            verb = (("is", "are") if until is None else ("was", "were"))[len(few) > 1]
            said = f"{nodes_named(protocol, few)} {verb} cut off"
        case _:
            said = clause(protocol, [fault], aside)
    if isinstance(first, do.Delay):
        when = f" by {quantity(first.ticks, 'tick')} (sent at tick {at})"
    elif isinstance(first, do.Deliver):
        when = f" (to tick {first.at})"
    return said + when + f": {TWO_COPIES}" * isinstance(first, do.Twin)


def _status_aside(row: Row, node: str) -> str:
    """“, the leader,” or “ (then the leader)”; empty if the node held no status."""
    held = dict(row.held)
    if node not in held:
        return ""
    status, is_office = held[node]
    then = "" if row.still_holds else "then "
    role = f"the {status}" if is_office else f"“{status}”"
    return f", {role}," if is_office and not then else f" ({then}{role})"


def _named_lies(protocol: Protocol, fault: RunFault, row: Row) -> list[tuple[int, str]]:
    """Each with the tick at which it was first told. They follow the traitor's status."""
    turns = [one for one in fault.parts if isinstance(one, do.Traitor)]
    chosen = [(one.at, one.strategy) for one in turns if lie_clause(protocol, one.strategy)]
    told = [(one.at, lie_named(one)) for one in row.lies]
    return chosen and (told or chosen[: fault.until is None])


def _lying(protocol: Protocol, fault: RunFault, name: str) -> str:
    if fault.until is None:
        return f"it {lie_clause(protocol, name)}"
    return f"its lie was “{strategy_title(protocol, name).translate(INNER_QUOTES)}”"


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


def _no_effect(protocol: Protocol, fault: RunFault, found: NoEffect) -> str:
    when = " so far" if found.until is None else f" up to tick {found.until}"
    claim = "No message has changed" if found.has_changed_state else "No effect"
    said = f"{claim}{'' if found.is_final else when}."
    if found.is_idle:
        return f"{said} The nodes were idle."
    if len(fault.parts) == 1 and isinstance(twin := fault.parts[0], do.Twin):
        return f"{said} {why_no_effect(protocol, twin, found.channels)}"
    if found.has_changed_state:
        return said
    return f"{said} {_no_hit(fault) or 'This fault has changed no message.'}"


def _no_hit(fault: RunFault) -> str:
    match fault.parts:
        case [do.Cut(), *_]:
            return "This fault has dropped no message."
        case [do.Crash() | do.PowerLoss(), *_]:
            return "It has missed no message."
        case [do.Traitor(), *_]:
            return "It has not lied."
        case _:
            return ""


def _hit(protocol: Protocol, fault: RunFault, event: Event, label: str, *, has_more: bool) -> str:
    receiver = nodes_named(protocol, [event.receiver or ""])
    match fault.parts:
        case [do.Crash() | do.PowerLoss(), *_]:
            said = f"It missed {'messages such as ' * has_more}{_quoted(event, label)}"
        case [do.Traitor() | do.Twin(), *_] if event.body is None:
            said = f"At tick {event.at} it withheld {_quoted(event, label)} from {receiver}"
        case [do.Traitor() | do.Twin(), *_]:
            said = f"First lie: {_quoted(event, label)} to {receiver}"
        case [do.Pause() | do.Hold(), *_]:
            said = f"{_quoted(event, label)} to {receiver} had to wait"
        case [do.Cut(), *_] | [] if has_more:
            said = f"Messages such as {_quoted(event, label)} to {receiver} were lost"
        case [do.Cut(), *_] | []:
            said = f"{_quoted(event, label)} to {receiver} was lost"
        case _:
            return ""  # the heading names the message
    return f"{said}."
