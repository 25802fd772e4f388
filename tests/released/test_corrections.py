"""A recorded run differs from its release only where corrections.py gives a reason."""

from itertools import pairwise

from tests.released.corrections import CORRECTED
from tests.released.test_edited_code import LINKS
from tests.released.test_runs import RUNS, corrected_in, outcomes
from tests.released.test_shared_protocols import PRESETS


def test_each_correction_has_a_reason_and_is_needed():
    runs = RUNS | LINKS | PRESETS
    recorded = {(release, name) for name in runs for release in runs[name].get("corrected", {})}
    assert recorded == {(release, name) for release in CORRECTED for name in corrected_in(release)}
    assert not [name for name in runs if any(a == b for a, b in pairwise(outcomes(runs[name])))]
