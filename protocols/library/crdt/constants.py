"""CRDTs: constants that several of its files use."""

from __future__ import annotations

from typing import Any

G_COUNTER, PN_COUNTER, OR_SET = "g-counter", "pn-counter", "or-set"
IN, OUT = "in", "out"  # a removed tag stays removed: “out” is larger than “in” in a merge
Entries = dict[str, Any]  # the count of a replica, or IN or OUT for a tag
