"""Every game that is offered is short, whatever its traitors do, and its cards can be played."""

from collections import Counter
from collections.abc import Callable
from random import Random

import pytest

from playground.features.pages.teach import GAMES
from playground.features.rooms.model.game.masked_run import masked_name, masked_run
from playground.features.rooms.model.game.offer import offer_of
from playground.features.rooms.model.game.player_view import view_of_game
from playground.features.rooms.model.game.shapes import RoomCast, RoomPart, RoomPlay
from playground.features.rooms.model.game.state import frontier_of, visible_events
from protocols import Run, catalogue, errors, parse
from protocols.frontends.stage import caption_steps
from protocols.teaching.game.cards import NOTHING, Turn, Words
from tests.playground.features.rooms.model.test_game import HOST, PLAYERS, Table

FREE_PBFT = "pbft/?endless=1&seed=1&live=1&until=40"
EXAMPLES = ["byzantine-generals", "pbft", "signed-generals"]
MOVES_MAX = 12
Tactic = Callable[[Turn, Random], Words]


def silent(turn: Turn, _: Random) -> Words:
    pairs = zip(turn.asks, turn.right, strict=True)
    return tuple((NOTHING,) * ask.cells if ask.to else right for ask, right in pairs)


def at_random(turn: Turn, luck: Random) -> Words:
    return tuple(
        tuple(luck.choice(ask.options).value for _ in range(ask.cells)) for ask in turn.asks
    )


def card(table: Table, node: str) -> RoomPart:
    part = view_of_game(table.game, 5, table.seat_of(node).number, host=False).you
    assert part
    return part


def played(scenario: str, traitors: list[str], tactic: Tactic = silent) -> Table:
    """A game at its end. Each card on the way has a rule, prompts and few options."""
    table, luck = Table(scenario, list(PLAYERS)).begin(who=traitors), Random(1)
    table.picture = list  # type: ignore[method-assign]  # slow, and tested in test_game.py
    while turns := frontier_of(table.game.game).turns:
        node = min(turns)
        part = card(table, node)
        assert part.rule == table.game.game.scenario.protocol.places[node].seat.role.player_rule
        assert all(ask.prompt and len(ask.options) <= 5 for ask in part.asks)
        try:
            table.act(node, tactic(turns[node], luck) if node in traitors else None)
        except errors.NotEnabled:  # the value needs another node's signature
            table.act(node)
    return table


def moves(table: Table) -> dict[str, int]:
    return Counter(node for node, _ in table.game.settled)


def test_the_protocols_that_are_offered(golden):
    offers = {slug: offer_of(parse(f"{slug}/?seed=1")) for slug in catalogue()}
    offered = sorted(slug for slug, offer in offers.items() if not offer.reason)
    assert set(EXAMPLES) <= set(offered)
    golden("games_offered.txt", "".join(f"{slug}\n" for slug in offered))


@pytest.mark.parametrize(
    "scenario", [FREE_PBFT, *(f"{slug}/?seed=1" for slug in EXAMPLES), *(g.scenario for g in GAMES)]
)
def test_a_game_without_lies_has_the_moves_that_its_offer_says(scenario: str):
    assert max(moves(played(scenario, [])).values()) == offer_of(parse(scenario)).moves <= 3


@pytest.mark.soak
@pytest.mark.parametrize("tactic", [silent, at_random])
@pytest.mark.parametrize("traitors", ["0", "2", "01", "123"])
@pytest.mark.parametrize("scenario", [FREE_PBFT, *(f"{slug}/?seed=1" for slug in EXAMPLES)])
def test_no_traitor_makes_a_game_long(scenario: str, traitors: str, tactic: Tactic):
    table = played(scenario, list(traitors), tactic)
    assert 0 < len({at for _, at in table.game.settled}) <= MOVES_MAX


def test_a_game_that_lies_have_drawn_out_ends_after_its_last_move():
    table = played("pbft/?requests=3&seed=1", ["0"])
    ticks = {at for _, at in table.game.settled}
    assert len(ticks) == MOVES_MAX
    table.do(HOST, "unmask", True)
    events = Run(parse(table.state.scenario)).finish().events
    assert max(e.at for e in events if e.kind == "message-sent" and e.sender != "client") in ticks
    assert view_of_game(table.game, 5, 99, host=False).over


@pytest.mark.parametrize("scenario", [FREE_PBFT, "pbft/?seed=1"])
def test_a_silent_primary_is_replaced_and_the_result_ends_with_the_goal(scenario: str):
    table = played(scenario, ["0"])
    table.do(HOST, "unmask", True)
    events = Run(parse(table.state.scenario)).finish().events
    [goal] = [event.at for event in events if event.kind == "property-satisfied"]
    assert (events[-1].at, table.state.playhead.count) == (goal, len(events))
    assert not table.game.moved_on


def test_the_computer_plays_the_client_and_nobody_suspects_it():
    table = played(FREE_PBFT, [])
    assert sorted(table.game.cast) == list("0123")
    assert [one.node for one in view_of_game(table.game, 5, 99, host=False).suspects] == [*"0123"]
    with pytest.raises(errors.NotEnabled, match="no such node"):
        table.do(HOST, "cast", RoomCast(2, "client"))
    with pytest.raises(errors.NotEnabled, match="cannot be a traitor"):
        Table(FREE_PBFT).begin(who=["client"])
    assert all("client" not in Table(FREE_PBFT).do(
        HOST, "play", RoomPlay([2], traitors=3), chance).body["game"] for chance in range(5)
    )  # fmt: skip


def test_the_accuser_has_every_lie_and_no_routine_message():
    def wrong(turn: Turn, _: Random) -> Words:
        return tuple((ask.options[1].value,) * ask.cells for ask in turn.asks)

    heard = [one.said for one in card(played(FREE_PBFT, ["2"], wrong), "1").heard]
    assert "Replica 2: “I accept sequence number 1 for operation b”" in heard
    assert "Replica 2 to Client: “I have executed operation a, and the result is 2”" in heard
    heard = [one.said for one in card(played(FREE_PBFT, ["0"]), "1").heard]
    assert not [said for said in heard if "status" in said or "I am in view" in said]


def test_a_reply_that_is_withheld_at_the_end_seems_to_arrive():
    def no_reply(turn: Turn, luck: Random) -> Words:
        return silent(turn, luck) if turn.asks[0].to == ("client",) else turn.right

    counts = {visible_events(played(FREE_PBFT, [node], no_reply).game.game) for node in "0123"}
    assert counts == {visible_events(played(FREE_PBFT, []).game.game)}


@pytest.mark.parametrize(
    ("scenario", "reason"),
    [
        ("casper-ffg/?seed=1", "has no rule that tells a player how to act"),
        ("byzantine-generals/?n=10&m=3", "more than 1500 events"),
        ("byzantine-generals/?n=6&m=3", "more than 12 questions"),
        ("pbft/?requests=3&net=1-4&seed=1", "more than 12 moves"),
        ("pbft/?do=crash:client@0", "no player has a move"),
    ],
)
def test_the_offer_and_the_refusal_give_the_same_reason(scenario: str, reason: str):
    assert reason in offer_of(parse(scenario)).reason
    with pytest.raises(errors.Refused, match=reason):
        Table(scenario).begin()


def test_the_game_of_a_preset_with_captions_can_be_shown_to_its_end():
    table = played("pbft/?seed=1", [])
    run = masked_run(masked_name(table.game, table.state.scenario))
    assert run
    assert caption_steps(run) == []


@pytest.mark.parametrize(
    ("scenario", "quoted"),
    [
        (FREE_PBFT, "I ask for a change to view 1, and I have prepared no operation"),
        ("byzantine-generals/?n=4&m=1", "The commander told me: retreat"),
        ("signed-generals/?n=4&m=1", ""),
    ],
)
def test_the_vote_shows_a_silent_traitor_as_silent(scenario: str, quoted: str):
    table = played(scenario, ["0"])
    table.do(HOST, "suspects", True)
    suspects = view_of_game(table.game, 5, 99, host=False).suspects
    assert [one.report for one in suspects] == ["", quoted, quoted, quoted]
    heard = [one.said for node in "123" for one in card(table, node).heard]
    assert [said for said in heard if said.startswith(suspects[0].title)] == []


def test_the_vote_does_not_skip_the_silence_of_a_traitor_who_speaks_later():
    table = played(
        FREE_PBFT, ["0"], lambda turn, luck: silent(turn, luck) if turn.at == 1 else turn.right
    )
    table.do(HOST, "suspects", True)
    assert view_of_game(table.game, 5, 99, host=False).suspects[0].report == ""


@pytest.mark.soak
@pytest.mark.parametrize("traitors", ["0", "123"])
def test_the_computer_never_sends_what_a_traitor_has_withheld(traitors: str):
    events = frontier_of(played(FREE_PBFT, list(traitors)).game.game).run.events
    withheld = Counter(
        (one.sender, one.receiver, one.honest) for one in events if one.kind == "message-withheld"
    )
    sent = {(one.sender, one.receiver, one.body) for one in events if one.kind == "message-sent"}
    assert sent.isdisjoint(withheld)
    assert max(withheld.values()) > 1, "a status report has asked for it again"
