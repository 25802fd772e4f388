"""What Python in the browser answers to the page's requests."""

import json
import signal

import pytest

from protocols.frontends.browser.requests import answer
from protocols.own_file.watchdog_in_browser import CALL_MAX_SECONDS, watch_signals

RUN = "two-generals/?r=3"


def reply_to(name, **args):
    replies = []
    answer({"name": name, "args": args}, replies.append)
    return replies[-1]


@pytest.mark.parametrize(
    ("name", "part"),
    [("svg", "<svg"), ("slide", "<svg"), ("storyboard", "<svg"), ("mermaid", "sequenceDiagram")],
)
def test_a_run_is_exported(name, part):
    assert part in json.dumps(reply_to(name, scenario=RUN)["result"])


def test_a_bad_link_gets_a_refusal():
    refusal = reply_to("svg", scenario=f"{RUN}&do=drop")["refusal"]
    assert "drop" in refusal["sentence"] and refusal["code"]


def test_an_error_in_the_code_is_a_mistake_with_its_line():
    files = {"library/lock.py": "\n1 / 0\n"}
    mistake = reply_to("load", main="library/lock.py", files=files)["mistake"]
    assert (mistake["file"], mistake["line"]) == ("library/lock.py", 2)
    assert "mayRetry" not in mistake


@pytest.fixture
def watchdog():
    """Each SIGINT stands for a second."""
    before = signal.getsignal(signal.SIGINT)
    watch_signals(1)
    yield
    signal.signal(signal.SIGINT, before)


def pass_time():
    for _ in range(CALL_MAX_SECONDS + 1):
        signal.raise_signal(signal.SIGINT)


def test_a_loop_at_the_top_of_a_file_is_stopped_and_may_be_tried_again(watchdog):
    files = {"library/lock.py": "import signal\nwhile True: signal.raise_signal(signal.SIGINT)\n"}
    mistake = reply_to("load", main="library/lock.py", files=files)["mistake"]
    assert "endless loop" in mistake["sentence"]
    assert (mistake["line"], mistake["mayRetry"]) == (2, True)


def test_the_time_in_which_a_file_waits_for_other_code_to_load_it_is_no_loop(watchdog):
    files = {"library/lock.py": f"from {__name__} import pass_time\npass_time()\n1 / 0\n"}
    mistake = reply_to("load", main="library/lock.py", files=files)["mistake"]
    assert "ZeroDivisionError" in mistake["sentence"]


def test_a_refused_action_is_told_in_plain_words():
    refusal = reply_to("svg", scenario="raft/?n=3&do=crash:s5@18")["refusal"]
    assert refusal["sentence"] == "This change is not possible: the run has no such node."
