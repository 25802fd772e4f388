"""The process that does one job, with limits on time and memory.

It reads one line of job_request.py from standard input and prints the results as lines of JSON. If
the job is refused, the last line is a refusal as in last_line.py.
"""

from __future__ import annotations

import json
import os
import sys
from time import monotonic

from playground.features.lab import lab_limits
from playground.features.lab.job_request import read_request
from playground.features.lab.last_line import OUT_OF_MEMORY_STATUS, refusal_line
from playground.infrastructure.child_processes import own_source
from protocols import errors, own_slugs
from protocols.operating_system.process_limits import limit_this_process
from protocols.own_file.prints import own_prints_on_standard_error
from protocols.search.jobs import run_job


def main() -> None:
    """A bug of ours ends the process with a traceback, which the parent logs."""
    # Read first: afterwards a thread consumes standard input to notice the parent's end.
    request = sys.stdin.buffer.readline()
    limit_this_process(lab_limits.nice, lab_limits.memory_max_bytes, lab_limits.seconds_max)
    own_source.load_in_child()
    if request:
        _answer(request)


def _answer(request: bytes) -> None:
    try:
        with own_prints_on_standard_error():
            for line in run_job(read_request(request), monotonic):
                _write(json.dumps(line).encode())
    except Exception as error:
        if errors.is_out_of_memory(error):
            os._exit(OUT_OF_MEMORY_STATUS)  # an orderly exit may need memory
        refusal = _refusal(error)
        if refusal is None:
            raise
        _write(refusal_line(refusal))


def _refusal(error: Exception) -> errors.Refused | None:
    """What the user is told; None for a bug of ours, which includes a mistake in the library."""
    mistake = error.__cause__ if isinstance(error, errors.Refused) else error
    if not isinstance(mistake, errors.ProtocolMistake):
        return error if isinstance(error, errors.Refused) else None
    if own_slugs() and mistake.file:
        return errors.Refused(mistake.sentence, "Correct the file and save it.")
    return None


def _write(line: bytes) -> None:
    sys.stdout.buffer.write(line + b"\n")
    sys.stdout.buffer.flush()


if __name__ == "__main__":
    main()
