"""Any node of any protocol can be a twin: nothing raises, and safety judges only honest nodes."""

import pytest

import protocols
from protocols.kernel import safety
from tests.support.library.exception_campaign import show
from tests.support.library.twin_campaign import (
    judged_by_a_twin,
    restless_scenario,
    roles,
    twin_scenario,
)
from tests.support.protocol_facts import facts_of, where_to_say
from tests.support.variants import sampled

ROLES = [(slug, role) for slug in protocols.catalogue() for role in roles(slug)]
SOAK_RUNS = 20  # of each kind, for each role


def check(scenario, *, with_causes=False):
    assert judged_by_a_twin(scenario) <= facts_of(scenario.slug).judged_by_twins.keys(), (
        f"{scenario.text}: a safety property reads a twin. Let it read `view.honest` or `view.up`, "
        f"or say why in {where_to_say(scenario.slug, 'judged_by_twins')}."
    )
    assert show(scenario, with_causes=with_causes) == [], scenario.text


@pytest.mark.parametrize(("slug", "role"), sampled(ROLES))
def test_a_random_run_with_a_twin(slug, role):
    check(twin_scenario(slug, role, len(role)))  # so that the kinds of runs vary among the roles


@pytest.mark.long_soak
@pytest.mark.parametrize(("slug", "role"), ROLES)
def test_many_random_runs_with_twins(slug, role):
    for number in range(SOAK_RUNS):
        check(twin_scenario(slug, role, number), with_causes=number % 5 == 0)
        check(restless_scenario(slug, role, number))


@pytest.mark.parametrize(("slug", "role"), sampled(ROLES))
def test_a_role_may_have_no_honest_node(slug, role):
    scenario = protocols.parse(protocols.describe(slug)["free_play"])._replace(until=14)
    places = scenario.protocol.places
    for node in (one for one in places if places[one].seat.role.__name__ == role):
        first, *rest = (one for one in places if one != node)
        scenario = scenario.add(f"twin:{node}:{','.join(rest)}/{first}@2")
    assert show(scenario) == [], scenario.text


def run_of(text):
    return protocols.Run(protocols.parse(text)).finish()


def verdict(text, name):
    return next(one for one in run_of(text).report()["properties"] if one["name"] == name)


def test_a_twin_that_leads_beside_an_honest_leader_is_no_violation():
    timeouts = "do=fire:s2.election@2&do=fire:s3.election@2"
    text = f"raft/?until=5&do=twin:s2:s1/s3@0&do=cut:s1/s3@0&{timeouts}"
    nodes = run_of(text).report()["nodes"]
    assert nodes["s2"]["state"]["led"] == nodes["s3"]["state"]["led"] == [1]
    assert verdict(text, "election_safety")["status"] == "holds"


def test_a_property_that_needs_a_traitors_records_is_not_judged():
    row = verdict("lease/?do=twin:storage:c1/c2@0", "in_order")
    assert row["unjudged_with"] == ["storage"]
    assert row["reason"] == "Not judged while the Storage is a traitor."
    assert "unjudged_with" not in verdict("lease/?do=twin:c1:lock/storage@0", "in_order")


def test_a_property_trusts_roles_and_not_ids():
    with pytest.raises(protocols.errors.Misdeclared, match="is a tuple of roles, not"):
        safety("No write is lost", trusts=("storage",))


def test_the_copies_of_a_lock_service_give_two_clients_the_same_token():
    asked = "do=request:c1:change:value=a@0&do=request:c2:change:value=b@0"
    row = verdict(f"lease/?do=twin:lock:c1/c2@0&{asked}", "one_holder")
    assert row["reason"] == "Client C1 and Client C2 have both received fencing token 1."


def test_the_copies_of_a_miner_give_their_blocks_different_names():
    """Blocks with one name could become each other's ancestors."""
    events = run_of(
        "nakamoto/?do=twin:a:b/c@0&do=fire:a.block@1&do=fire:a_b.block@1&until=1"
    ).events
    blocks = {one.sender: one.body.block for one in events if one.kind == "message-sent"}
    assert blocks["a"] != blocks["a_b"]


def test_a_violation_by_a_twin_is_not_blamed_on_a_partition():
    run = run_of("three-phase-commit/?do=twin:c:p1,p2/p3@2")
    assert run.situation_at(-1)["text"] == "Sites 1 and 2 have committed, but Site 3 has aborted."


@pytest.mark.parametrize(
    "text",
    [
        (
            "raft/?mutation=commits-old-terms&do=fire:s1.election@2&do=twin:s1:s2,s3/@6"
            "&do=request:s1:submit:command=a@6&do=twin:s1:/s2,s3@7"
        ),
        (
            "multi-paxos/?do=request:r1:submit:command=a@0&do=twin:r1:r2,r3/@6"
            "&do=request:r1:submit:command=b@6&do=twin:r1:/r2,r3@7"
        ),
    ],
)
def test_a_leaders_copy_gets_the_confirmations_for_the_other_copy(text):
    check(protocols.parse(f"{text}&until=20"))
