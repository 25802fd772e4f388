"""A lab worker, which only does jobs: python -m playground.lab.worker"""

from __future__ import annotations

import os
import warnings

import django
from celery.platforms import SecurityWarning

from playground.features.lab import lab_limits


def main() -> None:
    """Run until told to stop. Each place is a thread that waits for the child process of a job."""
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "playground.settings")
    os.environ["PARLEY_LAB"] = "workers"  # so that the settings check REDIS_URL for Celery
    django.setup()
    from playground.features.lab.celery_app import app  # noqa: PLC0415 - it reads the settings

    # About running as root; messages are JSON, not pickle.
    warnings.simplefilter("ignore", SecurityWarning)
    place = [f"--hostname=lab{os.getpid()}@%h", f"--concurrency={lab_limits.at_once}"]
    quiet = ["--without-gossip", "--without-mingle", "--loglevel=WARNING"]
    app.worker_main(["--quiet", "worker", "--pool=threads", *place, *quiet])


if __name__ == "__main__":
    main()
