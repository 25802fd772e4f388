"""The process that does one job: the command line of `protocols` with limits on time and memory."""

from __future__ import annotations

import resource
import runpy

from playground import own_source
from playground.child_limits import limit_this_process, set_limit
from playground.lab import lab_limits


def main() -> None:
    """`python -m playground.lab.child measure …`: as `python -m protocols measure …`."""
    limit_this_process(lab_limits.nice, lab_limits.memory_max_bytes)
    set_limit(resource.RLIMIT_CPU, lab_limits.seconds_max)  # the parent also watches the time
    own_source.load_in_child()
    runpy.run_module("protocols", run_name="__main__", alter_sys=True)


if __name__ == "__main__":
    main()
