"""The pages of rooms: typing a code, the pages of host, viewer and projector, and bad requests."""

import re
from collections.abc import Iterator

import pytest
import segno
from django.test import Client

from playground.features.rooms.consumer import RoomSocket
from playground.features.rooms.model import access_codes, room_limits
from playground.features.rooms.model.commands import Decision
from playground.features.rooms.model.state import RoomState
from playground.features.rooms.session.rate_limits import JoinLimits
from playground.features.rooms.storage import store
from playground.infrastructure.render_pool.qr_code import QUIET, qr_code

RUN = "bully/?n=5"


@pytest.fixture
def web() -> Iterator[Client]:
    RoomSocket.join_limits = JoinLimits(0)
    yield Client(headers={"host": "localhost"})
    RoomSocket.join_limits = JoinLimits(0)


@pytest.mark.django_db(transaction=True)
def test_a_code_leads_in_however_it_is_typed(web: Client):
    code = store.create(RUN).row.code
    for typed in (code, code.lower(), f" {code[:4]}-{code[4:]} ", code.replace("0", "o")):
        answer = web.get("/join/", {"code": typed})
        assert (answer.status_code, answer["Location"]) == (302, f"/j/{code}")
    for mode, address in {
        "viewer": "j/{}",
        "host": "room/{}/host",
        "screen": "room/{}/screen",
    }.items():
        page = web.get("/" + address.format(code.lower()))
        assert page.status_code == 200
        assert f'data-code="{code}" data-mode="{mode}"' in page.content.decode()
        assert not page.cookies


@pytest.mark.django_db(transaction=True)
def test_closed_and_never_opened_are_the_same(web: Client):
    row = store.create(RUN).row
    store.insert(row.id, 1, "1:a", 1, Decision("close", {}))
    closed, never = web.get(f"/j/{row.code}"), web.get(f"/j/{access_codes.new_code()}")
    assert closed.status_code == never.status_code == 404
    pages = [re.sub(r'value="\w+"', "", page.content.decode()) for page in (closed, never)]
    assert pages[0] == pages[1]


@pytest.mark.django_db(transaction=True)
def test_the_wrong_code_too_many_and_the_right_one_all_the_same(web: Client):
    code = store.create(RUN).row.code
    tries = [web.get("/join/", {"code": "ABCD1234"}) for _ in range(12)]
    assert [one.status_code for one in tries] == [404] * room_limits.wrong_codes_per_minute + [
        429
    ] * 2
    assert web.get("/join/", {"code": code}).status_code == 302


@pytest.mark.django_db(transaction=True)
def test_what_is_typed_stays_text(web: Client):
    answer = web.get("/join/", {"code": '"><script>alert(1)</script>'})
    assert b"<script>alert" not in answer.content
    assert web.get("/j/%3Cscript%3E").status_code == 404


@pytest.mark.slow
@pytest.mark.django_db
def test_people_are_named_but_those_who_were_removed():
    row = store.create(RUN).row
    for kind in ("host", "viewer", "viewer"):
        store.take_seat(row, kind, 0)
    found = store.people_of(row.id, RoomState(RUN, removed=[2], kinds={"3": "cohost"}))
    assert [(one.seat, one.role) for one in found] == [(1, "host"), (3, "cohost")]


def test_the_picture_is_the_codes_squares():
    link = "https://parley.example/j/7KQM2F4X"
    found = qr_code(link)
    dark = set()
    for x, y, wide in re.findall(r"M(\d+) (\d+)h(\d+)v1h-\d+z", found.path):
        dark |= {(int(x) + n - QUIET, int(y) - QUIET) for n in range(int(wide))}
    rows = segno.make(link, error="m", micro=False).matrix
    assert dark == {(x, y) for y, row in enumerate(rows) for x, one in enumerate(row) if one}
    assert found.side == len(rows) + 2 * QUIET


@pytest.mark.django_db(transaction=True)
def test_the_qr_code_has_the_link_in_capitals_and_four_white_squares_around(web: Client):
    code = store.create(RUN).row.code
    picture = qr_code(f"HTTP://LOCALHOST/J/{code}")
    assert picture.side == 4 + 25 + 4
    assert picture.path in web.get(f"/room/{code}/screen").content.decode()
    assert f'data-code="{code}" data-mode="viewer"' in web.get(f"/J/{code}").content.decode()


def test_privacy_says_how_long(web: Client):
    assert b"24 hours after its last use" in web.get("/privacy/").content


@pytest.mark.django_db(transaction=True)
def test_a_room_opens_from_a_link_that_a_chat_program_changed(web: Client):
    code = store.create(RUN).row.code
    changed = [f"/j/{code}{end}" for end in (").", "%E2%80%8B", "/?fbclid=x", "%23c=abc")]
    for address in (*changed, f"/join/?code=https://parley.example/j/{code}."):
        assert f'data-code="{code}"' in web.get(address, follow=True).content.decode(), address
