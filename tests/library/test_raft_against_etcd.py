"""The handlers of Raft and of `raft_core` answer as etcd's Raft library does, one step at a time.

`raft-steps-from-etcd.jsonl` is our own recording and contains none of etcd's code. For each
different step of Raft's presets without their bugs, a new node of go.etcd.io/raft 3.6.0, without
pre-vote and quorum check, was put into Parley's state before the step and got the same input. Whole
runs cannot be compared, because the two send different messages; Raft's essay lists the
differences. Timers, `next_index`, `match_index` and a leader's AppendEntries are not compared.

The keys of a line:

- `n`, `node`: the number of servers, and the server that acts.
- `before`, `input`: its fields, and the message, timer, request or restart.
- `after`: etcd's term, vote, leader, role, log and commit index. `3_` is an empty entry of term 3.
- `reply`: `[[term, accepted, index]]`, with index 0 for a vote; `[]` if etcd sends nothing; `null`
  if the input is no RequestVote or AppendEntries.
- `hidden`: fields that etcd did not get and that were put back in `after`. With them, etcd takes a
  shortcut that the paper lacks. Skipping these steps instead would hide the bug `truncates-always`.
"""

import json
from pathlib import Path
from typing import Any

import pytest

from protocols.kernel import Protocol, Seat, param, request
from protocols.kernel.authoring.handler import Received, Recovered, Requested, Stimulus, TimedOut
from protocols.kernel.authoring.node import Send
from protocols.kernel.common.values import freeze, plain
from protocols.kernel.execution.handler_step import run_handler
from protocols.library.raft import Raft
from protocols.services import raft_core
from protocols.services.raft_core import LEADER, NO_OP, RaftProtocol, RaftServer

RECORDING = Path(__file__).with_name("raft-steps-from-etcd.jsonl")
STEPS = [json.loads(line) for line in RECORDING.read_text(encoding="utf-8").splitlines()]
Json = dict[str, Any]


class CoreServer(RaftServer):
    @request("Submit a command", command=tuple("abcdefghijklmnopqrstuvwxyz"))
    def submit(self, command):
        """The core leaves requests to the protocol that extends it."""
        if self.role == LEADER:
            self.append_command(command)


class Core(RaftProtocol):
    """`raft_core` with none of its rules replaced."""

    roles = (CoreServer,)
    messages = (
        raft_core.RequestVote,
        raft_core.VoteReply,
        raft_core.AppendEntries,
        raft_core.AppendReply,
    )
    n: int = param(3, lo=2, hi=7)

    def seats(self):
        return [Seat(f"s{i}", CoreServer, f"S{i}") for i in range(1, self.n + 1)]


def stimulus_of(protocol: Protocol, given: Json) -> Stimulus:
    match given["kind"]:
        case "timer-fired":
            return TimedOut(given["timer"])
        case "request-made":
            return Requested("submit", (("command", given["command"]),))
        case "node-recovered":
            return Recovered()
        case kind:
            message = next(one for one in protocol.messages if one.kind == kind)
            body = {name: freeze(value) for name, value in given["body"].items()}
            if message is raft_core.AppendReply:
                # The recording lacks this hint. It only moves `next_index`, which is not compared.
                body["last_index"] = body["at"]
            return Received(given["from"], message(**body))


def parley_answer(protocol: Protocol, step: Json) -> Json:
    place = protocol.places[step["node"]]
    before = place._replace(seat=place.seat._replace(fields=step["before"])).fresh()
    outcome = run_handler(place, before, stimulus_of(protocol, step["input"]))
    assert outcome is not None
    numbers = place.seat.role.field_numbers
    after = {name: plain(outcome.state[numbers[name]]) for name in step["after"]}
    sent = [effect.message for effect in outcome.effects if isinstance(effect, Send)]
    replies = [[one.term, one.granted, 0] for one in sent if one.kind == "VoteReply"]
    replies += [[one.term, one.success, one.at] for one in sent if one.kind == "AppendReply"]
    return {**after, "reply": replies or None}


def etcd_answer(step: Json, *, has_no_op: bool) -> Json:
    """The recorded answer, adjusted for two differences between etcd and Figure 2 of the paper.

    A new leader of etcd appends an empty entry. So does that of `raft_core`, but not that of Raft.
    """
    log = [entry.replace("_", NO_OP) for entry in step["after"]["log"]]
    if not has_no_op:
        log = [entry for entry in log if not entry.endswith(NO_OP)]
    reply = step["reply"]
    if reply == []:  # etcd ignores a request from an older term; the paper rejects it
        asked, term = step["input"]["body"], step["after"]["term"]
        assert asked["term"] < term
        reply = [[term, False, asked.get("prev_index", 0)]]
    return {**step["after"], "log": log, "reply": reply}


@pytest.mark.parametrize(("raft", "has_no_op"), [(Raft, False), (Core, True)])
def test_raft_agrees_with_etcd_in_every_recorded_step(
    raft: type[Protocol], has_no_op: bool
) -> None:
    assert len(STEPS) == 481
    for step in STEPS:
        answer = parley_answer(raft(n=step["n"]), step)
        assert answer == etcd_answer(step, has_no_op=has_no_op), step


@pytest.mark.parametrize("mutation", Raft.mutations)
def test_each_deliberate_bug_disagrees_with_etcd(mutation: str) -> None:
    assert any(
        parley_answer(Raft(n=step["n"], mutation=mutation), step)
        != etcd_answer(step, has_no_op=False)
        for step in STEPS
    )
