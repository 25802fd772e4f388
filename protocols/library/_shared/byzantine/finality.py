"""A sequence of final blocks that grows for ever: its storage, its properties and its words."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from itertools import combinations
from typing import Any, Final

from protocols.kernel import NetworkView, Node, Problem, View, Violation, WayOut, durable, ghost

from ..texts.shortened_lists import all_or_named, named_or_counted, still_missing

Columns = tuple[list[str], dict[str, int]]
"""the headings and the levels of a Tree"""
PAGE_BLOCKS: Final = 32
STALLED_TURNS: Final = 4
"""of each honest proposer without a final block, after which the situation expects none"""
RECENT_TURNS: Final = 2
"""of each proposer, after which Progress needs a newer final block in a run without an end"""
CACHED_NAMES: Final = 1024
"""blocks or cells whose results a pure function keeps"""
CACHED_VIEWS: Final = 64
"""Most steps only tell a validator what another one knows, and leave a joint view as it is."""


class Finaliser[P](Node[P]):
    """Persists the names of its final blocks. Positions count from 1.

    An event repeats each field that it changes, so older blocks move to `archive`, page by page.
    """

    final: list[str] = durable([])
    archive: list[str] = durable([])
    reverted: list[str] = ghost([])  # the first final block that it gave up, and the one instead
    turns_since_final: dict[str, list[int]] = ghost({})

    @property
    def final_count(self) -> int:
        return len(self.archive) * PAGE_BLOCKS + len(self.final)

    def final_from(self, position: int) -> list[str]:
        page, skipped = divmod(position - 1, PAGE_BLOCKS)
        if page >= len(self.archive):
            return self.final[position - 1 - len(self.archive) * PAGE_BLOCKS :]
        return [*" ".join(self.archive[page:]).split(), *self.final][skipped:]

    def finalise(self, position: int, block: str) -> None:
        """`position` is at most one after the last. Another block there is given up."""
        if held := self.final_from(position):
            if held[0] == block:
                return
            # Two final blocks conflict, which violates safety.
            self.reverted = self.reverted or [held[0], block]
            self.final, self.archive = self.final_from(1)[: position - 1], []
        self.final.append(block)
        self.turns_since_final = {}
        while len(self.final) >= 2 * PAGE_BLOCKS:
            self.archive.append(" ".join(self.final[:PAGE_BLOCKS]))
            del self.final[:PAGE_BLOCKS]

    def note_turn(self, proposer: str, epoch: int) -> None:
        """For `has_stalled`. In the node's own epoch, so that a burst of old blocks counts once."""
        turns = {*self.turns_since_final.get(proposer, ()), epoch}
        self.turns_since_final[proposer] = sorted(turns)[:STALLED_TURNS]


def has_final_block(_: object, view: View) -> bool:
    return any(one.final for one in view.honest(Finaliser))


def has_correct_validator(_: object, view: View) -> bool:
    return bool(view.correct(Finaliser))


def differences[P](one: Finaliser[P], two: Finaliser[P]) -> list[tuple[str, str]]:
    """The different blocks that the two have at the same position."""
    if one.final == two.final and one.archive == two.archive:
        return []
    pages = min(len(one.archive), len(two.archive))
    start = pages * PAGE_BLOCKS + 1 if one.archive[:pages] == two.archive[:pages] else 1
    pairs = zip(one.final_from(start), two.final_from(start), strict=False)
    return [(a, b) for a, b in pairs if a != b]


def conflict(view: View, noun: str = "block", verb: str = "finalised") -> Violation | None:
    """Unless the honest nodes' sequences only grow, and each is a prefix of the longest.

    The violation marks the cells whose keys are the two names.
    """
    honest = view.honest(Finaliser)
    found = [(one, one.reverted[0], one, one.reverted[1]) for one in honest if one.reverted]
    for one, two in combinations(honest, 2):
        found += [(one, a, two, b) for a, b in differences(one, two)]
    if not found:
        return None
    one, a, two, b = found[0]
    other = "and later" if one is two else f"but {two.title} has {verb}"
    said = f"{one.title} has {verb} {noun} {a}, {other} the conflicting {noun} {b}."
    # A joint view knows only the step of the first node that has finalised a block.
    cells, steps = {a: verb, b: verb}, {}
    for node, block in ((one, a), (two, b)):
        if node.final[-1:] == [block] or node.reverted[1:] == [block]:
            cells[block], steps[block] = f"{node.title} {verb} {block}", f"{node.id}.final"
    return Violation(said, f"{one.id}.final", f"{two.id}.final", cells=cells, steps=steps)


def nothing_final(view: View, noun: str = "block", verb: str = "finalised") -> Violation | None:
    waiting = [one for one in view.correct(Finaliser) if not one.final]
    return still_missing(waiting, f"{verb} any {noun}")


def newest_final(
    view: View, noun: str = "block", verb: str = "finalised", named: Callable[[str], str] = str
) -> str:
    """“All 4 validators have finalised block 5a.”"""
    honest = [one for one in view.honest(Finaliser) if one.final]
    if not honest:
        return f"No {noun} has been {verb}."
    block = max(honest, key=lambda one: one.final_count).final[-1]
    done = [one for one in honest if one.final[-1] == block]
    return f"{all_or_named(done, len(view.nodes), 'validator')} {verb} {noun} {named(block)}."


def _running(view: NetworkView) -> list[Finaliser[Any]]:
    return [one for one in view.up(Finaliser) if one.id not in view.paused]


def cut_off(view: NetworkView) -> Problem | None:
    """The problem if a partition keeps a validator that is behind from asking for blocks."""
    if not (view.partitioned and (running := _running(view))):
        return None
    most = max(one.final_count for one in running)
    informed = [one.id for one in running if one.final_count == most]
    for known in informed:  # grows, because validators pass on what they learn
        informed += [
            one for one in view.nodes if one not in informed and view.connected(known, one)
        ]
    behind = [
        one
        for one in running
        # Behind a one-way partition, it may be about to receive the last votes.
        if one.id not in informed
        and (most - one.final_count > len(running) or not view.reaches(informed[0], one))
    ]
    if all(most - validator.final_count <= 1 for validator in behind):  # may follow in this tick
        return None
    if 3 * len(behind) > 2 * len(view.nodes):  # so many can finalise by themselves
        return None
    said = f"The other validators go on, but {named_or_counted(behind)} cannot catch up."
    return Problem("Waiting", said, view.repair(heal=True), f"behind {behind[0].id}")


def until_repaired(
    view: NetworkView, said: str, so_far: str, otherwise: WayOut | None = None
) -> str | Problem:
    """Nothing has become final for long. If that may be bad luck, `so_far` predicts nothing.

    `otherwise` is the way out if no fault can be repaired.
    """
    if view.is_random:
        return so_far
    repair = view.repair(view.nodes, heal=True)
    return Problem(
        "Waiting" if repair or view.paused else "Stuck", said, repair or otherwise, "stalled"
    )


def cut_in_halves(view: NetworkView) -> list[str]:
    ids, half = list(view.nodes), len(view.nodes) // 2
    return [f"cut:{','.join(ids[:half])}/{','.join(ids[half:])}"]


def has_stalled(view: NetworkView) -> bool:
    """Whether nothing has become final, although connected honest validators keep proposing."""
    running = _running(view)
    return bool(running) and all(
        len(one.turns_since_final.get(proposer.id, ())) >= STALLED_TURNS
        or not view.reaches(proposer, one)
        for one in running
        for proposer in running
    )


def epoch_columns(epochs: Mapping[str, int]) -> Columns:
    """Gives each epoch a column, also one without a cell. `epochs` are those of a tree's cells.

    Adjacent epochs without a cell share a column, or a long outage would fill the view.
    """
    headings: list[str] = []
    columns: dict[int, int] = {}
    used = sorted(set(epochs.values()))
    for previous, epoch in zip([*used[:1], *used], used, strict=False):
        first, last = previous + 1, epoch - 1
        if first <= last:
            headings.append(str(first) if first == last else f"{first}–{last}")
        columns[epoch] = len(headings)
        headings.append(str(epoch))
    return headings, {key: columns[epoch] for key, epoch in epochs.items()}
