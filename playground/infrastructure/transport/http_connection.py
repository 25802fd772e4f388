"""Answers a request whose address is too long. Twisted would close its connection without a word,
or send an empty page.
"""

from __future__ import annotations

from typing import Any, Final

from twisted.web.http import HTTPChannel

from protocols import limits

SENTENCE: Final = (
    "This address is too long for Parley. "
    f"The link to a run may have {limits.text_max_chars:,} characters before its #.\n"
)
LINGER_S: Final = 5
"""seconds for which the rest of a refused request is read and dropped. To close with unread data
would reset the connection, and the client could lose the answer."""


def last_answer(status: str, text: str) -> bytes:
    """An HTTP response in plain ASCII, after which the client closes the connection."""
    return (
        f"HTTP/1.1 {status}\r\nContent-Type: text/plain; charset=utf-8\r\n"
        f"Content-Length: {len(text)}\r\nConnection: close\r\n\r\n{text}"
    ).encode("ascii")


class HttpConnection(HTTPChannel):
    """Twisted's HTTP/1.1 connection, with its limit for the address and the headers together."""

    transport: Any
    first_line_bytes = 0
    head_bytes = 0
    is_refused = False

    def dataReceived(self, data: bytes) -> None:  # noqa: N802
        """Drops what follows a refusal."""
        if not self.is_refused:
            super().dataReceived(data)  # type: ignore[no-untyped-call]

    def lineReceived(self, line: bytes) -> None:  # noqa: N802
        """Blames the address if it takes up more than half of the limit."""
        if self.is_refused:
            return
        if not self.requests:
            self.first_line_bytes, self.head_bytes = len(line), 0
        self.head_bytes += len(line)
        if self.totalHeadersSize < min(self.head_bytes, 2 * self.first_line_bytes):
            self.refuse()
        else:
            super().lineReceived(line)  # type: ignore[no-untyped-call]

    def lineLengthExceeded(self, line: bytes) -> None:  # noqa: N802
        """A single line is beyond the limit: the address, unless a request has begun."""
        if self.requests:
            super().lineLengthExceeded(line)  # type: ignore[no-untyped-call]
        else:
            self.refuse()

    def refuse(self) -> None:
        """Send the sentence, once."""
        if not self.is_refused:
            self.is_refused = True
            self.transport.write(last_answer("414 URI Too Long", SENTENCE))
            self.setTimeout(LINGER_S)  # type: ignore[no-untyped-call]
