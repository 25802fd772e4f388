"""A traitor that is switched off stops lying."""

import pytest

from protocols import Run, parse
from protocols.pictures.content.event_labels import notes_of
from protocols.story.words.events import intervention_sentence


@pytest.mark.parametrize("before", ["", "&do=traitor:2:mislead@1"])
def test_only_a_node_with_a_strategy_stops_lying(before: str) -> None:
    done = Run(parse(f"pbft/?do=traitor:2:person@3{before}")).finish()
    seq = max(seq for seq, one in enumerate(done.events) if one.kind == "node-turned")
    protocol, changes = done.scenario.protocol, done.scenario.do
    listed = " ".join(intervention_sentence(one, protocol, changes) for one in changes)
    for text in (done.tell(seq), next(notes_of(done, seq)).text, listed):
        assert ("stops lying" in text) == bool(before)
