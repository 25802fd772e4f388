"""Suzuki-Kasami: n messages or none, the order of looking, and one token whatever comes late."""

import pytest

import protocols
from tests.support.library.entering import asking, entries, everybody, order, red, sends
from tests.support.library.opening import opened
from tests.support.library.player import Player
from tests.support.library.shown import cells_at, head_texts, headline
from tests.support.seeds import seeded

SLUG = "suzuki-kasami"


def run(query):
    return protocols.Run(protocols.parse(f"{SLUG}/?{query}")).finish()


def preset(name, more=""):
    return protocols.Run(protocols.parse(protocols.preset(SLUG, name).text + more)).finish()


def sent(one):
    return sends(one, "Request", "Token")


def test_a_late_request_does_not_lower_the_number_that_a_node_remembers():
    one = run(f"n=3&first=0&do=delay:1~2.Request:30{asking((1, 0), (0, 8), (1, 16))}")
    assert one.report()["nodes"]["2"]["state"]["requested"] == [1, 2, 0]


# --- The exact costs -----------------------------------------------------------------------


@pytest.mark.parametrize("n", range(2, 9))
def test_an_entry_costs_nothing_with_the_token_and_n_without_it(n):
    for holder in range(n):
        for who in range(n):
            found = sent(run(f"n={n}&first={holder}{asking((who, 0))}"))
            assert found == ((0, 0) if who == holder else (n - 1, 1))


@pytest.mark.parametrize("n", range(2, 9))
def test_all_at_once_cost_n_each_but_for_the_holder(n):
    one = run(f"n={n}{everybody(n)}")
    assert sent(one) == ((n - 1) ** 2, n - 1)
    assert order(one) == "".join(map(str, range(n)))


def test_from_the_next_on_or_from_the_lowest_on():
    assert order(run(f"n=5&first=2&scan=ascending{everybody(5)}")) == "20134"
    assert order(run(f"n=5&first=2&scan=cyclic{everybody(5)}")) == "23401"


# --- The presets ---------------------------------------------------------------------------

PRESETS = {
    # name: who enters when, Requests and Tokens, what is red
    "scan-order": ([(0, "0"), (4, "1"), (8, "2")], (4, 2), set()),
    "anywhere": ([(2, "0")], (4, 1), set()),
    "for-nothing": ([(0, "0"), (5, "0"), (10, "0")], (0, 0), set()),
    "all": ([(0, "0"), (4, "1"), (8, "2"), (12, "3")], (9, 3), set()),
    "old-request": ([(2, "1"), (10, "2")], (4, 2), set()),
    "lost-token": ([], (4, 1), {"everyone_enters"}),
    "keeps-a-copy": ([(2, "1"), (2, "0")], (2, 2), {"one_token", "mutual_exclusion"}),
    "looks-not-back": ([(0, "0")], (2, 0), {"everyone_enters"}),
    "same-number": ([(2, "1"), (12, "2")], (6, 2), {"everyone_enters"}),
}


def test_every_preset_is_named_here():
    assert [one.name for one in protocols.get(SLUG).presets] == list(PRESETS)


@pytest.mark.parametrize("name", PRESETS)
def test_a_preset_comes_to_what_its_text_says(name):
    one = preset(name)
    assert (entries(one), sent(one), red(one)) == PRESETS[name]


def test_who_asks_again_is_served_last():
    assert order(preset("scan-order", "&do=request:0:want@4")) == "0120"


def test_a_request_that_was_served_moves_no_token():
    one = preset("old-request")
    late = [e.at for e in one.events if e.message == "1~2.Request"]
    assert len(late) == 2


# --- What it bears -------------------------------------------------------------------------


@pytest.mark.parametrize("seed", range(4))
def test_any_delay_and_any_order_and_still_one_token(seed):
    rng = seeded(seed)
    for _ in range(30):
        n = rng.randint(2, 5)
        when = [(rng.randrange(n), rng.randrange(40)) for _ in range(6)]
        scan = rng.choice(("ascending", "cyclic"))
        one = run(f"n={n}&scan={scan}&net=1-12&seed={rng.randrange(999)}{asking(*when)}")
        assert not red(one) and one.report()["budget"]["inside"], one.scenario.text


def test_requests_may_come_twice_but_a_token_may_not():
    requests = "".join(f"&do=copy:1~{i}.Request:3" for i in (0, 2))
    assert not red(run(f"n=3&net=1-9{asking((1, 0), (1, 30), (2, 30))}{requests}"))
    doubled = run(f"n=3&do=delay:0~1.Token*2:9&do=copy:0~1.Token{asking((1, 0), (2, 5))}")
    assert "one_token" in red(doubled) and not doubled.report()["budget"]["inside"]


def test_who_comes_back_has_no_token():
    one = run(f"do=crash:0@1&do=recover:0@2{asking((1, 5))}")
    assert entries(one) == [] and red(one) == {"everyone_enters"}


def test_two_tokens_are_wrong_but_nobody_sends_one_to_itself():
    one = protocols.explore(
        protocols.parse(f"{SLUG}/?{everybody(3)[1:]}"),
        {protocols.Fault.DUPLICATE: 1},
        properties=("mutual_exclusion",),
    )
    assert one.verdict == "found" and one.found.faults == 1


def test_the_statuses_of_a_node_and_the_result():
    whole, cut_off = opened(SLUG, "scan-order"), opened(SLUG, "scan-order", until=2)
    assert head_texts(whole, "2") == [
        "idle",
        "waiting",
        "in the critical section",
        "token holder, idle",
    ]
    assert headline(whole) == "Node 2 has the token, and no node is left waiting for it."
    assert headline(cut_off) == (
        "Starvation freedom is not reached. "
        "Node 0 is in the critical section. Nodes 1 and 2 are still waiting to enter."
    )


def test_the_view_shows_the_token_and_the_nodes_that_will_get_it():
    run = protocols.Run(protocols.preset(SLUG, "all")).finish()
    assert cells_at(run, 3)["Token"] == ["1st", "2nd", "3rd"]
    assert cells_at(run, 4)["Token"] == ["has final", "1st", "2nd"]


def test_the_first_holder_has_no_token_while_it_is_down():
    assert not run("do=request:1:want@0&do=crash:0@4").report()["result"]["broken"]


@pytest.mark.parametrize(
    ("faults", "word", "cause"),
    [
        ("crash:0@1", "Stuck", "cannot create a new one. Cause: Node 0 is down"),
        (
            "request:1:want@0 drop:1~0.Request",
            "Stuck",
            "the Request message from Node 1 to Node 0 was dropped",
        ),
        ("request:1:want@0 drop:1~2.Request crash:2@5", "", "no node is left waiting"),
    ],
)
def test_the_situation_names_the_cause(faults, word, cause):
    player = Player("suzuki-kasami/?live=1&until=30").add(*faults.split())
    assert player.word == word
    assert cause in f"{player.situation['text']} {player.causes}"


def test_the_view_gives_a_lost_token_no_receiver():
    lost = protocols.Run(protocols.preset("suzuki-kasami", "lost-token")).finish()
    assert cells_at(lost)["Token"] == []


def test_a_request_that_another_node_has_heard_waits_only_until_that_node_asks():
    player = Player("suzuki-kasami/?live=1&until=25&do=request:2:want@0&do=request:0:want@12")
    player.add("drop:0~2.Request")
    assert player.situation["text"].startswith("Node 0 waits until another node asks")
    assert player.way_out().wait(15).situation["text"].startswith("Node 0 has the token")


def test_a_served_request_stays_served_when_the_token_is_lost():
    player = Player("suzuki-kasami").wait(8).do("crash:2").do("request:0:want").wait(3)
    cells = cells_at(player.run)
    assert cells["Served"] == ["0 missing", "1 missing", "1 missing"]
    assert ["open" in one for one in cells["1"]] == [True, False, False]


def test_the_situation_warns_of_a_request_number_that_a_restart_has_lost():
    player = Player("suzuki-kasami").wait(15).do("crash:1").do("recover:1")
    assert "Node 1 lost its request number in a crash" in player.situation["text"]
