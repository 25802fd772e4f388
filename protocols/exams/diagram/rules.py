"""The processes of a drawn diagram. They do only what the user asks for."""

from __future__ import annotations

from protocols.kernel import Message, Node, Protocol, request, upon


class Note(Message, label="message", says="Here is a message"):
    """A message without content."""


class Process(Node[Protocol]):
    """A process that sends messages, receives messages and has local events."""

    @request("Send a message…", to=lambda me: me.others)
    def send(self, to: str) -> None:  # type: ignore[override]  # links name a request by its method
        """{self} sends a message."""
        super().send(to, Note())

    @request("Local event")
    def local(self) -> None:
        """{self} has a local event."""

    @upon(Note)
    def on_note(self, sender: str, message: Note) -> None:
        """{self} receives a message from {sender}."""
