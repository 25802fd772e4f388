"""The codes of rooms, the secrets of their links, and the tokens of seats."""

from __future__ import annotations

import hmac
import secrets
from hashlib import sha256
from typing import Any, Final, NamedTuple

from django.core import signing
from django.utils.crypto import salted_hmac

ALPHABET: Final = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
"""Crockford's: no I, L, O, U."""
CODE_CHARS: Final = 8
"""characters of a room's code: 40 bits, so a thousand rooms hide among a billion guesses each"""
_alike: Final = str.maketrans("OIL", "011", " -")
SALT: Final = "parley.seat"


class Ticket(NamedTuple):
    """What a seat's token contains: the seat, and a secret that only its browser has."""

    room: int
    epoch: int
    number: int
    secret: str


def new_code() -> str:
    """A room's code: 40 random bits."""
    return "".join(secrets.choice(ALPHABET) for _ in range(CODE_CHARS))


def normalise(code: str) -> str:
    """A code as people type it, with small letters, spaces and look-alikes corrected."""
    return code.upper().translate(_alike)


def is_code(code: str) -> bool:
    """Whether the text has the form of a code."""
    return len(code) == CODE_CHARS and all(one in ALPHABET for one in code)


def new_secret() -> str:
    """128 random bits, for a link's fragment or a browser's storage."""
    return secrets.token_urlsafe(16)


def projector_secret(room: int, epoch: int, revoked: int) -> str:
    """128 bits that open only this room's projector view. They are derived from the server's secret
    key, so every host can be given the same link although no secret is stored. `revoked`: the
    revision that voided the link before this one; 0 is none.
    """
    about = f"{room}:{epoch}:{revoked}" if revoked else f"{room}:{epoch}"
    return _derived("parley.projector", about)


def cohost_secret(creator_hash: str, revoked: int) -> str:
    """The secret of the co-hosts' link. It is derived like the projector's, so that each device of
    the creator gives out the same link.
    """
    return _derived("parley.cohost", f"{creator_hash}:{revoked}")


def _derived(purpose: str, about: str) -> str:
    return salted_hmac(purpose, about, algorithm="sha256").hexdigest()[:32]


def new_epoch() -> int:
    """A random number that tells a room from another that had the same code before."""
    return secrets.randbelow(2**53 - 1) + 1  # a number that JavaScript can hold


def hashed(secret: str) -> str:
    """The hash that is stored. The secret is long and random, so it needs no salt and
    no slow hash.
    """
    return sha256(secret.encode()).hexdigest()


def matches(secret: str, kept: str) -> bool:
    """Whether the secret has this hash, compared in constant time."""
    return hmac.compare_digest(hashed(secret), kept)


def token(ticket: Ticket) -> str:
    """The signed ticket, so that a forged one is refused without asking the database."""
    return signing.dumps(list(ticket), salt=SALT)


def read_token(text: str) -> Ticket | None:
    """The ticket in a token; None if the token is not ours."""
    try:
        found: Any = signing.loads(text, salt=SALT)
        return Ticket(*found)
    except signing.BadSignature, TypeError, ValueError:
        return None
