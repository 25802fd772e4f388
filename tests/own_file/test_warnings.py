"""Warnings about a protocol that loads: each at its line, and none about correct code."""

import re
from textwrap import indent

import pytest

import protocols
from protocols.exercises.worksheet import worksheets
from protocols.kernel.common.errors import ProtocolMistake
from tests.support.own_file.texts import GOOD, STEP
from tests.support.serving import ROOT
from tests.support.variants import sampled

HERE = "  # here"
FIELD = "total: int = 0"
PROPERTY = "waiting = [client.title for client in view.correct(Client) if not client.done]"
PARAMETER = "n: int = param("


def changed(step="pass", *, top="", role="", protocol="", judge=""):
    """The template with more code in a handler, the module, a role, the protocol or a property."""

    def before(line, code, depth):
        return f"{indent(code, ' ' * depth).lstrip()}\n{' ' * depth}{line}"

    text = GOOD.replace(STEP, before(STEP, step, 12)).replace(FIELD, before(FIELD, role, 4))
    text = text.replace(PARAMETER, before(PARAMETER, protocol, 4))
    text = text.replace(PROPERTY, before(PROPERTY, judge, 8))
    return text.replace("class Add(", f"from protocols.kernel import *\n{top}\nclass Add(")


def warnings_of(text):
    protocols.use_source("a.py", {"a.py": text})
    return protocols.own_warnings()


def marked_lines(text):
    return [number for number, line in enumerate(text.splitlines(), 1) if line.endswith(HERE)]


def name_of(text):
    if text.count("\n") == 0:
        return text
    return " ".join(one.strip() for one in text.splitlines() if one not in GOOD.splitlines())[31:99]


SHARED = [
    changed("self.seen.append(sender)", role="seen = []  # here"),
    changed("seen = self.seen\nseen[sender] = 1", role="seen = {}  # here"),
    changed("note(self)", role="seen = []  # here", top="def note(node): node.seen.append(1)"),
    changed("self.by['a'].add(1)", role="by = {'a': set()}  # here"),
    changed("Server.calls += 1  # here", role="calls = 0"),
    changed("type(self).calls += 1  # here", role="calls = 0"),
    changed("self.__class__.calls = 1  # here"),
    changed("SEEN.append(sender)  # here", top="SEEN = []"),
    changed("del SEEN[sender]  # here", top="SEEN = {}"),
    changed("seen = SEEN\nseen += [1]  # here", top="SEEN = []"),
    changed("for one in SEEN.values(): one.clear()  # here", top="SEEN = {}"),
    changed(
        "self.log = EMPTY\nself.log.append(1)  # here", top="EMPTY = []", role="log: list = []"
    ),
    changed("bump()", top="N = 0\ndef bump():\n    global N\n    N += 1  # here"),
    changed("bump(N)", top="N = {}\ndef bump(counts): counts[1] = 1  # here"),
    changed("bump()", top="def bump(seen=[]):  # here\n    seen.append(1)"),
    changed("bump()", top="def bump(): bump.calls = 1  # here"),
    changed(
        "box().append(1)  # here", top="from functools import cache\n@cache\ndef box(): return []"
    ),
    changed("next(IDS)  # here", top="import itertools\nIDS = itertools.count()"),
    changed("heappush(Q, 1)  # here", top="from heapq import heappush\nQ = []"),
    changed("DICE.randint(1, 6)  # here", top="import random\nDICE = random.Random(1)"),
    changed("self.protocol.last = sender  # here"),
    changed("self.protocol.log.append(sender)  # here", protocol="log = []"),
    changed(judge="self.most = 1  # here"),
    changed(judge="view.get('server', Server).counted.clear()  # here"),
    changed(
        "LOG.add(1)",
        top="class Log:\n    def __init__(self): self.all = []\n"
        "    def add(self, one): self.all.append(one)  # here\nLOG = Log()",
    ),
    changed(
        "fresh()",
        top="def counter():\n    n = 0\n    def more():\n        nonlocal n\n"
        "        n += 1  # here\n    return more\nfresh = counter()",
    ),
]
OUTSIDE = [
    ("import time", "time.time()", "set_timer"),
    ("import time as t", "t.monotonic_ns()", "set_timer"),
    ("from time import perf_counter as now", "now()", "set_timer"),
    ("from time import *", "time()", "set_timer"),
    ("import time", "time.strftime('%H')", "set_timer"),
    ("import time", "time.sleep(8)", "set_timer"),
    ("import datetime", "datetime.datetime.now()", "clock"),
    ("import datetime\nDay = datetime.date", "Day.today()", "clock"),
    ("from datetime import date", "date.today()", "clock"),
    ("import random", "random.randint(3, 90)", "self.choose"),
    ("import random", "random.Random().random()", "self.choose"),
    ("import random\nrandom.seed(1)", "random.random()", "self.choose"),
    ("from random import shuffle", "shuffle([1, 2])", "self.choose"),
    ("", "import secrets; secrets.token_hex()", "self.choose"),
    ("", "import random as r; r.random()", "self.choose"),
    ("import os", "os.urandom(4)", "self.choose"),
    ("from uuid import uuid4", "uuid4()", "self.id"),
    ("", "id(message)", "self.id"),
    ("", "hash(sender) % 3", "crc32"),
]
UNORDERED = [
    "self.send(list(self.counted)[0], Done(1))",
    "self.send(self.counted, Done(1))",
    "for one in self.counted: self.send(one, Done(1))",
    "for one in set(self.others) - {sender}: self.send(one, Done(1))",
    "for one in self.votes.keys() & self.others: self.log.append(one)",
    "for one in self.groups[1]: self.log += [one]",
    "for one in self.counted: self.last = one",
    "for one in self.counted: self.tell(one)",
    "for one in self.waiting(): self.tell(one)",
    "for one in list(self.counted): self.tell(one)",
    "for one in dict.fromkeys(self.counted): self.tell(one)",
    "[self.tell(one) for one in self.counted]",
    "for one in self.counted: self.total += 1; self.votes[one] = self.total",
    "for one in self.counted: self.votes[sender] = len(one)",
    "self.last = self.counted.pop()",
    "self.last = next(iter(self.counted))",
    "self.last = next(one for one in self.counted if one != sender)",
    "self.last = max(self.counted, key=self.votes.get)",
    "self.last = self.choose('peer', self.counted)",
    "self.last, self.log = self.counted",
    "self.log = [*self.counted]",
    "self.log.extend(self.counted)",
    "ids = [one for one in self.counted]; self.last = ids[0]",
    "self.narrate(', '.join(self.counted))",
    "self.narrate(f'It has {self.counted}.')",
]
ROLE = """\
votes: dict[str, int] = {}
groups: dict[int, set[str]] = {}
numbers: set[int] = set()
log: list[str] = []
last: str = ""
LIMITS = [1, 2]
def tell(self, node): self.send(node, Done(1))
def waiting(self): return set(self.others) - self.counted"""
CORRECT = [
    "for one in sorted(self.counted): self.tell(one)",
    "for one in self.numbers: self.send(sender, Done(one))",
    "for one in {1, 2} | set(range(3)): self.send(sender, Done(one))",
    "for one in self.counted: self.votes[one] = self.votes.get(one, 0) + 1",
    "for one in self.counted: self.total += self.votes[one]",
    "for one in list(self.counted): self.counted.discard(one)",
    "for one in self.counted:\n    if one == sender:\n        self.last = 'yes'\n        break",
    "for one in self.counted:\n    if one > self.last: self.last = one",
    "for one in self.counted: self.last = max(self.last, one)",
    "for one in self.votes: self.tell(one)",
    "ids = []\nfor one in self.counted: ids.append(one)\nself.log = sorted(ids)",
    "ids = list(self.counted)\nids.sort()\nself.log = ids",
    "ids = self.waiting()\nids = sorted(ids)\nself.log = list(ids)",
    "self.total = len([one for one in self.counted if one]) + sum(1 for _ in self.counted)",
    "self.last = min(self.counted, key=lambda one: (self.votes[one], one))",
    "if len(self.counted) == 1: self.last = next(iter(self.counted))",
    "self.votes = {one: 0 for one in self.counted}",
    "self.send(sender, Done(self.counted))",
    "self.last = self.log.pop()",
    "print(list(self.counted), time.time(), id(self))",
    "self.total = self.LIMITS[0] + TABLE[1]",
    "mine = dict(TABLE)\nmine[2] = 1",
    "mine = TABLE\nmine = mine.copy()\nmine[2] = 1",
    "mine = self.LIMITS[:]\nmine.append(1)",
    "count = self.protocol.n\ncount += 1",
    "self.total = random.Random(self.total).randint(1, 6) + hash(3) + double(2)",
    "id = sender\nself.last = id",
    "time = 3\nself.total = time",
    "self.last = str(datetime.timedelta(seconds=1)) + time.strftime('%Y', time.gmtime(0))",
    "counts = collections.defaultdict(int)\ncounts[sender] += 1\nself.votes = dict(counts)",
    "self.log = longer()",
]
TOP = """\
import collections, datetime, functools, random, time
TABLE = {}
def fill(): TABLE[1] = 1
fill()
@functools.cache
def double(n): return 2 * n
def longer(log=[]): return [*log, "a"]
if __name__ == "__main__": random.random()"""
NAMES = [
    (GOOD.replace("Add", "ADD_ONE"), "class ADD_ONE", "`AddOne`"),
    (GOOD.replace("Add", "Zähle"), "class Zähle", "`Zahle`"),
    (changed(protocol="größe: int = param(1, lo=1, hi=2)"), "größe", "`grosse`"),
    (changed(protocol="way: str = choice('a', 'b c')"), "way:", "`b-c`"),
    (changed(protocol="mutations = {'no ack!': Mutation('A', 'B.', ())}"), "no ack", "`no-ack`"),
    (changed("self.choose('coin', ('a b', 'c'))"), "'coin'", "`a-b`"),
    (changed(role="@request('Go')\ndef goNow(self): pass"), "def goNow", "`go_now`"),
    (changed(role="@request('Go', to=('x=1',))\ndef go(self, to): pass"), "x=1", "`x-1`"),
    (GOOD.replace('f"c{i}"', 'f"c{i}" if i < 5 else "C_5"'), "def seats", "`c5`"),
]


@pytest.mark.slow
@pytest.mark.parametrize("text", SHARED, ids=name_of)
def test_a_change_of_shared_state_is_reported(text):
    found = warnings_of(text)
    assert [one.line for one in found] == marked_lines(text)
    assert re.search("is shared|Change a copy", found[0].said)


@pytest.mark.slow
@pytest.mark.parametrize(("top", "step", "advice"), OUTSIDE)
def test_clocks_and_unseeded_randomness_are_reported(top, step, advice):
    text = changed(step + HERE, top=top)
    (warning,) = warnings_of(text)
    assert [warning.line] == marked_lines(text)
    assert advice in warning.said


@pytest.mark.slow
@pytest.mark.parametrize("step", UNORDERED)
def test_a_result_that_depends_on_the_order_of_a_set_is_reported(step):
    text = changed(step + HERE, role=ROLE)
    (warning,) = warnings_of(text)
    assert [warning.line] == marked_lines(text)
    assert "order of a set" in warning.said


@pytest.mark.slow
@pytest.mark.parametrize("step", CORRECT)
def test_correct_code_gets_no_warning(step):
    assert warnings_of(changed(step, role=ROLE, top=TOP)) == ()


@pytest.mark.slow
@pytest.mark.parametrize(("text", "line", "better"), NAMES, ids=[one[1] for one in NAMES])
def test_a_name_that_a_link_cannot_carry_is_reported(text, line, better):
    (warning,) = warnings_of(text)
    assert line in text.splitlines()[warning.line - 1]
    assert better in warning.said


@pytest.mark.parametrize(
    ("role", "said"),
    [
        ("q: dict = defaultdict(int)  # here", "plain dict"),
        ("q: dict = durable(OrderedDict())  # here", "Keep the order in a list"),
        ("def __init__(self):  # here\n    self.total = 1", "never runs"),
    ],
)
def test_a_declaration_without_its_usual_effect_is_reported(role, said):
    text = changed(role=role, top="from collections import OrderedDict, defaultdict")
    (warning,) = warnings_of(text)
    assert [warning.line] == marked_lines(text)
    assert said in warning.said


def test_a_warning_names_the_helper_in_which_it_is():
    helper = "import time\ndef now():\n    return time.time()"
    protocols.use_source(
        "a.py", {"a.py": changed("now()", top="from b import now"), "b.py": helper}
    )
    assert [(one.file, one.line) for one in protocols.own_warnings()] == [("b.py", 3)]


STATE_IN_INIT = GOOD.replace(FIELD, "def __init__(self):\n        self.total = 0")


@pytest.mark.parametrize(
    ("text", "said"),
    [
        (STATE_IN_INIT, "with a type and a default: `total: int = 0`"),
        (STATE_IN_INIT.replace(" The counter is {total}.", ""), "`__init__` never runs"),
        (changed(top="from .helper import f"), "without the dot"),
        (changed(top="from . import helper"), "without the dot"),
    ],
    ids=["init and docstring", "init", "from .helper", "from ."],
)
def test_a_mistake_says_what_to_write(text, said):
    with pytest.raises(ProtocolMistake, match=re.escape(said)):
        protocols.use_source("a.py", {"a.py": text, "helper.py": "f = 1"}, trial_run=True)


def test_the_template_and_the_exercises_get_no_warning():
    assert warnings_of(GOOD) == ()
    for sheet in worksheets().values():
        assert warnings_of(f"{sheet['before']}        pass\n{sheet['after']}") == ()


@pytest.mark.slow
@pytest.mark.parametrize("slug", sampled(protocols.catalogue()))
def test_the_library_gets_no_warning(slug):
    protocols.use_source(f"library/{slug.replace('-', '_')}.py", {})
    assert protocols.own_warnings() == ()


@pytest.mark.slow
def test_the_services_get_no_warning():
    paths = list((ROOT / "protocols/services").glob("[a-z]*.py"))
    files = {f"services/{one.name}": one.read_text("utf-8") for one in paths}
    text = GOOD + "".join(f"import protocols.services.{one.stem}\n" for one in paths)
    protocols.use_source("library/a.py", files | {"library/a.py": text})
    assert protocols.own_warnings() == ()
