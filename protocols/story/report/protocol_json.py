"""A protocol and a scenario as JSON, from which the pages derive forms, legends and menus."""

from __future__ import annotations

import re
from contextlib import suppress
from typing import Any, Final

from protocols.kernel.authoring.challenge import Challenge
from protocols.kernel.authoring.declarations import declared_in
from protocols.kernel.authoring.drawn import Drawn
from protocols.kernel.authoring.evidence import DeclaredEvidence
from protocols.kernel.authoring.fault import Fault, in_order
from protocols.kernel.authoring.free_play import free_play_of
from protocols.kernel.authoring.handler import Request
from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.mutation import MUTATION
from protocols.kernel.authoring.named_lie import lies_of, roles_without_lie
from protocols.kernel.authoring.node import HiddenName, Node
from protocols.kernel.authoring.parameter import Parameter
from protocols.kernel.authoring.preset import Preset
from protocols.kernel.authoring.protocol import Protocol, is_own
from protocols.kernel.authoring.seat import Place
from protocols.kernel.authoring.state_warning import state_warning
from protocols.kernel.authoring.strategy import Documented, title_of
from protocols.kernel.common.errors import Misdeclared, Refused
from protocols.kernel.common.values import plain
from protocols.kernel.scenario.intervention import kind_of
from protocols.kernel.scenario.link_parser import Find, parse_scenario
from protocols.kernel.scenario.scenario import Scenario, lifelines
from protocols.kernel.scenario.validation import choices
from protocols.story.captions.declared import captions_of
from protocols.story.facts.free_play import (
    default_strategy,
    first_scenario,
    free_play_scenario,
    introduction_scenario,
)
from protocols.story.facts.preset_groups import group_of
from protocols.story.readers.request_button import usual_request_of
from protocols.story.report.keeps_going import keeps_going
from protocols.story.words.events import intervention_sentence
from protocols.story.words.tolerance import tolerance
from protocols.views.default_view import has_wide_view, shows_raw_fields, views_of

TOLERANT_SCENARIOS: Final = {
    "Consensus": {
        "label": "See PBFT withstand a lying primary",
        "query": "pbft/?f=1&requests=1&patience=8&seed=1&do=traitor:0:equivocate",
    }
}
"""by family: the preset in which another protocol tolerates a traitor"""


def describe(
    protocol: type[Protocol], find: Find, challenges: tuple[Challenge, ...] = ()
) -> dict[str, Any]:
    """Everything that a page shows of a protocol before any run."""
    subtitle, sections = essay(protocol.essay())
    net = protocol.network
    return {
        "slug": protocol.slug(),
        "title": protocol.title,
        "subtitle": subtitle,
        "family": protocol.family,
        "essay": [one for one in sections if one["heading"] != "Sources"],
        "sources": [
            p for one in sections if one["heading"] == "Sources" for p in one["paragraphs"]
        ],
        "timing": str(protocol.timing),
        "links": protocol.links,
        "tolerates": tolerance(protocol()),
        "budget": protocol().tolerates().tolerated(protocol.faults),
        "menu": [str(kind) for kind in in_order(protocol.faults)],
        "parameters": [_parameter(one, protocol) for one in protocol.parameters],
        "network": net._asdict(),
        "until": protocol.horizon,
        "roles": [_role(role) for role in protocol.roles],
        "layout": layout(protocol),
        "messages": [_message(kind) for kind in protocol.messages],
        "strategies": [_strategy(one) for one in protocol.strategies().values()],
        "default_strategy": default_strategy(protocol),
        **_lies(protocol, find),
        "traitor_starts": "now" if keeps_going(protocol) else "start",
        "properties": [
            {
                "name": one.name,
                "title": one.title,
                "type": str(one.nature),
                "sentence": one.sentence,
            }
            for one in protocol.properties
        ],
        "views": [
            {
                "name": one.name,
                "question": one.question,
                "per": one.per.__name__ if one.per else "",
                "wide": has_wide_view(protocol),
            }
            for one in views_of(protocol)
        ],
        "raw_fields": shows_raw_fields(protocol),
        **({"drawn": True} if declared_in(protocol, Drawn) else {}),
        **({"own": True} if is_own(protocol) else {}),
        **({"evidence": True} if declared_in(protocol, DeclaredEvidence) else {}),
        "formulas": [
            {
                "number": number,
                "measure": f"{one.measure} ({one.unit})",
                "text": one.text,
                "over": one.over,
                "about": one.about,
            }
            for number, one in enumerate(protocol.formulas, start=1)
        ],
        "mutations": [
            {"name": name, "label": one.label, "sentence": one.sentence, "breaks": list(one.breaks)}
            for name, one in protocol.mutations.items()
        ],
        "free_play": free_play_scenario(protocol).text,
        "first_scenario": first_scenario(protocol).text,
        **_introduction(protocol),
        "presets": [_preset(protocol, one, find) for one in protocol.presets],
        "challenges": [_challenge(protocol, one, find) for one in challenges],
        "compare": list(protocol.compare),
        "accidents": [one._asdict() | {"do": list(one.do)} for one in protocol.accidents],
    }


def essay(docstring: str) -> tuple[str, list[dict[str, Any]]]:
    """The first line, and the sections under the `## ` headings, each as a list of paragraphs."""
    head, *parts = re.split(r"^## ", docstring, flags=re.MULTILINE)
    subtitle = head.strip().partition("\n")[0]
    return subtitle, [_section(part) for part in parts]


def _section(part: str) -> dict[str, Any]:
    heading, _, body = part.partition("\n")
    blocks = re.split(r"\n\s*\n|\n(?=- )", body.strip())
    paragraphs = [" ".join(block.split()).removeprefix("- ") for block in blocks if block.strip()]
    return {"heading": heading.strip(), "paragraphs": paragraphs}


SHAPES = ("", "ring", "star", "clique", "layers")


def layout(protocol: type[Protocol]) -> dict[str, Any]:
    """How the nodes are arranged on the map, and the roles in the middle or in each row."""
    shape, _, rest = protocol.layout.partition(":")
    rows = [row.split() for row in rest.split("/") if row.strip()]
    if unknown := {name for row in rows for name in row} - {r.__name__ for r in protocol.roles}:
        said = f"`layout` names {', '.join(sorted(unknown))}, which is not in `roles`."
        raise Misdeclared(said, protocol, "layout")
    if shape not in SHAPES:
        said = f"`layout` begins with “{shape}”. Known: {', '.join(SHAPES[1:])}."
        raise Misdeclared(said, protocol, "layout")
    return {"shape": shape, "rows": rows}


def _parameter(one: Parameter, protocol: type[Protocol]) -> dict[str, Any]:
    """`labels`: the texts of choices that are not shown as they are written."""
    labels = {name: bug.label for name, bug in protocol.mutations.items()}
    labels = labels if one.name == MUTATION else {}
    shown = {key: value for key, value in one._asdict().items() if key not in ("varied", "text")}
    text: dict[str, Any] = {}
    if one.text:
        text = {"example": one.text.example, "nodes": one.text.nodes}
        text |= {"named": [word for word, _ in one.text.named]} if one.text.named else {}
    return {**shown, "choices": list(one.choices), "labels": labels, **text}


def _strategy(one: Documented) -> dict[str, Any]:
    return {"name": one.name, "title": title_of(one), "doc": one.doc}


def _lies(protocol: type[Protocol], find: Find) -> dict[str, Any]:
    """Only the keys that have a value."""

    def names(roles: Any) -> list[str]:
        return [one.__name__ for one in protocol.roles if issubclass(one, roles)]

    def link(name: str) -> dict[str, str] | None:
        preset = next((one for one in protocol.presets if one.name == name), None)
        return preset and {"label": preset.title, "query": _preset(protocol, preset, find)["query"]}

    lies = [
        _strategy(one) | {"roles": names(one.roles), "replays": one.replays}
        for one in lies_of(protocol).values()
    ]
    found = {
        "lies": lies,
        "no_lies": [
            {"roles": names(one.role), "hint": one.hint, "scenario": link(one.preset)}
            for one in roles_without_lie(protocol)
        ],
        "tolerant_scenario": lies and TOLERANT_SCENARIOS.get(protocol.family),
    }
    return {key: value for key, value in found.items() if value}


def _role(role: type[Node[Any]]) -> dict[str, Any]:
    handlers = role.handlers
    return {
        "name": role.__name__,
        "title": " ".join((role.__doc__ or "").split()),
        "fields": [
            {
                "name": f.name,
                "durable": f.durable,
                "default": plain(f.default),
                "display": "ghost" if f.ghost else role.display.get(f.name, "value"),
                **({"flushed_of": f.flushed_of} if f.flushed_of else {}),
            }
            for f in role.fields
            if not isinstance(f.name, HiddenName)
        ],
        "requests": [
            {
                "name": one.name,
                "label": one.label.removesuffix("...").rstrip("… "),
                "args": [_argument(one, name) for name in one.args],
            }
            for one in handlers.requests.values()
        ],
        "timers": list(handlers.timers),
        "timer_titles": handlers.timer_titles,
        "chips": [name for name in role.chips if any(f.name == name for f in role.fields)],
    }


def _argument(request: Request, name: str) -> dict[str, Any]:
    values, numbers = request.args[name], request.numbers.get(name)
    bounds = {"lo": numbers[0], "hi": numbers[-1]} if numbers else {}
    return {"name": name, "choices": [] if callable(values) else list(values), **bounds}


def _message(kind: type[Message]) -> dict[str, Any]:
    return {
        "kind": kind.kind,
        "doc": " ".join((kind.__doc__ or "").split()),
        "label": kind.label,
        "tint": kind.tint,
        "fields": [
            {
                "name": f.name,
                "domain": [plain(v) for v in f.domain.values] if f.domain else None,
                "signed": bool(f.domain and f.domain.signed),
                "sealed": f.domain.sealed if f.domain else "",
            }
            for f in kind.fields
        ],
    }


def _introduction(protocol: type[Protocol]) -> dict[str, str]:
    scenario = introduction_scenario(protocol)
    return {"introduction": scenario.text} if scenario and captions_of(scenario) else {}


def _preset(protocol: type[Protocol], one: Preset, find: Find) -> dict[str, Any]:
    scenario = parse_scenario(f"{protocol.slug()}/?{one.query}", find)
    return {
        "name": one.name,
        "title": one.title,
        "text": one.text,
        "group": one.group or group_of(scenario),
        "hint": one.hint,
        "beside": one.beside,
        "at": one.at,
        "action": _action(protocol, one, find),
        "query": scenario.text,
        "do": [str(intervention) for intervention in scenario.do],
        "parameters": scenario.values,
        **({"has_captions": True} if captions_of(scenario) else {}),
    }


def _action(protocol: type[Protocol], one: Preset, find: Find) -> dict[str, str] | None:
    """The suggested change: `query` is the canonical text of the changed run."""
    if one.action is None:
        return None
    changed = parse_scenario(f"{protocol.slug()}/?{one.changed_query()}", find)
    return {"label": one.action.label, "query": changed.text}


def _challenge(protocol: type[Protocol], one: Challenge, find: Find) -> dict[str, Any]:
    """The link is the run that the challenge starts from; its fragment says what is asked."""
    scenario = parse_scenario(f"{protocol.slug()}/?{one.query}", find)
    return {
        "name": one.name,
        "title": one.title,
        "text": one.text,
        "level": str(one.level),
        "asks": one.asks,
        "link": f"{scenario.text}#{one.fragment()}",
    }


def _header_node(node: str, place: Place) -> dict[str, Any]:
    """A lifeline, with those choices of its requests that depend on the parameters."""
    requests = place.seat.role.handlers.requests
    own = {name: one for name, one in requests.items() if any(map(callable, one.args.values()))}
    found = {name: {n: list(c) for n, c in choices(place, name).items()} for name in own}
    shown = {"id": node, "role": place.seat.role.__name__, "title": place.seat.title}
    shown |= {"twin_of": place.seat.id} if node != place.seat.id else {}
    return {**shown, "choices": found} if found else shown


def header(scenario: Scenario) -> dict[str, Any]:
    """Everything that a page shows of a scenario before its first event."""
    protocol, net = scenario.protocol, scenario.network
    drawn = declared_in(type(protocol), Drawn)
    return {
        "text": scenario.text,
        "slug": scenario.slug,
        "parameters": scenario.values,
        "network": net._asdict(),
        "seed": scenario.seed,
        "until": scenario.until,
        **({"live": True} if scenario.live else {}),
        **({"only_crashes": True} if _is_for_crashes_only(protocol) else {}),
        "nodes": [_header_node(*one) for one in lifelines(scenario).items()],
        "rounds": protocol.rounds(),
        "round_ticks": scenario.round_ticks if protocol.rounds() else 0,
        "do": [
            {
                "text": str(one),
                "sentence": intervention_sentence(one, protocol, scenario.do),
                "kind": kind_of(one),
            }
            for one in scenario.do
        ],
        **_broken(scenario),
        **_for_requests(scenario),
        **_given_state(scenario),
        **({"figure": drawn.figure_of(scenario)} if drawn else {}),
    }


def _is_for_crashes_only(protocol: Protocol) -> bool:
    """Whether nodes can lie, but with these parameters the protocol tolerates only crashes."""
    if Fault.TRAITOR not in protocol.faults:
        return False
    budget = protocol.tolerates()
    return (budget.counting | budget.free) & {Fault.CRASH, Fault.TRAITOR} == {Fault.CRASH}


def _given_state(scenario: Scenario) -> dict[str, Any]:
    protocol, values = scenario.protocol, scenario.values
    warning = state_warning(protocol)
    is_named = any(values[p.name] in dict(p.text.named) for p in protocol.parameters if p.text)
    return {
        **({"given_state": str(warning)} if warning else {}),
        **({"unreachable": warning.proof} if warning and warning.proof else {}),
        **({"starts_paused": True} if warning or is_named else {}),
    }


def _for_requests(scenario: Scenario) -> dict[str, Any]:
    """For a run without a request button, the parameter of free play that gives it one."""
    protocol = type(scenario.protocol)
    if usual_request_of(scenario.protocol) or not free_play_of(protocol):
        return {}
    usual, values = free_play_scenario(protocol).values, scenario.values
    for one in protocol.parameters:
        if usual[one.name] == values[one.name]:
            continue
        with suppress(Refused):
            changed = scenario._replace(protocol=protocol(**values | {one.name: usual[one.name]}))
            if usual_request_of(changed.doing(scenario.do).protocol):
                parameters = f"{one.name}={one.print(usual[one.name])}"
                return {"for_requests": {"parameters": parameters, "label": one.label}}
    return {}


def _broken(scenario: Scenario) -> dict[str, Any]:
    """What the page says about a run with a mutation, and the run without it."""
    chosen = scenario.protocol.mutations.get(scenario.protocol.mutation)
    if chosen is None:
        return {}
    said = {"plate": chosen.plate(), "sentence": chosen.sentence}
    return {"mutation": {**said, "mended": scenario.mended().text}}
