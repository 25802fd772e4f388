"""`display_of`: display methods that are defined apart from their classes."""

import pytest

import protocols
from protocols.kernel import Arrow, Message, Node, Sending, Status, Waits, display_of

SENDING = Sending("a", "b", None, str.upper)


def test_a_message_and_its_subclasses_get_the_methods_and_no_other_message_does():
    class Vote(Message, says="plain"):
        term: int

    class LateVote(Vote):
        term: int

    class Ack(Message, says="plain"):
        pass

    @display_of(Vote).in_words
    def words(message, name_of):
        return f"I vote for {name_of('b')} in term {message.term}"

    @display_of(Vote).drawn_as
    def arrow(message, sending):
        return Message.drawn_as(message, sending)._replace(colour=sending.sender)

    assert Vote(2).in_words(str.upper) == words(Vote(2), str.upper) == "I vote for B in term 2"
    assert LateVote(3).drawn_as(SENDING) == Arrow("LateVote", "a")
    assert (Ack().in_words(str), Ack().drawn_as(SENDING)) == ("plain", Arrow("Ack"))


def test_a_role_gets_each_method():
    class Peer(Node):
        pass

    display_of(Peer).shown_as(lambda _: Status("idle"))
    display_of(Peer).waits_for(lambda _: Waits("a vote", ()))
    display_of(Peer).player_prompt(lambda _, message: f"Send {message}?")
    peer = Peer()
    assert (peer.shown_as().name, peer.waits_for().what) == ("idle", "a vote")
    assert peer.player_prompt("it") == "Send it?"
    assert Node().shown_as() is None


HEAD = """from protocols.kernel import Message, display_of
from protocols.library._shared.paxos.paxos_acceptors import Prepare
class Vote(Message):
    def in_words(self, name_of): return "yes"
"""


@pytest.mark.parametrize(
    ("decorator", "said"),
    [
        ("display_of(Vote).in_words", "Vote already has `in_words`"),
        ("display_of(Prepare).in_words", "Other protocols use Prepare too"),
        ("display_of(Message).drawn_as", "Other protocols use Message too"),
        ("display_of('Vote').in_words", "needs the class of a message or a role, not 'Vote'"),
        ("display_of(Vote).drawn", "Did you mean “drawn_as”?"),
    ],
)
def test_a_wrong_declaration_is_named_with_its_line(decorator, said):
    text = f"{HEAD}@{decorator}\ndef words(message, name_of): return 'no'\n"
    with pytest.raises(protocols.errors.ProtocolMistake) as raised:
        protocols.use_source("mine.py", {"mine.py": text})
    assert said in raised.value.said
    assert (raised.value.file, raised.value.line) == ("mine.py", 5)
