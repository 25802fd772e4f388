"""The decorators that say which method of a role handles which event: `@upon`, `@timeout`, …"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import wraps
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.message import Message
from protocols.kernel.common.errors import Misdeclared
from protocols.kernel.common.names import link_name, written_name

MARK: Final = "_handles"
# An argument's choices: fixed words, or a function of the node that is asked (not of its state).
Choices = tuple[str, ...] | Callable[[Any], tuple[str, ...]]


class Started(NamedTuple):
    """The node starts for the first time."""


class Recovered(NamedTuple):
    """The node restarts after a crash, with its durable fields only."""


class Received(NamedTuple):
    """A message arrives."""

    sender: str
    message: Message


class TimedOut(NamedTuple):
    """A timer fires.

    `clock` is the node's time in ticks, for a timer that was set for a time. It is 0 if a user or a
    search has chosen the tick, so that the step does not depend on that tick.
    """

    timer: str
    clock: int = 0


class Requested(NamedTuple):
    """The user (or a preset) sends the node a request."""

    request: str
    args: tuple[tuple[str, str], ...]


class Rounded(NamedTuple):
    """Round `number` begins; `inbox` holds the messages of the round before."""

    number: int
    inbox: tuple[tuple[str, Message], ...]


Stimulus = Started | Recovered | Received | TimedOut | Requested | Rounded


class Request(NamedTuple):
    """A request that users can make with a button, and that a search can make."""

    name: str
    label: str
    args: dict[str, Choices]
    method: Callable[..., None]
    numbers: Mapping[str, range] = {}  # that an argument takes besides its choices


class Handlers(NamedTuple):
    """The events that a role handles, and the method for each."""

    started: Callable[..., None] | None
    recovered: Callable[..., None] | None
    messages: dict[str, Callable[..., None]]
    timers: dict[str, Callable[..., None]]
    rounds: dict[int, Callable[..., None]]
    requests: dict[str, Request]
    timer_titles: dict[str, str]
    countdowns: dict[str, bool]


def _marker[Method: Callable[..., Any]](*mark: Any) -> Callable[[Method], Method]:
    def decorate(method: Method) -> Method:
        vars(method).setdefault(MARK, []).append(mark)
        return method

    return decorate


def started[Method: Callable[..., Any]](method: Method) -> Method:
    """Runs when the node starts, at tick 0."""
    return _marker("started")(method)


def recovered[Method: Callable[..., Any]](method: Method) -> Method:
    """Runs when the node restarts after a crash."""
    return _marker("recovered")(method)


def _is_message(kind: Any) -> bool:
    return isinstance(kind, type) and issubclass(kind, Message)


def upon[Method: Callable[..., Any]](*kinds: type[Message]) -> Callable[[Method], Method]:
    """Runs when a message of one of these kinds arrives: `def f(self, sender, message)`."""
    if not kinds or not all(map(_is_message, kinds)):
        raise Misdeclared("@upon needs a class of messages. Write `@upon(Ping)`, for example.")
    return _marker("upon", kinds)


def timeout[Method: Callable[..., Any]](
    *names: str, title: str = "", countdown: bool = False
) -> Callable[[Method], Method]:
    """Runs when the timer of that name fires. With several names, the method is told which one.

    `title` is the timer's name in sentences, such as “election timeout”; `{timer}` in it stands for
    the name. Without a title the name is “{timer} timer”. With `countdown`, the page shows how the
    timer runs down.
    """
    if not names or not all(isinstance(name, str) for name in names):
        raise Misdeclared('@timeout needs the name of a timer. Write `@timeout("answer")`.')
    return _marker("timeout", names, title or "{timer} timer", countdown)


def on_round[Method: Callable[..., Any]](number: int = 0) -> Callable[[Method], Method]:
    """Runs at the start of round `number` (0: of every round): `def f(self, number, inbox)`."""
    if not isinstance(number, int):
        raise Misdeclared("@on_round needs the round's number. Write `@on_round(1)`.")
    return _marker("round", number)


def request[Method: Callable[..., Any]](
    label: str, **args: Choices | tuple[str | range, ...]
) -> Callable[[Method], Method]:
    """A request that users can make; each argument lists its choices.

    Choices that depend on the parameters are a function of the node: `to=lambda me: me.others`.
    After the choices, a range lets users type any of its numbers: `amount=("10", range(1, 100))`.
    """
    if not isinstance(label, str):
        raise Misdeclared('@request needs the button\'s text. Write `@request("Start")`.')
    choices: dict[str, Any] = dict(args)
    numbers = {}
    for name, given in args.items():
        if isinstance(given, tuple) and given and isinstance(last := given[-1], range):
            if len(given) == 1 or not last or last.start < 0 or last.step != 1:
                said = f"The range of `{name}` needs a choice before it, and numbers from 0 up."
                raise Misdeclared(f'{said} Write `{name}=("10", range(1, 100))`.')
            choices[name], numbers[name] = given[:-1], last
    return _marker("request", label, choices, numbers)


def collect(role: type) -> Handlers:
    """The handlers declared by `role` and its bases; the most derived method wins."""
    found = Handlers(None, None, {}, {}, {}, {}, {}, {})
    for cls in reversed(role.__mro__):
        for name, method in vars(cls).items():
            for mark in getattr(method, MARK, ()):
                found = _entered(found, name, method, *mark)
                for written in mark[1] if mark[0] == "timeout" else ():
                    if (other := written_timer(found, link_name(written))) != written:
                        said = f"The timers “{other}” and “{written}” have the same name in links."
                        raise Misdeclared(f"{said} Rename one of them.", cls, name)
    return found


def written_timer(handlers: Handlers, timer: str) -> str:
    """The name by which the role's code knows the timer that has this name in events."""
    return next((written_name(one) for one in handlers.timers if one == timer), timer)


def _entered(found: Handlers, name: str, method: Any, event: str, *mark: Any) -> Handlers:
    match event:
        case "started":
            return found._replace(started=method)
        case "recovered":
            return found._replace(recovered=method)
        case "upon":
            found.messages.update({kind.kind: method for kind in mark[0]})
        case "timeout":
            several = len(mark[0]) > 1
            for written in mark[0]:
                timer = link_name(written)
                found.timers[timer] = _told(method, written) if several else method
                found.timer_titles[timer] = mark[1].format(timer=written.replace("_", " "))
                found.countdowns[timer] = mark[2]
        case "round":
            found.rounds[mark[0]] = method
        case _:
            found.requests[name] = Request(name, mark[0], mark[1], method, mark[2])
    return found


def _told(method: Callable[..., None], timer: str) -> Callable[..., None]:
    """The method, called with the name of this timer."""

    @wraps(method)
    def answer(node: Any) -> None:
        method(node, timer)

    return answer
