"""Each client asks a server to add 1 to a counter, and repeats its request until it is answered."""

import optparse  # noqa: F401 (a saved page has this module only for own code)

from protocols.kernel import (
    FINAL, MISSING, Budget, Cell, Fault, Grid, Message, NetworkView, Node, Preset, Problem,
    Protocol, Scene, Seat, View, faults, liveness, param, safety, situation, started, state_view,
    timeout, try_this, upon,
)  # fmt: skip


class Add(Message):
    """A client asks the server to add 1."""


class Done(Message, label="Done {total}"):
    """The server answers with the counter's value."""

    total: int


class Client(Node):
    """Sends one request, and repeats it after a timeout."""

    done: bool = False  # annotated fields are the node's state

    @started
    @timeout("retry")
    def ask(self) -> None:
        """{self} asks the server to add 1."""  # the page shows this sentence for the step
        self.send("server", Add(), why="it has no answer yet")
        self.set_timer("retry", 4, why="the request or its answer may get lost")

    @upon(Done)
    def finish(self, sender: str, message: Done) -> None:
        """{self} learns that the counter is {total}."""
        self.done = True
        self.cancel_timer("retry", why="the answer has arrived")


class Server(Node):
    """Counts each client once."""

    total: int = 0
    counted: set[str] = set()

    @upon(Add)
    def add(self, sender: str, message: Add) -> None:
        """{self} answers {sender}. The counter is {total}."""
        # Try `if True:` here. One lost answer then violates the property "At most once".
        if sender not in self.counted:
            self.counted.add(sender)
            self.total += 1
        self.send(sender, Done(self.total), why="every request gets an answer")


class Counter(Protocol):
    """The nodes, the faults that users and the search may cause, and what must hold."""

    title = "Tally"
    roles = (Client, Server)
    messages = (Add, Done)
    faults = faults(Fault.DROP, Fault.DUPLICATE, Fault.DELAY, Fault.CRASH)

    n: int = param(2, lo=1, hi=5, label="Clients")

    def seats(self) -> list[Seat]:
        """The nodes from left to right: id, role and title."""
        clients = [Seat(f"c{i}", Client, f"Client {i}") for i in range(1, self.n + 1)]
        return [Seat("server", Server, "Server"), *clients]

    def tolerates(self) -> Budget:
        """The faults under which the properties must still hold."""
        return Budget(free=faults(Fault.DROP, Fault.DUPLICATE, Fault.DELAY))

    @safety("The server counts each client at most once", title="At most once")
    def at_most_once(self, view: View) -> str | None:
        """A property returns None if it holds, and otherwise says what is wrong."""
        server = view.get("server", Server)
        return "Server has counted a client twice." if server.total > len(server.counted) else None

    @liveness("Every client eventually gets an answer", title="Termination")
    def termination(self, view: View) -> str | None:
        """Safety must hold after every step, liveness at the end of the run."""
        waiting = [client.title for client in view.correct(Client) if not client.done]
        return f"{waiting[0]} has no answer." if waiting else None

    @situation
    def how_things_stand(self, view: NetworkView) -> str | Problem:
        """The big sentence. `blocked` returns a Problem if a needed node is out of reach."""
        waiting = [client for client in view.up(Client) if not client.done]
        if waiting:
            problem = view.blocked(f"{waiting[0].title} gets no answer", waiting[0], ["server"])
            return problem or f"{waiting[0].title} waits for an answer."
        return "No client waits for an answer."

    @try_this("The server crashes", "situation=Stuck")
    def server_crashes(self, view: NetworkView) -> list[str]:
        """A button in free play. It replays the run with these faults."""
        return ["crash:server@1"]

    @state_view("Which clients are counted?")
    def progress(self, view: Scene) -> Grid:
        """The picture beside the diagram: `{row: {column: Cell}}`."""
        server = view.get("server", Server)
        yes, no = Cell("yes", state=FINAL), Cell("no", state=MISSING)
        rows = {
            client.id: {
                "counted": yes if client.id in server.counted else no,
                "answered": yes if client.done else no,
            }
            for client in view.each(Client)
        }
        return Grid(rows, caption=f"The counter is {server.total}.")

    presets = (
        Preset(
            "lost-answer", "A lost answer", "n=2&do=drop:server~c1.Done",
            "The answer to Client 1 is dropped, so Client 1 repeats its request.",
            "Drop the second answer too.",
        ),
    )  # fmt: skip


MARKUP = (
    "</title></script><!--parley:run--><img id=injected src=x>\"'$&\\1</body><!--<script>\u2028."
)


class Markup(Counter):
    """</title></script><!--parley:python--><img id=injected src=x>"'$&</head><!--<script>"""

    title = MARKUP
    presets = (Preset("markup", MARKUP, "n=1", MARKUP, MARKUP),)

    def seats(self) -> list[Seat]:
        """Pages and pictures show the titles."""
        return [Seat("server", Server, MARKUP), Seat("c1", Client, MARKUP)]
