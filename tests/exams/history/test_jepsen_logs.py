"""The other lines of a `jepsen.log` are skipped, but none that may be an operation.

The lines are invented, in the shapes of public logs of Jepsen and Maelstrom.
"""

import pytest

from protocols.exams.history import limits
from protocols.exams.history.answer import answer
from tests.support.history.rewriting import outcomes

PREFIXES = [
    "2031-05-06 07:08:09,010{{GMT}}\t{level}\t[jepsen worker 0] {logger}: ",
    "{level} [2031-05-06 07:08:09,010] jepsen worker 0 - {logger} ",
    "07:08:09.010 [main] {level}  {logger} - ",
    "{level}  {logger} - ",
]
EVENTS = [
    "0\t:invoke\t:write\t1",
    "0\t:ok\t:write\t1",
    "1\t:invoke\t:read\tnil",
    "1\t:ok\t:read\tnil",
]
STALE = ["no", "yes", "yes"]
FRAME = "\tat shelf.client.Session.read(Session.java:41) ~[shelf-2.0.jar:na]"
TRACE = f"""Process 7 crashed
java.net.SocketTimeoutException: Read timed out
{FRAME}
\tat jepsen.shelf.Client.invoke_BANG_(shelf.clj:88)
Caused by: clojure.lang.ExceptionInfo: throw+: {{:type :fail, :f :read, :url "http://n1/#a"}}
STDERR:

SHELF_HOME=/opt/shelf
  Hint: try again later
\t... 9 common frames omitted"""
OPTIONS = """Running test:
{:concurrency 2
 :db
 #object[shelf.db$db$reify__1 "0x1" "shelf.db$db$reify__1@1"]
 :nemesis
 #jepsen.shelf.Splitter{:nodes #{"n1"}}
 :body
 {"wait": 5}}"""
ANALYSIS = """{:linear
 {:valid? false,
  :previous-ok
  {:process 0, :type :ok, :f :write, :value 1},
  :pending
  [{:process 1,
    :type :invoke,
    :f :read}
   #jepsen.history.Op{:index 3, :type :ok, :f :read}]},
 :stats {:count 2, :ok-count 2, :fail-count 0 :info-count 0}}

Analysis invalid!"""


def log(prefix=PREFIXES[0], among=""):
    def record(message, logger="jepsen.util", level="INFO"):
        return prefix.format(level=level, logger=logger) + message

    return "\n".join(
        [
            "$ lein run test --time-limit 1",
            record(OPTIONS, "jepsen.core"),
            record("Setting up n1", "maelstrom.db"),
            *map(record, EVENTS[:2]),
            record(":nemesis\t:info\t:start\tnil"),
            record(TRACE, "jepsen.generator.interpreter", "WARN"),
            among,
            *map(record, EVENTS[2:]),
            record(ANALYSIS, "jepsen.core"),
        ]
    )


def line_of(text, part):
    return text.split("\n").index(part) + 1


@pytest.mark.parametrize("prefix", PREFIXES)
def test_a_whole_log_gets_the_verdicts_of_its_operations(prefix):
    answered = answer(log(prefix))
    assert "mistake" not in answered, answered
    assert outcomes(answered) == STALE
    assert answered["history"]["otherLines"] == ["initial exactly nil"]


@pytest.mark.parametrize(
    "lines",
    [
        (
            "WARN [jepsen worker 0] jepsen.generator.interpreter: Process 0 crashed\n"
            "java.net.SocketTimeoutException: Read timed out"
        ),
        "java.net.SocketTimeoutException: Read timed out",
        "INFO [jepsen node n1] maelstrom.db: Tearing down n1",
        FRAME,
    ],
)
def test_lines_of_a_log_among_bare_operations(lines):
    assert outcomes(answer(f"0 :invoke :write 1\n{lines}")) == ["yes"] * 3


@pytest.mark.parametrize(
    "line",
    [
        *("2 :ok", "2 :okay :read 1", "2 :invoke", ":ok :read 1", "2 okay read 1", ":read 1"),
        *("P2: W(x)2", "W(x)2 [1,2]", "write(x, 2)", "B |--Wx2--|", "x := 2", "- Ann: get(x) -> 2"),
        "{:process 2, :type :ok, :f :read, :value 1}",
        "  {:value 1, :f :read, :type :ok, :process 2}",
        '{"process": 2, "type": "ok", "f": "read", "value": 1}',
        "INFO jepsen.util - {:type :ok, :f :read, :value 1}",
        "INFO jepsen.util - 2 :okay :read 1",
        "INFO jepsen.util - 2",
        "INFO shelf.client - 2 :invoke :write 2",
        "INFO shelf.client - 2 invoke write 2",
        "INFO [pool #1] jepsen.util: 2 :invoke :write 2",
        f"{FRAME} 2 :invoke :write 2",
        "initial x 0",
        "W(x)2 # error in shelf.client",
        "W(x)2 -> error jepsen.client.Refused by n1",
    ],
)
def test_a_line_that_may_be_an_operation_is_not_skipped(line):
    text = log(among=line)
    assert answer(text)["mistake"]["line"] == line_of(text, line)


def test_an_operation_after_an_unclosed_map_is_read():
    text = log(among="{:cut :off\n2 :invoke :write 2")
    assert len(answer(text)["history"]["operations"]) == 3


@pytest.mark.parametrize("line", ["W(x)2", "{:process 2, :type :ok, :f :read, :value 1}"])
def test_an_unclosed_map_hides_no_operation(line):
    text = log(among=f"{{:cut :off\n{line}")
    assert answer(text)["mistake"]["line"] == line_of(text, line)


@pytest.mark.parametrize("comment", ["# see jepsen.log here", "#INFO jepsen.util - 2 :invoke :r 1"])
def test_a_comment_is_no_line_of_a_log(comment):
    for text in (log(among=comment), f"P1: W(x)1 [1,2] {comment}\nP2: R(x)nil [3,4]"):
        assert outcomes(answer(text)) == STALE
    assert "mistake" in answer(f"{comment}\n0 :invoke :write 1\nand then it crashed")


def test_without_a_log_no_line_is_skipped():
    assert answer("0 :invoke :write 1\nand then it crashed")["mistake"]["line"] == 2
    assert answer(f"A: W(x)1\n{FRAME}")["mistake"]["line"] == 2


def test_comments_and_initial_values_stay():
    answered = answer(log(among="# run 4\nx=0 # by the setup"))
    assert answered["initial"] == {"x": "0"}
    kept = ["# run 4", "# by the setup", "initial exactly nil", "initial x=0"]
    assert answered["history"]["otherLines"] == kept


def test_skipped_lines_have_a_limit_of_their_own():
    room = limits.LOG_MAX_BYTES - len(log())
    frames = f"{FRAME}\n" * (room // (len(FRAME) + 1))
    assert outcomes(answer(log(among=frames.ljust(room)))) == STALE
    for filling in (frames.ljust(room + 1), "é" * (room // 2 + 1)):
        assert "at most 120,000 bytes" in answer(log(among=filling))["mistake"]["sentence"]
    comments = "# remark\n" * (limits.TEXT_MAX_CHARACTERS // 9)
    assert "at most 4,000 characters" in answer(log(among=comments))["mistake"]["sentence"]


def test_the_prefixes_leave_room_for_the_most_operations():
    prefix = PREFIXES[0].format(level="INFO", logger="jepsen.print")
    text = "\n".join(prefix + one for one in EVENTS[:2] * limits.OPERATIONS_MAX)
    assert outcomes(answer(text)) == ["yes"] * 3
