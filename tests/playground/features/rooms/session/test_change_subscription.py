"""A client that does not acknowledge is sent only so many changes; equal frames are
written once.
"""

import json

import pytest

from playground.features.rooms.live.live_room import LiveRoom
from playground.features.rooms.model import room_limits
from playground.features.rooms.model.state import RoomChange
from playground.features.rooms.session.change_subscription import ChangeSubscription
from playground.features.rooms.storage.store import RoomRow
from protocols import errors


def room_at(revision: int) -> LiveRoom:
    room = LiveRoom(RoomRow(1, "CODE0000", 77, "bully/?"))
    grow(room, revision)
    return room


def grow(room: LiveRoom, number: int) -> None:
    first = room.state.revision + 1
    body = {"count": 1, "playing": False, "speed": 1.0}
    room.take(RoomChange(n, "playhead", 1, n, body) for n in range(first, first + number))


def revisions(frame: str | None) -> list[int]:
    assert frame
    return [change["revision"] for change in json.loads(frame)["changes"]["changes"]]


def test_what_is_new_comes_in_order_and_once():
    room, changes = room_at(3), ChangeSubscription(1, 0)
    assert revisions(changes.next(room, 0)) == [2, 3]
    assert changes.next(room, 0) is None
    grow(room, 1)
    assert revisions(changes.next(room, 0)) == [4]


def test_without_a_word_from_the_client_no_more_than_a_window_is_sent():
    room, changes = room_at(0), ChangeSubscription(0, 0)
    grow(room, room_limits.window_changes + 5)
    assert len(revisions(changes.next(room, 0))) == room_limits.window_changes
    assert changes.next(room, 0) is None
    changes.acknowledge(3, 1)
    assert revisions(changes.next(room, 1)) == [65, 66, 67]


def test_who_is_too_far_behind_gets_the_state():
    room, changes = room_at(0), ChangeSubscription(0, 0)
    grow(room, room_limits.behind_max)
    assert "changes" in json.loads(changes.next(room, 0) or "")
    late = ChangeSubscription(0, 0)
    grow(room, 1)
    resync = json.loads(late.next(room, 0) or "")["resync"]
    assert resync["state"]["revision"] == room_limits.behind_max + 1
    assert resync["epoch"] == 77
    assert late.next(room, 0) is None
    late.acknowledge(room_limits.behind_max + 1, 0)
    grow(room, 1)
    assert revisions(late.next(room, 0)) == [room_limits.behind_max + 2]


def test_what_was_never_sent_cannot_have_been_seen():
    changes = ChangeSubscription(4, 0)
    changes.acknowledge(4, 0)
    changes.acknowledge(2, 0)
    with pytest.raises(errors.Malformed):
        changes.acknowledge(5, 0)


def test_who_does_not_read_is_noticed():
    room, changes = room_at(2), ChangeSubscription(0, 0)
    assert not changes.stalled(1_000)
    changes.next(room, 1_000)
    assert not changes.stalled(1_000 + room_limits.stalled_seconds)
    assert changes.stalled(1_000.1 + room_limits.stalled_seconds)
    changes.acknowledge(1, 1_005)
    assert not changes.stalled(1_000.1 + room_limits.stalled_seconds)
    changes.acknowledge(2, 1_006)
    assert not changes.stalled(9_999)


def test_a_frame_is_written_once_for_everybody():
    room, feeds = room_at(5), [ChangeSubscription(5, 0) for _ in range(300)]
    grow(room, 1)
    frames = {id(changes.next(room, 0)) for changes in feeds}
    assert len(frames) == 1
    assert room.encoded == 1


def test_rows_that_are_read_twice_are_folded_once():
    room = room_at(2)
    rows = [RoomChange(n, "gather", 1, 0, {}) for n in (2, 3)]
    assert room.take(rows)
    assert not room.take(rows)
    assert room.state.revision == 3
