"""The names that a release offered still exist and mean the same.

identifiers.json holds those of the protocols, which stand in links, scripts and stored rooms: what
a link names but no preset uses stands there alone. Presets, the starts of challenges and accidents
are in runs.json. python.json holds the public names of the manual, and how it is called.
"""

from __future__ import annotations

import ast
import inspect
from collections import Counter
from collections.abc import Iterator
from enum import Enum
from importlib import import_module
from pkgutil import iter_modules
from symtable import symtable
from textwrap import dedent
from typing import Any, get_origin

import pytest

import protocols
from protocols import kernel, pictures, services
from protocols.kernel import Message
from protocols.kernel.scenario.intervention_grammar import GRAMMAR
from protocols.kernel.scenario.link_parser import RETIRED_KEYS
from protocols.own_file.loading import use_file
from tests.released.keeping import Entries, canonical, keys_of, load, lost
from tests.support.serving import ROOT

IDENTIFIERS = load("identifiers.json")
PYTHON = load("python.json")
MODULES = (
    "protocols",
    "protocols.kernel",
    "protocols.pictures",
    "protocols.exercises",
    "playground",
)
SERVICES = tuple(one.name for one in iter_modules(services.__path__, "protocols.services."))
ANNOTATED = (
    "two-phase-commit/?tries=0&live=1&until=20&do=request:c:begin@7",
    "raft-kv/?live=1&until=1",
    "raft/?n=5&seed=8&live=1&until=40&do=crash:s1@20",
)


def identifiers() -> Entries:
    """The names of every protocol by slug, part and name, and those that all protocols share."""
    found: Entries = {
        "all/event kinds": list(protocols.KINDS),
        "all/faults": [str(one) for one in protocols.Fault],
        "all/interventions": list(GRAMMAR),
        "all/annotations": annotation_keys(),
        "all/header": sorted(protocols.header(protocols.parse("raft/?logs=12-22-0"))),
    }
    for name in ("nodes_max", "ticks_max", "interventions_max", "text_max_chars"):
        found[f"all/limit/{name}"] = {"hi": getattr(protocols.limits, name)}
    for slug in (*protocols.catalogue(), "diagram"):
        found |= {f"{slug}/{name}": value for name, value in of_protocol(slug)}
    retired = (f"{slug}/parameter/{key}" for slug, keys in RETIRED_KEYS.items() for key in keys)
    return found | {name: IDENTIFIERS[name] for name in retired}


def annotation_keys() -> dict[str, list[str]]:
    """The keys of `Run.beside`, with those of an arrow, a mark and a key moment."""
    runs = (protocols.Run(protocols.parse(link)).finish() for link in ANNOTATED)
    shown = [run.beside(number) for run in runs for number in range(len(run.events))]
    records = ("arrow", "marks", "moment")
    inner = {key: sorted(keys_of([one.get(key) for one in shown])) for key in records}
    return {key: [] for one in shown for key in one} | inner


def of_protocol(slug: str) -> Iterator[tuple[str, Any]]:
    """The parts of a protocol with what a link, a script or a stored room relies on."""
    about = protocols.describe(slug)
    net = about["network"]  # as links write it; they leave out what is usual
    usual = {"net": f"{net['lo']}-{net['hi']}", "loss": net["loss"], "fifo": net["fifo"]}
    yield "usually", usual | {"until": about["until"]}
    yield "faults", about["menu"]
    for one in about["parameters"]:
        bounds = {key: one[key] for key in ("lo", "hi") if one[key] is not None}
        kept = {"type": one["type"], "default": one["default"], "choices": one["choices"]}
        yield f"parameter/{one['name']}", kept | bounds
    for one in about["properties"]:
        yield f"property/{one['name']}", one["type"]
    for one in about["messages"]:
        fields = {
            f["name"]: {"values": f["domain"] or [], "signed": f["signed"]} for f in one["fields"]
        }
        yield f"message/{one['kind']}", fields
    for one in about["roles"]:
        requests = {
            r["name"]: {a["name"]: a["choices"] for a in r["args"]} for r in one["requests"]
        }
        fields = {field["name"]: {"durable": field["durable"]} for field in one["fields"]}
        yield f"role/{one['name']}", {"fields": fields, "timers": one["timers"], "asked": requests}
    for one in about["strategies"]:
        yield f"strategy/{one['name']}", {}
    for one in about["mutations"]:
        yield f"mutation/{one['name']}", {"breaks": one["breaks"]}
    for one in about["challenges"]:
        yield f"challenge/{one['name']}", one["link"].partition("#")[2]
    yield from formulas(protocols.get(slug))


def formulas(protocol: type[protocols.Protocol]) -> Iterator[tuple[str, Any]]:
    """Each formula's number, what it is about, and its value with the usual parameters."""
    names = (one for role in protocol.roles for one in role.handlers.requests)
    asked = Counter(dict.fromkeys(names, 1))
    for number, one in enumerate(protocol.formulas, start=1):
        value = one.compute(protocol(), asked, 0.0)
        rounded = None if value is None else round(float(value), 6)
        about = {"measure": one.measure, "unit": one.unit, "over": one.over}
        yield f"formula/{number}", about | {"value": rounded}


def python_names() -> Entries:
    """Everything public of the modules that others import, by its dotted name."""
    modules = {name: import_module(name) for name in (*MODULES, *SERVICES)}
    found = {"protocols.own_file.loading.use_file": called(use_file)}
    for place, module in modules.items():
        for name in defined_names(module) if place in SERVICES else module.__all__:
            thing = getattr(module, name)
            found[f"{place}.{name}"] = called(thing)
            if inspect.isclass(thing):
                # What a service inherits from the kernel is recorded there.
                package = "protocols.services" if place in SERVICES else "protocols"
                members = {
                    one: called(getattr(thing, one, None)) for one in members_of(thing, package)
                }
                found |= {f"{place}.{name}.{one}": how for one, how in members.items()}
    return found


def defined_names(module: Any) -> list[str]:
    """The public names that a module assigns or defines, whatever the type of their values."""
    symbols = symtable(inspect.getsource(module), module.__name__, "exec").get_symbols()
    names = (one.get_name() for one in symbols if one.is_assigned())
    return [name for name in names if name in vars(module) and not name.startswith("_")]


def members_of(kind: type, package: str) -> set[str]:
    """Public methods, properties, fields, and attributes that its methods assign."""
    found = set(getattr(kind, "__members__", ()))
    for one in kind.__mro__:
        if one.__module__.startswith(package):
            tree = ast.walk(ast.parse(dedent(inspect.getsource(one))))
            stored = (
                n for n in tree if isinstance(n, ast.Attribute) and isinstance(n.ctx, ast.Store)
            )
            # `self._part.name = …` gives the class itself no member.
            own = (node.attr for node in stored if not ast.unparse(node).startswith("self._"))
            found |= {*vars(one), *inspect.get_annotations(one), *own}
    return {name for name in found if not name.startswith("_")}


def called(thing: Any) -> dict[str, list[str]] | None:
    """The parameters of what can be called: `name=` has a default. None for any other value."""
    alias = get_origin(thing) is not None
    has_no_signature = inspect.isclass(thing) and issubclass(thing, Enum | Warning)
    if alias or not callable(thing) or has_no_signature:
        return None
    if inspect.isclass(thing) and issubclass(thing, Message) and thing is not Message:
        return {"positional": [one.name for one in thing.fields], "named": []}
    stars = {inspect.Parameter.VAR_POSITIONAL: "*", inspect.Parameter.VAR_KEYWORD: "**"}
    found: dict[str, list[str]] = {"positional": [], "named": []}
    for one in inspect.signature(thing).parameters.values():
        by_name = one.kind in (one.KEYWORD_ONLY, one.VAR_KEYWORD)
        optional = "=" if one.default is not one.empty else ""
        found["named" if by_name else "positional"].append(
            f"{stars.get(one.kind, '')}{one.name}{optional}"
        )
    return found


def accepts(now: dict[str, list[str]], before: dict[str, list[str]]) -> bool:
    """Whether every call that was right before is still right and means the same."""

    def names(parameters: list[str]) -> list[str]:
        return [one.rstrip("=") for one in parameters]

    def needed(parameters: list[str]) -> set[str]:
        return {one for one in parameters if one[0] != "*" and one[-1] != "="}

    (places, named), (old_places, old_named) = (
        (how["positional"], how["named"]) for how in (now, before)
    )
    return (
        names(places)[: len(old_places)] == names(old_places)
        and set(names(old_named)) <= set(names(places + named))
        and needed(places + named) <= needed(old_places + old_named)
    )


def lost_python_names(released: Entries, now: Entries) -> list[str]:
    """What is gone or is called in another way, one line each."""
    gone = [f"{name} is gone" for name in released if name not in now]
    return gone + [
        f"{name} took {canonical(before)} and takes {canonical(now[name])}"
        for name, before in released.items()
        if before and name in now and not (now[name] and accepts(now[name], before))
    ]


@pytest.fixture(scope="module")
def identifiers_now() -> Entries:
    return identifiers()


@pytest.mark.parametrize("part", sorted({name.partition("/")[0] for name in IDENTIFIERS}))
def test_identifiers_keep_their_meaning(part: str, identifiers_now: Entries):
    released = {name: one for name, one in IDENTIFIERS.items() if name.startswith(f"{part}/")}
    gone = lost(released, identifiers_now)
    assert not gone, "\n".join(["", *gone])


@pytest.mark.slow
def test_python_names_are_there_and_are_called_the_same_way():
    gone = lost_python_names(PYTHON, python_names())
    assert not gone, "\n".join(["", *gone])


@pytest.mark.parametrize(
    ("page", "heading", "names"),
    [
        ("protocol-reference", "Public names", kernel.__all__),
        ("protocol-reference", "Services", [one.rpartition(".")[2] for one in SERVICES]),
        ("command-line", "Python", [*protocols.__all__, *pictures.__all__]),
    ],
)
def test_the_manual_lists_every_public_name(page: str, heading: str, names: list[str]):
    text = (ROOT / "docs" / f"{page}.md").read_text("utf-8")
    section = text.partition(f"\n## {heading}\n")[2].partition("\n#")[0]
    assert [name for name in names if f"`{name}`" not in section] == []


@pytest.mark.parametrize(
    ("now", "fits"),
    [
        (lambda a, b=1, *, c=2: 0, True),
        (lambda a, b=1, d=1, *, c=2, e=3: 0, True),
        (lambda a=0, b=1, c=2: 0, True),
        (lambda b, a=1, *, c=2: 0, False),
        (lambda a, d=1, b=1, *, c=2: 0, False),
        (lambda a, b, *, c=2: 0, False),
        (lambda a, b=1: 0, False),
        (lambda a, b=1, *, c=2, d: 0, False),
    ],
)
def test_new_parameters_have_defaults_and_stand_behind_the_old(now: Any, fits: bool):
    def before(a, b=1, *, c=2): ...

    assert accepts(called(now) or {}, called(before) or {}) == fits


@pytest.mark.parametrize(
    ("now", "gone"),
    [
        ({"type": "int", "lo": 2, "hi": 7, "choices": ["a", "b"]}, []),
        ({"type": "int", "lo": 1, "hi": 9, "choices": ["c", "b", "a"], "help": ""}, []),
        ({"type": "int", "lo": 3, "hi": 6, "choices": ["a", "b"]}, ["/hi", "/lo"]),
        ({"type": "choice", "lo": 2, "hi": 7, "choices": ["a"]}, ["/choices", "/type"]),
        ({"lo": 2, "hi": 7, "choices": ["a", "b"]}, ["/type"]),
    ],
)
def test_more_may_be_offered_and_nothing_less(now: dict[str, Any], gone: list[str]):
    before = {"type": "int", "lo": 2, "hi": 7, "choices": ["a", "b"]}
    assert [line.split()[0].rstrip(":") for line in lost(before, now)] == gone
