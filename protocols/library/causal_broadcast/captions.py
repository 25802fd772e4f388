"""Causal broadcast: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

ANSWER_FIRST = (
    Caption(0,
        "In a group chat, no member should see an answer before its question, even if messages "
        "are delayed. Nodes 0, 1 and 2 are the members. Node 0 broadcasts a question: it sends it "
        "to all others.",
        messages="0~*.Post@0", picture="map"),
    Caption(2,
        "Node 1 delivers the question (shows it to its user), then answers. The answer's vector "
        "[1, 1, 0] counts what Node 1 has delivered: one broadcast from Node 0, one of its own "
        "(this answer), none from Node 2.",
        start=0, messages="0~1.Post 1~*.Post@2", cells="1/*"),
    Caption(3,
        "The answer reaches Node 2 before the question. The first 1 in [1, 1, 0] reveals a "
        "broadcast from Node 0 that Node 2 lacks. The answer may depend on that broadcast, so "
        "Node 2 holds the answer back.",
        start=0, messages="*.Post@0-2", cells="2/2"),
    Caption(5,
        "The question arrives. Its vector [1, 0, 0] counts only the question itself, so Node 2 "
        "delivers it immediately. Now nothing is missing for the answer, and Node 2 delivers that "
        "too.",
        start=0, messages="*.Post", cells="2/*"),
    Caption(5,
        "All nodes delivered the question first. This is causal order: a broadcast waits for "
        "everything that its sender had delivered before. The vectors need no extra messages, but "
        "unrelated broadcasts may appear in different orders.",
        start=0, messages="*.Post"),
)  # fmt: skip
