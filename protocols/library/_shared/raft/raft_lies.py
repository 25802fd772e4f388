"""The lies of the protocols based on Raft, and the situation after a false term."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any, Final

from protocols.kernel import Lie, Message, Problem, SentLie
from protocols.services.raft_core import AppendEntries

from ..common.invented_values import other_letter
from .raft_situation import RaftCluster

_COMMAND: Final = re.compile(r"^(\d+)([a-z])\b")  # neither a no-op nor a configuration


def with_other_commands(message: Message) -> Message:
    """Each command becomes z, and z becomes y. The terms stay, so no follower can notice."""
    assert isinstance(message, AppendEntries)
    entries = (_COMMAND.sub(_other_command, entry) for entry in message.entries)
    return message.but(entries=tuple(entries))


def _other_command(entry: re.Match[str]) -> str:
    return entry[1] + other_letter(entry[2])


def rejection_in_next_term(lie: Lie) -> Message:
    """The AppendReply of a server that is one term ahead of the traitor."""
    return lie.message.but(term=dict(lie.message.pairs())["term"] + 1, success=False)


def warned_of_false_term(cluster: RaftCluster[Any], reply: type[Message]) -> str | Problem:
    """The cluster's situation, or one sentence for all the elections that false terms cause."""
    said, view = cluster.situation(), cluster.view
    if isinstance(said, Problem):
        return said
    for claim in _latest_claims(cluster, reply):
        if not (claim.goes_on and _is_disrupting(cluster, claim)):
            continue
        liar, deposed = view.nodes[claim.sender], view.nodes[claim.receiver]
        if any(liar.id in voters for voters, _ in cluster.majorities(deposed)):
            claims = f"{liar.title} claims a higher term"
            sentence = f"No honest leader lasts while {claims}: each believes it and steps down."
        else:
            sentence = (
                f"{liar.title} is not a voter, but deposes {deposed.title} with a higher term."
            )
        return Problem("Waiting", sentence, kind=("false term", liar.id))
    return said


def _latest_claims(cluster: RaftCluster[Any], reply: type[Message]) -> Iterator[SentLie[Any]]:
    """Of each server, in the order of the servers."""
    latest = {one.sender: one for one in cluster.view.lies(reply)}
    return (latest[one.id] for one in cluster.servers if one.id in latest)


def _is_disrupting(cluster: RaftCluster[Any], claim: SentLie[Any]) -> bool:
    """From the sending of the claim until its sender stops lying or answers the next leader."""
    view, leader, term = cluster.view, cluster.leader, claim.message.term
    by_id = {one.id: one for one in cluster.servers}
    liar = by_id[claim.sender]
    if not any(view.connected(liar, one) for one in cluster.servers if one is not liar):
        return False
    led_since = [led for one in cluster.servers for led in one.led if led >= term]
    if not led_since:
        is_coming = claim.fate == "in flight" and view.reaches(liar, claim.receiver)
        return is_coming or by_id[claim.receiver].term >= term
    if leader is None or led_since != [leader.term] or leader.match_index.get(liar.id):
        return False
    if (liar.term, liar.leader) == (leader.term, leader.id) or not view.connected(leader, liar):
        return False
    is_coming, is_lost = (
        any((one.receiver, one.message.term) == (liar.id, leader.term) for one in messages)
        for messages in (view.in_flight(AppendEntries), view.lost(AppendEntries))
    )
    return is_coming and not is_lost
