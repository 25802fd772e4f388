"""The scenarios that a protocol offers: presets, their changes and captions, and accidents."""

from __future__ import annotations

from typing import Literal, NamedTuple

Group = Literal["normal", "tolerated", "beyond", "bug"]
Picture = Literal["diagram", "view", "map"]


class Action(NamedTuple):
    """The change that a scenario suggests: a button with this label performs it.

    `label` names what the button does (“Restart the Coordinator”), `query` is a link's query of the
    changed run; one that begins with `&` continues the scenario's own. `leads_to` lists what the
    changed run must show; a test compares it:

    - `agreement=holds`, or `agreement`: it holds at the end, or the situation has occurred,
    - `agreement=violated`: the property is violated,
    - `not agreement`: it is violated or not reached, or the situation has not occurred,
    - `s1.role=leader`: the value of a node's field at the end,
    - `s1.log~b`: what the text of such a value contains,
    - `sent=8`: the number of messages,
    - `tick 4: s1.role=leader`: a node's field at the end of that tick,
    - `tick 4: sent a~b.Ack`: the message is `sent`, `delivered` or `dropped` at that tick.
    """

    label: str
    query: str
    leads_to: tuple[str, ...]


class Caption(NamedTuple):
    """One step of a scenario's explanation: a `text` of about 40 words at most, up to a `tick`.

    The step draws the ticks from `start`; by default those after the step before.

    The last caption states the lesson: the correct rule, or what the design gives up. Its step has
    the verdict. Unless it names `messages`, it draws the short version of the harm, or the whole
    run. It also keeps the arrows of the earlier steps and completes their broadcasts, up to about
    12 ticks with events and 30 arrows. If it gets too large, a remark replaces repeated lost
    attempts, and then its earliest messages are left out. If it has the tick of the caption before
    it, that step ends just before the violation.

    `messages` names the messages to draw, separated by spaces; the others are only counted.
    Each is a pattern of `sender~receiver.Kind` with `*` and `[…]`, such as `s[12]~*.Vote`. With the
    ticks of the send, as in `*.Ping@4` or `*.Ping@4-6`, it also draws heartbeats, earlier messages
    and those still in flight. A pattern after `-` leaves messages out, even if they are causes.

    Parley adds the causes: the request of a reply, and the votes that a decision has counted. A
    cause that an earlier step has drawn is repeated only in the last step. If several nodes decide
    alike, the votes of one suffice, and a remark says so. A traitor's decision needs none.

    `view` is the name of the state view to show, or `name:node` for a view of one node. `cells` has
    one pattern of `row/column`, or several, for the cells to ring in it: `"s1/2"`. On a phone, a
    step without `view` and `cells` has no state view, and rows far from the rings may fold.

    `end` ends the step within its tick: after the last handler that receives a message of this
    pattern, or that runs at the node with this id. The next step has the rest of the tick.
    `picture` makes the state view (`"view"`) or the Map (`"map"`) the step's main picture.

    The warning about a pattern that matches nothing lists the names that the step has.
    """

    tick: int
    text: str
    start: int | None = None
    view: str = ""
    messages: str | tuple[str, ...] = ""
    cells: str | tuple[str, ...] = ()
    end: str = ""
    picture: Picture = "diagram"


class Preset(NamedTuple):
    """A scenario to open. `query` is a link's query; the result of the run is not written here.

    `text` says what to watch, `hint` suggests a first change, and `action` performs it. `name` is
    its id in links and on the command line. `beside` names a preset of the same protocol to compare
    with: the page shows that run as the original, and which nodes cannot distinguish the two. `at`
    is the tick at whose end the preset opens; without it, the page opens at the first violation or
    at the end of the run. `group` is needed only where the faults in the query do not tell whether
    the run is "normal", has "tolerated" faults, or is "beyond" the protocol's limits. `captions`
    explain the run step by step.
    """

    name: str
    title: str
    query: str
    text: str
    hint: str = ""
    beside: str = ""
    at: int = 0
    action: Action | None = None
    group: Group | None = None
    captions: tuple[Caption, ...] = ()

    def changed_query(self) -> str:
        """The query of the run that the suggested change leads to; without one, its own."""
        if self.action is None:
            return self.query
        continues = self.action.query.startswith("&")
        return (self.query + self.action.query if continues else self.action.query).lstrip("&")


class Accident(NamedTuple):
    """A named fault scenario: `do` lists the interventions that cause it in this protocol.

    Protocols with the same purpose use the same names, so that a page can apply the same fault to
    two protocols. `look` says what to watch then, and `at` from which tick on; 0 leaves that to the
    page. `given` lists the parameters that show it best, as a link writes them: `n=3&m=1`.
    """

    name: str
    title: str
    do: tuple[str, ...]
    look: str = ""
    given: str = ""
    at: int = 0
