"""For each list of captions in the library, the digest of the events that it describes.

`./dev golden` writes this file. See `describes` in declared.py.
"""

from typing import Final

LIBRARY_DIGESTS: Final[dict[str, str]] = {
    "ab3b9015034b": "ab3241c05f4b",  # raft figure-8-broken
}
