"""The table “Which protocol?” with its thumbnails, and its rows side by side."""

from __future__ import annotations

from itertools import permutations, product

from playground.features.pages.compare_costs import costs_address
from playground.features.pages.table_cells import COLUMNS, row_cells
from playground.features.pages.which_protocol import picture_path
from playground.features.static_site.site import Site, served
from protocols import own_slugs
from protocols.search.comparison.costs import FAULT_COUNTS
from protocols.search.comparison.rows import rows


def add_table(site: Site) -> None:
    """An own protocol called `compare` has its stage at the table's usual address."""
    site.add_page("/compare/table/")
    if "compare" not in own_slugs():
        site.add_page("/compare/")
    for cell in product(rows(), FAULT_COUNTS, COLUMNS):
        site.add_file(picture_path(*cell))
    for left, right in permutations(rows(), 2):  # each page has both workloads and every f
        site.add_page(f"/compare/{left}/{right}/", served(costs_address(left, right)).decode())


def table_runs(slug: str) -> list[str]:
    """The runs of a row's cells, to record. For a higher f, Python in the browser computes them."""
    cells = row_cells(slug, FAULT_COUNTS[0]).values() if slug in rows() else ()
    return [cell.link.removeprefix("/").partition("#")[0] for cell in cells]
