"""Checks a declared quorum, and gives it the shape that the page gets."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from protocols.kernel.authoring.node_status import Quorum
from protocols.kernel.common.wording import quoted
from protocols.story.words.labels import quorum_awaited, quorum_reached


def quorum_json(quorum: object, titles: Mapping[str, str], *, is_awaited: bool) -> dict[str, Any]:
    """Gives the nodes in the order of their lifelines, how many are needed, and the label.

    Raises TypeError or ValueError if the author has declared something else than a Quorum of nodes.
    """
    if not isinstance(quorum, Quorum):
        example = 'Quorum("votes", me.votes, 3)'
        raise TypeError(f"a quorum is written `{example}`, not {quoted(quorum)}")
    for node in quorum.have:
        if node not in titles:
            known = ", ".join(titles)
            raise ValueError(f"a Quorum has the ids of nodes ({known}), not {quoted(node)}")
    # A node that a bug counts twice is listed twice.
    have, needed = sorted(quorum.have, key=list(titles).index), int(quorum.needed)
    words = quorum_awaited if is_awaited else quorum_reached
    return {"have": have, "needed": needed, "text": words(str(quorum.noun), have, needed, titles)}
