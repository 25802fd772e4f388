"""Raft's servers elect at most one leader per term, and only one with all committed entries.

## What is simplified

A log lists only the terms of its entries and never changes. Elections start on request.
"""

from __future__ import annotations

from protocols.exercises import Exercise, Search
from protocols.kernel import (
    Budget,
    Cell,
    Fault,
    Grid,
    Lasting,
    Message,
    NetworkView,
    Node,
    Preset,
    Protocol,
    Scene,
    Seat,
    Status,
    View,
    choice,
    durable,
    faults,
    ghost,
    liveness,
    request,
    safety,
    situation,
    state_view,
    upon,
)

COMMITTED = [1, 3, 3]
LOGS_OF_S3 = {"same": COMMITTED, "shorter": [1, 3], "older": [1, 2, 2, 2]}
MAJORITY = 2


class RequestVote(Message, label="RequestVote for term {term}", tint="term"):
    """A candidate asks for a vote and describes the last entry of its log."""

    term: int
    last_term: int
    last_index: int


class Vote(Message, label="Vote in term {term}", tint="term", reply=True):
    """A server votes for the receiver in this term."""

    term: int


class Server(Node["RaftElection"]):
    """Votes, and becomes a candidate on request."""

    term: int = durable(3)
    voted_for: str | None = durable(None)
    log: list[int] = durable(COMMITTED)
    role: str = "follower"
    votes: set[str] = set()
    elections: int = ghost(0)
    terms_led: set[int] = ghost(set())

    @request("Start an election")
    def campaign(self) -> None:
        """{self} becomes a candidate in term {term}."""
        self.term += 1
        self.elections += 1
        self.role, self.voted_for, self.votes = "candidate", self.id, {self.id}
        self.broadcast(RequestVote(self.term, self.log[-1], len(self.log)))

    @upon(RequestVote)
    def vote(self, sender: str, ask: RequestVote) -> None:
        """{sender} asks {self} for a vote."""
        if ask.term > self.term:
            self.term, self.voted_for = ask.term, None
            self.role = "follower"
        # Write your answer here.

    @upon(Vote)
    def count(self, sender: str, vote: Vote) -> None:
        """{self} receives the vote of {sender} and is {role}."""
        if self.role == "candidate" and vote.term == self.term:
            self.votes.add(sender)
            if len(self.votes) >= MAJORITY:
                self.role = "leader"
                self.terms_led.add(self.term)

    def shown_as(self) -> Status:
        """With a bar while the server leads."""
        return Status(
            self.role, f"term {self.term}", Lasting.HOLDING if self.role == "leader" else None
        )


class RaftElection(Protocol):
    """S1 and S2 have all committed entries; S3 may have another log."""

    title = "Raft"
    family = "Exercises"
    faults = faults(Fault.CRASH, Fault.DELAY, Fault.OVERTAKE)
    roles = (Server,)
    messages = (RequestVote, Vote)

    log: str = choice(*LOGS_OF_S3, label="Log of S3")

    def seats(self) -> list[Seat]:
        """The three servers."""
        return [
            Seat("s1", Server, "S1"),
            Seat("s2", Server, "S2"),
            Seat("s3", Server, "S3", {"log": LOGS_OF_S3[self.log]}),
        ]

    def tolerates(self) -> Budget:
        """One crash, and any delay."""
        return Budget(1, faults(Fault.CRASH), faults(Fault.DELAY, Fault.OVERTAKE))

    @state_view("Whose log is up to date?", columns="index", colour="term {}")
    def logs(self, view: Scene) -> Grid:
        """Each log, and the server's vote in its current term."""
        rows = {}
        for one in view.each(Server):
            rows[one.id] = {str(at): Cell(term, term) for at, term in enumerate(one.log, 1)}
            if one.voted_for:
                rows[one.id]["vote"] = Cell(str(one.voted_for).upper(), one.term)
        longest = max(len(one.log) for one in view.each(Server))
        columns = {str(at): str(at) for at in range(1, longest + 1)} | {"vote": "voted for"}
        return Grid(rows, columns, caption="Each entry shows its term.")

    @safety("At most one server becomes the leader of a term")
    def election_safety(self, view: View) -> str | None:
        """Earlier leaders count too."""
        leaders: dict[int, str] = {}
        for server in view.each(Server):
            for term in sorted(server.terms_led):
                if term in leaders:
                    return f"{leaders[term]} and {server.title} have both won term {term}."
                leaders[term] = server.title
        return None

    @safety("A leader has all committed entries")
    def leader_completeness(self, view: View) -> str | None:
        """Compares the terms of the entries."""
        for server in view.each(Server):
            if server.terms_led and server.log != COMMITTED:
                return (
                    f"{server.title} leads with the log {server.log}, but {COMMITTED} is committed."
                )
        return None

    @liveness("A live candidate with all committed entries and no rival wins")
    def progress(self, view: View) -> str | None:
        """Rivals may split the votes."""
        if sum(server.elections for server in view.each(Server)) == 1:
            for server in view.up(Server):
                if server.role == "candidate" and server.log == COMMITTED:
                    return f"{server.title} has the newest log and no rival, but gets no majority."
        return None

    @situation
    def how_things_stand(self, view: NetworkView) -> str:
        """The leader or candidate with the highest term."""
        active = [server for server in view.up(Server) if server.role != "follower"]
        if not active:
            return "No live server is a leader or a candidate."
        newest = max(active, key=lambda server: (server.term, len(server.votes)))
        votes = f"{len(newest.votes)} of {len(view.nodes)} votes"
        return f"{newest.title} is a {newest.role} in term {newest.term}, with {votes}."

    presets = (
        Preset("one", "One candidate", "do=request:s1:campaign@0", "All logs are the same."),
        Preset(
            "shorter",
            "A short log",
            "log=shorter&do=request:s3:campaign@0",
            "S3 lacks a committed entry and must not win.",
        ),
    )


EXERCISE = Exercise(
    title="Grant a vote",
    task="Vote for the candidate, or send nothing. A term must have at most one leader, and a "
    "candidate whose log is less up to date than yours must not get your vote.",
    names={
        "ask.term, self.term": "the candidate's term, and yours",
        "ask.last_term, ask.last_index": "of the candidate's last entry",
        "self.log[-1], len(self.log)": "term and index of your last entry",
        "self.voted_for": "the id that you voted for in your term, or `None`",
        "self.send(sender, Vote(ask.term))": "votes",
    },
    hints=(
        "Vote only in your current term, and only for one candidate: set `self.voted_for`.",
        "A longer log can be out of date. Compare the last terms first, and then the indexes.",
    ),
    searches=(
        Search(
            "Rival candidates",
            "log=older&do=request:s1:campaign@0&do=request:s2:campaign@0&do=request:s3:campaign@0",
        ),
        Search("Any one crash", "log=older&do=request:s1:campaign@0", {Fault.CRASH: 1}),
    ),
)
