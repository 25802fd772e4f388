"""The README names every family of the catalogue, and docs/protocols.md every protocol."""

import re

import protocols
from tests.support.serving import ROOT


def rows() -> list[str]:
    """The table as it must be, one row for each protocol, in the catalogue's order."""
    made = []
    for slug in protocols.catalogue():
        told = protocols.describe(slug)
        path = f"../protocols/library/{slug.replace('-', '_')}/"
        made.append(f"| [{told['title']}]({path}) | {told['family']} | {told['subtitle']} |")
    return made


def test_the_table_is_the_catalogue(request):
    page = ROOT / "docs" / "protocols.md"
    text = page.read_text("utf-8")
    found = re.findall(r"^\| \[.*\]\(\.\./protocols/library/.*$", text, re.MULTILINE)
    if request.config.option.golden:
        assert found, "one row must be there, to say where the table stands"
        page.write_text(text.replace("\n".join(found), "\n".join(rows())), "utf-8")
        return
    assert found == rows(), "./dev golden writes the table anew"


def test_the_readme_has_a_row_for_every_family():
    text = (ROOT / "README.md").read_text("utf-8")
    families = {protocols.describe(slug)["family"] for slug in protocols.catalogue()}
    assert [family for family in sorted(families) if f"\n| {family} |" not in text] == []
