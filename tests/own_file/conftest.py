from collections.abc import Iterator

import pytest

import protocols


@pytest.fixture(autouse=True)
def only_the_library_afterwards() -> Iterator[None]:
    yield
    protocols.forget_source()
