"""Raft's leader commits an entry only when no later leader can lack it.

## What is simplified

The run begins like step (c) of Figure 8 in the Raft paper: S1 leads term 4 and has an entry of
term 2, and S3 has an entry of term 3 at the same index. A log lists only the terms of its entries.
Only S1 replicates its log, one entry per message. Elections start on request.
"""

from __future__ import annotations

from protocols.exercises import Exercise, Search
from protocols.kernel import (
    FINAL,
    HELD,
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
    Violation,
    durable,
    faults,
    ghost,
    liveness,
    param,
    request,
    safety,
    situation,
    started,
    state_view,
    upon,
)

FIRST_TERM = 4
LOGS = {1: [2, 4, 4], 3: [3]}


class Append(Message, label="Append at index {log_index}", tint="term"):
    """The leader sends the entry at this index."""

    term: int
    log_index: int
    entry: int


class Stored(Message, label="Stored up to index {log_index}", reply=True):
    """A follower has the leader's log up to this index."""

    log_index: int


class RequestVote(Message, label="RequestVote for term {term}", tint="term"):
    """A candidate asks for a vote, with the term and the index of its last entry."""

    term: int
    last: tuple[int, int]


class Vote(Message, label="Vote in term {term}", tint="term", reply=True):
    """A server votes for the receiver in this term."""

    term: int


class Server(Node["RaftCommit"]):
    """Stores entries and votes."""

    term: int = durable(FIRST_TERM)
    log: list[int] = durable([])
    role: str = "follower"
    votes: set[str] = set()
    match_index: dict[str, int] = {}
    commit_index: int = 0
    ever_committed: int = ghost(0)

    @started
    def begin(self) -> None:
        """{self} starts as {role}."""
        if self.id == "s1":
            self.role, self.match_index = "leader", dict.fromkeys(self.others, 0)
            self.broadcast(Append(self.term, 1, self.log[0]))

    @upon(Append)
    def store(self, sender: str, append: Append) -> None:
        """{self} receives entry {log_index}, which is of term {entry}."""
        if append.term == self.term:
            self.log = [*self.log[: append.log_index - 1], append.entry]
            self.send(sender, Stored(append.log_index))

    @upon(Stored)
    def note(self, sender: str, stored: Stored) -> None:
        """{self} learns that {sender} has entry {log_index}; its commit index is {commit_index}."""
        if self.term == FIRST_TERM:
            self.match_index[sender] = stored.log_index
            self.advance_commit_index()
            self.ever_committed = max(self.ever_committed, self.commit_index)
            if stored.log_index < len(self.log):
                self.send(
                    sender, Append(self.term, stored.log_index + 1, self.log[stored.log_index])
                )

    def advance_commit_index(self) -> None:
        """Runs when a follower has stored an entry."""
        # Write your answer here.

    @request("Start an election")
    def campaign(self) -> None:
        """{self} becomes a candidate in term {term}."""
        self.term, self.role, self.votes = self.term + 1, "candidate", {self.id}
        self.broadcast(RequestVote(self.term, self._last()))

    @upon(RequestVote)
    def vote(self, sender: str, ask: RequestVote) -> None:
        """{sender} asks {self} for a vote."""
        if ask.term > self.term:
            self.term, self.role = ask.term, "follower"
            if ask.last >= self._last():
                self.send(sender, Vote(self.term))

    @upon(Vote)
    def count(self, sender: str, vote: Vote) -> None:
        """{self} receives the vote of {sender} and is {role}."""
        if self.role == "candidate" and vote.term == self.term:
            self.votes.add(sender)
            if 2 * len(self.votes) > len(self.everyone):
                self.role = "leader"

    def _last(self) -> tuple[int, int]:
        return (self.log[-1] if self.log else 0, len(self.log))

    def shown_as(self) -> Status:
        """With a bar while the server leads."""
        return Status(
            self.role, f"log {self.log}", Lasting.HOLDING if self.role == "leader" else None
        )


class RaftCommit(Protocol):
    """S1 replicates three entries."""

    title = "Raft"
    family = "Exercises"
    faults = faults(Fault.CRASH, Fault.DELAY, Fault.OVERTAKE)
    roles = (Server,)
    messages = (Append, Stored, RequestVote, Vote)

    n: int = param(3, lo=3, hi=5, label="Servers")

    def seats(self) -> list[Seat]:
        """The leader comes first."""
        return [
            Seat(f"s{i}", Server, f"S{i}", {"log": LOGS.get(i, [])}) for i in range(1, self.n + 1)
        ]

    def tolerates(self) -> Budget:
        """Crashes of a minority, and any delay."""
        return Budget((self.n - 1) // 2, faults(Fault.CRASH), faults(Fault.DELAY, Fault.OVERTAKE))

    @state_view("What is in each log?", columns="index", colour="term {}", final="committed by S1")
    def logs(self, view: Scene) -> Grid:
        """Reads `ever_committed`, because a crash resets the commit index."""
        rows = {
            one.id: {
                at: Cell(term, term, FINAL if at <= one.ever_committed else HELD)
                for at, term in enumerate(one.log, 1)
            }
            for one in view.each(Server)
        }
        return Grid(rows, caption="Each entry shows its term.")

    @safety("A leader has all committed entries")
    def leader_completeness(self, view: View) -> str | None:
        """A leader without such an entry would overwrite it."""
        index = view.get("s1", Server).ever_committed
        for server in view.up(Server):
            if server.role == "leader" and server.log[:index] != LOGS[1][:index]:
                return Violation(
                    f"S1 has committed entry {index}, but the new leader {server.title} lacks it.",
                    "s1.commit_index",
                    f"{server.id}.role",
                    cells={("s1", index): "committed it", (server.id, index): "leads without it"},
                )
        return None

    @safety("A majority stores every committed entry, and the entry stays committed")
    def durability(self, view: View) -> str | None:
        """The logs of crashed servers count too."""
        first = view.get("s1", Server)
        index = first.ever_committed
        copies = sum(
            len(one.log) >= index and one.log[:index] == LOGS[1][:index]
            for one in view.each(Server)
        )
        if 2 * copies <= self.n:
            return f"S1 has committed entry {index}, which is on {copies} of {self.n} servers."
        if first.commit_index < index and first.id not in view.faulty:
            return f"S1 has lowered its commit index from {index} to {first.commit_index}."
        return None

    @liveness("A live leader without a rival commits its whole log")
    def progress(self, view: View) -> str | None:
        """An election ends the term of S1."""
        first = view.get("s1", Server)
        rival = any(server.term > FIRST_TERM for server in view.each(Server))
        if rival or first.id in view.down or first.commit_index == len(first.log):
            return None
        return f"S1 has committed {first.commit_index} of its {len(first.log)} entries."

    @situation
    def how_things_stand(self, view: NetworkView) -> str:
        """How much the first leader has committed."""
        committed = view.get("s1", Server).ever_committed
        return f"S1 has committed {committed} of its {len(LOGS[1])} entries."

    presets = (
        Preset("three", "Three servers", "n=3", "S1 sends its entries to two followers."),
        Preset("five", "Five servers", "n=5", "S1 sends its entries to four followers."),
    )


EXERCISE = Exercise(
    title="Commit an entry",
    task="You are the leader. Raise the commit index as far as is safe: every later leader must "
    "have all committed entries. Your log begins with an entry of an earlier term, and a minority "
    "of the servers can crash.",
    names={
        "self.commit_index": "entries 1 to this index are committed",
        "self.log[i - 1], self.term": "the term of entry i, and your term",
        "self.match_index": "a dict with each follower's highest stored index",
        "len(self.everyone)": "the number of servers, including you",
    },
    hints=(
        "More than half of all servers must store the entry. The leader is one of them.",
        (
            "An entry of an earlier term can be overwritten even if a majority stores it. Count "
            "copies only for entries of your own term; earlier entries are committed with them."
        ),
    ),
    searches=(
        Search("An election", "n=3&do=request:s3:campaign@0"),
        Search("Any one crash", "n=4", {Fault.CRASH: 1}),
    ),
)
