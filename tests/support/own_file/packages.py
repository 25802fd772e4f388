"""A small protocol as a package, with a file for each part, as in the library."""

RULES = '''\
from protocols.kernel import Message, Node, started, upon
from protocols.services.quorums import majority

from . import narration


class Ping(Message):
    pass


class Peer(Node):
    count: int = 0

    @started
    def start(self):
        """{self} pings."""
        self.send("b" if self.id == "a" else "a", Ping(), why=narration.why_ping())

    @upon(Ping)
    def answer(self, sender, message):
        """{self} counts."""
        self.count += majority(3)
'''
DISPLAY = """\
from protocols.kernel import Cell, Grid, Status, display_of, state_view

from .rules import Peer


@display_of(Peer).shown_as
def peer_shown_as(me):
    return Status("counting")


@state_view("How many?")
def counts(protocol, view):
    return Grid({one.id: {"count": Cell(str(one.count))} for one in view.each(Peer)})
"""
PRESETS = """\
from protocols.kernel import Preset

PRESETS = (
    Preset("plain", "Plain", "seed=1", "Both count.", "Drop a Ping."),
    Preset("other", "Other", "seed=2", "Both count.", "Drop a Ping."),
)
"""
INIT = '''\
"""Two peers count each other's pings."""

from protocols.kernel import Protocol, Seat, safety

from . import display
from .presets import PRESETS
from .rules import Peer, Ping


class Pings(Protocol):
    title = "Pings"
    roles = (Peer,)
    messages = (Ping,)
    counts = display.counts
    presets = PRESETS

    def seats(self):
        return [Seat("a", Peer, "A"), Seat("b", Peer, "B")]

    @safety("No peer counts to 7")
    def small(self, view):
        return "Too many." if view.get("a", Peer).count >= 7 else None
'''
PINGS = {
    "__init__.py": INIT,
    "display.py": DISPLAY,
    "narration.py": 'def why_ping():\n    return "it has started"\n',
    "presets.py": PRESETS,
    "rules.py": RULES,
}
"""After the preset `plain`, each peer's `count` is 2: the majority of 3."""
SEVEN = {"services/quorums.py": "def majority(n):\n    return 7\n"}


def changed(file, old, new):
    assert old in PINGS[file]
    return PINGS | {file: PINGS[file].replace(old, new)}


def write_files(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, "utf-8")
    return folder
