"""A sender's names of processes and labels in a link's fragment: `name=b:TEXT&label=b2c:TEXT`.

static/js/own-diagram/names.js has the same rules. The texts are a stranger's, like notes: escape
them for every format, and keep them out of scenarios and of whatever a server stores.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final

from protocols.exams.diagram.settings import PROCESS_IDS
from protocols.exams.diagram.shapes import Figure
from protocols.kernel.scenario.link_notes import encoded_text, fragment_parts, read_text

NAME_MAX_CHARS: Final = 24
LABEL_MAX_CHARS: Final = 40
LABELS_MAX: Final = 60

_PROCESS: Final = f"[{PROCESS_IDS}]"
_FIELDS: Final = {
    "name": re.compile(f"({_PROCESS})(?::|%3[Aa])(.*)", re.DOTALL),
    "label": re.compile(f"({_PROCESS}[1-9][0-9]{{0,2}}{_PROCESS}?)(?::|%3[Aa])(.*)", re.DOTALL),
}
_WITHOUT_KEY: Final = {
    "name": "A name belongs to no process.",
    "label": "A label belongs to no event or message.",
}
_RIGHT_TO_LEFT: Final = re.compile(
    "[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\U00010800-\U00010fff\U0001e800-\U0001efff]"
)
"""the blocks of Unicode for scripts that run from right to left"""
_SLOT: Final = re.compile(r"\{(\w+)\}")


@dataclass(frozen=True)
class Names:
    """Plain texts by key: `b` is a process, `b2` its second event, `b2c` that event's message to C.

    `problems` says what was left out of a link.
    """

    texts: Mapping[str, str] = field(default_factory=dict, hash=False)
    problems: tuple[str, ...] = ()

    @property
    def fields(self) -> str:
        """For a fragment, without `#`; empty if there are none."""
        return "&".join(
            f"{'name' if len(key) == 1 else 'label'}={key}:{encoded_text(text)}"
            for key, text in self.texts.items()
        )


def read_names(link: str) -> Names:
    """Of a link or a `#fragment`. Of two texts with one key, the first counts."""
    texts: dict[str, str] = {}
    problems, labels = [], 0
    for kind, equals, value in (part.partition("=") for part in fragment_parts(link)):
        if kind not in _FIELDS or not equals:
            continue
        if not (found := _FIELDS[kind].fullmatch(value)):
            problems.append(_WITHOUT_KEY[kind])
            continue
        key, is_label = found[1], kind == "label"
        subject = f"The label {key}" if is_label else f"The name of {key.upper()}"
        text, problem = read_text(
            found[2], subject, LABEL_MAX_CHARS if is_label else NAME_MAX_CHARS
        )
        if not text or key in texts:
            problems.append(problem)
        elif is_label and labels == LABELS_MAX:
            problems.append(f"The link has more than {LABELS_MAX} labels.")
        else:
            texts[key] = text
            labels += is_label
    return Names(texts, tuple(dict.fromkeys(filter(None, problems))))


def slot(key: str) -> str:
    """Stands in a figure's sentence for a process's name, or for a message's label and a space."""
    return f"{{{key}}}"


def isolated(text: str) -> str:
    """A name for a sentence or a list, where it must not change places with what is beside it."""
    if not _RIGHT_TO_LEFT.search(text):
        return text
    return f"\N{FIRST STRONG ISOLATE}{text}\N{POP DIRECTIONAL ISOLATE}"


def named(figure: Figure, names: Names) -> Figure:
    """The figure as people read it: with these names and labels, and without slots."""
    texts = names.texts

    def word(found: re.Match[str]) -> str:
        key = found[1]
        if len(key) == 1:
            return isolated(texts.get(key, key.upper()))
        return f"“{isolated(texts[key])}” " if key in texts else ""

    def filled(sentence: str, label: str = "") -> str:
        return _SLOT.sub(word, sentence) + (label and f": “{isolated(label)}”")

    return {
        **figure,
        "processes": [
            texts.get(one, one.upper()) for one in PROCESS_IDS[: len(figure["processes"])]
        ],
        "events": [
            {**one, "text": text, "sentence": filled(one["sentence"], text)}
            for one in figure["events"]
            for text in [texts.get(one["key"], "")]
        ],
        "messages": [{**one, "text": texts.get(one["key"], "")} for one in figure["messages"]],
        "answers": [
            {**one, "reasons": list(map(filled, one["reasons"]))} for one in figure["answers"]
        ],
    }
