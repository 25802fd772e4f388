"""A status is an office if it says so. Only otherwise does its name decide."""

from pathlib import Path

import pytest

import protocols
from protocols.kernel import Lasting, Status
from protocols.library.raft import display
from protocols.story.facts.guesses import is_office
from protocols.teaching.classroom.outlook import Outlook
from tests.support.library.player import Player

PACKAGE = Path(display.__file__).parent
RAFT = "raft/?n=5&t=6&h=3&seed=8&live=1&until=40"
TWIN, CRASH = "&do=twin:s5:s1,s2/s3,s4@14", "&do=crash:s5@14"


@pytest.fixture
def raft_with():
    """Edits the status of Raft's leader, as an author would."""

    def edit(name, office):
        text = (PACKAGE / "display.py").read_text("utf-8")
        held = "Status(LEADER, term, Lasting.HOLDING,"
        assert held in text
        text = text.replace(
            held, f"partial(Status, office={office})({name!r}, term, Lasting.HOLDING,"
        )
        files = {f"library/raft/{one.name}": one.read_text("utf-8") for one in PACKAGE.glob("*.py")}
        files["library/raft/display.py"] = f"{text}\nfrom functools import partial\n"
        protocols.use_source("library/raft.py", files)

    yield edit
    protocols.forget_source()


@pytest.mark.parametrize(
    ("name", "office", "is_one"),
    [("Leader", None, True), ("acting head", True, True), ("leader", False, False)],
)
def test_every_text_follows_the_declared_office(raft_with, name, office, is_one):
    raft_with(name, office)
    assert (f"both act as {name}." in Player(RAFT + TWIN).situation["text"]) == is_one
    crashed = Player(RAFT + CRASH)
    assert (f"S5 (then the {name})" in crashed.account[0]) == is_one
    assert (
        f"S5 was the {name}." in Player(f"{RAFT}&do=cut:s5/s1,s2,s3,s4@14").account[0]
    ) == is_one
    count = len(crashed.run.events)
    assert bool(Outlook(crashed.run, count).offices(range(count))) == is_one


@pytest.mark.parametrize(
    ("status", "is_one"),
    [
        (Status("primary", lasts=Lasting.HOLDING), True),
        (Status("token holder"), True),
        (Status("follower"), False),
        (Status("Reserved", lasts=Lasting.HOLDING), False),
        (Status("owner", office=True), True),
    ],
)
def test_the_name_decides_only_by_default(status, is_one):
    assert is_office(status) == is_one
