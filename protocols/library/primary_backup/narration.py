"""Primary-backup: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation

from .._shared.storage.client_updates import update_in_words, value_of
from .._shared.storage.invented_updates import ignores_invented_reply, is_invented

if TYPE_CHECKING:
    from .rules import Ack, Client, Done, Server

SAFE = "Alsberg & Day 1976: the client gets a reply only after both servers have the update"
ASKS_PRIMARY = "Budhiraja et al. 1993: a client sends its requests to the primary that it knows"
TAKES_OVER = "Alsberg & Day 1976: a client that gets no reply sends its request to the backup"


def why_still_busy(me: Client) -> Explanation:
    busy = f"its update {value_of(me.doing)} is not done yet"
    return Explanation(narration=f"{me.title} starts no new update: {busy}.")


def why_ask_known_server(me: Client) -> Explanation:
    why = f"{me.name_of(me.server)} is the server that {me.title} currently uses"
    return Explanation(why, ASKS_PRIMARY)


def why_set_reply_timer(me: Client) -> str:
    server = me.name_of(me.server)
    return f"{me.title} assumes that {server} has crashed if no reply arrives in time"


def why_done(me: Client, done: Done) -> Explanation:
    value = value_of(done.what)
    return Explanation(narration=f"{me.title} learns that its update {value} is done.")


def why_ignore_second_reply(me: Client, done: Done) -> Explanation:
    if is_invented(done.what):
        return Explanation(narration=ignores_invented_reply(me))
    narration = f"{me.title} receives a second reply for the same update and ignores it."
    return Explanation(narration=narration)


def why_ask_other_server(me: Client, silent_server: str) -> Explanation:
    why = f"{me.name_of(silent_server)} did not reply within {me.protocol.patience} ticks"
    return Explanation(why, TAKES_OVER)


def why_apply(me: Server, update: str, *, applied: bool, takes_over: bool = False) -> Explanation:
    named = update_in_words(update, me.name_of)
    action = f"applies {named}" if applied else f"does not apply {named} again"
    if takes_over:
        action = f"takes over as the only server and {action}"
    if not applied:
        why = f"the log of {me.title} already contains this update"
    elif me.log.count(update) > 1:
        why = f"{me.title} does not check its log for repeated updates"
    else:
        why = f"the log of {me.title} does not contain this update yet"
    return Explanation(why, narration=f"{me.title} {action}.")


def why_copy() -> Explanation:
    return Explanation("both servers must apply the update before the client gets a reply", SAFE)


def why_ignore_ack(me: Server, backup: str) -> Explanation:
    narration = f"{me.title} ignores the Ack: it has stopped waiting for {me.name_of(backup)}."
    return Explanation(narration=narration)


def why_acknowledged(me: Server, backup: str, ack: Ack) -> Explanation:
    applied = f"{me.name_of(backup)} has applied {update_in_words(ack.what, me.name_of)}"
    return Explanation(narration=f"{me.title} learns that {applied} too.")


def why_reply_without_ack(me: Server) -> str:
    return f"{me.title} assumes that the backup has crashed and does not wait for its Ack"


def why_set_ack_timer() -> str:
    return "the primary assumes that the backup has crashed if no Ack arrives in time"


def why_forward(me: Server, update: str) -> Explanation:
    primary, named = me.name_of(me.peer), update_in_words(update, me.name_of)
    why = f"{me.title} is the backup, and the primary {primary} may still be alive"
    return Explanation(why, narration=f"{me.title} forwards {named} to {primary}.")


def why_set_copy_timer(me: Server) -> str:
    return f"{me.title} takes over if the primary sends no Copy of the forwarded update in time"


def why_take_over(me: Server) -> Explanation:
    why = f"{me.title} has got no Copy in time, and believes that the primary has crashed"
    said = f"{me.title} has received no Copy from the primary and takes over."
    return Explanation(why, narration=said)


def why_reply_as_backup(me: Server) -> Explanation:
    return Explanation(f"the client has asked {me.title}, and both servers have the update", SAFE)


def why_stay_out(me: Server) -> Explanation:
    narration = f"{me.title} restarts with an empty log and takes no part any more."
    return Explanation("“Rejoin” is turned off", narration=narration)


def why_ignore_without_log(me: Server) -> Explanation:
    narration = f"{me.title} ignores the message: it has lost its log in a crash."
    return Explanation(narration=narration)


def why_join(me: Server) -> str:
    return f"{me.title} has lost its log in a crash and cannot be a backup without it"


def why_transfer(me: Server) -> Explanation:
    backup = me.name_of(me.peer)
    narration = f"{me.title} sends its log to {backup} and continues as the primary."
    return Explanation(f"{backup} needs all earlier updates to be the backup", narration=narration)
