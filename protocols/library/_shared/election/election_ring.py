"""One election after another in a ring whose nodes can skip a crashed neighbour.

A protocol's messages round the ring have one field, `number`. Its role has the fields `leader` and
`number`, the request `elect_again` and the method `become_leader`.
"""

from __future__ import annotations

from typing import Any, ClassVar, Final

from protocols.kernel import (
    FINAL,
    Cell,
    Explanation,
    Message,
    NetworkView,
    Phase,
    Problem,
    Protocol,
    Repeating,
    Step,
    View,
    WayOut,
    durable,
    param,
    timeout,
    try_this,
    upon,
    usual_request,
)

from ..texts.shortened_lists import nodes_with_verb

_TIMEOUT_MIN_TICKS: Final = 3  # longer than a message and its Ack take
_TOO_FEW: Final = "Needs two running nodes."


class Ack(Message, says="I am running and take part in this election", reply=True, quiet=True):
    """A node confirms the first message of an election, so that the sender does not skip it."""


class RingMember[P: ElectionRing](
    Repeating[P], added=("skipped", "unconfirmed", "is_linked", "heard_from")
):
    """Finds its neighbours anew in each election, so a restarted node takes part in the next one.

    It accepts messages from only one node in an election. A number of a skipped node therefore
    cannot circle for ever, and the messages keep their order.
    """

    per_instance: ClassVar[tuple[str, ...]] = (
        "skipped", "unconfirmed", "is_linked", "heard_from", "ack",
    )  # fmt: skip
    skipped: int = 0
    unconfirmed: list[list[Any]] = []  # the kind and the number of each message before the Ack
    is_linked: bool = False  # whether the next node has sent its Ack
    heard_from: str | None = durable(None)

    @property
    def after(self) -> str:
        """The next node in the direction of travel that this node has not skipped."""
        return self.everyone[(self.index + 1 + self.skipped) % len(self.everyone)]

    @property
    def before(self) -> str:
        """The previous node in the direction of travel."""
        return self.heard_from or self.everyone[self.index - 1]

    def is_participant(self) -> bool:
        """Whether this node takes part in its current election."""
        return True

    def is_elected(self) -> bool:
        """Whether this node has won its current election."""
        return bool(self.leader == self.number)

    def send_on(self, message: Any, why: str | Explanation, rule: str = "") -> None:
        """Sends to the next node, and keeps the message until that node has sent its Ack."""
        if self.after == self.id:
            return
        self.send(self.after, message, why, rule)
        if self.protocol.skips() and not self.is_linked:
            if not self.unconfirmed:
                why = f"{self.title} skips {self.name_of(self.after)} if no Ack arrives"
                self.set_timer("ack", self.protocol.skip, why=why)
            self.unconfirmed.append([message.kind, message.number])

    def accepts(self, sender: str) -> bool:
        """Whether the sender is the previous node in this election. Confirms its first message."""
        if not self.protocol.skips() or sender == self.heard_from:
            return True
        self._confirm(self.instance, sender)
        self.heard_from = self.heard_from or sender
        if sender != self.heard_from:
            self.because(f"{self.name_of(self.before)} is its previous node in this election")
            self.narrate(f"{self.title} ignores the message from {self.name_of(sender)}.")
        return sender == self.heard_from

    def on_earlier_instance(self, sender: str, message: Message) -> None:
        """Without an Ack, the sender would skip all nodes and elect itself."""
        super().on_earlier_instance(sender, message)
        if self.protocol.skips() and not isinstance(message, Ack):
            self._confirm(message.instance, sender)

    def _confirm(self, election: int, sender: str) -> None:
        why = f"{self.name_of(sender)} skips a node that sends no Ack"
        self.send_in(election, sender, Ack(), why)

    @upon(Ack)
    def on_ack(self, sender: str, ack: Ack) -> None:
        """{self} learns that {sender} is running."""
        if sender == self.after:
            self.is_linked, self.unconfirmed = True, []
            self.cancel_timer("ack", why=f"{self.name_of(sender)} has sent its Ack")
        else:
            self.narrate(f"{self.title} has already skipped {self.name_of(sender)}.")

    @timeout("ack", title="Ack timeout")
    def on_ack_timeout(self) -> None:
        """{self} has received no Ack and skips the next node."""
        # Invariant: only a crashed node is skipped, as long as every Ack arrives in time. A number
        # that returns has then passed all other nodes of this election.
        why = f"{self.name_of(self.after)} has sent no Ack before the timeout"
        self.because(why)
        self.narrate(f"{self.title} has received no Ack and skips {self.name_of(self.after)}.")
        messages, self.unconfirmed = self.unconfirmed, []
        self.skipped += 1
        if self.after == self.id:
            self.become_leader()
            self.because("no other node has sent an Ack")
            self.narrate(f"{self.title} reaches no other node and becomes the leader.")
        kinds: dict[str, Any] = {kind.kind: kind for kind in self.protocol.messages}
        for kind, number in messages:
            self.send_on(kinds[kind](number), why)


class ElectionRing(Protocol):
    """The button for the next election, the situation, and the faults under “Try this”.

    A subclass declares `skip = skip_timeout()`, so that it decides on the order of its parameters.
    """

    skip: int

    def skips(self) -> bool:
        """Whether a node skips a neighbour that sends no Ack."""
        return self.skip > 0

    def check(self) -> str | None:
        """An Ack needs two ticks at least."""
        if 0 < self.skip < _TIMEOUT_MIN_TICKS:
            return f"skip={self.skip} is too short. Allowed: 0, or {_TIMEOUT_MIN_TICKS} or more."
        return None

    def rivals(self, view: View, member: RingMember[Any]) -> list[Any]:
        """The nodes whose numbers count in the election of this node."""
        if not self.skips():
            return list(view.each(RingMember))
        same = (one for one in view.up(RingMember) if one.instance == member.instance)
        return [member, *(one for one in same if one.heard_from)]

    def elected_together(self, view: View) -> list[Any]:
        """The leaders of an election that has more than one; otherwise empty."""
        leaders = [one for one in view.each(RingMember) if one.is_elected()]
        groups = ([two for two in leaders if two.instance == one.instance] for one in leaders)
        return next((group for group in groups if group[1:]), [])

    @usual_request("elect_again", "Start an election")
    def starters(self, view: View) -> list[RingMember[Any]] | str:
        """A node that has missed an election would use its number again."""
        return _best_informed(view.up(RingMember)) or "All nodes are down."

    def situation_with(self, view: NetworkView, progress: str) -> str | Problem:
        """`progress` says how the election stands, in case that one is running."""
        up = _by_number(view)
        if not up:
            return "All nodes are down."
        leaders = [one for one in up if one.is_elected()]
        if len(leaders) == 1 and all(one.leader == leaders[0].leader for one in up):
            return self.result_of(view)
        if _moves(view):
            new = [one for one in leaders if one.instance == max(two.instance for two in up)]
            won = new and f"{new[0].title} has won election {new[0].instance} and announces itself."
            return won or progress
        if not any(one.is_participant() or one.leader for one in up):
            return "No election is running, and no node knows a leader."
        return self._problem(view, leaders)

    def _problem(self, view: NetworkView, leaders: list[RingMember[Any]]) -> Problem:
        """Nothing moves, and the live nodes do not all follow one live leader."""
        up, way_out = _by_number(view), self._next_election(view)
        latest = max(one.instance for one in up)
        current = [one for one in up if one.instance == latest]
        if leaders[1:]:
            lead = f"{nodes_with_verb(leaders, 'leads', 'lead')} at the same time"
            old = [one for one in leaders if one not in current]
            why = f", because {nodes_with_verb(old)} missed election {latest}" if old else ""
            way_out = None if view.paused else way_out
            sides = tuple(f"{leader.id}.leader" for leader in leaders)
            return Problem("Inconsistent", f"{lead}{why}.", way_out, why, sides)
        messages = [sent for sent in view.in_flight(Message) if not isinstance(sent.message, Ack)]
        # The nodes at which the election can still go on; only a paused one has a timer.
        # A node may have started a later election and crashed.
        held = [sent.receiver for sent in messages if sent.message.instance >= latest]
        held += [one.id for one in current if view.timers(one)]
        if held and view.paused:
            way_out = None  # the next election would miss the paused node too
        if leaders and leaders[0] in current:
            astray = [one for one in up if one.leader != leaders[0].leader]
            know = f"{nodes_with_verb(astray, 'does', 'do')} not know that {leaders[0].title} leads"
            said = f"{know}." if held else f"{know}, and only an election announces a leader."
            way_out = way_out if view.paused.isdisjoint(one.id for one in astray) else None
            return Problem("Waiting", said, way_out, ("astray", *(one.id for one in astray)))
        if winner := next((one.leader for one in current if one.leader), None):
            won = f"{view.name_of(str(winner))} won election {latest} but no longer leads"
            said = f"{won}. Only a new election chooses another leader."
            return Problem("Waiting", said, way_out, "leader gone")
        if held:
            node = min(held, key=lambda one: (one not in view.paused, int(one)))
            waits = f"a message to {view.name_of(node)} is held back"
            waits = f"it waits for {view.name_of(node)}" if node in view.paused else waits
            election = max([latest, *(sent.message.instance for sent in messages)])
            said = f"Election {election} has no winner yet, and {waits}."
            return Problem("Waiting", said, way_out, f"held at {node}")
        return self._stopped(view, current, way_out)

    def _stopped(
        self, view: NetworkView, members: list[RingMember[Any]], way_out: WayOut | None
    ) -> Problem:
        """The latest election of these nodes has no message left, and they know no winner."""
        said = "The election has stopped, and no running node knows its winner."
        if skip := _needless_skip(view, members):
            # No way out of its own: the Ack may be late in the next election too.
            return Problem("Stuck", f"The election has stopped. {skip}", kind=("stopped", skip))
        if any(map(self.mutated, self.mutations)):
            way_out = None
        why = "A new election is needed." if self.skips() else "The numbers must pass every node."
        links = {(one.id, one.after, one.instance) for one in members if one.is_linked}
        lost = (one for one in view.lost(Message) if not isinstance(one.message, Ack))
        if any((one.sender, one.receiver, one.message.instance) in links for one in lost):
            said = "The election has stopped."
            why = "No node notices the loss, as only the first message gets an Ack."
        return Problem("Stuck", f"{said} {why}", way_out, "stopped")

    def _next_election(self, view: NetworkView) -> WayOut | None:
        """Also repairs what the election needs. None while all possible starters are paused."""
        everyone, up = list(view.each(RingMember)), view.up(RingMember)
        needed = [] if self.skips() else everyone
        starters = [one for one in _best_informed(needed or up) if one.id not in view.paused]
        if not starters:
            return None
        request = f"request:{starters[0].id}:elect_again"
        if repair := view.repair(needed, heal=True):
            return WayOut("Repair, then elect", (*repair.do, request))
        return WayOut("Elect a leader", (request,))

    @try_this("The leader crashes", "situation=Waiting", "situation~no longer leads", when="now")
    def leader_crashes(self, view: NetworkView) -> list[str] | str:
        """No node notices the crash before the next election."""
        leaders = [one for one in view.up(RingMember) if one.is_elected()]
        return [f"crash:{leaders[0].id}"] if leaders else "No running node leads."

    @try_this("The winner crashes and tells no node", "situation=Stuck")
    def winner_crashes(self, view: NetworkView) -> list[str] | str:
        """The announcement has left the node, so it is dropped too."""
        found = self._announcement(view)
        return [f"drop:{found}", f"crash:{found.partition('~')[0]}@{found}"] if found else _TOO_FEW

    @try_this("The announcement is lost", "situation~not know that")
    def announcement_is_lost(self, view: NetworkView) -> list[str] | str:
        """The leader does not repeat it."""
        found = self._announcement(view)
        return [f"drop:{found}"] if found else _TOO_FEW

    def _announcement(self, view: NetworkView) -> str:
        """The name of the first Elected message; empty with fewer than two running nodes."""
        ring = [one.id for one in view.up(RingMember)]
        if len(ring) < 2:
            return ""
        winner = max(ring, key=int)
        return f"{winner}~{ring[(ring.index(winner) + 1) % len(ring)]}.Elected"


def skip_timeout() -> int:
    """The parameter `skip` of an ElectionRing."""
    return param(
        0, lo=0, hi=30, label="Timeout to skip a node", added=True,
        help="A node waits this many ticks for an Ack to its first message of an election, then "
        "skips the silent node. With 0, no node is skipped.",
    )  # fmt: skip


def announcement(number: int | str) -> Phase:
    """The phase in which the leader's number goes round the ring."""
    return Phase("Announcement", f"number {number} is elected", f"number {number}")


def ring_label(step: Step) -> Cell | str | None:
    """For a `@step_label`: a RingMember starts an election, skips a node, or wins."""
    was, me = step.before, step.after
    if me.is_elected() and not (was.is_elected() and was.instance == me.instance):
        note = "gets its number back and wins" if step.message else "is alone and wins"
        return Cell(me.number, f"number {me.number}", FINAL, note)
    if step.timer:
        return f"gets no Ack and skips {me.name_of(was.after)}"
    is_ignored = step.request != "elect_again" and (was.is_participant() or was.leader)
    return "starts an election" if step.request and not is_ignored else None


def _by_number(view: NetworkView) -> list[RingMember[Any]]:
    """The live nodes in the order in which a sentence lists them."""
    return sorted(view.up(RingMember), key=lambda one: int(one.id))


def _moves(view: NetworkView) -> bool:
    """Whether a node that is not paused has a timer or will receive a message."""
    if view.idle:
        return False
    return any(map(view.timers, view.nodes.keys() - view.paused)) or any(
        one.receiver not in view.paused
        and (view.reaches(*one[:2]) or not (view.partitioned and view.paused))
        for one in view.in_flight(Message)
    )


def _needless_skip(view: NetworkView, members: list[RingMember[Any]]) -> str:
    """The sentence about a node that was skipped although it was not down; empty if none was."""
    for one in members:
        for step in range(1, one.skipped + 1):
            other = view.get(one.everyone[(one.index + step) % len(one.everyone)], RingMember)
            has_answered = (other.instance, other.heard_from) == (one.instance, one.id)
            if has_answered or other.id not in view.faulty:
                return f"{one.title} got no Ack in time and skipped {other.title}, which was up."
    return ""


def _best_informed(members: list[RingMember[Any]]) -> list[RingMember[Any]]:
    """Those that have taken part in the latest election."""
    best = max(((one.instance, one.is_participant()) for one in members), default=None)
    return [one for one in members if (one.instance, one.is_participant()) == best]
