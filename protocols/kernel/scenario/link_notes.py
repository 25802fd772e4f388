"""The sender's title and notes in a link's fragment: `title=TEXT&note=KEY:TEXT&note=…`.

Fields such as `note.start=3` declare the picture of the note before them.
static/js/text/link-notes.js has the same rules. The texts are a stranger's: escape them for every
format, and never send them from a server.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from itertools import chain, count
from typing import Any, Final, NamedTuple, get_args
from urllib.parse import quote, unquote

from protocols.kernel.authoring.preset import Picture
from protocols.kernel.scenario.link_text import ENCODINGS_MAX

TITLE_MAX_CHARS: Final = 80
NOTE_MAX_CHARS: Final = 600
NOTES_MAX: Final = 20
DECLARED_MAX_CHARS: Final = 600
"""of one field that declares a part of a picture"""
CELLS_MAX: Final = 40
"""patterns of one note"""
WORDS_BEGIN: Final = "note.all=begin"
WORDS_END: Final = "note.all=end"
"""The page encloses the words of a long link in these, so that its reader notices a cut."""
CUT_OFF: Final = "The link is cut off. Ask for the whole link."

FRAGMENT_START: Final = re.compile(
    r"(?<!&)#|%(?:25)*23(?=(?:goal|with|locked|src|sees|vs|title|note|name|label|e|b)\b)"
)
AMPERSAND: Final = re.compile(r"&(?:amp;|amp%3B|#0*38;|#x26;)*", re.IGNORECASE)
_TEXT_NAME: Final = r"(?:title|note(?:\.[a-z]+)?|name|label)"
_TEXT_FIELD: Final = re.compile(f"{_TEXT_NAME}=")
_ENCODED_TEXT_FIELD: Final = re.compile(f"(?:^|%(?:25)*26){_TEXT_NAME}(?:=|%(?:25)*3[Dd])")
_TICK_KEY: Final = re.compile("[0-9]+(?:s[0-9]+)?")
_NOTE: Final = re.compile(r"([0-9]{1,9}(?:[a-z][a-z0-9]{0,7})?)(?:(?::|%3[Aa])(.*))?", re.DOTALL)
_UNSAFE: Final = re.compile(
    r"[\u061c\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ufeff\ufffe\uffff\ud800-\udfff]"
)
"""invisible, reverses the text around it, or is not allowed in XML; joiners stay"""
_ENCODED_AGAIN: Final = re.compile(
    r"(?=.*%25[0-9A-F]{2})(?:(?:[^%]|%25[0-9A-F]{2})+|(?:[^%+]|%25[0-9A-F]{2}|%2B)+)",
    re.IGNORECASE | re.DOTALL,
)
"""a text whose `%`, and perhaps every `+`, a program has encoded again; Parley writes none"""
_MARKUP: Final = re.compile(r"[_~]|[.-](?=[.-]|$)|(?<=%25)[0-9A-Fa-f](?=[0-9A-Fa-f])")


class Declared(NamedTuple):
    """What a note says of its picture, as a Caption does.

    A last note may show the `whole` story. `fields` spells out the drawn messages.
    """

    start: int | None = None
    messages: str = ""
    cells: tuple[str, ...] = ()
    view: str = ""
    end: str = ""
    picture: Picture = "diagram"
    whole: bool = False
    fields: bool = False


NOTHING_DECLARED: Final = Declared()


@dataclass(frozen=True)
class Notes:
    """Plain text. Only a note may have line breaks.

    `notes` are by the key of their moment. A key of only digits is a tick, and a key such as `4s2`
    is a further note at that tick; only their texts may be empty. `problems` says what was left out
    of a link. `pictures` has what the notes declare, by the same keys.
    """

    title: str = ""
    notes: Mapping[str, str] = field(default_factory=dict, hash=False)
    problems: tuple[str, ...] = ()
    pictures: Mapping[str, Declared] = field(default_factory=dict, hash=False)

    @property
    def declared(self) -> dict[str, Declared]:
        """For each note, also if it declares nothing."""
        return {key: self.pictures.get(key, NOTHING_DECLARED) for key in self.notes}

    @property
    def fields(self) -> str:
        """For a fragment, without `#`; empty if there are none."""
        written = [f"title={encoded_text(self.title)}"] if self.title else []
        for key, declared in self.declared.items():
            written.append(f"note={key}:{encoded_text(self.notes[key])}".rstrip(":"))
            written += _declaring_fields(declared)
        return "&".join(written)


def declared_of(values: Mapping[str, Any]) -> Declared:
    """Takes what JSON has of a Declared."""
    given = {name: values[name] for name in Declared._fields if name in values}
    given["cells"] = tuple(given.get("cells", ()))
    return Declared(**given)


def _declaring_fields(declared: Declared) -> Iterator[str]:
    for name, value, usual in zip(Declared._fields, declared, NOTHING_DECLARED, strict=True):
        if value != usual:
            for one in value if isinstance(value, tuple) else [value]:
                yield f"note.{name}={'1' if one is True else encoded_text(str(one))}"


def read_notes(link: str) -> Notes:
    """Of a link or a `#fragment`. Of two titles, or two notes on one fault, the first counts."""
    parts = [one for one in fragment_parts(link) if one]
    is_cut = WORDS_BEGIN in parts and WORDS_END not in parts
    whole = parts[:-1] if is_cut else parts
    fields = [one.split("=", 1) for one in whole if is_text_field(one) and one != WORDS_END]
    titles = (value for name, value in fields if name == "title")
    title, problem = read_text(next(titles, ""), "The title", TITLE_MAX_CHARS)
    problems = [CUT_OFF if is_cut else "", problem]
    notes: dict[str, str] = {}
    pictures: dict[str, Declared] = {}
    key = ""  # of the note that the next fields describe
    for name, value in fields:
        if name == "note":
            key, text, problem = _read_note(value, notes)
            notes |= {key: text} if key else {}
        elif name.startswith("note.") and key:
            before = pictures.get(key, NOTHING_DECLARED)
            declared, problem = _with_field(before, name[5:], value, tick_of_key(key))
            pictures |= {key: declared} if declared != NOTHING_DECLARED else {}
        problems.append(problem)
    return Notes(title, notes, tuple(dict.fromkeys(filter(None, problems))), pictures)


def _read_note(value: str, known: Mapping[str, str]) -> tuple[str, str, str]:
    """Gives the key, which is empty if the note is left out, the text and the problem."""
    if not (found := _NOTE.fullmatch(value)):
        return "", "", "A note names no moment."
    key, tick = found[1], tick_of_key(found[1])
    text, problem = _read_lines(found[2] or "", f"The note at tick {tick}", NOTE_MAX_CHARS)
    is_tick = is_tick_key(key)
    is_repeated = key in known and (not is_tick or known[key] == text)
    if problem or is_repeated or not (text or is_tick):
        return "", "", problem
    if len(known) >= NOTES_MAX:
        return "", "", f"The link has more than {NOTES_MAX} notes."
    further = (f"{tick}s{number}" for number in count(2))
    return next(one for one in chain([key], further) if one not in known), text, ""


def _with_field(declared: Declared, name: str, value: str, tick: int) -> tuple[Declared, str]:
    """Gives the changed declaration, or else a sentence that says what is wrong."""
    text, problem = read_text(value, f"A part of the picture at tick {tick}", DECLARED_MAX_CHARS)
    if name == "cells" and len(declared.cells) >= CELLS_MAX:
        problem = f"The picture at tick {tick} has more than {CELLS_MAX} patterns of cells."
    changed: Any = None
    if name == "start" and re.fullmatch("[0-9]{1,9}", text):
        changed = int(text)
    elif name == "cells":
        changed = (*declared.cells, text)
    elif name in ("whole", "fields") and text == "1":
        changed = True
    elif name in ("messages", "view", "end") or (name == "picture" and text in get_args(Picture)):
        changed = text
    if problem or not text or changed is None:
        return declared, problem or f"The picture at tick {tick} has a part that cannot be read."
    return declared._replace(**{name: changed}), ""


def is_tick_key(key: str) -> bool:
    """Whether a note's key names a tick, and not a fault or another moment."""
    return bool(_TICK_KEY.fullmatch(key))


def tick_of_key(key: str) -> int:
    """A moment's key begins with its tick."""
    return int(re.split("[a-z]", key)[0])


def is_text_field(part: str) -> bool:
    """Whether one of `fragment_parts` has words of the sender."""
    return bool(_TEXT_FIELD.match(part))


def fragment_parts(link: str) -> list[str]:
    """What stands between the fragment's `&`. The title and each note are parts of their own."""
    start = FRAGMENT_START.search(link)
    text = re.split(r"\n\r?\n", link[start.end() :])[0] if start else ""
    *parts, last = _parts(re.sub(r"[\r\n][\s>]*", "", text), ENCODINGS_MAX)
    return [*parts, re.sub(r"(?<![\W_])[\W_]+$", "", last) if is_text_field(last) else last]


def _parts(text: str, decodings: int) -> Iterator[str]:
    for part in AMPERSAND.split(text):
        hidden = decodings and not part.startswith("vs=") and _ENCODED_TEXT_FIELD.search(part)
        if is_text_field(part):
            yield re.split(r"[?#]\w+=", part)[0]
        elif hidden:
            yield from _parts(unquote(part), decodings - 1)
        else:
            yield part


def encoded_text(text: str) -> str:
    """As in a form, and also without what chat programs take for markup or for a link's end."""
    escaped = _MARKUP.sub(lambda sign: f"%{ord(sign[0]):X}", quote(text, safe=""))
    return escaped.replace("%20", "+")


def read_text(value: str, subject: str, max_chars: int) -> tuple[str, str]:
    """The text on one line, or else the reason why it is left out."""
    text, problem = _read_lines(value, subject, max_chars)
    return " ".join(text.split()), problem


def _read_lines(value: str, subject: str, max_chars: int) -> tuple[str, str]:
    for _ in range(ENCODINGS_MAX - 1):
        if _ENCODED_AGAIN.fullmatch(value):
            value = re.sub("%25|%2[Bb]", lambda escape: unquote(escape[0]), value)
    try:
        decoded = unquote(value.replace("+", " "), errors="strict")
    except UnicodeDecodeError:
        decoded = None
    if decoded is None or re.search("%(?![0-9A-Fa-f]{2})", value):
        return "", f"{subject} is damaged."
    lines = re.split(r"\r\n?|\n", _UNSAFE.sub("", decoded))
    plain = (re.sub(r"[\s\x00-\x1f\x7f-\x9f]+", " ", line).strip() for line in lines)
    text = re.sub("\n{3,}", "\n\n", "\n".join(plain)).strip()
    if len(text) > max_chars:
        return "", f"{subject} has {len(text)} characters; the limit is {max_chars}."
    return text, ""
