"""Files that `parley export` writes."""

import subprocess
import sys
from pathlib import Path

from tests.support.serving import ROOT, require_current_bundles


def exported(file: Path, *arguments: str | Path) -> Path:
    """In a process of its own, which an own protocol cannot change for other tests."""
    require_current_bundles()
    command = [sys.executable, "-m", "playground", "export", *arguments, "--output", file]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return file
