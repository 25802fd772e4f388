"""A game in a room: its state, and that nobody is told the secrets of others."""

import json
from collections.abc import Iterator
from typing import Any

import msgspec
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from playground.features.rooms.live.run_cache import RunCache
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.commands import Decision, Request, decide
from playground.features.rooms.model.frames import PlayheadSet, RoomCommand, read_command, write
from playground.features.rooms.model.game import moves as game_moves
from playground.features.rooms.model.game.masked_run import masked_name, masked_run
from playground.features.rooms.model.game.player_view import view_of_game
from playground.features.rooms.model.game.shapes import RoomAct, RoomCast, RoomPlay
from playground.features.rooms.model.game.state import (
    GameState,
    fold_game,
    frontier_of,
    public_change,
)
from playground.features.rooms.model.poll_shapes import RoomPhase
from playground.features.rooms.model.state import RoomChange, RoomHold, RoomState, Seated, fold
from playground.features.rooms.session.run_subscription import RunSubscription
from playground.runs.simulator.shared_runs import BROKEN
from protocols import Run, errors, header, parse

GENERALS = "byzantine-generals/?n=4&m=1&order=attack&seed=1"
HOST = Seated(1, "host", 0)
PLAYERS = {seat: Seated(seat, "viewer", 0) for seat in range(2, 9)}
FOUR = [2, 3, 4, 5]


class Table:
    """A room without a server: what is told to whom after each change."""

    def __init__(self, scenario: str = GENERALS, seats: list[int] = FOUR) -> None:
        self.state, self.play, self.seats = RoomState(scenario), None, seats
        self.log: list[RoomChange] = []
        self.told: list[str] = []

    def do(self, seat: Seated, name: str, value: Any, chance: int = 7) -> Decision:
        asked = Request(seat, name, RoomCommand(id="c", **{name: value}), None, chance)
        decided = decide(self.state, asked, self.play)
        return self.write(decided, seat.number)

    def write(self, decided: Decision, actor: int = 0) -> Decision:
        body = json.loads(json.dumps(decided.body))
        change = RoomChange(self.state.revision + 1, decided.kind, actor, 1_000, body)
        told, before = public_change(change), self.state
        self.state, self.play = fold(before, change), fold_game(self.play, change)
        assert fold(before, told) == self.state, "a client knows as much as is public"
        self.log.append(change)
        self.told += [msgspec.json.encode(told).decode(), self.frame(99), *self.picture()]
        return decided

    def picture(self) -> list[str]:
        """What the projector is sent of the run: as much as the state says, line by line."""
        if not self.play or self.play.unmasked:
            return []
        run = masked_run(masked_name(self.play, self.state.scenario))
        assert run
        assert len(run.events) == self.state.curtain
        assert header(run.scenario)["text"] == self.state.scenario
        return [*(line.decode() for line in run.lines), *run.texts, run.digest()]

    def begin(self, **about: Any) -> Table:
        self.do(HOST, "play", RoomPlay(**{"seats": self.seats, **about}))
        return self

    @property
    def game(self) -> GameState:
        assert self.play
        return self.play

    def frame(self, seat: int, *, host: bool = False) -> str:
        return write(game=view_of_game(self.game, 5, seat, host=host) if self.play else None)

    def seat_of(self, node: str) -> Seated:
        turn = self.game.turn_of(node)
        assert turn
        return PLAYERS[turn]

    def act(self, node: str, words: Any = None) -> Decision:
        turn = frontier_of(self.game.game).turns[node]
        return self.do(self.seat_of(node), "act", RoomAct(turn.at, words or turn.right))

    def finish(self) -> Table:
        while turns := frontier_of(self.game.game).turns:
            self.act(min(turns))
        return self


@pytest.mark.parametrize(
    ("scenario", "seats"),
    [
        (GENERALS, FOUR),
        ("signed-generals/?n=4&m=1", [2, 3]),
    ],
)
def test_a_game_without_traitors_ends_as_the_run(scenario: str, seats: list[int]):
    table = Table(scenario, seats).begin().finish()
    plain = parse(scenario)
    table.do(HOST, "unmask", True)
    assert table.state.scenario == plain.text
    assert table.state.curtain is None
    assert table.state.playhead.count == len(Run(plain).finish().events)
    table.do(HOST, "endgame", True)
    assert (table.state.game, table.play) == (0, None)


def frames(table: Table) -> Iterator[str]:
    """All that everybody else was told, and what they may see of the run."""
    yield from table.told
    yield str(table.state)


def test_nobody_is_told_who_would_lie():
    one, two = (Table().begin(who=[node]).finish() for node in "23")
    assert list(frames(one)) == list(frames(two))
    everything = "".join(frames(one))
    for word in ("person", "attack\\", "retreat", "value=", 'slip":true', "why"):
        assert word not in everything.replace("order=attack", "")
    assert 'traitor":true' not in everything


def test_a_fault_of_ours_names_only_what_everybody_knows():
    table = Table().begin(who=["2"])
    name = masked_name(table.game, table.state.scenario)
    assert "person" in name
    run_cache = RunCache()
    run_cache.get(name).broken = "KeyError in 2: person"
    frame = RunSubscription(run_cache, None, lambda: None).next(name, 0, 0) or ""
    error = json.loads(frame)["error"]
    assert (error["scenario"], error["sentence"]) == (table.state.scenario, BROKEN)


def test_only_the_traitor_is_told_and_the_host_who_looks():
    table = Table().begin(who=["2"])
    told = {seat: json.loads(table.frame(seat))["game"]["you"]["traitor"] for seat in table.seats}
    assert [seat for seat, it in told.items() if it] == [table.seat_of("2").number]
    hosts = json.loads(table.frame(1, host=True))["game"]
    assert [one["node"] for one in hosts["players"] if one["traitor"]] == ["2"]
    blind = Table().begin(who=["2"], blind=True)
    assert "true" not in json.dumps(json.loads(blind.frame(1, host=True))["game"]["players"][2:])


def test_a_slip_is_told_to_whoever_slipped_and_to_nobody_else():
    table = Table().begin()
    before = table.frame(99)
    body = table.act("0", [["value=retreat"] * 3]).body
    assert body["slip"]
    assert table.frame(99) == before
    assert public_change(table.log[-1]).actor == 0
    mine = json.loads(table.frame(table.seat_of("0").number))["game"]["you"]
    assert mine["tries"] == 1
    assert "order is attack" in mine["told"][0]
    table.act("0", [["value=retreat"] * 3])
    assert table.game.settled == [("0", 0)], "after the second the rule acts"
    assert table.game.slips == {"0": 2}


def test_a_lie_is_an_intervention_of_the_scenario_that_is_revealed():
    table = Table().begin(who=["2"])
    table.act("0")
    table.act("2", [["value=retreat", "nothing"]])
    table.finish()
    assert "traitor" not in table.state.scenario
    table.do(HOST, "unmask", True)
    assert table.state.scenario.endswith(
        "do=say:2~1.Order:value=retreat&do=say:2~3.Order:nothing&do=traitor:2:person"
    )
    assert json.loads(table.frame(99))["game"]["players"][2]["traitor"]


def test_everybody_sees_as_much_as_was_played_and_no_lie_in_it():
    table = Table().begin(who=["2"])
    assert table.state.curtain == 0
    table.act("0")
    assert table.state.curtain == 14
    assert table.state.playhead.count == 14
    table.act("1")
    assert table.state.curtain == 14, "before everybody of the round has acted"


def test_who_is_late_acts_by_the_rule_once():
    table = Table().begin(timeout=20)
    play = table.game
    assert not play.due(play.since + 19_999)
    assert play.due(play.since + 20_000)
    body = game_moves.act_by_rule(play, 0)
    assert body
    table.write(Decision("late", body))
    assert game_moves.act_by_rule(table.play, 0) is None, (
        "whoever comes second has nothing to write"
    )
    assert set(frontier_of(table.game.game).turns) == {"1", "2", "3"}
    table.do(HOST, "nudge", "2")
    assert set(frontier_of(table.game.game).turns) == {"1", "3"}
    with pytest.raises(errors.NotEnabled):
        table.do(HOST, "nudge", "2")
    with pytest.raises(errors.NotEnabled, match="over"):
        table.do(table.seat_of("2"), "act", RoomAct(6, [["nothing", "nothing"]]))


def test_more_players_than_nodes_take_turns_and_fewer_leave_the_rest_to_the_rule():
    table = Table(GENERALS, [2, 3, 4, 5, 6]).begin()
    first = table.seat_of("0")
    other = next(s for s in table.game.cast["0"] if s != first.number)
    with pytest.raises(errors.NotEnabled, match="turn"):
        table.do(PLAYERS[other], "act", RoomAct(0, [["value=attack"] * 3]))
    table.act("0")
    assert table.seat_of("0").number == other
    few = Table(GENERALS, [2]).begin()
    assert list(few.game.cast) == ["0"]
    few.finish()


def test_who_is_taken_out_plays_no_more_and_another_takes_over():
    table = Table().begin()
    gone = table.seat_of("2").number
    unseat = Request(HOST, "unseat", RoomCommand(id="c", unseat=gone), PLAYERS[gone])
    table.write(decide(table.state, unseat, table.play), 1)
    assert table.game.cast["2"] == []
    table.do(HOST, "cast", RoomCast(8, "2"))
    assert table.seat_of("2").number == 8
    with pytest.raises(errors.NotEnabled):
        table.do(HOST, "cast", RoomCast(8, "7"))


def test_a_full_hall_plays_with_as_many_as_a_game_takes():
    seats = list(range(3, room_limits.students_max + 3))
    _, command = read_command(json.dumps({"id": "c", "play": {"seats": seats}}))
    cast = Table(seats=command.play.seats).begin().game.cast
    assert sum(map(len, cast.values())) == room_limits.players_max


def test_students_who_are_away_get_the_last_nodes_and_the_last_turns():
    assert Table(seats=[4]).begin(away=[2, 3, 4]).game.cast == {"0": [4], "1": [3], "2": [2]}
    assert Table(seats=[]).begin(away=[2]).game.cast == {"0": [2]}
    full = Table().begin(away=list(range(6, room_limits.students_max))).game
    assert sorted(seats[0] for seats in full.cast.values()) == FOUR
    assert sum(map(len, full.cast.values())) == room_limits.players_max


def test_a_latecomer_takes_over_a_node_of_the_computer_whose_earlier_moves_stand():
    table = Table(seats=[2, 3]).begin(who=["2", "3"])
    table.act("0")
    table.do(HOST, "cast", RoomCast(4, "3"))
    assert view(table, "3")["you"]["traitor"]
    table.act("3")
    table.act("1")
    before = table.state.curtain, table.game.at
    table.do(HOST, "cast", RoomCast(5, "2"))
    assert (table.state.curtain, view(table, "2")["you"]["at"]) == before
    assert [one["node"] for one in view(table)["players"]] == list("0123")
    table.finish().do(HOST, "unmask", True)
    assert [one["lied"] for one in view(table)["suspects"]] == [False, False, True, False]


def test_with_one_player_any_node_may_be_the_traitor():
    tables = [Table(seats=[2]) for _ in range(20)]
    for chance, table in enumerate(tables):
        table.do(HOST, "play", RoomPlay([2], traitors=1), chance)
    assert {table.game.game.traitors for table in tables} == {(node,) for node in "0123"}


@pytest.mark.parametrize("scenario", [GENERALS, "signed-generals/?n=4&m=1", "pbft/"])
def test_the_computer_lies_as_a_traitor_and_only_the_host_can_tell(scenario: str):
    tables = [Table(scenario, [2]).begin(who=[node]) for node in "12"]
    for table in tables:
        while table.game.at is not None:
            table.do(HOST, "nudge", "")
    one, two = tables
    if scenario == GENERALS:  # elsewhere a lie changes who sends messages later
        assert list(frames(one)) == list(frames(two))
    assert view(one)["computer_traitors"] == []
    hosts = json.loads(one.frame(1, host=True))["game"]
    assert hosts["computer_traitors"] == [one.game.game.titles["1"]]
    one.do(HOST, "unmask", True)
    assert [suspect["node"] for suspect in view(one)["suspects"] if suspect["lied"]] == ["1"]


def test_while_a_game_is_on_nobody_leads_the_class_away():
    table = Table().begin()
    for name, value in (("playhead", PlayheadSet(3)), ("play", RoomPlay(FOUR))):
        with pytest.raises(errors.NotEnabled, match="game is on"):
            table.do(HOST, name, value)
    with pytest.raises(errors.NotEnabled, match="Nobody plays"):
        Table().do(HOST, "unmask", True)
    with pytest.raises(errors.NotEnabled, match="Nobody is here"):
        Table(seats=[]).begin()
    with pytest.raises(errors.NotEnabled, match="cannot choose what a traitor sends"):
        Table("bully/?n=5").begin()


def test_what_is_too_long_is_not_played_by_hand():
    with pytest.raises(errors.LimitReached, match=str(room_limits.game_events_max)):
        Table("byzantine-generals/?n=10&m=3").begin()


@settings(max_examples=20)
@given(st.integers(0, 2**64), st.lists(st.sampled_from([*FOUR, 6, 7, 8]), unique=True, min_size=1))
def test_the_cast_is_by_chance_and_every_seat_plays_once(chance: int, seats: list[int]):
    table = Table(seats=seats)
    table.do(HOST, "play", RoomPlay(seats, traitors=1), chance)
    assert sorted(seat for some in table.game.cast.values() for seat in some) == sorted(seats)
    assert len(table.game.game.traitors) == 1
    again = Table(seats=seats)
    again.do(HOST, "play", RoomPlay(seats, traitors=1), chance)
    assert again.play == table.play


def view(table: Table, node: str = "") -> Any:
    """The game as the player of this node sees it, or somebody who only watches."""
    return json.loads(table.frame(table.seat_of(node).number if node else 99))["game"]


def test_a_player_who_errs_and_then_answers_correctly_is_not_told_that_the_rule_acted():
    table = Table().begin()
    table.act("0")
    for node in "122":
        table.act(node, [["nothing", "nothing"]])
    table.act("1")
    assert view(table, "1")["you"]["told"] == []
    assert view(table, "2")["you"]["told"], "after two errors the rule did act"


@pytest.mark.parametrize("commands", [[], ["suspects"], ["unmask"], ["unmask", "play"]])
def test_the_host_gets_back_the_run_from_before_the_game(commands: list[str]):
    own = parse(f"{GENERALS}&do=traitor:3:person&do=say:3~1.Order:value=retreat").text
    table = Table(own)
    table.do(HOST, "playhead", PlayheadSet(5))
    table.begin(who=["0"]).act("0", [["nothing"] * 3])
    table.finish()
    for name in [*commands, "endgame"]:
        table.do(HOST, name, RoomPlay(FOUR) if name == "play" else True)
    assert (table.state.scenario, table.state.playhead.count) == (own, 5)
    assert (table.state.question, table.state.curtain) == (None, None)


def test_a_game_in_another_protocol_can_be_repeated_and_returns_to_the_run_of_the_host():
    own = parse("raft/?n=3&do=crash:s1@4").text
    table = Table(own).begin(scenario=GENERALS, traitors=1)
    table.do(HOST, "unmask", True)
    table.begin(traitors=1)
    assert table.state.scenario == parse(GENERALS).text
    table.do(HOST, "endgame", True)
    assert table.state.scenario == own
    with pytest.raises(errors.Refused):
        table.begin(scenario="nothing/?")


@pytest.mark.parametrize(
    ("word", "lied"), [("value=attack", False), ("value=retreat", True), ("nothing", True)]
)
def test_only_the_reveal_tells_whether_a_traitor_has_lied(word: str, lied: bool):
    table = Table().begin(who=["0", "1"])
    table.act("0", [[word] * 3])
    table.finish().do(HOST, "suspects", True)
    assert not any(one["lied"] for one in view(table)["suspects"])
    table.do(HOST, "unmask", True)
    assert [one["lied"] for one in view(table)["suspects"]] == [lied, False, False, False]


@pytest.mark.parametrize("held", [None, RoomHold(count=3, since=2, changes=["crash:1@0"])])
def test_a_future_that_was_hidden_before_the_game_is_hidden_after_it(held: RoomHold | None):
    table = Table()
    table.state = RoomState(GENERALS, curtain=3, held=held)
    assert table.begin().state.held is None
    table.do(HOST, "endgame", True)
    assert (table.state.curtain, table.state.held) == (3, held)


def test_the_result_stays_until_the_host_shows_something_else():
    table = Table().begin().finish()
    table.do(HOST, "unmask", True)
    table.do(HOST, "playhead", PlayheadSet(table.state.playhead.count))
    assert not view(table)["moved_on"]
    table.do(HOST, "playhead", PlayheadSet(0))
    assert view(table)["moved_on"]


def test_workers_and_pages_of_the_previous_release_find_what_they_read_of_a_game():
    table = Table().begin()
    assert table.log[0].body.items() >= {"short": True, "scored": True}.items()
    assert view(table).items() >= {"lies": True, "scored": True}.items()


@pytest.mark.parametrize(
    ("protocol", "said", "prompt"),
    [
        (GENERALS, "value=retreat", "The commander told you: retreat. What do you tell"),
        (f"{GENERALS}&do=delay:0~1.Order:2", "value=attack", "The commander told you: attack."),
        (GENERALS, "nothing", "You have no message from the commander, which counts as retreat."),
        ("signed-generals/?n=4&m=1", "value=attack", "You hold an order to attack, signed by"),
    ],
)
def test_a_player_is_asked_in_the_words_of_the_protocol(protocol: str, said: str, prompt: str):
    table = Table(protocol).begin(who=["0"])
    table.act("0", [[said] * 3])
    you = view(table, "1")["you"]
    assert you["asks"][0]["prompt"].startswith(prompt)
    assert "pass on" in you["rule"].lower()


def test_accusations_are_secret_until_the_vote_opens():
    one, two = (Table().begin(who=["2"]).finish() for _ in range(2))
    one.do(one.seat_of("1"), "accuse", "2")
    two.do(two.seat_of("3"), "accuse", "0")
    assert list(frames(one)) == list(frames(two))
    assert view(one, "1")["you"]["accuses"] == "2"
    one.do(HOST, "suspects", True)
    assert [suspect["accuses"] for suspect in view(one)["suspects"]] == ["", "2", "", ""]


def test_a_node_that_receives_nothing_is_no_witness_unless_its_messages_were_withheld():
    table = Table().begin(who=["0", "2", "3"])
    table.act("0", [["nothing"] * 3])
    for node in "23":
        table.act(node, [["nothing"] * 2])
    suspects = view(table.finish())["suspects"]
    assert [one["node"] for one in suspects if one["witness"]] == ["1", "2", "3"]


def test_the_vote_looks_the_same_whether_the_commander_or_a_lieutenant_has_lied():
    commander, lieutenant = (Table().begin(who=[node]) for node in "03")
    commander.act("0", [["value=attack", "value=attack", "value=retreat"]])
    for node in "012":
        lieutenant.act(node)
    lieutenant.act("3", [["value=retreat"] * 2])
    asked = [table.finish().do(HOST, "suspects", True) for table in (commander, lieutenant)]
    assert asked[0] == asked[1]
    assert list(frames(commander)) == list(frames(lieutenant))
    assert view(commander)["suspects"][3]["report"] == "The commander told me: retreat"


@pytest.mark.parametrize(("traitors", "answer"), [([], 4), (["3"], 3), (["0", "3"], None)])
def test_the_reveal_names_all_traitors_even_unplayed_ones(traitors: list[str], answer: int | None):
    table = Table(seats=[2, 3]).begin(who=traitors).finish()
    table.do(HOST, "suspects", True)
    assert table.do(HOST, "unmask", True).body["answer"] == answer
    assert [one["node"] for one in view(table)["suspects"] if one["traitor"]] == traitors


def test_accusations_and_votes_out_of_place_are_refused():
    table = Table().begin()
    player = table.seat_of("1")

    def refused(why: str, *command: Any) -> None:
        with pytest.raises(errors.Refused, match=why):
            table.do(*command)

    refused("not finished", player, "accuse", "2")
    refused("not finished", HOST, "suspects", True)
    table.finish()
    refused("cannot accuse", player, "accuse", "1")
    refused("cannot accuse", player, "accuse", "9")
    refused("Only players", PLAYERS[8], "accuse", "2")
    refused("may not", player, "suspects", True)
    table.do(player, "accuse", "2")
    refused("already accused Lieutenant 2", player, "accuse", "3")
    table.do(HOST, "suspects", True)
    refused("already begun", table.seat_of("2"), "accuse", "1")
    refused("already begun", HOST, "suspects", True)
    refused("game is on", HOST, "phase", RoomPhase(table.game.question, "reveal"))
