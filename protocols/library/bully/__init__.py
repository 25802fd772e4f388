"""The live node with the highest id becomes the leader.

## The idea

A group of nodes often needs one leader that coordinates the others. Every node has a unique id and
knows the ids of all other nodes. In the bully algorithm, the live node with the highest id becomes
the leader.

The name of the algorithm comes from one rule: a node with a higher id always replaces a leader with
a lower id, even if the leader works well.

## How an election works

- Start: a node that suspects a crash of the leader sends an Election message to all nodes with
  higher ids.
- Answer: a node that receives an Election message answers with an Ok message and starts an election
  of its own.
- Win: a node that receives no Ok before the timeout becomes the leader. The new leader sends a
  Coordinator message to all nodes with lower ids.
- Wait: a node that receives an Ok waits for a Coordinator message. If no Coordinator message
  arrives before the timeout, the waiting node starts a new election.
- Restart: a node that restarts after a crash starts an election. If the restarted node has the
  highest id, the node becomes the leader immediately. A node that joins late follows the same rule.

## Why two timeouts are necessary

The Ok timeout must be at least one round trip: the time for an Election message and the Ok in
reply. If no Ok arrives before the timeout, the waiting node concludes that all nodes with higher
ids have crashed. If all messages arrive in time and no node restarts during the election, only the
highest live node receives no Ok and becomes the leader.

The Coordinator timeout is needed if the highest live node answers Ok and then crashes. Without the
Coordinator timeout, the nodes that have received the Ok would wait forever for a new leader.

## What it costs

The number of messages depends on the node that starts the election. With n nodes and a crashed
leader, an election started by the node with the second-highest id costs n − 1 messages. An election
started by the node with the lowest id is the most expensive: with n nodes, the election costs n² −
n − 1 messages.

Elections that start in the same tick cost no more messages than an election started by the lowest
node alone, because a node never holds two elections at once. An Election message that arrives after
the winner's announcement starts another election. If the leader is alive, an election can therefore
cost far more than n² − n − 1 messages.

Many textbooks count one message less, because the node that starts the election sends no Election
message to the leader that it suspects. The best case is then n − 2 messages. To get the textbooks'
times and counts, turn on “Skip the suspected leader” and set “Ok timeout” to one round trip, which
is 2 ticks.

## Where the algorithm fails

The bully algorithm assumes that every message arrives within a known time. A slow node looks like a
crashed node, so two nodes can lead at the same time.

The bully algorithm does not ask for a majority of votes. During a network partition, the nodes on
each side therefore elect a leader of their own. Both leaders keep leading after the partition
heals, until a node starts a new election. In protocols such as Raft, a leader needs a majority, so
at most one side can make decisions.

## Where the textbook form fails

This page shows the simplified bully algorithm found in textbooks. The following two failures are
shown only for the textbook version. In Garcia-Molina's original algorithm, a candidate first halts
all nodes with lower ids.

A restart during an election can do harm even if every message arrives in time. The restarted node
and the winner can both announce themselves as the leader at the same time. If the announcement with
the lower id arrives last, its receiver follows the wrong leader.

A restarted node can also end its own election because of a late announcement from a leader that has
already crashed. A lower node that sent its Election message while the restarted node was down then
gets no Ok, and wrongly becomes the leader. This second failure occurs only if an announcement takes
at least 3 ticks to arrive. Parley therefore counts restarts as tolerated only if the timeouts
assume message delays below 3 ticks.

## How this model differs from its source

This model follows Garcia-Molina (1982), simplified as in textbooks. In Garcia-Molina's paper, a
candidate first halts all nodes with lower ids and then announces itself as the leader. The paper's
leader also checks regularly whether the other nodes work and follow it. Here the leader does not
check on the other nodes, so it never notices a second leader.

With “Followers check on the leader”, each follower regularly asks its leader whether it still
leads, and starts an election if no answer arrives. Without these checks by the followers, no node
notices a crash by itself: press “Start an election”, or use “Suspect the leader” on a node of your
choice.

## What to look for

- Crash the leader, and let different nodes suspect the leader: a node with a lower id needs more
  messages for its election.
- Crash the highest live node right after it sends Ok: the Coordinator timeout of another node
  starts a new election.
- Delay the messages of the leader: two nodes then lead at the same time, although both nodes follow
  the algorithm.

## Sources

- H. Garcia-Molina: Elections in a Distributed Computing System. IEEE Transactions on Computers
  C-31(1), 1982. https://doi.org/10.1109/TC.1982.1675885
- G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems: Concepts and Design, 5th
  edition. Addison-Wesley, 2011. The section on elections: the form shown here.
  https://www.cdk5.net/wp/
"""

from __future__ import annotations

from collections.abc import Sequence

from protocols.kernel import (
    Budget,
    Fault,
    FreePlay,
    Protocol,
    Seat,
    Timing,
    View,
    Violation,
    faults,
    formula,
    listed,
    liveness,
    param,
    safety,
    switch,
    usual_request,
    witness,
)

from .._shared.texts.shortened_lists import nodes_with_verb
from . import display, lies, situation
from .narration import SOURCE
from .presets import PRESETS
from .rules import NOTHING, AreYouThere, Coordinator, Election, Here, Ok, Peer

# One tick each: an announcement reaches a low node, that node's next Election misses a crashed
# node, and that node restarts. If the announcement arrives there only then, the low node wins.
STALE_ANNOUNCEMENT_TICKS = 3
SKIPPING_IS_UNSAFE = (
    "A node that skips the suspected leader relies on its suspicion. If that leader is running, "
    "two nodes can lead."
)


def _has_settled_leader(protocol: Bully, view: View) -> bool:
    return bool(protocol.live_leaders(view)) and protocol.elections_have_ended(view)


def _has_live_node(_: object, view: View) -> bool:
    return bool(view.up(Peer))


class Bully(Protocol, parts=(display, lies, situation)):
    """The textbook form with three kinds of message: Election, Ok and Coordinator."""

    title = "Bully election"
    family = "Election"
    shelf = 30
    timing = Timing.SYNCHRONOUS
    links = "no message is lost, and each arrives within a known time; no node is paused"
    faults = faults(
        Fault.CRASH, Fault.RECOVER, Fault.DELAY, Fault.DROP, Fault.DUPLICATE, Fault.PARTITION,
        Fault.PAUSE, Fault.TIMER,
    )  # fmt: skip
    roles = (Peer,)
    layout = "clique"
    messages = (Election, Ok, Coordinator, AreYouThere, Here)

    n: int = param(
        5, lo=3, hi=8, label="Nodes", help="The number of nodes, n. The nodes have the ids 1 to n."
    )
    t_ok: int = param(
        3, lo=2, hi=30, label="Ok timeout",
        help=
            "A node that holds an election and receives no Ok within this many ticks becomes the "
            "leader. The time of one round trip is enough.",
    )  # fmt: skip
    t_coord: int = param(
        6, lo=3, hi=90, label="Coordinator timeout",
        help="A node that has received an Ok waits this many ticks for a Coordinator message "
        "before it starts a new election.",
    )  # fmt: skip
    tell_all: bool = switch(
        False, label="Announce to all nodes",
        help="A new leader sends Coordinator to all other nodes, not only to nodes with lower ids.",
    )  # fmt: skip
    checks: bool = switch(
        False, label="Followers check on the leader", added=True,
        help="Each follower regularly checks on its leader, and starts an election if no answer "
        "arrives within the Ok timeout.",
    )  # fmt: skip
    skips: bool = switch(
        False, label="Skip the suspected leader", added=True,
        help="A node that suspects its leader sends no Election message to that leader, as in "
        "many textbooks.",
    )  # fmt: skip
    newcomers: int = param(
        0, lo=0, hi=2, label="Nodes that join late", added=True,
        help="This many nodes with the highest ids join late, one by one, and each starts an "
        "election. Until then, the highest node present leads.",
    )  # fmt: skip

    @property
    def check_interval(self) -> int:
        """Ticks from the answer to a check, or from a Coordinator message, to the next check."""
        return 2 * self.t_ok

    @property
    def delay(self) -> int:
        """The longest message delay, in ticks, for which both timeouts are long enough.

        An Ok that arrives in the tick of the timeout is in time.
        """
        half = self.t_ok // 2
        return half if self.t_coord > self.longest_wait(half) else max((self.t_ok - 1) // 2, 1)

    def longest_wait(self, delay: int) -> int:
        """Ticks from an Ok to the Coordinator message, if no message takes more than `delay`."""
        # The winner hears of the election at most one delay after its start and announces itself
        # t_ok later; the Coordinator message takes another delay. The first Ok came no earlier than
        # two ticks after the start.
        return 2 * delay + self.t_ok - 2

    def seats(self) -> list[Seat]:
        """Ids 1 to n; the highest node that does not join late leads at first."""
        return [Seat(str(i), Peer, f"Node {i}") for i in range(1, self.n + 1)]

    @usual_request("elect", "Start an election")
    def idle_followers(self, view: View) -> list[Peer] | str:
        """The highest node announces itself after each Election, so a low node causes a flood."""
        followers = [one for one in view.each(Peer) if one.leader != one.id]
        if str(self.n) not in view.down:
            followers = [one for one in followers if one.id not in view.down][-2:] or followers
        return [one for one in followers if one.electing == NOTHING] or "An election is running."

    def tolerates(self) -> Budget:
        """Any crashes; no loss, no partition, no early timeout and no delay above the bound."""
        free = faults(Fault.DUPLICATE)
        if self.delay < STALE_ANNOUNCEMENT_TICKS:
            free |= faults(Fault.RECOVER)
        nothing = SKIPPING_IS_UNSAFE if self.skips else ""
        return Budget(self.n, faults(Fault.CRASH), free, self.delay, nothing)

    def check(self) -> str | None:
        """The Coordinator timeout must leave the winner enough time to win."""
        longest = self.longest_wait(self.delay)
        if self.t_coord > longest:
            return None
        return (
            f"t_coord={self.t_coord} is too short: with t_ok={self.t_ok}, the Coordinator message "
            f"may arrive {longest} ticks after the Ok, so t_coord must be at least {longest + 1}."
        )

    @formula(
        "messages sent", "n²−n−1", source=SOURCE,
        about="The node with the highest id is down; the one with the lowest id starts the "
        "election",
        given="do=crash:{n}@0&do=request:1:elect@0",
    )  # fmt: skip
    def messages_sent(self) -> float | None:
        """The most expensive case: every live node asks all nodes with higher ids."""
        return None if self.tell_all or self.checks or self.skips else self.n**2 - self.n - 1

    def live_leaders(self, view: View) -> list[Peer]:
        """The live nodes that lead, in the order of their ids."""
        return [peer for peer in view.up(Peer) if peer.leader == peer.id]

    def elections_have_ended(self, view: View) -> bool:
        """With checks a run is never idle, so every live node must have kept its leader a while."""
        if self.checks:
            return all(peer.is_settled for peer in view.up(Peer))
        return view.idle

    @safety(
        "Once all elections have ended, at most one live node leads",
        title="Unique leader",
        premise=_has_settled_leader,
    )
    def one_leader(self, view: View) -> str | None:
        """Two leaders are allowed while the Coordinator message to one of them is on its way."""
        leaders = self.live_leaders(view)
        if len(leaders) < 2 or not self.elections_have_ended(view):
            return None
        fields = (f"{one.id}.leader" for one in leaders)
        cells = {one.id: "elects itself" for one in leaders[:-1]} | {leaders[-1].id: "leads"}
        # With checks, the verdict comes later than the second leader.
        since = ", even after a round of leader checks" if self.checks else ""
        return Violation(_both(leaders, since), *fields, cells=cells)

    @safety(
        "Once all elections have ended, no live node has a higher id than a leader",
        title="Highest-id rule",
        premise=_has_settled_leader,
    )
    def highest_leads(self, view: View) -> str | None:
        """Compares the lowest leader with the highest live node."""
        leaders, up = self.live_leaders(view), view.up(Peer)
        if not leaders or leaders[0].id == up[-1].id or not self.elections_have_ended(view):
            return None
        said = f"{leaders[0].title} leads, although {up[-1].title} is alive."
        cells = {leaders[0].id: "leads, but is not the highest"}
        return Violation(said, f"{leaders[0].id}.leader", cells=cells)

    @liveness(
        "Every live node eventually follows the live node with the highest id",
        title="Termination",
        premise=_has_live_node,
    )
    def all_follow(self, view: View) -> str | None:
        """Holds only if some node suspects a crashed leader, by a check or on request."""
        up = view.up(Peer)
        astray = [peer for peer in up if peer.leader != up[-1].id]
        if not astray:
            return None
        followed = {peer.leader for peer in astray}
        if len(followed) > 1:
            wrong = f"{nodes_with_verb(astray, 'does', 'do')} not follow it"
        else:
            whom = view.nodes[leader].title if (leader := followed.pop()) else "no leader"
            wrong = f"{nodes_with_verb(astray, 'follows', 'follow')} {whom}"
        said = f"{up[-1].title} is the highest live node, but {wrong}."
        if view.idle and {peer.leader for peer in astray}.isdisjoint(peer.id for peer in up):
            said += " No node notices the crash: start an election."
        return Violation(said, up[-1].id, *(peer.id for peer in astray))

    @witness("A situation to look for: two live nodes lead at the same time", title="Two leaders")
    def two_leaders(self, view: View) -> str | None:
        """Ends when a Coordinator message arrives, and may last if the timing assumption fails."""
        leaders = self.live_leaders(view)
        return _both(leaders) if len(leaders) > 1 else None

    free_play = FreePlay("checks=1&newcomers=2", introduction="happy")

    presets = PRESETS


def _both(leaders: Sequence[Peer], since: str = "") -> str:
    return f"{listed([peer.title for peer in leaders])} lead at the same time{since}."
