"""Gossip: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable
from itertools import groupby
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Arrow,
    Cell,
    Grid,
    Scene,
    Sending,
    Status,
    Step,
    View,
    display_of,
    listed,
    quantity,
    state_view,
    step_label,
)

from .narration import named
from .rules import (
    TELEPHONE,
    Call,
    Compare,
    Connect,
    Operator,
    Peer,
    Person,
    Push,
    Reply,
    Tell,
    fewest_calls,
)
from .versions import age, is_invented

if TYPE_CHECKING:
    from . import Gossip

SECRETS = "known secrets"  # what the one colour of the telephone problem stands for
LABEL_PARTS_MAX = 4  # secrets or ranges of them on an arrow


@display_of(Call).in_words
def call_in_words(message: Call, name_of: Callable[[str], str]) -> str:
    return f"I know {named(message.secrets)}; what do you know?"


@display_of(Call).drawn_as
def call_drawn_as(message: Call, sending: Sending) -> Arrow:
    return Arrow(f"Call: {_secrets_label(message.secrets)}", SECRETS)


@display_of(Reply).in_words
def reply_in_words(message: Reply, name_of: Callable[[str], str]) -> str:
    return f"I know {named(message.secrets)}"


@display_of(Reply).drawn_as
def reply_drawn_as(message: Reply, sending: Sending) -> Arrow:
    return Arrow(f"Reply: {_secrets_label(message.secrets)}", SECRETS, reply=True)


@display_of(Connect).in_words
def connect_in_words(message: Connect, name_of: Callable[[str], str]) -> str:
    return f"Please call {name_of(message.to)}"


@display_of(Push).in_words
def push_in_words(message: Push, name_of: Callable[[str], str]) -> str:
    return f"Here is the news: {named(message.news)}"


@display_of(Push).drawn_as
def push_drawn_as(message: Push, sending: Sending) -> Arrow:
    return _news_arrow("Push", message.news)


@display_of(Compare).in_words
def compare_in_words(message: Compare, name_of: Callable[[str], str]) -> str:
    if not message.news:
        return "I know no version; which versions do I lack?"
    return f"My newest is {named([max(message.news, key=age)])}; which versions do I lack?"


@display_of(Compare).drawn_as
def compare_drawn_as(message: Compare, sending: Sending) -> Arrow:
    return _news_arrow("has", message.news)


@display_of(Tell).in_words
def tell_in_words(message: Tell, name_of: Callable[[str], str]) -> str:
    return f"Here is what you lack: {named(message.news)}"


@display_of(Tell).drawn_as
def tell_drawn_as(message: Tell, sending: Sending) -> Arrow:
    return _news_arrow("reply:", message.news, reply=True)


@step_label
def labels(protocol: Gossip, step: Step) -> Cell | str | None:
    """The arrows show whom a node has picked or called."""
    was, me = step.before, step.after
    if step.choice or step.timer:
        return ""
    if isinstance(me, Peer) and me.holds and me.holds != was.holds:
        version, verb = age(me.holds)[0], "writes" if step.request else "learns"
        if _holds_invented(me) and not step.request:
            verb = "stores"  # its inventor learns nothing when it comes back
        is_tie = was.holds and age(was.holds)[0] == version
        name = _held_name(me) if is_tie or _holds_invented(me) else f"version {version}"
        return Cell(f"v{version}", _version_name(me.holds), FINAL, f"{verb} {name}")
    if isinstance(me, Person) and len(was.known) < len(me.known) == protocol.n:
        return Cell("✓", SECRETS, FINAL, "knows all secrets")
    if step.request == "start_over":
        return "starts over"
    return f"calls {me.name_of(step.args['to'])}" if step.request == "call" else None


@display_of(Person).shown_as
def person_shown_as(me: Person) -> Status:
    """How many secrets the person knows."""
    if len(me.known) == me.protocol.n:
        return Status("knows all", colour=SECRETS, filled=True)
    colour = SECRETS if len(me.known) > 1 else ""
    return Status(f"knows {len(me.known)} of {me.protocol.n}", colour=colour)


@display_of(Operator).shown_as
def operator_shown_as(me: Operator) -> Status:
    """The operator has no state."""
    return Status("picks pairs", "at random")


@display_of(Peer).shown_as
def peer_shown_as(me: Peer) -> Status:
    """The newest version that the peer knows, and its writer."""
    if me.holds is None:
        return Status("uninformed")
    return Status(_held_name(me), colour=_version_name(me.holds), filled=True)


def _holds_invented(peer: Peer) -> bool:
    return peer.holds is not None and is_invented(peer.holds, peer.known, peer.protocol.n)


def _held_name(peer: Peer) -> str:
    """Names no writer for a version that has none."""
    assert peer.holds
    if _holds_invented(peer):
        return f"false version {age(peer.holds)[0]}"
    return _version_name(peer.holds)


def _version_name(item: str) -> str:
    return "version {} by Peer {}".format(*age(item))


def _secrets_label(secrets: frozenset[str]) -> str:
    """Its numbers are always names, and never a count: “secrets 0–3 and 5”."""
    numbers, parts = sorted(map(int, secrets)), []
    for _, pairs in groupby(enumerate(numbers), lambda pair: pair[1] - pair[0]):
        run = [str(number) for _, number in pairs]
        parts += [f"{run[0]}–{run[-1]}"] if run[2:] else run
    if len(parts) > LABEL_PARTS_MAX:
        parts[LABEL_PARTS_MAX - 1 :] = ["more"]
    return f"secret{'s' if numbers[1:] else ''} {listed(parts)}"


def _news_arrow(words: str, news: frozenset[str], *, reply: bool = False) -> Arrow:
    """Names the newest version in a message."""
    if not news:
        return Arrow(f"{words} nothing")
    newest = max(news, key=age)
    return Arrow(f"{words} v{age(newest)[0]}", _version_name(newest), reply)


def _secret_cells(person: Person) -> dict[str, Cell]:
    known, unknown = Cell("✓", SECRETS, FINAL), Cell(state=MISSING)
    return {one: known if one in person.known else unknown for one in person.protocol.people}


def invented_versions(view: View) -> str:
    """How many peers hold the newest version that no peer has written; empty if none does."""
    peers = list(view.each(Peer))
    numbers = [age(one.holds)[0] for one in peers if one.holds and _holds_invented(one)]
    if not numbers:
        return ""
    count = numbers.count(max(numbers))
    share = f"All {count}" if count == len(peers) else f"{count} of {len(peers)}"
    verb = "holds" if count == 1 else "hold"
    return f"{share} peers {verb} version {max(numbers)}, which no peer has written."


def result_of(protocol: Gossip, view: View) -> str:
    """How many live nodes know all secrets, or hold the newest version."""
    if invented := invented_versions(view):
        return invented
    if protocol.mode == TELEPHONE:
        informed = [len(one.known) == protocol.n for one in view.up(Person)]
        made = sum(one.calls for one in view.each(Person))
        is_best = sum(informed) == protocol.n and made == fewest_calls(protocol.n)
        calls = quantity(made, "call") + (", the fewest possible" if is_best else "")
        nodes, verb, what = "people", "know", f"every secret after {calls}"
    else:
        newest = max((one.holds for one in view.each(Peer) if one.holds), key=age)
        informed = [one.holds == newest for one in view.up(Peer)]
        nodes, verb, what = "peers", "hold", named([newest])
    if not informed:
        return f"All {nodes} are down."
    count, live = sum(informed), "live " if len(informed) < protocol.n else ""
    share = f"All {count}" if count == len(informed) > 1 else f"{count} of {len(informed)}"
    return f"{share} {live}{nodes} {verb}{'s' if count == 1 else ''} {what}."


@state_view("Who knows whose secret?", columns="secret", missing="not known")
def known_secrets(protocol: Gossip, view: Scene) -> Grid | None:
    """For the telephone problem."""
    if protocol.mode != TELEPHONE:
        return None
    informed = sum(len(one.known) == protocol.n for one in view.each(Person))
    caption = f"People who know every secret: {informed} of {protocol.n}."
    columns = {one: one for one in protocol.people}
    return Grid(view.by_node(Person, _secret_cells), columns, caption=caption)


@state_view(
    "Who has the latest news?", final="newest version", held="older version",
    missing="uninformed",
)  # fmt: skip
def latest_news(protocol: Gossip, view: Scene) -> Grid | None:
    """For the epidemic protocols: the version that each peer holds."""
    if protocol.mode == TELEPHONE:
        return None
    holds = {one.id: one.holds or "" for one in view.each(Peer)}
    versions = {one.holds: _held_name(one) for one in view.each(Peer) if one.holds}
    newest, cells = max(versions, key=age), {"": Cell(state=MISSING)}
    for version, name in versions.items():
        cells[version] = Cell(name, _version_name(version), FINAL if version == newest else HELD)
    informed = list(holds.values()).count(newest)
    caption = f"The newest, {versions[newest]}, has reached {informed} of {protocol.n} peers."
    if sum(age(one)[0] == age(newest)[0] for one in versions) > 1:
        caption += " The higher writer wins a tie."
    rows = {peer: {"holds": cells[version]} for peer, version in holds.items()}
    return Grid(rows, {"holds": "holds"}, caption=caption)
