"""Known bugs: classic mistakes and classic overloads, each with the fewest faults that show it.

Each row is a small scenario, what may go wrong in it, and what that breaks. Its twin is the same
without the mistake, or within what is promised: there nothing may be found.
"""

from __future__ import annotations

from typing import Final, NamedTuple


class Bug(NamedTuple):
    """One known bug: where to look for it, and what is known about it.

    `text` and `twin` are scenarios; without a `twin` it is the same scenario without its mutation.
    `faults` may happen in both, unless the twin has its own, `bears`. `fewest`: the faults and the
    steps of the smallest run that shows the bug, as an exhaustive search has proven; None where it
    has not got that far.
    """

    name: str
    text: str
    breaks: str
    source: str
    faults: dict[str, int] = {}
    fewest: tuple[int, int] | None = None
    twin: str = ""
    bears: dict[str, int] | None = None


def _asks(*words: str) -> str:
    """Requests, as a link has them."""
    return "".join(f"&do=request:{word}" for word in words)


WANT: Final = [_asks(*(f"{i}:want@0" for i in range(n))) for n in range(4)]
CHANGES: Final = _asks("c1:change:value=a@0", "c2:change:value=b@0")
PROPOSALS: Final = _asks("p1:propose:value=x@0", "p2:propose:value=y@0")
WRITES: Final = _asks("c1:write:value=a@0", "c2:read@1")
PAYS: Final = _asks("0:pay:to=1,amount=10@0", "0:snapshot@0")
PAXOS: Final = "paxos/?proposers=2&acceptors=3&learners=0&nack=0"
ABD: Final = "abd-register/?n=3"

BUGS: Final = (
    Bug("A lieutenant of three lies", "byzantine-generals/?n=3&m=1", "ic2",
        "Lamport, Shostak, Pease 1982", {"traitor": 1}, twin="byzantine-generals/?n=4&m=1",
        fewest=(1, 14)),
    Bug("Two of four generals lie", "byzantine-generals/?n=4&m=1", "ic1",
        "Lamport, Shostak, Pease 1982", {"traitor": 2}, bears={"traitor": 1}, fewest=(2, 22)),
    Bug("The last messenger is caught", "two-generals/?r=3", "agreement", "Gray 1978", {"drop": 1},
        bears={}, fewest=(1, 14)),
    Bug("The coordinator dies, and all wait", "two-phase-commit/?n=1", "everybody_learns",
        "Gray 1978", {"crash": 1}, bears={}, fewest=(1, 3)),
    Bug("Whoever is in doubt aborts", "two-phase-commit/?n=2&mutation=doubt-aborts", "agreement",
        "Bernstein, Hadzilacos, Goodman 1987", fewest=(0, 5)),
    Bug("Three phases and an early timer", "three-phase-commit/?n=2", "agreement",
        "Skeen, Stonebraker 1983", {"timer": 1}, bears={"crash": 2}, fewest=(1, 9)),
    Bug("An election with two lost messages", "bully/?n=3&do=request:1:elect@0", "one_leader",
        "Garcia-Molina 1982", {"drop": 2}, bears={"crash": 1}, fewest=(2, 4)),
    Bug("A lower number is passed on", "ring-election/?n=3&mutation=forwards-lower", "one_leader",
        "Chang, Roberts 1979", fewest=(0, 6)),
    Bug("One number is there twice", "ring-election/?n=3&mutation=cloned", "one_leader",
        "Chang, Roberts 1979", fewest=(0, 3)),
    Bug("An Ack is lost, and the token sent again",
        "token-ring/?n=5&ack=1&remember=0&seqs=0" + _asks("3:want@3", "4:want@3"),
        "mutual_exclusion", "Le Lann 1977",
        {"drop": 1}, bears={}),
    Bug("A permission is lost", "ricart-agrawala/?n=3&do=request:0:want@0", "everyone_enters",
        "Ricart, Agrawala 1981", {"drop": 1}, bears={}, fewest=(1, 4)),
    Bug("Requests overtake each other", "lamport-mutex/?n=3&fifo=0" + WANT[2], "mutual_exclusion",
        "Lamport 1978", twin="lamport-mutex/?n=3" + WANT[2], fewest=(0, 8)),
    Bug("Each has one lock, and waits for the next", "maekawa/?mutation=never-inquires" + WANT[3],
        "everyone_enters", "Maekawa 1985", fewest=(0, 7)),
    Bug("Whoever is overtaken is not told", "maekawa/?k=3&mutation=forgets-the-overtaken"
        + _asks("1:want@0", "2:want@0", "3:want@0", "4:want@0"), "everyone_enters", "Sanders 1987",
        fewest=(0, 17)),
    Bug("The token is lost", "suzuki-kasami/?n=3" + WANT[2], "everyone_enters",
        "Suzuki, Kasami 1985", {"drop": 1}, bears={}, fewest=(1, 5)),
    Bug("The sender dies in mid-sentence", "reliable-broadcast/?n=4&f=1&mutation=best-effort",
        "totality", "Cachin, Guerraoui, Rodrigues 2011", {"crash": 1}),
    Bug("FIFO is not causal", "causal-broadcast/?n=3&mutation=fifo-only"
        + _asks("0:write:text=question@0", "1:write:text=answer@0"), "causal_order",
        "Birman, Joseph 1987", fewest=(0, 4)),
    Bug("A Marker is overtaken by money", "chandy-lamport/?n=2&fifo=0" + PAYS, "adds_up",
        "Chandy, Lamport 1985", twin="chandy-lamport/?n=2" + PAYS, fewest=(0, 4)),
    Bug("A proposer ignores what was accepted", PAXOS + "&mutation=ignores-accepted" + PROPOSALS,
        "chosen_stays", "Lamport 2001"),
    Bug("An acceptor accepts below its promise", PAXOS + "&mutation=skips-promise" + PROPOSALS,
        "chosen_stays", "Lamport 2001"),
    Bug("An acceptor forgets its promise", PAXOS + "&mutation=forgets-promise" + PROPOSALS,
        "chosen_stays", "Chandra, Griesemer, Redstone 2007", {"crash": 1, "recover": 1}),
    Bug("A proposer forgets its ballots",
        "paxos/?proposers=1&acceptors=3&learners=0&mutation=reuses-ballots"
        + _asks("p1:propose:value=x@0", "p1:propose:value=y@0"), "one_value_a_ballot",
        "Chandra, Griesemer, Redstone 2007", {"crash": 1, "recover": 1, "duplicate": 1}),
    Bug("Half of the acceptors are a majority",
        "paxos/?proposers=2&acceptors=2&learners=0&mutation=half-is-enough" + PROPOSALS,
        "agreement", "Lamport 2001", fewest=(0, 10)),
    Bug("The vote is not on the disk", "raft/?n=3&mutation=forgets-vote", "election_safety",
        "Ongaro 2014", {"crash": 1, "recover": 1}),
    Bug("A vote that comes twice counts twice", "raft/?n=5&mutation=counts-copies",
        "election_safety", "Ongaro 2014", {"duplicate": 1}),
    Bug("A vote of the term before counts", "raft/?n=3&t=30&h=29&mutation=counts-old-votes",
        "election_safety", "Scott et al. 2016: raft-46"),
    Bug("Half of four servers elect a leader", "raft/?n=4&mutation=half-is-enough",
        "election_safety", "Scott et al. 2016: raft-42"),
    Bug("Figure 8", "raft/?n=3&mutation=commits-old-terms"
        + _asks(*(f"s{i}:submit:command=a@0" for i in (1, 2, 3))),
        "leader_completeness", "Ongaro, Ousterhout 2014", {"crash": 2, "recover": 2}),
    Bug("A late message cuts the log", "raft/?n=3&mutation=truncates-always"
        + _asks(*(f"s{i}:submit:command=a@0" for i in (1, 2, 3))),
        "leader_completeness", "Ongaro, Ousterhout 2014"),
    Bug("A follower answers how long its log is",
        "raft/?n=3&t=30&h=29&logs=left-over&fifo=1&mutation=answers-its-length"
        + _asks("s2:submit:command=b@0"), "leader_completeness", "Ongaro, Ousterhout 2014"),
    Bug("The longer log wins", "raft/?n=3&mutation=longest-log"
        + _asks("s1:submit:command=a@0", "s1:submit:command=b@0", "s2:submit:command=c@0"),
        "leader_completeness", "Ongaro, Ousterhout 2014"),
    Bug("Half of those who are heard will do",
        "ben-or/?n=4&f=1&ones=2&mutation=half-of-heard", "agreement", "Ben-Or 1983",
        fewest=(0, 12)),
    Bug("Whoever is unsure decides that", "ben-or/?n=3&f=1&ones=1&mutation=unsure-counts",
        "validity", "Ben-Or 1983", fewest=(0, 3)),
    Bug("One lost Ack, and somebody is dead", "swim/?n=3&k=0&mutation=no-suspicion", "accuracy",
        "Das, Gupta, Motivala 2002", {"drop": 1}, bears={}),
    Bug("Votes of 2f are a quorum", "pbft/?f=1&mutation=small-quorum", "agreement",
        "Castro, Liskov 1999", {"traitor": 1}),
    Bug("As many echoes as Readies", "reliable-broadcast/?n=7&f=1&mutation=small-quorum",
        "consistency", "Bracha 1987", {"traitor": 1}),
    Bug("A reader does not write back", ABD + "&mutation=no-write-back" + WRITES, "held",
        "Attiya, Bar-Noy, Dolev 1995", fewest=(0, 7)),
    Bug("R + W is not more than N",
        "quorum-store/?r=1" + _asks("c:write:value=a@0", "c:read@1"), "reads_its_writes",
        "Gifford 1979", twin="quorum-store/?r=2" + _asks("c:write:value=a@0", "c:read@1"),
        fewest=(0, 8)),
    Bug("The primary answers before the backup has it",
        "primary-backup/?mutation=answers-first" + _asks("c1:update:value=a@0"), "kept",
        "Alsberg, Day 1976", {"crash": 1}, fewest=(1, 3)),
    Bug("A lock is lent without a number", "lease/?mutation=no-fencing" + CHANGES, "in_order",
        "Kleppmann 2016", fewest=(0, 11)),
    Bug("A payment is tried again without a key", "payments/?keys=0", "charged_once",
        "Helland 2007", {"drop": 1}, twin="payments/?keys=1", fewest=(0, 8)),
    Bug("A step fails, and nothing is undone", "choreography/?compensation=0", "ends_well",
        "Garcia-Molina, Salem 1987", {"drop": 1}, bears={}, fewest=(1, 1)),
    Bug("A call is lost", "gossip/?n=4", "everybody", "Demers et al. 1987", {"drop": 1}, bears={},
        fewest=(1, 9)),
    Bug("An activity runs twice", "durable-execution/?keys=0", "at_most_once",
        "Temporal: at-least-once activities", {"drop": 1}, twin="durable-execution/?keys=1",
        fewest=(0, 8)),
    Bug("A row without its event", "event-driven/?write=database-first", "nothing_lost",
        "Richardson 2018: dual write", {"crash": 1}, twin="event-driven/?write=outbox"),
    Bug("An order is cancelled, its goods stay reserved", "orders/?compensation=0", "belongs",
        "Garcia-Molina, Salem 1987", {"drop": 1}, twin="orders/?compensation=1&key=1",
        fewest=(0, 15)),
    Bug("A tag is used twice", "crdt/?n=2&data=or-set&mutation=reuses-tags"
        + _asks("a:add:item=milk@0", "b:remove:item=milk@0"), "right_value",
        "Shapiro et al. 2011", {"crash": 1, "recover": 1}),
    Bug("Queries go to the head", "chain-replication/?n=3&clients=2&mutation=reads-at-head"
        + _asks("c1:update:value=a@0", "c2:query@0"), "stable", "van Renesse, Schneider 2004",
        fewest=(0, 5)),
)  # fmt: skip
