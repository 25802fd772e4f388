"""`parley FILE` in a process of its own."""

import json
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from websockets.sync.client import connect

from playground.infrastructure.transport.listening import listen_at
from tests.support.serving import ROOT, environment

# As `parley`, but with the static files that the tests have collected already.
PARLEY = """
from playground import __main__
from playground.cli import serve_command
serve_command.prepare = serve_command.create_tables
__main__.main()
"""


class ServedFile:
    """Serves a file or a folder that has the name of a protocol of the library."""

    def __init__(self, file: Path, statics: Path) -> None:
        self.file = file
        with listen_at("127.0.0.1", 0) as free:
            port = str(free.getsockname()[1])
        self.process = subprocess.Popen(
            [sys.executable, "-c", PARLEY, self.file, "--no-browser", "--port", port],
            cwd=ROOT,
            env=environment(statics, DATABASE_URL=f"sqlite:///{file.parent}/rooms.sqlite3"),
            stdout=subprocess.PIPE,
            text=True,
        )
        self.first_line = self.next_line()
        self.url = self.next_line().split()[1]

    def next_line(self) -> str:
        line = self.process.stdout.readline()
        assert line, "the server has ended"
        return line.strip()

    def save(self, text: str) -> None:
        self.file.with_suffix(".tmp").write_text(text, "utf-8-sig", newline="\r\n")
        self.file.with_suffix(".tmp").replace(self.file)

    def search(self, scenario: str) -> str:
        """The verdict, or the sentence of a refusal."""
        with connect(self.url.replace("http", "ws").replace("/raft/", "/ws/lab/")) as lab:
            lab.send(json.dumps({"id": "a", "find": {"scenario": scenario, "seconds": 1}}))
            while True:
                frame = json.loads(lab.recv(timeout=30))
                if "refusal" in frame:
                    return frame["refusal"]["sentence"]
                if "finding" in frame.get("line", ()):
                    return frame["line"]["finding"]["verdict"]


@contextmanager
def served(file: Path, statics: Path) -> Iterator[ServedFile]:
    server = ServedFile(file, statics)
    with server.process:
        try:
            yield server
        finally:
            server.process.terminate()
