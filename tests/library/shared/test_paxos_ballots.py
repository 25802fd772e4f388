"""Ballots: numbers that nobody shares, what is told, what is chosen, and what must not follow."""

from protocols.library._shared.paxos.paxos_ballots import (
    ballot_with_two_values,
    chosen_votes,
    next_ballot,
    replaced_choice,
    reported_vote,
)


def test_no_two_proposers_share_a_number():
    for proposers in (1, 2, 3):
        for own in range(proposers):
            series, latest = [], 0
            while latest < 30:
                latest = next_ballot(own, proposers, latest)
                series.append(latest)
            assert series == list(range(own + 1, own + 1 + proposers * len(series), proposers))
    assert [next_ballot(0, 2, latest) for latest in range(5)] == [1, 3, 3, 5, 5]


def test_the_highest_ballot_is_told():
    assert reported_vote([]) is None and reported_vote([None, None]) is None
    assert reported_vote([(1, "y"), None, (3, "x"), (2, "z")]) == (3, "x")
    assert reported_vote([(1, "y"), None, (3, "x")], lowest=True) == (1, "y")


def test_a_majority_in_one_ballot_chooses():
    assert chosen_votes([[(1, "x")], [(3, "x")], []], 2) == []  # one value, two ballots
    assert chosen_votes([[(1, "x")], [(1, "x"), (2, "y")], [(2, "y")]], 2) == [(1, "x"), (2, "y")]


def test_what_must_not_follow():
    assert replaced_choice([(2, "x")], [("p", (1, "y")), ("p", (3, "x"))]) is None
    assert replaced_choice([(2, "x")], [("p", (3, "y"))]) == ((2, "x"), "p", (3, "y"))
    assert ballot_with_two_values([("p", (1, "x")), ("p", (1, "x")), ("q", (2, "y"))]) is None
    assert ballot_with_two_values([("p", (1, "x")), ("q", (1, "y"))]) == (1, "x", "y")


def test_a_value_that_is_chosen_again_and_again_is_compared_with_each_proposal_once():
    compared = []

    class Value(str):
        __slots__ = ()

        def __ne__(self, other):
            compared.append(other)
            return super().__ne__(other)

    for count in (10, 100):
        compared.clear()
        votes = [(ballot, Value("x")) for ballot in range(count)]
        assert replaced_choice(votes, [("p", vote) for vote in votes]) is None
        assert len(compared) < count
    rival = ("p", (2, "y"))
    assert replaced_choice([(3, "x"), (1, "x")], [rival]) == ((1, "x"), *rival)
