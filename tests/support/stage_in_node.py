"""Runs the page's own session in Node, against the server's: see stage-without-page.js."""

import json
import subprocess
from pathlib import Path

import protocols
from playground.features.stage_socket.session import Session, attempt
from playground.runs.wire.frames import write

SCRIPTS = Path(__file__).parents[1] / "js"
TURN_EVENTS = 200


def frames_for(session: Session, command: str) -> str:
    frames = [session.receive(command)]
    while stream := session.stream:
        frames.append(session.settle(stream, attempt(stream, TURN_EVENTS)))
    return f"[{','.join(write(one) for one in frames if one)}]"


def serve(script: str, *arguments: str):
    """Answers the script until it ends, and returns its result."""
    command, result = ["node", SCRIPTS / script, *arguments], None
    with subprocess.Popen(
        command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as node:
        for line in node.stdout:
            match json.loads(line):
                case {"connect": slug}:
                    session, answer = Session(), json.dumps(protocols.describe(slug))
                case {"result": result}:
                    answer = "null"
                case _:
                    answer = frames_for(session, line)
            print(answer, file=node.stdin, flush=True)
    assert node.returncode == 0
    return result
