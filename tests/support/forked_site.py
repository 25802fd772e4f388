"""A server that starts in a fraction of the time, for tests that need one of their own.

It is forked from a process that has loaded what no setting affects. All such servers therefore
share Python's hash seed and much of their memory. Use `Site` where that matters, as in a benchmark.
"""

import os
import runpy
import subprocess
import sys
from multiprocessing import set_forkserver_preload
from multiprocessing.context import ForkServerProcess
from pathlib import Path
from socket import socket

from playground.infrastructure.render_pool import render_limits
from tests.support.serving import Site

set_forkserver_preload(["tests.support.forked_site_preload"])


def serve(module: str, listener: socket, variables: dict[str, str], root: Path, log: Path) -> None:
    """Does in the forked process what `python -m MODULE --fd N` does in a new one."""
    os.chdir(root)
    os.environ.clear()
    os.environ.update(variables)
    with log.open("ab") as file:
        os.dup2(file.fileno(), sys.stdout.fileno())
        os.dup2(file.fileno(), sys.stderr.fileno())
    render_limits.warm_up_after_seconds = 3_600  # few of these servers are asked for a picture
    sys.argv[1:] = ["--fd", str(listener.detach())]
    runpy.run_module(module, run_name="__main__", alter_sys=True)


class ForkedProcess(ForkServerProcess):
    """Can be waited for like a `subprocess.Popen`."""

    def wait(self, timeout: float | None = None) -> int:
        self.join(timeout)
        if self.exitcode is None:
            raise subprocess.TimeoutExpired(self.name, timeout)
        return self.exitcode


class ForkedSite(Site):
    """Runs the code of this checkout, and takes no `launcher`."""

    def new_process(
        self, module: str, listener: socket, variables: dict[str, str]
    ) -> ForkedProcess:
        arguments = (module, listener, variables, self.root, self.log)
        process = ForkedProcess(target=serve, args=arguments, daemon=True)
        process.start()
        return process
