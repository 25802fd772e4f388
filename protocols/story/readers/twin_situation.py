"""What happens to the honest nodes beside twins, in a protocol whose sentences expect no traitor.

Such a protocol cannot know that a twin withholds messages, so trials choose the word.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, Literal, NamedTuple

from protocols.kernel.authoring.network_view import NetworkView
from protocols.kernel.authoring.property import Nature, View
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.situation import Problem, WayOut
from protocols.kernel.common.wording import capitalised
from protocols.kernel.execution.twin_verdicts import TwinViews
from protocols.story.readers.general_situation import unreached, waiting
from protocols.story.readers.network_views import Moments
from protocols.story.readers.repair_trial import trial_of
from protocols.story.words.length import fits

Stated = str | Problem | None
RETRIAL_TICKS: Final = 16
"""until trials are repeated, doubling: the run has other luck, and a repair can come too late"""


class Outlook(NamedTuple):
    """What trials have found: the `word` applies from the tick `since`.

    `question` has everything that makes new trials necessary, and was first asked at `asked_at`.
    `way_out` is the protocol's own, if it helps where a repair alone does not.
    """

    question: tuple[object, ...] = ()
    asked_at: int = 0
    expires_at: int = 0
    word: Literal["", "Waiting", "Stuck"] = ""
    since: int = 0
    way_out: WayOut | None = None


def twin_situation(
    moments: Moments, view: NetworkView, agreed: Stated, disturbances: int, known: Outlook
) -> tuple[str | Problem, Outlook]:
    """As `general_situation`. `agreed` is what the protocol says whichever copy it sees.

    A problem has a way out only if a trial confirms it. Otherwise its causes tell what helps.
    """
    protocol, views = moments.past.machine.protocol, moments.twin_views()
    assert views
    copies = (views.first, views.second)
    if agreed is None and view.idle:
        agreed = views.result(protocol) or None
    own = agreed if isinstance(agreed, Problem) else None
    if own and own.word not in ("Waiting", "Stuck"):
        return own._replace(way_out=None), known
    has_obstacle = view.down or view.partitioned or view.paused
    word = own.word if own and (has_obstacle or own.word != "Waiting") else ""
    is_pending = any(unreached(moments, view))
    if not is_pending:
        known = Outlook() if known.word else known
        # Liveness may not cover what a traitor has begun, but an honest node still waits for it.
        if view.idle and not has_obstacle and any(waiting(moments, view)):
            word = "Stuck" if all(_failure(protocol, Nature.LIVENESS, v) for v in copies) else word
    elif view.idle or not protocol.rounds():  # a trial has no rounds
        offered = own.way_out if own and own.word == "Waiting" else None
        known = _outlook(moments, view, (disturbances, view.idle, view.paused), known, offered)
        if known.word:
            word = known.word if moments.now >= known.since or own else ""
        elif not (view.paused and word == "Waiting"):  # a trial has no pauses
            word = ""
    if word:
        sentence = own.sentence if own and own.word == word else _missing(moments, view, views)
        # The empty kind matches any kind in a replay.
        return Problem(word, sentence, known.way_out, kind=()), known
    # A sentence relies on safety: where all nodes must agree, it may read only one of them.
    if isinstance(agreed, str) and all(_is_safe(protocol, one) for one in copies):
        return agreed, known
    return _missing(moments, view, views) if is_pending else _without_harm(moments, view), known


def _outlook(
    moments: Moments,
    view: NetworkView,
    question: tuple[object, ...],
    known: Outlook,
    offered: WayOut | None,
) -> Outlook:
    now, is_same = moments.now, known.question == question
    if is_same and (known.word == "Stuck" or now < known.expires_at):
        return known
    asked_at = known.asked_at if is_same else now
    found = Outlook(question, asked_at, now + max(RETRIAL_TICKS, now - asked_at))
    alone = trial_of(moments, ())
    if alone.outcome == "reached":
        return found
    repair = view.repair(view.nodes, heal=True) or view.repair(heal=True)
    repaired = trial_of(moments, repair.do) if repair else alone
    if repaired.outcome == "reached":
        return found._replace(word="Waiting")
    if offered and offered.do and trial_of(moments, offered.do).outcome == "reached":
        return found._replace(word="Waiting", way_out=offered)
    if alone.stalls_at is None or repaired.stalls_at is None:
        return found
    return found._replace(word="Stuck", since=alone.stalls_at)


def _is_safe(protocol: Protocol, view: View) -> bool:
    try:
        return not _failure(protocol, Nature.SAFETY, view)
    except (LookupError, ValueError):  # a property looks for what only the other copy has
        return False


def _failure(protocol: Protocol, nature: Nature, view: View) -> str:
    reasons = (one.judge(protocol, view) for one in protocol.properties if one.nature is nature)
    return next(filter(None, reasons), "")


def _missing(moments: Moments, view: NetworkView, views: TwinViews) -> str:
    """What the honest nodes lack."""
    protocol = moments.past.machine.protocol
    first, second = (_failure(protocol, Nature.LIVENESS, v) for v in (views.first, views.second))
    if first and first == second and fits(first, "Waiting"):
        return capitalised(first)
    if waits := next(waiting(moments, view), ""):
        return waits
    names = dict(unreached(moments, view))
    unmet = next((one.title for one in protocol.properties if one.name in names), "")
    return f"The honest nodes have not reached “{unmet}”." if unmet else "The nodes cannot go on."


def _without_harm(moments: Moments, view: NetworkView) -> str:
    """While no property is violated or pending."""
    for said in (*waiting(moments, view), *_traitor_waits(view)):
        if fits(said):
            return said
    doing = "are idle" if view.idle else "keep running"
    who = "The remaining honest nodes" if view.down or view.paused else "The honest nodes"
    return f"{who} {doing}. No property is violated now."


def _traitor_waits(view: NetworkView) -> Iterator[str]:
    """Liveness does not cover a traitor's own request, but the user has made it."""
    for node in sorted(view.traitors - view.down) if view.idle else ():
        if waits := view.nodes[node].waits_for():
            yield f"No honest node waits, but {view.name_of(node)} waits for {waits.what}."
