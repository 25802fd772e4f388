"""Reads a question, and lets the runs decide which option is right."""

from __future__ import annotations

from collections.abc import Sequence

from protocols.teaching.lessons.blocks import Block, Phrase
from protocols.teaching.lessons.errors import at_line, mistake
from protocols.teaching.lessons.limits import OPTIONS_MAX
from protocols.teaching.lessons.links import RunLink
from protocols.teaching.lessons.shapes import LessonOption, LessonQuestion
from protocols.teaching.lessons.spans import Context, checked_text, plain_text, run_links, spans_of

Linked = tuple[Phrase, RunLink]


def read_question(
    paragraph: Block, options: Sequence[Block], links: Sequence[Linked], context: Context
) -> tuple[LessonQuestion, Context]:
    """The question, and the context for the rest of its step. Raises BadLesson.

    `links` are the links to runs above the options.
    """
    _check_limits(paragraph, options)
    goals = [(phrase, link) for phrase, link in links if link.goal][-1:]
    actions = [(phrase, link) for phrase, link in links if link.is_action]
    if len(actions) > 1:
        raise mistake(actions[1][0].line, "A question has one action. Join them: #do=…&do=….")
    stops = [(phrase, link) for phrase, link in links if phrase.href.startswith("#e=")]
    reveals = actions or stops[-1:]
    outcome = reveals[0][1] if reveals else RunLink(context.shown[0], context.shown[0])
    after = context._replace(shown=(outcome.changed,))
    own = [next(iter(run_links(option.phrases, after)), None) for option in options]
    defining = [*goals, *reveals, *filter(None, own)]
    context = context._replace(
        shown=(*context.shown, *(link.changed for _, link in defining)),
        used=(*context.used, *(phrase for phrase, _ in defining)),
    )
    verdicts = [_verdict(one, goals[0][1].goal if goals else "", context) for one in own]
    has_outcome = bool(reveals) or any(one and one[0].href.startswith("#goal=") for one in own)
    with at_line(reveals[0][0].line if reveals else paragraph.line):
        shown = context.runs.after(outcome) if has_outcome else None
    question: LessonQuestion = {
        "text": spans_of(paragraph.phrases, context),
        "options": [_option(*pair, context) for pair in zip(options, own, strict=True)],
        "right": _right_option(options, verdicts),
        "action": plain_text(actions[0][0].spans) if actions else "",
        "outcome": shown,
    }
    return question, context


def _check_limits(paragraph: Block, options: Sequence[Block]) -> None:
    checked_text("question", paragraph.phrases, paragraph.line)
    if not 2 <= len(options) <= OPTIONS_MAX:
        said = f"A question needs 2 to {OPTIONS_MAX} options; this one has {len(options)}."
        raise mistake(options[0].line, said)
    labels = []
    for option in options:
        label = checked_text("option", option.phrases, option.line)
        if label in labels:
            raise mistake(option.line, f"Two options read “{label}”. Reword one of them.")
        labels.append(label)
        if option.reply:
            checked_text("reply", option.reply, option.reply[0].line)


def _verdict(linked: Linked | None, common_goal: str, context: Context) -> bool | None:
    """Whether the option's run reaches its goal; None if it lacks a run or a goal."""
    if linked is None or not (goal := linked[1].goal or common_goal):
        return None
    with at_line(linked[0].line):
        return context.runs.reaches(linked[1].changed, goal)


def _option(block: Block, linked: Linked | None, context: Context) -> LessonOption:
    moment = None
    if linked and (linked[1].is_action or not linked[0].href.startswith("#goal=")):
        with at_line(block.line):
            moment = context.runs.after(linked[1])
    text, reply = spans_of(block.phrases, context), spans_of(block.reply, context)
    return {"text": text, "reply": reply, "moment": moment}


def _right_option(options: Sequence[Block], verdicts: Sequence[bool | None]) -> int:
    marked = [index for index, option in enumerate(options) if option.checked]
    reached = [index for index, verdict in enumerate(verdicts) if verdict]
    undecided = [index for index, verdict in enumerate(verdicts) if verdict is None]
    possible = reached or undecided
    for index in marked:
        if index not in possible:
            raise mistake(options[index].line, "This option has [x], but the run shows otherwise.")
    right = reached if len(reached) > 1 else marked or possible
    if len(right) == 1:
        return right[0]
    if reached or marked:
        lines = ", ".join(str(options[index].line) for index in right)
        raise mistake(options[0].line, f"The options in lines {lines} are right. Only one may be.")
    said = "No option is right. Mark one with [x], or link one to a goal that the run reaches."
    raise mistake(options[0].line, said)
