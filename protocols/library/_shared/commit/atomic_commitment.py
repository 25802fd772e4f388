"""The common parts of atomic commitment: votes, a log on disk, properties and parameters."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, ClassVar, Final, TypeVar

from protocols.kernel import (
    FINAL,
    HELD,
    MISSING,
    Accident,
    Arrow,
    Cell,
    Formula,
    Lasting,
    Message,
    Node,
    Protocol,
    Scene,
    Seat,
    Sending,
    Status,
    View,
    Violation,
    as_far_as_fits,
    durable,
    formula,
    liveness,
    param,
    safety,
)

from ..texts.shortened_lists import all_or_named, nodes_with_verb

P = TypeVar("P")
COORDINATOR: Final = "c"
YES: Final = "yes"
NO: Final = "no"
# The states of a node. All but `working` are also records in its log.
WORKING: Final = "working"
PREPARED: Final = "prepared"
COMMITTED: Final = "committed"
ABORTED: Final = "aborted"
DONE: Final = (COMMITTED, ABORTED)
VERB: Final = {COMMITTED: "commit", ABORTED: "abort"}
# A colour stands for the outcome that a message, a vote or a decision supports.
COLOUR: Final = {COMMITTED: "yes or commit", ABORTED: "no or abort"}


class ForCommit(Message):
    """Base class of the messages that are steps towards a commit."""

    def drawn_as(self, sending: Sending) -> Arrow:
        """In the colour of a commit."""
        return super().drawn_as(sending)._replace(colour=COLOUR[COMMITTED])


class Vote(Message, label="vote {vote}", tint="vote", says="I vote {vote}", reply=True):
    """A participant tells the coordinator whether it can commit; a yes vote is a promise."""

    vote: str

    def drawn_as(self, sending: Sending) -> Arrow:
        """In the colour of the outcome that the vote supports."""
        colour = COLOUR[COMMITTED if self.vote == YES else ABORTED]
        return super().drawn_as(sending)._replace(colour=colour)


class Site(Node[P]):
    """A node with a log on disk. Only the log survives a crash."""

    chips: ClassVar[tuple[str, ...]] = ("state",)
    display: ClassVar[dict[str, str]] = {"log": "ledger"}
    log: list[str] = durable([])
    state: str = WORKING

    @property
    def decided(self) -> bool:
        """Whether this node has committed or aborted."""
        return self.state in DONE

    def everybody(self) -> str:
        """All other nodes, as the coordinator names them in a reason: “all 3 participants”."""
        return f"all {len(self.others)} participants" if self.others[1:] else "the only participant"

    def shown_as(self) -> Status:
        """A participant that has voted yes stays in doubt until it learns the decision."""
        if self.decided:
            return Status(self.state, colour=COLOUR[self.state], filled=True)
        if self.state != PREPARED:
            return Status("undecided" if self.state == WORKING else self.state)
        return Status("in doubt", lasts=Lasting.WAITING, reason="waits for the decision")

    def record(self, state: str) -> None:
        """Writes a new state to the log and changes to that state."""
        if state != self.state:
            self.log.append(state)
            self.state = state


def vote_and_outcome(view: Scene) -> dict[str, dict[str, Cell]]:
    """The rows of a grid with the columns `vote` and `outcome`."""
    return {
        one.id: {"vote": _vote_cell(view, one), "outcome": _outcome_cell(one)}
        for one in view.each(Site)
    }


def _vote_cell(view: Scene, site: Site[Any]) -> Cell:
    """A participant's own vote, or the votes that have reached the coordinator."""
    if site.id == COORDINATOR:
        received = view.received(site.id)
        if any(one.message == Vote(NO) for one in received):
            return Cell("got a no", COLOUR[ABORTED])
        count = len({one.sender for one in received if one.message == Vote(YES)})
        state = HELD if count == len(site.others) else MISSING
        return Cell(f"got {count} yes", COLOUR[COMMITTED], state)
    if PREPARED in site.log:
        return Cell(YES, COLOUR[COMMITTED])
    refused = any(one.message == Vote(NO) for one in view.sent(site.id))
    return Cell(NO, COLOUR[ABORTED]) if refused else Cell(state=MISSING)


def _outcome_cell(site: Site[Any]) -> Cell:
    """Reads the log first, because a crash resets `state`."""
    if logged := next((record for record in site.log if record in DONE), None):
        return Cell(logged, COLOUR[logged], FINAL)
    if site.decided:
        return Cell(site.state, COLOUR[site.state], note="not logged")
    if PREPARED in site.log:
        return Cell("in doubt", "in doubt", MISSING)
    return Cell("unknown", state=MISSING)


def _has_decision(_: object, view: View) -> bool:
    return any(map(_outcome, view.honest(Site)))


def _has_live_site(_: object, view: View) -> bool:
    return bool(view.up(Site))


@safety(
    "No two nodes make different decisions, and no node changes its decision",
    title="Agreement",
    premise=_has_decision,
)
def agreement(_: Any, view: View) -> str | None:
    """Reads the logs too, so the decision of a crashed node counts."""
    sites = list(view.each(Site))
    found = [[one for one in sites if word in (*one.log, one.state)] for word in DONE]
    if not all(found):
        return None
    one, two = found[0][0], found[1][0]
    said = f"{nodes_with_verb(found[0])} committed, but {nodes_with_verb(found[1])} aborted."
    cells = {(one.id, "outcome"): "has committed", (two.id, "outcome"): "has aborted"}
    return Violation(_with_articles(said), one.id, two.id, cells=cells)


@safety(
    "A node commits only if all participants have voted yes",
    title="Commit validity",
    premise=_has_decision,
)
def all_yes(_: Any, view: View) -> str | None:
    """A participant that votes yes has `prepared` in its log."""
    committed = next((one for one in view.each(Site) if COMMITTED in (*one.log, one.state)), None)
    voters = (one for one in view.each(Site) if one.id != COORDINATOR)
    odd = next((one for one in voters if PREPARED not in one.log), None)
    if committed is None or odd is None:
        return None
    said = f"{committed.title} has committed, but {odd.title} has not voted yes."
    cells = {(committed.id, "outcome"): "has committed", (odd.id, "vote"): "has not voted yes"}
    return Violation(_with_articles(said), committed.id, odd.id, cells=cells)


@liveness(
    "Every live node eventually commits or aborts", title="Termination", premise=_has_live_site
)
def everybody_learns(_: Any, view: View) -> str | None:
    """Violated once the run is idle: the undecided nodes are then blocked."""
    undecided = [one for one in view.up(Site) if not one.decided]
    if not undecided:
        return None
    said = _with_articles(f"{nodes_with_verb(undecided, 'is', 'are')} running but undecided.")
    if view.idle and all(one.state == PREPARED for one in undecided):
        who = nodes_with_verb(undecided, "voted yes and is", "voted yes and are")
        said = f"{who} blocked. {_why_blocked(view)}"
    cells = {(one.id, "outcome"): "" for one in undecided} if view.idle else None
    return Violation(said, *(one.id for one in undecided), cells=cells)


def _why_blocked(view: View) -> str:
    """Why no node tells the decision to the participants that are in doubt."""
    knowing = {one.id for one in view.each(Site) if {*one.log, one.state} & {*DONE}}
    if not knowing and COORDINATOR in view.down:
        return "The Coordinator crashed before logging a decision."
    if knowing and knowing <= view.down:
        return "Only crashed nodes know the decision."
    return "No decision has arrived."


class Commitment(Protocol):
    """One coordinator and n participants that all commit or all abort."""

    n: int = param(
        3, lo=1, hi=6, label="Participants",
        help="The number of nodes that vote. The coordinator is an additional node.",
    )  # fmt: skip
    patience: int = param(
        10, lo=3, hi=60, label="Reply timeout",
        help="A node waits this many ticks for an expected message. A participant that has voted "
        "yes waits at least 1.5 times as long for the decision.",
    )  # fmt: skip

    @property
    def doubt(self) -> int:
        """Ticks that a participant waits after a yes vote: other participants may vote later."""
        return self.patience * 3 // 2

    def seats(self) -> list[Seat]:
        """The coordinator and participants 1 to n."""
        first, second = self.roles
        participants = [Seat(f"p{i}", second, f"Site {i}") for i in range(1, self.n + 1)]
        return [Seat(COORDINATOR, first, "Coordinator"), *participants]

    def result_of(self, view: View) -> str:
        """What the nodes have decided, also before a crash, and which are undecided or down."""
        sites = list(view.each(Site))
        decided = [one for one in sites if _outcome(one)]
        if not decided:
            return "No live node has decided."
        crashed = [one for one in decided if one.id in view.down]
        said = []
        for outcome, verb in VERB.items():
            if nodes := [one for one in decided if _outcome(one) == outcome]:
                verbs = (f"has {outcome}", f"have {outcome}") if crashed else (f"{verb}s", verb)
                said.append(all_or_named(nodes, self.n + 1, "node", *verbs))
        said = [f"{', but '.join(said)}."]
        if undecided := [one for one in view.up(Site) if not _outcome(one)]:
            said.append(f"{nodes_with_verb(undecided, 'is', 'are')} still undecided.")
        elif down := [one for one in sites if not _outcome(one)] or crashed:
            said.append(f"{nodes_with_verb(down, 'is', 'are')} down.")
        return as_far_as_fits(*map(_with_articles, said))


def _with_articles(sentence: str) -> str:
    """For a sentence made of titles: that of the Coordinator needs an article."""
    said = sentence.replace("Coordinator", "the Coordinator")
    return said[0].upper() + said[1:]


def _outcome(site: Site[Any]) -> str:
    """Empty if undecided. Reads the log first, because a crash resets `state`."""
    return next((record for record in (*site.log, site.state) if record in DONE), "")


def cost(text: str, source: str, each: Callable[[Any], int]) -> Formula:
    """The messages of a commit; `each` gives their number for one participant."""
    declared = formula("messages sent", text, source=source, about="All participants vote yes")
    return declared(lambda protocol: each(protocol) * protocol.n)


def accidents(told: str) -> tuple[Accident, ...]:
    """The same faults for each protocol.

    `told` is the first message from which a participant learns that all have voted yes.
    """
    dies, one = f"crash:c@c~p1.{told}", "crash:p1@p1~c.Ack"
    return (
        Accident("coordinator-dies", "The coordinator crashes before it receives a vote",
                 ("crash:c@2",),
                 "All participants vote yes, but no node counts the votes. Watch whether the "
                 "participants can still decide."),
        Accident("one-told", "The coordinator crashes after telling one participant", (dies,),
                 "Only Site 1 knows that all participants voted yes. Watch how the other "
                 "participants find out."),
        Accident("both-die", "The coordinator and the only participant it told crash", (dies, one),
                 "No live node knows that all participants voted yes. Watch whether the other "
                 "participants can decide."),
        Accident("cut-off", "The coordinator crashes, and a partition isolates Site 1",
                 (dies, "cut:p1/p2,p3@5"),
                 "Site 1 alone knows that all participants voted yes. Watch whether both sides of "
                 "the partition make the same decision."),
        Accident("refused", "One participant votes no", ("request:p2:refuse@0",),
                 "Site 2 votes no, so every node must abort. Watch when each node aborts."),
        Accident("vote-lost", "A vote is dropped", ("drop:p3~c.Vote",),
                 "Site 3 votes yes, but the coordinator never receives this vote. Watch which node "
                 "decides, and when."),
    )  # fmt: skip
