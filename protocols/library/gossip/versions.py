"""Gossip: the order of versions and secrets, by which a peer finds the newest version."""


def age(item: str) -> tuple[int, int]:
    """Version `v2-7`, number 2 written by peer 7, gives (2, 7); secret `7` gives (0, 7)."""
    version, _, source = item.rpartition("-")
    return int(version[1:] or 0), int(source)
