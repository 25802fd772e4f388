"""Guesses from the English of a protocol's author. Where one is unsure, the author's words stay."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Final

from protocols.kernel.authoring.node_status import Lasting, Status

VALUE: Final = re.compile(r"“.*?”|\S*\d\S*|\b[a-zA-Z]\b")
VALUE_LIST: Final = re.compile(r"#(?:(?:,| and| or|,? then)? #)+")
NUMBER: Final = r"\w*\d\w*(?:\.\d+)?\*?"
NUMBERED: Final = re.compile(rf"(?:{NUMBER}(?:, )?)+")
DIGITS: Final = re.compile(r"\d+")
IRREGULAR: Final = {"is": "are", "was": "were", "has": "have"}
VERB: Final = re.compile(r"((?:\w+ly |no longer )?)([a-z-]*[a-rt-z]s)(?![\w'-])(.*)", re.DOTALL)
NO_VERB: Final = re.compile(
    r"(?:its|yes|always|perhaps|sometimes|news|\w+wards(?<!forwards)(?<!rewards)|\w+[iu]s|\w*as"
    r"|sites|backups|channels|others"
    r"|nodes|peers|servers|clients|followers|entries|values|keys|terms)\b(?<![hw]as)"
    r"|(?!(?:is|[hw]as|gets|stays|becomes) )\S+ "
    r"(?:=|(?:are|were|have|is|differ|agree|match|arrive|expire)\b"
    r"|(?:\w\w+[^e]ed|missing|pending|lost|sent)$)"
)
"""the start of a clause whose first word ends like a verb: “replicas agree”, “votes are split”"""
ENDINGS: Final = (
    (r"(.*cache|(?:un)?[dlt]ie)s", r"\1"),
    (r"(.*[^aeiou])ies", r"\1y"),
    (r"(.*(?:ss|sh|ch|x|echo|do|go|veto|zero))es", r"\1"),
    (r".*(?:o|zz|[bct]us|ias)es", ""),  # “focuses” loses two letters, and “excuses” one
    (r"(.*)s", r"\1"),
)


@lru_cache(4_096)
def in_plural(label: str) -> str:
    """“executes a” becomes “execute a”. Empty if the label does not seem to begin with a verb."""
    clauses = label.split(" and ")
    for at, clause in enumerate(clauses):
        found = VERB.fullmatch(clause)
        if found and not NO_VERB.match(found[2] + found[3]):
            if not (verb := _plural_verb(found[2])):
                return ""
            clauses[at] = found[1] + verb + found[3]
        elif at == 0:
            return ""
    return re.sub(r"\bits\b", "their", " and ".join(clauses))


def _plural_verb(verb: str) -> str:
    forms = (found.expand(new) for old, new in ENDINGS if (found := re.fullmatch(old, verb)))
    return IRREGULAR.get(verb) or next(forms)


def messages_in_plural(label: str) -> str:
    """“pings” for the arrow “Ping”. Empty if adding an s may be wrong."""
    if "heartbeat" in label.lower():
        return "heartbeats"
    is_regular = re.fullmatch(r"[A-Za-z ]*[a-rt-w](?<![cs]h)(?<!ed)(?<![Ee]cho)", label)
    return f"{label.lower()}s" if is_regular else ""


@lru_cache(4_096)
def kind_of_label(text: str) -> str:
    """The text without its values: “commits #” for “commits 1a” and for “commits 1a and 2b”."""
    return VALUE_LIST.sub("#", VALUE.sub("#", text))


def is_office(status: Status) -> bool:
    """As declared; else whether it is a held noun, such as “leader”, or any “token holder”."""
    if status.office is not None:
        return status.office
    name = status.name.lower()
    is_noun = re.fullmatch(r"[a-z]+(?<!ed)(?<!ing)(?<!inside)", name)
    return bool(is_noun and status.lasts == Lasting.HOLDING) or name.endswith(" holder")


def is_plural_title(title: str) -> bool:
    """“Order services”, but not “Paxos” or “Flooding consensus”."""
    return bool(re.search(r"[^osu]s$", title))


def names_and_numbers(titles: Iterable[str]) -> re.Pattern[str]:
    """For `shape_of`: the titles of nodes, single capitals and numbers."""
    return re.compile(rf"(?:(?<!\w)(?:{_any_of(titles)}|[A-Z]|{NUMBER})(?!\w)(?:, )?)+")


@lru_cache(4_096)
def shape_of(variable: re.Pattern[str], text: str) -> str:
    """Equal for texts that differ only in what the pattern matches."""
    return variable.sub("#", text)


def nodes_in(titles: Mapping[str, str], sentence: str) -> tuple[str, ...]:
    """The nodes whose titles a sentence contains, in the order of `titles`."""
    found = set(re.findall(rf"(?<!\w)(?:{_any_of(titles.values())})(?!\w)", sentence))
    return tuple(node for node, title in titles.items() if title in found)


def name_in_labels(title: str) -> str:
    """Gives “B” for “Member B”, which labels may shorten so. Other titles stay whole."""
    return re.sub(r".* (?=[A-Z]$)", "", title)


def _any_of(titles: Iterable[str]) -> str:
    return "|".join(map(re.escape, sorted(titles, key=len, reverse=True)))
