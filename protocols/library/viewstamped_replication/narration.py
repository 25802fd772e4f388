"""Viewstamped Replication: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from protocols.kernel import Explanation, Reason, listed
from protocols.services.replicated_log import common_prefix

from .._shared.storage.client_updates import value_of
from .._shared.texts.shortened_lists import listed_or_counted
from .states import NORMAL, RECOVERING, TRANSFERRING, VIEW_CHANGE

if TYPE_CHECKING:
    from .client import Client
    from .messages import Commit, Prepare, Recovery, Reply, Request
    from .rules import Replica

PAPER: Final = "Liskov & Cowling 2012"
ONE_REQUEST: Final = f"{PAPER}, §4: a client has at most one request outstanding"
TO_PRIMARY: Final = f"{PAPER}, §4.1: clients send requests to the primary; backups ignore them"
TO_ALL: Final = f"{PAPER}, §4.1: a client without a reply sends its request to all replicas"
CLIENT_TABLE: Final = f"{PAPER}, §4.1: the primary ignores a resent request or resends its reply"
PREPARE: Final = f"{PAPER}, §4.1: the primary appends a request and sends it to the backups"
IN_ORDER: Final = f"{PAPER}, §4.1: a backup confirms an operation together with all earlier ones"
COMMITTED: Final = f"{PAPER}, §4.1: an operation is committed when f backups have confirmed it"
HEARTBEAT: Final = f"{PAPER}, §4.1: an idle primary tells the backups what is committed"
SAME_VIEW: Final = f"{PAPER}, §4.1: a replica drops messages from earlier views"
TIMED_OUT: Final = f"{PAPER}, §4.2: a replica starts a view change when its timer expires"
JOIN: Final = f"{PAPER}, §4.2: a replica joins a view change to a later view"
SEND_LOG: Final = f"{PAPER}, §4.2: after StartViewChange from f others, a replica sends its log"
CHOOSE: Final = f"{PAPER}, §4.2: the log with the latest normal view wins; length breaks ties"
NEW_VIEW: Final = f"{PAPER}, §4.2: a backup replaces its log with the log in StartView"
NO_PART: Final = f"{PAPER}, §4.3: a recovering replica takes no part in requests or view changes"
ONLY_NORMAL: Final = f"{PAPER}, §4.3: only a replica in normal operation answers Recovery"
RECOVERED: Final = f"{PAPER}, §4.3: recovery needs f + 1 answers, one from the latest primary"
TRANSFER: Final = f"{PAPER}, §5.2: a replica that is behind fetches the missing part of the log"


def why_ask_primary(me: Client) -> Explanation:
    primary = me.name_of(me.protocol.primary_of(me.view))
    why = f"the latest view that {me.title} knows is view {me.view}, whose primary is {primary}"
    return Explanation(why, TO_PRIMARY)


def why_queue_request(me: Client) -> Explanation:
    why = f"{me.title} still waits for the reply for {operation_of(me.pending[0])}"
    return Explanation(why, ONE_REQUEST, f"{me.title} queues {operation_of(me.pending[-1])}.")


def why_note_reply(me: Client, reply: Reply, is_awaited: bool) -> Explanation:
    learns = "learns" if is_awaited else "already knows"
    said = f"{me.title} {learns} that {operation_of(reply.entry)} is executed."
    return Explanation(narration=said)


def why_ask_everyone(me: Client) -> Explanation:
    repeats = f"{me.title} sends {operation_of(me.pending[0])} again, to all replicas."
    why = f"{me.title} has no reply, and another replica may be the primary by now"
    return Explanation(why, TO_ALL, repeats)


def why_repeat_nothing(me: Client) -> Explanation:
    return Explanation(narration=f"{me.title} has no request that waits for a reply.")


def why_ignore_while_recovering(me: Replica, sender: str) -> Explanation:
    why = Reason(f"{me.title} has lost its log and has not recovered yet", "status")
    return Explanation(why, NO_PART, f"{me.title} ignores the message of {me.name_of(sender)}.")


def why_ignore_old_view(me: Replica, sender: str, view: int) -> Explanation:
    why = f"the message is for view {view}, but {me.title} knows of view {me.latest_view()}"
    ignores = f"{me.title} ignores a message of {me.name_of(sender)} from an earlier view."
    return Explanation(why, SAME_VIEW, ignores)


def why_ignore_request(me: Replica, client: str) -> Explanation:
    ignores = f"{me.title} ignores the request of {me.name_of(client)}."
    return Explanation(_status_in_words(me), TO_PRIMARY, ignores)


def why_prepare(me: Replica) -> Explanation:
    operation, needed = operation_of(me.log[-1]), f"{me.protocol.majority} of {me.protocol.n}"
    appends = f"{me.title}, the primary, appends {operation} at op-number {len(me.log)}."
    return Explanation(f"{needed} replicas must have {operation} to commit it", PREPARE, appends)


def why_repeat_reply(me: Replica, ask: Request) -> Explanation:
    why = f"{me.title} has already executed {operation_of(ask.entry)}"
    return Explanation(why, CLIENT_TABLE, f"{me.title} recognises the request and replies again.")


def why_ignore_repeated_request(me: Replica, ask: Request) -> Explanation:
    why = f"{operation_of(ask.entry)} is already in the log of {me.title}, but not committed yet"
    return Explanation(why, CLIENT_TABLE, f"{me.title} ignores the resent request.")


def why_accept_prepare(me: Replica, prepare: Prepare, is_new: bool) -> Explanation:
    does = f"{me.title} {'appends' if is_new else 'already has'} {operation_of(prepare.entry)}"
    return Explanation(narration=f"{does} at op-number {prepare.number}.")


def why_confirm(me: Replica) -> Explanation:
    why = f"{me.title} has the log of view {me.view} up to op-number {len(me.log)}"
    return Explanation(why, IN_ORDER)


def why_count_copies(me: Replica, number: int, stored: list[int]) -> Explanation:
    if me.commit >= len(me.log):
        return Explanation(f"{me.title} has already executed its whole log")
    at = max(number, me.commit + 1)
    copies = f"{sum(last >= at for last in stored)} of {me.protocol.n} replicas"
    if number <= me.commit:
        return Explanation(f"op-number {at} is confirmed by only {copies}", COMMITTED)
    commits = f"{me.title} commits and executes {operations(me.log[me.commit : number])}."
    return Explanation(f"{copies} have the log up to op-number {at}", COMMITTED, commits)


def why_reply(me: Replica, entry: str) -> Explanation:
    if me.mutated("executes-uncommitted"):
        return Explanation(f"the deliberate bug lets {me.title} reply without waiting for backups")
    return Explanation(f"{me.title} has executed the committed {operation_of(entry)}", COMMITTED)


def why_heartbeat(me: Replica) -> Explanation:
    why = f"without messages from {me.title}, the backups would start a view change"
    return Explanation(why, HEARTBEAT)


def why_repeat_prepare(me: Replica, backup: str) -> Explanation:
    why = f"{me.name_of(backup)} has not confirmed the uncommitted {operation_of(me.log[-1])}"
    return Explanation(why, PREPARE)


def why_learn_commit(me: Replica, primary: str, heartbeat: Commit) -> Explanation:
    if heartbeat.commit <= me.commit:
        receives = f"{me.title} receives a heartbeat from the primary, {me.name_of(primary)}."
        return Explanation(narration=receives)
    why = f"the primary has committed the log up to op-number {heartbeat.commit}"
    executes = f"{me.title} executes {operations(me.log[me.commit : heartbeat.commit])}."
    return Explanation(why, HEARTBEAT, executes)


def why_set_heartbeat_timer(me: Replica) -> str:
    return f"{me.title} must contact the backups before they start a view change"


def why_wait_for_primary(me: Replica) -> str:
    return f"{me.title} starts a view change if it hears nothing from {me.name_of(me.primary())}"


def why_wait_for_new_view(me: Replica) -> str:
    return f"{me.title} moves to the next view if view {me.view} does not start in time"


def why_wait_for_state(me: Replica, primary: str) -> str:
    return f"{me.title} has just heard from the primary, {me.name_of(primary)}"


def why_time_out(me: Replica) -> Explanation:
    if me.status == VIEW_CHANGE:
        return Explanation(f"{me.title} timed out waiting for view {me.view}", TIMED_OUT)
    primary = me.name_of(me.protocol.primary_of(me.latest_view()))
    why = f"{me.title} heard nothing from the primary, {primary}, before its view timeout fired"
    return Explanation(why, TIMED_OUT)


def why_join(me: Replica, sender: str, view: int) -> Explanation:
    joins = f"{me.title} joins the view change to view {view}."
    if me.status == RECOVERING:
        why = f"the deliberate bug lets {me.title} take part before it has recovered its log"
        return Explanation(why, narration=joins)
    why = f"{me.name_of(sender)} is changing to view {view}, and {me.title} was in view {me.view}"
    return Explanation(why, JOIN, joins)


def why_ignore_finished_change(me: Replica, sender: str, view: int) -> Explanation:
    ignores = f"{me.title} ignores a late message of {me.name_of(sender)}."
    return Explanation(f"{me.title} knows that view {view} has already started", narration=ignores)


def why_send_log(me: Replica) -> Explanation:
    changing = listed(me.name_of(one) for one in sorted([me.id, *me.changing]))
    primary = me.name_of(me.primary())
    why = f"{changing}, a majority, are changing to view {me.view}, whose primary is {primary}"
    return Explanation(why, SEND_LOG)


def why_need_more_logs(me: Replica, sender: str) -> Explanation:
    if sender == me.id:
        return Explanation()
    needs = f"needs {me.protocol.majority} logs, including its own, to start view {me.view}"
    receives = f"{me.title} receives the log of {me.name_of(sender)} and waits for more."
    return Explanation(f"{me.title} {needs}", CHOOSE, receives)


def why_start_view(me: Replica, chosen: str) -> Explanation:
    last_normal, log, _ = me.offers[chosen]
    starts = f"{me.title} starts view {me.view} as the primary, with {operations(log)} in its log."
    senders = listed(me.name_of(one) for one in sorted(me.offers))
    if all(other == log for _, other, _ in me.offers.values()):
        turn = f"{me.title} is the primary of view {me.view}"
        return Explanation(f"{turn}, and {senders}, a majority, have the same log", CHOOSE, starts)
    among = f"of the logs of {senders}, the log of {me.name_of(chosen)}"
    if me.mutated("longest-log"):
        why = f"{among} is the longest, and the deliberate bug compares the lengths first"
        return Explanation(why, narration=starts)
    if sum(view == last_normal for view, _, _ in me.offers.values()) == 1:
        return Explanation(f"{among} is from the latest view, view {last_normal}", CHOOSE, starts)
    return Explanation(f"{among} is the longest log from view {last_normal}", CHOOSE, starts)


def why_follow(me: Replica, primary: str, view: int, log: Sequence[str], rule: str) -> Explanation:
    kept = common_prefix(me.log, log)
    changes = [f"becomes a backup in view {view}"] if view > me.last_normal else []
    changes += [f"removes {operations(me.log[kept:])}"] if me.log[kept:] else []
    changes += [f"appends {operations(log[kept:])}"] if log[kept:] else []
    why = f"{me.name_of(primary)}, the primary of view {view}, has sent its log"
    return Explanation(why, rule, f"{me.title} {listed(changes)}.")


def why_recover(me: Replica) -> Explanation:
    return Explanation(f"{me.title} kept its log only in memory and lost it in the crash", NO_PART)


def why_recover_again(me: Replica) -> Explanation:
    needed = f"answers from {me.protocol.majority} replicas, among them the current primary"
    return Explanation(f"{me.title} still needs {needed}", RECOVERED)


def why_join_saved_view(me: Replica, sender: str, ask: Recovery) -> Explanation:
    why = f"{me.name_of(sender)} has saved view {ask.view} and may not recover into an earlier view"
    return Explanation(why, narration=f"{me.title} starts a view change to view {ask.view}.")


def why_not_answer(me: Replica, sender: str) -> Explanation:
    silent = f"{me.title} does not answer the Recovery message of {me.name_of(sender)}."
    return Explanation(_status_in_words(me), ONLY_NORMAL, silent)


def why_answer_recovery(me: Replica, sender: str) -> Explanation:
    return Explanation(
        f"{me.name_of(sender)} is recovering, and {_status_in_words(me)}", ONLY_NORMAL
    )


def why_ignore_old_response(me: Replica, sender: str) -> Explanation:
    ignores = f"{me.title} ignores a late answer from {me.name_of(sender)}."
    return Explanation(f"{me.title} no longer waits for this answer", narration=ignores)


def why_need_more_responses(me: Replica, sender: str, latest: int) -> Explanation:
    if len(me.responses) < me.protocol.majority:
        why = f"{me.title} has {len(me.responses)} of {me.protocol.majority} required answers"
    else:
        why = f"{me.title} knows of view {latest}, but has no answer from that view's primary"
    receives = f"{me.title} receives the answer of {me.name_of(sender)} to its Recovery message."
    return Explanation(why, RECOVERED, receives)


def why_recovered(me: Replica, primary: str) -> Explanation:
    view, log, _ = me.responses[primary]
    why = f"{len(me.responses)} replicas have answered, including the primary {me.name_of(primary)}"
    backup = f"{me.title} recovers as a backup in view {view}, with {operations(log)} in its log."
    return Explanation(why, RECOVERED, backup)


def why_request_state(me: Replica, primary: str, view: int) -> Explanation:
    asks = f"asks {me.name_of(primary)} for the log of view {view}"
    if view == me.last_normal:
        why = f"{me.title} has missed the Prepare for op-number {len(me.log) + 1}"
        return Explanation(why, TRANSFER, f"{me.title} notices a gap in its log and {asks}.")
    why = f"{me.title} has missed the start of view {view}"
    if not me.mutated("cuts-before-transfer"):
        return Explanation(why, TRANSFER, f"{me.title} keeps its log for now and {asks}.")
    cut = me.log[me.commit :]
    removes = f", removes {operations(cut)} from its log" if cut else ""
    why += ", and the deliberate bug makes it keep only what it knows to be committed"
    return Explanation(why, narration=f"{me.title} enters view {view}{removes} and {asks}.")


def why_send_state(me: Replica, backup: str) -> Explanation:
    return Explanation(f"{me.name_of(backup)} lacks a part of the log of view {me.view}", TRANSFER)


def _status_in_words(me: Replica) -> str:
    if me.status == NORMAL:
        return f"{me.title} is {'the primary' if me.is_primary() else 'a backup'} in view {me.view}"
    doing = {
        VIEW_CHANGE: f"is in the view change to view {me.view}",
        RECOVERING: "has not recovered yet",
        TRANSFERRING: f"waits for the log of view {me.missed_view}",
    }
    return f"{me.title} {doing[me.status]}"


def operation_of(entry: str) -> str:
    """“operation a”; also what the colour of an arrow or a cell stands for."""
    return f"operation {value_of(entry)}"


def operations(entries: Sequence[str]) -> str:
    """“no operation”, “operations a and b”, “11 operations”."""
    if not entries:
        return "no operation"
    return listed_or_counted([value_of(entry) for entry in entries], "operation")
