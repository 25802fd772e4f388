"""The server with one guarantee of the rooms broken on purpose: the tests must notice.

python -m tests.support.rooms.broken_server --fd N, with the guarantee named by BROKEN.
"""

import os
import secrets
import threading
import time
from collections.abc import Callable
from typing import Any

from playground import server
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.commands import Decision
from playground.features.rooms.model.state import RoomChange
from playground.features.rooms.session.change_subscription import ChangeSubscription
from playground.features.rooms.session.member import Member
from playground.features.rooms.storage import store, votes
from playground.features.rooms.storage.store import Appended, Outcome
from playground.infrastructure.transport import guarded_socket, socket_limits

LATE_S = 0.3
NEVER_S = 3_600.0


def acknowledge_before_commit() -> None:
    insert = store.insert

    def promised(room: int, revision: int, change_id: str, actor: int, decided: Any) -> Appended:
        about = (room, revision, change_id, actor, decided)
        threading.Timer(LATE_S, insert, about).start()
        at = int(time.time() * 1000)
        change = RoomChange(revision, decided.kind, actor, at, decided.body)
        return Appended(Outcome.WRITTEN, revision, (change,))

    store.insert = promised


def forget_names() -> None:
    insert = store.insert
    store.insert = lambda room, revision, change_id, *about: insert(
        room, revision, f"{change_id}#{secrets.token_hex(4)}", *about
    )


def resume_anywhere() -> None:
    """Whoever comes back is sent what is new from now on, and not what was missed."""
    welcome = Member.welcome

    def forgetful(member: Member, *about: Any) -> str:
        frame = welcome(member, *about)
        member.changes = ChangeSubscription(member.room.state.revision, time.monotonic())
        return frame

    Member.welcome = forgetful


def send_without_end() -> None:
    room_limits.window_changes = 1_000_000


def let_it_pile_up() -> None:
    socket_limits.room_unread_bytes_max = 10**9
    guarded_socket.STUCK_S = NEVER_S
    room_limits.stalled_seconds = NEVER_S


def trust_hints() -> None:
    room_limits.poll_seconds = NEVER_S


def tell_the_answer() -> None:
    """What is asked goes into the log as it came, the right option included."""
    settled = votes.withhold_answer

    def told(room: int, revision: int, decided: Decision) -> Decision:
        known = settled(room, revision, decided)
        return decided if decided.kind == "ask" else known

    votes.withhold_answer = told


PROMISES: dict[str, Callable[[], None]] = {
    broken.__name__: broken
    for broken in (
        acknowledge_before_commit,
        forget_names,
        resume_anywhere,
        send_without_end,
        let_it_pile_up,
        trust_hints,
        tell_the_answer,
    )
}

if __name__ == "__main__":
    PROMISES[os.environ["BROKEN"]]()
    server.main()
