"""Peterson's ring election: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

FOUR_NODES = (
    Caption(0,
        "Four nodes in a ring must elect the one with the highest number. Each hears only from "
        "the node before it, its predecessor. The numbers compete in rounds, called phases. In "
        "phase 1, each node sends its own number.",
        messages="*.Number@0", picture="map"),
    Caption(1,
        "Each node compares the number that arrives with its own, and sends the higher one on: "
        "Node 3 sends “3 beats 1”. A number that loses a comparison is out, so 1 and 2 are out.",
        start=0, messages="1~3.Number@0 2~4.Number@0 3~2.Number*@1 4~1.Number*@1", cells="[12]/1"),
    Caption(2,
        "Numbers 3 and 4 beat both neighbours, so the next nodes adopt them for phase 2: Node 2 "
        "adopts 3, and Node 1 adopts 4. Nodes 3 and 4 have nothing to adopt and become relays, "
        "which only forward.",
        start=0, messages="3~2.Number*@0-1 4~1.Number*@0-1", cells="[43]/1"),
    Caption(5,
        "Phase 2 repeats the comparison with the adopted numbers: Node 1 sends “4 beats 3”, so 3 "
        "is out. Node 2 also sends 4 on, to Node 4. A node whose own number returns is the "
        "leader.",
        start=2, messages="*.Number*@2-3 2~4.Number*@4 1~3.Number*@4", cells="[43]/2"),
    Caption(9,
        "“Elected” announces the leader. The highest number never loses. Of two neighbouring "
        "numbers, one always loses, so each phase removes at least half of the numbers. Few "
        "phases, and thus few messages, are needed.",
        start=3, messages="1~3.Number*@2 3~2.Number*@3 2~4.Number*@4 *.Elected@5-8"),
)  # fmt: skip
