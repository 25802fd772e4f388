"""Every scenario that a release offered still has its link, and its run still has the same events.

Sentences in events may be rewritten. `python -m tests.released.record` wrote runs.json.
"""

from __future__ import annotations

from hashlib import sha256
from random import Random
from typing import Any

import pytest

import protocols
from protocols.kernel.scenario.link_parser import RETIRED_KEYS
from tests.released.corrections import CORRECTED, UNRELEASED
from tests.released.keeping import Entries, canonical, load
from tests.support.random_scenarios import Occurring, edited, makers

pytestmark = pytest.mark.core

SENTENCES = {"why", "rule", "reason"}  # keys of an event
RUNS = load("runs.json")
SLUGS = sorted({name.partition("/")[0] for name in RUNS})
NEWEST = list(CORRECTED)[-2]
FREE_PLAY_TICKS = 120
TYPED = {  # as people write them, for what the presets do not use
    "raft/typed/logs": "raft/?logs=111-11222-1123&until=40",
    "raft/typed/logs-and-term": "raft/?logs=1.9.12-1.9-0&term=14&until=40",
    "raft/typed/named-commands": "raft/?logs=1a1b12c-1a1b-1a&live=1&until=40",
    "raft/typed/lag": "raft/?n=3&until=40&do=lag:s1~s2:3&do=lag:s3/s2,s1:4",
    "raft/typed/running-timer": "raft/?n=3&until=40&do=fire:s3.election.running@25",
    "raft/typed/twin": "raft/?n=3&until=40&do=twin:s2:s1/s3@0&do=fire:s2_b.election.running@3",
    "raft/typed/named-lie": "raft/?n=3&live=1&until=40&do=traitor:s2:other_command@24"
    "&do=request:s2:submit:command=a@25&do=traitor:s2:person@30",
    "raft/typed/single-lie": "raft/?n=3&live=1&until=40&do=traitor:s2:person@24"
    "&do=request:s2:submit:command=a@25&do=say:s2~s1.AppendEntries.2:other_command",
    "pbft/typed/opposite-twins": "pbft/?do=twin:0:2,client/3@0&do=twin:1:3/2,client@0",
    "paxos/typed/accepted": "paxos/?accepted=1x-1x-0&do=request:p2:propose:value=y@0",
    "paxos/typed/promised": "paxos/?accepted=1x.3-0.3-0&do=request:p2:propose:value=y@0",
    "ring-election/typed/order": "ring-election/?order=7-2-5-3&do=request:2:elect@0",
    "chandy-lamport/typed/coins": "chandy-lamport/?coins=10-3-0&do=request:1:snapshot@2",
}


def links(slug: str) -> dict[str, str]:
    """The canonical links of all scenarios that a protocol offers, by the names of their entries.

    Each preset stands there twice: the second time with another seed and random delays, which
    follow from the names of messages and timers.
    """
    about = protocols.describe(slug)
    typed = {name: link for name, link in TYPED.items() if name.startswith(f"{slug}/")}
    found = {name: protocols.parse(link).text for name, link in typed.items()}
    for one in about["presets"]:
        name = f"{slug}/preset/{one['name']}"
        found[name] = protocols.preset(slug, one["name"]).text
        found[f"{name}/random-network"] = on_random_network(found[name])
    for one in about["challenges"]:
        found[f"{slug}/challenge/{one['name']}"] = one["link"].partition("#")[0]
    for one in about["accidents"]:
        do = "".join(f"&do={intervention}" for intervention in one["do"])
        link = protocols.parse(f"{slug}/?{one['given']}{do}").text
        found[f"{slug}/accident/{one['name']}"] = link
    return found


def free_play_links(slug: str) -> dict[str, str]:
    """The newest release's free play: as it opens, with requests, and with faults too.

    A later release may open free play with another link. These links must keep their runs.
    """
    opened = protocols.describe(slug)["free_play"]
    plain = protocols.parse(opened)._replace(until=FREE_PLAY_TICKS)
    here = Occurring(plain, protocols.Run(plain).finish(), Random(slug))
    asked = edited(plain, here, ["request"], 8)
    tolerated = edited(asked, here, makers(type(plain.protocol), gentle=True), 6)
    every_kind = asked
    for kind in makers(type(plain.protocol)):
        every_kind = edited(every_kind, here, [kind], 1)
    name = f"{slug}/free-play/{NEWEST}"
    return {
        name: opened,
        f"{name}/requests": asked.text,
        f"{name}/some-faults": tolerated.text,
        f"{name}/every-fault": every_kind.text,
    }


def on_random_network(link: str) -> str:
    slug, _, query = link.partition("?")
    kept = [pair for pair in query.split("&") if not pair.startswith(("seed=", "net="))]
    return protocols.parse(f"{slug}?{'&'.join(kept)}&seed=7&net=1-4").text


def outcome(link: str) -> dict[str, str]:
    """How the run ends, and the sha256 of its canonical events without the sentences in them."""
    run = protocols.Run(protocols.parse(link)).finish()
    kept = ({k: v for k, v in one.as_dict().items() if k not in SENTENCES} for one in run.events)
    digest = sha256("\n".join(map(canonical, kept)).encode()).hexdigest()
    return {"ends": run.report()["end"]["reason"], "events": digest}


def outcomes(entry: dict[str, Any]) -> list[dict[str, str]]:
    """The outcome in the first release that offered the run, then that of each correction."""
    corrected = entry.get("corrected", {})
    first = {"ends": entry["ends"], "events": entry["events"]}
    return [first, *(corrected[release] for release in CORRECTED if release in corrected)]


def corrected_in(release: str) -> set[str]:
    return {name for names in CORRECTED[release].values() for name in names}


def with_correction(entry: dict[str, Any], now: dict[str, str]) -> dict[str, Any]:
    return entry | {"corrected": entry.get("corrected", {}) | {UNRELEASED: now}}


def with_new_runs(recorded: Entries) -> Entries:
    """The recorded entries, those of new scenarios, and the outcomes of unreleased corrections."""
    by_protocol = (links(slug) | free_play_links(slug) for slug in protocols.catalogue())
    offered = {name: link for found in by_protocol for name, link in found.items()}
    new = {name: link for name, link in offered.items() if name not in recorded}
    entries = recorded | {name: {"link": link, **outcome(link)} for name, link in new.items()}
    for name in corrected_in(UNRELEASED) & entries.keys():
        entries[name] = with_correction(entries[name], outcome(entries[name]["link"]))
    return entries


def without_retired_keys(link: str) -> str:
    for key in RETIRED_KEYS.get(link.partition("/")[0], ()):
        link = link.replace(f"&{key}=1", "")
    return link


def entries_of(slug: str) -> Entries:
    return {name: entry for name, entry in RUNS.items() if name.startswith(f"{slug}/")}


@pytest.mark.parametrize("slug", SLUGS)
def test_scenarios_keep_their_links(slug: str):
    recorded = {name: entry["link"] for name, entry in entries_of(slug).items()}
    released = {name: without_retired_keys(link) for name, link in recorded.items()}
    now = {name: link for name, link in released.items() if "/free-play/" in name} | links(slug)
    changed = [
        f"{name}\n  was {link}\n  now {now.get(name)}"
        for name, link in released.items()
        if now.get(name) != link or protocols.parse(recorded[name]).text != link
    ]
    assert not changed, "\n".join(["", *changed])


@pytest.mark.parametrize("slug", SLUGS)
def test_runs_keep_their_events(slug: str):
    changed = [
        f"{name}: python -m protocols run '{entry['link']}'"
        for name, entry in entries_of(slug).items()
        if outcome(entry["link"]) != outcomes(entry)[-1]
    ]
    assert not changed, "\n".join(["other events than in the release:", *changed])
