"""Who may give which command in a room."""

from __future__ import annotations

from collections.abc import Set as AbstractSet
from typing import Final

from playground.features.rooms.model.refusals import NotAllowed
from playground.features.rooms.model.state import Power

PEOPLE: Final[frozenset[Power]] = frozenset({"host", "cohost", "viewer"})
SCREEN: Final[frozenset[Power]] = frozenset({"screen"})
ALL: Final = PEOPLE | SCREEN
HOSTS: Final[frozenset[Power]] = frozenset({"host", "cohost"})
HOST: Final[frozenset[Power]] = frozenset({"host"})
VIEWER: Final[frozenset[Power]] = frozenset({"viewer"})
CREATOR: Final[frozenset[Power]] = frozenset({"creator"})
"""Whoever created the room, also while somebody else is host: what ends the room, what makes or
voids its secret links, and taking the role back."""

ALLOWED: Final[dict[str, frozenset[Power]]] = {
    "seen": ALL,
    "ping": ALL,
    "resend": ALL,
    "explore": PEOPLE,
    "follow": PEOPLE,
    "people": HOSTS | SCREEN,  # the lobby shows the pseudonyms
    "show": HOSTS,
    "extend": HOSTS | SCREEN,  # the projector links of earlier releases give a co-host's seat
    "add": HOSTS,
    "remove": HOSTS,
    "playhead": HOSTS,
    "mode": HOSTS,
    "gather": HOSTS,
    "lock": HOSTS,
    "lobby": HOSTS,
    "rules": HOSTS,
    "future": HOSTS,
    "map": HOSTS,
    "holds": HOSTS,
    "countdown": HOSTS,
    "lost": VIEWER,
    "unseat": HOSTS,
    "questions": HOSTS,
    "ask": HOSTS,
    "phase": HOSTS,
    "tally": HOSTS,
    "results": HOSTS,
    "lesson": HOSTS,
    "step": HOSTS,
    "disclose": HOSTS,
    "own_steps": HOSTS,
    "page": ALL,
    "solve": VIEWER,
    "vote": VIEWER,
    "ballot": VIEWER,
    "handover": HOST,
    "takeback": CREATOR,
    "relink": CREATOR,
    "revoke": CREATOR,
    "close": CREATOR,
    "delete": CREATOR,
    "act": PEOPLE,
    "offer": HOSTS,
    "play": HOSTS,
    "cast": HOSTS,
    "nudge": HOSTS,
    "accuse": PEOPLE,
    "suspects": HOSTS,
    "unmask": HOSTS,
    "endgame": HOSTS,
}
"""`join` and `create` are not here: who asks for them has no role yet."""


TITLES: Final = {
    "host": "A teacher",
    "cohost": "A co-teacher",
    "viewer": "A student",
    "screen": "A projector",
}
HOST_MAY: Final = "Only the teacher of the class can do this."


def check_powers(powers: AbstractSet[Power], name: str) -> None:
    """Raises NotAllowed unless ALLOWED lists the command for one of these powers."""
    allowed = ALLOWED.get(name, frozenset())
    if allowed.isdisjoint(powers):
        who = TITLES[min(powers - CREATOR)] if powers else "Somebody who has not joined"
        may = (
            "Only the person who created the class can do this." if allowed == CREATOR else HOST_MAY
        )
        raise NotAllowed(f"{who} may not do this: {name}.", may)
