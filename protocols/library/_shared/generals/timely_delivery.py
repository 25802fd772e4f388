"""The assumption of agreement in rounds: a message between correct nodes arrives in its round."""

from __future__ import annotations

from typing import Any

from protocols.kernel import Message, NetworkView, Problem, as_far_as_fits


def with_assumption(said: str | Problem, view: NetworkView) -> str | Problem:
    """Names the assumption after a violation, if it has failed. More rounds would not help then.

    The nodes have a field `decision`, which is None until they decide.
    """
    if not (isinstance(said, Problem) and said.sentence):
        return said
    nodes: dict[str, Any] = view.nodes
    late = (one for one in view.in_flight(Message) if nodes[one.receiver].decision is not None)
    if all(view.faulty & {one.sender, one.receiver} for one in (*view.lost(Message), *late)):
        return said
    sentence = as_far_as_fits(
        said.sentence, "The algorithm assumes timely delivery.", "Timely delivery is assumed."
    )
    return said._replace(sentence=sentence, way_out=None)
