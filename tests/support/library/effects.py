"""What one message of a finished run has caused."""

from protocols import Run


def is_ignored(one: Run, message: str) -> bool:
    """Whether the receiver changes no field and no timer, and sends nothing. It must arrive."""
    (arrival,) = (e for e in one.events if (e.kind, e.message) == ("message-delivered", message))
    return not arrival.state and not any(event.cause == arrival.name for event in one.events)
