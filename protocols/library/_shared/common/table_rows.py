"""What a protocol declares as `ROW` in its `table_row.py`, to get a row in “Which protocol?”.

It holds only what no run can tell. protocols/search/comparison/ derives all numbers.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Literal, NamedTuple

from protocols.kernel import Fault

Step = Callable[[Mapping[str, object]], object]
"""Recognises a step of a node by the fields that the step has changed, with their new values."""


class Command(NamedTuple):
    """A run without faults in which an established leader gets one command committed."""

    query: Callable[[int], str]
    """for f, with the fewest nodes that tolerate f faulty ones"""
    proposal: str
    """the kind of message that proposes; the first one after the run's last request counts"""
    commits: Step
    pattern: str
    """one short sentence on who sends votes to whom"""
    note: str = ""
    """what qualifies the number of messages, such as Parley's variant"""
    own_page: str = ""
    """why the protocol's own page counts other messages; only the cell's explanation says it"""
    stream_share: str = ""
    """if commands overlap in a steady stream: the share of the messages that each then costs"""
    delays_note: str = ""
    delays_remark: str = ""
    """a few words below the number"""
    next_request: str = ""
    """if no client repeats its request: a request that gives a new leader a command to commit"""


class LeaderChange(NamedTuple):
    """A run in which an idle leader crashes, and another node takes over."""

    query: Callable[[int], str]
    may_propose: Step
    pattern: str
    announcement: str = ""
    """the kind of message with which the new leader announces itself, unless it is a heartbeat"""
    note: str = ""
    own_page: str = ""


class Claim(NamedTuple):
    """A cell on faults, nodes or timing, with the run that shows it."""

    value: str
    headline: str
    text: str
    query: str
    remark: str = ""
    """a few words below the value"""
    stressed: Literal["", "value", "remark"] = ""
    """the part in which the protocol asks for more than the others do"""


class Caveat(NamedTuple):
    """A further condition of a usual claim: a few words below its value, and one sentence."""

    remark: str
    sentence: str


class Catch(NamedTuple):
    """What the numbers do not tell, with the run that shows it."""

    text: str
    query: str


class Row(NamedTuple):
    """One protocol of the table."""

    title: str
    node: str
    """the word for one of its nodes"""
    fault: Fault
    """the worst that it tolerates: CRASH or TRAITOR"""
    command: Command
    leader: LeaderChange | None
    catch: Catch
    without_leader: str = ""
    """if `leader` is None: one sentence that says why"""
    heartbeats: tuple[str, ...] = ()
    """kinds of messages that never count"""
    claims: Mapping[str, Callable[[int], Claim]] = {}
    """by column and for f, where the usual claim of search/comparison/claims.py does not fit"""
    caveats: Mapping[str, Caveat] = {}
    """by column"""
    missed_turn: Callable[[int], str] | None = None
    """if `leader` is None because leaders take turns without any message: a run with one crashed"""
    with_faults: Callable[[int], str] | None = None
    """the run to which the usual claims add their faults, if that of `command` is too short"""
    strategy: str = "split"
    """with which a traitor proposes different values"""
