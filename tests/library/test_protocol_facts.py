"""Each file in tests/protocol_facts/ belongs to a protocol, and names only what that one has."""

import protocols
from protocols.kernel.authoring.try_this import tries_of
from protocols.search.comparison.rows import rows
from tests.support.campaigns.unreached import IN_SHARED_CODE, methods_of, places_of
from tests.support.library.progress import FAULTS
from tests.support.protocol_facts import FOLDER, Facts, facts_of, where_to_say

WITH_FILE = sorted(path.stem.replace("_", "-") for path in FOLDER.glob("*.py"))


def test_each_file_has_a_protocol_and_says_something():
    for slug in WITH_FILE:
        assert slug in protocols.catalogue(), (
            f"Name the file of {slug} as its package, or delete it."
        )
        assert facts_of(slug) != Facts(), f"{slug} has only the defaults, so delete its file."


def test_the_facts_name_only_what_the_protocol_has():
    for slug in WITH_FILE:
        protocol, facts = protocols.get(slug), facts_of(slug)
        presets = {one.name for one in protocol.presets}
        known = {
            "gives_up_in": {one.name for role in protocol.roles for one in role.fields},
            "judged_by_twins": {one.name for one in protocol.properties},
            "search_seeds": set(protocol.mutations),
            "bugs_only_involved": {
                one.name for one in protocol.presets if "mutation=" in one.query
            },
            "actions_without_effect": {one.name for one in protocol.presets if one.action},
            "left_to_user": presets,
            "unheard_requests": set(range(len(tries_of(protocol)))),
            "without_formula": {"command", "leader"} if slug in rows() else set(),
        }
        for name, allowed in known.items():
            assert set(getattr(facts, name)) <= allowed, f"Correct {where_to_say(slug, name)}."
        if facts.progress:
            assert facts.progress.stopped_by.keys() <= FAULTS, where_to_say(slug, "progress")
        assert not (facts.never_waits and protocol().rounds()), (
            f"`rounds()` already says that, so remove {where_to_say(slug, 'never_waits')}."
        )
        has_costs = facts.command_cost or facts.leader_messages or facts.shows_catch
        assert slug in rows() or not has_costs, (
            f"{slug} has no row, so it needs no formula or catch."
        )


def test_each_unreached_branch_names_a_line_of_the_rules():
    methods = {slug: methods_of(slug) for slug in protocols.catalogue()}
    for slug in WITH_FILE:
        for entry in facts_of(slug).unreached:
            assert places_of(entry, methods[slug]), (
                f"Correct {entry} in {where_to_say(slug, 'unreached')}."
            )
    everywhere = set().union(*methods.values())
    for entry in IN_SHARED_CODE:
        assert places_of(entry, everywhere), (
            f"Correct {entry} in tests/support/campaigns/unreached.py."
        )
