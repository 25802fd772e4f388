"""SWIM: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Final

from protocols.kernel import (
    FINAL,
    HELD,
    Arrow,
    Cell,
    Grid,
    Lasting,
    Scene,
    Sending,
    Status,
    Step,
    View,
    Waits,
    display_of,
    state_view,
    step_label,
)

from .._shared.texts.shortened_lists import named_or_counted
from .member_status import ALIVE, DEAD, SUSPECT, MemberStatus
from .narration import status_text
from .rules import Ack, Member, Ping, PingReq, Rejoin, Updates

if TYPE_CHECKING:
    from . import Swim

WORDED_MEMBERS_MAX = 4  # the view of a larger group has room only for signs
SIGNS: Final = {ALIVE: "✓", SUSPECT: "?", DEAD: "×"}
CHANGE_LABELS: Final = {
    ALIVE: "sees {} alive again",
    SUSPECT: "suspects {}",
    DEAD: "declares {} dead",
}
WRONGLY_DEAD: Final = "declared dead, but up"
LETTERS_MAX = 3  # a label only counts more members
LISTED = 4  # a sentence only counts the updates of a message if there are more


@display_of(Ping).in_words
def ping_in_words(message: Ping, name_of: Callable[[str], str]) -> str:
    return f"{_updates(message.news, name_of)}Are you alive?"


@display_of(Ping).drawn_as
def ping_drawn_as(message: Ping, sending: Sending) -> Arrow:
    return _with_updates(Arrow("Ping"), dict(message.news))


@display_of(PingReq).in_words
def ping_req_in_words(message: PingReq, name_of: Callable[[str], str]) -> str:
    return f"{_updates(message.news, name_of)}Can you ping {name_of(message.target)} for me?"


@display_of(PingReq).drawn_as
def ping_req_drawn_as(message: PingReq, sending: Sending) -> Arrow:
    """The label has no room for the updates."""
    arrow = _with_updates(Arrow(""), dict(message.news))
    return arrow._replace(label=f"PingReq for {message.target.upper()}")


@display_of(Ack).in_words
def ack_in_words(message: Ack, name_of: Callable[[str], str]) -> str:
    own = dict(message.news).get(message.member)
    if own and own.status == ALIVE and len(message.news) <= LISTED:
        return ". ".join(_update_clauses(message.news, name_of))
    return f"{_updates(message.news, name_of)}{name_of(message.member)} is alive"


@display_of(Ack).drawn_as
def ack_drawn_as(message: Ack, sending: Sending) -> Arrow:
    label = "Ack" if message.member == sending.sender else f"Ack from {message.member.upper()}"
    return _with_updates(Arrow(label, ALIVE, reply=True), dict(message.news))


@display_of(Rejoin).drawn_as
def rejoin_drawn_as(message: Rejoin, sending: Sending) -> Arrow:
    return Arrow(f"Rejoin: incarnation {message.incarnation}", ALIVE, reply=True)


@step_label
def labels(protocol: Swim, step: Step) -> Cell | str | None:
    """The arrows show when a period begins and whom a member has picked."""
    was, me = step.before, step.after
    if step.message and me.incarnation > was.incarnation:
        return Cell("", ALIVE, FINAL, "refutes: it is alive")
    changed = [one for one in me.view if me.status_of(one).status != was.status_of(one).status]
    if changed:
        status = max((me.status_of(one).status for one in changed), key=lambda one: one == DEAD)
        whom = _letters([one for one in changed if me.status_of(one).status == status])
        if step.message and status == DEAD:
            return Cell("", status, FINAL, f"is told: {whom} dead")
        return Cell("", status, FINAL, CHANGE_LABELS[status].format(whom))
    if (
        isinstance(ack := step.message, Ack)
        and me.answer != was.answer
        and ack.member != step.sender
    ):
        return Cell("", ALIVE, FINAL, f"reaches {ack.member.upper()} through {step.sender.upper()}")
    if ignored := _ignored_refutations(step):
        return f"ignores “{_letters(ignored)} alive”"
    if step.timer == "wait" and me.target:
        return f"gets no Ack from {me.target.upper()}"
    return "" if step.timer or step.choice else None


def _ignored_refutations(step: Step) -> list[str]:
    """The members that stay dead for the receiver, although a newer update calls them alive."""
    if not isinstance(step.message, Ping | PingReq | Ack):
        return []
    me = step.after
    return [
        one
        for one, update in dict(step.message.news).items()
        if update.status == ALIVE
        and one in me.dead()
        and update.incarnation > me.status_of(one).incarnation
    ]


def _letters(members: list[str]) -> str:
    """“B, C”, or “4 members”."""
    if len(members) > LETTERS_MAX:
        return f"{len(members)} members"
    return ", ".join(sorted(members)).upper()


@display_of(Member).shown_as
def member_shown_as(me: Member) -> Status:
    """Whom the member suspects, otherwise whom it has declared dead."""
    missing = list(me.doubts or me.dead())
    if not missing:
        detail = f"incarnation {me.incarnation}" if me.incarnation else ""
        return Status("no suspects", detail)
    whom = _letters(missing)
    if me.doubts:
        return Status(f"suspects {whom}", "", Lasting.WAITING, "waits for a refutation", SUSPECT)
    return Status(f"sees {whom} dead")


@display_of(Member).waits_for
def member_waits_for(me: Member) -> Waits | None:
    """For the Ack to the latest ping."""
    if me.answer or me.target is None:
        return None
    return Waits(f"an Ack to ping number {me.number}", (me.target,))


def _with_status(protocol: Swim, view: View, status: str, participle: str) -> str:
    """Which members have this status at live members, as a sentence; empty if none has."""
    statuses = protocol.statuses(view)
    pairs = [(one, other) for one, other, standing in statuses if standing.status == status]
    if not pairs:
        return ""
    members = [one for one in view.each(Member) if any(one is other for _, other in pairs)]
    if members[1:]:
        return f"{named_or_counted(members, 'members')} are {participle} by other members."
    by = named_or_counted([one for one, _ in pairs], "members")
    return f"{members[0].title} is {participle} by {by}."


def _updates(news: Mapping[str, MemberStatus], name_of: Callable[[str], str]) -> str:
    """The membership updates that a message carries, as sentences; many are only counted."""
    if len(news) > LISTED:
        return f"I send you {len(news)} membership updates. "
    return "".join(f"{clause}. " for clause in _update_clauses(news, name_of))


def _update_clauses(news: Mapping[str, MemberStatus], name_of: Callable[[str], str]) -> list[str]:
    return [f"{name_of(one)} is {status_text(word)}" for one, word in dict(news).items()]


def _with_updates(arrow: Arrow, news: Updates) -> Arrow:
    """Adds the updates that a message carries; the worst status gives the colour."""
    if not news:
        return arrow
    worst = max(news.values(), key=lambda one: (ALIVE, SUSPECT, DEAD).index(one.status))
    named = [member for member, one in news.items() if one.status == worst.status][:LETTERS_MAX]
    label = f"{arrow.label}: {_letters(named)} {worst.status}"
    if len(news) > len(named):
        label += f" +{len(news) - len(named)} more"
    elif len(news) == 1 and worst.incarnation:
        label += f" ({worst.incarnation})"
    return arrow._replace(label=label, colour=worst.status)


def _status_cell(known: MemberStatus, *, short: bool) -> Cell:
    """“alive”, or “alive (1)” from incarnation 1 on; if `short`, “✓” or “✓1”."""
    text = SIGNS[known.status] if short else known.status
    if known.incarnation:
        text += str(known.incarnation) if short else f" ({known.incarnation})"
    return Cell(text, known.status, HELD if known.status == ALIVE else FINAL)


def _member_cells(member: Member) -> dict[str, Cell]:
    short = member.protocol.n > WORDED_MEMBERS_MAX
    return {other: _status_cell(member.status_of(other), short=short) for other in member.others}


def result_of(protocol: Swim, view: View) -> str:
    """Whom the live members have declared dead; otherwise whom they suspect."""
    if not view.up(Member):
        return "All members are down."
    if said := _with_status(protocol, view, DEAD, "declared dead"):
        return said
    if said := _with_status(protocol, view, SUSPECT, "suspected"):
        return said
    if refuting := [one for one in view.correct(Member) if one.incarnation]:
        who = named_or_counted(refuting, "members")
        return f"{who} refuted a suspicion, and no member is suspected any more."
    return "No member is suspected or declared dead."


def wrong_verdicts(view: View) -> list[tuple[Member, Member]]:
    """Each live member, with each live member that it has declared dead."""
    live = view.up(Member)
    return [(judge, one) for one in live for judge in live if one.id in judge.dead()]


@state_view("Who suspects whom?", columns="about")
def membership(protocol: Swim, view: Scene) -> Grid:
    """A member that is down has no membership list."""
    rows = view.by_node(Member, _member_cells)
    rows |= {one: {} for one in view.down}
    for judge, member in wrong_verdicts(view):
        cell = rows[judge.id][member.id]._replace(colour=WRONGLY_DEAD)
        if protocol.n <= WORDED_MEMBERS_MAX:  # a violation repeats the cell on the judge's line
            cell = cell._replace(text=f"{member.id.upper()} {cell.text}")
        rows[judge.id] = rows[judge.id] | {member.id: cell}
    caption = "Each row is what one member believes."
    if any(one.status_of(other).incarnation for one in view.up(Member) for other in one.others):
        caption += " A number is an incarnation."
    if protocol.rejoin and any(one.dead() for one in view.up(Member)):
        caption += " Faint arrows ask a dead member to rejoin; the paper has none."
    return Grid(rows, {one: one.upper() for one in rows}, caption=caption)
