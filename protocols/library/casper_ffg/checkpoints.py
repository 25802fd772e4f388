"""Casper FFG: the names of checkpoints, and their tree.

Block a3 is from epoch 3; a second block of that epoch is b3. A checkpoint is a block together with
an epoch, its height: a3 in the block's own epoch, and a3.5 if a3 is still the head in epoch 5.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache

from .._shared.byzantine.finality import CACHED_NAMES

Parents = Mapping[str, str]
"""the parent of each known block"""
Pair = tuple[str, str]
"""the source and the target of a vote"""

GENESIS = "g0"
EPOCHS_MAX = 10


@lru_cache(CACHED_NAMES)
def height(checkpoint: str) -> int:
    return int(checkpoint[1:].rpartition(".")[2])


@lru_cache(CACHED_NAMES)
def by_height(checkpoint: str) -> tuple[int, str]:
    return height(checkpoint), checkpoint


def block_of(checkpoint: str) -> str:
    return checkpoint.partition(".")[0]


def named(checkpoint: str) -> str:
    """For readers, who would take “a3.5” for a decimal: “a3 (epoch 5)”."""
    block, _, epoch = checkpoint.partition(".")
    return f"{block} (epoch {epoch})" if epoch else block


def short_name(checkpoint: str) -> str:
    """For pictures. With the name of its block, a link into an empty epoch looks like a loop."""
    return checkpoint if checkpoint == block_of(checkpoint) else f"empty {height(checkpoint)}"


def link(source: str, target: str) -> str:
    return f"{named(source)}→{named(target)}"


def checkpoint_of(block: str, epoch: int) -> str:
    return block if height(block) == epoch else f"{block}.{epoch}"


def ancestor(parents: Parents, checkpoint: str, epoch: int) -> str | None:
    """The checkpoint of that epoch on the way back to genesis; None if a block is unknown."""
    block: str | None = block_of(checkpoint)
    while block and height(block) > epoch:
        block = parents.get(block)
    return checkpoint_of(block, epoch) if block else None


def leads_to(parents: Parents, source: str, target: str) -> bool:
    """Whether the source is known to be an ancestor of the target."""
    return height(source) < height(target) and ancestor(parents, target, height(source)) == source


def are_conflicting(parents: Parents, one: str, other: str) -> bool:
    """Whether the two checkpoints are known to be on different branches."""
    lower, higher = sorted((one, other), key=height)
    return ancestor(parents, higher, height(lower)) not in (None, lower)


def longest_chain(parents: Parents, root: str, last_epoch: int) -> str:
    """The last block of the longest chain through the checkpoint `root`; of several, the newest."""
    lengths, first_epoch = {block_of(root): 0}, height(root) + 1
    for epoch, block in sorted(map(by_height, parents)):
        if first_epoch <= epoch <= last_epoch and parents[block] in lengths:
            lengths[block] = lengths[parents[block]] + 1
    return max(lengths, key=lambda block: (lengths[block], height(block)))


BLOCKS = (GENESIS, *(f"{letter}{epoch}" for epoch in range(1, EPOCHS_MAX + 1) for letter in "ab"))
CHECKPOINTS = tuple(
    checkpoint_of(block, epoch)
    for epoch in range(EPOCHS_MAX + 1)
    for block in sorted(BLOCKS, key=height, reverse=True)
    if height(block) <= epoch
)
