import re
from functools import cache
from typing import Final

IRREGULAR_PLURALS: Final = {"is": "are", "has": "have", "does": "do", "goes": "go", "its": "their"}
SINGULAR_VERB: Final = re.compile(
    r"(?:^(?:\w+ly |no longer )?|(?<= and ))([a-z-]*[a-rt-z]s)\b|\bits\b"
)


def in_plural(label: str) -> str:
    """“executes a” becomes “execute a”. Empty if the label does not begin with such a verb."""
    if not SINGULAR_VERB.match(label) or label.startswith("its "):
        return ""
    return SINGULAR_VERB.sub(lambda found: _plural_ending(found[0]), label)


def _plural_ending(words: str) -> str:
    adverb, space, verb = words.rpartition(" ")
    regular = re.sub(r"(?<=\w[^aeiou])ies$", "y", verb)
    regular = re.sub(r"(?:(?<=ss|sh|ch|ho)|(?<=x))es$|s$", "", regular)
    return adverb + space + IRREGULAR_PLURALS.get(verb, regular)


@cache
def kind_of_label(t: str) -> str:
    return re.sub(
        r"#(?:(?:,| and| or|, then)? #)+", "#", re.sub(r"“.*?”|\S*\d\S*|\b[a-zA-Z]\b", "#", t)
    )


def is_office(n: str) -> bool:
    return bool(re.fullmatch(r"\w+(er|or|ary)", n))
