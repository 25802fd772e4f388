"""The limits on wrong codes and new rooms from one address."""

from collections import Counter

import pytest

from playground.features.rooms.model import room_limits
from playground.features.rooms.session.rate_limits import WrongCodes, key_of
from playground.infrastructure.security import address_limits
from playground.infrastructure.security.address_limits import AddressLimits, address_of


def test_the_eleventh_of_a_minute_is_one_too_many_for_this_address_alone():
    counts = AddressLimits(10, 60)
    heard = Counter(counts.take("one", 0) for _ in range(11))
    assert heard == {True: 10, False: 1}
    assert counts.take("another", 0)
    assert not counts.take("one", 5)
    assert counts.take("one", 6.1)


def test_only_so_many_addresses_are_remembered(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(address_limits, "ADDRESSES_MAX", 2)
    counts = AddressLimits(1, 60)
    assert all(counts.take(address, 0) for address in "abc")
    assert list(counts.buckets) == ["b", "c"]


@pytest.mark.parametrize(
    ("client", "address"),
    [
        (["10.0.0.7", 5], "10.0.0.7"),
        (["2001:db8:1:2:3:4:5:6", 5], "2001:db8:1:2::/64"),
        (["2001:db8::1", 5], "2001:db8::/64"),
        (["2001:DB8:0:0::2", 5], "2001:db8::/64"),
        (["2001:db8::1:2:3:4:5", 5], "2001:db8:0:1::/64"),
        (["fe80::1%eth0", 5], "fe80::/64"),
        (["::ffff:10.0.0.7", 5], "::ffff:10.0.0.7"),
        (None, ""),
    ],
)
def test_of_an_address_only_what_a_site_is_given_counts(client: list[object], address: str):
    assert address_of({"client": client}) == address


async def test_without_redis_each_process_counts_alone():
    for codes_here in (WrongCodes(""), WrongCodes("unix:///nowhere/r.sock")):
        heard = Counter([await codes_here.take("one") for _ in range(11)])
        assert heard == {True: 10, False: 1}
        assert await codes_here.take("another")


def test_the_key_of_an_address_does_not_say_it():
    assert key_of("10.0.0.7") != key_of("10.0.0.8")
    assert "10.0.0.7" not in key_of("10.0.0.7")


async def test_wrong_codes_of_one_student_do_not_stop_the_school():
    codes = WrongCodes("")
    own = [await codes.take("school", "first") for _ in range(500)]
    assert own.count(True) == room_limits.wrong_codes_per_minute
    others = [await codes.take("school", f"form {number}") for number in range(500)]
    assert all(others[: room_limits.wrong_codes_per_address - own.count(True)])
    assert not all(others)
