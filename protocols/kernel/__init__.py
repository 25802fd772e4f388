"""What a protocol file may use. The other modules of the kernel are internal."""

from protocols.kernel.authoring.challenge import Challenge, Level
from protocols.kernel.authoring.diagram import Phase, Step, message_phase, step_label, step_quorum
from protocols.kernel.authoring.display import display_of
from protocols.kernel.authoring.epochs import InEpochs
from protocols.kernel.authoring.evidence import evidence
from protocols.kernel.authoring.fault import Budget, Fault, HardwareFault, Timing, faults
from protocols.kernel.authoring.formula import Formula, formula
from protocols.kernel.authoring.free_play import FreePlay, usual_request
from protocols.kernel.authoring.given_state import given_state
from protocols.kernel.authoring.handler import on_round, recovered, request, started, timeout, upon
from protocols.kernel.authoring.message import Arrow, Message, Sending, among, signed, whole
from protocols.kernel.authoring.mutation import Mutation
from protocols.kernel.authoring.named_lie import NoLie, lie_of
from protocols.kernel.authoring.network_view import NetworkView, SentLie
from protocols.kernel.authoring.node import Explanation, Node, Reason, buffered, durable, ghost
from protocols.kernel.authoring.node_status import Lasting, Quorum, Status, Waits
from protocols.kernel.authoring.parameter import choice, decimal, param, switch
from protocols.kernel.authoring.period import Period
from protocols.kernel.authoring.preset import Accident, Action, Caption, Preset
from protocols.kernel.authoring.property import View, Violation, liveness, safety, witness
from protocols.kernel.authoring.protocol import Network, Protocol
from protocols.kernel.authoring.recorder import Recorder
from protocols.kernel.authoring.repeating import Repeating
from protocols.kernel.authoring.scene import Scene
from protocols.kernel.authoring.seat import Seat
from protocols.kernel.authoring.situation import Problem, Prompt, WayOut, situation
from protocols.kernel.authoring.state_view import (
    FINAL,
    GONE,
    HELD,
    MISSING,
    Cell,
    CellState,
    Dag,
    Grid,
    Intervals,
    Ledger,
    Tally,
    Tree,
    state_view,
)
from protocols.kernel.authoring.strategy import Lie, Strategy, strategy
from protocols.kernel.authoring.try_this import try_this
from protocols.kernel.common.sentences import as_far_as_fits, sentence_parts
from protocols.kernel.common.wording import listed, quantity

__all__ = [
    "FINAL",
    "GONE",
    "HELD",
    "MISSING",
    "Accident",
    "Action",
    "Arrow",
    "Budget",
    "Caption",
    "Cell",
    "CellState",
    "Challenge",
    "Dag",
    "Explanation",
    "Fault",
    "Formula",
    "FreePlay",
    "Grid",
    "HardwareFault",
    "InEpochs",
    "Intervals",
    "Lasting",
    "Ledger",
    "Level",
    "Lie",
    "Message",
    "Mutation",
    "Network",
    "NetworkView",
    "NoLie",
    "Node",
    "Period",
    "Phase",
    "Preset",
    "Problem",
    "Prompt",
    "Protocol",
    "Quorum",
    "Reason",
    "Recorder",
    "Repeating",
    "Scene",
    "Seat",
    "Sending",
    "SentLie",
    "Status",
    "Step",
    "Strategy",
    "Tally",
    "Timing",
    "Tree",
    "View",
    "Violation",
    "Waits",
    "WayOut",
    "among",
    "as_far_as_fits",
    "buffered",
    "choice",
    "decimal",
    "display_of",
    "durable",
    "evidence",
    "faults",
    "formula",
    "ghost",
    "given_state",
    "lie_of",
    "listed",
    "liveness",
    "message_phase",
    "on_round",
    "param",
    "quantity",
    "recovered",
    "request",
    "safety",
    "sentence_parts",
    "signed",
    "situation",
    "started",
    "state_view",
    "step_label",
    "step_quorum",
    "strategy",
    "switch",
    "timeout",
    "try_this",
    "upon",
    "usual_request",
    "whole",
    "witness",
]
