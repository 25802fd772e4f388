"""Prints the changed files that the JavaScript tests may read. `./dev check` then runs those."""

from pathlib import Path

from tests.support.changed_files import changed_files


def concerns_scripts(name: str) -> bool:
    if name.startswith("static/bundles/"):
        return False
    return name.startswith("tests/js/") or name.endswith((".js", ".json", ".css"))


if __name__ == "__main__":
    for changed in filter(concerns_scripts, changed_files(Path(__file__).parents[2])):
        print(changed)
