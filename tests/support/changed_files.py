"""Asks git which files somebody is working on."""

import subprocess
from pathlib import Path

# A renamed file counts under both names, because the tests of either folder may need it.
DIFF = ("diff", "--name-only", "--no-renames", "-z")
QUESTIONS = (
    (*DIFF, "HEAD", "--"),
    (*DIFF, "@{upstream}...HEAD", "--"),  # three dots: without what others have pushed since
    ("ls-files", "--others", "--exclude-standard", "-z"),
)


def changed_files(root: Path) -> list[str]:
    """List the files that differ from the last commit or from the upstream branch.

    New and deleted files count. What git cannot answer, or all without git, is left out.
    """
    if not (root / ".git").exists():  # git would answer for a repository further up
        return []
    names: set[str] = set()
    for question in QUESTIONS:
        try:
            answer = subprocess.run(["git", *question], cwd=root, capture_output=True, check=True)
        except OSError, subprocess.CalledProcessError:
            continue
        names.update(answer.stdout.decode(errors="replace").split("\0"))
    return sorted(names - {""})
