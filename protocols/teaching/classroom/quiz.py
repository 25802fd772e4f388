"""Questions about what happens next in a run; the run itself gives the answers.

They are about what every protocol has: messages in transit, timers, the fields on the lifelines and
the properties. The same run and moment lead to the same questions.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Sequence
from typing import Final, NamedTuple

from protocols.kernel.authoring.property import Nature, Property
from protocols.kernel.common.randomness import keyed
from protocols.kernel.common.values import order
from protocols.kernel.run import Run
from protocols.teaching.classroom.divided_run import BLANK, DividedRun, Field

LABEL_MAX: Final = 60
"""characters of an option"""
OPTIONS_MAX: Final = 6
QUESTIONS_MAX: Final = 8
OF_A_KIND_MAX: Final = 2
"""questions about fields, and about properties"""

ACTS: Final = ("message-delivered", "timer-fired", "request-made", "round-started")
VERDICTS: Final = ("property-violated", "property-satisfied", "property-pending")
STEPS: Final = (1, 2, 3, 5, 8, 13, 21, 34, 55, 89)
"""between numbers to choose from"""
NONE_OF_THEM: Final = "None of these"
NOBODY: Final = "No node, until the run ends"
# The two fields that every role may draw on its lifeline have words of their own.
ASKS: Final = {
    "decision": "What will {title} have decided when the run ends?",
    "leader": "Which node will {title} regard as the leader when the run ends?",
}
OTHERWISE: Final = "What value will “{field}” have at {title} when the run ends?"
FIRST: Final = {
    "decision": "Which node decides first?",
    "leader": "Which node knows a leader first?",
}
OTHER_FIRST: Final = "At which node does “{field}” get a value first?"
WILL_IT: Final = {
    Nature.SAFETY: "Will this hold until the run ends?",
    Nature.LIVENESS: "Will this be satisfied in this run?",
    Nature.WITNESS: "Will this situation occur?",
}
ANSWERS: Final = {
    Nature.SAFETY: ("Yes, it holds until the end", "No, it is violated"),
    Nature.LIVENESS: ("Yes, it is satisfied", "No, not in this run"),
    Nature.WITNESS: ("Yes, it occurs", "No, not in this run"),
}
ENDS: Final = {
    "quiescence": "No message is on its way, no timer is set",
    "goal": "The protocol reaches its goal",
    "horizon": "It reaches its last tick",
}


class Question(NamedTuple):
    """Options in an order that does not reveal the right one; `answer` is its position.

    `because` tells of the event number `seq`, which decides the answer, and why it happens.
    """

    name: str
    text: str
    options: tuple[str, ...]
    answer: int
    because: str
    seq: int


class Truth(NamedTuple):
    """The right option, and the number of the event that decides it."""

    label: str
    seq: int


Asked = Iterator[Question | None]


def questions(run: Run, count: int) -> list[Question]:
    """Some questions about what follows the first `count` events; none if nothing does.

    The run is simulated to its end. Of a live run that goes on, only what happens next is asked.
    """
    divided = DividedRun(run, count)
    if divided.over:
        return []
    ends = run.events[-1].kind == "run-ended"
    kinds = KINDS if ends else (_arrives, _acts, _lost, _first, _holds)
    found = [one for kind in kinds for one in kind(divided) if one is not None]
    return [one for one in found if ends or one.seq != divided.last][:QUESTIONS_MAX]


def _question(
    divided: DividedRun,
    name: str,
    said: str,
    options: Sequence[str],
    truth: Truth,
    always: Sequence[str] = (),
) -> Question | None:
    """None if there is nothing to choose, or if the right option is too long.

    The options keep their order. If there are too many, a hash decides which wrong ones are left
    out.
    """
    fitting = [one for one in dict.fromkeys((*options, *always)) if len(one) <= LABEL_MAX]
    if len(fitting) < 2 or truth.label not in fitting:
        return None
    sure = {truth.label, *always}
    about = (divided.run.scenario.text, divided.count, name)
    others = sorted(set(fitting) - sure, key=lambda label: (keyed(*about, label), label))
    kept = sure | set(others[: OPTIONS_MAX - len(sure)])
    shown = tuple(one for one in fitting if one in kept)
    because = _explanation(divided.run, truth.seq)
    return Question(name, said, shown, shown.index(truth.label), because, truth.seq)


def _explanation(run: Run, seq: int) -> str:
    """The event's sentence, with its node's reason, or with how long its message took."""
    event, sentence = run.events[seq], run.tell(seq)
    if event.why and event.why not in sentence:
        return f"{sentence} Reason: {event.why}."
    if event.kind == "message-delivered" and not event.why:
        sent = next(one.at for one in run.events if one.message == event.message)
        return f"{sentence} The message is sent at tick {sent} and arrives at tick {event.at}."
    return sentence


def _arrives(divided: DividedRun) -> Asked:
    """Not asked if several messages arrive at that tick, because their order means nothing."""
    coming = divided.to_come("message-delivered")
    first = [(seq, event) for seq, event in coming if event.at == coming[0][1].at]
    if len(divided.flying_labels) < 2 or len({divided.label(event) for _, event in first}) > 1:
        return
    truth = Truth(NONE_OF_THEM, divided.last)
    if first:
        seq, event = first[0]
        flying = str(event.message) in divided.flying
        truth = Truth(divided.label(event) if flying else NONE_OF_THEM, seq)
    said = "Which message arrives next?"
    yield _question(divided, "arrives", said, divided.flying_labels, truth, [NONE_OF_THEM])


def _acts(divided: DividedRun) -> Asked:
    """Not asked if several nodes act at that tick, or if only one can."""
    coming = divided.to_come(*ACTS)
    first = [(seq, str(event.node)) for seq, event in coming if event.at == coming[0][1].at]
    if len({node for _, node in first}) != 1:
        return
    seq, node = first[0]
    able = {str(event.receiver) for event in divided.flying.values()} | divided.waking
    truth = Truth(divided.title(node), seq)
    yield _question(divided, "acts", "Which node acts next?", divided.titles(able | {node}), truth)


def _lost(divided: DividedRun) -> Asked:
    """Asked only if a message can be lost, and not if several are."""
    scenario = divided.run.scenario
    calm = not scenario.do and scenario.network.loss == "0"
    if calm or len(divided.flying_labels) < 2:
        return
    dropped = divided.to_come("message-dropped")
    lost = {divided.label(e): seq for seq, e in dropped if str(e.message) in divided.flying}
    if len(lost) <= 1:
        truth = Truth(*next(iter(lost.items()), (NONE_OF_THEM, divided.last)))
        said = "Which of the messages on their way will be lost?"
        yield _question(divided, "lost", said, divided.flying_labels, truth, [NONE_OF_THEM])


def _becomes(divided: DividedRun) -> Asked:
    """The value of a field at the end, if it is still empty or changes at some node."""
    asked = [field for field in divided.shown_fields() if _open(divided, field)]
    about = (divided.run.scenario.text, divided.count)
    asked.sort(key=lambda field: (keyed(*about, *field), field))
    for field in asked[:OF_A_KIND_MAX]:
        yield _ends_as(divided, field)


def _open(divided: DividedRun, field: Field) -> bool:
    blank = field in divided.now and divided.now[field] in BLANK
    return blank or (field in divided.now and not divided.alike(field).isdisjoint(divided.later))


def _ends_as(divided: DividedRun, field: Field) -> Question | None:
    node, name = field
    value, seq = divided.later.get(field, (divided.now[field], divided.last))
    values = _plausible(divided, field)
    blank = "nobody" if values & set(divided.protocol.places) else "nothing"
    labels = {
        one: blank if one in BLANK else divided.called(one) for one in sorted(values, key=order)
    }
    said = ASKS.get(name, OTHERWISE).format(title=divided.title(node), field=name.replace("_", " "))
    return _question(
        divided, f"{node}.{name}", said, list(labels.values()), Truth(labels[value], seq)
    )


def _plausible(divided: DividedRun, field: Field) -> set[Hashable]:
    """Every value that the field has in the run, with all others of the same kind."""
    node, name = field
    values = divided.values(field).union(divided.role(node).options.get(name, ()))
    telling = {one for one in values if one not in BLANK}
    for known in _domains(divided):
        if telling and telling <= known:
            return values | known
    return values


def _domains(divided: DividedRun) -> Iterator[set[Hashable]]:
    yield set(divided.protocol.places)
    for kind in divided.protocol.messages:
        yield from (set(field.domain.values) for field in kind.fields if field.domain)


def _first(divided: DividedRun) -> Asked:
    """Which node is the first to fill an empty field; not asked if two do at the same tick."""
    for name in dict.fromkeys(name for _, name in divided.shown_fields()):
        blank = divided.blank(name)
        filled = [(seq, node) for seq, node in divided.fills(name) if node in blank]
        at = divided.run.events[filled[0][0]].at if filled else 0
        first = {node: seq for seq, node in filled if divided.run.events[seq].at == at}
        if len(blank) < 2 or len(first) != 1:
            continue
        node, seq = first.popitem()
        said = FIRST.get(name, OTHER_FIRST).format(field=name.replace("_", " "))
        truth = Truth(divided.title(node), seq)
        yield _question(divided, f"first.{name}", said, divided.titles(blank), truth, [NOBODY])


def _holds(divided: DividedRun) -> Asked:
    """Whether an undecided property is reached or violated; first those whose verdict changes."""
    last = {dict(e.more)["property"]: e.kind for e in divided.past if e.kind in VERDICTS}
    told = {dict(e.more)["property"]: (seq, e) for seq, e in divided.to_come(*VERDICTS)}
    undecided = [
        one
        for one in divided.protocol.properties
        if last.get(one.name) in (None, "property-pending")
    ]
    undecided.sort(key=lambda one: one.name not in told)
    for one in undecided[:OF_A_KIND_MAX]:
        seq, event = told.get(one.name, (divided.last, None))
        yield _comes_true(divided, one, seq, event.kind if event else "")


def _comes_true(divided: DividedRun, one: Property, seq: int, kind: str) -> Question | None:
    yes, no = ANSWERS[one.nature]
    good = (
        kind != "property-violated" if one.nature is Nature.SAFETY else kind == "property-satisfied"
    )
    said = f"{WILL_IT[one.nature]} “{one.sentence}”"
    return _question(
        divided, f"property.{one.name}", said, [yes, no], Truth(yes if good else no, seq)
    )


def _ends(divided: DividedRun) -> Asked:
    """Not asked if a limit ends the run, because that does not depend on the protocol."""
    last = divided.run.events[divided.last]
    goal = any(one.ends for one in divided.protocol.properties)
    ways = {reason: said for reason, said in ENDS.items() if goal or reason != "goal"}
    reason = dict(last.more)["reason"]
    if reason in ways:
        truth = Truth(ways[reason], divided.last)
        yield _question(divided, "ends", "How does this run end?", list(ways.values()), truth)


def _sends(divided: DividedRun) -> Asked:
    """Four numbers at equal distances. A hash chooses the distance and the position of the right
    one, so that neither reveals it.
    """
    sends = divided.to_come("message-sent")
    count = len(sends)
    luck = keyed(divided.run.scenario.text, divided.count, "sends")
    place = min(luck % 4, count)
    steps = [step for step in STEPS if count >= (place + 3) * step] or [1]
    step = steps[luck // 4 % len(steps)]
    least = count - place * step
    options = [str(least + step * number) for number in range(4)]
    seq = sends[-1][0] if sends else divided.last
    said = "How many more messages are sent until the run ends?"
    yield _question(divided, "sends", said, options, Truth(str(count), seq))


KINDS: Final[tuple[Callable[[DividedRun], Asked], ...]] = (
    _arrives, _acts, _lost, _becomes, _first, _holds, _ends, _sends,
)  # fmt: skip
