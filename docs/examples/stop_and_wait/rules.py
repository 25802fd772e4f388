"""Stop-and-wait: the messages, and the fields and handlers of each role."""

from protocols.kernel import Message, Node, Protocol, durable, recovered, request, timeout, upon

ACK_TIMEOUT_TICKS = 5


class Item(Message, label="Item {number}"):
    """The sender sends an item with its number."""

    number: int


class Ack(Message, label="Ack {number}"):
    """The receiver confirms that it has the item with this number."""

    number: int


class Sender(Node[Protocol]):
    """Sends the items one by one, and repeats an item until its Ack arrives."""

    items: int = durable(0)
    confirmed: int = durable(0)

    @request("Send an item")
    def add(self) -> None:
        """{self} gets item {items} to send."""
        self.items += 1
        if self.items == self.confirmed + 1:
            self.send_next()

    @upon(Ack)
    def on_ack(self, sender: str, ack: Ack) -> None:
        """{self} learns that {sender} has item {number}."""
        if ack.number > self.confirmed:
            self.confirmed = ack.number
            self.cancel_timer("repeat")
            self.send_next()

    @recovered
    @timeout("repeat", title="Ack timeout")
    def send_next(self) -> None:
        """{self} continues with the first item that is not confirmed."""
        if self.confirmed < self.items:
            self.send("receiver", Item(self.confirmed + 1))
            self.set_timer("repeat", ACK_TIMEOUT_TICKS)


class Receiver(Node[Protocol]):
    """Delivers each item once and confirms every copy."""

    delivered: list[int] = durable([])

    @upon(Item)
    def on_item(self, sender: str, item: Item) -> None:
        """{self} confirms item {number}, and delivers it if it is new."""
        if item.number == len(self.delivered) + 1:
            self.delivered.append(item.number)
        self.send(sender, Ack(item.number))
