"""ABD register: its timestamps, which are ordered by sequence number and then by writer."""

Stamp = tuple[int, str]  # the sequence number, and the id of the writer
FIRST: Stamp = (0, "c0")  # of the initial value


def writer_of(stamp: Stamp) -> str:
    """The id of the writer, or an empty text: “c0” is no writer's name."""
    return "" if stamp[1] == FIRST[1] else stamp[1]
