"""Small protocol files with one mistake each, for the tests of what their authors are told.

Each is the file RIGHT with one text replaced by another.
"""

from __future__ import annotations

from typing import NamedTuple

RIGHT = '''"""One node pings the other."""

from protocols.kernel import (
    Budget, Fault, Message, Network, Node, Preset, Protocol, Seat, View, durable, param,
    request, safety, timeout, upon
)


class Ping(Message, label="ping {number}", says="This is ping {number}"):
    """A question."""

    number: int


class Peer(Node["Pings"]):
    """Pings, and counts what it receives."""

    count: int = 0
    seen: list[int] = []

    @request("Ping")
    def ping(self) -> None:
        """{self} has received {count} messages and sends one more."""
        self.broadcast(Ping(self.count))
        self.set_timer("again", 3)

    @upon(Ping)
    def hear(self, sender: str, ping: Ping) -> None:
        """{self} receives ping {number} from {sender}."""
        self.count += 1

    @timeout("again")
    def stop(self) -> None:
        """{self} stops."""


class Pings(Protocol):
    """Two nodes."""

    title = "Pings"
    family = "Toys"
    roles = (Peer,)
    messages = (Ping,)

    n: int = param(2, lo=2, hi=4)

    def seats(self) -> list[Seat]:
        return [Seat(str(i), Peer, f"Peer {i}") for i in range(self.n)]

    def tolerates(self) -> Budget:
        return Budget()

    @safety("No node receives more than ten messages")
    def few(self, view: View) -> str | None:
        return "Too many." if any(one.count > 10 for one in view.each(Peer)) else None

    presets = (
        Preset("one", "One ping", "do=request:0:ping@1", "Node 0 pings."),
        Preset("two", "Two pings", "do=request:1:ping@1", "Node 1 pings."),
    )
'''


class Mistake(NamedTuple):
    """`old` becomes `new`; the author must read `said` about the line that begins with `line`."""

    old: str
    new: str
    said: str
    line: str

    def text(self) -> str:
        """The whole file."""
        assert RIGHT.count(self.old) >= 1, self.old
        return RIGHT.replace(self.old, self.new, 1)

    def number(self) -> int:
        """The number of the line that the author must find."""
        lines = self.text().splitlines()
        return next(n for n, one in enumerate(lines, 1) if one.strip().startswith(self.line))


M = Mistake
SECOND = '\n        Preset("two", "Two pings", "do=request:1:ping@1", "Node 1 pings."),'
ON_LOADING = {
    "syntax": M("count: int = 0", "count: int = = 0", "not valid Python: invalid syntax", "count:"),
    "no-title": M('    title = "Pings"\n', "", "Pings has no title. Write", "class Pings"),
    "no-seats": M("def seats", "def sits", "Write `def seats(self)`", "class Pings"),
    "no-protocol": M("(Protocol)", "", "defines no protocol", '"""One node'),
    "misspelt-import": M(
        "timeout, upon", "timeout, upom", "Did you mean “upon”?", "from protocols"
    ),
    "misspelt-name": M("roles = (Peer,)", "roles = (Pear,)", "Did you mean “Peer”?", "roles"),
    "no-comma": M("messages = (Ping,)", "messages = (Ping)", "with the comma", "messages"),
    "one-preset": M(f'"Node 0 pings."),{SECOND}', '"Node 0 pings.")', "with the comma", "presets"),
    "same-id": M("Seat(str(i)", 'Seat("7"', "gives two nodes the id “7”", "def seats"),
    "capital-id": M("Seat(str(i)", 'Seat(f"N{i}"', "has the id 'N0'", "def seats"),
    "seats-fail": M("range(self.n)", "range(self.m)", "has no attribute 'm'", "return [Seat"),
    "seat-field": M('{i}")', '{i}", {"cuont": 1})', "“cuont”, which is no field", "return [Seat"),
    "role-missing": M("roles = (Peer,)", "roles = ()", "missing from `roles`", "roles"),
    "no-default": M("count: int = 0", "count: int", "needs a default value", "count"),
    "no-type": M("count: int = 0", "count = durable(0)", "`count` of Peer has no type", "count"),
    "float": M("count: int = 0", "count: float = 0.5", "cannot hold 0.5", "count"),
    "taken-name": M("seen: list", "above: list", "cannot be called `above`", "above"),
    "message-missing": M(
        "messages = (Ping,)", "messages = ()", "Ping is missing from `messages`", "class Ping("
    ),
    "no-upon": M("    @upon(Ping)\n", "", "Write `@upon(Ping)` above it", "def hear"),
    "bare-upon": M("@upon(Ping)", "@upon", "@upon needs a class of messages", "@upon"),
    "bare-safety": M(
        '@safety("No node receives more than ten messages")', "@safety", "@safety needs", "@safety"
    ),
    "few-arguments": M(
        "sender: str, ping: Ping)", "sender: str)", "def hear(self, sender, message)", "def hear"
    ),
    "generator": M("self.count += 1", "yield", "without `yield`", "def hear"),
    "no-timeout": M('    @timeout("again")\n', "", 'Write `@timeout("again")`', "self.set_timer"),
    "other-timeout": M(
        '@timeout("again")', '@timeout("agian")', 'Write `@timeout("again")`', "self.set_timer"
    ),
    "label": M("ping {number}", "ping {nr}", "names {nr}, which is not there", "class Ping("),
    "says": M("This is ping {number}", "This is {x}", "names {x}, which is", "class Ping("),
    "narration": M(
        "receives ping {number}", "receives ping {nr}", "names {nr}, which is not", "def hear"
    ),
    "brace": M("receives ping {number}", "receives {number", "is no template", "def hear"),
    "two-handlers": M(
        "    @timeout", "    @upon(Ping)\n    @timeout", "in `hear` and in `stop`", "def stop"
    ),
    "query": M(
        "do=request:1:ping@1", "do=request:1:pong@1", "“two” is not a scenario", 'Preset("two"'
    ),
    "preset-twice": M('"two"', '"one"', "Two presets are called “one”", 'Preset("one", "Two'),
    "default": M("param(2,", "param(9,", "The default of the parameter `n` is 9", "n: int"),
    "reserved": M("n: int = param(", "seed: int = param(", "seed is a reserved key", "seed"),
    "mutation": M("self.count += 1", 'self.mutated("x")', "not in `mutations`", "self.mutated"),
    "layout": M(
        "roles = (Peer,)", 'roles = (Peer,); layout = "star: Hub"', "`layout` names Hub", "roles"
    ),
    "network": M(
        "roles = (Peer,)", "roles = (Peer,); network = Network(0, 1)", "at least 1 tick", "roles"
    ),
    "horizon": M("roles = (Peer,)", "roles = (Peer,); horizon = 0", "until=0 is", "class Pings"),
    "budget": M("Budget()", "Budget(1, Fault.CRASH)", "must be sets", "def tolerates"),
    "first-state": M('{i}")', '{i}", {"count": 0.5})', "cannot hold 0.5", "def seats"),
    "null": M('"""One node', '"""One\0 node', "null bytes", '"""One'),
    "async": M("def hear", "async def hear", "without `yield` and `async`", "async def hear"),
    "rounds": M(
        "def seats", "def rounds(self): return 1 // 0\n    def seats", "in `rounds`", "def rounds"
    ),
    "compare": M(
        "roles = (Peer,)", 'roles = (Peer,); compare = ("rafd",)', "no protocol of that", "roles"
    ),
}
"""what must be said about a file when it is loaded"""

HEAR = "in the handler `hear`, when node 1 receives Ping(number=0) from node 0"
PING = "in the handler `ping`, when node 0 receives the request `ping()`"
IN_A_RUN = {
    "field": M("self.count += 1", "self.cuont += 1", f"{HEAR}: Peer has no field", "self.cuont"),
    "near": M("self.count += 1", "self.cuont += 1", "Did you mean “count”?", "self.cuont"),
    "state": M("self.count += 1", "self.count = 0.5", "cannot hold 0.5", "self.count = 0.5"),
    "state-in": M("self.count += 1", "self.count = 0.5", f"It happened {HEAR}", "self.count = 0.5"),
    "in-list": M("self.count += 1", "self.seen.append(0.5)", "The field `seen`", "@upon"),
    "class": M("Ping(self.count)", "Ping", "Ping is a class: write `Ping(…)`", "self.broadcast"),
    "to-itself": M(
        "self.broadcast(", "self.send(self.id, ", f"{PING}: node 0 cannot send", "self.send"
    ),
    "no-ticks": M('"again", 3', '"again", 0', "0 ticks are too few", "self.set_timer"),
    "property": M("one.count > 10", "one.cuont > 10", "in the property `few`", 'return "Too'),
    "verdict": M("else None", "else False", "`few` returned False", "@safety"),
}
"""what must be said about the run of the first preset, which begins with one ping"""
