"""What a traitor with a named lie does, in words."""

from __future__ import annotations

from protocols.kernel.authoring.named_lie import lies_of
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.strategy import person, strategy, title_of
from protocols.story.facts.guesses import is_plural_title


def lie_clause(protocol: Protocol, name: str) -> str:
    """“sends the opposite vote”. Empty for the name of a strategy."""
    named = lies_of(type(protocol)).get(name)
    if named is None:
        return ""
    title = title_of(named)
    return title[0].lower() + title[1:] if named.doc else f"tells the lie “{title}”"


def depends_on_status(protocol: Protocol, name: str) -> bool:
    """Whether it is a named lie that gives way to another while the traitor's status differs."""
    named = lies_of(type(protocol)).get(name)
    return bool(named and named.when)


def strategy_title(protocol: Protocol, name: str) -> str:
    """Of a traitor's strategy or named lie: “Sends nothing”."""
    known = protocol.strategies().get(name) or lies_of(type(protocol)).get(name)
    return title_of(known or strategy(person))


def assumes_no_traitors(protocol: Protocol) -> str:
    """“Raft assumes no traitors.”"""
    name = protocol.title.partition(":")[0]
    return f"{name} assume{'' if is_plural_title(name) else 's'} no traitors."
