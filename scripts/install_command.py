"""Gives the running virtual environment the command `parley`, and the packages of this checkout.

`./dev` runs this. `pip install -e .` has the same effect, but downloads a build backend without
checking its hash. All paths are relative, so the command works after the checkout has moved.
"""

import os
import sysconfig
from pathlib import Path
from typing import Final

ROOT: Final = Path(__file__).resolve().parent.parent
COMMAND: Final = """\
#!/bin/sh
'''exec' "$(dirname -- "$(readlink -f -- "$0")")/python" "$0" "$@"
'''
from playground.__main__ import main

if __name__ == "__main__":
    raise SystemExit(main())
"""
"""The shell runs the second line, which Python reads as a string. A line `#!PYTHON` would need an
absolute path without spaces."""


def main() -> None:
    packages = Path(sysconfig.get_path("purelib")).resolve()
    (packages / "parley.pth").write_text(f"{os.path.relpath(ROOT, packages)}\n", "utf-8")
    command = Path(sysconfig.get_path("scripts")) / "parley"
    command.write_text(COMMAND, "utf-8")
    command.chmod(0o755)


if __name__ == "__main__":
    main()
