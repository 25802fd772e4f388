"""A game on two workers: time runs out once, and a player who reconnects gets the same question."""

from typing import Any

import pytest

from tests.support.rooms.room_client import Person, gathered, new_room, people, text_of
from tests.support.serving import Site

GENERALS = "byzantine-generals/?n=3&m=0"


def asked(person: Person) -> int | None:
    """The tick at which this one is asked something."""
    return person.game["you"]["at"] if person.game and person.game["you"] else None


async def test_time_is_up_once_and_a_seat_comes_back_to_its_card(two_workers: list[Site]):
    urls = [site.url for site in two_workers]
    room = await new_room(urls[0], GENERALS)
    host = Person(urls, room["code"], secret=room["host"])
    players = [Person(urls[k % 2 :] + urls[: k % 2], room["code"]) for k in range(3)]
    async with people(host, *players):
        seats = [one.welcome["seat"] for one in players]
        about: dict[str, Any] = {"seats": seats, "who": ["2"]}
        assert "ack" in await host.do(play=about)
        await gathered(one.until(lambda one=one: one.game is not None) for one in players)
        commander = next(one for one in players if one.game and one.game["you"]["node"] == "0")
        assert asked(commander) == 0
        back = Person(urls[::-1], room["code"], token=commander.token)
        async with people(back):
            await back.until(lambda: asked(back) == 0)
            assert back.game["you"]["asks"] == commander.game["you"]["asks"]
        assert {k: v for k, v in host.game.items() if k != "you"} != commander.game

        await host.do(endgame=True)
        began = (await host.do(play={**about, "timeout": 1}))["ack"]["revision"]
        await host.until(
            lambda: bool(host.game and host.game["over"] and host.revision > began), 15
        )
        changes = map(text_of, host.changes.values())
        assert sum('"late"' in one for one in changes) == 2, "once for each of two moments"
        told = (await host.do(unmask=True))["ack"]["revision"]
        await gathered(one.at(told) for one in players)
        assert all("traitor:2:person" in one.state.scenario for one in players if one.state)
        heard = "".join(text_of(change) for one in players for change in one.changes.values())
        assert heard.count("person") == len(players), "not before the reveal"


@pytest.mark.parametrize("size", [8, pytest.param(300, marks=pytest.mark.long_soak)])
async def test_every_vote_on_the_traitor_counts_at_both_workers(two_workers: list[Site], size: int):
    urls = [site.url for site in two_workers]
    room = await new_room(urls[0], "byzantine-generals/?n=7&m=0")
    host = Person(urls, room["code"], secret=room["host"])
    voters = [Person(urls[k % 2 :] + urls[: k % 2], room["code"]) for k in range(size)]
    choices = [k % 8 for k in range(size)]  # seven generals and "Nobody"
    async with people(host, *voters):
        seats = [one.welcome["seat"] for one in voters]
        await host.do(play={"seats": seats, "who": ["6"], "blind": True})
        for _ in range(2):
            await host.do(nudge="")
        assert "ack" in await host.do(cast={"seat": seats[1], "node": "0"})
        await voters[1].until(
            lambda: bool(
                voters[1].game and voters[1].game["over"] and voters[1].game["you"]["node"] == "0"
            )
        )
        assert "ack" in await voters[1].do(accuse="6")
        vote = {"question": (await host.do(suspects=True))["ack"]["revision"], "round": 1, "at": 1}
        await gathered(
            one.do(vote={**vote, "option": option})
            for one, option in zip(voters, choices, strict=True)
        )
        assert (await host.do(tally=True))["tally"]["answer"] is None, "the host plays blind"
        await host.do(unmask=True)
        assert "refusal" in await voters[1].do(vote={**vote, "option": 6, "at": 2})
        await gathered(one.until(lambda one=one: one.game["unmasked"]) for one in voters)
        for one in voters:
            assert one.game
            assert one.game["votes"] == [choices.count(option) for option in range(8)]
            assert one.game["suspects"][0]["accuses"] == "6"
        assert "Lieutenant 6,yes" in (await host.do(results=True))["results"]["text"]


async def test_the_turn_passes_to_a_connected_player_of_the_node(two_workers: list[Site]):
    urls = [site.url for site in two_workers]
    room = await new_room(urls[0], GENERALS)
    host = Person(urls, room["code"], secret=room["host"])
    leaving, staying = Person(urls, room["code"]), Person(urls[::-1], room["code"])

    def has_turn(person: Person) -> bool:
        return bool(person.game and person.game["you"] and person.game["you"]["mine"])

    async with people(host, staying):
        async with people(leaving):
            seat = leaving.welcome["seat"]
            await host.do(play={"seats": [seat], "who": ["0"]})
            await host.do(cast={"seat": staying.welcome["seat"], "node": "0"})
            await leaving.until(lambda: has_turn(leaving))
        await staying.until(lambda: has_turn(staying), 15)
        await host.until(lambda: seat in host.crowd.get("away", ()))
        back = Person(urls, room["code"], token=leaving.token)
        async with people(back):
            # Until the next count has seen the player, a worker would pass its new turn on too.
            await host.until(lambda: seat in host.crowd.get("seats", ()))
            await back.until(lambda: asked(back) == 0)
            move = {"at": 0, "words": [["nothing", "nothing"]]}
            assert "refusal" in await back.do(act=move), "the other may have begun to choose"
            assert not has_turn(back)
            assert "ack" in await staying.do(act=move)
            await back.until(lambda: has_turn(back) and bool(asked(back)))
            assert "ack" in await back.do(act={"at": asked(back), "words": [["attack"]]})
