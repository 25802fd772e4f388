"""The page and Python read and write the same names of a drawn diagram, and fill them in alike."""

from protocols import header, parse
from protocols.exams.diagram.names import LABELS_MAX, Names, named, read_names
from tests.support.in_node import answers_of_script

TEXTS = {"a": "Größe 日本 (x).", "c": "{b} $& a+b", "a1b": "50% & #1: =", "c1": "_x_", "a1": "{a}"}
FRAGMENTS = (
    f"#title=Two&{Names(TEXTS).fields}&e=3",
    "#name=a:One&name=a:Two&name=b%3AThree&name=c:&name=i:Four&name=A:Five&name",
    f"#name=a:{'x' * 24}&name=b:{'x' * 25}&label=a1:{'y' * 40}&label=a2:{'y' * 41}",
    "#label=a0:x&label=a:x&label=a1bc:x&label=a1:%E2%82&label=a2:one%0Atwo%E2%80%AE&e=1",
    "#" + "&".join(f"label=a{n}:x" for n in range(1, LABELS_MAX + 3)) + "&name=a:Last",
    "",
)


def test_both_read_and_write_the_same():
    both = """(fragment) => {
        const { names, problems } = page.readNames(fragment);
        return [Object.fromEntries(names), problems, page.writeNames(names)];
    }"""
    expected = [[one.texts, list(one.problems), one.fields] for one in map(read_names, FRAGMENTS)]
    assert expected[0][0] == TEXTS
    assert answers_of_script("own-diagram/names.js", both, FRAGMENTS) == expected


def test_both_fill_the_same_names_into_a_figure():
    sends = "do=request:a:send:to=b@1&do=request:a:send:to=c@1&do=drop:a~c.Note&do=crash:c@2"
    figure = header(parse(f"diagram/?n=3&cut=0-1-0&select=b1&{sends}"))["figure"]
    fill = "([figure, texts]) => page.named(figure, new Map(Object.entries(texts)))"
    all_texts = [TEXTS, {}, {"a": "אבי", "c": "Bo علي", "a1b": "שלום!", "c1": "𞤀"}]
    answers = answers_of_script("own-diagram/names.js", fill, [[figure, one] for one in all_texts])
    assert answers == [named(figure, Names(one)) for one in all_texts]
