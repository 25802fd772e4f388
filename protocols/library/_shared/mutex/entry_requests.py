"""Starvation freedom, which is judged only after a request for the critical section."""

from __future__ import annotations

from typing import Any

from protocols.kernel import View

from . import critical_section


def starvation_freedom(field: str) -> Any:
    """`field` is false or 0 until its node has requested the critical section."""

    def has_request(_: object, view: View) -> bool:
        return any(getattr(one, field) for one in view.up(critical_section.Requester))

    return critical_section.everyone_enters._replace(premise=has_request)
