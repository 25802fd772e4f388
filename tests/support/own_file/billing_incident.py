"""A person's own protocol that tells an incident, and a link to its run."""

MAIN = "library/my_protocol.py"
QUERY = (
    "do=crash:store@2&do=recover:store@4"
    "&do=request:customer:send_sms@6&do=request:customer:send_sms@16"
)
BILLING = '''\
"""The balance store restarts empty and read-only, so billing charges the card at every use."""

from protocols.kernel import *


class Use(Message, label="Send an SMS"):
    """The customer uses the service."""


class Get(Message, label="GET balance"):
    """Billing reads the balance."""


class Balance(Message, label="balance ${amount}"):
    """The store answers."""

    amount: int


class Charge(Message, label="Charge $500"):
    """Billing charges the card."""


class Charged(Message, label="charged"):
    """The card was charged."""


class Credit(Message, label="INCRBY 500"):
    """Billing credits the account."""


class ReadOnly(Message, label="READONLY"):
    """The store refuses the write."""


class Customer(Node):
    """Uses the service."""

    @request("Send an SMS")
    def send_sms(self) -> None:
        self.send("billing", Use())


class Billing(Node):
    """Recharges an empty account."""

    @upon(Use)
    def use(self, sender: str, message: Use) -> None:
        self.send("store", Get())

    @upon(Balance)
    def check(self, sender: str, message: Balance) -> None:
        if message.amount == 0:
            self.send("card", Charge())

    @upon(Charged)
    def credit(self, sender: str, message: Charged) -> None:
        self.send("store", Credit())

    @upon(ReadOnly)
    def ignore(self, sender: str, message: ReadOnly) -> None:
        pass


class Store(Node):
    """Keeps the balance in memory."""

    balance: int = 20
    writable: bool = True

    @recovered
    def restart(self) -> None:
        self.balance, self.writable = 0, False

    @upon(Get)
    def get(self, sender: str, message: Get) -> None:
        self.send(sender, Balance(self.balance))

    @upon(Credit)
    def add(self, sender: str, message: Credit) -> None:
        if self.writable:
            self.balance += 500
        else:
            self.send(sender, ReadOnly())


class Card(Node):
    """Counts its charges."""

    charges: int = 0

    @upon(Charge)
    def charge(self, sender: str, message: Charge) -> None:
        self.charges += 1
        self.send(sender, Charged())


class AutoRecharge(Protocol):
    title = "Auto-recharge"
    roles = (Customer, Billing, Store, Card)
    messages = (Use, Get, Balance, Charge, Charged, Credit, ReadOnly)
    faults = faults(Fault.DROP, Fault.CRASH, Fault.RECOVER)

    def seats(self) -> list[Seat]:
        return [Seat(role.__name__.lower(), role, role.__name__) for role in self.roles]

    @safety("The card is charged at most once", title="One recharge")
    def one_recharge(self, view: View) -> str | None:
        charges = view.get("card", Card).charges
        return f"The card was charged {charges} times." if charges > 1 else None
'''
