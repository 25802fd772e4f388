"""The protocol of `parley new`, and what an author may make of it."""

from textwrap import indent

from protocols.own_file.template import protocol_text

GOOD = protocol_text("counter")
STEP = "self.total += 1"
STEP_LINE = GOOD[: GOOD.index(STEP)].count("\n") + 1
COUNTS_TWICE = GOOD.replace("if sender not in self.counted:", "if True:")


def with_step(code: str) -> str:
    """The protocol with this code in the server's handler, at STEP_LINE."""
    return GOOD.replace(STEP, code)


GREETINGS = """\
from protocols.kernel import *

class Hello(Message):
    "A node greets the others."

class Peer(Node):
    heard: set[str] = set()
    counts: list[int] = []

    @started
    def begin(self):
        self.counts = [0]

    @request("Greet", word=("hi", "hello"))
    def greet(self, word):
        self.broadcast(Hello())

    @upon(Hello)
    def hear(self, sender, hello):
        self.heard.add(sender)
{role}
class Listener(Node):
    "Has no request."
{top}
class Greetings(Protocol):
    title = "Greetings"
    roles = (Peer, Listener)
    messages = (Hello,)
    faults = faults(Fault.CRASH, Fault.RECOVER, Fault.PAUSE)
    n: int = param(3, lo=2, hi=9, label="Peers")

    def seats(self):
        peers = [Seat(one, Peer, one.upper()) for one in "abcdefghi"[: self.n]]
        return [*peers, Seat("z", Listener, "Z")]
{protocol}
"""


def greetings(protocol: str = "", *, role: str = "", top: str = "") -> str:
    """A protocol without presets, with more code in its class, in a role or before its class."""
    return GREETINGS.format(protocol=indent(protocol, "    "), role=indent(role, "    "), top=top)


def line_of(text: str, code: str) -> int:
    return text[: text.index(code)].count("\n") + 1


WRONG_BUTTON = greetings("""\
free_play = FreePlay("do=request:a:greet:word=hi@1")

@usual_request("greet", "Greet")
def greeter(self, view):
    return ["B"]

@state_view("What?")
def what(self, view):
    Grid({"a": {1: Cell(3, FINAL)}})
""")
"""returns a title in place of an id; its view lacks `return`, and has a second mistake"""
