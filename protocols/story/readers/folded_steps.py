"""Names the decisive steps in a stretch of quiet ticks, such as “nodes commit B6, C7”."""

from __future__ import annotations

from typing import Final, NamedTuple

from protocols.story.facts.account import Step
from protocols.story.facts.guesses import in_plural

WORDS_MAX_CHARS: Final = 34
"""of a fold, after its ticks: more do not fit a phone"""
LISTED_MAX: Final = 4
"""of more values, a fold names the first and the last"""


class FoldedSteps(NamedTuple):
    """Steps of one `kind`. `who` is the title of their node, and empty if there are several.

    `labels` has the first different ones, and the latest.
    """

    kind: str
    who: str
    labels: tuple[str, ...] = ()

    def adding(self, who: str, label: str) -> FoldedSteps:
        """With one more step of this kind."""
        labels = self.labels if label in self.labels else (*self.labels[:LISTED_MAX], label)
        return FoldedSteps(self.kind, who if who == self.who else "", labels)

    @property
    def words(self) -> str:
        """Empty if no short text names them all."""
        labels = self.labels
        lists = [_merged(labels, ", ")] if len(labels) <= LISTED_MAX else []
        if len(labels) > 2 and _merged(labels, ", "):
            lists.append(_merged((labels[0], labels[-1]), ", …, "))
        texts = (text for one in lists if one for text in (self._clause(one), f"“{one}”"))
        return next((text for text in texts if 0 < len(text) <= WORDS_MAX_CHARS), "")

    def _clause(self, label: str) -> str:
        plural = in_plural(label)
        return plural and (f"{self.who} {label}" if self.who else f"nodes {plural}")


def unmarked_label(step: Step) -> str:
    """Its label, or else the status that it gains."""
    return step.label or (f"becomes {step.name}" if step.is_office else step.name)


def short_label(label: str, cell_text: str) -> str:
    """The part of a mark's label that is about its cell, with the cell's text."""
    if cell_text not in label:
        return f"{label}: {cell_text}"
    last = label.rpartition(" and ")[2]
    return last if cell_text and cell_text in last and in_plural(last) else label


def _merged(labels: tuple[str, ...], separator: str) -> str:
    """“commits a, b” for “commits a” and “commits b”; empty if they differ in several words."""
    rows = [label.split() for label in labels]
    if len({len(row) for row in rows}) > 1:
        return ""
    columns = [dict.fromkeys(column) for column in zip(*rows, strict=True)]
    is_clear = sum(len(column) > 1 for column in columns) <= 1
    return " ".join(map(separator.join, columns)) if is_clear else ""
