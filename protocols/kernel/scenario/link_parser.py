"""Reads a link: the text of a scenario, as people write it and as other programs leave it.

`parse_scenario` refuses what it cannot read; `salvage` finds the nearest valid scenario.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from typing import Any, Final
from urllib.parse import unquote, unquote_plus

from protocols.kernel.authoring.parameter import probability, whole_number
from protocols.kernel.authoring.protocol import Network, Protocol
from protocols.kernel.authoring.state_warning import state_warning
from protocols.kernel.common.author_lines import file_of, mistake_in
from protocols.kernel.common.errors import (
    BadParameter,
    LimitReached,
    Malformed,
    Refused,
)
from protocols.kernel.common.limits import nodes_max, text_max_chars, ticks_max
from protocols.kernel.scenario.intervention_grammar import parse_intervention
from protocols.kernel.scenario.link_text import ENCODED_MAX_CHARS, split_link, without_long_fragment
from protocols.kernel.scenario.scenario import LIVE_UNTIL, Scenario
from protocols.kernel.scenario.validation import legal

SEED_MAX: Final = (1 << 63) - 1
NET_MAX: Final = 1_000
KEYS: Final = ("seed", "net", "loss", "fifo", "until", "do", "live")
RETIRED_KEYS: Final = {"crdt": ("distinct",), "hotstuff": ("backoff",), "tendermint": ("distinct",)}
"""Former parameters, by slug. Stored links have them, so they are accepted and have no effect."""
Find = Callable[[str], type[Protocol]]


def parse_scenario(text: str, find: Find) -> Scenario:
    """Parses `slug/?query`, a path or a whole URL; `find` returns the protocol of a slug.

    Raises a Refused that names the key, its value and what is allowed.
    """
    if too_long := _too_long(text):
        raise too_long
    protocol, parts = protocol_and_pieces(text, find)
    return _build(protocol, [_pair(part) for part in parts])


def parse_changed(text: str, find: Find, before: Scenario | None) -> Scenario:
    """As `parse_scenario`, without reading again the interventions that `before` has too."""
    if before and before.do and len(text) <= text_max_chars:
        known, pieces = {f"do={one!s}": one for one in before.do}, text.split("&")
        with suppress(Refused):
            rest = parse_scenario("&".join(one for one in pieces if one not in known), find)
            found = rest._with([*rest.do, *(known[one] for one in pieces if one in known)])
            is_alike = type(rest.protocol) is type(before.protocol) and rest.values == before.values
            # Only among canonical pieces does none change the meaning of the next.
            if is_alike and set(found.text.split("&")) == set(pieces):
                return found
    return parse_scenario(text, find)


def protocol_and_pieces(text: str, find: Find) -> tuple[type[Protocol], list[str]]:
    """The protocol that a link names, and the `key=value` pieces that are meant for it."""
    protocol = find(split_link(text)[0])
    return protocol, split_link(text, [one.name for one in protocol.parameters])[1]


def salvage(text: str, find: Find) -> tuple[Scenario, list[Refused]]:
    """The valid scenario that is nearest to the text, and what was wrong with the text, part by
    part.

    Raises Malformed only where the text names no protocol.
    """
    problems: list[Refused] = []
    too_long = _too_long(text)
    protocol, parts = protocol_and_pieces(text[:text_max_chars] if too_long else text, find)
    if too_long:
        problems.append(too_long)
        parts = parts[:-1]  # cut in two
    pairs: list[tuple[str, str]] = []
    for part in parts:
        try:
            pairs.append(_pair(part))
        except Refused as problem:
            problems.append(problem)
    settled = _settled(protocol, [pair for pair in pairs if pair[0] != "do"], problems)
    scenario = _build(protocol, settled)
    for value in (value for key, value in pairs if key == "do"):
        try:
            scenario = scenario.add(value)
        except Refused as problem:
            problems.append(problem)
    return scenario, problems


def _settled(
    protocol: type[Protocol], pairs: list[tuple[str, str]], problems: list[Refused]
) -> list[tuple[str, str]]:
    """As many of the pairs as fit together; a pair may become valid once another is kept."""
    kept: list[tuple[str, str]] = []
    going = True
    while going:
        refused: list[tuple[tuple[str, str], Refused]] = []
        for pair in pairs:
            try:
                _build(protocol, [*kept, pair])
                kept.append(pair)
            except Refused as problem:
                refused.append((pair, problem))
        going = 0 < len(refused) < len(pairs)
        pairs = [pair for pair, _ in refused]
    problems.extend(problem for _, problem in refused)
    return kept


def _too_long(link: str) -> LimitReached | None:
    """The limit is for the scenario, from its slug to the fragment. An escape counts as one
    character, so that the longest scenario can still be shared.
    """
    text = without_long_fragment(link)
    length = len(text)
    if text_max_chars < length <= ENCODED_MAX_CHARS:
        place, mark, query = unquote(text).partition("?")
        length = len(place) - place.rfind("/", 0, -1) - 1 + len(mark + query)
    if length <= text_max_chars:
        return None
    return LimitReached(
        f"The link is too long: {length} characters before its #.", f"At most {text_max_chars}."
    )


def _pair(part: str) -> tuple[str, str]:
    if part.endswith(("…", "...")):
        raise Malformed(f"The link is cut off at “{part[-60:]}”.", "Copy the whole link.")
    if " " in part:
        hint = "Join key=value pairs with &, and remove any text that follows the link."
        raise Malformed(f"“{part[:60]}” contains a space.", hint)
    key, equals, value = part.partition("=")
    if not equals:
        raise Malformed(
            f"“{part[:60]}” is no key=value.", "A query is key=value pairs, joined by &."
        )
    return unquote_plus(key), unquote_plus(value)


def _build(protocol: type[Protocol], pairs: list[tuple[str, str]]) -> Scenario:
    single, do = _sorted_out(protocol, pairs)
    given = {p.name: p.parse(single[p.name]) for p in protocol.parameters if p.name in single}
    model = _with_parameters(protocol, given)
    if len(model.places) > nodes_max:
        raise LimitReached(f"{len(model.places)} nodes.", f"At most {nodes_max}.")
    seed = whole_number("seed", single.get("seed", "1"), 0, SEED_MAX)
    live = "live" not in given and _switch("live", single.get("live", "0"))
    usual_until = LIVE_UNTIL if live else protocol.horizon
    until = whole_number("until", single.get("until", str(usual_until)), 1, ticks_max)
    scenario = Scenario(model, seed, _network(protocol.network, single), until, (), live)
    return scenario._with([legal(model, parse_intervention(one)) for one in do])


def _with_parameters(protocol: type[Protocol], given: dict[str, Any]) -> Protocol:
    """The protocol with these parameters, and with its nodes.

    Raises BadParameter where its author's code fails with them; the cause is the ProtocolMistake.
    """
    try:
        model = protocol(**given)
        model.places, model.budget(), model.rounds(), state_warning(model)
    except Refused:
        raise
    except (Exception, SystemExit) as error:
        mistake = mistake_in(error, file_of(protocol))
        if mistake is None:
            raise
        raise BadParameter(mistake.sentence) from mistake
    return model


def _sorted_out(
    protocol: type[Protocol], pairs: list[tuple[str, str]]
) -> tuple[dict[str, str], list[str]]:
    allowed = list(dict.fromkeys([*(p.name for p in protocol.parameters), *KEYS]))
    single: dict[str, str] = {}
    for key, value in pairs:
        if key not in allowed:  # edited code in a link may still declare a retired key
            if key in RETIRED_KEYS.get(protocol.slug(), ()):
                continue
            raise Malformed(f"“{key[:40]}” is no key of {protocol.slug()}.", _known(allowed))
        if key in single:
            raise Malformed(f"“{key}” stands twice.", "Only do= may be repeated.")
        if key != "do":
            single[key] = value
    return single, [value for key, value in pairs if key == "do"]


def _known(allowed: list[str]) -> str:
    return f"Keys: {', '.join(allowed)}."


def _network(usual: Network, single: dict[str, str]) -> Network:
    lo, hi = _delays(single["net"]) if "net" in single else (usual.lo, usual.hi)
    fifo = _switch("fifo", single.get("fifo", str(int(usual.fifo))))
    return Network(lo, hi, probability("loss", single.get("loss", usual.loss)), fifo)


def _switch(key: str, value: str) -> bool:
    if value not in ("0", "1"):
        raise BadParameter(f"{key}={value[:40]} is not allowed.", f"{key} is 0 or 1.")
    return value == "1"


def _delays(text: str) -> tuple[int, int]:
    first, dash, second = text.partition("-")
    lo = whole_number("net", first, 1, NET_MAX)
    hi = whole_number("net", second, 1, NET_MAX) if dash else lo
    if hi < lo:
        raise BadParameter(f"net={text} runs backwards.", "net is LO-HI with LO ≤ HI.")
    return lo, hi
