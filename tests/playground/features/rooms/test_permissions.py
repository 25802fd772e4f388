"""On a real server, every command is refused to those who have no right to it, and
changes nothing.
"""

import json
from types import SimpleNamespace
from typing import Any

import msgspec
import pytest

from playground.features.rooms.model.frames import ROOM_COMMANDS, read_command
from playground.features.rooms.model.refusals import NotAllowed
from playground.features.rooms.model.state import RoomState, Seated
from playground.features.rooms.session.member import Member
from tests.playground.features.rooms.model.test_commands import ASKED, MAY
from tests.support.rooms.room_client import ask, new_room
from tests.support.serving import Site

REST: dict[str, Any] = {
    "seen": 0,
    "explore": "bully/?",
    "relink": "host",
    "resend": "whole",
    "questions": 3,
    "solve": {"since": 1},
    "vote": {"question": 1, "round": 1, "option": 0, "at": 0},
}
NAMES = sorted(set(ROOM_COMMANDS) - {"create", "join"})


def frame(name: str) -> dict[str, Any]:
    value = ASKED.get(name, REST.get(name, True))
    return {"id": f"c-{name}", name: msgspec.to_builtins(value)}


def forbidden(role: str) -> list[str]:
    return [name for name in NAMES if role not in MAY[name].split()]


async def powerless(url: str, join: dict[str, Any], role: str) -> dict[str, Any]:
    """Joins so, is taken for that, and is refused all that this may not do; the welcome."""
    # On two sockets: there are more commands than a viewer may send at once.
    for names in (forbidden(role)[::2], forbidden(role)[1::2]):
        asked = [{"id": "j", "join": join}, *map(frame, names)]
        heard, closed = await ask(url, *asked)
        assert heard[0]["welcome"]["role"] == role
        codes = {one["refusal"]["id"]: one["refusal"]["code"] for one in heard[1:]}
        assert codes == {f"c-{name}": "NotAllowed" for name in names}
        assert closed is None
    return heard[0]["welcome"]


async def test_nobody_does_on_the_wire_what_the_table_forbids(site: Site):
    room, other = await new_room(site.url), await new_room(site.url)
    code = {"code": room["code"]}
    await powerless(site.url, code, "viewer")
    await powerless(site.url, {**code, "secret": room["cohost"]}, "cohost")
    host = await powerless(site.url, {**code, "secret": room["host"]}, "host")
    elsewhere = await powerless(site.url, {"code": other["code"], "secret": other["host"]}, "host")
    await powerless(site.url, {**code, "token": elsewhere["token"]}, "viewer")
    for secret in (other["host"], other["cohost"], room["code"], ""):
        heard, _ = await ask(site.url, {"id": "j", "join": {**code, "secret": secret or "x"}})
        assert heard[0]["refusal"]["code"] == "NotAllowed"
    back, _ = await ask(site.url, {"id": "j", "join": {**code, "token": host["token"]}})
    assert back[0]["welcome"]["revision"] == 0, "nothing of it has happened"


@pytest.mark.parametrize("name", NAMES)
async def test_who_was_removed_may_nothing_in_the_moment_before_the_socket_is_closed(name: str):
    member: Any = object.__new__(Member)
    member.seat = Seated(2, "cohost", 0)
    member.room = SimpleNamespace(state=RoomState("bully/?n=5", removed=[2]))
    with pytest.raises(NotAllowed, match="removed"):
        await member.answer(*read_command(json.dumps(frame(name))))
