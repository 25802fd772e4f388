"""What every protocol of the library keeps, known by its description alone."""

import json
import re
from collections import defaultdict

import pytest

import protocols
from protocols import Run, errors, limits
from protocols.kernel import Fault
from protocols.kernel.common.values import freeze, thaw
from protocols.kernel.execution.handler_step import run_handler
from protocols.kernel.execution.state_machine import StateMachine
from protocols.kernel.simulation.simulation import Simulation
from protocols.search.analysis.conditions import unmet
from protocols.search.analysis.sweep import Sweep, points, theory
from tests.support.kernel.audit import audit
from tests.support.kernel.campaign import campaign
from tests.support.library.optional_parts import has_part
from tests.support.library.preset_runs import preset_run
from tests.support.protocol_facts import facts_of, where_to_say
from tests.support.variants import sampled

SLUGS = protocols.catalogue()
PRESETS = [(slug, one.name) for slug in SLUGS for one in protocols.get(slug).presets]
CHANGES = [(s, one.name) for s in SLUGS for one in protocols.get(s).presets if one.action]
SIBLINGS = [
    (s, one.name, one.beside) for s in SLUGS for one in protocols.get(s).presets if one.beside
]
DIFFERS = "How this model differs from its source"
ID = re.compile(r"[a-z][a-z0-9]*(-[a-z0-9]+)*")
LIT = re.compile(r"[A-Za-z0-9_.-]+")
LABEL = 36  # characters: the button is 288 px wide
HEADLINE = 120  # characters: three lines on a phone
LINES = 150  # events; the golden of a longer run omits them, because nobody would read it


@pytest.fixture(params=SLUGS)
def slug(request):
    return request.param


@pytest.fixture
def protocol(slug):
    return protocols.get(slug)


@pytest.fixture
def told(slug):
    return protocols.describe(slug)


# --- The description ---------------------------------------------------------------------------


def test_it_can_be_described_in_json(told):
    assert json.loads(json.dumps(told)) == told
    assert ID.fullmatch(told["slug"])
    for name in ("title", "subtitle", "family", "timing", "links"):
        assert told[name], name


def test_the_essay_has_its_parts_in_order(protocol):
    essay = protocol.essay()
    headings = re.findall(r"^## (.+)$", essay, re.MULTILINE)
    assert headings[0] == "The idea" and headings[-3:] == [DIFFERS, "What to look for", "Sources"]
    first = essay.partition("\n")[0]
    assert 10 < len(first) < 100 and first.endswith(".")


def test_the_essay_says_that_it_follows_its_first_source(told):
    (section,) = (one for one in told["essay"] if one["heading"] == DIFFERS)
    follows, source = section["paragraphs"][0], told["sources"][0]
    authors = re.findall(r"[A-Z]\w{2,}", re.split(r"[:,]", source)[0])
    assert follows.startswith("This model follows ") and any(one in follows for one in authors)


def test_names_are_written_as_the_grammar_wants_them(told):
    for message in told["messages"]:
        assert re.fullmatch(r"[A-Z][A-Za-z0-9]*", message["kind"]) and message["doc"]
        for field in message["fields"]:
            assert re.fullmatch(r"[a-z][a-z0-9_]*", field["name"])
            for value in field["domain"] or []:
                assert LIT.fullmatch(str(value)), "a lie must be sayable in a link"
    for one in told["parameters"]:
        assert re.fullmatch(r"[a-z][a-z0-9_]*", one["name"])
        assert all(LIT.fullmatch(choice) for choice in one["choices"])
    for role in told["roles"]:
        assert role["title"], f"{role['name']} needs a sentence"
        for request in role["requests"]:
            assert request["label"]
            assert all(LIT.fullmatch(c) for arg in request["args"] for c in arg["choices"])


def test_nodes_have_ids_titles_and_places(protocol):
    places = protocol().places
    assert 1 <= len(places) <= limits.nodes_max
    assert all(re.fullmatch(r"[a-z0-9]+", node) for node in places)
    assert len({place.seat.title for place in places.values()}) == len(places)
    assert {place.seat.role for place in places.values()} <= set(protocol.roles)


def test_the_budget_speaks_of_the_menu(protocol):
    budget = protocol().tolerates()
    for preset in (None, *protocol.presets):
        query = preset.query if preset else ""
        named = protocols.parse(f"{protocol.slug()}/?{query}").protocol.tolerates()
        assert named.counting | named.free <= protocol.faults, query
    assert not budget.counting & budget.free
    assert bool(protocol.strategies()) == (Fault.TRAITOR in protocol.faults)
    assert 0 <= budget.nodes <= len(protocol().places)


def test_properties_have_names_and_sentences(protocol):
    names = [one.name for one in protocol.properties]
    assert len(set(names)) == len(names) > 0
    assert "safety" in {str(one.nature) for one in protocol.properties}
    assert all(one.sentence and not one.sentence.endswith(".") for one in protocol.properties)


def test_every_parameter_can_stand_at_both_its_ends(told):
    for one in told["parameters"]:
        ends = {"int": (one["lo"], one["hi"]), "switch": (0, 1), "decimal": ("0", "1")}
        for value in ends.get(one["type"], one["choices"]):
            text = f"{told['slug']}/?{one['name']}={value}"
            try:
                scenario = protocols.parse(text)
            except errors.BadParameter:
                continue  # the parameters do not fit each other
            run = Run(scenario)
            run.extend(2_000)
            assert run.events


# --- Presets -----------------------------------------------------------------------------------


@pytest.mark.parametrize(("slug", "name"), PRESETS)
def test_a_preset_is_worth_opening(slug, name):
    run = preset_run(slug, name)
    one = next(one for one in protocols.get(slug).presets if one.name == name)
    report = run.report()
    assert ID.fullmatch(name) and one.title and one.text
    assert report["ineffective"] == [], "a preset's changes must show"
    assert not report["end"]["reason"].startswith("limit")
    assert "%" not in run.scenario.text and protocols.parse(run.scenario.text) == run.scenario
    audit(run)
    red = [p for p in report["properties"] if (p["type"], p["status"]) == ("safety", "violated")]
    assert not (red and report["budget"]["inside"])
    check_headline(run)


def check_headline(run):
    text = run.report()["result"]["text"]
    assert len(text) <= HEADLINE and (text or not has_part(run.scenario.slug, "result_of"))


@pytest.mark.parametrize(("slug", "name"), CHANGES)
def test_the_suggested_change_does_what_the_text_promises(slug, name):
    one = next(one for one in protocols.get(slug).presets if one.name == name)
    assert one.hint, "a hint says what to expect of the change"
    changed = Run(protocols.parse(f"{slug}/?{one.changed_query()}")).finish()
    assert changed.scenario != protocols.preset(slug, name)
    assert 4 < len(one.action.label) <= LABEL and one.action.label[0].isupper()
    assert changed.report()["ineffective"] == [], "each change must show"
    assert one.action.leads_to, "a promise is needed to compare with"
    assert unmet(changed, one.action.leads_to) == []
    original = preset_run(slug, name)
    if name in facts_of(slug).actions_without_effect:
        assert changed.digest() == original.digest()
    else:
        assert unmet(original, one.action.leads_to), (
            "`leads_to` also holds without the change. Name an outcome that differs, or say why in "
            + where_to_say(slug, "actions_without_effect")
        )
    check_headline(changed)


@pytest.mark.parametrize("slug", SLUGS)
def test_the_headline_names_a_liveness_property_that_is_not_reached(slug):
    for one in protocols.get(slug).presets[:3]:
        report = Run(protocols.preset(slug, one.name)._replace(until=2)).finish().report()
        liveness = [row for row in report["properties"] if row["type"] == "liveness"]
        pending = [row["title"] for row in liveness if row["status"] == "pending"]
        if pending and not report["result"]["broken"]:
            assert report["result"]["text"].startswith(f"{pending[0]} is not reached. ")
        else:
            assert "is not reached" not in report["result"]["text"]


def test_presets_have_different_names_and_scenarios(protocol):
    names = [one.name for one in protocol.presets]
    texts = [protocols.preset(protocol.slug(), name).text for name in names]
    assert len(set(names)) == len(names) >= 2
    assert len(set(texts)) == len(texts)


@pytest.mark.parametrize(("slug", "name", "sibling"), SIBLINGS)
def test_a_sibling_is_another_preset_that_somebody_cannot_tell_apart(slug, name, sibling):
    assert sibling != name
    mine, other = (preset_run(slug, n) for n in (name, sibling))
    nodes = mine.scenario.protocol.places
    views = [protocols.same_view(mine.events, other.events, node) for node in nodes]
    assert any(view.whole for view in views) and not all(view.whole for view in views)


TICK, MESSAGES = re.compile(r"[Tt]icks? (\d+)"), re.compile(r"(\d+) messages")
PRESETS_WITH_NUMBERS = [
    (slug, one.name)
    for slug in SLUGS
    for one in protocols.get(slug).presets
    if TICK.search(one.text) or MESSAGES.search(one.text)
]


@pytest.mark.parametrize(("slug", "name"), PRESETS_WITH_NUMBERS)
def test_the_numbers_in_a_preset_s_text_are_those_of_its_run(slug, name):
    """“tick 14” is a tick at which something happens, “12 messages” how many are sent."""
    run = preset_run(slug, name)
    text = next(one.text for one in protocols.get(slug).presets if one.name == name)
    counts = run.report()["counts"]
    ticks = {event.at for event in run.events}
    sent = {counts["sent"], *counts["by_kind"].values()}
    assert {int(tick) for tick in TICK.findall(text)} <= ticks, text
    assert {int(number) for number in MESSAGES.findall(text)} <= sent, text


@pytest.mark.core
@pytest.mark.parametrize(("slug", "name"), PRESETS)
def test_golden(slug, name, golden):
    run = preset_run(slug, name)
    golden(f"presets/{slug}/{name}.txt", transcript(run))


def transcript(run):
    """The run in words: its events, or their number if it is long, and its counts and verdicts."""
    report = run.report()
    told = [f"{event.at:>5}  {text}" for event, text in zip(run.events, run.texts, strict=True)]
    if len(told) > LINES:
        told = [f"{len(told)} events, of which the last is:", told[-1]]
    verdicts = [f"{p['name']}: {p['status']}. {p['reason']}".strip() for p in report["properties"]]
    counts = ", ".join(f"{k} {v}" for k, v in report["counts"].items() if k != "by_kind")
    ending = [counts, *verdicts, *report["budget"]["broken"], f"digest {run.digest()[:16]}"]
    return "\n".join([run.scenario.text, "", *told, "", *ending, ""])


def test_goldens_are_of_presets_that_exist(golden_files):
    assert golden_files <= {f"{slug}/{name}.txt" for slug, name in PRESETS}


@pytest.fixture
def golden_files(request):
    folder = request.config.rootpath / "tests" / "golden" / "presets"
    return {path.relative_to(folder).as_posix() for path in folder.glob("*/*.txt")}


# --- Mutations ---------------------------------------------------------------------------------


@pytest.mark.parametrize("slug", [slug for slug in SLUGS if protocols.get(slug).mutations])
def test_a_mutation_says_what_it_does_and_a_preset_shows_it(slug):
    """With it the property is red; in the same scenario of the protocol as it should be, not."""
    protocol = protocols.get(slug)
    names = {one.name for one in protocol.properties}
    found = [preset_run(slug, one.name) for one in protocol.presets]
    for name, one in protocol.mutations.items():
        assert ID.fullmatch(name) and one.label[0].isupper() and one.sentence.endswith(".")
        assert one.breaks and set(one.breaks) <= names
        shows = [run for run in found if run.scenario.protocol.mutation == name]
        assert shows, f"no preset shows {name}"
        assert any(red(run) & set(one.breaks) for run in shows), name
        for mended in (Run(run.scenario.mended()).finish() for run in shows):
            # A property such as accountable safety is about runs with too many traitors.
            tolerated = mended.scenario.protocol.tolerates().nodes
            promised = one.breaks if len(mended.world.traitors) > tolerated else names
            assert red(mended).isdisjoint(promised), f"{name}: is it the mutation?"


def red(run):
    """The names of the properties that are violated in the end."""
    properties = run.report()["properties"]
    return {one["name"] for one in properties if one["status"] == "violated"}


# --- Handlers ----------------------------------------------------------------------------------


@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_every_event_is_told_in_a_plain_sentence(slug):
    for run in campaign(slug)[:40]:
        for event, text in zip(run.events, run.texts, strict=True):
            assert text.strip() and "\n" not in text, event
            unfilled = re.search(r"\{[a-z_]+\}", text) and not event.kind.startswith("network")
            assert not unfilled, "a template that was not filled in"


@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_every_send_says_why(slug):
    for run in campaign(slug)[:40]:
        for event in run.events:
            assert event.kind != "message-sent" or event.why or not has_part(slug, "reasons"), event


@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_a_field_is_of_one_kind_for_ever(slug):
    """True equals 1 and () equals [] and {}: where a field mixed them, states would be confused."""
    kinds = defaultdict(set)
    for run in campaign(slug)[:60]:
        for event in run.events:
            role = run.scenario.protocol.places[event.node].seat.role if event.node else None
            for name, value in (*event.state, *(event.body.pairs() if event.body else ())):
                kinds[role if (name, value) in event.state else event.body.kind, name].add(
                    type(value)
                )
    for place, found in kinds.items():
        assert not found >= {bool, int}, place
        containers = {one for one in found if issubclass(one, (tuple, frozenset))}
        assert len(containers) <= 1, place


class Checking(StateMachine):
    """Runs every handler twice, the second time from a state frozen anew, and forgets often."""

    def _run(self, node, state, stimulus, outcomes):
        found = super()._run(node, state, stimulus, outcomes)
        if not isinstance(found, BaseException):
            again = tuple(freeze(thaw(value)) for value in self._states[state])
            assert again == self._states[state]
            place = self.places[node]
            one, two = (
                run_handler(place, held, stimulus, outcomes)
                for held in (self._states[state], again)
            )
            assert one == two
        return found

    def step(self, node, state, stimulus, toss):
        if len(self._steps) % 7 == 3:
            self._steps.clear()
        return super().step(node, state, stimulus, toss)


@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_handlers_depend_on_nothing_but_state_and_event(slug):
    for run in campaign(slug)[:20]:
        checked = Simulation(run.scenario, Checking(run.scenario.protocol))
        while checked.advance():
            pass
        assert checked.events == run.events


FORMULAS = [(slug, number) for slug in SLUGS for number in range(len(protocols.get(slug).formulas))]


@pytest.mark.parametrize(("slug", "number"), sampled(FORMULAS))
def test_a_formula_says_what_runs_show(slug, number, scale):
    """Over a sweep: to the unit where it is exact, else within four errors of the mean."""
    one = protocols.get(slug).formulas[number]
    walks = next(each for each in protocols.get(slug).parameters if each.name == one.over)
    last, step, seeds = (5, 1, 2) if one.exact else (6, 3, 50 * scale)
    values = range(walks.lo, min(walks.hi, walks.lo + last) + 1, step)
    sweep = Sweep(one.over, tuple(map(str, values)))
    said = 0
    for point in points(protocols.parse(f"{slug}/?"), sweep, seeds, one):
        if one in point.theory:
            shown = {(each.name, each.unit): each for each in point.measures}
            found = shown[one.measure, one.unit]
            off = abs(float(found.mean) - point.theory[one])
            assert off <= (0 if one.exact else 4 * found.deviation / found.runs**0.5), point
            said += 1
    assert said > 1, "its curve is a point at most"


def exact_values(slug, name):
    """What the exact formulas say of a preset; mostly nothing, because something goes wrong."""
    return {one: value for one, value in theory(protocols.preset(slug, name)).items() if one.exact}


@pytest.mark.parametrize(("slug", "name"), [one for one in PRESETS if exact_values(*one)])
def test_what_theory_says_of_a_preset_is_so(slug, name):
    shown = protocols.measure(protocols.preset(slug, name), 2)
    for one, value in exact_values(slug, name).items():
        found = [m.mean for m in shown if (m.name, m.unit) == (one.measure, one.unit)]
        assert found == [value], one.text
