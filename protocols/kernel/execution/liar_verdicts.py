"""Words a violation in a run with liars: traitors in a protocol that expects none.

The properties judge a liar as an ordinary node. But its own state convinces nobody, so the sentence
names honest nodes where they suffice.
"""

from __future__ import annotations

from protocols.kernel.authoring.property import Property, View
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.errors import Interrupted


def among_honest_nodes(
    one: Property, protocol: Protocol, view: View, liars: frozenset[str]
) -> str | None:
    """The sentence of a safety property if the honest nodes alone violate it."""
    honest = View(view.nodes, view.down, view.faulty | liars, view.traitors | liars, *view[4:])
    try:
        said = one.judge(protocol, honest)
    except Interrupted:
        raise
    except Exception:
        return None  # the author expects no traitor, and the other sentence is true too
    return said if isinstance(said, str) else None
