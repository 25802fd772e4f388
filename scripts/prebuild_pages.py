"""Writes the file of playground/features/pages/prebuilt.py: `python -m scripts.prebuild_pages`."""

from __future__ import annotations

from playground.features.pages import prebuilt
from playground.features.pages.teach import teach_context
from playground.features.static_site.site import pages_part, served
from playground.features.static_site.table_page import add_table
from playground.features.static_site.workers import set_up_django


def main() -> None:
    prebuilt.FILE.unlink(missing_ok=True)
    set_up_django()
    served("/")
    served("/learn/")
    teach_context()
    pages_part(add_table, "", {})
    prebuilt.write_computed()


if __name__ == "__main__":
    main()
