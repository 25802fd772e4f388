"""What a running server has used so far. Needs Linux."""

from __future__ import annotations

from pathlib import Path
from time import clock_gettime

from tests.support.serving import Site


def cpu_s(site: Site) -> float:
    """The clock that `clock_getcpuclockid` gives on Linux. It is finer than the times in /proc."""
    return clock_gettime(~site.pid << 3 | 2)


def peak_mb(site: Site) -> float:
    status = Path(f"/proc/{site.pid}/status").read_text()
    return int(status.partition("VmHWM:")[2].split()[0]) / 1e3
