"""CRDTs: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation

from .constants import IN, OR_SET, OUT

if TYPE_CHECKING:
    from .rules import Entries, GCounter, ORSet, PNCounter, Replica

PAPER = "Shapiro et al. 2011"
GOSSIP = f"{PAPER}, §2: replicas send their whole states, and messages may be lost"
COUNT = f"{PAPER}, Specification 6: each replica increases its own entry; the value is the sum"
DOWN = f"{PAPER}, Specification 7: a replica counts subtractions in a second entry"
MERGE = f"{PAPER}, §2: the merge gives the same result in any order and after duplicates"
ADD = f"{PAPER}, §3.3.5: every add creates a new tag"
REMOVE = f"{PAPER}, §3.3.5: a replica removes only the tags that it has seen"


def why_gossip(me: Replica) -> Explanation:
    return Explanation(f"the other replicas may not have seen all updates of {me.title}", GOSSIP)


def why_set_gossip_timer(me: Replica) -> str:
    return f"{me.title} sends its state at regular intervals"


def why_merge(me: Replica, sender: str, old_entries: Entries) -> Explanation:
    how, rule = "compares the two values of each entry and keeps the larger value", MERGE
    if me.mutated("adds-up"):
        how, rule = "adds the two values of each entry", ""
    elif me.protocol.data == OR_SET:
        how = "keeps every tag, and a removed tag stays removed"
        if me.mutated("forgets-tombstones"):
            how = "keeps every tag, but a tag stays removed only while its tombstone exists"
        elif me.mutated("remove-wins"):
            how = "keeps every tag, and the deliberate bug lets one removed tag hide its item"
    why = f"the merge {how}; the merged state is: {entries_in_words(me.entries)}"
    if me.entries == old_entries:
        return Explanation(why, rule, f"{me.title} learns nothing new from {me.name_of(sender)}.")
    return Explanation(why, rule)


def why_increment(me: GCounter) -> Explanation:
    return Explanation(f"{me.title} has now added {me.entries[me.id]} in total", COUNT)


def why_decrement(me: PNCounter, entry: str) -> Explanation:
    return Explanation(f"{me.title} has now subtracted {me.entries[entry]} in total", DOWN)


def why_add(me: ORSet, item: str) -> Explanation:
    return Explanation(f"{me.title} gives the new {item} the tag {me.id}{me.number}", ADD)


def why_remove(me: ORSet, item: str, observed: list[str]) -> Explanation:
    why = f"{me.title} removes every tag of {item} that it has seen: {tags(observed)}"
    return Explanation(why, REMOVE)


def tags(found: list[str]) -> str:
    """The tags alone: `milk a1` has the tag a1."""
    return ", ".join(tag.partition(" ")[2] for tag in found)


def entries_in_words(entries: Entries) -> str:
    """The entries in words: “A has added 5, B has added 3”, or “milk (tag a1) is removed”."""
    return ", ".join(_entry(key, value) for key, value in sorted(entries.items())) or "empty"


def _entry(key: str, value: int | str) -> str:
    if value not in (IN, OUT):
        verb = "subtracted" if key.endswith("down") else "added"
        return f"{key.split(maxsplit=1)[0].upper()} has {verb} {value}"
    item, _, tag = key.partition(" ")
    return f"{item} (tag {tag}) is {'removed' if value == OUT else 'in the set'}"
