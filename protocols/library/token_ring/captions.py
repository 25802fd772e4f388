"""Token ring: the captions that explain its long scenarios step by step."""

from protocols.kernel import Caption

PARTITION = (
    Caption(5,
        "One token circles the ring. Only its holder may enter the critical section, the code "
        "that uses the shared Resource, so only one node is inside at a time. Each receiver "
        "confirms the token with an Ack.",
        picture="map"),
    Caption(14,
        "A partition separates Nodes 3 and 4 from the rest. Node 2 gets no Ack from either, so it "
        "skips both and passes the token to Node 0. The token keeps circling on this side.",
        start=7, messages="2~*.Token"),
    Caption(24,
        "Nodes 1 and 3 both request entry to the critical section. The token reaches Node 1, "
        "which enters. Node 3 keeps waiting, because the token cannot cross the partition.",
        start=20, messages="[02]~[01].Token", cells=("1/1.0.16*", "3/waits*"), picture="map"),
    Caption(25,
        "Node 3 cannot tell an unreachable token from a lost one. It times out, creates a "
        "replacement, token 2.3 (generation 2, made by Node 3), and enters while Node 1 is still "
        "inside.",
        start=23, messages="0~1.Token", cells=("1/1.0.16*", "3/2.3.0*"), picture="map"),
    Caption(25,
        "Creating a token after a timeout repairs a lost token, but gives up mutual exclusion in "
        "a partition: the original token may still exist on the other side.",
        messages="2~3.Token*@7 2~0.Token*@13 0~1.Token*@23"),
)  # fmt: skip

TAKING_TURNS = (
    Caption(1,
        "Five computers, Nodes 0 to 4, share a Resource, such as a file, that only one may use at "
        "a time. They pass a single permit, the token, around a ring. Only its holder may “enter”: "
        "use the Resource.",
        view="tokens", picture="map"),
    Caption(3,
        "Nodes 1 and 3 both want to enter. Node 1 gets the token first, and keeps it while it "
        "writes to the Resource. This period is called its critical section. Node 3 must wait, "
        "because there is no second token.",
        start=1, messages="*.Write", cells=("1/1.0.1*", "3/waits*"), picture="map"),
    Caption(6,
        "Node 1 leaves the critical section and passes the token to the next node. Node 2 does not "
        "need the Resource, so it forwards the token immediately. Node 3 enters without having "
        "asked any node.",
        start=4, messages="*.Token", cells="3/1.0.3*", picture="map"),
    Caption(11,
        "Node 3 writes, leaves and passes the token on. From Node 4, the token returns to Node 0. "
        "It keeps circling even if no node wants it, because no node knows who will need it next.",
        start=7, messages="*.Write *.Token", cells="resource/1.0.3*", picture="map"),
    Caption(11,
        "There is only one token, so two nodes never use the Resource together. The token visits "
        "every node, so each gets its turn. The weakness: if the token is lost, no node can enter.",
        messages="*.Token@0-10 *.Write@0-10"),
)  # fmt: skip

LOST_TOKEN = (
    Caption(3,
        "One token circles a ring of nodes. Only its holder may enter the critical section, the "
        "code that uses the shared Resource. Node 1 enters and leaves, while Node 3 waits for its "
        "turn.",
        cells="3/waits*", picture="map"),
    Caption(5,
        "Node 2 forwards the token, and the network drops it. A sender keeps no copy and expects "
        "no confirmation, so the only token is gone, and no node notices.",
        start=3, messages="*.Token", view="tokens", picture="map"),
    Caption(6,
        "Node 0 now wants to enter too. The Resource is free, but Nodes 0 and 3 may not use it "
        "without the token. They cannot tell a lost token from a slow one, so they keep waiting.",
        start=4, messages="2~3.Token", cells="[03]/waits*", picture="map"),
    Caption(6,
        "With a single token, one loss stops all nodes. An extra rule could let a node create a "
        "new token after a timeout. But if the old token was only slow, two tokens would exist.",
        messages="*.Token@0-4"),
)  # fmt: skip

SKIPPED = (
    Caption(3,
        "Only the holder of the circling token may use the Resource. Node 3 has crashed, so the "
        "token sent to it is lost, which could stop the ring. But here each receiver must send an "
        "acknowledgement (Ack).",
        cells="5/waits*", picture="map"),
    Caption(7,
        "Node 2 gets no Ack within 3 ticks. It declares Node 3 dead and resends the token to the "
        "next node, Node 4. The waiting Node 5 gets the token and enters its critical section: its "
        "turn at the Resource.",
        start=2, messages="2~[34].Token 4~2.Ack 4~5.Token", cells="5/1.0.5*"),
    Caption(13,
        "In the next round, Node 2 remembers the crash and sends the token straight to Node 4. The "
        "ring loses no more time, but Node 3 would now be left out forever.",
        start=9, messages="*.Token", picture="map"),
    Caption(18,
        "Node 3 therefore tells all nodes “I am alive” when it restarts. Node 2 stops skipping "
        "Node 3, which requests the Resource, gets the token and enters.",
        start=16, messages="3~*.Member 1~2.Token 2~3.Token", cells="3/1.0.*"),
    Caption(18,
        "A sender stays responsible for the token until an Ack arrives, and skips a silent node. "
        "The risk: if the token arrived and only its Ack was lost, resending creates a second "
        "token.",
        messages="2~3.Token@2 2~4.Token@5 4~2.Ack@6 4~5.Token@6 3~2.Member@16 2~3.Token@17"),
)  # fmt: skip
