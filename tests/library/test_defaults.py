"""A protocol cannot lose an optional part unnoticed, and with it the checks of that part."""

import pytest

import protocols
from tests.support.library.optional_parts import PARTS, has_part
from tests.support.serving import ROOT


@pytest.mark.parametrize("slug", protocols.catalogue())
def test_it_leaves_out_only_the_parts_that_its_golden_lists(slug, golden, request):
    """A protocol that has always had all parts has no such golden."""
    left_out, name = [part for part in PARTS if not has_part(slug, part)], f"defaults/{slug}.txt"
    if (ROOT / "tests" / "golden" / name).exists() or (left_out and request.config.option.golden):
        golden(name, "".join(f"{part}\n" for part in left_out))
    else:
        assert left_out == [], f"If {slug} is meant to leave these out, run this test with --golden"
