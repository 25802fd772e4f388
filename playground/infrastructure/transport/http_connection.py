"""Refuses a request whose address or body is too long.

For a long address Twisted would close the connection without a word, or send an empty page. It
would store a body of any size before a view can refuse it.
"""

from __future__ import annotations

from typing import Any, Final

from twisted.web.http import HTTPChannel

from protocols import limits

# deploy/nginx.conf.template has the same two limits, so that a view can refuse in its own words.
HEAD_MAX_BYTES: Final = 32_768
"""bytes of a request's address and headers. A short link may redirect to two runs' queries."""
BODY_MAX_BYTES: Final = 327_680
"""bytes of a request's body. The largest that a page sends has a link's notes."""
BODY_TOO_LARGE: Final = (
    f"This request is too large for Parley. Its body may have {BODY_MAX_BYTES:,} bytes.\n"
)
ADDRESS_TOO_LONG: Final = (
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
    """Twisted's HTTP/1.1 connection, with limits for the body and for address and headers."""

    MAX_LENGTH = HEAD_MAX_BYTES
    totalHeadersSize = HEAD_MAX_BYTES  # noqa: N815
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
            self.refuse("414 URI Too Long", ADDRESS_TOO_LONG)
        else:
            super().lineReceived(line)  # type: ignore[no-untyped-call]

    def lineLengthExceeded(self, line: bytes) -> None:  # noqa: N802
        """A single line is beyond the limit: the address, unless a request has begun."""
        if self.requests:
            super().lineLengthExceeded(line)  # type: ignore[no-untyped-call]
        else:
            self.refuse("414 URI Too Long", ADDRESS_TOO_LONG)

    def allHeadersReceived(self) -> None:  # noqa: N802
        """Refuses a body by its announced length, before the client is asked to send it."""
        self._limit_body(self.length or 0)
        if not self.is_refused:
            super().allHeadersReceived()  # type: ignore[no-untyped-call]

    def rawDataReceived(self, data: bytes) -> None:  # noqa: N802
        """Refuses a body in chunks as soon as too much of it has come."""
        if self.is_refused:
            return
        super().rawDataReceived(data)
        if self.length is None:  # more chunks will follow
            self._limit_body(self._stored_bytes())

    def allContentReceived(self) -> None:  # noqa: N802
        """Passes the request on, unless its last chunks have exceeded the limit."""
        self._limit_body(self._stored_bytes())
        if not self.is_refused:
            super().allContentReceived()  # type: ignore[no-untyped-call]

    def _stored_bytes(self) -> int:
        content = self.requests[-1].content
        return int(content.tell()) if content else 0

    def _limit_body(self, body_bytes: int) -> None:
        if body_bytes > BODY_MAX_BYTES:
            self.refuse("413 Content Too Large", BODY_TOO_LARGE)

    def refuse(self, status: str, sentence: str) -> None:
        """Send the sentence, once."""
        if not self.is_refused:
            self.is_refused = True
            self.transport.write(last_answer(status, sentence))
            self.setTimeout(LINGER_S)  # type: ignore[no-untyped-call]
