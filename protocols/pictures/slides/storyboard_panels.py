"""Reads from a run what the panels of its storyboard show, without coordinates."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterator
from enum import IntEnum, auto
from typing import NamedTuple

from protocols.kernel.common.errors import Malformed
from protocols.kernel.common.event_kinds import SENT_OR_DUPLICATED
from protocols.kernel.common.wording import quantity
from protocols.kernel.scenario.intervention import Delay, Deliver
from protocols.kernel.simulation.event import sides_of
from protocols.pictures.content.event_labels import caption_of
from protocols.pictures.content.selection import (
    headline,
    is_violation,
    selected_events,
    selected_ticks,
)
from protocols.pictures.content.story import StoryLine, read_story
from protocols.pictures.content.twins import partner_changes, side_text
from protocols.pictures.options import PictureOptions
from protocols.pictures.slides.storyboard_ticks import (
    ViewHistory,
    fault_events,
    storyboard_ticks,
    view_histories,
    waits,
)
from protocols.pictures.text_direction import labelled_note
from protocols.run import Run
from protocols.story.readers.network_views import ends_step
from protocols.views.view_state import ViewState


class Topic(IntEnum):
    """What a sentence is about. A caption that is too long loses the last topics first."""

    VIOLATION = auto()
    FAULT = auto()
    OUTCOME = auto()
    NOTE = auto()
    REASON = auto()
    NO_VIEW = auto()
    WAIT = auto()
    SITUATION = auto()
    OTHER_FAULT = auto()
    FIRST_WRITE = auto()
    MOMENT = auto()
    LAST_WRITE = auto()
    VIEW = auto()


Sentences = dict[str, Topic]


class Panel(NamedTuple):
    """The view at the end of a tick, or None, and what has happened since the panel before."""

    tick: int
    event: int  # the number of the last one in that tick
    state: ViewState | None
    caption: Sentences
    moments: tuple[StoryLine, ...]  # those whose numbers it shows


def read_panels(run: Run, options: PictureOptions) -> list[Panel]:
    """The panels in order. Raises Malformed for an unknown view or a tick outside the selection."""
    selected, (first, last) = selected_events(run, options), selected_ticks(run, options)
    events = run.events[: max(selected.stop, 1)]
    view = chosen_view(run, options)
    for tick in options.panels:
        if not first <= tick <= last:
            raise Malformed(f"The tick of a panel must be between {first} and {last}, not {tick}.")
    panels, start, told = [], selected.start, ""
    faults, waiting = fault_events(run, len(events)), waits(run, len(events))
    story = read_story(run, options)
    has_account = any(one.number for one in story.moments)
    drawn = selected or range(len(events) - 1, len(events))
    for tick in sorted(set(options.panels)) or storyboard_ticks(run, view, drawn, story.stops):
        stop = max(bisect_right(events, tick, key=lambda event: event.at), 1)
        state = run.views_at(stop - 1).get(view.id)
        remark = state.content.caption if state else view.stopped or "The view is empty."
        caption = {str(remark): Topic.VIEW if state else Topic.NO_VIEW} if remark else {}
        numbers = range(start, stop)
        topics = _topics(run, view, state, numbers)
        topics |= {n: Topic.WAIT for n in waiting if n in numbers and events[n].at == tick}
        since = [n for n in faults if n in numbers]
        own = [n for n in since if events[n].at == tick][:1]
        topics |= dict.fromkeys(since[-2:], Topic.OTHER_FAULT) | dict.fromkeys(own, Topic.FAULT)
        moments = [one for one in story.stops if one.seq in numbers]
        own_moments = _shown_moments(moments, tick)
        caption = _moment_sentences(moments, own_moments, tick, has_ticks=has_account) | caption
        # The first moment of a twin does not name its sides.
        said = {one.seq for one in own_moments if not sides_of(events[one.seq])}
        said |= {n for n in since for one in own_moments if _is_about_sending(one, n, run)}
        others = {n: topic for n, topic in topics.items() if n not in said}
        for sentence, topic in _sentences(run, others, waiting, tick, stop):
            caption.setdefault(sentence, topic)
        situation = headline(run, PictureOptions(events=stop)).text
        if situation != told and Topic.VIOLATION not in topics.values():
            repeats = own or len(own_moments) > 1
            caption.setdefault(situation, Topic.LAST_WRITE if repeats else Topic.SITUATION)
        elif not (topics or own_moments) and not view.stopped:
            caption["No cell has changed."] = Topic.LAST_WRITE
        told = situation
        panels.append(Panel(tick, stop - 1, state, caption, own_moments))
        start = stop
    return panels


def chosen_view(run: Run, options: PictureOptions) -> ViewHistory:
    """`options.view`, or else the view that tells most. Raises Malformed for an unknown one."""
    events = run.events[: max(selected_events(run, options).stop, 1)]
    views = view_histories(run.scenario.protocol, events, map(run.beside, range(len(events))))
    view = next((one for one in views if options.view in ("", one.id)), None)
    if view is None:
        known = ", ".join(one.id for one in views)
        raise Malformed(f"This run shows no view “{options.view}”.", f"Known: {known}.")
    return view


def _shown_moments(moments: list[StoryLine], tick: int) -> tuple[StoryLine, ...]:
    """Those of the panel's tick, or else of the tick of the latest request or moment."""
    ranked = sorted(moments, key=lambda one: (one.tick == tick, one.sort == "request"))
    return tuple(one for one in moments if one.tick == ranked[-1].tick)


def _is_about_sending(moment: StoryLine, number: int, run: Run) -> bool:
    """The moment of a delayed or duplicated message can be at another event of the same step."""
    event, between = run.events[number], range(*sorted((moment.seq, number)))
    return (
        moment.sort == "fault"
        and event.kind in SENT_OR_DUPLICATED
        and event.honest is None
        and not any(ends_step(run.events, n) for n in between)
    )


def _moment_sentences(
    moments: list[StoryLine], shown: tuple[StoryLine, ...], tick: int, *, has_ticks: bool
) -> Sentences:
    """Those of the shown moments, and of others that have a note but no panel.

    `has_ticks`: the outcomes name their ticks, as those of an account do.
    """
    caption: Sentences = {}
    for one in moments:
        if (one in shown or one.note) and not (one.sort == "added" and one.tick == tick):
            topic = Topic.FAULT if one.is_intervention else Topic.OUTCOME
            text = (
                one.text
                if (has_ticks and one.sort in ("outcome", "problem"))
                or one.sort == "added"
                or one.tick == tick
                else f"Tick {one.tick}: {one.text}"
            )
            caption[text] = Topic.VIOLATION if one.sort == "violation" else topic
        if one.note:
            caption[labelled_note(one.note)] = Topic.NOTE
    return caption


def _topics(
    run: Run, view: ViewHistory, state: ViewState | None, numbers: range
) -> dict[int, Topic]:
    """The violations and the changes of the view that are worth a sentence, by their events."""
    events = run.events
    writes = [n for n in view.writes if n in numbers]
    writes = [n for n in writes if events[n].text] or writes  # the author's sentences say more
    violations = [n for n in numbers if is_violation(run, events[n])]
    moments = [n for n in numbers if "marks" in run.beside(n)]
    shown = (
        {one.wrote for row in state.rows.values() for one in row.cells.values()} if state else ()
    )
    first = [n for n in writes if n in shown][:1] or writes[:1]
    topics = dict.fromkeys(first, Topic.FIRST_WRITE)
    if violations:
        topics |= dict.fromkeys(violations, Topic.VIOLATION)
    elif moments:
        topics[moments[-1]] = Topic.MOMENT
    elif writes:
        topics[writes[-1]] = Topic.LAST_WRITE
    return topics


def _sentences(
    run: Run, topics: dict[int, Topic], waiting: dict[int, int], tick: int, stop: int
) -> Iterator[tuple[str, Topic]]:
    protocol = run.scenario.protocol
    moved = {one.copy: one for one in run.scenario.do if isinstance(one, Delay | Deliver)}
    for number, topic in sorted(topics.items()):
        event, sentence = run.events[number], run.tell(number)
        if topic is Topic.VIOLATION:
            yield f"{caption_of(protocol, event)}.", topic
            yield str(dict(event.more)["reason"]), Topic.REASON
            continue
        if topic is Topic.WAIT:
            title = protocol.places[event.node or ""].seat.title
            sentence += f" {title} then waits {waiting[number]} ticks."
        elif sides_of(event):
            change = partner_changes(run, stop).get(number, {})
            sentence = " ".join(f"{side_text(run, *one)}." for one in change.items()) or sentence
        elif topic in (Topic.FAULT, Topic.OTHER_FAULT) and event.message:
            sentence = _message_fault(run, number, moved.get(event.message)) or sentence
        is_earlier = topic is Topic.OTHER_FAULT and event.at < tick
        yield f"Tick {event.at}: {sentence}" if is_earlier else sentence, topic


def _message_fault(run: Run, number: int, moved: Delay | Deliver | None) -> str:
    """The fault of a message with the short label of its arrow; empty if there is none."""
    event, places = run.events[number], run.scenario.protocol.places
    sent = next(n for n in range(number + 1) if run.events[n].message == event.message)
    label = run.beside(sent)["arrow"]["label"]
    sender, receiver = (places[node or ""].seat.title for node in (event.sender, event.receiver))
    message = f"“{label}” from {sender} to {receiver}"
    if event.kind == "message-dropped":
        return f"{message} is {'dropped' if event.by == 'you' else 'lost'}."
    if event.kind == "message-withheld":
        return f"{sender} does not send “{label}” to {receiver}."
    if event.kind == "message-duplicated":
        return f"{message} is duplicated."
    if event.honest is not None:
        return f"{sender} lies to {receiver}: “{label}”."
    if isinstance(moved, Delay):
        return f"{message} is delayed by {quantity(moved.ticks, 'tick')}."
    return f"{message} is in flight until tick {moved.at}." if moved else ""
