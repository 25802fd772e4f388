"""Which protocols of the library a file is about, and which ones have uncommitted changes.

It reads paths and import lines, and loads no protocol. Paths begin at the root of the checkout.
"""

import re
import subprocess
from collections.abc import Iterable
from functools import cache
from pathlib import Path

ROOT = Path(__file__).parents[3]
SLUGS = frozenset(
    path.parent.name.replace("_", "-") for path in ROOT.glob("protocols/library/[!_]*/__init__.py")
)
OWN_FILE = re.compile(
    r"(?:protocols/library/|tests/golden/(?:presets|answers|defaults)/|tests/library/test_)([\w-]+)"
)
SHARED_FOLDERS = ("protocols/services", "protocols/library/_shared")
IMPORT = re.compile(r"^from ([\w.]+) import (\([^)]*|.*)", re.MULTILINE)


@cache
def subject_of(path: str) -> str | None:
    """The protocol of a file in its package, of its golden, or of tests/library/test_NAME*.py."""
    found = OWN_FILE.match(path)
    name = f"{found[1].replace('_', '-')}-" if found else ""
    return max((slug for slug in SLUGS if name.startswith(f"{slug}-")), key=len, default=None)


@cache
def shared_files_of(path: Path) -> frozenset[Path]:
    """The shared modules that a file imports, also through each other."""
    found = set()
    for module, names in IMPORT.findall(path.read_text("utf-8")):
        for folder in (ROOT / one for one in SHARED_FOLDERS):
            if folder.name in module or (module.startswith(".") and path.parent == folder):
                words = re.findall(r"\w+", module.partition(folder.name)[2] or f"{module} {names}")
                found |= {one for word in words if (one := folder / f"{word}.py").is_file()}
    return frozenset(found.union(*map(shared_files_of, found - {path})))


def concerned_by(paths: Iterable[str]) -> set[str]:
    """The protocols of which these are own files, or shared modules that they import."""
    paths = list(paths)
    slugs = set(map(subject_of, paths)) & SLUGS
    if shared := {ROOT / path for path in paths if path.startswith(SHARED_FOLDERS)}:
        for slug in SLUGS:
            files = (ROOT / "protocols/library" / slug.replace("-", "_")).glob("*.py")
            slugs |= {slug for file in files if shared & shared_files_of(file)}
    return slugs


def uncommitted_files(root: Path = ROOT) -> list[str]:
    """Changed, staged and new ones. Without git or a repository there are none."""
    command = ["git", "status", "--porcelain", "--untracked-files=all", "--no-renames", "-z"]
    try:
        done = subprocess.run(command, cwd=root, capture_output=True, text=True, check=False)
    except FileNotFoundError:
        return []
    return [line[3:] for line in done.stdout.split("\0") if line]
