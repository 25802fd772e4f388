"""Atomic commitment of one transaction after another, each with a log and an outcome of its own."""

from __future__ import annotations

from collections.abc import Sequence
from copy import copy
from typing import Any

from protocols.kernel import (
    FINAL,
    Cell,
    Message,
    Repeating,
    Scene,
    Status,
    Step,
    View,
    Violation,
    as_far_as_fits,
    durable,
    sentence_parts,
    usual_request,
)

from ..common.instances import (
    distinct_instances,
    record_of,
    store_record,
    tick_before,
    transfers_of,
)
from ..texts.shortened_lists import nodes_with_verb
from . import atomic_commitment
from .atomic_commitment import (
    ABORTED,
    COLOUR,
    COORDINATOR,
    DONE,
    PREPARED,
    VERB,
    WORKING,
    Commitment,
    P,
    Site,
)


class TransactionSite(Repeating[P], Site[P], added=("other_logs",)):
    """`log` and `state` are those of the current transaction.

    A node that has voted yes stays in its transaction until it learns the outcome. It still holds
    its locks, so it aborts every later transaction.
    """

    other_logs: dict[int, list[str]] = durable({})  # each for the transactions up to the next key

    def is_in_doubt(self) -> bool:
        """Reads the log, so it is also true of a node that has crashed."""
        return PREPARED in self.log and not any(record in DONE for record in self.log)

    def outcome_of(self, number: int) -> str:
        """Of another transaction. One that this node has left without a decision is aborted."""
        log = record_of(self.other_logs, number, [])
        return next((record for record in log if record in DONE), ABORTED)

    def begin_instance(self, number: int) -> None:
        """Keeps the log, because other nodes may still ask for the outcome."""
        store_record(self.other_logs, self.instance, self.log, [])
        super().begin_instance(number)
        self.log = list(record_of(self.other_logs, number, []))
        store_record(self.other_logs, number, [], [])
        self.state = ABORTED if self.log else WORKING

    def on_later_instance(self, sender: str, message: Message) -> None:
        """Moves to the later transaction, or aborts it."""
        if self.is_in_doubt():
            store_record(self.other_logs, message.instance, [ABORTED], [])
            doubt = f"{self.title} is still in doubt about transaction {self.instance}"
            self.narrate(f"{doubt} and aborts transaction {message.instance}.")
            self.on_other_transaction(sender, message)
        else:
            self.begin_instance(message.instance)

    def on_earlier_instance(self, sender: str, message: Message) -> None:
        """Helps a node that has not learnt the outcome."""
        super().on_earlier_instance(sender, message)
        self.on_other_transaction(sender, message)

    def on_other_transaction(self, sender: str, message: Message) -> None:
        """A role answers here a message of a transaction that is over for this node."""

    def tell_outcome(self, asker: str, question: Message, answer: Message) -> None:
        """Answers a question about another transaction."""
        number = question.instance
        why = f"{self.title} has {self.outcome_of(number)} transaction {number}"
        self.narrate(f"{why} and tells {self.name_of(asker)}.")
        self.send_in(number, asker, answer, why)

    def shown_as(self) -> Status:
        """Names the transaction, because a node may have missed the latest one."""
        status = super().shown_as()
        if self.decided:
            return status._replace(detail=f"transaction {self.instance}")
        return status


class Transactions(Commitment):
    """The coordinator has the request `begin`, and its `can_begin()` says whether it takes it."""

    @usual_request("begin", "Start a transaction", "")
    def free_coordinator(self, view: View) -> str:
        """The coordinator runs one transaction at a time."""
        coordinator: Any = view.nodes[COORDINATOR]
        if COORDINATOR in view.down:
            return "Needs a running Coordinator."
        if coordinator.can_begin():
            return COORDINATOR
        return f"Transaction {coordinator.instance} is still running."

    def result_of(self, view: View) -> str:
        """Of the latest transaction."""
        number = _newest_known(view)
        said, *remarks = sentence_parts(super().result_of(_informed(view, number)))
        if unaware := [one for one in view.up(TransactionSite) if not _has_heard_of(one, number)]:
            remarks.insert(0, f"{nodes_with_verb(unaware)} not heard of the transaction.")
        return as_far_as_fits(said if number == 1 else f"Transaction {number}: {said}", *remarks)


def latest_transaction(view: Scene, first_message: type[Message]) -> tuple[Scene, str]:
    """The nodes and messages of the latest transaction, and a caption that names it.

    The caption is empty during the first transaction. The coordinator begins a transaction with
    `first_message`.
    """
    number = _newest_known(view)
    if number == 1:
        return view, ""
    since = tick_before(number, view.sent(COORDINATOR, first_message), first_message)

    def transfers(kind: str, node: str) -> Sequence[Any]:
        found = view.sent(node) if kind == "message-sent" else view.received(node)
        wanted = transfers_of(number, found, since)
        return [one._replace(message=one.message.of_instance(1)) for one in wanted]

    caption = f"The table shows transaction {number}."
    behind = [one for one in view.each(TransactionSite) if one.instance < number]
    if in_doubt := [one for one in behind if one.is_in_doubt()]:
        caption += f" {nodes_with_verb(in_doubt, 'is', 'are')} in doubt about an earlier one."
    return Scene(_during(view, number), transfers, {}), caption


def site_label(step: Step) -> str | Cell | None:
    """For `@step_label`: words a request, and marks a decision that the node had not logged yet."""
    was, me = step.before, step.after
    if step.request == "begin" and me.instance == was.instance:
        return "cannot start a transaction yet"
    if step.request:
        return "will vote no" if step.request == "refuse" else ""
    if me.is_in_doubt() and was.instance == me.instance and was.other_logs != me.other_logs:
        return "refuses while in doubt"
    known = (was.state, *was.log) if was.instance == me.instance else ()
    if not me.decided or me.state in known:
        return None
    verb = VERB[me.state]
    which = f" transaction {me.instance}" if me.instance > 1 or me.other_logs else ""
    note = f"{verb}s{which}"
    if me.id == COORDINATOR:
        note = f"logs the decision to {verb}" if me.state in me.log else f"decides to {verb}"
    if step.timer:
        note = f"times out and {verb}s{which}"
    return Cell("", COLOUR[me.state], FINAL, note)


def _latest(view: View) -> int:
    return view.get(COORDINATOR, TransactionSite).instance


def _newest_known(view: View) -> int:
    """One copy of a twin coordinator may be behind the sites."""
    return max(one.instance for one in view.each(TransactionSite))


def _has_heard_of(site: TransactionSite[Any], number: int) -> bool:
    return number <= site.instance or bool(record_of(site.other_logs, number, []))


def _site_during(site: TransactionSite[Any], number: int) -> TransactionSite[Any]:
    if number == site.instance:
        return site
    state = site.outcome_of(number) if _has_heard_of(site, number) else WORKING
    log = record_of(site.other_logs, number, [])
    other = copy(site)
    vars(other).update(log=log, state=state)  # only a handler may assign a field
    return other


def _during(view: View, number: int) -> View:
    """The view in which `log` and `state` of each node are those of that transaction."""
    nodes = {one.id: _site_during(one, number) for one in view.each(TransactionSite)}
    return View(dict(nodes), *view[1:])


def _informed(view: View, number: int) -> View:
    """The same without the running nodes that have received no message of that transaction."""
    sites = _during(view, number).each(TransactionSite)
    nodes = {one.id: one for one in sites if one.id in view.down or _has_heard_of(one, number)}
    return View(dict(nodes), *view[1:])


def _for_each_transaction(single: Any) -> Any:
    """The property of one transaction, judged for each of them, the latest first."""
    during = _informed if single.nature == "liveness" else _during

    def judge(protocol: Any, view: View) -> Any:
        latest = _latest(view)
        if latest == 1:
            return single.judge(protocol, view)
        logs = ((one.instance, one.other_logs) for one in view.each(TransactionSite))
        for number in distinct_instances(latest, logs):
            if found := single.judge(protocol, during(view, number)):
                cells = found.cells if number == latest else None
                return Violation(f"Transaction {number}: {found}", *found.subjects, cells=cells)
        return None

    return single._replace(judge=judge)


agreement = _for_each_transaction(atomic_commitment.agreement)
all_yes = _for_each_transaction(atomic_commitment.all_yes)
everybody_learns = _for_each_transaction(atomic_commitment.everybody_learns)
