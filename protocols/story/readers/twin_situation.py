"""What happens to the honest nodes beside twins, in a protocol whose sentences expect no traitor.

Such a protocol cannot know that a twin withholds messages, so trials choose the word.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, Literal, NamedTuple

from protocols.kernel.authoring.network_view import NetworkView
from protocols.kernel.authoring.property import Nature
from protocols.kernel.authoring.situation import Problem, WayOut
from protocols.story.readers.general_situation import unreached, waiting
from protocols.story.readers.network_views import Moments
from protocols.story.readers.repair_trial import trial_of
from protocols.story.readers.twin_sentences import Stated, TwinSentences, failure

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
    moments: Moments, view: NetworkView, said: Sequence[Stated], disturbances: int, known: Outlook
) -> tuple[str | Problem, Outlook]:
    """As `general_situation`. `said` is what the protocol says with the first and the second copy.

    A problem has a way out only if a trial confirms it. Otherwise its causes tell what helps.
    """
    protocol, views = moments.past.machine.protocol, moments.twin_views()
    assert views
    copies = (views.first, views.second)
    own = said[0] if isinstance(said[0], Problem) and said[0] == said[-1] else None
    waits = [one for one in said if isinstance(one, Problem) and one.word == "Waiting"]
    own = waits[0] if len(waits) == len(said) else own  # their sentences may differ in a count
    if own and own.word not in ("Waiting", "Stuck"):
        return own._replace(way_out=None), known
    has_obstacle = view.down or view.partitioned or view.paused
    word = own.word if own and (has_obstacle or own.word != "Waiting") else ""
    is_pending = any(unreached(moments, view))
    if not is_pending:
        known = Outlook() if known.word else known
        # Liveness may not cover what a traitor has begun, but an honest node still waits for it.
        if view.idle and not has_obstacle and any(waiting(moments, view)):
            word = "Stuck" if all(failure(protocol, Nature.LIVENESS, v) for v in copies) else word
    elif view.idle or not protocol.rounds():  # a trial has no rounds
        offered = own.way_out if own and own.word == "Waiting" else None
        known = _outlook(moments, view, (disturbances, view.idle, view.paused), known, offered)
        is_like_trial = not view.is_random and view.delays == protocol.network[:2]
        if known.word == "Stuck" and not (view.idle or is_like_trial):
            word = ""  # with other delays and losses than the trial, the run may go on
        elif known.word:
            word = known.word if moments.now >= known.since or own else ""
        elif not (view.paused and word == "Waiting"):  # a trial has no pauses
            word = ""
    words = TwinSentences(moments, view, views, said)
    if word:
        # The empty kind matches any kind in a replay.
        return Problem(word, words.of_problem(word), known.way_out, kind=()), known
    return words.plain(), known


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
