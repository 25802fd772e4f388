"""The host's count of students follows people, not sockets."""

import pytest

from tests.support.rooms.room_client import Person, new_room, people, projector_secret
from tests.support.serving import Site


async def test_two_tabs_count_once_and_a_phone_without_signal_stops_counting(site: Site):
    room = await new_room(site.url)
    host = Person([site.url], room["code"], secret=room["host"])
    tab, phone = (Person([site.url], room["code"]) for _ in range(2))
    async with people(host, tab):
        second_tab = Person([site.url], room["code"], token=tab.token)
        async with people(second_tab), people(phone):
            await host.until(lambda: len(host.crowd.get("seats", [])) == 2)
            assert host.crowd["here"] == 2
            await phone.shown()
            await phone.acknowledge(phone.wire)  # from now on only a ping can notice its silence
            transport = phone.wire.transport
            transport.pause_reading()
            await host.until(lambda: host.crowd["here"] == 1, 30)
            transport.abort()
            assert not tab.closes


@pytest.mark.soak
async def test_students_who_have_joined_count_at_another_worker_and_after_its_restart(
    two_workers: list[Site],
):
    first, second = two_workers
    room = await new_room(first.url)
    phones = [Person([second.url], room["code"]) for _ in range(3)]
    screen = Person([second.url], room["code"], secret=await projector_secret(first.url, room))
    async with people(screen, *phones):
        stays, removed, heir = (one.welcome["seat"] for one in phones)
    first.kill()
    first.start()
    host = Person([first.url], room["code"], secret=room["host"])
    async with people(host):
        await host.until(lambda: host.crowd.get("away") == sorted([stays, removed, heir]))
        await host.do(unseat=removed)
        await host.do(handover=heir)
        await host.until(lambda: host.crowd["away"] == [stays])
        async with people(Person([second.url], room["code"], token=phones[0].token)):
            await host.until(lambda: (host.crowd["seats"], host.crowd["away"]) == ([stays], []))
