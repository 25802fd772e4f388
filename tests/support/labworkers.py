"""Lab workers as real processes for the tests, which stop and kill them."""

import signal
import subprocess
import sys
from pathlib import Path

from celery import Celery

from scripts import local_servers
from tests.support.child_processes import children_of
from tests.support.serving import ROOT, environment


class LabWorker:
    """One lab worker, reached over the Redis at this address."""

    def __init__(self, redis_url: str, log: Path) -> None:
        self.redis_url, self.log = redis_url, log
        with log.open("ab") as out:
            self.process = subprocess.Popen(
                [sys.executable, "-m", "playground.lab.worker"],
                cwd=ROOT,
                env=environment(log.parent, REDIS_URL=redis_url, PARLEY_LAB="workers"),
                stdin=subprocess.DEVNULL,
                stdout=out,
                stderr=out,
            )

    def children(self) -> list[int]:
        """The pieces of work that it is at."""
        return children_of(self.process.pid)

    def end(self, number: signal.Signals = signal.SIGTERM) -> None:
        if self.process.poll() is None:
            self.process.send_signal(number)
        self.process.wait(10)


def all_there(*workers: LabWorker) -> None:
    """Until each of them answers."""
    url = workers[0].redis_url.replace("unix://", "redis+socket://")
    app = Celery(broker=url, set_as_current=False)
    app.conf.broker_pool_limit = 0  # Redis may have died since the last time
    answered = lambda: len(app.control.ping(timeout=0.5, limit=len(workers))) == len(workers)
    local_servers.wait_for(answered, "a lab worker")
