"""Words a step of the usual run for a class that has not seen that run.

A label such as “accepts result 2” has values that may mean nothing yet, or something else. These
are guesses from the author's English, as in story/facts/guesses.py.
"""

from __future__ import annotations

import re
from typing import Final

from protocols.kernel.common.values import text
from protocols.story.facts.guesses import VALUE, in_plural, kind_of_label
from protocols.teaching.classroom.outlook import Outlook, Step

PREPOSITIONS: Final = "as|at|by|for|from|in|instead|of|on|to|with"
NOUN: Final = rf"(?!(?:{PREPOSITIONS}|and|again|is)\b)[A-Za-z]{{2,}}\b"
MENTION: Final = re.compile(
    rf"(?:(?<= )(?P<noun>{NOUN}) )?(?<!\S)(?!a {NOUN})(?P<value>{VALUE.pattern})(?P<unit> {NOUN})?"
)
"""a value with the words that say what it is: “result 2”, “90 coins”"""
POSITION: Final = re.compile(r" (?:as|at|in|of) (?P<mention>[a-z]+ \d+)\b")
"""a detail that the label can do without: “at index 2”"""
QUORUM: Final = re.compile(r" (?:by \d+ of \d+|with all \d+ [a-z]+)\b")
SOME_THING: Final = re.compile(rf"\ban? ({NOUN})")
COUNTERS: Final = "0123456789."
"""before a request's value, as the term in “1a”"""


def known_label(ahead: Outlook, goal: Step) -> str:
    """The label without the values that the class has not seen. Empty if it needs one of them."""
    label = goal.label.partition(": ")[0]  # the rest says how, which hints at the answer
    label = QUORUM.sub("", label)
    label = POSITION.sub(lambda one: one[0] if _is_known(ahead, one["mention"]) else "", label)
    reworded = ((one, _reworded(ahead, goal, one)) for one in MENTION.finditer(label))
    match [(one, words) for one, words in reworded if words != one[0]]:
        case []:
            return label
        case [(one, words)] if words and in_plural(label[: one.start()]) and ", " not in label:
            return label[: one.start()] + words + label[one.end() :]
        case _:
            return ""


def _is_known(ahead: Outlook, words: str) -> bool:
    """A number says little by itself. One that a lie has shown would be taken for that lie."""
    pattern = re.compile(rf"(?<!\w){re.escape(words)}(?!\w)", re.IGNORECASE if " " in words else 0)
    true, false = ahead.seen_words
    return bool(pattern.search(true)) and not (" " in words and pattern.search(false))


def _reworded(ahead: Outlook, goal: Step, mention: re.Match[str]) -> str:
    noun, value, unit = mention["noun"], mention["value"].strip("“”"), mention["unit"] or ""
    # In “merges and shows 71”, the word before the value is no noun.
    verb, noun = (f"{noun} ", None) if noun and in_plural(noun) else ("", noun)
    if not value.isdigit():
        name = _name(ahead, goal, noun, value)
        return mention[0] if name is None else name and f"{verb}{name}{unit}"
    if _is_known(ahead, f"{noun} {value}" if noun else value):
        return mention[0]
    if not noun:
        return f"{verb}the correct {f'number of{unit}' if unit else 'value'}"
    if ahead.requests and noun == _thing(ahead):
        return f"{_of_request(ahead, noun)}{unit}" if _is_only_one(ahead, goal) else ""
    if goal.value and value not in goal.value:  # its cell names the request that it is about
        subject = _name(ahead, goal, None, goal.value)
        subject = f"{_thing(ahead)} {goal.value}".strip() if subject is None else subject
        return subject and f"the correct {noun}{unit} for {subject}"
    return f"the correct {noun}{unit}" if _is_only_one(ahead, goal) else ""


def _name(ahead: Outlook, goal: Step, noun: str | None, value: str) -> str | None:
    """Other words for a value that is no number. None if it needs none, and empty if none fit."""
    bare = value.lstrip(COUNTERS)
    keys = {
        request: key
        for request in ahead.requests
        for key, given in ahead.arguments(request).items()
        if text(given) == bare
    }
    latest = ahead.requests[-1] if ahead.requests else None
    if latest in keys and len(keys) > 1 and in_plural(goal.label):  # an earlier one had it too
        return _of_request(ahead, noun or keys[latest])
    if _is_known(ahead, value):
        return None
    if keys:
        return f"{noun or [*keys.values()][-1]} {bare}"
    if not _is_only_one(ahead, goal):
        return ""
    thing = latest and (noun or _thing(ahead))
    return _of_request(ahead, thing) if thing else f"the correct {noun or 'value'}"


def _is_only_one(ahead: Outlook, goal: Step) -> bool:
    """Whether its node usually takes no such step with other values, so that it needs none."""
    kind = kind_of_label(goal.label)
    own = (one.label for one in ahead.expected if one.node == goal.node)
    return all(one == goal.label or kind_of_label(one) != kind for one in own)


def _thing(ahead: Outlook) -> str:
    """What a request is about: “operation” in “Request an operation”. Empty if nothing says it."""
    if ahead.requests:
        words = ahead.requests[-1].label
    else:
        words = (ahead.latest("button", ahead.count)[1] or {}).get("label", "")
    found = SOME_THING.search(words)
    return found[1] if found else ""


def _of_request(ahead: Outlook, noun: str) -> str:
    """For the thing of the latest request, which may be still to come."""
    return f"the new {noun}" if ahead.requests[-1].seq >= ahead.count else f"the latest {noun}"
