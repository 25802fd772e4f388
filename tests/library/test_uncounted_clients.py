"""A protocol that tolerates the crash of one server does so also if a client has crashed."""

import pytest

from tests.support.library.opening import ran


@pytest.mark.parametrize(
    ("slug", "client", "server"),
    [
        ("abd-register", "c1", "s1"), ("chain-replication", "c1", "s1"), ("paxos", "p1", "a1"),
        ("pbft", "client", "1"), ("primary-backup", "c1", "p"), ("quorum-store", "c", "s1"),
        ("raft-kv", "c1", "s1"), ("sentinel", "c1", "r1"), ("viewstamped-replication", "c1", "r1"),
        ("zab", "client", "z1"),
    ],
)  # fmt: skip
def test_a_crashed_client_is_no_faulty_server(slug, client, server):
    budget = ran(slug, f"do=crash:{client}@0&do=crash:{server}@0").report()["budget"]
    assert (budget["used"]["nodes"], budget["inside"]) == (1, True)
