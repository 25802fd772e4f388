"""A fact that no node knows is drawn across the lifelines."""

from xml.etree import ElementTree as ET

import protocols
from protocols import pictures
from protocols.pictures.svg_picture import svg
from protocols.run import Run

CHOSEN = "x is chosen by 2 of 3"
AGAIN = "x is chosen again in ballot 2"


def paxos():
    return Run(protocols.preset("paxos", "late")).finish()


def test_only_the_facts_of_a_view_are_marked_as_facts():
    run = paxos()
    marks = [mark for seq in range(len(run.events)) for mark in run.beside(seq).get("marks", ())]
    assert [mark["label"] for mark in marks if mark.get("is_fact")] == [CHOSEN, AGAIN]
    assert len(marks) > 2


def test_a_picture_writes_a_fact_on_a_line_across_all_lifelines():
    root = ET.fromstring(svg(paxos()))
    texts = {"".join(one.itertext()): one for one in root.findall(".//{*}text")}
    y = float(texts[CHOSEN].get("y"))
    [line] = [
        one
        for one in root.findall(".//{*}line")
        if one.get("y1") == one.get("y2") and abs(float(one.get("y1")) - y) < 6
    ]
    assert float(line.get("x1")) < float(texts["P1"].get("x"))
    assert float(line.get("x2")) > float(texts["A3"].get("x"))


def test_mermaid_writes_a_fact_over_all_nodes():
    assert f"Note over n0,n4: {CHOSEN}" in pictures.mermaid(paxos())
