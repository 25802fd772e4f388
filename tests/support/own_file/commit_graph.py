"""An own protocol with a Dag: developers commit, push to each other and merge."""

from protocols.kernel import (
    FINAL,
    HELD,
    Budget,
    Cell,
    Dag,
    Fault,
    Message,
    Node,
    Protocol,
    Seat,
    among,
    started,
    state_view,
    timeout,
    upon,
)

TICKS_BETWEEN_COMMITS = {"a": 3, "b": 6, "c": 9}
DEPTHS_KEPT = 12
COMMITS_MAX = 3


class Push(Message):
    name: str = among("a9")
    depth: int
    parents: tuple[str, ...]


class Developer(Node):
    made: int = 0
    commits: dict[str, tuple[int, tuple[str, ...]]] = {}  # noqa: RUF012 (each node gets a copy)

    @started
    def work(self):
        self.set_timer("commit", TICKS_BETWEEN_COMMITS[self.id])

    @timeout("commit")
    def commit(self):
        self.made += 1
        name, heads = f"{self.id}{self.made}", self.heads()
        depth = 1 + max((self.commits[one][0] for one in heads), default=0)
        recent = {key: one for key, one in self.commits.items() if one[0] > depth - DEPTHS_KEPT}
        self.commits = recent | {name: (depth, heads)}
        for other in sorted(TICKS_BETWEEN_COMMITS.keys() - {self.id}):
            self.send(other, Push(name, depth, heads))
        if self.made < COMMITS_MAX:
            self.work()

    @upon(Push)
    def fetch(self, sender, push):
        self.commits[push.name] = (push.depth, push.parents)

    def heads(self):
        merged = {parent for _, parents in self.commits.values() for parent in parents}
        return tuple(sorted(self.commits.keys() - merged))


class CommitGraph(Protocol):
    title, roles, messages = "Commit graph", (Developer,), (Push,)
    faults = frozenset({Fault.CRASH, Fault.DROP, Fault.TRAITOR})

    def seats(self):
        return [Seat(name[0].lower(), Developer, name) for name in ("Ann", "Bob", "Cy")]

    def tolerates(self):
        return Budget()

    @state_view(
        "Which commits are there?", columns="depth", final="all have it", held="some have it"
    )
    def graph(self, view):
        everyone = list(view.each(Developer))
        commits = {name: commit for one in everyone for name, commit in one.commits.items()}
        rows, related = {one.id: {} for one in everyone}, {}
        for name, (depth, parents) in commits.items():
            state = FINAL if all(name in one.commits for one in everyone) else HELD
            note = "merge" if len(parents) > 1 else ""
            rows[name[0]][name] = (depth, parents, Cell(name, state=state, note=note))
            if note:
                children = {other for other, (_, before) in commits.items() if name in before}
                related[name] = {"merges": parents, "children": children}
        return Dag(rows, related)

    @state_view("What does {node} have?", columns="depth", per=Developer)
    def clone(self, view, node):
        rows = {one.id: {} for one in view.each(Developer)}
        for name, (depth, parents) in node.commits.items():
            rows[name[0]][name] = (depth, parents, Cell(name))
        return Dag(rows)
