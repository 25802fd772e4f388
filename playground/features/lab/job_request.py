"""A job as one line of JSON: how it reaches a lab worker and the child process that does it."""

from __future__ import annotations

import msgspec

from protocols.search.jobs import Find, Job, KeepUndecided, Measure, Shrink


class _Request(msgspec.Struct, frozen=True, omit_defaults=True):
    """Exactly one of these."""

    measure: Measure | None = None
    find: Find | None = None
    shrink: Shrink | None = None
    undecided: KeepUndecided | None = None


def write_request(job: Job) -> str:
    """The line for a job."""
    match job:
        case Measure():
            request = _Request(measure=job)
        case Find():
            request = _Request(find=job)
        case Shrink():
            request = _Request(shrink=job)
        case KeepUndecided():
            request = _Request(undecided=job)
    return msgspec.json.encode(request).decode()


def read_request(line: str | bytes) -> Job:
    """The job in such a line."""
    request = msgspec.json.decode(line, type=_Request)
    job = request.measure or request.find or request.shrink or request.undecided
    assert job, "`write_request` names one"
    return job
