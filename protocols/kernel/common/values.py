"""Frozen values: how the kernel stores a node's state and a message's fields.

The author of a protocol writes plain lists, dicts and sets. The kernel freezes them after each
handler and thaws copies before the next, so states can be shared, hashed and cached.
"""

from __future__ import annotations

import json
from bisect import insort
from collections.abc import Callable, Collection, Hashable, Iterator
from functools import lru_cache
from itertools import chain, compress, count, islice, repeat
from operator import is_, is_not, itemgetter
from typing import Any, Final


class FrozenList(tuple[Any, ...]):
    """A list, frozen."""

    __slots__ = ()


class FrozenDict(tuple[Any, ...]):
    """A dict, frozen: its pairs, sorted by key."""

    __slots__ = ()


# Creates a NamedTuple from all its values in half the time of its constructor, which is a Python
# function. Only for the few that are created for every message.
new_tuple: Final = tuple.__new__
CONTAINERS: Final = (tuple, frozenset)
ATOMS: Final = frozenset({str, int, bool, type(None)})
_ATOMS_AND_TUPLE: Final = ATOMS | {tuple}
_SELF_NAMED: Final = frozenset({str, int})  # `text` of these is `str`
_key: Final = itemgetter(0)
_item: Final = itemgetter(1)
_THAWED: Final[dict[type, Any]] = {FrozenList: list, FrozenDict: dict, frozenset: set, tuple: tuple}
_FROZEN_KINDS: Final = frozenset(_THAWED)
RECENTLY_THAWED_MAX: Final = 512
_Outer = tuple[Any, Any, Callable[[Any], Any] | None]
"""A frozen value, its outermost container thawed, and the function that thaws the items."""
_recently_thawed: Final[dict[Hashable, _Outer]] = {}


def json_writer(*, sort_keys: bool) -> Callable[[Any], str]:
    """Writes JSON without spaces. `JSONEncoder.encode` would build its encoder for each value."""
    usual = json.JSONEncoder(sort_keys=sort_keys, separators=(",", ":"), ensure_ascii=False)
    build = getattr(json.encoder, "c_make_encoder", None)
    if build is None:
        return usual.encode
    quote = json.encoder.encode_basestring
    pieces = build(None, usual.default, quote, None, ":", ",", sort_keys, False, True)
    return lambda value: "".join(pieces(value, 0))


canonical_json: Final = json_writer(sort_keys=True)
"""Equal JSON values get the same text."""


def shallow_copy[T](original: T) -> T:
    """As `copy.copy` for an object with a `__dict__`, in a quarter of the time."""
    made = object.__new__(type(original))
    object.__setattr__(made, "__dict__", original.__dict__.copy())
    return made


@lru_cache(10_000)
def order(value: Any) -> tuple[Any, ...]:
    """A sort key that never fails: numbers (and numerals) by value, then texts, then tuples."""
    if isinstance(value, (bool, int)):
        return (0, int(value), "")
    if isinstance(value, str):
        return (0, int(value), value) if value.isascii() and value.isdigit() else (1, value)
    if isinstance(value, (tuple, frozenset)):
        parts = sorted(map(order, value)) if isinstance(value, frozenset) else map(order, value)
        return (2, tuple(parts))
    return (3, "" if value is None else repr(value))


def freeze(value: Any) -> Any:
    """The hashable equivalent of `value`. Raises TypeError where there is none."""
    kind = type(value)
    if kind in ATOMS:
        return value
    if kind is tuple:
        return value if _are_constant(value) else tuple(map(freeze, value))
    if isinstance(value, list):
        return FrozenList(value if _are_constant(value) else map(freeze, value))
    if kind is dict and _are_constant(value):
        keys = sorted(value, key=order)
        return FrozenDict(zip(keys, freeze([*map(value.get, keys)]), strict=True))
    if isinstance(value, dict):
        pairs = ((freeze(key), freeze(item)) for key, item in value.items())
        return FrozenDict(sorted(pairs, key=_by_key))
    if isinstance(value, (set, frozenset)):
        # Item by item in both cases, because a copy of the whole set may iterate in another order.
        return frozenset(iter(value) if _are_constant(value) else map(freeze, value))
    if isinstance(value, (tuple, str, int)):
        return value
    raise TypeError(
        f"a state or message cannot hold {value!r}: use None, bool, int, str or containers"
    )


def _are_constant(values: Collection[Any]) -> bool:
    """Whether these are only atoms and tuples of them, which are the same frozen and thawed."""
    while not ATOMS.issuperset(map(type, values)):
        if not _ATOMS_AND_TUPLE.issuperset(map(type, values)):
            return False
        values = list(chain.from_iterable([one for one in values if type(one) is tuple]))
    return True


def freeze_again(value: Any, old: Any) -> Any:
    """The same as `freeze(value)`, but faster where `value` was thawed from `old` and has hardly
    changed. The result shares the unchanged items of `old`, which also saves memory.
    """
    kind = type(value)
    if kind is list and type(old) is FrozenList:
        added = len(value) - len(old)
        if added >= 0 and all(map(is_, value, old)):
            return FrozenList(old + freeze(value[-added:])) if added else old
    elif kind is dict and type(old) is FrozenDict:
        has_old_keys = len(value) >= len(old) and all(map(is_, value, map(_key, old)))
        if has_old_keys:
            return _dict_again(value, old)
    return freeze(value)


def _dict_again(value: dict[Any, Any], old: FrozenDict) -> FrozenDict:
    """`value` begins with the keys of `old`, in their order."""
    pairs, items = list(old), list(value.values())
    changed = len(value) > len(old)
    for place in compress(count(), map(is_not, items, map(_item, old))):
        key, was = pairs[place]
        item = freeze_again(items[place], was)
        if item is not was:
            pairs[place], changed = (key, item), True
    for key, item in islice(value.items(), len(old), None):
        insort(pairs, (freeze(key), freeze(item)), key=_by_key)
    return FrozenDict(pairs) if changed else old


def _by_key(pair: tuple[Hashable, Hashable]) -> tuple[Any, ...]:
    return order(pair[0])


def thaw(value: Any, new_set: type[set[Any]] = set) -> Any:
    """A fresh mutable copy of a frozen value."""
    kind = type(value)
    if kind not in _THAWED:
        return value
    if kind is frozenset:
        return new_set(value)
    known = _recently_thawed.get(value)
    # Being equal is not enough: (1,) == FrozenList([True]).
    _, outer, convert = known if known and known[0] is value else _thaw_outer(value)
    if convert is None:
        return outer if kind is tuple else outer.copy()
    items = outer.values() if kind is FrozenDict else value
    thawed = map(thaw, items, repeat(new_set)) if convert is thaw else map(convert, items)
    return _THAWED[kind](zip(outer, thawed, strict=True) if kind is FrozenDict else thawed)


def _thaw_outer(value: Any) -> _Outer:
    """Thaws only the outermost container, and keeps it for `thaw` to copy.

    A handler, the properties, the labels and each view all read their own copy of a value.
    """
    outer = _THAWED[type(value)](value)
    items = outer.values() if type(outer) is dict else value
    is_flat = _FROZEN_KINDS.isdisjoint(map(type, items))
    if len(_recently_thawed) >= RECENTLY_THAWED_MAX:
        _recently_thawed.clear()
    _recently_thawed.pop(value, None)  # or an equal key would stay, and be compared each time
    made = _recently_thawed[value] = (value, outer, None if is_flat else _conversion(items))
    return made


def _conversion(items: Collection[Any]) -> Callable[[Any], Any] | None:
    """The cheapest function that thaws each of these items; None if they stay as they are."""
    kinds = set(map(type, items))
    # Lists by key, such as the voters for each proposal, need no call of `thaw` for each list.
    if len(kinds) == 1 and kinds <= {FrozenList, FrozenDict}:
        return thaw if _conversion([*chain.from_iterable(items)]) else _THAWED[kinds.pop()]
    while (nested := kinds & _FROZEN_KINDS) == {tuple}:
        tuples = items if len(kinds) == 1 else [one for one in items if type(one) is tuple]
        items = [*chain.from_iterable(tuples)]
        kinds = set(map(type, items))
    return thaw if nested else None


def weight(value: Any) -> int:
    """How many single values a frozen value holds, containers included: a measure of its memory."""
    if not isinstance(value, CONTAINERS):
        return 1
    layer: Collection[Any] = value
    total = 1 + len(layer)
    while not ATOMS.issuperset(map(type, layer)):
        layer = list(chain.from_iterable([one for one in layer if isinstance(one, CONTAINERS)]))
        total += len(layer)
    return total


def plain(value: Any) -> Any:
    """The value as JSON: lists, objects with text keys, texts, numbers."""
    kind = type(value)
    if kind in ATOMS:
        return value
    if kind is FrozenDict:
        items = [item if type(item) in ATOMS else plain(item) for _, item in value]
        return dict(zip(_key_texts([*map(_key, value)]), items, strict=True))
    if kind is frozenset:
        return [plain(item) for item in sorted(value, key=order)]
    if kind is FrozenList or kind is tuple:
        return [item if type(item) in ATOMS else plain(item) for item in value]
    body = getattr(value, "body", None)
    return body() if body else value


def encodable(value: Any) -> Any:
    """Has the JSON text of `plain(value)`, without copying the tuples of a long log to lists."""
    kind = type(value)
    if kind is FrozenList:
        return value if _are_constant(value) else [*map(encodable, value)]
    if kind is not FrozenDict or not value:
        return plain(value)
    items = encodable(FrozenList(map(_item, value)))
    return dict(zip(_key_texts([*map(_key, value)]), items, strict=True))


def _key_texts(keys: Collection[Any]) -> Iterator[str]:
    """The `text` of each. A dict with hundreds of paths as keys may change with every message."""
    kinds = set(map(type, keys))
    if kinds == {tuple} and set(map(type, chain.from_iterable(keys))) <= {str}:
        return map(".".join, keys)
    return map(str if kinds <= _SELF_NAMED else text, keys)


def text(value: Any) -> str:
    """A frozen value as text, in a sentence or as a key: the path (0, 2) reads `0.2`."""
    kind = type(value)
    if kind in _SELF_NAMED:
        return str(value)
    if kind is tuple:
        return ".".join([str(one) if type(one) in _SELF_NAMED else text(one) for one in value])
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, FrozenDict):
        return "{" + ", ".join(f"{text(key)}: {text(item)}" for key, item in value) + "}"
    if isinstance(value, frozenset):
        return "{" + ", ".join(text(item) for item in sorted(value, key=order)) + "}"
    if isinstance(value, FrozenList):
        return "[" + ", ".join(map(text, value)) + "]"
    return "–" if value is None else str(value)


def spoken(value: Any) -> str:
    """A frozen value in a narration: a map reads `a = 1, b = 2`."""
    if isinstance(value, FrozenDict):
        return ", ".join(f"{text(key)} = {text(item)}" for key, item in value) or "nothing"
    return text(value)
