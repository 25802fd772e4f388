"""The sentence of a situation with twins, from a protocol that knows only one copy at a time.

The copy that takes part in the latest request tells what happens. The other one is out of date.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import cached_property

from protocols.kernel.authoring.declarations import declared_in
from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.network_view import NetworkView
from protocols.kernel.authoring.node_status import Lasting
from protocols.kernel.authoring.property import Nature, View
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.situation import DeclaredSituation, Problem
from protocols.kernel.common.sentences import as_far_as_fits, fits, sentence_parts, without_remark
from protocols.kernel.common.twins import identity, is_second_copy, second_copy
from protocols.kernel.common.wording import capitalised
from protocols.kernel.execution.twin_verdicts import TwinViews
from protocols.story.facts.guesses import is_office
from protocols.story.readers.general_situation import waiting
from protocols.story.readers.network_views import Moments
from protocols.story.words.faults import nodes_named

Stated = str | Problem | None


class TwinSentences:
    """At one moment. `said` is what the protocol says with the first and the second copy."""

    def __init__(
        self, moments: Moments, view: NetworkView, views: TwinViews, said: Sequence[Stated]
    ) -> None:
        self._moments, self._view, self._protocol = moments, view, moments.past.machine.protocol
        self._is_second = moments.twin_activity.lead > 0 or self._has_second_finished(views)
        copies = (views.first, views.second)
        self._active, self._other = copies[::-1] if self._is_second else copies
        self._said, self._other_said = said[-self._is_second], said[self._is_second - 1]

    def of_problem(self, word: str) -> str:
        """What the honest nodes lack while they wait or are stuck."""
        said, waits = self._said_by_name, self._waits()
        missing = self._missing_by_name() or self._missing(self._other)
        if missing and not (waits or self._missing(self._view)) and self._any_waits(traitor=True):
            return _with_remark(missing, ["Only the traitor waits."], word)
        own = said.sentence if isinstance(said, Problem) and said.word == word else ""
        text = own or _first_fitting([waits, missing, "The honest nodes cannot go on."], word)
        return _with_remark(text, [self._rivals(), self._withheld()], word)

    def plain(self) -> str:
        """While there is no problem that trials confirm."""
        if rivals := self._rivals():
            harms = [self._missing_by_name(), self._withheld()]
            return _with_remark(rivals, harms)
        if (honest := self._protocol._honest_result(self._view)) and not self._missing(self._view):
            return honest
        own = self._sentence(self._said, self._active)
        if not own:
            texts = [self._waits(), self._missing_by_name(), "No property is violated now."]
            return _with_remark(_first_fitting(texts), [self._withheld()])
        if unused := self._unused_copies():
            return as_far_as_fits(own, unused)
        if own != (other := self._sentence(self._other_said, self._other)):
            return self._of_differing_copies(own, other)
        if self._missing(self._active):
            return _with_remark(own, [self._withheld()])
        # A run that decides once ends with one more decision in its diagram than is counted.
        is_over = self._view.idle and not self._moments.usual_request
        return _with_remark(own, ["A traitor's two copies count as one node."] * is_over)

    def _of_differing_copies(self, own: str, other: str) -> str:
        """What the other copy has done has happened too, and the active one does not know it."""
        remarks = [self._withheld(), self._counted_copies()]
        named = self._sentence(self._said_by_name, self._active_by_name) or own
        if self._moments.twin_activity.used.isdisjoint(self._other_copies):
            return _with_remark(named, remarks)
        sentence, shared = without_remark(own), sentence_parts(other)
        if sentence not in shared:
            return as_far_as_fits(without_remark(named), *remarks)
        if sentence != shared[0]:  # the other copy says the same, after something weightier
            return as_far_as_fits(shared[0], sentence)
        return as_far_as_fits(
            sentence, *(one for one in sentence_parts(own)[1:] if one in shared), *remarks
        )

    @cached_property
    def _active_by_name(self) -> View:
        """With the titles of the active copies: “S2′”. The other views must be comparable."""
        if not self._is_second:
            return self._active
        past, view = self._moments.past, self._active
        places, copies = past.machine.places, map(second_copy, past.twins)
        nodes = {identity(one): places[one].thawed(past.states[one], None) for one in copies}
        return View({**view.nodes, **nodes}, *view[1:])

    @cached_property
    def _said_by_name(self) -> Stated:
        """The title of the node, if both copies say the same."""
        declared = declared_in(type(self._protocol), DeclaredSituation)
        if not (self._is_second and declared and self._said) or self._said == self._other_said:
            return self._said
        moments = self._moments
        network = (moments.traffic, moments.past.paused, frozenset[str](), moments.requested)
        return declared.describe(self._protocol, NetworkView(self._active_by_name, *network))

    def _missing_by_name(self) -> str:
        missing = self._missing(self._active)
        is_shared = missing == self._missing(self._other)
        return missing if is_shared else self._missing(self._active_by_name)

    @property
    def _other_copies(self) -> list[str]:
        return [one if self._is_second else second_copy(one) for one in self._moments.past.twins]

    def _unused_copies(self) -> str:
        """Second copies at rest, once the first has talked and withheld nothing."""
        if not self._view.idle or self._moments.twin_activity.withheld:
            return ""
        used, twins = self._moments.twin_activity.used, self._moments.past.twins
        unused = [second_copy(one) for one in twins if one in used and second_copy(one) not in used]
        return f"No node has talked to {self._named(unused)}." if unused else ""

    def _has_second_finished(self, views: TwinViews) -> bool:
        """Whether every message has arrived, and the answer to the first copy at the second."""
        view, activity = self._view, self._moments.twin_activity
        if activity.lead or activity.withheld or not view.idle:
            return False
        has_all = not (view.partitioned or view.lost(Message) or self._missing(views.second))
        return has_all and bool(self._missing(views.first))

    def _sentence(self, said: Stated, view: View) -> str:
        # A sentence relies on safety: where all nodes must agree, it may read only one of them.
        if not _is_safe(self._protocol, view):
            return ""
        if isinstance(said, Problem):
            return "" if said.word in ("Waiting", "Stuck") else said.sentence
        return said or (self._protocol.result_of(view) if view.idle else "")

    def _counted_copies(self) -> str:
        """A first copy has the title of its node, which the sentence may contain too."""
        if not self._is_second:
            return f"This leaves out the state of {self._named(self._other_copies)}."
        return (
            f"This leaves out {'each' if self._other_copies[1:] else 'the'} traitor's first copy."
        )

    def _missing(self, view: View) -> str:
        return capitalised(failure(self._protocol, Nature.LIVENESS, view))

    def _waits(self) -> str:
        """Not a follower's wait for the next heartbeat."""
        is_blocked = self._view.idle or self._any_waits(traitor=False)
        return next(waiting(self._moments, self._view), "") if is_blocked else ""

    def _any_waits(self, *, traitor: bool) -> bool:
        past = self._moments.past
        found = (one for n, one in past.statuses.items() if (identity(n) in past.twins) == traitor)
        return any(one and one.lasts is Lasting.WAITING for one in found)

    def _rivals(self) -> str:
        """If a copy has an office, such as leader, and is not alone in it."""
        past = self._moments.past
        offices = {node: one.name for node, one in past.statuses.items() if one and is_office(one)}
        for copy, name in offices.items():
            holders = [one for one in offices if offices[one] == name]
            if identity(copy) in past.twins and holders[1:]:
                each = "all" if holders[2:] else "both"
                return f"{capitalised(self._named(holders))} {each} act as {name}."
        return ""

    def _withheld(self) -> str:
        if self._view.down or self._view.partitioned:  # these may be the reason instead
            return ""
        # The other copy may still send the same message in this tick.
        pairs = [*self._moments.twin_activity.missing_before(self._moments.now + self._view.idle)]
        copy = min((one for one, _ in pairs if is_second_copy(one) == self._is_second), default="")
        if not copy:
            return ""
        receivers = self._named(to for one, to in pairs if one == copy)
        return f"{capitalised(self._named([copy]))} withheld messages from {receivers}."

    def _named(self, ids: Iterable[str]) -> str:
        return nodes_named(self._protocol, ids)


def failure(protocol: Protocol, nature: Nature, view: View) -> str:
    """The sentence of the first such property that does not hold, or empty."""
    reasons = (one.judge(protocol, view) for one in protocol.properties if one.nature is nature)
    return next(filter(None, reasons), "")


def _is_safe(protocol: Protocol, view: View) -> bool:
    try:
        return not failure(protocol, Nature.SAFETY, view)
    except LookupError, ValueError:  # a property looks for what only the other copy has
        return False


def _first_fitting(texts: Sequence[str], word: str = "") -> str:
    return next((one for one in texts if one and fits(one, word)), texts[-1])


def _with_remark(text: str, remarks: Iterable[str], word: str = "") -> str:
    """The protocol's own remark says more, and there is no room for another."""
    return text if text != without_remark(text) else as_far_as_fits(text, *remarks, word=word)
