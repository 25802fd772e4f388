"""Parley's web server: pages, and the WebSockets that send runs to them.

Django's own files and the entry points are here. They use `features/`, which uses
`infrastructure/`. The server stores no runs: a link holds everything that a run depends on.
`show`, for notebooks, is the only public name.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from playground.features.web_page.notebook import show

__all__ = ["show"]


def __getattr__(name: str) -> object:
    """Imports `show` on first use: it needs Django's templates, and most commands do not."""
    if name != "show":
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    from playground.features.web_page.notebook import show  # noqa: PLC0415

    return show


def __dir__() -> list[str]:
    return [*globals(), *__all__]
