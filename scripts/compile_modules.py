"""Writes playground/features/sandbox/compiled/: the bytecode of the modules that Python imports
when it starts in the browser. `./dev bundle` runs this. The same sources give the same bytes.
"""

from __future__ import annotations

import json
import subprocess
from base64 import b64decode
from pathlib import Path
from typing import Final

from playground.features.sandbox.archive import package_sources
from playground.features.sandbox.compiled_modules import COMPILED, source_digest
from playground.features.sandbox.standard_library import library_sources, zipped

COMPILER: Final = Path(__file__).with_name("compile-in-pyodide.js")


def compiled(package: dict[str, bytes]) -> dict[str, str]:
    """`.pyc` files in base64, by the names `protocols/PATH.py` and `stdlib/PATH.py`."""
    texts = json.dumps({f"protocols/{path}": source.decode() for path, source in package.items()})
    done = subprocess.run(
        ["node", str(COMPILER)], input=texts.encode(), stdout=subprocess.PIPE, check=False
    )
    if done.returncode:
        raise SystemExit("Pyodide could not import Parley; see above.")
    return dict(json.loads(done.stdout))


def main() -> None:
    folders = {"protocols": package_sources(), "stdlib": library_sources()}
    codes = compiled(folders["protocols"])
    for folder, sources in folders.items():
        entries = {
            path: source_digest(source) + b64decode(code)
            for path, source in sources.items()
            if (code := codes.get(f"{folder}/{path}"))
        }
        (COMPILED / f"{folder}.zip").write_bytes(zipped(entries))


if __name__ == "__main__":
    main()
