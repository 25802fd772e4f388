"""The page and Python read the same from a link, and give its run the same name."""

from urllib.parse import quote

from playground.features.pages.run_title import name_of_run
from protocols import describe, parse
from protocols.teaching.link_fragment import fragment_fields, read_notes
from tests.support.in_node import answers_of_script

FIELDS = "goal=agreement,s1.role=leader&with=drop.1&e=12"
FRAGMENTS = (
    *(FIELDS + end for end in ("", ".", ").", "”", ">", "?utm_source=chat", "#e=3")),
    *(
        FIELDS.replace("&", written)
        for written in ("&amp;", "&amp;amp;", "&#38;", "\n&", "\u200b&")
    ),
    quote(FIELDS, safe=""),
    quote(quote(FIELDS, safe=""), safe=""),
    f"title=A%20title&{FIELDS}",
    "",
)


def test_both_repair_a_fragment_that_a_mail_program_has_changed():
    read = """(hash) => Object.fromEntries(
        [...new URLSearchParams(page.fragmentOf({ search: "", hash: `#${hash}` }).slice(1))]
            .filter(([key]) => key !== "title"))"""
    expected = [fragment_fields(f"/raft/?n=3#{fragment}") for fragment in FRAGMENTS]
    assert answers_of_script("text/link-text.js", read, FRAGMENTS) == expected


def test_python_reads_the_title_that_the_page_writes():
    titles = ["Plain", "50% & more #1 = a+b", "Größe 日本 (x)."]
    write = '(title) => page.withNotes("/raft/?n=3#e=1", { ...page.NO_NOTES, title })'
    links = answers_of_script("text/link-notes.js", write, titles)
    assert [read_notes(link).title for link in links] == titles


def test_both_notice_wherever_a_long_link_is_cut_within_its_words():
    title, texts = "Größe", {"3": "S1 does not commit. " * 25 + "End", "5": "It waits.\nWhy?"}
    write = """([title, texts]) => page.withNotes("/raft/?n=3#e=9", { title,
        notes: new Map(Object.entries(texts).map(([key, text]) => [key, { text, start: 1 }])) })"""
    (link,) = answers_of_script("text/link-notes.js", write, [[title, texts]])
    ends = range(link.index("&title="), link.index("&e=9"))
    links = [*(link[:end] for end in ends), link]
    *cut, whole = map(read_notes, links)
    assert (whole.title, whole.notes, whole.problems) == (title, texts, ())
    assert {one.problems for one in cut} == {("The link is cut off. Ask for the whole link.",)}
    assert all(one.title in ("", title) and one.notes.items() <= texts.items() for one in cut)
    read = """(link) => { const { title, notes, problems } = page.readNotes(link.split("#")[1]);
        return [title, [...notes.keys()], problems]; }"""
    expected = [[one.title, list(one.notes), list(one.problems)] for one in (*cut, whole)]
    assert answers_of_script("text/link-notes.js", read, links) == expected


def test_both_name_the_scenario_that_a_run_was_made_from():
    presets = describe("raft")["presets"]
    runs = []
    for preset in presets:
        run = parse(preset["query"])
        runs += [run.add("crash:s1@1"), run.add("crash:s1@1").add("recover:s1@2")]
        parts = [part for part in preset["query"].split("&") if not part.startswith("mutation=")]
        runs.append(parse("&".join(parts)))
        runs += [parse(preset["action"]["query"])] if preset["action"] else []
    names = map(name_of_run, runs)
    expected = [name if name.startswith("“") else "" for name in names]
    assert any(name.endswith("“Fix the bug”") for name in expected)
    name = "(text) => page.changedScenarioName(text, shared)"
    texts = [run.text for run in runs]
    assert answers_of_script("text/run-names.js", name, texts, presets) == expected
