"""Questions about the outcome of a run; the run itself gives the answers.

They are made of what the key moments are made of: the words at the lifelines, the statuses and the
properties. A step that the latest faults prevent, repeat or change is asked about first. The same
run and playhead lead to the same questions.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Hashable, Iterator, Sequence
from itertools import chain
from typing import Final, NamedTuple

from protocols.kernel.authoring.node_status import Lasting
from protocols.kernel.authoring.property import Nature, Property
from protocols.kernel.common.errors import Refused
from protocols.kernel.common.randomness import keyed
from protocols.kernel.common.values import order, text
from protocols.kernel.common.wording import capitalised
from protocols.kernel.scenario.intervention import Hold
from protocols.kernel.simulation.event import sides_of
from protocols.run import Run, count_after_tick
from protocols.story.facts.guesses import in_plural, is_office
from protocols.story.words.events import timer_title
from protocols.story.words.faults import nodes_named, sides_named
from protocols.story.words.onsets import onset_clause
from protocols.teaching.classroom.outlook import Outlook, Step

LABEL_MAX: Final = 60
"""characters of an option"""
TEXT_MAX: Final = 300
"""characters of a question with its premise"""
OPTIONS_MAX: Final = 6
QUESTIONS_MAX: Final = 5
LIES_MAX: Final = 6
"""messages of traitors that a premise names"""
REPAIR_TICKS: Final = 25
"""from a fault to its repair: long enough for the first timeouts"""
SHORT_REASON: Final = 50
"""characters below which the sentence about a problem does not say what it comes from"""

BLANK: Final[tuple[Hashable, ...]] = (None, "", (), frozenset())
TIMED: Final = ("node-crashed", "node-recovered", "network-cut", "network-healed")
MORE: Final = "More faults or requests follow."
HARMS: Final = {
    "Lost": "Is anything lost that a client was told is stored?",
    "Inconsistent": "Do the nodes end up with states that contradict each other?",
}
TIMES: Final = ("Never", "Once", "Twice", "More than twice")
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
    """A question with its run, which may have a repair that the teacher's run has not."""

    question: Question
    run: Run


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
    ahead = Outlook(run, count)
    if not (run.scenario.live or any(one.node for one in run.events[ahead.count :])):
        return []
    found = (_question(ahead, one) for kind in KINDS for one in kind(ahead))
    by_text: dict[str, Question] = {}
    for one in filter(None, found):
        by_text.setdefault(one.text, one)
    return list(by_text.values())[:QUESTIONS_MAX]


def offers(run: Run, count: int) -> list[Offer]:
    """The questions, and one about the way out of a problem that lasts.

    That one comes first, because it is seldom in doubt that a run stops while a node is down. It
    comes second if the way out only delivers delayed messages or only begins again, or if it leads
    to no question about one node.
    """
    own = [Offer(one, run) for one in questions(run, count)]
    ahead = Outlook(run, count)
    repaired = _repaired(ahead) if own else None
    later = [Offer(one, repaired) for one in questions(repaired, count)[:1]] if repaired else []
    is_only_delay = all(type(part) is Hold for one in ahead.faults for part in one.parts)
    is_new_request = repaired and not Outlook(repaired, count).repair
    is_weak = any(one.question.name.startswith(("many", "property.")) for one in later)
    if is_only_delay or is_weak or (is_new_request and own[0].question.name != "next"):
        return own[:1] + later + own[1:]
    return later + own


def _repaired(ahead: Outlook) -> Run | None:
    """The run in which the teacher presses the button of the situation a little later."""
    run, scenario = ahead.run, ahead.run.scenario
    if not (ahead.problem and ahead.faults and scenario.live):
        return None
    tick = max(ahead.faults[-1].tick + REPAIR_TICKS, ahead.now + 1)
    way_out = (run.situation_at(count_after_tick(run, tick - 1) - 1) or {}).get("way_out")
    if not way_out or not way_out["do"] or way_out["parameters"] or way_out["remove"]:
        return None
    try:
        for text in way_out["do"]:
            scenario = scenario.add(f"{text}@{tick}")
    except Refused:
        return None
    return run.branch(scenario)[0].finish()


def _lies(ahead: Outlook) -> list[str]:
    """What each traitor is going to send, if that is little enough to tell."""
    run, sent = ahead.run, defaultdict[str, dict[str, list[str]]](dict)
    events = ((seq, run.events[seq]) for seq in range(ahead.count, ahead.end))
    sends = [(seq, event) for seq, event in events if event.kind == "message-sent"]
    liars = {event.node for _, event in sends if event.honest}
    sends = [(seq, event) for seq, event in sends if event.node in liars]
    for seq, event in sends if len(sends) <= LIES_MAX else ():
        label = run.beside(seq)["arrow"]["label"]
        sent[str(event.sender)].setdefault(label, []).append(str(event.receiver))
    return [
        f"{capitalised(ahead.named(sender))} sends "
        + ", ".join(f"“{one}” to {nodes_named(ahead.protocol, to)}" for one, to in labels.items())
        + "."
        for sender, labels in sent.items()
    ]


def _sides(ahead: Outlook) -> list[tuple[int, str]]:
    """To whom the copies of each new twin talk. A later change of sides says that itself."""
    found: dict[str, tuple[int, str]] = {}
    for seq, event in enumerate(ahead.run.events[: ahead.end]):
        if event.node and (sides := sides_of(event)):
            said = f"{capitalised(sides_named(ahead.protocol, event.node, sides))}."
            found.setdefault(event.node, (seq, said))
    return [one for one in found.values() if ahead.faults and one[0] >= ahead.faults[0].seq]


def _premise(ahead: Outlook, characters_max: int) -> list[str]:
    """The requests and faults in their order. A coming crash follows its node's last step."""
    said = [(one.seq, f"{ahead.told(one)}.") for one in ahead.requests]
    for fault in ahead.faults:
        event = ahead.run.events[fault.seq]
        follows_send = any(getattr(one, "after", "") for one in fault.parts)
        is_timed = fault.tick > ahead.now and event.kind in TIMED and not follows_send
        when = f" at tick {fault.tick}" if is_timed else ""
        said.append((fault.seq, f"{onset_clause(ahead.run.scenario, fault)}{when}."))
        before = [one for one in ahead.coming if one.node == event.node and one.seq < fault.seq]
        if is_timed and not fault.is_repair and before and in_plural(before[-1].label):
            said.append((before[-1].seq, f"{ahead.told(before[-1])}."))
    said += _sides(ahead)
    said.sort(key=lambda one: one[0])
    ending: list[str] = []
    while said and sum(len(sentence) + 1 for _, sentence in said) > characters_max - len(MORE):
        if said[0][0] < ahead.count:  # the class has seen it
            del said[0]
        else:
            said, ending = said[:-1], [MORE]
    premise = [sentence for _, sentence in said] + ending
    with_lies = premise + _lies(ahead)
    return with_lies if len(" ".join(with_lies)) < characters_max else premise


def _question(ahead: Outlook, draft: Draft) -> Question | None:
    """None if there is nothing to choose, or if the text or the right option is too long.

    The options keep their order. If there are too many, a hash decides which ones are left out.
    """
    fitting = [one for one in dict.fromkeys(draft.options) if len(one) <= LABEL_MAX]
    said = " ".join([*_premise(ahead, TEXT_MAX - len(draft.text) - 1), draft.text])
    if len(fitting) < 2 or draft.right not in fitting or len(said) > TEXT_MAX:
        return None
    sure = {draft.right, fitting[-1]}
    about = (ahead.run.scenario.text, ahead.count, draft.name)
    others = sorted(set(fitting) - sure, key=lambda label: (keyed(*about, label), label))
    kept = sure | set(others[: OPTIONS_MAX - len(sure)])
    shown = tuple(one for one in fitting if one in kept)
    return Question(draft.name, said, shown, shown.index(draft.right), draft.because, draft.seq)


def _reason(ahead: Outlook, seq: int, unlabelled: str = "") -> str:
    """The step of this event and why its node takes it. `unlabelled` stands in for its label."""
    event = ahead.run.events[seq]
    general = Step(seq, event.node or "", unlabelled)
    step = next((one for one in ahead.steps if one.seq == seq), general)
    return f"{ahead.told(step)}: {event.why}." if event.why and step.label else ""


def _recovery(ahead: Outlook, seq: int) -> str:
    """How the run gets to this event despite the faults. After a restart, that node tells it."""
    if ahead.repair is None:
        return ahead.saved or _reason(ahead, seq)
    events, since = ahead.run.events, range(ahead.repair.seq, seq)
    node = events[since.start].node
    steps = (one for one in ahead.coming if one.seq in since)
    if node is None:
        others = (at for at in reversed(since) if events[at].node != events[seq].node)
        changes = (events[at].why for at in others if "status" in ahead.run.beside(at))
        before = next((f"{capitalised(why)}." for why in changes if why), "")
        return f"{before} {_reason(ahead, seq)}".strip()
    labelled = (_reason(ahead, one.seq) for one in steps if one.node == node)
    own = (at for at in since if events[at].why and node in (events[at].node, events[at].receiver))
    told = (f"{ahead.run.tell(at)} Reason: {events[at].why}." for at in own)
    restart = events[since.start].text
    later = next(filter(None, labelled if restart else chain(labelled, told)), "")
    return f"{restart} {later}".strip()


def _never(ahead: Outlook) -> tuple[str, int]:
    """The reason for what does not happen, and the event after which the problem stands."""
    reason, faults = ahead.problem, ahead.latest("survived")[1]
    if reason and len(reason) < SHORT_REASON and faults and not ahead.saved:
        reason += f" {faults}"
    since = ahead.latest("situation")[0] if reason else ahead.end - 1
    return reason, min(max(since, ahead.count), ahead.end - 1)


def _asked(who: str, label: str) -> str:
    """The label as a question: “does Node 0 enter”, “will C1 have read b” or “is b chosen”."""
    own = OWN_SUBJECT.fullmatch(label)
    subject, words = own.groups() if own and in_plural(own[2]) else (who, label)
    if words.startswith("is "):
        return f"is {subject} {words.removeprefix('is ')}"
    verb = in_plural(words).replace("their", "its").partition(" with all ")[0]
    helper = "will" if re.match(r"(?:have|no longer) ", verb) else "does"
    return f"{helper} {subject} {verb}" if verb else f"does {who} get to “{label}”"


def _repeats(steps: list[Step], step: Step) -> list[Step]:
    """The same step of the same node, also with further words such as “again”."""
    return [one for one in steps if one.node == step.node and f" {step.label} " in f" {one.label} "]


def _lasting(ahead: Outlook) -> list[Step]:
    """The final steps that the run would have without the faults, the last one first.

    Beside steps with a value, such as “executes b”, the others only lead there.
    """
    clients = {one.node for one in ahead.requests}
    final = (one for one in reversed(ahead.expected) if one.is_final)
    steps = [one for one in final if in_plural(one.label) or one.node in clients or one.value]
    return [one for one in steps if one.value] or steps


def _goals(ahead: Outlook) -> list[Step]:
    """Those of the lasting steps that the class has not seen."""
    done = [one for one in ahead.steps if one.seq < ahead.count]
    return [one for one in _lasting(ahead) if not _repeats(done, one)]


def _not_repeated(ahead: Outlook, step: Step, restart: int) -> str:
    """A step before a crash, and what the restarted node does in place of repeating it."""
    events = ahead.run.events
    later = (one for one in ahead.coming if one.seq >= restart and one.node == events[restart].node)
    instead = next((f" After the restart: {ahead.told(one)}." for one in later), "")
    return f"{ahead.told(step)} at tick {events[step.seq].at}, before the crash.{instead}"


def _how_often(ahead: Outlook) -> Drafts:
    """A step that happens once without the faults. They repeat it, or they hit the step's node or
    its sender and so repeat a message to that node.
    """
    events = ahead.run.events
    onsets = (events[one.seq] for one in ahead.faults)
    hit = {node for one in onsets for node in (one.node, one.sender, one.receiver) if node}
    crash = max((one.seq for one in ahead.faults if events[one.seq].kind in TIMED[:1]), default=0)
    clients = {one.node for one in ahead.requests}
    for step in _lasting(ahead):
        labels = (step.label, f"{step.label} again")
        taken = [one for one in _repeats(ahead.steps, step) if one.label in labels]
        if not (taken and _is_task(ahead, step)):
            continue
        is_hit = not hit.isdisjoint({step.node, events[taken[0].seq].sender})
        resent = [seq for seq in ahead.resent if is_hit and events[seq].node == step.node]
        last = max([one.seq for one in taken[1:]] or resent, default=0)
        is_before_crash = taken[0].seq < crash and step.node not in clients
        because = (ahead.problem if taken[1:] else "") or (last and _recovery(ahead, last)) or ""
        if not last and is_before_crash and ahead.repair and ahead.coming:
            last, because = ahead.coming[-1].seq, _not_repeated(ahead, taken[0], ahead.repair.seq)
        if in_plural(step.label) and last > taken[0].seq and last >= ahead.count:
            said = f"How often {_asked(ahead.named(step.node), step.label)}?"
            right = TIMES[min(len(taken), len(TIMES) - 1)]
            yield Draft("often", said, TIMES, right, because, last)
            return


def _decisions(ahead: Outlook, run: Run) -> dict[str, tuple[Hashable, int]]:
    """The last decision of each honest node in the span of the steps, with its event."""
    events = ((seq, run.events[seq]) for seq in ahead.span(run))
    found = ((str(one.node), dict(one.state).get("decision"), seq) for seq, one in events)
    return {
        node: (value, seq)
        for node, value, seq in found
        if value not in BLANK and node not in ahead.traitors
    }


def _what_decision(ahead: Outlook) -> Drafts:
    """Of a node whose decision the faults change, or else of one that has many peers."""
    made, usual = _decisions(ahead, ahead.run), _decisions(ahead, ahead.undisturbed)
    down, never = ahead.down(ahead.end), (None, ahead.end)
    nodes = [one for one in ahead.protocol.places if one in made or one in usual.keys() - down]
    nodes = [one for one in nodes if made.get(one, never)[1] >= ahead.count]
    if not nodes:
        return
    node = max(
        nodes,
        key=lambda one: (
            made.get(one, never)[0] != usual.get(one, never)[0],
            len(ahead.peers(one)),
        ),
    )
    values = {value for value, _ in (*made.values(), *usual.values())}
    values |= set(ahead.role(node).options.get("decision", ())) - set(BLANK)
    domains = (one.domain for kind in ahead.protocol.messages for one in kind.fields)
    if len(values) < 2:
        values |= next(
            (set(one.values) for one in domains if one and values <= set(one.values)), set()
        )
    requests = (dict(ahead.run.events[one.seq].more)["args"] for one in ahead.requests)
    values.update(args["value"] for args in requests if "value" in args)
    labels = [text(one) for one in sorted(values - set(BLANK), key=order)]
    none = f"No decision{ahead.limit}"
    right, (because, seq) = none, _never(ahead)
    if node in made:
        value, seq = made[node]
        right = text(value)
        own = (one.seq for one in ahead.coming if one.node == node and right in one.label.split())
        reasons = (_reason(ahead, one, f"decides {right}") for one in (*own, seq))
        because = f"{ahead.saved} {next(filter(None, reasons), '')}".strip()
    said = f"What does {ahead.named(node)} decide?"
    yield Draft(f"{node}.decision", said, [*labels, none], right, because, seq)


def _what_result(ahead: Outlook) -> Drafts:
    """The value that a request returns: the step that follows it ends with that value."""
    for request in reversed(ahead.requests):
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
        because = ahead.problem or ahead.saved or _reason(ahead, step.seq)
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


def _first_timeout(ahead: Outlook, node: str) -> str:
    """The node's timeout, if it expires before those of its peers. The class cannot know that."""
    events, peers = ahead.run.events, ahead.peers(node)
    fired = (seq for seq in ahead.span(ahead.run) if events[seq].kind == "timer-fired")
    seqs = [seq for seq in fired if events[seq].node in peers and "status" in ahead.run.beside(seq)]
    if [events[seq].node for seq in seqs if events[seq].at == events[seqs[0]].at] != [node]:
        return ""
    timer = timer_title(ahead.protocol.places, dict(events[seqs[0]].more)["timer"])
    return f"The {timer} of {ahead.named(node)} expires first." if ahead.faults else ""


def _who_next(ahead: Outlook) -> Drafts:
    """The next holder of an office. If its holder is down, the answer may be that none follows."""
    held = {name: node for _, node, name in _offices(ahead.run, range(ahead.count))}
    coming = _offices(ahead.run, range(ahead.count, ahead.end))
    taken = next((one for one in coming if held.get(one[2]) != one[1]), None)
    down, none = ahead.down(taken[0] if taken else ahead.end), f"No node{ahead.limit}"
    first = ""
    titles = {node: place.seat.title for node, place in ahead.protocol.places.items()}
    if taken:
        seq, node, name = taken
        if ahead.run.world.twins:  # each side may get its own
            return
        right, because = titles[node], _reason(ahead, seq, f"becomes {name}")
        first = _first_timeout(ahead, node)
        because = because if first else f"{ahead.saved} {because}".strip()
    elif ahead.problem and (vacant := [one for one in held.items() if one[1] in down]):
        (name, node), right, (because, seq) = vacant[-1], none, _never(ahead)
    else:
        return
    able = [titles[one] for one in ahead.peers(node) if one not in down]
    if able[1:]:
        yield Draft(
            "next", f"{first} Who is the next {name}?".strip(), [*able, none], right, because, seq
        )


def _harm(ahead: Outlook) -> Drafts:
    """A loss or an inconsistency that violates no property, and that the class has not seen."""
    since, situation = ahead.latest("situation")
    if ahead.problem and since >= ahead.count and (said := HARMS.get(situation["word"])):
        yield Draft("harm", said, ["Yes", "No"], "Yes", ahead.problem, since)


def _what_status(ahead: Outlook) -> Drafts:
    """Peers that differ before a repair, and agree after it."""
    if ahead.repair is None or ahead.problem:
        return
    before, after = (ahead.statuses(end) for end in (ahead.repair.seq, ahead.end))
    for node, (seq, status) in after.items():
        differing, final = (
            {at[one][1] for one in ahead.peers(node) if one in at} for at in (before, after)
        )
        is_new = node in before and before[node][1] != status and status in differing
        if is_new and final == {status} and re.search(r"\d", status):
            said = f"What is the state of {ahead.named(node)} in the end?"
            yield Draft("status", said, sorted(differing), status, _reason(ahead, seq), seq)
            return


def _which_step(ahead: Outlook) -> Drafts:
    """A node takes another lasting step than it would without the faults."""
    for goal in _goals(ahead):
        if _repeats(ahead.steps, goal) or not in_plural(goal.label):
            continue
        own = [one for one in ahead.coming if one.node == goal.node and in_plural(one.label)]
        usual = {
            word for one in ahead.expected if one.node == goal.node for word in one.label.split()
        }
        if own and own[-1].is_final and not usual.intersection(own[-1].label.split()[:1]):
            step = own[-1]
            options = [*sorted(f"It {one.label}" for one in (goal, step)), "Neither of these"]
            said = f"What does {ahead.named(step.node)} do?"
            because = ahead.saved or _reason(ahead, step.seq)
            yield Draft("step", said, options, f"It {step.label}", because, step.seq)
            return


def _need(ahead: Outlook, node: str) -> str:
    """Why the node's request makes it wait, if it does."""
    for seq in (one.seq for one in ahead.requests if one.node == node):
        why, status = ahead.run.events[seq].why, ahead.run.beside(seq).get("status")
        if why and status and status["lasts"] == Lasting.WAITING:
            return f"{capitalised(why)}."
    return ""


def _is_task(ahead: Outlook, goal: Step) -> bool:
    """Whether a request or the start leads to the goal, which is not repeated for ever."""
    return ahead.has_task and sum(one[1:3] == goal[1:3] for one in ahead.expected) == 1


def _is_later(ahead: Outlook, step: Step, goal: Step) -> bool:
    """Whether the faults have only delayed the goal."""
    is_later = ahead.run.events[step.seq].at > ahead.undisturbed.events[goal.seq].at
    return is_later and step.value == goal.value


def _whether(ahead: Outlook) -> Drafts:
    """Whether a request gets as far as it would without the faults.

    Other words may stand for the same step, so only a problem shows that a step is missing.
    """
    goals, no = _goals(ahead), f"No, not{ahead.limit}" if ahead.limit else "No"
    down = ahead.down(ahead.end)
    first_fault = min((one.seq for one in ahead.faults), default=0)
    missing = [one for one in goals if one.node not in down and not _repeats(ahead.steps, one)]
    taken = [
        (step, goal)
        for step in ahead.coming
        for goal in sorted(goals, key=lambda one: one.node not in down)
        if (_repeats([step], goal) or (goal.node in down and step.label == goal.label))
        and step.seq > first_fault
        and not CODED_VALUE.search(goal.value)
        and (_is_task(ahead, goal) or _is_later(ahead, step, goal))
    ]
    is_election = any(_offices(ahead.undisturbed, ahead.span(ahead.undisturbed)))
    if ahead.problem and missing:
        who, label = ahead.named(missing[0].node), missing[0].label
        right, (because, seq) = no, _never(ahead)
        because = f"{_need(ahead, missing[0].node)} {because}".strip()
    elif taken and not ahead.problem and not is_election:
        step, goal = taken[-1]
        who = ahead.named(step.node) if step.node == goal.node else "another node"
        label = goal.label
        right, because, seq = "Yes", _recovery(ahead, step.seq), step.seq
    else:
        return
    yield Draft("whether", f"{capitalised(_asked(who, label))}?", ["Yes", no], right, because, seq)


def _how_many(ahead: Outlook) -> Drafts:
    """The last step that only the faults cause, if it gives several nodes a new status."""
    usual = {one.label for one in ahead.expected}
    new = (one for one in reversed(ahead.coming) if one.label not in usual and in_plural(one.label))
    step = next((one for one in new if "status" in ahead.run.beside(one.seq)), None)
    if step is None or ahead.problem or ahead.traitors:
        return
    peers = ahead.peers(step.node)
    takers = sum(bool(_repeats(ahead.steps, step._replace(node=one))) for one in peers)
    if takers > 1:
        options = [str(number) for number in range(len(peers) + 1)]
        said = f"How many of {nodes_named(ahead.protocol, peers)} {in_plural(step.label)}?"
        because = ahead.saved or _reason(ahead, step.seq)
        yield Draft("many", said, options, str(takers), because, step.seq)


def _properties(ahead: Outlook) -> Drafts:
    """The properties that fail, and one that does not."""
    events = ahead.run.events
    verdicts = {
        dict(events[seq].more)["property"]: seq
        for seq in range(ahead.end)
        if events[seq].kind.startswith("property-")
    }
    drafts = [
        draft
        for one in ahead.protocol.properties
        if (draft := _property(ahead, one, verdicts.get(one.name)))
    ]
    failed = [one for one in drafts if one.right != "Yes"]
    yield from failed + [one for one in drafts if one not in failed][:1]


def _property(ahead: Outlook, one: Property, seq: int | None) -> Draft | None:
    """`seq` is the event of its last verdict. None for a verdict that the class has seen."""
    verdict = None if seq is None else ahead.run.events[seq]
    is_safety, is_past = one.nature is Nature.SAFETY, seq is not None and seq < ahead.count
    is_met = verdict.kind == "property-satisfied" if verdict else is_safety
    if one.nature is Nature.WITNESS or (is_past and (is_safety or is_met)):
        return None
    if not (is_safety or verdict):
        return None
    no = "No" if is_safety or not ahead.limit else f"No, not{ahead.limit}"
    if is_met:
        because, seq = ahead.saved, ahead.end - 1 if seq is None else seq
    elif is_safety and seq is not None:
        because = str(dict(ahead.run.events[seq].more)["reason"])
    else:
        because, seq = _never(ahead)
    ask = "Does this stay true" if is_safety else "Does this come true"
    said = f"{ask}: “{one.sentence.rstrip('.')}”?"
    return Draft(f"property.{one.name}", said, ["Yes", no], "Yes" if is_met else no, because, seq)


KINDS: Final[tuple[Callable[[Outlook], Drafts], ...]] = (
    _what_decision,
    _what_result,
    _how_often,
    _what_status,
    _harm,
    _which_step,
    _whether,
    _who_next,
    _how_many,
    _properties,
)
