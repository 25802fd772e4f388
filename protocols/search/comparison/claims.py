"""The cells on faults, nodes and timing. They come from theory, and each has a run that shows it.

The usual run is the row's run of one command, with faults added. A row may bring its own.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from protocols import Run, parse
from protocols.kernel.authoring.fault import Fault
from protocols.kernel.common.wording import quantity
from protocols.library._shared.common.table_rows import Claim, Row
from protocols.search.comparison.costs import Cost, measure, steps
from protocols.search.comparison.rows import rows

LATE_TICKS: Final = 30
"""how long messages are held: longer than every first timeout"""
RUN_TICKS: Final = 90


def claim(slug: str, f: int, column: str) -> Claim:
    """`column` is one of COLUMNS."""
    row = rows()[slug]
    if own := row.claims.get(column):
        return own(f)
    command = measure(slug, f, "command")
    assert command is not None
    usual = COLUMNS[column](row, f, command)
    if caveat := row.caveats.get(column):
        text = f"{usual.text} {caveat.sentence}"
        return usual._replace(text=text, remark=caveat.remark, stressed="remark")
    return usual


def last_commit(slug: str, f: int, column: str) -> tuple[int, int] | None:
    """The last event of the tick by which a usual run has shown its claim, and that tick.

    None for a run that shows it by its end or by its first violation.
    """
    row = rows()[slug]
    if column in row.claims:
        return None
    events = Run(parse(f"{slug}/?{claim(slug, f, column).query}")).finish().events
    commits = steps(events, row.command.commits)
    if not commits:
        return None
    tick = events[commits[-1]].at
    return sum(one.at <= tick for one in events) - 1, tick


def _faults(row: Row, f: int, command: Cost) -> Claim:
    nodes = f"{f} of {len(command.nodes)} {row.node}s"
    if row.fault == Fault.CRASH:
        return Claim(
            "Crashes",
            f"{row.title} tolerates {row.node}s that crash, but none that lie.",
            f"This run commits a command with {nodes} down.",
            _with(row, f, (f"crash:{one}@0" for one in _followers(command)[-f:])),
        )
    traitors = (_leader(command), *_followers(command)[::-1])[:f]
    return Claim(
        "Traitors",
        f"{row.title} tolerates {row.node}s that crash or lie.",
        f"This run has {quantity(f, 'traitor')} among {len(command.nodes)} {row.node}s, and the "
        f"leader proposes different values to different {row.node}s. The honest {row.node}s never "
        "disagree.",
        _with(row, f, (f"traitor:{one}:{row.strategy}" for one in traitors)),
    )


def _nodes(row: Row, f: int, command: Cost) -> Claim:
    n, is_crash = len(command.nodes), row.fault == Fault.CRASH
    faults = quantity(f, "crash", "crashes") if is_crash else quantity(f, "traitor")
    reason = "A majority must work" if is_crash else "More than two thirds must be honest"
    faulty = _followers(command)[-f - 1 :]
    return Claim(
        str(n),
        f"{row.title} needs {n} {row.node}s to tolerate {faults}.",
        f"{reason}. In this run {f + 1} of the {n} {row.node}s "
        f"{'are down' if is_crash else 'are silent traitors'}, and no command is committed.",
        _with(
            row, f, (f"crash:{one}@0" if is_crash else f"traitor:{one}:silent" for one in faulty)
        ),
    )


def _safety(row: Row, f: int, command: Cost) -> Claim:
    react = "go on without them" if row.missed_turn else "time out"
    return Claim(
        "No assumption",
        f"{row.title} is safe however late messages are.",
        f"In this run the leader's messages are {LATE_TICKS} ticks late, and the other "
        f"{row.node}s {react}. No two {row.node}s commit different commands.",
        _late(row, f, command, [f"{_leader(command)}/{','.join(_followers(command))}"]),
    )


def _progress(row: Row, f: int, command: Cost) -> Claim:
    nodes = command.nodes
    links = [f"{one}/{','.join(nodes[at:])}" for at, one in enumerate(nodes[:-1], 1)]
    return Claim(
        "Eventually bounded delays",
        f"{row.title} is guaranteed to commit only when messages arrive in time.",
        f"In this run all messages between {row.node}s are held for {LATE_TICKS} ticks, and "
        "nothing is committed. Once messages arrive in time again, a command is committed.",
        _late(row, f, command, links),
    )


COLUMNS: Final = {"faults": _faults, "nodes": _nodes, "safety": _safety, "progress": _progress}


def _late(row: Row, f: int, command: Cost, links: list[str]) -> str:
    """The messages on these links are held from the proposal on."""
    start = command.first_tick
    faults = [*(f"hold:{one}@{start}" for one in links), f"heal@{start + LATE_TICKS}"]
    query = _with(row, f, faults)
    if not (row.leader and row.command.next_request):
        return query
    events = Run(parse(f"{command.scenario.protocol.slug()}/?{query}")).finish().events
    takeover = events[steps(events, row.leader.may_propose)[-1]]
    return f"{query}&do=request:{takeover.node}:{row.command.next_request}@{takeover.at + 1}"


def _with(row: Row, f: int, interventions: Iterable[str]) -> str:
    query = (row.with_faults or row.command.query)(f)
    kept = (one for one in query.split("&") if not one.startswith("until="))
    return "&".join([*kept, f"until={RUN_TICKS}", *(f"do={one}" for one in interventions)])


def _leader(command: Cost) -> str:
    return str(command.events[command.first_event].sender)


def _followers(command: Cost) -> list[str]:
    return [one for one in command.nodes if one != _leader(command)]
