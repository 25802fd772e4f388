"""Taking access away voids each link that the person knew, and each seat taken with it."""

import asyncio
from typing import Any

import pytest

from tests.playground.features.rooms.test_creator import handed_over, join, refusal, role
from tests.playground.features.rooms.test_expiry import post
from tests.support.rooms.room_client import Person, ask, new_room, people
from tests.support.serving import Site

VOID = "This link is no longer valid."


async def answer(url: str, room: dict[str, Any], **keys: Any) -> dict[str, Any]:
    """The welcome, or the refusal."""
    (heard,), _ = await ask(url, join(room["code"], **keys))
    return heard.get("welcome") or heard["refusal"]


async def are_out(url: str, room: dict[str, Any], *welcomes: dict[str, Any]) -> bool:
    answers = [await answer(url, room, token=one["token"]) for one in welcomes]
    return all("removed you" in one.get("sentence", "") for one in answers)


def opens_results(site: Site, room: dict[str, Any], secret: str) -> bool:
    """The results keep the hashes that the class has when it expires."""
    return bool(post(site, "list", [{"code": room["code"], "secret": secret}])["open"])


@pytest.mark.parametrize("by_seat", [True, False])
async def test_a_removed_co_teacher_has_no_way_back(site: Site, by_seat: bool):
    url, room = site.url, await new_room(site.url)
    host, colleague = (Person([url], room["code"], secret=room[one]) for one in ("host", "cohost"))
    student = Person([url], room["code"])
    async with people(host, colleague, student):
        projector = colleague.welcome["projector"]
        others = [await answer(url, room, secret=one) for one in (room["cohost"], projector)]
        assert (await colleague.do(unseat=others[0]["seat"]))["refusal"]["code"] == "NotAllowed"
        command = {"unseat": others[0]["seat"]} if by_seat else {"revoke": True}
        revision = (await host.do(**command))["ack"]["revision"]
        for secret in (room["cohost"], projector):
            assert (await answer(url, room, secret=secret)).get("sentence") == VOID
        assert not opens_results(site, room, room["cohost"])
        assert await are_out(url, room, colleague.welcome, *others)
        await colleague.until(lambda: colleague.closes == [4403])
        await student.at(revision)
        assert student.welcome["seat"] not in student.state.removed

        # A co-teacher who stays opens the new link in the same tab. Each device gives the same one.
        new, again = [(await host.do(relink="cohost"))["link"]["secret"] for _ in range(2)]
        assert new == again
        back = await answer(url, room, secret=new, token=colleague.token)
        assert back["role"] == "cohost"
        assert opens_results(site, room, new)
        assert (await answer(url, room, secret=back["projector"]))["role"] == "screen"


async def test_a_second_device_gives_out_the_same_link_for_co_teachers(site: Site):
    room = await new_room(site.url)
    link = join(room["code"], secret=room["host"])
    heard, _ = await ask(site.url, link, {"id": "l", "relink": "cohost"})
    assert heard[1]["link"]["secret"] == room["cohost"]


async def test_a_removed_student_who_was_the_teacher_loses_the_projector(site: Site):
    room, creator, student = await handed_over(site.url)
    led = await answer(site.url, room, token=student["join"]["token"])
    assert await refusal(site.url, creator, takeback=True) is None
    assert await refusal(site.url, creator, id="u", unseat=led["seat"]) is None
    assert (await answer(site.url, room, secret=led["projector"])).get("sentence") == VOID
    assert await role(site.url, join(room["code"], secret=room["cohost"])) == ("cohost", False)


async def test_a_replaced_link_takes_its_seats_and_the_other_links_along(two_workers: list[Site]):
    here, there = (site.url for site in two_workers)
    room = await new_room(here)
    host, finder = (Person([url], room["code"], secret=room["host"]) for url in (here, there))
    async with people(host, finder):
        colleague = await answer(there, room, secret=room["cohost"])
        lost = (await host.say("r", {"relink": "host"}))["link"]["secret"]
        await finder.until(lambda: finder.closes == [4403])
        for secret in (room["host"], room["cohost"], finder.welcome["projector"]):
            assert (await answer(there, room, secret=secret)).get("sentence") == VOID
        assert await are_out(there, room, finder.welcome, colleague)

        # A page that has missed the answer comes back with the old secret, and asks again.
        assert (await answer(there, room, secret=room["host"], token=host.token))["creator"]
        new = (await host.say("r", {"relink": "host"}))["link"]["secret"]
        opened = [opens_results(two_workers[1], room, one) for one in (room["host"], lost, new)]
        assert opened == [False, False, True]
        assert await role(there, join(room["code"], secret=new)) == ("host", True)


async def test_no_seat_outlives_a_removal_during_which_it_was_taken(two_workers: list[Site]):
    here, there = (site.url for site in two_workers)
    room = await new_room(here)
    host, student = Person([here], room["code"], secret=room["host"]), Person([there], room["code"])
    async with people(host, student):
        joins = [answer(there, room, secret=room["cohost"]) for _ in range(12)]

        async def revoke() -> int:
            await asyncio.sleep(0.02)
            return (await host.do(revoke=True))["ack"]["revision"]

        revision, *answers = await asyncio.gather(revoke(), *joins)
        await student.at(revision)
        assert await are_out(there, room, *(one for one in answers if "token" in one))


async def test_the_secret_with_the_most_rights_counts(site: Site):
    room = await new_room(site.url)
    first = await answer(site.url, room, secret=room["cohost"])
    for link in (room["cohost"], first["projector"], "mistyped"):
        welcome = await answer(site.url, room, secret=link, spare=["void", room["host"]])
        assert (welcome.get("creator"), welcome.get("secret")) == (True, room["host"])
