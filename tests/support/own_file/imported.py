"""The files that a protocol of the library needs."""

import re
from functools import cache

from playground.features.pages.source_files import library_source
from protocols.own_file.original_sources import original_sources

SERVICE_IMPORT = re.compile(r"from protocols\.services(\.\w+| import (?:\([^)]*|.*))")


@cache
def imported_by(slug):
    """Its package, its shared files, and the services that any of them imports."""
    paths = list(library_source(slug)["files"])
    for path in paths:
        words = re.findall(r"\w+", " ".join(SERVICE_IMPORT.findall(original_sources()[path])))
        paths += {f"services/{word}.py" for word in words} & original_sources().keys() - {*paths}
    return frozenset(paths)
