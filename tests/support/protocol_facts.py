"""What the shared tests cannot derive from a protocol's declarations.

A protocol that needs any of it has one file, tests/protocol_facts/PACKAGE.py, which sets
`FACTS = Facts(…)`. Any other protocol gets the defaults.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import NamedTuple

from protocols import Run
from protocols.kernel import Node, View

FOLDER = Path(__file__).parents[1] / "protocol_facts"


class Progress(NamedTuple):
    """`has_served(run, tick)`: whether the request that was made at that tick is completed.
    Without requests: whether it has gone on since, or has decided if it decides once. The tests of
    free play compare the situation with this, so it must not read the situation.

    `stopped_by` names the kinds of `progress.FAULTS` after which the algorithm may stay stuck
    although every node has restarted and the network has healed, each with the reason.
    `settles_in` ticks are enough to recover and to serve a request. `may_stay_pending` names
    liveness properties that say nothing about being blocked. `takes_requests`: there is a button,
    and it works every time. `first_fault`: the place of the first suggestion under “Try this” that
    is a fault.
    """

    has_served: Callable[[Run, int], bool]
    stopped_by: dict[str, str] = {}  # noqa: RUF012 (read only)
    settles_in: int = 60
    may_stay_pending: tuple[str, ...] = ()
    takes_requests: bool = True
    first_fault: int = 0


class Stall(NamedTuple):
    """The campaigns' findings `names`, or else all, are true of the algorithm if `applies(run)`."""

    names: tuple[str, ...]
    reason: str
    applies: Callable[[Run], object]


class Unreached(NamedTuple):
    """A branch that no run with tolerated faults takes. `method` is `Class.name`, and `line` is the
    code of the branch's condition or first line, without indentation and comment."""

    method: str
    line: str
    reason: str


class Excepted(NamedTuple):
    """A value that a test accepts in place of the usual one."""

    value: object
    reason: str


@dataclass(frozen=True, kw_only=True)
class Facts:
    """An exception has its reason: as the field's text, a dict's value, or in its record."""

    # Exceptions from the shared tests.

    progress: Progress | None = None
    """By default, it reaches its liveness properties after the faults that it tolerates in any
    number."""
    stalls: tuple[Stall, ...] = ()
    """Where the algorithm itself makes no progress after all repairs."""
    progress_condition: Callable[[View, set[str]], bool] | None = None
    """Whether its description promises progress in this state if these nodes stay down, however
    many faults came before."""
    unsafe_after_rolling_restarts: tuple[Stall, ...] = ()
    """Where it needs more than its disks. This excuses nothing within the tolerated faults."""
    never_waits: str = ""
    """Why no fault leads to Waiting or Stuck. A protocol with `rounds()` needs no reason."""
    gives_up_in: tuple[str, ...] = ()
    """The fields that a timeout changes when it gives up on a request, and so ends a wait."""
    goes_on: Callable[[Mapping[str, Node], Mapping[str, Node]], bool] | None = None
    """Whether the running honest nodes have done what Stuck rules out, given then and later. By
    default, Stuck rules out that all liveness properties are reached, or all waits end."""
    counts_indirectly: str = ""
    """Why a quorum may have a node from which the counting node has received no message."""
    judged_by_twins: Mapping[str, str] = field(default_factory=dict)
    """The safety properties whose verdict may depend on a twin's state."""
    premise_runs: Mapping[str, str] = field(default_factory=dict)
    """Queries that meet a property's premise, and why no preset does."""
    growth_max: Excepted | None = None
    """How many times the calls of an early request a late one may take, if more than usual."""
    search_seeds: Mapping[str, Excepted] = field(default_factory=dict)
    """For a deliberate bug that the search misses with seed 1, the seeds to try."""
    bugs_only_involved: Mapping[str, str] = field(default_factory=dict)
    """The presets whose deliberate bug is not the cause of their problem."""
    actions_without_effect: Mapping[str, str] = field(default_factory=dict)
    """The presets whose `action` is meant to give the same run."""
    left_to_user: Mapping[str, str] = field(default_factory=dict)
    """The presets that do not reach their goal, although nothing goes wrong."""
    unheard_requests: Mapping[int, Excepted] = field(default_factory=dict)
    """By the place of a suggestion under “Try this”: the request that has no effect when the
    suggestion replays a run with two requests."""
    has_wide_view: bool = False
    """Its first state view is a chain or a DAG of blocks, and so must be declared as wide."""
    changes_after_goal: str = ""
    """Why a run that has reached a property with `ends=True` may have other results later."""
    unreached: tuple[Unreached, ...] = ()
    """The branches of its handlers that the campaigns cannot reach; see campaigns/reach.py."""

    # Further checks, which no protocol needs.

    decision_fields: tuple[str, ...] = ()
    """With `ends=True`: the fields with leaders and decisions, which stay if the run goes on."""
    counts_quorum: bool = False
    """It must declare a quorum for the diagram."""
    often_loses: bool = False
    """Random faults must lead to Lost."""
    has_constant_state: bool = False
    """The events of a late request must be no larger than those of an early one."""

    # Only with a row in “Which protocol?”.

    command_cost: tuple[int, Callable[[int], int]] | None = None
    """The message delays of one command, and its messages for n nodes, derived by hand."""
    leader_messages: Callable[[int], int] | None = None
    """The messages that replace a leader among n nodes, of which n − 1 work."""
    without_formula: Mapping[str, str] = field(default_factory=dict)
    """Why the column "command" or "leader" has no such formula."""
    shows_catch: Callable[..., object] | None = None
    """Whether the run of the row's catch, a `Seen` of test_claims.py, shows it."""


@cache
def facts_of(slug: str) -> Facts:
    package = slug.replace("-", "_")
    if not (FOLDER / f"{package}.py").exists():
        return Facts()
    return import_module(f"tests.protocol_facts.{package}").FACTS


def where_to_say(slug: str, name: str) -> str:
    """Names the field and the file, for the message of a failed test."""
    return (
        f"`{name}` of FACTS = Facts(…) in tests/protocol_facts/{slug.replace('-', '_')}.py"
        " (tests/support/protocol_facts.py explains the fields)"
    )
