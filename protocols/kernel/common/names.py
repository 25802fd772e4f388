"""The names of messages (`a~b.Ack.3*2`), timers (`s1.election.2`) and random choices."""

import re
from functools import lru_cache
from typing import Final, NamedTuple

ID: Final = r"[a-z][a-z0-9_]*"
NAMES_KEPT: Final = 1_024


class Respelled(str):  # noqa: SLOT000 (a str cannot have slots of its own)
    """The name of a timer or choice in links and events, if its author has `written` another."""

    written: str


@lru_cache(NAMES_KEPT)
def link_name(written: str) -> str:
    """A name that a link can contain: `retry.long` becomes `retry_long`."""
    name = str(written)
    if re.fullmatch(ID, name):
        return name
    in_ascii = "".join(one if one.isascii() else f"u{ord(one):x}" for one in name)
    spelled = re.sub("[^a-z0-9]", "_", in_ascii.lower())
    made = Respelled(spelled if spelled[:1].isalpha() else f"n{spelled}")
    made.written = written
    return made


def written_name(name: str) -> str:
    """The reverse of `link_name`, for a name that it has returned."""
    return name.written if isinstance(name, Respelled) else name


class NameParts(NamedTuple):
    """`s1.election.2` is the second timer of the kind `election` that `s1` has set."""

    owner: str
    """the node of a timer or choice, or the channel of a message, such as `a~b`"""
    kind: str
    number: int


def numbered(base: str, k: int) -> str:
    """The name of the k-th such thing; the first has no number."""
    return base if k == 1 else f"{base}.{k}"


def name_parts(name: str) -> NameParts:
    """Takes the name of a message, timer or choice apart. A copy has the parts of its original."""
    original = name.partition("*")[0] if "~" in name else name
    owner, kind, *rest = original.split(".")
    return NameParts(owner, kind, int(rest[0]) if rest and rest[0].isdecimal() else 1)
