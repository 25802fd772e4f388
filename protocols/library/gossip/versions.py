"""Gossip: the order of versions and secrets, by which a peer finds the newest version."""

from collections.abc import Container


def age(item: str) -> tuple[int, int]:
    """Version `v2-7`, number 2 written by peer 7, gives (2, 7); secret `7` gives (0, 7)."""
    version, _, source = item.rpartition("-")
    return int(version[1:] or 0), int(source)


def is_invented(item: str, known: Container[str], peer_count: int) -> bool:
    """A real version follows one with the previous number, and the two spread together."""
    number = age(item)[0]
    return number > 1 and all(f"v{number - 1}-{peer}" not in known for peer in range(peer_count))
