"""A script: `parley publish` with the stages of only some of the library's protocols.

Its first argument has their slugs with commas between them. The others are those of `parley`.
"""

import runpy
import sys
from unittest.mock import patch

from playground.features.static_site import workers


def leave_out_other_stages(slugs: list[str]) -> None:
    """The command loads the teacher's protocol before Django, and the patched module needs both."""
    set_up_django = workers.set_up_django

    def set_up_and_patch() -> None:
        set_up_django()
        patch("playground.features.static_site.contents.slugs_with_runs", lambda: slugs).start()

    workers.set_up_django = set_up_and_patch


if __name__ == "__main__":
    leave_out_other_stages(sys.argv.pop(1).split(","))
    runpy.run_module("playground", run_name="__main__")
