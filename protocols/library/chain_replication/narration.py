"""Chain replication: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Final

from protocols.kernel import Explanation

from .._shared.storage.client_updates import client_of, update_in_words, value_of
from .._shared.storage.invented_updates import ignores_invented_reply, is_invented

if TYPE_CHECKING:
    from .rules import Ack, Answer, Chain, Client, Master, Reply, Server

PAPER = "van Renesse & Schneider 2004"
DOWN = f"{PAPER}, §3: updates travel along the chain from the head to the tail"
TAIL = f"{PAPER}, §3: the tail answers queries and replies to updates"
UP = f"{PAPER}, §3: Acks travel back along the chain from the tail to the head"
REPAIR = f"{PAPER}, §3: a predecessor resends updates without an Ack to its new successor"
EXTEND = f"{PAPER}, §3: a new server joins as the tail and gets the state of the former tail"
MASTER_RULE: Final = (
    "van Renesse & Schneider 2004, §3: a master detects crashed servers and changes the chain"
)


def why_watch(me: Master, server: str) -> str:
    patience = me.protocol.patience
    return f"{me.name_of(server)} counts as crashed after {patience} ticks without a heartbeat"


def why_keep_last_server(me: Master, server: str) -> Explanation:
    name = me.name_of(server)
    keeps = f"{me.title} keeps {name} in the chain: no other server has the history."
    return Explanation(narration=keeps)


def why_remove_server(me: Master, server: str) -> Explanation:
    name = me.name_of(server)
    why = f"{name} has sent no heartbeat for {me.protocol.patience} ticks"
    return Explanation(why, MASTER_RULE, f"{me.title} removes {name} from the chain.")


def why_ignore_client_update(me: Server, entry: str) -> Explanation:
    ignores = f"{me.title} ignores {update_in_words(entry, me.name_of)}"
    return Explanation(narration=f"{ignores}: only the head accepts updates of clients.")


def why_not_apply_again(me: Server, entry: str) -> Explanation:
    why = f"the history of {me.title} already contains this update"
    named = update_in_words(entry, me.name_of)
    return Explanation(why, REPAIR, f"{me.title} does not apply {named} again.")


def why_apply_at_tail(me: Server, entry: str) -> Explanation:
    named, client = update_in_words(entry, me.name_of), me.name_of(client_of(entry))
    return Explanation(narration=f"{me.title} applies {named} and replies to {client}.")


def why_reply(me: Server) -> Explanation:
    return Explanation(f"{me.title} is the tail of the chain, which replies to clients", TAIL)


def why_apply_and_forward(me: Server, entry: str) -> Explanation:
    named, successor = update_in_words(entry, me.name_of), me.name_of(me.successor())
    return Explanation(narration=f"{me.title} applies {named} and forwards it to {successor}.")


def why_forward(me: Server) -> Explanation:
    why = f"{me.name_of(me.successor())} is the successor of {me.title} in the chain"
    return Explanation(why, DOWN)


def why_acknowledge(me: Server, entry: str) -> Explanation:
    named, predecessor = update_in_words(entry, me.name_of), me.name_of(me.predecessor())
    return Explanation(f"the tail has applied {named}, and {predecessor} must learn this too", UP)


def why_acknowledged(me: Server, ack: Ack) -> Explanation:
    named = update_in_words(ack.entry, me.name_of)
    return Explanation(narration=f"{me.title} learns that the tail has applied {named}.")


def why_ignore_ack(me: Server, sender: str, ack: Ack) -> Explanation:
    if is_invented(ack.entry) and ack.entry not in me.history:
        return Explanation(narration=f"{me.title} ignores the Ack: it does not have this update.")
    narration = f"{me.title} receives a repeated Ack from {me.name_of(sender)} and ignores it."
    return Explanation(narration=narration)


def why_answer(me: Server, last: str | None) -> Explanation:
    rule = TAIL if me.is_tail() else ""
    if last is None:
        return Explanation(f"the history of {me.title} contains no update yet", rule)
    named = update_in_words(last, me.name_of)
    return Explanation(f"the last update in the history of {me.title} is {named}", rule)


def why_heartbeat(me: Server) -> str:
    return f"every server sends a heartbeat every {me.protocol.beat} ticks"


def why_ignore_chain(me: Server, chain: Chain) -> Explanation:
    servers = chain_in_words(chain.servers, me.name_of)
    if me.id in chain.servers:
        why = f"{me.title} already knows a newer chain"
    else:
        why = f"{me.title} is not part of the chain {servers}"
    return Explanation(why, narration=f"{me.title} ignores the message about the chain {servers}.")


def why_adopt_chain(me: Server | Client, chain: Chain) -> Explanation:
    servers = chain_in_words(chain.servers, me.name_of)
    return Explanation(narration=f"{me.title} learns that the chain is now {servers}.")


def why_reply_as_new_tail(me: Server) -> Explanation:
    return Explanation(f"{me.title} is the new tail of the chain and must reply", TAIL)


def why_resend(me: Server, entry: str) -> Explanation:
    named, successor = update_in_words(entry, me.name_of), me.name_of(me.successor())
    why = f"{me.title} has no Ack for {named}, so {successor} may not have the update"
    return Explanation(why, REPAIR)


def why_stay_out(me: Master | Server | Client) -> Explanation:
    narration = f"{me.title} has lost its state in a crash and takes no part any more."
    return Explanation("“Rejoin” is turned off", narration=narration)


def why_ignore_without_history(me: Server) -> Explanation:
    return Explanation(narration=f"{me.title} ignores the message: it has no history.")


def why_discard_history(me: Server) -> Explanation:
    narration = f"{me.title} learns that it was removed, discards its history and asks to rejoin."
    return Explanation(f"{me.title} may have missed updates", narration=narration)


def why_join(me: Server) -> Explanation:
    return Explanation(f"{me.title} has no history and cannot serve without one", EXTEND)


def why_ignore_join(me: Master, server: str) -> Explanation:
    name = me.name_of(server)
    narration = f"{me.title} ignores an old request of {name} to join the chain."
    return Explanation(f"{me.title} has already added {name}", narration=narration)


def why_keep_restarted_server(me: Master, server: str) -> Explanation:
    narration = f"{me.title} knows no server that could give {me.name_of(server)} the history."
    return Explanation(narration=narration)


def why_add_tail(me: Master, server: str) -> Explanation:
    name = me.name_of(server)
    narration = f"{me.title} adds {name} to the chain as the new tail."
    return Explanation(f"{name} has asked to join the chain", EXTEND, narration)


def why_extend(me: Master, server: str) -> Explanation:
    return Explanation(f"{me.name_of(server)} needs the history of its predecessor", EXTEND)


def why_transfer(me: Server) -> Explanation:
    successor = me.name_of(me.successor())
    narration = f"{me.title} sends its history to its new successor {successor}."
    return Explanation(f"{successor} may serve only with all earlier updates", EXTEND, narration)


def why_ignore_extend(me: Server) -> Explanation:
    narration = f"{me.title} ignores an outdated request for its history."
    return Explanation("the chain has changed since the request", narration=narration)


def why_ignore_old_state(me: Server) -> Explanation:
    narration = f"{me.title} ignores a state transfer that was meant for its earlier incarnation."
    return Explanation("the transfer may lack updates that are confirmed", narration=narration)


def why_adopt_state(me: Server, sender: str) -> Explanation:
    narration = f"{me.title} adopts the history of {me.name_of(sender)} and serves in the chain."
    return Explanation(narration=narration)


def why_ignore_forward(me: Server, reason: str) -> Explanation:
    return Explanation(narration=f"{me.title} ignores the update: {reason}.")


def why_reply_as_head(me: Server) -> Explanation:
    why = f"{me.title} knows that the tail has applied the update, and the reply may be lost"
    return Explanation(why)


def why_send_request(me: Client) -> Explanation:
    server = me.server_to_ask()
    place = "tail" if me.is_querying() and server == me.chain[-1] else "head"
    why = f"{me.name_of(server)} is the {place} of the chain"
    if me.is_querying() and me.mutated("reads-at-head"):
        why += " and answers queries too"
    return Explanation(why, _rule_of_request(me))


def why_set_reply_timer(me: Client) -> str:
    return f"{me.title} sends its request again if no reply arrives in time"


def why_ignore_second_reply(me: Client, reply: Reply) -> Explanation:
    if is_invented(reply.entry):
        return Explanation(narration=ignores_invented_reply(me))
    value = value_of(reply.entry)
    return Explanation(narration=f"{me.title} receives a second reply to its update {value}.")


def why_update_is_done(me: Client, reply: Reply) -> Explanation:
    value = value_of(reply.entry)
    return Explanation(narration=f"{me.title} learns that its update {value} is done.")


def why_query_is_answered(me: Client, answer: Answer) -> Explanation:
    if answer.last is None:
        return Explanation(narration=f"{me.title} learns that there has been no update yet.")
    named = update_in_words(answer.last, me.name_of)
    return Explanation(narration=f"{me.title} learns that the last update was {named}.")


def why_ignore_answer(me: Client, sender: str) -> Explanation:
    return Explanation(narration=f"{me.title} ignores an old answer from {me.name_of(sender)}.")


def why_ask_new_server(me: Client, old_server: str) -> Explanation:
    gone = "has another place in" if old_server in me.chain else "has left"
    why = f"{me.name_of(old_server)} {gone} the chain and may not have handled the request"
    return Explanation(why, _rule_of_request(me))


def why_repeat_request(me: Client) -> Explanation:
    why = f"{me.title} has received no reply within {me.reply_timeout()} ticks"
    return Explanation(why, _rule_of_request(me))


def _rule_of_request(me: Client) -> str:
    """A query that does not go to the tail follows no rule of the paper."""
    if not me.is_querying():
        return DOWN
    return TAIL if me.server_to_ask() == me.chain[-1] else ""


def awaited_in_words(client: Client) -> str:
    """What the client waits for while it has a request."""
    if client.is_querying():
        return "the answer to its query"
    return f"the reply to its update {value_of(client.doing)}"


def chain_in_words(servers: Sequence[str], name_of: Callable[[str], str]) -> str:
    """The titles of the servers from head to tail: “S1, S2, S3”."""
    return ", ".join(map(name_of, servers))
