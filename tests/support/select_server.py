"""The server with its event loop for Windows, and with the `select` of Python for Windows.

python -m tests.support.select_server --fd N
"""

import runpy
import select
import selectors

from playground.infrastructure.transport import open_files
from protocols.operating_system import network

CONNECTIONS_MAX = 720  # Linux's `select` takes no descriptor above 1,023
real_select = select.select


def limited_select(readers, writers, failed, seconds):
    if max(len(readers), len(writers)) > 512:
        raise ValueError("too many file descriptors in select()")
    return real_select(readers, writers, failed, seconds)


if __name__ == "__main__":
    select.select = limited_select
    selectors.SelectSelector._select = staticmethod(limited_select)
    network.needs_batched_selector = lambda: True
    open_files.connections_max = lambda: CONNECTIONS_MAX
    runpy.run_module("playground.server", run_name="__main__")
