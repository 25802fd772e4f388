"""Outboxes and brokers, which deliver at least once, and the engine of durable execution."""

from protocols.library._shared.workflow import workflow_messages as workflow
from protocols.library._shared.workflow import workflow_orders
from protocols.library._shared.workflow.workflow_history import Kind
from protocols.library.choreography import rules as choreography
from protocols.library.event_driven import rules as events
from protocols.services import publish_subscribe as broker
from tests.support.campaigns.step_checks.payments_and_orders import keeps_entries
from tests.support.campaigns.step_checks.shared.memory import (
    never_falls,
    says_once,
    survives_crashes,
)
from tests.support.campaigns.step_checks.shared.messages import (
    changes_its_state,
    counts_only_current,
    ignores,
)
from tests.support.campaigns.step_checks.shared.timers import timer_runs, timers_run


def event_leaves_the_outbox_when_stored(step):
    """The outbox gets each event with its row, and keeps it until the broker confirms it."""
    was, me = step.before, step.after
    if not step.has_changed or (me.protocol.mode, me.protocol.write) != (broker.QUEUE, "outbox"):
        return None
    expected = was.outbox + me.committed[len(was.committed) :]
    if isinstance(step.message, broker.PubAck) and expected[:1] == [step.message.event]:
        expected = expected[1:]
    return None if me.outbox == expected else f"Its outbox is {me.outbox}, not {expected}."


def acknowledges_only_what_it_has_processed(step):
    was, me = step.before, step.after
    for sent in step.sending(broker.Ack):
        event = sent.message.event
        if event not in me.handled and not me.protocol.ack_first:
            return f"It acknowledges {event} without a record of having processed it."
    for event in me.applied[len(was.applied) :]:
        what, about = event.split()
        if {about, about.partition("/")[0]} & was.tombstones:
            return f"It applies {event} despite the tombstones {sorted(was.tombstones)}."
        if what.endswith("Deleted") and me.protocol.tombstones and about not in me.tombstones:
            return f"It applies {event}, and keeps no tombstone."
    return None


def broker_keeps_events_until_acknowledged(step):
    """An event leaves a queue with its own Ack, or as a dead letter after the last attempt."""
    was, me = step.before, step.after
    for subscriber, entries in was.queue.items() if step.has_changed else ():
        kept = {offset for offset, _, _ in me.queue.get(subscriber, ())}
        for offset, event, attempts in entries:
            is_acknowledged = (step.sender, step.message) == (subscriber, broker.Ack(event, offset))
            is_dead = (subscriber, event) in me.dead and attempts >= me.protocol.attempts
            if not (offset in kept or is_acknowledged or is_dead):
                return f"{event} leaves the queue of {subscriber} after {attempts} deliveries."
    return None


def waiting_broker_gives_up_only_after_nacks(step):
    """A broker that waits for absent subscribers makes no dead letter of an unanswered event."""
    was, me = step.before, step.after
    for letter in me.dead[len(was.dead) :] if me.protocol.wait_for_absent else ():
        if (nacks := was.failures.count(letter)) < me.protocol.attempts:
            return f"{letter} becomes a dead letter after {nacks} Nacks."
    return None


def message_leaves_the_outbox_with_its_own_ack(step):
    for receiver, message in step.before.outbox if step.has_changed else ():
        if (receiver, message) not in step.after.outbox:
            is_ack = isinstance(step.message, choreography.Ack) and step.sender == receiver
            if not is_ack or step.delivery.answers.message != message:
                return f"{message} for {receiver} leaves its outbox without its Ack."
    return None


def results_are_in_the_outbox(step):
    """A service stores its result in the step that has the effect, so a crash cannot lose it."""
    me = step.after
    if me.protocol.redelivery:
        for receiver, result in me.to_tell[len(step.before.to_tell) :]:
            if (receiver, result) not in me.outbox:
                return f"{result} is not in its outbox."
    return None


def history_only_grows(step):
    """An event that waits for the end of a workflow task gets into the history too."""
    was, me = step.before, step.after
    if not step.has_changed:
        return None
    if me.instance != was.instance:
        is_running = was.history and not was.result
        return f"It abandons the workflow of order {was.instance}." if is_running else None
    if me.history[: len(was.history)] != was.history:
        return "Its history loses or changes an event."
    later = me.history[len(was.history) :] + me.waiting
    for event in was.waiting:
        if event not in later and event.kind != Kind.TIMER_FIRED:
            return f"It loses the event {event}."
    return None


def has_open_task(server):
    for event in reversed(server.history):
        if event.kind.startswith("WorkflowTask"):
            return event.kind in (Kind.TASK_SCHEDULED, Kind.TASK_STARTED)
    return False


def heeds_only_open_tasks_and_attempts(step):
    was, message = step.before, step.message
    if isinstance(message, workflow.TaskCompleted | workflow.TaskFailed):
        is_open = has_open_task(was)
    elif isinstance(message, workflow.Report):
        attempt = (message.instance, message.activity, message.attempt)
        is_open = attempt == (was.instance, was.pending, was.attempt)
    else:
        return None
    if not is_open and changes_its_state(step):
        return f"The old message {message} changes its state."
    return None


def activity_runs_once_for_its_key(step):
    """A result is stored under its key before it is reported, and a known key changes nothing."""
    was, me, task = step.before, step.after, step.message
    if not (step.has_changed and me.protocol.keys):
        return None
    if isinstance(task, workflow.ActivityTask) and task.key in was.known:
        for name in me.per_order if me.instance == was.instance else ():
            if getattr(me, name) != getattr(was, name):
                return f"The repeated {task.key} changes its {name}."
    for report in me.reports:
        if isinstance(report, workflow.ActivityCompleted):
            for activity in (report.activity, me.protocol.undoes.get(report.activity)):
                if activity and f"order-{me.instance}/{activity}" not in me.known:
                    return f"It reports {report.activity} as done, but has no key for {activity}."
    return None


def is_polling(customer):
    return customer.protocol.poll and customer.accepted and customer.news in (None, "ready")


WORKFLOW_CHECKS = {
    workflow_orders.Server: (
        survives_crashes(
            "instance", "waiting", "task", "pending", "attempt", "progress", "timer", "result"
        ),
        history_only_grows,
        counts_only_current(
            workflow.TaskCompleted, workflow.TaskFailed, to=[workflow.WorkflowTask]
        ),
        heeds_only_open_tasks_and_attempts,
        says_once(
            workflow.WorkflowTask,
            about=lambda sent: (sent.message.instance, sent.message.task),
            says=lambda sent: f"in event {sent.number}",
        ),
        says_once(
            workflow.ActivityTask,
            about=lambda sent: (sent.message.instance, sent.message.activity),
            says=lambda sent: sent.message.key,
        ),
        timer_runs("task", during=has_open_task, only_then=True),
        timer_runs("attempt", "retry", during=lambda me: me.pending, only_then=True),
        timer_runs("timer", during=lambda me: me.timer, only_then=True),
    ),
    workflow_orders.Service: (
        survives_crashes("instance", "other_orders"),
        keeps_entries("known"),
        activity_runs_once_for_its_key,
    ),
    workflow_orders.Client: (
        survives_crashes("instance", "accepted", "news"),
        timer_runs("again", during=lambda me: not me.accepted),
        timer_runs("poll", during=is_polling),
    ),
}

STEP_CHECKS = {
    "event-driven": {
        events.Client: (
            ignores(events.Answer, if_old=lambda me, answer: me.todo[:1] != [answer.wish]),
            timer_runs("next", during=lambda me: me.todo),
        ),
        events.Owner: (
            survives_crashes("rows", "committed", "outbox"),
            event_leaves_the_outbox_when_stored,
            timer_runs("relay", during=lambda me: me.outbox),
        ),
        events.Subscriber: (
            survives_crashes("known"),
            never_falls("handled", "tombstones", "applied"),
            acknowledges_only_what_it_has_processed,
        ),
        events.Broker: (
            never_falls("log"),
            survives_crashes("dead", "failures"),
            broker_keeps_events_until_acknowledged,
            waiting_broker_gives_up_only_after_nacks,
            timers_run(lambda me: me.busy),
        ),
    },
    "choreography": {
        choreography.Sender: (
            survives_crashes("instance", "other_orders"),
            message_leaves_the_outbox_with_its_own_ack,
        ),
        choreography.Service: (survives_crashes("done"), results_are_in_the_outbox),
    },
    "durable-execution": WORKFLOW_CHECKS,
    "coffee-shop": WORKFLOW_CHECKS,
}
