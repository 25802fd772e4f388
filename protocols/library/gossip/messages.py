"""Gossip: its messages and constants."""

from __future__ import annotations

from protocols.kernel import Message

LISTED = 8  # more secrets, versions or nodes than these are only counted in a sentence


class Call(Message, label="Call, knows {amount}"):
    """A person calls another person and tells every secret that the caller knows."""

    secrets: frozenset[str]
    amount: int


class Reply(Message, label="Reply, knows {amount}"):
    """The called person answers with every secret that the called person knows."""

    secrets: frozenset[str]
    amount: int


class Connect(Message, label="Connect to Person {to}"):
    """The operator tells a person whom to call."""

    to: str


class Push(Message):
    """A peer that knows the news tells the news to a random peer."""

    news: frozenset[str]


class Ask(Message, says="Do you know any news?"):
    """A peer that does not know the news asks a random peer for the news."""

    news: frozenset[str]


class Compare(Message):
    """A peer tells a random peer which versions it knows, and asks for the missing versions."""

    news: frozenset[str]


class Tell(Message):
    """A peer answers with the news that the asking peer lacks."""

    news: frozenset[str]


def age(item: str) -> tuple[int, int]:
    """Version `v2-7`, number 2 written by peer 7, gives (2, 7); secret `7` gives (0, 7)."""
    version, _, source = item.rpartition("-")
    return int(version[1:] or 0), int(source)
