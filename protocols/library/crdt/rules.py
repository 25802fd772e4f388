"""CRDTs: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, ClassVar

from protocols.kernel import (
    Message,
    Node,
    durable,
    ghost,
    recovered,
    request,
    started,
    timeout,
    upon,
)

from . import narration
from .constants import IN, OUT

if TYPE_CHECKING:
    from . import Crdt

ITEMS = ("milk", "eggs", "tea", "jam", "rice")  # what A, B, C, … have added before the run
NOTHING = "nothing"
Entries = dict[str, Any]  # the count of a replica, or IN or OUT for a tag
Seen = dict[str, int]  # for each replica, how many of its updates have been seen


class State(Message, label="State {entries}"):
    """A replica sends its whole state to another replica."""

    entries: Entries
    seen: Seen  # only the property checks read this field


class Replica(Node["Crdt"]):
    """Updates its own state immediately and merges the states of other replicas."""

    chips = ("value",)
    display: ClassVar[dict[str, str]] = {"entries": "list"}
    entries: Entries = durable({})
    value: int | str = durable(0)
    seen: Seen = ghost({})
    made: list[Any] = ghost([])  # its own updates

    @started
    def on_start(self) -> None:
        """{self} starts and shows {value}."""
        self.set_gossip_timer(self.index + 1, self.protocol.n)

    # A restart relies on the invariant that no replica knows more of another's updates than that
    # replica has on its disk. Its next count is therefore the highest, and its next tag is new.
    @recovered
    def on_restart(self) -> None:
        """{self} restarts with the state from its disk and shows {value}."""
        self.set_gossip_timer()

    @timeout("gossip", title="gossip timer")
    @request("Send its state")
    def gossip(self) -> None:
        """{self} sends its state to all other replicas."""
        self.broadcast(State(self.entries, self.seen), narration.why_gossip(self))
        if self.mutated("forgets-tombstones"):
            self.entries = {tag: mark for tag, mark in self.entries.items() if mark != OUT}
        self.set_gossip_timer()

    def set_gossip_timer(self, part: int = 1, of: int = 1) -> None:
        """The first interval is shorter, so that the replicas take turns."""
        if self.protocol.every:
            ticks = max(1, self.protocol.every * part // of)
            self.set_timer("gossip", ticks, why=narration.why_set_gossip_timer(self))

    @upon(State)
    def on_state(self, sender: str, state: State) -> None:
        """{self} merges the state of {sender} and now shows {value}."""
        mine, theirs = self.entries, dict(state.entries)
        self.entries = larger(mine, theirs)
        if self.mutated("adds-up"):
            self.entries = added(mine, theirs)
        self.seen = larger(self.seen, dict(state.seen))
        self.value = self.value_of()
        self.because(narration.why_merge(self, sender, mine))

    def value_of(self) -> int | str:
        """The value that the entries stand for."""
        raise NotImplementedError

    def expected_value(self, made: dict[str, list[Any]]) -> int | str:
        """The right value after the updates that it has seen; `made` has each replica's updates."""
        raise NotImplementedError

    def record_update(self, update: Any) -> None:
        """Shows an update of its own, and records the update for the property checks."""
        self.value = self.value_of()
        self.made.append(update)
        self.seen[self.id] = len(self.made)


class GCounter(Replica):
    """Counts up in its own entry."""

    @request("Count up", by=("1", "2", "5"))
    def increment(self, by: str) -> None:
        """{self} adds {by} to the counter and now shows {value}."""
        self.entries[self.id] = self.entries.get(self.id, 0) + int(by)
        self.record_update(int(by))
        self.because(narration.why_increment(self))

    def value_of(self) -> int:
        """The sum of what was added, minus the sum of what was subtracted."""
        return sum(-n if one.endswith("down") else n for one, n in self.entries.items())

    def expected_value(self, made: dict[str, list[int]]) -> int:
        """The sum of all updates that it has seen."""
        return sum(sum(made[who][:count]) for who, count in self.seen.items())


class PNCounter(GCounter):
    """Counts up in one entry and down in a second entry."""

    @request("Count down", by=("1", "2", "5"))
    def decrement(self, by: str) -> None:
        """{self} subtracts {by} from the counter and now shows {value}."""
        entry = f"{self.id} down"
        self.entries[entry] = self.entries.get(entry, 0) + int(by)
        self.record_update(-int(by))
        self.because(narration.why_decrement(self, entry))


class ORSet(Replica):
    """Adds each item with a new tag, and removes the tags that it has seen."""

    number: int = durable(0)

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with the state from its disk and shows {value}."""
        if self.mutated("reuses-tags"):
            self.number = 0
        self.set_gossip_timer()

    @request("Add", item=ITEMS[:3])
    def add(self, item: str) -> None:
        """{self} adds {item} and now shows {value}."""
        self.number += 1
        tag = f"{item} {self.id}{self.number}"
        self.entries.setdefault(tag, IN)
        self.record_update((IN, item, {}))
        self.because(narration.why_add(self, item))

    @request("Remove", item=ITEMS[:3])
    def remove(self, item: str) -> None:
        """{self} removes {item} and now shows {value}."""
        observed = [tag for tag, mark in self.entries.items() if mark == IN and _item(tag) == item]
        if not observed:
            self.narrate(f"{self.title} has no {item} to remove.")
            return
        self.entries.update(dict.fromkeys(observed, OUT))
        self.record_update((OUT, item, dict(self.seen)))
        self.because(narration.why_remove(self, item, observed))

    def value_of(self) -> str:
        """The items with at least one tag that is not removed."""
        found = {_item(tag) for tag, mark in self.entries.items() if mark == IN}
        if self.mutated("remove-wins"):
            found -= {_item(tag) for tag, mark in self.entries.items() if mark == OUT}
        return ", ".join(sorted(found)) or NOTHING

    def expected_value(self, made: dict[str, list[tuple[str, str, Seen]]]) -> str:
        """The items with an add that no remove had seen."""
        known = [
            (who, i, *update)
            for who, count in self.seen.items()
            for i, update in enumerate(made[who][:count])
        ]
        removes = [(item, seen) for _, _, what, item, seen in known if what == OUT]
        found = {
            item
            for who, i, what, item, _ in known
            if what == IN and not any(item == it and i < seen.get(who, 0) for it, seen in removes)
        }
        return ", ".join(sorted(found)) or NOTHING


def larger(one: Entries, other: Entries) -> Entries:
    """The larger value of each entry: the same in any order and after any repetition."""
    merged = {key: max(value, one[key]) for key, value in other.items() if key in one}
    return one | other | merged


def added(one: Entries, other: Entries) -> Entries:
    """The sum of each entry, which is wrong: it counts updates twice."""
    return one | {key: value + one.get(key, 0) for key, value in other.items()}


def _item(tag: str) -> str:
    return tag.partition(" ")[0]
