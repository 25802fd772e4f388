"""Adds the short versions to the account, or says that one has been left out.

A long run may have hundreds of harms, and each short version reads thousands of events. So those
before the playhead are chosen only when the client asks for one.

>>> from protocols import parse
>>> run = Run(parse("bully/?checks=1&newcomers=2&live=1&net=6&until=150&do=crash:2@20")).finish()
>>> account = account_of(run, len(run.events))
>>> list(short_fields(run, range(19), {18}, playhead=0)[18])
['short']
>>> short_fields(run, range(19), {18}, playhead=150)
{18: {'omits_short': True}}
"""

from __future__ import annotations

from typing import Any

from protocols.run import Run, account_of, short_version_in_tick

Json = dict[str, Any]


def short_fields(run: Run, ticks: range, with_causes: set[int], playhead: int) -> dict[int, Json]:
    """By tick, what the account's change has about the short version.

    `with_causes` are the ticks whose change has causes. A harm that is over before the tick
    `playhead` gets only `omits_short`.
    """
    account = account_of(run, 0)
    onsets = {tick for tick in with_causes if (one := account.harm_began(tick)) and one.at == tick}
    named = {one.at for one in account.named_in(ticks.start, ticks.stop - 1)}
    lasting = account.harm_began(playhead)
    fields: dict[int, Json] = {}
    for tick in sorted(onsets | named):
        if tick >= (lasting.at if lasting else playhead):
            found = short_json(run, tick)
            fields |= {tick: found} if found else {}
        elif account.harm_began(tick):
            fields[tick] = {"omits_short": True}
    return fields


def short_json(run: Run, tick: int) -> Json:
    """Has `short` if a harm begins in this tick, or if its short version grows there."""
    short = short_version_in_tick(run, tick)
    return {"short": short._asdict()} if short else {}
