"""Mutual exclusion by permissions (Ricart-Agrawala, Maekawa, Lamport) and by a token."""

from protocols.library._shared.mutex.critical_section import INSIDE, WAITING
from protocols.library.lamport_mutex import rules as lamport
from protocols.library.maekawa import rules as maekawa
from protocols.library.ricart_agrawala import rules as ricart
from protocols.library.suzuki_kasami import rules as suzuki
from protocols.library.token_ring import rules as ring
from tests.support.campaigns.step_checks.shared.memory import numbers_rise, survives_crashes
from tests.support.campaigns.step_checks.shared.messages import ignores, latest_sent
from tests.support.campaigns.step_checks.shared.quorums import quorum_of
from tests.support.campaigns.step_checks.shared.timers import timer_runs


def other_nodes(protocol):
    return protocol.n - 1


def rank(stamp, node):
    return stamp, int(node)


def stamps_follow_all_seen(*kinds):
    """Lamport's clock: a new timestamp is above all that the node has sent or received."""

    def stamp_is_above_all_seen(step):
        highest = step.history.notes[stamp_is_above_all_seen]
        if isinstance(step.message, kinds):
            highest[step.node] = max(highest.get(step.node, 0), step.message.stamp)
        stamps = [sent.message.stamp for sent in step.sends if isinstance(sent.message, kinds)]
        if not stamps:
            return None
        seen = highest.get(step.node, 0)
        highest[step.node] = max(seen, *stamps)
        # With kept permissions, Ricart-Agrawala sends a waiting request to a further node.
        is_new = step.request or isinstance(step.after, lamport.Peer)
        if is_new and min(stamps) <= seen:
            return f"It sends the timestamp {min(stamps)} after having seen {seen}."
        return None

    return stamp_is_above_all_seen


def is_permission(step, sent):
    """A kept permission may be for an earlier request."""
    return step.after.protocol.keep or sent.message.stamp == step.after.stamp


def defers_exactly_the_later_requests(step):
    """A request waits while the node is inside or has an earlier one, and is not forgotten."""
    was, me, request = step.before, step.after, step.message
    if not isinstance(request, ricart.Request):
        return None
    is_earlier = rank(was.stamp, me.id) < rank(request.stamp, step.sender)
    must_wait = was.section == INSIDE or (was.section == WAITING and is_earlier)
    if must_wait == bool(step.sending(ricart.Reply)):
        verb = "answers" if must_wait else "defers"
        return f"It {was.section} with timestamp {was.stamp}, and {verb} {request}."
    newest = max(request.stamp, was.deferred.get(step.sender, 0))
    if must_wait and me.deferred.get(step.sender) != newest:
        return f"It owes {step.sender} a Reply for {newest}, but notes {me.deferred}."
    return None


def gives_up_the_permission_of_its_receiver(step):
    for sent in step.sending(ricart.Reply):
        if step.after.protocol.keep and sent.receiver in step.after.permissions:
            return f"It keeps the permission of {sent.receiver}, which gets its Reply."
    return None


def is_lock_not_given_back(step, sent):
    for returned in step.sent_before(maekawa.Yield) + step.sent_before(maekawa.Release):
        if returned.receiver == sent.sender and returned.number > sent.number:
            return False
    return True


def lock_moves_only_when_it_is_back(step):
    """Then it goes to the earliest request."""
    was, me = step.before, step.after
    if me.lent == was.lent:
        return None
    if was.lent and was.lent[1] != me.id:
        is_return = isinstance(step.message, maekawa.Yield | maekawa.Release)
        if not is_return or step.sender != was.lent[1]:
            return f"It takes its lock from {was.lent}, which has not given it back."
    for waiting in me.queue:
        if me.lent is None or (rank(*waiting) < rank(*me.lent) and not me.asked_back):
            return f"Its lock goes to {me.lent}, although {waiting} waits."
    return None


def prevents_deadlocks(step):
    """A lock is asked back for an earlier request, and each later one knows that it must wait."""
    me = step.after
    if not step.has_changed or me.lent is None:
        return None
    earliest = min([me.lent, *me.queue], key=lambda request: rank(*request))
    if me.asked_back != (earliest != me.lent):
        return f"With {me.lent} before {me.queue}, it has asked_back={me.asked_back}."
    for stamp, node in me.queue:
        if (stamp, node) != earliest and node != me.id and not knows_it_must_wait(step, node):
            return f"It has sent no Fail to {node}, which waits behind {earliest}."
    return None


def knows_it_must_wait(step, node):
    asked = max(sent.number for sent in step.received(maekawa.Request) if sent.sender == node)
    fails = step.sent_before(maekawa.Fail) + step.sending(maekawa.Fail)
    for sent in fails + step.received(maekawa.Yield):
        if node in (sent.sender, sent.receiver) and sent.number > asked:
            return True
    return False


def yields_when_it_cannot_enter(step):
    """A node that must wait for one lock gives back each lock that is asked back."""
    was, me = step.before, step.after
    if me.section != WAITING:
        return None
    if isinstance(step.message, maekawa.Fail) and step.sender not in me.refused:
        return f"It does not note the Fail of {step.sender}."
    is_kept = isinstance(step.message, maekawa.Inquire) and step.sender in me.locks
    if is_kept and step.sender not in me.inquiries:
        return f"It forgets the Inquire of {step.sender}."
    if (me.refused and me.inquiries) or set(me.refused) & set(me.locks):
        return f"It has the locks {me.locks}, refusals {me.refused} and inquiries {me.inquiries}."
    if step.request and was.section != WAITING and {*me.refused, *me.locks} - {me.id}:
        return f"It begins a request with the locks {me.locks} and the refusals {me.refused}."
    return None


def is_later_than_own_request(step, sent):
    own = latest_sent(step, lamport.Request)
    return own and rank(sent.message.stamp, sent.sender) > rank(own.message.stamp, step.node)


def queue_has_the_open_requests(step):
    """It has each request of another node until that node's Release, in timestamp order."""
    was, me, message = step.before, step.after, step.message
    if message is None:
        return None
    expected = set(was.queue)
    if isinstance(message, lamport.Request):
        expected.add((message.stamp, step.sender))
    elif isinstance(message, lamport.Release):
        expected = {(stamp, node) for stamp, node in expected if node != step.sender}
    if me.queue != sorted(expected, key=lambda request: rank(*request)):
        return f"After {message} from {step.sender}, its queue {was.queue} becomes {me.queue}."
    return None


def request_numbers_never_fall(step):
    was, me = step.before, step.after
    expected = list(was.requested)
    if isinstance(step.message, suzuki.Request):
        place = int(step.sender)
        expected[place] = max(expected[place], step.message.number)
        if me.requested != expected:
            return f"After {step.message}, it knows the requests {me.requested}, not {expected}."
    return None


def token_serves_each_request_once(step):
    """The token goes only to a waiting node, and queues every other request that is known."""
    me = step.after
    if isinstance(step.message, suzuki.Token) and step.before.section != WAITING:
        return "It gets the token without waiting for it."
    for sent in step.sending(suzuki.Token):
        served, queued = sent.message.served, [sent.receiver, *sent.message.queue]
        known = {str(place) for place, count in enumerate(served) if me.requested[place] > count}
        if len(set(queued)) < len(queued) or not known <= set(queued):
            return f"It knows the requests {me.requested}, but sends {sent.message}."
    return None


def token_number(text):
    return tuple(map(int, text.split(".")))


def takes_only_newer_tokens(step):
    """It takes a token only once, and none of an older generation. A new one outnumbers all."""
    was, me = step.before, step.after
    if not (me.protocol.generations and me.protocol.seqs):
        return None
    if token_number(me.seen) < token_number(was.seen):
        return f"The newest token that it has seen goes from {was.seen} to {me.seen}."
    if step.timer == "silence" and token_number(me.seen)[0] <= token_number(was.seen)[0]:
        return f"After token {was.seen}, it creates {me.seen}."
    if isinstance(step.message, ring.Token):
        number = token_number(f"{step.message.generation}.{step.message.seq}")
        is_taken = me.hand != was.hand or bool(step.sending(ring.Token))
        if number <= token_number(was.seen) and is_taken:
            return f"After token {was.seen}, it takes {step.message}."
        if number > token_number(me.seen):
            return f"After {step.message}, it remembers only token {me.seen}."
    return None


def ack_confirms_only_its_own_token(step):
    if isinstance(step.message, ring.Ack | ring.Member):
        for number, receiver in set(step.before.unacked) - set(step.after.unacked):
            if (step.message, step.sender) != (ring.Ack(number), receiver):
                return f"It takes {step.message} for the Ack of {receiver} for token {number}."
    return None


def resource_fences_old_tokens(step):
    me, highest = step.after, step.history.notes[resource_fences_old_tokens]
    for sent in step.sending(ring.Written) if me.protocol.fencing else ():
        number = token_number(step.message.number)
        highest[me.id] = max(highest.get(me.id, number), number)
        if (sent.message.verdict == ring.ACCEPTED) != (number == highest[me.id]):
            return f"After token {highest[me.id]}, it sends {sent.message}."
    return None


STEP_CHECKS = {
    "ricart-agrawala": {
        ricart.Peer: (
            stamps_follow_all_seen(ricart.Request),
            ignores(
                ricart.Reply,
                if_old=lambda me, reply: me.section != WAITING or reply.stamp != me.stamp,
            ),
            quorum_of("permissions", ricart.Reply, size=other_nodes, is_vote=is_permission),
            defers_exactly_the_later_requests,
            gives_up_the_permission_of_its_receiver,
        )
    },
    "maekawa": {
        maekawa.Peer: (
            stamps_follow_all_seen(maekawa.Request),
            quorum_of(
                "locks",
                maekawa.Locked,
                size=lambda protocol: protocol.k,
                is_vote=is_lock_not_given_back,
            ),
            lock_moves_only_when_it_is_back,
            prevents_deadlocks,
            yields_when_it_cannot_enter,
        )
    },
    "lamport-mutex": {
        lamport.Peer: (
            stamps_follow_all_seen(lamport.Request, lamport.Ack, lamport.Release),
            quorum_of(
                "later timestamps",
                lamport.Request,
                lamport.Ack,
                lamport.Release,
                size=other_nodes,
                is_vote=is_later_than_own_request,
            ),
            queue_has_the_open_requests,
        )
    },
    "suzuki-kasami": {
        suzuki.Peer: (
            numbers_rise(suzuki.Request, number=lambda request: request.number),
            request_numbers_never_fall,
            token_serves_each_request_once,
        )
    },
    "token-ring": {
        ring.Station: (
            survives_crashes("seen"),
            takes_only_newer_tokens,
            ack_confirms_only_its_own_token,
            timer_runs(
                "silence",
                during=lambda me: me.protocol.regeneration and not me.hand,
                only_then=True,
            ),
        ),
        ring.Resource: (survives_crashes("highest", "ledger"), resource_fences_old_tokens),
    },
}
