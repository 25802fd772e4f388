"""Compares what a scenario's suggested change promises with what the changed run does."""

import json
import re


def unmet(run, leads_to):
    """The promises that the finished run does not keep; `Action` in the kernel lists the forms."""
    return [promise for promise in leads_to if not kept(run, promise)]


def kept(run, promise):
    if timed := re.fullmatch(r"tick (\d+): (.+)", promise):
        return kept_at(run.events, int(timed[1]), timed[2])
    report = run.report()
    if promise.startswith("sent="):
        return report["counts"]["sent"] == int(promise.removeprefix("sent="))
    if "." in promise:
        return field_matches({node: one["state"] for node, one in report["nodes"].items()}, promise)
    found = {one["name"]: one["status"] in ("holds", "witnessed") for one in report["properties"]}
    return found[promise.removeprefix("not ")] != promise.startswith("not ")


def kept_at(events, tick, promise):
    verb, _, message = promise.partition(" ")
    if verb in ("sent", "delivered", "dropped"):
        return any((e.at, e.kind, e.message) == (tick, f"message-{verb}", message) for e in events)
    states = {}
    for event in events:
        if event.state and event.at <= tick:
            states.setdefault(event.node, {}).update(event.as_dict()["state"])
    return field_matches(states, promise)


def field_matches(states, promise):
    part = "~" in promise and "=" not in promise.partition("~")[0]
    place, _, wanted = promise.partition("~" if part else "=")
    node, _, field = place.partition(".")
    if field not in states.get(node, {}):  # the change may add the node
        return False
    value = states[node][field]
    text = value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)
    return wanted in text if part else wanted == text
