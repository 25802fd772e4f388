"""A scenario or a search result as text and as HTML, for IPython and Jupyter."""

from __future__ import annotations

from collections.abc import Iterator
from html import escape

from protocols.kernel.authoring.mutation import MUTATION
from protocols.kernel.common.errors import NotEnabled
from protocols.kernel.common.wording import quantity
from protocols.kernel.scenario.scenario import Scenario
from protocols.run import Run
from protocols.search.counterexample.counterexample import Found
from protocols.search.exhaustive.search import Exploration
from protocols.search.explain.search_verdict import said
from protocols.search.explain.violation import narrate
from protocols.search.find import Finding, Progress
from protocols.search.random_walk.walk import Wandering
from protocols.story.words.events import intervention_sentence

SearchResult = Exploration | Finding | Found | Progress | Wandering


def as_html(shown: Scenario | SearchResult) -> str:
    """Its summary, its interventions or the counterexample's explanation, and its link."""
    headline, details = _summary(shown)
    items = "".join(f"<li>{escape(one)}</li>" for one in _items(shown))
    link = escape(_link(shown))
    parts = (
        f"<p><strong>{escape(headline)}</strong> {escape(details)}</p>",
        items and f"<ul>{items}</ul>",
        link and f'<p><code style="overflow-wrap:anywhere">{link}</code></p>',
    )
    # Jupyter would read the text between two dollar signs as a formula.
    return f'<div class="tex2jax_ignore mathjax_ignore">{"".join(parts)}</div>'


def as_line(shown: Scenario | SearchResult) -> str:
    """For a terminal, and for the items of a list. It simulates nothing."""
    verdict = "" if isinstance(shown, Scenario) else verdict_of(shown)
    return f"<{type(shown).__name__}: {' '.join(filter(None, (verdict, _link(shown))))}>"


def found_in(result: SearchResult) -> Found | None:
    """The counterexample, if the search has one."""
    if isinstance(result, Found):
        return result
    return result.best if isinstance(result, Progress) else result.found


def verdict_of(result: SearchResult) -> str:
    """One or two sentences that claim no more than the search knows."""
    match result:
        case Finding():
            return said(result)
        case Exploration(verdict=verdict, found=found, bound=bound):
            proven = (result.clean, result.timeouts)
            return said(Finding(verdict, found, False, bound, 0, 0, 0, 0, *proven))
        case Progress(best=None):
            return "The search goes on, and has found no counterexample so far."
        case Progress(best=Found(steps=steps)):
            return f"The search goes on. Smallest counterexample so far: {quantity(steps, 'step')}."
        case Found(steps=steps) | Wandering(found=Found(steps=steps)):
            return f"Counterexample found: {quantity(steps, 'step')}."
        case _:
            return "No counterexample found. Random walks cannot prove that none exists."


def _link(shown: Scenario | SearchResult) -> str:
    if isinstance(shown, Scenario):
        return shown.text
    return found.scenario.text if (found := found_in(shown)) else ""


def _summary(shown: Scenario | SearchResult) -> tuple[str, str]:
    if isinstance(shown, Scenario):
        return f"{shown.protocol.title}.", " ".join(_settings(shown))
    return verdict_of(shown), _effort(shown)


def _settings(scenario: Scenario) -> Iterator[str]:
    """The parameters that differ from their defaults, after the nodes and the network."""
    protocol, network, values = scenario.protocol, scenario.network, scenario.values
    yield f"{quantity(len(protocol.places), 'node')}, seed {scenario.seed}."
    shortest = f"{network.lo} to " if network.lo < network.hi else ""
    yield f"A message takes {shortest}{quantity(network.hi, 'tick')}."
    for one in protocol.parameters:
        if values[one.name] != one.default and one.name != MUTATION:
            yield f"{one.label or one.name}: {one.print(values[one.name])}."
    if mutation := protocol.mutations.get(protocol.mutation):
        yield f"{mutation.plate()}."


def _items(shown: Scenario | SearchResult) -> list[str]:
    if isinstance(shown, Scenario):
        return [intervention_sentence(one, shown.protocol, shown.do) for one in shown.do]
    return _story(found) if (found := found_in(shown)) else []


def _effort(result: SearchResult) -> str:
    match result:
        case Finding() | Progress():
            counts = {"random walk": result.walks, "state": result.states}
        case Exploration():
            counts = {"state": result.unique}
        case Wandering():
            counts = {"random walk": result.walks}
        case _:
            counts = {}
    tried = " and ".join(quantity(count, noun) for noun, count in counts.items() if count)
    return tried and f"Tried: {tried}."


def _story(found: Found) -> list[str]:
    try:
        return [one.text for one in narrate(Run(found.scenario).finish(), found.name)]
    except NotEnabled:  # the search ignores time, so the simulation may not show the violation
        return [found.sentence]
