"""Key-value store on Raft: finds the leaders that were deposed although they worked."""

from __future__ import annotations

from collections.abc import Iterator

from protocols.kernel import Period

from .rules import Server


def disruptions(servers: list[Server]) -> list[tuple[int, str]]:
    """The term and the title of each working leader that was deposed and is not replaced yet.

    A leader cannot tell by itself that it was paused or that its answers were late. Such a leader
    learns of the new term only from its successor's entries, or after the followers have applied
    them. A working leader learns of it within one heartbeat, which is earlier.
    """
    return [
        (term, one.title)
        for one in servers
        for term in one.disrupted
        if one.last_term() <= term
        and not one.is_quorum([other.id for other in servers if _applied_term(other) > term])
    ]


def count_disruptions(periods: Iterator[Period], timeout: int) -> int:
    """Those whose leader had run and reached a majority for the last `timeout` ticks.

    A leader that returns just as its followers time out looks like a working one to a property,
    which sees one state. Only the course of the run tells the two apart.
    """
    had_worked: dict[tuple[int, str], bool] = {}
    in_reach: dict[str, int] = {}  # by title: for how many ticks, up to `timeout`
    for number, period in enumerate(periods):
        servers = [one for one in period.running if isinstance(one, Server)]
        if number == 0:
            in_reach = {one.title: timeout for one in servers}
        for term, title in disruptions(servers):
            had_worked.setdefault((term, title), in_reach.get(title, 0) >= timeout)
        in_reach = {
            one.title: min(in_reach.get(one.title, 0) + period.ticks, timeout)
            for one in servers
            if one.is_quorum([other.id for other in servers if period.connected(one.id, other.id)])
        }
    return sum(had_worked.values())


def _applied_term(server: Server) -> int:
    return server.term_at(server.last_applied)
