"""Reads the challenge that a teacher has set: a link, or the name of one in the library."""

from __future__ import annotations

from typing import NamedTuple

import protocols
from protocols import Refused, Run, Scenario
from protocols.kernel.scenario.intervention import Request
from protocols.kernel.scenario.link_text import as_slug
from protocols.search.analysis.goals import reaches
from protocols.teaching.homework.link_search import Link, links_in, read_link
from protocols.teaching.homework.rules import Rules, read_rules
from protocols.teaching.lessons.links import settings_of


class Assignment(NamedTuple):
    """`start` has no faults. `asks`: the question is whether it is possible at all.

    `code` is the value of `#src=` in the teacher's link, if that has one.
    """

    start: Scenario
    rules: Rules
    asks: bool = False
    code: str = ""


def read_assignment(text: str) -> Assignment:
    """Raises Refused if the text names no challenge."""
    links = [one for one in links_in(text) if one.query or one.fields.get("goal") or one.is_short]
    if not links:
        return _of_name(text)
    return _of_link(next((one for one in links if "goal" in one.fields), links[0]))


def caution(assignment: Assignment) -> str:
    """A sentence if the marks say little about this challenge; otherwise empty."""
    start = assignment.start
    if reaches(assignment.rules.goal, start, Run(start).finish().report()):
        return "The challenge's own run reaches the goal, so almost any change solves it."
    if assignment.asks:
        return "This challenge asks whether it can be done. No link can show that it cannot."
    return ""


def scenario_of(link: Link, slug: str) -> Scenario:
    """The run that the page opens for this link. Raises Refused."""
    return protocols.parse(
        f"{slug}/?{link.query}" if link.query else protocols.describe(slug)["first_scenario"]
    )


def slug_of(link: Link) -> str:
    """The editor of a new protocol is at `/new/`, whatever the protocol is called."""
    own = protocols.own_slugs()
    return own[0] if own and link.slug == "new" else link.slug


def _of_link(link: Link) -> Assignment:
    if link.is_short and "goal" not in link.fields:
        hint = "Open it in a browser, and give the link from the address bar."
        raise Refused("The challenge is a short link, and this command uses no network.", hint)
    if link.fields.get("src") and slug_of(link) not in protocols.own_slugs():
        hint = "Download the code in the editor, and write its file before the link."
        raise Refused("The challenge's link contains code, which this command does not run.", hint)
    run = scenario_of(link, slug_of(link))
    rules = read_rules(link.fields, run)
    # As on the page: the faults in a link are an attempt, and a challenge of the library keeps
    # its own requests.
    for known in _in_library(run.slug).values():
        same_rules = known.rules.fragment == rules._replace(locked=False).fragment
        if same_rules and settings_of(known.start) == settings_of(run):
            return known._replace(rules=known.rules._replace(locked=rules.locked))
    start = run.doing(one for one in run.do if isinstance(one, Request))
    return Assignment(start, rules, code=link.fields.get("src", ""))


def _of_name(text: str) -> Assignment:
    """`raft/split-vote`, or `split-vote` if only one protocol has a challenge of that name."""
    *place, name = map(as_slug, text.strip("/").split("/"))
    slugs = place[-1:] or protocols.catalogue()
    if name in protocols.catalogue():
        slugs = [name]
    known = {f"{slug}/{key}": one for slug in slugs for key, one in _in_library(slug).items()}
    fitting = [key for key in known if key.endswith(f"/{name}")]
    if len(fitting) == 1:
        return known[fitting[0]]
    if fitting:
        raise Refused(f"Several challenges are called “{name}”.", f"Write {' or '.join(fitting)}.")
    names = f"one of {', '.join(known)}" if known and len(slugs) == 1 else "PROTOCOL/NAME"
    hint = f"Give the challenge's link with its #goal=…, in quotes, or {names}."
    raise Refused(f"“{text[:60]}” is no challenge.", hint)


def _in_library(slug: str) -> dict[str, Assignment]:
    found = {}
    for one in protocols.describe(slug)["challenges"]:
        start = protocols.parse(one["link"])
        rules = read_rules(read_link(one["link"]).fields, start)
        found[one["name"]] = Assignment(start, rules, one["asks"])
    return found
