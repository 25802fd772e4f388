"""Protocols that the sandbox must stop, for its tests and for benchmarks/editor.py."""

from textwrap import indent

from playwright.sync_api import Frame, Page

from protocols.own_file.template import protocol_text

MAIN = "library/counter.py"
TEMPLATE = protocol_text("counter")
HANDLER_LINE = "        self.done = True\n"
NO_ACCESS = "tried to use the browser, the network or a file"

# The code in a handler, and what the page must say. PORT becomes that of the test's own server.
MISBEHAVIOUR = {
    "storage": ("from pyodide.code import run_js\nrun_js('indexedDB.databases()')", NO_ACCESS),
    "socket": ("import socket\nsocket.socket().connect(('127.0.0.1', PORT))", NO_ACCESS),
    "fetch": ("import js\njs.fetch('http://127.0.0.1:PORT/healthz')", NO_ACCESS),
    "file": ("open('large', 'wb').truncate(2**30)", NO_ACCESS),
    "loop": ("sum(__import__('itertools').repeat(0))", "did not answer for 10 seconds"),
    "memory": ("kept = [bytearray(2**28) for _ in range(16)]", "more than 512 MB"),
    "messages": (
        """import os\nwhile True: os.write(2, b'{"output": "x"}\\n')""",
        "too many messages",
    ),
    "large reply": ("import os\nos.write(2, b'x' * 50_000_000)", "more data than the page"),
    "forged snapshot": (
        """import os\nos.write(2, b'{"ready": true, "snapshot": "x"}\\n')""",
        "the page did not ask for it",
    ),
    "exit": ("import os\nos._exit(1)", "Python crashed"),
}
ATTEMPTS = """async (url) => {
    const attempts = {
        localStorage: async () => localStorage.length,
        indexedDB: async () => indexedDB.open("parley-sandbox"),
        page: async () => parent.document.title,
        fetch: () => fetch(`${url}healthz`, { mode: "no-cors" }),
        socket: () => new Promise((onopen, onerror) =>
            Object.assign(new WebSocket(`${url.replace("http", "ws")}ws/`), { onopen, onerror })),
    };
    const results = await Promise.allSettled(Object.values(attempts).map((attempt) => attempt()));
    return Object.keys(attempts).filter((_, at) => results[at].status === "fulfilled");
}"""


def reached_from(frame: Frame, url: str) -> list[str]:
    """What JavaScript in the sandbox's frame can use. `url` is that of the test's own server."""
    return frame.evaluate(ATTEMPTS, url.removesuffix("/") + "/")


def source_of(text: str) -> dict:
    return {"main": MAIN, "files": {MAIN: text}}


def with_handler(code: str, port: int = 0) -> dict:
    """The template's source, with this code in the handler for the server's answer."""
    assert HANDLER_LINE in TEMPLATE
    lines = indent(code.replace("PORT", str(port)), " " * 8)
    return source_of(TEMPLATE.replace(HANDLER_LINE, f"{lines}\n{HANDLER_LINE}"))


def shared_link(page: Page, source: dict) -> str:
    """The path that opens the source. `page` must show a page of the site."""
    encode = "async s => (await import('/static/js/editor/source-link.js')).encodeSource(s)"
    return f"/new/#src={page.evaluate(encode, source)}"
