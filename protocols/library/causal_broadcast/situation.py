"""Causal broadcast: how things stand at the playhead, and the classic faults of free play."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, as_far_as_fits, situation, try_this

from .._shared.texts.shortened_lists import nodes_with_verb
from .display import result_of
from .lines import author_of, line_of, text_of
from .narration import first_missing, quoted
from .rules import BUTTON_WORDS, Peer, Post

if TYPE_CHECKING:
    from . import CausalBroadcast

SLOW_TICKS = 12  # by which “Try this” delays a broadcast
NO_REPAIR = "Nothing is resent."
ERASED = "Its crash erased its memory."


@situation
def how_things_stand(protocol: CausalBroadcast, view: NetworkView) -> str | Problem:
    live = view.up(Peer)
    if not live:
        return "All nodes are down, and have forgotten their deliveries."
    if problem := _invented_dependency(view):
        return problem
    # With this bug the vectors count broadcasts that were never made.
    if not protocol.mutated("counts-receipts") and (problem := _never_delivered(view, live)):
        return problem
    for one in live:
        if one.buffer and view.idle and not view.in_flight(Post):
            held = f"{one.title} holds back {quoted(next(iter(one.buffer)))} forever"
            return Problem("Stuck", f"{held}, although no broadcast is on its way.", kind=held)
    if not view.partitioned or (view.in_flight(Post) and not view.idle):
        return _progress(protocol, view)
    running = [one for one in live if one.id not in view.paused]
    is_split = not all(view.reaches(one, other) for one in running for other in running)
    new = ("A new broadcast would not reach every node.", "The network is split.") * is_split
    return _behind_partition(view) or as_far_as_fits(_progress(protocol, view), *new)


def _invented_dependency(view: NetworkView) -> Problem | None:
    """A timestamp counts more broadcasts of its sender than the sender had made."""
    for sender, receiver, post, *_ in view.lies(Post):
        author, me = view.get(sender, Peer), view.get(receiver, Peer)
        own = [line for line in author.delivered if author_of(line) == sender]
        # A crash erases the sender's broadcasts; then only the latest false one is known.
        numbers = {} if sender in view.faulty else {line: n for n, line in enumerate(own, 1)}
        for line, stamp in me.buffer.items() if receiver not in view.down else ():
            is_latest = line == line_of(sender, post.text) and stamp == list(post.stamp)
            if is_latest or (line in numbers and stamp[author.index] > numbers[line]):
                held = f"{me.title} holds back {quoted(line)} forever"
                missing = f"an earlier broadcast that {author.title} never sent"
                return Problem("Stuck", f"{held}: it waits for {missing}.", kind=(held, missing))
    return None


def _behind_partition(view: NetworkView) -> Problem | None:
    """A node waits for a broadcast that a partition delays, even if its sender is down."""
    for sender, receiver, post, _ in view.in_flight(Post):
        me, at = view.get(receiver, Peer), view.get(sender, Peer).index
        for line, stamp in me.buffer.items():
            if me.vector[at] < post.stamp[at] <= stamp[at] and not view.reaches(sender, me):
                held = f"{me.title} holds back {quoted(line)}, which depends on “{post.text}”."
                return Problem("Waiting", held, view.repair(heal=True), held)
    for sender, receiver, post, _ in view.in_flight(Post) if view.idle else ():
        if receiver not in view.down:
            said = f"{view.name_of(receiver)} waits for “{post.text}” from {view.name_of(sender)}."
            return Problem("Waiting", said, view.repair(heal=True), said)
    return None


def _progress(protocol: CausalBroadcast, view: NetworkView) -> str:
    for one in view.up(Peer):
        if line := next((line for line in one.buffer if not one.can_deliver(line)), ""):
            holds, missing = f"{one.title} holds back {quoted(line)}", first_missing(one, line)
            if protocol.mutated("no-second-look"):
                return f"{holds}, and never checks its buffer again."
            if protocol.mutated("counts-receipts"):
                return f"{holds}: it believes that {missing} is missing."
            return f"{holds} until {missing} arrives."
    if flights := view.in_flight(Post):
        newest = flights[-1]
        sender = view.name_of(newest.sender)
        return f"The broadcast “{newest.message.text}” of {sender} has not reached every node yet."
    return result_of(protocol, view)


def _never_delivered(view: NetworkView, live: list[Peer]) -> Problem | None:
    """Stuck if a node holds a broadcast back for one that never comes; until then, Lost."""
    if not (view.faulty or view.lost(Post)):
        return None
    gaps = [(one, author) for one in live for author in view.each(Peer)]
    gaps = [(one, author) for one, author in gaps if _first_gap(view, one, author)]
    for one, author in gaps:
        number = _first_gap(view, one, author)
        for line, stamp in one.buffer.items():
            if stamp[author.index] >= number:
                held = f"{one.title} holds back {quoted(line)} forever"
                said = f"{held}: it {_lack(view, one, author)[0]}."
                remark = ERASED if one.id in view.faulty else NO_REPAIR
                return Problem("Stuck", as_far_as_fits(said, remark), kind=held)
    for author in live:
        own = [line for line in author.delivered if author_of(line) == author.id]
        for one in live if author.id in view.faulty and own else ():
            if own[-1] not in one.delivered and one.vector[author.index] >= len(own):
                ignores = f"{one.title} ignores {quoted(own[-1])} as a copy"
                cause = f"{author.title} counts its broadcasts from 1 again"
                return Problem("Stuck", f"{ignores}, because {cause}.", kind="reused number")
    return _lost(view, gaps) if gaps else None


def _lost(view: NetworkView, gaps: list[tuple[Peer, Peer]]) -> Problem:
    """`gaps`: each node that lacks a broadcast, with the author of that."""
    lacks = [(one, _lack(view, one, author)) for one, author in gaps]
    if len({lack for _, lack in lacks}) == 1:
        said = nodes_with_verb([one for one, _ in lacks], *lacks[0][1])
    else:
        nodes = list({one.id: one for one, _ in lacks}.values())
        said = f"{nodes_with_verb(nodes, 'lacks', 'lack')} earlier broadcasts"
        if all(_has_forgotten(view, one, author) for one, author in gaps):
            said = f"{nodes_with_verb(nodes)} forgotten earlier broadcasts in a crash"
        elif all(one.id in view.faulty for one in nodes):
            said += ": a crash erases a node's memory"
    sides = []
    for node, author in gaps:
        # Without a crash, the gap shows where a later broadcast has to wait.
        field = "delivered" if _has_forgotten(view, node, author) else "buffer"
        sides += [f"{author.id}.delivered", f"{node.id}.{field}"]
    kind = tuple(f"{node.id} {author.id}" for node, author in gaps)
    return Problem("Lost", f"{said}. {NO_REPAIR}", kind=kind, subjects=tuple(dict.fromkeys(sides)))


def _lack(view: NetworkView, me: Peer, author: Peer) -> tuple[str, str]:
    """What a sentence says of a node with this gap, and of several such nodes."""
    at, number = author.index, _first_gap(view, me, author)
    lost = [one for one in view.lost(Post) if one.sender == author.id]
    texts = [one.message.text for one in lost if one.message.stamp[at] == number]
    for one in view.each(Peer):
        own = [text_of(line) for line in one.delivered if author_of(line) == author.id]
        texts += own[number - 1 : number]
    name = f"“{texts[0]}”" if texts else f"broadcast {number}"
    name += "" if me.id == author.id else f" from {author.title}"
    if _has_forgotten(view, me, author):
        return f"has forgotten {name} in a crash", f"have forgotten {name} in a crash"
    return f"lacks {name}", f"lack {name}"


def _has_forgotten(view: NetworkView, me: Peer, author: Peer) -> bool:
    """Whether the node's own crash has caused its gap, and no lost message."""
    number = _first_gap(view, me, author)
    lost = (one.message for one in view.lost(Post) if one[:2] == (author.id, me.id))
    return me.id in view.faulty and all(post.stamp[author.index] < number for post in lost)


def _first_gap(view: NetworkView, me: Peer, author: Peer) -> int:
    """The number of the author's first broadcast that can no longer reach this node, or 0."""
    at = author.index
    coming = {stamp[at] for line, stamp in me.buffer.items() if author_of(line) == author.id}
    flights = (one for one in view.in_flight(Post) if one[:2] == (author.id, me.id))
    coming |= {one.message.stamp[at] for one in flights}
    stamps = (stamp for one in view.each(Peer) for stamp in (one.vector, *one.buffer.values()))
    made = range(me.vector[at] + 1, max(stamp[at] for stamp in stamps) + 1)
    return next((number for number in made if number not in coming), 0)


def _post_and_answer(view: NetworkView) -> tuple[str, str] | str:
    """The channel of the latest broadcast to one node, and a broadcast of a third node after it."""
    others = [one.id for one in view.up(Peer) if one.id != view.requested]
    if not view.requested or len(others) < 2:
        return "This needs a broadcast and three running nodes."
    used = [text_of(line).split()[0] for line in view.get(view.requested, Peer).delivered]
    word = min(BUTTON_WORDS, key=used[-len(BUTTON_WORDS) + 1 :].count)  # so that the two differ
    return f"{view.requested}~{others[-1]}", f"request:{others[0]}:write:text={word}@3"


@try_this("A partition delays a broadcast", "situation=Waiting", "held_back")
def broadcast_is_held(protocol: CausalBroadcast, view: NetworkView) -> list[str] | str:
    found = _post_and_answer(view)
    return found if isinstance(found, str) else [f"hold:{found[0]}@0", found[1]]


@try_this("A broadcast is lost, and another follows", "situation=Stuck", "held_back")
def broadcast_is_lost(protocol: CausalBroadcast, view: NetworkView) -> list[str] | str:
    found = _post_and_answer(view)
    return found if isinstance(found, str) else [f"drop:{found[0]}.Post", found[1]]


@try_this(
    "A later broadcast overtakes a slow one",
    "situation=plain",
    "held_back",
    "situation~holds back",
    "situation~Every node has delivered",
    saved="A broadcast arrived before one that it depends on. Its vector timestamp showed the "
    "gap, so the node held it back.",
)
def broadcast_is_slow(protocol: CausalBroadcast, view: NetworkView) -> list[str] | str:
    found = _post_and_answer(view)
    return found if isinstance(found, str) else [f"delay:{found[0]}.Post:{SLOW_TICKS}", found[1]]
