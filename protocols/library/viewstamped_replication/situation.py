"""Viewstamped Replication: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, as_far_as_fits, situation, try_this

from .._shared.common.invented_values import never_requested
from .._shared.common.leader_situation import partition_around, successors
from .._shared.storage.client_updates import value_of
from .._shared.texts.verb_agreement import with_verb
from .client import Client
from .display import result_of
from .messages import Prepare, RecoveryResponse, Reply, StartViewChange
from .rules import Replica
from .states import NORMAL, RECOVERING, VIEW_CHANGE

if TYPE_CHECKING:
    from . import ViewstampedReplication


@situation
def how_things_stand(protocol: ViewstampedReplication, view: NetworkView) -> str | Problem | None:
    if view.broken and not protocol.saves_view:
        return Problem("Broken", way_out=WayOut("Save the view number", parameters="saves_view=1"))
    stated = _service(protocol, view)
    if isinstance(stated, Problem):
        return stated
    return _invented_operation(view) or stated


def _invented_operation(view: NetworkView) -> Problem | None:
    """A view change can choose the log with a false operation, which all replicas then execute."""
    for lie in view.lies(Prepare):
        false, number = lie.message.entry, lie.message.number
        replicas = [one for one in view.each(Replica) if len(one.executed) >= number]
        if {one.executed[number - 1] for one in replicas} == {false}:
            return never_requested(replicas, "executed", f"executed operation {value_of(false)}")
    return None


def _service(protocol: ViewstampedReplication, view: NetworkView) -> str | Problem | None:
    """A replica that is down or recovering has lost its log, and counts for no majority."""
    running = view.up(Replica)
    intact = [one for one in running if one.status != RECOVERING]
    if len(intact) < protocol.majority:
        return _too_many_crashes(protocol, view, intact)
    ids, primary = [one.id for one in intact], protocol.latest_primary(running)
    loyal = [
        one.id
        for one in intact
        if primary and one.latest_view() <= primary.view and view.reaches(primary, one)
    ]
    able = [view.get(one, Replica) for one in successors(view, ids, protocol.majority, loyal)]
    if primary and sum(view.reaches(one, primary) for one in loyal) >= protocol.majority:
        return _isolated_client(view, [primary, *able]) or _in_service(protocol, view, primary)
    if able:
        return _isolated_client(view, able) or _view_change(protocol, view, able)
    stated = _without_majority(protocol, view, primary, ids)
    if isinstance(stated, Problem):
        return _majority_after_recovery(protocol, view, intact) or stated
    return stated


def _majority_after_recovery(
    protocol: ViewstampedReplication, view: NetworkView, intact: list[Replica]
) -> str | Problem | None:
    """Says which replicas complete a majority once they have recovered. None if none do.

    A replica keeps the responses of replicas that it no longer reaches.
    """
    returning = []
    for replica in view.up(Replica):
        if replica.status == RECOVERING:
            near = [other for other in intact if view.connected(replica, other)]
            if _gets_enough_responses(protocol, replica, near, {}):
                returning.append(replica)
    voters = [replica.id for replica in (*intact, *returning)]
    able = [view.get(voter, Replica) for voter in successors(view, voters, protocol.majority)]
    if not (returning and able):
        return None
    recovering = with_verb([replica.title for replica in returning], "is", "are")
    said = f"{recovering} recovering. Until then, there is no majority."
    return _isolated_client(view, able) or said


def _without_majority(
    protocol: ViewstampedReplication, view: NetworkView, primary: Replica | None, intact: list[str]
) -> str | Problem | None:
    """Says who waits: a client, or else the replicas."""
    if client := next((one for one in view.each(Client) if one.pending), None):
        is_alone = not any(view.connected(client, one) for one in intact)
        if primary and is_alone and (problem := _isolated_client(view, [primary])):
            return problem
        consequence, kind = f"{_no_reply(view, client)}, and no majority can act", "majority"
        lack = f"{client.title} gets no reply to operation {value_of(client.pending[0])}"
    elif primary is None or any(one.status == VIEW_CHANGE for one in view.up(Replica)):
        consequence, kind = "no view change can finish", "view change"
        lack = consequence
    else:
        return as_far_as_fits(
            result_of(protocol, view), "A new operation would have to wait for a majority."
        )
    problem = view.blocked(consequence, primary, intact, protocol.majority, kind=kind)
    if problem and (recovering := _recovering(view, "does", "do")):
        said = f"{recovering} not count for a majority while recovering, so {lack}."
        return problem._replace(sentence=said)
    return problem


def _recovering(view: NetworkView, singular: str, plural: str) -> str:
    titles = [one.title for one in view.up(Replica) if one.status == RECOVERING]
    return with_verb(titles, singular, plural) if titles else ""


def _no_reply(view: NetworkView, client: Client) -> str:
    operation = f"operation {value_of(client.pending[0])}"
    if any(client.pending[0] in one.executed for one in view.each(Replica)):
        return f"{operation} is executed, but {client.title} gets no reply"
    return f"{client.title} gets no reply to {operation}"


def _in_service(protocol: ViewstampedReplication, view: NetworkView, primary: Replica) -> str:
    said = result_of(protocol, view)
    if client := next((one for one in view.up(Client) if one.pending), None):
        operation = f"operation {value_of(client.pending[0])}"
        waits = f"{client.title} waits for the reply to {operation}."
        if client.pending[0] in primary.executed:
            waits = f"It has executed {operation}; {client.title} waits for the reply."
        said = as_far_as_fits(f"{primary.title} is the primary of view {primary.view}.", waits)
    if recovering := _recovering(view, "is", "are"):
        return as_far_as_fits(said, f"{recovering} recovering.")
    return said


def _isolated_client(view: NetworkView, primaries: list[Replica]) -> Problem | None:
    """Finds a waiting client that is cut off from the primary and from all possible successors."""
    for client in view.each(Client):
        if not client.pending or any(_will_be_answered(view, p, client) for p in primaries):
            continue
        if problem := view.blocked(_no_reply(view, client), client, primaries, 1, kind=client.id):
            return problem
    return None


def _will_be_answered(view: NetworkView, primary: Replica, client: Client) -> bool:
    """Once the primary has the request, the client need not reach it any more."""
    if client.pending[0] not in primary.log or not view.reaches(primary, client):
        return False
    is_executed = client.pending[0] in primary.log[: primary.commit]
    return not is_executed or any(one.receiver == client.id for one in view.in_flight(Reply))


def _view_change(protocol: ViewstampedReplication, view: NetworkView, able: list[Replica]) -> str:
    latest = max(able, key=lambda one: one.view)
    primary = view.get(latest.primary(), Replica)
    if latest.status == VIEW_CHANGE:
        changing = (o.title for o in able if (o.status, o.view) == (VIEW_CHANGE, latest.view))
        change = f"the change to view {latest.view}, whose primary is {primary.title}"
        started = f"{with_verb(changing)} started {change}."
        return as_far_as_fits(started, _without_timeout(view, latest))
    state = "is paused" if primary.id in view.paused else "has lost its majority"
    if primary.id in view.down or primary.status == RECOVERING:
        state = "has crashed"
    cause = f"{primary.title}, the primary, {state}."
    return f"{cause} The backups wait for their view timeout."


def _without_timeout(view: NetworkView, changing: Replica) -> str:
    for lie in view.lies(StartViewChange):
        if lie.message.view == changing.view and lie.fate == "delivered":
            return f"{view.name_of(lie.sender)} asked for view {changing.view} without a timeout."
    return ""


def _too_many_crashes(
    protocol: ViewstampedReplication, view: NetworkView, intact: list[Replica]
) -> str | Problem:
    for one in view.up(Replica):
        if one.status == RECOVERING and _may_recover(protocol, view, one, intact):
            others = [other for other in intact if other.status == NORMAL]
            unheard = [other for other in others if other.id not in one.responses]
            blocked = view.blocked(f"{one.title} cannot recover", one, unheard, kind=one.id)
            return blocked or f"{one.title} is recovering. Until then, there is no majority."
    lost = f"{protocol.n - len(intact)} of {protocol.n} replicas have lost their logs"
    return Problem("Stuck", f"{lost}, and a replica can recover its log only from a majority.")


def _may_recover(
    protocol: ViewstampedReplication, view: NetworkView, replica: Replica, intact: list[Replica]
) -> bool:
    """Replicas may have answered it before they crashed."""
    if protocol.mutated("joins-while-recovering") and intact:
        return True
    arriving = {}
    for sender, receiver, response, _ in view.in_flight(RecoveryResponse):
        if (receiver, response.nonce) == (replica.id, replica.nonce):
            arriving[sender] = response.view
    return _gets_enough_responses(protocol, replica, intact, arriving)


def _gets_enough_responses(
    protocol: ViewstampedReplication,
    replica: Replica,
    asked: list[Replica],
    arriving: dict[str, int],
) -> bool:
    """Tells whether the responses so far, the `arriving` views and the `asked` replicas suffice."""
    views = {sender: response[0] for sender, response in replica.responses.items()} | arriving
    views |= {other.id: other.view for other in asked if other.status == NORMAL}
    latest = max([replica.view, *views.values()])
    return len(views) >= protocol.majority and views.get(protocol.primary_of(latest)) == latest


@try_this(
    "The primary crashes before it replies", "situation~the change to view", "settled",
    "situation=plain",
    saved="The primary crashed. In a view change, the next primary took the newest log of a "
    "majority, and the client got its reply.",
)  # fmt: skip
def primary_crashes(protocol: ViewstampedReplication, view: NetworkView) -> list[str] | str:
    """The backups receive the Prepare, so the operation survives the view change."""
    primary = protocol.latest_primary(view.up(Replica))
    if not view.requested:
        return "Send a request first."
    return [f"crash:{primary.id}@2"] if primary else "That request found no primary."


@try_this(
    "A partition isolates the primary", "two_primaries", "situation=plain", when="now",
    saved="The primary was cut off, and commits nothing without a majority. The other replicas "
    "started a new view.",
)  # fmt: skip
def primary_is_isolated(protocol: ViewstampedReplication, view: NetworkView) -> list[str] | str:
    primary = protocol.latest_primary(view.up(Replica))
    return [partition_around(view, primary.id)] if primary else "There is no primary."


@try_this("A majority crashes and restarts", "situation=Stuck")
def majority_restarts(protocol: ViewstampedReplication, view: NetworkView) -> list[str] | str:
    """The primary keeps its log, so no operation is lost."""
    backups = [one.id for one in view.up(Replica) if not one.is_primary()][: protocol.majority]
    crashes = [f"crash:{one}@6" for one in backups]
    return crashes + [f"recover:{one}@9" for one in backups] or "No backup is running."
