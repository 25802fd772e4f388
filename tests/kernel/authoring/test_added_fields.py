"""A protocol can get new fields, and its links keep their events."""

import pytest

import protocols

SOURCE = """
'A ping.'
from protocols.kernel import *

class Ping(Message{added}):
    'Asks.'
    {field}

class Peer({base}):
    {history}

    @request("Ping", number=("0", "1"))
    def ping(self, number):
        self.broadcast(Ping({value}))

    @upon(Ping)
    def on_ping(self, sender, ping):
        {record}

class Pings(Protocol):
    title, roles, messages = "Pings", (Peer,), (Ping,)

    def seats(self):
        return [Seat("a", Peer, "A"), Seat("b", Peer, "B")]

    @situation
    def count(self, view):
        return "Records: " + str(len(getattr(view.nodes["b"], "records", ())))
"""
BEFORE = SOURCE.format(added="", field="", base="Node", history="", value="", record="pass")
AFTER = SOURCE.format(
    added=', added=("number",)',
    field="number: int",
    base="Recorder",
    history="records: list = ghost([], in_events=False)",
    value="int(number)",
    record="self.record(sender)",
)


@pytest.fixture
def run_of():
    def run(source, number):
        slug = protocols.use_source("library/pings.py", {"library/pings.py": source})
        link = f"{slug}/?live=1&do=request:a:ping:number={number}@1"
        return protocols.Run(protocols.parse(link)).finish()

    yield run
    protocols.forget_source()


def test_new_fields_change_neither_the_digest_nor_the_json(run_of):
    before, after = run_of(BEFORE, 0), run_of(AFTER, 0)
    assert after.digest() == before.digest()
    assert [one.as_dict() for one in after.events] == [one.as_dict() for one in before.events]
    assert after.report() == before.report()
    assert protocols.describe("pings")["roles"][0]["fields"] == []


def test_the_situation_reads_a_history_variable_that_no_event_shows(run_of):
    assert run_of(AFTER, 0).situation_at(-1)["text"] == "Records: 1"


def test_an_added_field_of_a_message_appears_once_it_has_a_value(run_of):
    bodies = [one.as_dict()["body"] for one in run_of(AFTER, 1).events if one.body]
    assert bodies == [{"number": 1}] * 2
