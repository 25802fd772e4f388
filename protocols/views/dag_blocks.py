"""Reads the blocks of a Dag, and joins those that the two copies of twins know."""

from __future__ import annotations

from collections.abc import Collection, Hashable, Iterator
from dataclasses import replace
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.state_view import Cell, Dag
from protocols.kernel.common.twins import PRIME, SUFFIX
from protocols.kernel.common.values import order
from protocols.kernel.common.wording import quoted

RELATED_GROUPS_MAX: Final = 3  # of one block; each has a style and a line under the view
Keys = tuple[Hashable, ...]


class Links(NamedTuple):
    """What a block has besides its cell. `related` has the name and the keys of each group."""

    column: int
    parents: Keys
    related: tuple[tuple[str, Keys], ...]


def read_rows(dag: Dag) -> Iterator[tuple[Any, dict[Any, Cell], dict[Any, Links]]]:
    """Each row with its cells and links. Raises TypeError or ValueError for a malformed Dag."""
    seen: set[Hashable] = set()
    with_related = dag.related.keys()
    for row, blocks in dag.rows.items():
        cells, links = {}, {}
        for key, (column, parents, cell) in blocks.items():
            if not isinstance(column, int):
                raise TypeError("the column of a block is a whole number")
            if key in seen:
                raise ValueError(f"each block needs its own key, but two rows have {quoted(key)}")
            related = _related(dag, key) if key in with_related else ()
            cells[key], links[key] = cell, Links(column, _keys(parents), related)
        seen.update(cells)
        yield row, cells, links


def _related(dag: Dag, key: Hashable) -> tuple[tuple[str, Keys], ...]:
    groups = dag.related[key]
    if len(groups) > RELATED_GROUPS_MAX:
        allowed = f"a block has at most {RELATED_GROUPS_MAX} groups in `related`"
        raise ValueError(f"{allowed}, but {quoted(key)} has {len(groups)}")
    return tuple((str(name), _keys(keys)) for name, keys in groups.items())


def _keys(given: Collection[Hashable]) -> Keys:
    if type(given) is tuple:
        return given
    if isinstance(given, str):
        raise TypeError("each letter of a text would count as a key")
    return tuple(sorted(given, key=order) if isinstance(given, set | frozenset) else given)


def with_blocks_of(first: Dag, second: Dag) -> Dag:
    """The blocks of both. If a key stands for two different blocks, the second gets a new one."""
    ones, twos = _identities(first), _identities(second)
    new_keys = {key: (key, SUFFIX) for key, block in twos.items() if ones.get(key, block) != block}

    def renamed(keys: Collection[Hashable]) -> Keys:
        return tuple(new_keys.get(key, key) for key in _keys(keys))

    rows = {row: dict(first.rows.get(row, {})) for row in {**first.rows, **second.rows}}
    for row, blocks in second.rows.items():
        for key, (column, parents, cell) in blocks.items():
            shown = cell._replace(text=f"{cell.text}{PRIME}") if key in new_keys else cell
            rows[row].setdefault(new_keys.get(key, key), (column, renamed(parents), shown))
    related = {key: dict(groups) for key, groups in first.related.items()}
    for key, groups in second.related.items():
        both = related.setdefault(new_keys.get(key, key), {})
        for name, keys in groups.items():
            both[name] = tuple(dict.fromkeys(_keys(both.get(name, ())) + renamed(keys)))
    return replace(first, rows=rows, related=related, titles={**second.titles, **first.titles})


def _identities(dag: Dag) -> dict[Hashable, object]:
    """What tells two blocks apart. The copies may know one block in different states."""
    return {
        key: (row, links[key].column, set(links[key].parents), cell.text)
        for row, cells, links in read_rows(dag)
        for key, cell in cells.items()
    }
