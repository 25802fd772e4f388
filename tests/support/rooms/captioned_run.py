"""A scenario with captions, whose last two steps end in the same tick."""

from protocols import Run, parse
from protocols.run import caption_steps
from protocols.story.captions.declared import scenario_of

_RAFT = type(parse("raft/?").protocol)
_SCENARIO = scenario_of(_RAFT, next(one for one in _RAFT.presets if one.name == "figure-8-broken"))
FIGURE_8 = _SCENARIO.text
STEPS = caption_steps(Run(_SCENARIO).finish())
