"""Parts of a `Progress` that several files in tests/protocol_facts/ share."""

from protocols import Run
from tests.support.library.reading import sends

NO_RESENDING = "the algorithm assumes reliable channels and sends no message again"
TOO_MANY = "more than f nodes may fail, and a restarted node has forgotten its votes"
NEEDS_RELIABLE_CHANNELS = {
    "drop": NO_RESENDING,
    "cut": NO_RESENDING,
    "crash": TOO_MANY,
    "traitor": TOO_MANY,
}
NEVER_REPEATED = "a message is lost, and the algorithm never sends it again"
LOSSES = {
    "drop": NEVER_REPEATED,
    "cut": NEVER_REPEATED,
    "crash": "messages to the node are lost, and it forgets its state",
}
LATE_COPY = {"copy": "a copy of a request arrives after its release and is never released"}
BROADCAST_LOST = "a broadcast is lost, and the protocol never sends it again"
LOGS_IN_MEMORY = "the servers keep their updates only in memory, and the last copy is lost"


def values_of(run: Run, field: str) -> dict:
    """Of the nodes that have neither crashed nor lied."""
    faulty = {one.node for one in run.events if one.kind in ("node-crashed", "node-turned")}
    nodes = run.report()["nodes"].items()
    return {node: one["state"][field] for node, one in nodes if node not in faulty}


def have_decided(run: Run, _tick: int) -> bool:
    return None not in values_of(run, "decision").values()


def honest_states(run):
    """Of the nodes that run and do not lie."""
    away = {*run.world.down, *run.world.traitors}
    return {node: one["state"] for node, one in run.report()["nodes"].items() if node not in away}


def has_finalised_more(before, after):
    return any(after[name].final_count > node.final_count for name, node in before.items())


def changes_by_request(run, tick):
    made = [one for one in run.events if one.kind == "request-made" and one.at == tick]
    return dict(made[-1].state) if made else None


def running(run):
    """The fields of each running node, by its id."""
    nodes = run.report()["nodes"].items()
    return {
        node: {"instance": 1} | one["state"] for node, one in nodes if node not in run.world.down
    }


def began_instance(run, tick):
    """The instance that the request at the tick began; None if it began none."""
    made = (one for one in run.events if one.at == tick and one.kind == "request-made")
    return next((dict(one.state).get("instance") for one in made), None)


def has_committed(run, tick):
    """Every running node has committed that transaction, even if it has since begun the next."""
    wanted, instances, committed = began_instance(run, tick), {}, set()
    for event in run.events:
        changed = dict(event.state)
        instances[event.node] = changed.get("instance", instances.get(event.node, 1))
        if (instances[event.node], changed.get("state")) == (wanted, "committed"):
            committed.add(event.node)
    return committed >= running(run).keys()


def has_elected(run, tick):
    nodes = running(run)
    wanted = (began_instance(run, tick), max(nodes, key=int))
    return all((one["instance"], str(one["leader"])) == wanted for one in nodes.values())


def request_at(run, tick):
    return next((e for e in run.events if e.kind == "request-made" and e.at == tick), None)


def state_of(run, node):
    return run.report()["nodes"][node]["state"]


def raft_has_committed(run, tick):
    """The entry that the request has appended is applied."""
    request = request_at(run, tick)
    written = request and dict(request.state).get("written")
    if not written:
        return False
    return state_of(run, request.node)["applied"].get(str(len(written)), "").startswith(written[-1])


def has_appended(field):
    """The list in that field of the node that got the request has grown by the request's letter."""

    def has_served(run, tick):
        request = request_at(run, tick)
        length = 0
        for event in run.events if request else ():
            entries = dict(event.state).get(field) if event.node == request.node else None
            if entries is not None:
                new, length = entries[length:], len(entries)
                if event.at > tick and any(entry.endswith(letter_in(request)) for entry in new):
                    return True
        return False

    return has_served


def has_received(kind, letter_of):
    """The node that got the request has since received such a message about the same letter."""

    def has_served(run, tick):
        request = request_at(run, tick)
        delivered = (e for e in run.events if e.kind == "message-delivered" and e.at >= tick)
        answers = (e.body for e in delivered if e.node == request.node and e.body.kind == kind)
        return bool(request) and letter_in(request) in map(letter_of, answers)

    return has_served


def letter_in(request):
    [letter] = dict(dict(request.more)["args"]).values()
    return letter


def changes_after_request(run, tick, field):
    """The values that the field takes at the node that got a request at the tick."""
    asked = [one.node for one in run.events if one.kind == "request-made" and one.at == tick]
    later = (dict(one.state) for one in run.events if one.at >= tick and one.node in asked)
    return [state[field] for state in later if field in state]


def has_entered(run, tick):
    return "inside" in changes_after_request(run, tick, "section")


def states_of(run):
    return {node: one["state"] for node, one in run.report()["nodes"].items()}


def order_has_ended(first_message, last_messages):
    """The order that was placed at the tick has ended, and the customer has heard of it."""

    def has_served(run, tick):
        before = {e.body.instance for e in sends(run, first_message) if e.at < tick}
        placed = {e.body.instance for e in sends(run, first_message) if e.at == tick} - before
        heard = (e.body for e in run.events if e.kind == "message-delivered")
        return any(one.kind in last_messages and one.instance in placed for one in heard)

    return has_served


def changes_at_client(run, tick, field):
    """The values that the field takes, from the tick on, at the node that got a request then."""
    nodes = {one.node for one in run.events if one.at == tick and one.kind == "request-made"}
    events = (one for one in run.events if one.at >= tick and one.node in nodes and one.state)
    return [state[field] for one in events if field in (state := one.as_dict()["state"])]


def is_told(result):
    return lambda run, tick: changes_at_client(run, tick, "told")[:2] == ["", result]


def records(field):
    """The client adds each finished request to this history variable."""
    return lambda run, tick: bool(changes_at_client(run, tick, field))
