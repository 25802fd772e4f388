"""Raft: lets the sentences and properties of the services read a server of this protocol."""

from __future__ import annotations

from typing import Any

from protocols.kernel import Node
from protocols.services.raft_core import AnyServer, RaftServer


class _Adapter(RaftServer[Any]):
    def __getattr__(self, name: str) -> Any:
        """Reads a field only when needed, because a search caches verdicts by the fields read."""
        value = vars(self)[name] = getattr(self.server, name)
        return value


def as_raft_server(server: Node[Any], **replaced: object) -> AnyServer:
    """A read-only `RaftServer` without a snapshot, with the fields of `server` or `replaced`."""
    adapter = _Adapter()
    vars(adapter).update(replaced, server=server, id=server.id, title=server.title)
    return adapter
