"""Zab (ZooKeeper): how a server writes its history and its current epoch to disk."""

from __future__ import annotations

from collections.abc import Sequence

from protocols.kernel import Explanation, timeout

from . import narration
from .state import EPOCH, HISTORY, ServerState


class Disk(ServerState):
    """Writes a proposal immediately, and the `writes_due` of a synchronisation one by one."""

    def write(self, transactions: Sequence[str]) -> None:
        self.history += transactions
        self.flush_history()

    def flush_history(self) -> None:
        if self.protocol.force_sync:
            self.flush()

    def start_disk_write(self) -> None:
        why = f"{self.title} begins to write its {self.writes_due[0]} to disk"
        self.set_timer(self.writes_due[0], self.protocol.disk, why=why)

    @timeout(HISTORY, title="history write")
    def on_history_written(self) -> None:
        """{self} has written the leader's history."""
        self.because(narration.why_write_history(self))
        self.write(self.unwritten)
        self.unwritten = []
        self.finish_disk_write()

    @timeout(EPOCH, title="epoch write")
    def on_epoch_written(self) -> None:
        """{self} has written its current epoch."""
        self.current_epoch = self.accepted_epoch
        self.because(narration.why_write_epoch(self))
        self.finish_disk_write()

    def finish_disk_write(self) -> None:
        self.writes_due.pop(0)
        if self.writes_due:
            self.start_disk_write()
        # Only a deliberate bug confirms before the last write.
        elif self.leader and not self.confirmed_leader:
            self.confirm_leader(self.leader, narration.why_confirm_leader(self))

    # Server defines this.

    def confirm_leader(self, leader: str, why: Explanation) -> None:
        raise NotImplementedError
