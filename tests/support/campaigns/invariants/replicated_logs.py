"""What catch-up, rejoining and retries rely on in the protocols with a replicated log."""

from protocols.library.kafka.controller import Controller
from protocols.library.kafka.producer import Producer
from protocols.library.kafka.rules import Broker
from protocols.library.multi_paxos import rules as multi_paxos
from protocols.library.raft_membership import rules as raft_membership
from protocols.library.viewstamped_replication import rules as viewstamped
from protocols.library.zab import rules as zab
from protocols.services.raft_core import LEADER


def leader_proposes_what_it_knows(protocol, view):
    """In a slot whose command a leader knows, its ballot proposes no other command."""
    for one in view.honest(multi_paxos.Replica):
        for slot, value in one.asking_for.items():
            if one.chosen.get(slot, value) != value:
                return f"{one.title} proposes {value} in slot {slot}, not {one.chosen[slot]}."
    return None


def eligible_brokers_have_confirmed_records(protocol, view):
    """Each broker that the controller may elect has every confirmed record.

    A broker that has lost power is still eligible until it registers again.
    """
    controller = view.get("c", Controller)
    for one in view.up(Broker):
        if one.id in controller.eligible() and one.broker_epoch == controller.broker_epochs[one.id]:
            for offset, record in view.get("p", Producer).confirmed:
                if one.log[offset : offset + 1] != [record]:
                    return f"{one.title} may be elected, but lacks record {record}."
    return None


def stopped_brokers_stay_fenced(protocol, view):
    """After its controlled shutdown, a broker is fenced and outside the ISR until it registers."""
    controller = view.get("c", Controller)
    for broker, epoch in controller.stopped_epochs.items():
        counts = broker in controller.isr or broker not in controller.fenced
        if counts and epoch == controller.broker_epochs[broker]:
            return f"The controller counts on {broker}, which has shut down."
    return None


def followers_store_what_they_have_confirmed(protocol, view):
    """A server of the leader's term has the leader's entry at its match index, or a snapshot."""
    servers = view.honest(raft_membership.Server)
    for leader in (one for one in servers if one.role == LEADER):
        for one in (one for one in servers if one.term == leader.term):
            at = leader.match_index.get(one.id, 0)
            terms = {each.term_at(at) for each in (one, leader) if at >= each.snapshot_index}
            if at > one.last_index() or len(terms) > 1:
                return f"{one.title} lacks the entry of {leader.title} at its match index, {at}."
    return None


def backups_have_a_prefix_of_the_primarys_log(protocol, view):
    """The log of a replica that was last normal in a view is a prefix of its primary's log."""
    replicas = view.up(viewstamped.Replica)
    for primary in (one for one in replicas if one.is_primary()):
        for one in replicas:
            if one.last_normal == primary.view and one.log != primary.log[: len(one.log)]:
                return f"The log of {one.title} is no prefix of the log of {primary.title}."
    return None


def followers_have_a_prefix_of_the_leaders_history(protocol, view):
    """After NEWLEADER, a follower's history is a prefix of the history of that epoch's leader."""
    for one in view.up(zab.Server):
        if one.role == zab.FOLLOWER and one.phase != zab.DISCOVERY:
            leader, known = view.get(one.leader, zab.Server), one.known()
            still_leads = leader.role == zab.LEADER and leader.accepted_epoch == one.accepted_epoch
            if still_leads and known != leader.history[: len(known)]:
                return f"The history of {one.title} is no prefix of that of {leader.title}."
    return None


def leaders_have_finished_discovery(protocol, view):
    """A leader broadcasts only in an epoch whose discovery it has finished."""
    for one in view.up(zab.Server):
        if one.is_established() and one.led[-1:] != [one.accepted_epoch]:
            return f"{one.title} broadcasts without the discovery of epoch {one.accepted_epoch}."
    return None


INVARIANTS = {
    "multi-paxos": (leader_proposes_what_it_knows,),
    "kafka": (eligible_brokers_have_confirmed_records, stopped_brokers_stay_fenced),
    "raft-membership": (followers_store_what_they_have_confirmed,),
    "viewstamped-replication": (backups_have_a_prefix_of_the_primarys_log,),
    "zab": (followers_have_a_prefix_of_the_leaders_history, leaders_have_finished_discovery),
}
