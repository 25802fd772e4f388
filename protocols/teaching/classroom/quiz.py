"""Questions about the outcome of a run; the run itself gives the answers.

After faults, a question and its options come from the past and from the run without the faults,
so they do not hint at the answer. The account of the continued run gives the reason.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Hashable, Iterator, Sequence
from typing import Final, NamedTuple

from protocols.kernel.authoring.node_status import Lasting
from protocols.kernel.authoring.property import Nature, Property
from protocols.kernel.authoring.strategy import title_of
from protocols.kernel.common.errors import Refused
from protocols.kernel.common.randomness import keyed
from protocols.kernel.common.twins import identity
from protocols.kernel.common.values import order, text
from protocols.kernel.common.wording import capitalised
from protocols.kernel.scenario import intervention as do
from protocols.kernel.simulation.event import sides_of
from protocols.run import Run, count_after_tick
from protocols.story.facts.account import BLOCKED
from protocols.story.facts.fault_moments import fault_moments
from protocols.story.facts.faults import repair_for
from protocols.story.facts.guesses import in_plural, is_office, kind_of_label
from protocols.story.replay.history import CALM_TICKS
from protocols.story.words.account import step_clause
from protocols.story.words.faults import sides_named
from protocols.story.words.onsets import onset_clause
from protocols.teaching.classroom.outlook import REQUEST_TICKS, Outlook, Step

LABEL_MAX: Final = 60
"""characters of an option"""
TEXT_MAX: Final = 300
"""characters of a question with its premise"""
REASON_MAX: Final = 240
"""characters at which a reason takes no further step"""
OPTIONS_MAX: Final = 6
QUESTIONS_MAX: Final = 5
LIES_MAX: Final = 6
"""messages of traitors that a premise names"""
REPAIR_TICKS: Final = 25
"""from a fault to its repair: long enough for the first timeouts"""

BLANK: Final[tuple[Hashable, ...]] = (None, "", (), frozenset())
MORE: Final = "More faults or requests follow."
HARMS: Final = {
    "Lost": "Is anything lost that a client was told is stored?",
    "Inconsistent": "Do the nodes end up with states that contradict each other?",
}
TIMES: Final = ("Once", "More than once")
HANDLINGS: Final = ("Nothing new", "It only sends a message", "It changes its state again")
OUTCOMES: Final = ("Yes", "No, a node is left waiting", "No, something is lost or inconsistent")
SHARES: Final = ("All of them", "Only some of them", "None of them")
TIMINGS: Final[dict[type, tuple[str, str]]] = {
    do.Drop: ("without delay", "but it takes longer"),
    do.Delay: ("before the late message arrives", "but it takes until the late message arrives"),
    do.Pause: ("during the pause", "but it takes until after the pause"),
}
OWN_SUBJECT: Final = re.compile(r"(the \w+|\w) (.+)")
"""a label that is not about its node: “the snapshot adds up”, “b is chosen”"""
CODED_VALUE: Final = re.compile(r"\w\W\w")
"""a cell that only its state view explains, such as “1+S4”"""


class Question(NamedTuple):
    """Options in an order that does not reveal the right one; `answer` is its position.

    The event number `seq` decides the answer. `because` says why, and is empty if the run has no
    reason. `text` begins with the faults and requests that the answer depends on.
    """

    name: str
    text: str
    options: tuple[str, ...]
    answer: int
    because: str
    seq: int


class Offer(NamedTuple):
    """A question with its run, which may have a request or a repair that the teacher's has not."""

    question: Question
    run: Run
    premise: str  # with which the question's text begins
    verdict: str  # the account's word, if it may stand before the reason


class Draft(NamedTuple):
    """A question without its premise. `right` and the last option are always offered."""

    name: str
    text: str
    options: Sequence[str]
    right: str
    because: str
    seq: int


Drafts = Iterator[Draft]


def questions(run: Run, count: int) -> list[Question]:
    """Some questions about what follows the first `count` events, the most telling one first.

    The run is simulated to its end. There are none at the end of a run that is not live.
    """
    return [one.question for one in _offers(Outlook(run, count))]


def offers(run: Run, count: int) -> list[Offer]:
    """The questions, one about a new request if none is under way, and one about a repair."""
    ahead = Outlook(run, count)
    found = _offers(ahead)
    if not (ahead.faults and run.scenario.live):
        return found
    goals, fault = ahead.open_goals, ahead.faults[-1]
    due = max([ahead.now, *map(ahead.usual.at, goals)])
    sent = (one for _, one in ahead.usual.events("message-sent") if ahead.now <= one.at < due)
    last = {one.node for one in goals if one.label == goals[-1].label}
    at_risk = ahead.victims & {*(one.node for one in sent), *(last & {*ahead.working} or last)}
    button = ahead.latest("button", count_after_tick(run, due))[1]
    is_spared = ahead.victims and not at_risk and (fault.until is None or fault.until > due)
    if button and (is_spared or all(map(_is_general, found))):
        found = sorted(_offers_with(ahead, button["do"][:1], due + 1) + found, key=_is_general)
    repairs = sorted({repair_for(ahead.protocol, one) for one in ahead.faults} - {""})
    best = Outlook(found[0].run, count) if found else ahead
    later = _offers_with(best, repairs, max(ahead.now, fault.onset.tick) + REPAIR_TICKS)
    # Nobody doubts that a request fails while a server is down that it needs and that has no peer.
    down = at_risk - {*ahead.working, *(one.node for one in ahead.requests)}
    is_plain = ahead.requests and any(not ahead.peers(one)[1:] for one in down)
    return later + found if is_plain else found[:1] + later + found[1:]


def _is_general(offer: Offer) -> bool:
    return offer.question.name.startswith(("outcome", "property."))


def _offers(ahead: Outlook) -> list[Offer]:
    if not (ahead.run.scenario.live or any(one.node for one in ahead.run.events[ahead.count :])):
        return []
    kinds = AFTER_FAULTS if ahead.faults else WITHOUT_FAULTS
    found = filter(None, (_offer(ahead, one) for kind in kinds for one in kind(ahead)))
    return list({one.question.text: one for one in found}.values())[:QUESTIONS_MAX]


def _offers_with(ahead: Outlook, changes: Sequence[str], tick: int) -> list[Offer]:
    """The first question about the run with these interventions at that tick."""
    scenario = ahead.run.scenario
    try:
        for one in changes:
            scenario = scenario.add(f"{one}@{tick}")
    except Refused:
        return []
    return _offers(Outlook(ahead.run.branch(scenario)[0], ahead.count))[:1] if changes else []


def _lies(ahead: Outlook) -> Iterator[str]:
    """To whom a twin talks, and what a traitor is going to send, or else its strategy."""
    messages = [one for one in ahead.events("message-sent") if one[0] >= ahead.count]
    for node, event in {str(one.node): one for _, one in ahead.events("node-turned")}.items():
        sends = [(seq, one) for seq, one in messages if one.node == node]
        who, sent = capitalised(ahead.named(node)), defaultdict[str, list[str]](list)
        for seq, one in sends if len(sends) <= LIES_MAX else ():
            sent[ahead.run.beside(seq)["arrow"]["label"]].append(str(one.receiver))
        if sides := sides_of(event):
            yield f"{capitalised(sides_named(ahead.protocol, node, sides))}."
        elif sent and any(one.honest for _, one in sends):
            lies = ", ".join(f"“{label}” to {ahead.named(*to)}" for label, to in sent.items())
            yield f"{who} sends {lies}."
        elif strategy := ahead.protocol.strategies().get(dict(event.more).get("strategy", "")):
            yield f"{who} has the strategy “{title_of(strategy)}”."


def _premise(ahead: Outlook, characters_max: int) -> list[str]:
    """The faults and requests in their order. Beside faults, only the requests still to come."""
    scenario, first = ahead.run.scenario, ahead.count if ahead.faults else 0
    requests = (one for one in ahead.requests if one.seq >= first)
    said = [(r.seq, f"{ahead.told(r)}{f' at tick {ahead.at(r)}' * bool(first)}.") for r in requests]
    parts = {str(part) for one in ahead.faults for part in one.parts}
    for fault in fault_moments(scenario, {one: ahead.run.world.effective[one] for one in parts}):
        is_timed = fault.tick > ahead.now and str(fault.parts[0]).endswith(f"@{fault.tick}")
        when = f" at tick {fault.tick}" if is_timed else ""
        said.append((fault.seq, f"{onset_clause(scenario, fault)}{when}."))
    said.sort(key=lambda one: one[0])
    ending: list[str] = []
    while said and sum(len(sentence) + 1 for _, sentence in said) > characters_max - len(MORE):
        if said[0][0] < ahead.count:  # the class has seen it
            del said[0]
        else:
            said, ending = said[:-1], [MORE]
    premise = [sentence for _, sentence in said] + ending
    with_lies = [*premise, *_lies(ahead)]
    return with_lies if len(" ".join(with_lies)) < characters_max else premise


def _offer(ahead: Outlook, draft: Draft) -> Offer | None:
    """None if there is nothing to choose, or if the text or the right option is too long.

    The options keep their order. If there are too many, a hash decides which ones are left out.
    """
    fitting = [one for one in dict.fromkeys(draft.options) if len(one) <= LABEL_MAX]
    premise = " ".join(_premise(ahead, TEXT_MAX - len(draft.text) - 1))
    said = f"{premise} {draft.text}".lstrip()
    if len(fitting) < 2 or draft.right not in fitting or len(said) > TEXT_MAX:
        return None
    sure = {draft.right, fitting[-1]}
    about = (ahead.run.scenario.text, ahead.count, draft.name)
    others = sorted(set(fitting) - sure, key=lambda label: (keyed(*about, label), label))
    kept = sure | set(others[: OPTIONS_MAX - len(sure)])
    shown = tuple(one for one in fitting if one in kept)
    asked = Question(draft.name, said, shown, shown.index(draft.right), draft.because, draft.seq)
    is_problem = ahead.problem and draft.because.startswith(ahead.problem)
    is_survived = bool(ahead.faults) and asked.answer == 0 and ahead.group.is_survived
    verdict = ahead.latest("situation")[1]["word"] if is_problem else "Survived" * is_survived
    return Offer(asked, ahead.run, premise, verdict)


def _reason(ahead: Outlook, seq: int, unlabelled: str = "") -> str:
    """The step of this event and why its node takes it. `unlabelled` stands in for its label."""
    event = ahead.run.events[seq]
    general = Step(seq, event.node or "", unlabelled)
    step = next((one for one in ahead.steps if one.seq == seq), general)
    return f"{ahead.told(step)}: {event.why}." if event.why and step.label else ""


def _never(ahead: Outlook) -> tuple[str, int]:
    """The reason for what does not happen, and the event after which the problem stands."""
    since = ahead.latest("situation")[0] if ahead.problem else ahead.end - 1
    return ahead.problem, min(max(since, ahead.count), ahead.end - 1)


def _account(ahead: Outlook, steps: Sequence[Step] = (), fact: str = "") -> tuple[str, int]:
    """The reason for an answer that these steps decide, and the last event that it tells of."""
    group, (problem, since) = ahead.group, _never(ahead)
    told = {ahead.at(s): _reason(ahead, s.seq, s.label) or f"{ahead.told(s)}." for s in steps[-1:]}
    last = max(told, default=ahead.last_tick)
    notable = sorted(group.reactions, key=lambda one: -one.weight)
    notable += [group.progress] if group.progress and not steps else []
    more = [(one.at, f"{step_clause(ahead.protocol, one)}.") for one in notable]
    more[1:1] = [(one.at, one.text) for one in group.episodes if one.end is not None]
    state = (ahead.latest("situation")[1] or {}).get("text", "")
    needs_state = not steps and bool(ahead.requests or not (more or fact))
    ending = f"{fact} {problem or group.saved or state * needs_state}".strip()
    for tick, said in () if problem else more:
        if ahead.now <= tick <= last and len("".join([*told.values(), said, ending])) < REASON_MAX:
            told.setdefault(tick, said)
    lines = [*(f"Tick {tick}: {told[tick]}" for tick in sorted(told)), ending]
    change = max(ahead.now, ahead.first_tick, *map(ahead.end_of, ahead.faults))
    shown = count_after_tick(ahead.run, last if steps else max([*told, change + CALM_TICKS]))
    seq = max(ahead.count, shown - 1, since if problem else 0)
    return " ".join(lines).strip() or state, min(seq, ahead.end - 1)


def _asked(who: str, label: str) -> str:
    """The label as a question: “does Node 0 enter”, “will C1 have read b” or “is b chosen”."""
    own = OWN_SUBJECT.fullmatch(label)
    subject, words = own.groups() if own and in_plural(own[2]) else (who, label)
    if words.startswith("is "):
        return f"is {subject} {words.removeprefix('is ')}"
    verb = in_plural(words).replace("their", "its").partition(" with all ")[0]
    helper = "will" if re.match(r"(?:have|no longer) ", verb) else "does"
    return f"{helper} {subject} {verb}" if verb else f"does {who} get to “{label}”"


def _survival(ahead: Outlook) -> Drafts:
    """Whether the peers get the value that a faulty node holds and was about to make final."""
    if not (ahead.requests and len(ahead.open_goals) == 1 and ahead.count):
        return
    goal, args = ahead.open_goals[0], dict(ahead.run.events[ahead.requests[-1].seq].more)["args"]
    before, after = (ahead.holders(goal.value, count) for count in (ahead.count, ahead.end))
    others = [one for one in ahead.peers(goal.node) if one not in ahead.victims]
    is_at_risk = goal.node in before and goal.node in ahead.victims and len(args) == 1
    if is_at_risk and ahead.is_settled and len({one in after for one in others}) == 1:
        ((name, value),), survives = args.items(), others[0] in after
        options = ("Yes, the other nodes keep it", "No, they end up without it")
        fact = f"{'is at' if survives else 'is missing at'} {ahead.named(*others)}"
        because, seq = _account(ahead, fact=f"In the end, {goal.value} {fact}.")
        said, seq = f"Does {name} {value} survive?", max(seq, *(after.get(n, 0) for n in others))
        yield Draft("survival", said, options, options[not survives], because, seq)


def _how_often(ahead: Outlook) -> Drafts:
    """A step of one server that a duplicate, a missing answer or a restart may repeat."""
    hit, clients = ahead.hit, {one.node for one in ahead.requests}
    is_copy = isinstance(ahead.last_fault, do.Copy)
    node = hit and (hit.receiver if is_copy else hit.sender)
    goals = ahead.open_goals if is_copy else ahead.goals
    crash = ahead.faults[-1].onset.tick if isinstance(ahead.last_fault, do.Crash) else 0
    if ahead.open_goals:
        goals = [one for one in goals if one.node == node or ahead.usual.at(one) < crash]
    for goal in goals[-1:] if clients and ahead.faults[0].onset.tick >= ahead.first_tick else ():
        takers = {one.node for one in ahead.goals if one.label == goal.label}
        is_shared = ahead.open_goals and len(takers.intersection(ahead.peers(goal.node))) > 1
        taken = [one for one in ahead.like(goal) if one.node == goal.node]
        is_served = not (is_shared or goal.node in clients or ahead.is_anyones(goal))
        if taken and is_served and ahead.is_settled and ahead.faults[-1].until is not None:
            call = goal.node, type(ahead.run.events[taken[0].seq].body)
            later = (one for one in ahead.events("message-delivered") if one[0] > taken[0].seq)
            calls = (seq for seq, one in later if (one.node, type(one.body)) == call)
            again = [Step(seq, goal.node, "gets another such message") for seq in calls]
            fact = "" if taken[1:] else f"{ahead.told(goal)} only at tick {ahead.at(taken[0])}."
            said = f"For this request, how often {_asked(ahead.named(goal.node), goal.label)}?"
            reason = _account(ahead, taken[1:] or again[:1], fact)
            yield Draft("often", said, TIMES, TIMES[len(taken) > 1], *reason)


def _duplicate(ahead: Outlook) -> Drafts:
    """What a node does when a duplicated message arrives for the second time."""
    name = ahead.hit.message if ahead.hit else None
    delivered = ahead.events("message-delivered")
    arrivals = [one for one in delivered if str(one[1].message).partition("*")[0] == name]
    sent = {e.cause: f"It sends {e.body.kind}." for _, e in ahead.events("message-sent") if e.body}
    for seq, event in (one for one in arrivals[1:2] if one[0] >= ahead.count):
        step = Step(seq, str(event.node), "gets the second copy")
        said = f"What does {ahead.named(step.node)} do when it {step.label}?"
        fact = sent.get(f"delivered {event.message}", "")
        reason = _account(ahead, [step], fact or "It sends nothing.")
        right = HANDLINGS[2 if event.state else bool(fact)]
        if not event.state or dict(event.state).keys() == dict(arrivals[0][1].state).keys():
            yield Draft("duplicate", said, HANDLINGS, right, *reason)


def _fate(ahead: Outlook) -> Drafts:
    """Whether the latest request gets to its last usual step, and whether that has to wait."""
    goals = [one for one in ahead.open_goals if one.node in ahead.working or ahead.is_anyones(one)]
    paused = ahead.victims if isinstance(ahead.last_fault, do.Pause) else set()
    receivers = [one for one in goals if ahead.hit and one.node == ahead.hit.receiver]
    if not (goals := receivers or [one for one in goals if one.node not in paused] or goals):
        return
    goal, is_anyones = goals[-1], ahead.is_anyones(goals[-1])
    nodes = [one.node for one in goals if one.label == goal.label]
    able = ahead.peers(goal.node) if is_anyones else nodes
    taken = sorted({one.node: one for one in ahead.like(goal)[::-1] if one.node in able}.values())
    taken, usual = taken[: len(nodes)], {one.label for one in ahead.expected}
    rest = {*able} - {one.node for one in taken} if len(taken) < len(nodes) else set()
    instead = [s for s in ahead.coming if s.node in rest and s.is_final and s.label not in usual]
    variants = {kind_of_label(one.label) for one in taken if one.label != goal.label}
    missed = (one for one in goals if one.label == goal.label and one.node in rest)
    if kind_of_label(goal.label) in variants or not all(ahead.misses(s, instead) for s in missed):
        return
    who = "any node" if is_anyones else ahead.named(*nodes)
    said, options = _asked(who, goal.label.partition(": ")[0]), ["Yes", "No"]
    if nodes[1:]:
        verb = in_plural(goal.label) or f"get to “{goal.label}”"
        said, options = f"which of {who} {verb}", [*SHARES]
    due, until = ahead.usual.at(goal), ahead.end_of(ahead.faults[-1])
    timings = TIMINGS.get(type(ahead.last_fault))
    if timings and until <= due:
        timings, until = TIMINGS[do.Drop], due + 1
    if is_timed := bool(timings and (is_anyones or goal.node not in paused)):
        options[:1] = (f"{options[0]}, {one}" for one in timings or ())
    if rest:
        fact = f"Only {ahead.named(*(one.node for one in taken))} got that far." if taken else ""
        right, steps = options[-2 if taken else -1], instead[:1]
    else:
        right, steps = options[is_timed and ahead.at(taken[-1]) >= until], taken
        is_late = is_timed and ahead.at(taken[-1]) > due
        fact = f"Without the fault, that would be at tick {due}." if is_late else ""
    yield Draft("fate", f"{capitalised(said)}?", options, right, *_account(ahead, steps, fact))


def _routine(ahead: Outlook) -> Drafts:
    """Whether the other nodes go on, in a protocol that never rests."""
    nodes, late = {*ahead.working} - ahead.victims, (ahead.now + ahead.last_tick) // 2
    usual = [one for one in ahead.expected if one.node in nodes and ahead.usual.at(one) > ahead.now]
    if ahead.requests or not (usual and ahead.is_settled and ahead.usual.at(usual[-1]) > late):
        return
    taken = {(ahead.at(one), *one[1:3]) for one in ahead.coming}
    missing = [one for one in usual if (ahead.usual.at(one), *one[1:3]) not in taken]
    kinds = {kind_of_label(one.label) for one in usual}
    final = (one for one in ahead.steps_since(late) if one.is_final)
    go_on = nodes <= {one.node for one in final if one.value or kind_of_label(one.label) in kinds}
    options = ("Yes, exactly as without the fault", "Yes, but some are late or different", "No")
    said = f"Do {ahead.named(*nodes)} all go on with steps such as “{usual[0].label}”?"
    facts = (f"“{ahead.told(s)}” was due at tick {ahead.usual.at(s)}." for s in missing)
    if len(nodes) > 1 and (go_on or ahead.problem):
        reason = _account(ahead, fact=next(facts, "No step is late.") * go_on)
        yield Draft("routine", said, options, options[bool(missing) if go_on else 2], *reason)


def _succession(ahead: Outlook) -> Drafts:
    """Whether a faulty node is replaced in its office. By whom is often a matter of chance."""
    for _, node, name in list(_offices(ahead.run, range(ahead.count)))[-1:]:
        later = (o for o in _offices(ahead.run, range(ahead.count, ahead.end)) if o[2] == name)
        steps = [Step(seq, n, f"becomes {name}") for seq, n, _ in later if identity(n) != node]
        if node in ahead.victims and (steps or ahead.is_settled):
            said, right = f"Does another node become the {name}?", "Yes" if steps else "No"
            yield Draft("succession", said, ("Yes", "No"), right, *_account(ahead, steps[:1]))


def _outcome(ahead: Outlook) -> Drafts:
    """The verdict of the account."""
    group, said = ahead.group, "Do the nodes get over this by themselves?"
    words = {o.word for o in group.episodes if o.end is None or o.word in ("Lost", "Broken")}
    if ahead.is_settled and (words or (group.goes_on and not group.blockers)):
        right = OUTCOMES[2 if words - {*BLOCKED} else bool(words)]
        yield Draft("outcome", said, OUTCOMES, right, *_account(ahead))


def _decisions(ahead: Outlook, tick: int) -> dict[str, tuple[Hashable, int]]:
    """The last decision of each node from that tick on, with its event."""
    seqs, events = ahead.seqs_since(tick), ahead.run.events
    found = ((str(events[seq].node), dict(events[seq].state).get("decision"), seq) for seq in seqs)
    return {node: (value, seq) for node, value, seq in found if value not in BLANK}


def _what_decision(ahead: Outlook) -> Drafts:
    """Of a node that has many peers. After faults, of all of those that have yet to decide."""
    made, usual = (_decisions(one, ahead.first_tick) for one in (ahead, ahead.usual))
    done = {node for node, (_, seq) in made.items() if seq < ahead.count}
    if not (nodes := [one for one in ahead.working if one in usual.keys() - done]):
        return
    node = max(nodes, key=lambda one: len(ahead.peers(one)))
    nodes = [one for one in nodes if one in ahead.peers(node)] if ahead.faults else [node]
    values = {value for value, _ in usual.values()}
    values |= set(ahead.protocol.places[node].seat.role.options.get("decision", ())) - set(BLANK)
    domains = (one.domain for kind in ahead.protocol.messages for one in kind.fields)
    wider = (set(one.values) for one in domains if one and values <= set(one.values))
    values = values if len(values) > 1 else next(wider, values)
    requests = (dict(ahead.run.events[one.seq].more)["args"] for one in ahead.requests)
    values.update(args["value"] for args in requests if "value" in args)
    options = [text(one) for one in sorted(values - set(BLANK), key=order)]
    decided = {one: text(made[one][0]) for one in nodes if one in made}
    right, is_open = decided.get(node, ""), len(decided) < len(nodes)
    if ahead.faults and (ahead.events("coin-tossed") or ahead.usual.events("coin-tossed")):
        options = [right := "The same value" if nodes[1:] else "Some value"]
    elif ahead.faults and not options[1:]:
        options, right = [*options, "Another value"], right if right in options else "Another value"
    options += ["Different values", "Not all of them decide"] if nodes[1:] else ["No decision"]
    differ = len({*decided.values()}) > 1
    if (is_open and (differ or not ahead.is_settled)) or (nodes[1:] and ahead.requests):
        return
    right = options[-1] if is_open else options[-2] if differ else right
    steps = sorted(Step(made[one][1], one, f"decides {value}") for one, value in decided.items())
    if ahead.faults:
        affected = [one for one in steps if ahead.hit and one.node == ahead.hit.receiver]
        because, seq = _account(ahead, () if is_open else affected or steps)
        seq = max([seq, *(one.seq for one in steps)])
    else:
        own = (one for one in ahead.coming if one.node == node and right in one.label.split())
        reasons = (_reason(ahead, one.seq, one.label) for one in (*own, *steps))
        because, seq = next(filter(None, reasons), ""), steps[0].seq
    said = f"What {'do' if nodes[1:] else 'does'} {ahead.named(*nodes)} decide?"
    yield Draft(f"{node}.decision", said, options, right, because, seq)


def _what_result(ahead: Outlook) -> Drafts:
    """The value that a request returns: the step that follows it ends with that value."""
    is_own = not ahead.faults or [*map(ahead.is_anyones, ahead.open_goals)] == [False]
    for request in ahead.requests[-1 if ahead.faults else 0 :][::-1] if is_own else ():
        later = (one for one in ahead.coming if one.node == request.node and one.seq > request.seq)
        step = next((one for one in later if one.is_final and one.value), None)
        if step is None or step.value in request.label.split():
            continue
        verb = step.label.removesuffix(f" {step.value}")
        if verb == step.label or len(verb.split()) > 2 or not in_plural(verb):
            continue
        marks = (one for seq in range(ahead.end) for one in ahead.run.beside(seq).get("marks", ()))
        values = {one["text"] for one in marks if one["label"].endswith(f" {one['text']}")}
        options = [*sorted(values | {step.value}), "Nothing"]
        because = ahead.problem or _reason(ahead, step.seq)
        said = f"What {_asked(ahead.named(step.node), verb)}?"
        yield Draft("result", said, options, step.value, because, step.seq)
        return


def _offices(run: Run, seqs: range) -> Iterator[tuple[int, str, str]]:
    """The events in which a node takes a status that others may want, with node and status."""
    for seq in seqs:
        status, event = run.beside(seq).get("status"), run.events[seq]
        if not status or status["lasts"] != Lasting.HOLDING or status["since"] != event.at:
            continue
        if is_office(status["name"]):
            yield seq, str(event.node), status["name"]


def _who_next(ahead: Outlook) -> Drafts:
    """The next holder of an office."""
    held = {name: node for _, node, name in _offices(ahead.run, range(ahead.count))}
    coming = _offices(ahead.run, range(ahead.count, ahead.end))
    for seq, node, name in [one for one in coming if held.get(one[2]) != one[1]][:1]:
        titles = {one: ahead.protocol.places[one].seat.title for one in ahead.peers(node)}
        options, because = [*titles.values(), "Nobody"], _reason(ahead, seq, f"becomes {name}")
        if len(titles) > 1:
            yield Draft("next", f"Who is the next {name}?", options, titles[node], because, seq)


def _harm(ahead: Outlook) -> Drafts:
    """A loss or an inconsistency that violates no property, and that the class has not seen."""
    since, situation = ahead.latest("situation")
    if ahead.problem and since >= ahead.count and (said := HARMS.get(situation["word"])):
        yield Draft("harm", said, ["Yes", "No"], "Yes", ahead.problem, since)


def _whether(ahead: Outlook) -> Drafts:
    """The last step that a request or the start leads to."""
    clients, times = {one.node for one in ahead.requests}, Counter(one[1:3] for one in ahead.steps)
    final = [s for s in ahead.expected if in_plural(s.label) or s.node in clients or s.value]
    goals = ([one for one in final if one.value] or final)[::-1]
    pairs = [(s, g) for s in ahead.steps for g in goals if s.node == g.node and s.includes(g)]
    seen = {goal for step, goal in pairs if step.seq < ahead.count}
    tasks = [s for s in goals if times[s[1:3]] == 1 and (clients or ahead.now < REQUEST_TICKS)]
    pairs = [(s, g) for s, g in pairs if g not in seen and not CODED_VALUE.search(g.value)]
    again = {(s, g) for s, g in pairs if ahead.at(s) > ahead.at(g) and s.value == g.value}
    taken = [one for one in pairs if one[1] in tasks or one in again]
    if taken and not (ahead.problem or any(_offices(ahead.run, ahead.seqs_since(ahead.now)))):
        step, goal = taken[-1]
        said = f"{capitalised(_asked(ahead.named(step.node), goal.label))}?"
        yield Draft("whether", said, ["Yes", "No"], "Yes", _reason(ahead, step.seq), step.seq)


def _properties(ahead: Outlook) -> Drafts:
    """The properties that fail, and one that does not. After faults, the first one of safety."""
    events = ahead.events("property-violated", "property-satisfied", "property-pending")
    verdicts = {dict(one.more)["property"]: seq for seq, one in events}
    wanted = (p for p in ahead.protocol.properties if p.nature is Nature.SAFETY or not ahead.faults)
    drafts = [draft for one in wanted if (draft := _property(ahead, one, verdicts.get(one.name)))]
    failed = [one for one in drafts if one.right != "Yes" and not ahead.faults]
    yield from failed + [one for one in drafts if one not in failed][:1]


def _property(ahead: Outlook, one: Property, seq: int | None) -> Draft | None:
    """`seq` is the event of its last verdict. None for a verdict that the class has seen."""
    verdict = None if seq is None else ahead.run.events[seq]
    is_safety, is_past = one.nature is Nature.SAFETY, seq is not None and seq < ahead.count
    is_met = verdict.kind == "property-satisfied" if verdict else is_safety
    is_known = is_past and (is_safety or is_met)
    if one.nature is Nature.WITNESS or is_known or not (is_safety or verdict):
        return None
    no = "No" if is_safety or ahead.is_settled or not ahead.run.scenario.live else "Not yet"
    if is_met:
        because, seq = _account(ahead) if ahead.faults else ("", seq or ahead.end - 1)
    elif is_safety and seq is not None:
        because = str(dict(ahead.run.events[seq].more)["reason"])
    else:
        because, seq = _never(ahead)
    ask = "Does this stay true" if is_safety else "Does this come true"
    said = f"{ask}: “{one.sentence.rstrip('.')}”?"
    return Draft(f"property.{one.name}", said, ["Yes", no], "Yes" if is_met else no, because, seq)


OF_REQUESTS: Final = (_how_often, _duplicate, _what_decision, _what_result, _survival, _fate)
AFTER_FAULTS: Final = (*OF_REQUESTS, _routine, _succession, _outcome, _properties)
WITHOUT_FAULTS: Final = (_what_decision, _what_result, _harm, _whether, _who_next, _properties)
