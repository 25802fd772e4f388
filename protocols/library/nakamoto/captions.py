"""Nakamoto consensus: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

TWO_AT_ONCE = (
    Caption(17,
        "Strangers must agree on one list of payments, so that nobody spends money twice. Three "
        "miners extend the list in batches, called blocks; “genesis” is the first. Miner a "
        "announces block a1, which contains a payment to the shop.",
        start=16, messages="a~*.Block@16", cells="a1/"),
    Caption(19,
        "Who may add a block? Voting would fail, because anyone can fake many identities. Instead, "
        "a miner “finds” a block by solving a costly puzzle: proof of work. Each block names its "
        "predecessor, so the blocks form a chain.",
        start=18, messages="a~*.Block.2@18", cells=("genesis/", "a1/", "a2/")),
    Caption(20,
        "Nodes trust the longest chain, which took the most work. The shop delivers after two "
        "confirmations: the payment's block and one more. To undo the payment, an attacker would "
        "now have to build a longer chain without a1.",
        start=16, messages="a~shop.Block@16 a~shop.Block.2@18", cells=("a1/", "a2/")),
    Caption(37,
        "Miners a and b each find a block before hearing of the other's. Both blocks follow a2, "
        "so the chain forks into two branches. The branches contain equal work, so each node "
        "keeps the one that it saw first.",
        start=34, cells=("a3/", "b1/")),
    Caption(123,
        "Miner b finds the next block, which makes its branch longer. Every node follows the "
        "chain with the most work, so Miner a switches and discards a3. The fork is resolved "
        "without any vote.",
        start=120, cells=("a3/", "b2/")),
    Caption(123,
        "All nodes share one chain again. If honest miners have most of the computing power, "
        "their chain grows fastest. A payment is never final, but each block on top makes a "
        "reversal less likely.",
        messages="a~shop.Block@16 a~shop.Block.2@18 a~b.Block.3@34 b~a.Block@34 b~a.Block.2@120"),
)  # fmt: skip
