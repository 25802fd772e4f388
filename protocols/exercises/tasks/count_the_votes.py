"""A coordinator collects votes and tells all sites to commit or to abort."""

from __future__ import annotations

from protocols.exercises import Exercise, Search
from protocols.kernel import (
    Budget,
    Fault,
    Message,
    NetworkView,
    Node,
    Preset,
    Problem,
    Protocol,
    Seat,
    Status,
    View,
    Violation,
    choice,
    durable,
    faults,
    ghost,
    listed,
    liveness,
    recovered,
    safety,
    situation,
    started,
    timeout,
    try_this,
    upon,
)

COMMIT, ABORT = "commit", "abort"
YES, NO = "yes", "no"
VOTE_TICKS = 5


class Prepare(Message):
    """The coordinator asks for a vote."""


class Vote(Message, label="Vote: {answer}", reply=True):
    """A site says whether it can commit."""

    answer: str


class Decision(Message, label="{outcome}"):
    """The coordinator tells a site to commit or to abort."""

    outcome: str


class Coordinator(Node["TwoPhaseCommit"]):
    """Decides for all sites."""

    votes: dict[str, str] = {}
    decision: str | None = None
    log: list[str] = durable([])
    timed_out: bool = ghost(False)

    @started
    def begin(self) -> None:
        """{self} asks all sites for their votes."""
        self.broadcast(Prepare())
        self.set_timer("votes", VOTE_TICKS)

    @upon(Vote)
    def count(self, sender: str, vote: Vote) -> None:
        """{self} receives the vote of {sender}."""
        self.votes[sender] = vote.answer
        if len(self.votes) == len(self.others):
            self.cancel_timer("votes")
        # Write your answer here.

    @timeout("votes", title="vote timeout")
    def give_up(self) -> None:
        """{self} stops waiting for votes; its decision is {decision}."""
        if not self.decision:
            self.timed_out = True
            self._announce()

    @recovered
    def resume(self) -> None:
        """{self} restarts and finds {decision} in its log."""
        if not self.log:
            self.narrate(f"{self.title} restarts, finds no decision in its log and aborts.")
        self._announce()

    def shown_as(self) -> Status:
        """The decision."""
        return Status(str(self.decision or "undecided"))

    def _announce(self) -> None:
        self.log = self.log or [ABORT]
        self.decision = self.log[-1]
        self.broadcast(Decision(self.decision))


class Site(Node["TwoPhaseCommit"]):
    """Votes, and follows the first decision that it receives."""

    answer: str = YES
    decision: str | None = durable(None)

    @upon(Prepare)
    def vote(self, sender: str, prepare: Prepare) -> None:
        """{self} votes {answer}."""
        self.send(sender, Vote(self.answer))

    @upon(Decision)
    def follow(self, sender: str, told: Decision) -> None:
        """{self} is told to {outcome}."""
        self.decision = self.decision or told.outcome

    def shown_as(self) -> Status:
        """The decision."""
        return Status(str(self.decision or "undecided"))


class TwoPhaseCommit(Protocol):
    """One coordinator and two sites."""

    title = "Two-phase commit"
    family = "Exercises"
    faults = faults(Fault.CRASH, Fault.RECOVER, Fault.DELAY, Fault.OVERTAKE, Fault.TIMER)
    roles = (Coordinator, Site)
    messages = (Prepare, Vote, Decision)

    vote: str = choice(YES, NO, label="Vote of Site 2")

    def seats(self) -> list[Seat]:
        """Site 1 always votes yes."""
        return [
            Seat("c", Coordinator, "Coordinator"),
            Seat("1", Site, "Site 1"),
            Seat("2", Site, "Site 2", {"answer": self.vote}),
        ]

    def tolerates(self) -> Budget:
        """Crashes, restarts and any delay."""
        return Budget(free=self.faults)

    @safety("No two nodes decide differently")
    def agreement(self, view: View) -> str | None:
        """The coordinator counts too."""
        nodes: list[Site | Coordinator] = [*view.each(Coordinator), *view.each(Site)]
        by_decision = {node.decision: node for node in nodes}
        if COMMIT not in by_decision or ABORT not in by_decision:
            return None
        one, other = by_decision[COMMIT], by_decision[ABORT]
        return Violation(
            f"{one.title} commits, but {other.title} aborts.",
            f"{one.id}.decision",
            f"{other.id}.decision",
        )

    @safety("Sites commit only if all vote yes, and abort only after a no, a timeout or a crash")
    def validity(self, view: View) -> str | None:
        """Rules out a coordinator that always decides the same."""
        disturbed = view.faulty or view.get("c", Coordinator).timed_out
        for site in view.each(Site):
            if site.decision == COMMIT and self.vote == NO:
                return f"{site.title} commits although Site 2 votes no."
            if site.decision == ABORT and self.vote == YES and not disturbed:
                return f"{site.title} aborts although all sites vote yes."
        return None

    @liveness("While the coordinator is up, every site that never crashed decides")
    def termination(self, view: View) -> str | None:
        """Two-phase commit blocks while the coordinator is down."""
        waiting = [
            site.title for site in view.correct(Site) if site.decision not in (COMMIT, ABORT)
        ]
        return (
            f"{waiting[0]} has neither committed nor aborted."
            if waiting and "c" not in view.down
            else None
        )

    @situation
    def how_things_stand(self, view: NetworkView) -> str | Problem:
        """Sites without a decision are blocked while the coordinator is down."""
        undecided = [site.title for site in view.up(Site) if not site.decision]
        if not undecided:
            return "Every live site has decided."
        if not view.in_flight(Decision) and (
            problem := view.blocked(f"{listed(undecided)} cannot decide", "c", [])
        ):
            return problem
        return f"The decision has not reached {listed(undecided)}."

    @try_this("Coordinator crashes before it counts", "situation=Waiting")
    def coordinator_crashes(self, view: NetworkView) -> list[str]:
        """The votes arrive while it is down."""
        return ["crash:c@2"]

    presets = (
        Preset("all-yes", "All vote yes", "vote=yes", "Both sites can commit."),
        Preset("one-no", "One votes no", "vote=no", "Site 2 cannot commit."),
    )


EXERCISE = Exercise(
    title="Count the votes",
    task="If all sites vote yes, tell them to commit. If one votes no, tell them to abort. All "
    "nodes must decide the same. The Coordinator aborts by itself if a vote is late, or if it "
    "restarts with an empty log.",
    names={
        "self.votes": "a dict with `YES` or `NO` by site; `self.others` lists all sites",
        "self.decision": "`COMMIT`, `ABORT` or `None`; lost in a crash",
        "self.log": "a list on disk; a restart repeats its last decision",
        "self.broadcast(Decision(ABORT))": "tells all sites",
    },
    hints=(
        "The Coordinator can crash after it has told one site. Append the decision to `self.log`.",
        "A vote can arrive after the Coordinator has aborted. A decision must never change.",
    ),
    searches=(
        Search("Any order", "vote=no"),
        Search("Any one crash", "vote=yes", {Fault.CRASH: 1, Fault.RECOVER: 1}),
    ),
)
