"""The text pages of the command line: the catalogue, a protocol, and the summary of a run."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from textwrap import wrap
from typing import Any, Final

from protocols.kernel.scenario.intervention_grammar import GRAMMAR
from protocols.kernel.scenario.scenario import lifelines
from protocols.operating_system.shell import quoted
from protocols.pictures.content.story import account_after
from protocols.pictures.plain_text.text_canvas import Row
from protocols.run import Run
from protocols.story.report.protocol_json import header

SIGNS: Final = {"holds": "✓", "violated": "✗", "pending": "…", "witnessed": "✓"}
TONES: Final = {"holds": "good", "violated": "bad", "pending": "warn", "witnessed": "good"}
NEEDS: Final = {
    "drop": ("drop",),
    "delay": ("delay", "deliver", "lag"),
    "duplicate": ("copy",),
    "crash": ("crash",),
    "recover": ("recover",),
    "pause": ("pause",),
    "partition": ("cut", "hold", "heal"),
    "traitor": ("traitor", "say"),
    "timer": ("fire",),
    "powerloss": ("powerloss",),
    "wipe": ("wipe",),
    "clock": ("clock",),
}
WHOLE_WORDS: Final[dict[str, Any]] = {"break_long_words": False, "break_on_hyphens": False}
LISTS: Final = ("What to look for", "Sources")
Rows = Iterator[Row]


def catalogue_page(protocols: Iterable[dict[str, Any]], width: int) -> Rows:
    """An entry for each protocol, grouped by family."""
    family = None
    for one in protocols:
        if one["family"] != family:
            yield from [Row("")] if family else []
            family = one["family"]
            yield Row(family, "head")
        yield Row(f"  {one['slug']}", "good")
        yield from paragraph(one["subtitle"], width, 6)


def protocol_page(one: dict[str, Any], width: int) -> Rows:
    """A protocol from its description: essay, parameters, roles, messages, faults, presets."""
    yield Row(f"{one['title']} ({one['slug']}, {one['family']})", "head")
    yield from paragraph(one["subtitle"], width, 0)
    sources = [{"heading": "Sources", "paragraphs": one["sources"]}] if one["sources"] else []
    for section in [*one["essay"], *sources]:
        yield from _heading(section["heading"], width)
        listed = section["heading"] in LISTS
        for number, part in enumerate(section["paragraphs"]):
            yield from [Row("")] if number and not listed else []
            yield from paragraph(part, width, 2, lead="- " if listed else "")
    yield from _heading("Model", width)
    net = one["network"]
    fifo = "FIFO" if net["fifo"] else "not FIFO"
    delays = f"{net['lo']}–{net['hi']} ticks, loss {net['loss']}, {fifo}"
    model = ("timing", one["timing"]), ("links", one["links"]), ("network", delays)
    yield from _rows(width, *model, ("until", f"tick {one['until']}"))
    yield from _parts(one, width)
    for preset in one["presets"]:
        yield from _preset(preset, width)


def _parts(one: dict[str, Any], width: int) -> Rows:
    yield from _heading("Parameters", width)
    yield from _rows(width, *((p["name"], _parameter(p)) for p in one["parameters"]))
    for role in one["roles"]:
        yield from _heading(f"Role {role['name']}: {role['title']}", width)
        yield from _rows(width, *_role(role))
    for message in one["messages"]:
        yield from _heading(f"Message {message['kind']}: {message['doc']}", width)
        yield from _rows(width, *((f["name"], _domain(f)) for f in message["fields"]))
    if lies := one.get("lies"):
        yield from _heading("Lies of a traitor", width)
        yield from _rows(
            width, *((o["name"], f"{', '.join(o['roles'])}: {o['doc']}") for o in lies)
        )
    if one["strategies"]:
        yield from _heading("Strategies of a traitor", width)
        yield from _rows(width, *((s["name"], s["doc"]) for s in one["strategies"]))
    yield from _heading("State views (--view)", width)
    yield from _rows(width, *map(_view, one["views"]))
    yield from _heading("Properties", width)
    named = ((p["name"], f"{p['type']}: {p['title']}. {p['sentence']}") for p in one["properties"])
    yield from _rows(width, *named)
    if one["formulas"]:
        yield from _heading("Formulas (--formula)", width)
        yield from _rows(width, *map(_formula, one["formulas"]))
    if one["mutations"]:
        yield from _heading("Deliberate bugs (mutation=…)", width)
        named = ((m["name"], f"{m['label']}. {m['sentence']}") for m in one["mutations"])
        yield from _rows(width, *named)
    yield from _heading("Interventions (--do)", width)
    yield from _interventions(one, width)
    yield from _heading("Scenarios (--preset)", width)


def _view(one: dict[str, Any]) -> tuple[str, str]:
    name = f"{one['name']}:NODE" if one["per"] else one["name"]
    return name, one["question"].replace("{node}", "NODE")


def _formula(one: dict[str, Any]) -> tuple[str, str]:
    return str(one["number"]), f"{one['measure']}: {one['text']}. {one['about']}."


def _parameter(one: dict[str, Any]) -> str:
    match one["type"]:
        case "int":
            allowed = f"{one['lo']} to {one['hi']}"
        case "choice":
            text = [f"a text like {one['example']}"] if "example" in one else []
            allowed = " or ".join([*one["choices"], *text])
        case "switch":
            allowed = "0 or 1"
        case _:
            allowed = "a decimal from 0 to 1"
    default = int(one["default"]) if one["type"] == "switch" else one["default"]
    words = ". ".join(part.rstrip(".") for part in (one["label"], one["help"]) if part)
    return f"{words}: {allowed}; default {default}"


def _role(role: dict[str, Any]) -> Iterator[tuple[str, str]]:
    buffered = {field.get("flushed_of") for field in role["fields"]}
    for field in role["fields"]:
        kept = ", persisted" if field["durable"] else ""
        kept = ", survives a crash but not a power loss" if field["name"] in buffered else kept
        kept = (
            ", history variable: only the properties read it"
            if field["display"] == "ghost"
            else kept
        )
        default = "nothing" if field["default"] in (None, [], {}) else field["default"]
        yield field["name"], f"initially {default}{kept}"
    for request in role["requests"]:
        args = "".join(f", {a['name']}: {_choices(a)}" for a in request["args"])
        yield f"request {request['name']}", request["label"] + args
    if role["timers"]:
        yield "timers", ", ".join(role["timers"])


def _choices(argument: dict[str, Any]) -> str:
    if "hi" in argument:
        return f"{argument['lo']} to {argument['hi']}"
    return " or ".join(argument["choices"]) or "depends on the parameters"


def _domain(field: dict[str, Any]) -> str:
    if field["signed"]:
        return "signed: a traitor cannot change it"
    if field["domain"] is None:
        return "a traitor cannot change it"
    return " or ".join(map(str, field["domain"]))


def _interventions(one: dict[str, Any], width: int) -> Rows:
    kinds = [kind for fault in one["menu"] for kind in NEEDS.get(fault, ())]
    kinds += [kind for kind in NEEDS["traitor"] if "lies" in one and kind not in kinds]
    kinds.append("twin")  # needs nothing of a protocol
    kinds += ["request"] if any(role["requests"] for role in one["roles"]) else []
    yield from _rows(width, *((kind, GRAMMAR[kind][0]) for kind in kinds))


def _preset(one: dict[str, Any], width: int) -> Rows:
    yield Row(f"  {one['name']}: {one['title']}", "good")
    yield from paragraph(one["text"], width, 6)
    if one["hint"]:
        yield from paragraph(f"Try this: {one['hint']}", width, 6)
    yield Row(f"      {one['query']}", "faint")


def summary(finished: Run, width: int, run: str) -> Rows:
    """The summary of a run: account, messages, verdicts, fault budget, interventions without
    effect, and the command that shows it again, which begins with `run`.
    """
    scenario, report = header(finished.scenario), finished.report()
    counts = report["counts"]
    words = ("sent", "delivered", "dropped", "duplicated", "in_flight")
    fates = ", ".join(f"{counts[word]} {word.replace('_', ' ')}" for word in words)
    kinds = ", ".join(f"{count} {kind}" for kind, count in counts["by_kind"].items())
    told = account_after(finished, len(finished.events))
    if told.lines:
        yield Row("")
    if told.title:
        yield from paragraph(told.title, width, 0, "head")
    for line in told.lines:
        lead = f"({line.number}) " if line.number else " " * 4
        yield from paragraph(line.sentence, width, 0, lead=lead)
    yield Row("")
    yield from paragraph(f"Messages: {fates}" + (f" ({kinds} sent)" if kinds else ""), width, 0)
    if senders := "; ".join(_sent_by_each(finished)):
        yield from paragraph(f"Sent by {senders}", width, 0, "faint")
    for one in report["properties"]:
        yield from _verdict(one, width)
    yield from _budget(report, width)
    if warning := scenario.get("unreachable"):
        yield from paragraph(warning, width, 0, "warn")
    for one in report["ineffective"]:
        yield from paragraph(f"Had no effect: {one['text']} ({one['sentence']})", width, 0, "warn")
    for one in report.get("unreached", ()):
        said = f"Not reached before the run was cut short: {one['text']} ({one['sentence']})"
        yield from paragraph(said, width, 0, "warn")
    yield Row(f"To run it again: {run} {quoted(scenario['text'])}", "faint")
    yield Row(f"Digest: {finished.digest()}", "faint")


def _sent_by_each(run: Run) -> Iterator[str]:
    """Such as “Node 5: 2 Election, 1 Ok”, for each node that has sent something."""
    counts: defaultdict[str | None, Counter[str]] = defaultdict(Counter)
    for event in run.events:
        if event.kind == "message-sent" and event.body is not None:
            counts[event.node][event.body.kind] += 1
    for node, place in lifelines(run.scenario).items():
        if kinds := ", ".join(f"{count} {kind}" for kind, count in sorted(counts[node].items())):
            yield f"{place.seat.title}: {kinds}"


def _verdict(one: dict[str, Any], width: int) -> Rows:
    judged = one.get("judged", True)
    where = f" (tick {one['at']}, event {one['seq']})" if judged and one["at"] is not None else ""
    status, word = (one["status"],) * 2 if judged else ("pending", "not judged")
    line = f"{SIGNS[status]} {word}: {one['title']}. {one['sentence']}{where}"
    yield from paragraph(line, width, 0, TONES[status])
    if one["reason"]:
        yield from paragraph(one["reason"], width, 4)


def _budget(report: dict[str, Any], width: int) -> Rows:
    budget = report["budget"]
    used, tolerated = budget["used"]["nodes"], budget["tolerated"]["nodes"]
    faults = [f"{kind} {n}" for kind, n in budget["used"].items() if kind != "nodes"]
    if budget["inside"]:
        line = ", ".join([f"Faulty nodes: {used}, tolerated: {tolerated}", *faults])
        yield from paragraph(line, width, 0)
    else:  # the count of nodes leaves out faults of a kind that is never tolerated
        line = f"Faults: {', '.join(faults) or 'none'}."
        line += " The protocol's guarantees do not cover this run:"
        yield from paragraph(line, width, 0, "warn")
    for sentence in budget["broken"]:
        yield from paragraph(sentence, width, 4, "warn")


def _heading(words: str, width: int) -> Rows:
    yield Row("")
    yield from paragraph(words, width, 0, "head")


def _rows(width: int, *pairs: tuple[str, str]) -> Rows:
    """Names at the left, their meanings at the right."""
    lead = max((len(name) for name, _ in pairs), default=0)
    for name, meaning in pairs:
        first, *rest = wrap(meaning, max(20, width - lead - 4), **WHOLE_WORDS) or [""]
        yield Row(f"  {name:<{lead}}  {first}".rstrip())
        yield from (Row(f"{'':{lead + 4}}{line}") for line in rest)


def paragraph(words: str, width: int, left: int, tone: str = "", lead: str = "") -> Rows:
    """Text with an indent; `lead` is put before the first line, the others are aligned to it."""
    first = " " * left + lead
    rest = " " * len(first)
    lines = wrap(words, width, initial_indent=first, subsequent_indent=rest, **WHOLE_WORDS)
    yield from (Row(line, tone) for line in lines)
