"""SWIM: how things stand, and the classic faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from protocols.kernel import NetworkView, Problem, WayOut, situation, try_this

from .._shared.common.subjects import field_of_each
from .._shared.texts.shortened_lists import nodes_with_verb
from .display import wrong_verdicts
from .member_status import DEAD, MemberStatus
from .rules import Ack, Member, Ping

if TYPE_CHECKING:
    from . import Swim

REJOIN: Final = WayOut("Let members rejoin", parameters="rejoin=1")
NAMED_MAX: Final = 3  # members; a sentence only counts more


@situation
def how_things_stand(protocol: Swim, view: NetworkView) -> str | Problem:
    """What the live members believe, compared with who is really down."""
    live = view.up(Member)
    if view.broken:
        # Members that can rejoin correct a wrong declaration when they reach each other again.
        heals = protocol.rejoin and view.broken == {"accuracy"}
        return Problem("Broken", _all_wronged(view), view.repair(heal=True) if heals else None)
    if not live:
        return "All members are down."
    declared = {dead for one in live for dead in one.dead()}
    if wronged := [one for one in live if one.id in declared]:
        return _declared_dead(protocol, view, live, wronged)
    if view.down:
        return _detection(view, live)
    if suspects := [one for one in live if any(one.id in other.doubts for other in live)]:
        said = f"{_are(suspects)} suspected, although still up."
        return _unheard_restart(view, live, suspects) or said
    for helper, asker, ack, _ in view.in_flight(Ack):
        if ack.asker == asker and ack.member != helper:
            relays = f"{view.name_of(helper)} relays the Ack of {view.name_of(ack.member)}"
            return f"{relays} to {view.name_of(asker)}, and no member is suspected."
    state = "up" if view.paused else "running"
    return f"All {len(live)} members are {state}, and no member is suspected."


def _all_wronged(view: NetworkView) -> str:
    """Empty if the sentence of the property, which names one wrong verdict, says enough."""
    wronged = {one.id: one for _, one in wrong_verdicts(view)}
    if view.broken != {"accuracy"} or len(wronged) < 2 or wronged.keys() <= view.faulty:
        return ""
    # A member that has restarted may have been down when it was declared dead.
    verdict = "declared dead" if wronged.keys() & view.faulty else "wrongly declared dead"
    return f"{_are(list(wronged.values()))} up, but {verdict}."


def _declared_dead(
    protocol: Swim, view: NetworkView, live: list[Member], wronged: list[Member]
) -> str | Problem:
    said = f"{_are(wronged)} up, but still declared dead"
    if protocol.mutated("resurrects"):
        return f"{said}."
    if not protocol.rejoin:
        return Problem("Stuck", f"{said}, and SWIM never takes that back.", REJOIN)
    for one in wronged:
        judges = [other for other in live if one.id in other.dead()]
        # One member may tell it the verdict, and another one spread its answer.
        others = [other for other in live if other is not one]
        is_told = any(view.reaches(other, one) for other in others)
        if not (is_told and any(view.reaches(one, other) for other in others)):
            return (
                view.blocked(f"{one.title} cannot rejoin", one, judges, kind=one.id) or f"{said}."
            )
    if reported := [one for one in wronged if _is_falsely_reported(view, live, one)]:
        said = f"{_are(reported)} up, but wrongly declared dead."
        ids = {member.id for member in reported}
        judges = [member for member in live if not ids.isdisjoint(member.dead())]
        sides = field_of_each(judges, "view")
        return Problem("Inconsistent", said, kind="false report", subjects=sides)
    overrides = f"{said}. A higher incarnation number overrides that."
    return _unheard_restart(view, live, wronged) or overrides


def _is_falsely_reported(view: NetworkView, live: list[Member], member: Member) -> bool:
    """Accuracy says nothing about a member that has crashed before."""
    news = [dict(one.message.news) for one in view.lies(Ping) if one.fate == "delivered"]
    news += [dict(one.message.news) for one in view.lies(Ack) if one.fate == "delivered"]
    verdict = MemberStatus(DEAD, member.incarnation)
    is_believed = any(one.status_of(member.id) == verdict for one in live)
    return is_believed and any(one.get(member.id) == verdict for one in news)


def _unheard_restart(view: NetworkView, live: list[Member], doubted: list[Member]) -> str:
    """Empty unless the only doubted member has restarted and all doubts are out of date."""
    me = doubted[0]
    judges = [one for one in live if me.id in {*one.doubts, *one.dead()}]
    is_outdated = all(one.status_of(me.id).incarnation < me.incarnation for one in judges)
    if doubted[1:] or me.id not in view.faulty or not is_outdated:
        return ""
    who = nodes_with_verb(judges, "has", "have")
    if len(judges) > NAMED_MAX:
        who = f"{len(judges)} members have"
    return f"{me.title} has restarted. {who} not heard of the restart yet."


def _detection(view: NetworkView, live: list[Member]) -> str:
    down = _are([one for one in view.each(Member) if one.id in view.down])
    them = "them" if len(view.down) > 1 else "it"
    sure = sum(view.down <= one.dead() for one in live)
    if sure == len(live):
        return f"{down} down, and every live member has declared {them} dead."
    if sure:
        return f"{down} down. So far {sure} of {len(live)} live members have declared {them} dead."
    if not any(view.down & {*one.doubts, *one.dead()} for one in live):
        return f"{down} down, and no live member has noticed yet."
    if len(view.down) > 1:
        return f"{down} down. No live member has declared all of them dead yet."
    return f"{down} down and suspected, but not declared dead yet."


def _are(members: list[Member]) -> str:
    if len(members) > NAMED_MAX:
        return f"{len(members)} members are"
    return nodes_with_verb(members, "is", "are")


@try_this(
    "A member crashes",
    "situation~every live member has declared it dead",
    when="now",
    saved="A member crashed and answered no ping. The suspicion timed out, and the news spread "
    "on Pings and Acks.",
)
def member_crashes(protocol: Swim, view: NetworkView) -> list[str] | str:
    """The others suspect the member, and then declare it dead."""
    live = view.up(Member)
    return [f"crash:{live[-1].id}"] if live[1:] else "Fewer than two members are running."


@try_this(
    "One link fails, and helpers step in",
    "situation~relays the Ack",
    "situation=plain",
    when="now",
    saved="The link between two members failed, so a ping got no answer. A helper relayed the "
    "ping and its Ack.",
)
def link_fails(protocol: Swim, view: NetworkView) -> list[str] | str:
    """Indirect pings prevent a false suspicion."""
    live = view.up(Member)
    if view.partitioned:
        return "The network is already partitioned."
    return [f"cut:{live[0].id}/{live[1].id}"] if live[2:] else "No member is left to help."


@try_this("A partition splits the group", "situation=Broken", "accuracy=violated", when="now")
def group_splits(protocol: Swim, view: NetworkView) -> list[str]:
    """Each side declares the other side dead."""
    members = list(view.nodes)
    half = len(members) // 2
    return [f"cut:{','.join(members[:half])}/{','.join(members[half:])}"]
