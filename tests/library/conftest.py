from unittest.mock import patch

import pytest

from protocols.story.readers import annotations
from protocols.story.readers.request_trials import RequestTrials


@pytest.fixture
def only_situations():
    """Halves the time of runs whose state views and ignored requests no assertion reads.

    The test must not use runs that other tests share.
    """
    with (
        patch.object(annotations, "views_of", lambda _: ()),
        patch.object(RequestTrials, "ignored_by", lambda *_: {}),
    ):
        yield
