"""The row of Nakamoto consensus in “Which protocol?”."""

from protocols.kernel import Fault

from .._shared.common.table_rows import Catch, Claim, Command, Row

_FAULTS = Claim(
    "Traitors",
    "Nakamoto consensus tolerates cheating miners, and anyone may join.",
    "In this run an attacker with 10 % of the mining power tries to undo a payment, falls "
    "behind and gives up.",
    "attack=double-spend&q=0.1",
    remark="anyone may join",
)
_NODES = Claim(
    "Honest majority",
    "Nakamoto consensus counts mining power, not nodes.",
    "In this run an attacker with 60 % of the mining power undoes a payment that has six "
    "confirmations.",
    "attack=double-spend&q=0.6&z=6&seed=10",
    remark="of the mining power",
)
_SAFETY = Claim(
    "Bounded delays",
    "A payment is only probably final, and long delays help an attacker.",
    "In this run every block is 60 ticks late, so the honest miners waste work on forks. An "
    "attacker with 30 % of the mining power undoes the payment, and fails without the delay.",
    "attack=double-spend&q=0.3&net=60&seed=1",
    remark="and is never certain",
    stressed="value",
)
_PROGRESS = Claim(
    "Bounded delays",
    "The chain grows at full speed only if blocks arrive much faster than they are found.",
    "In this run a block travels for 90 ticks, and one is found every 30 ticks on average. The "
    "chain forks again and again, and the miners discard blocks.",
    "net=90&blocks=7&until=400",
    stressed="value",
)

ROW = Row(
    title="Nakamoto",
    node="miner",
    fault=Fault.TRAITOR,
    command=Command(
        query=lambda _: "n=3&z=6&interval=30&blocks=7",
        proposal="Block",
        commits=lambda changed: changed.get("goods") == "delivered",
        pattern="Nobody votes. A miner sends each new block to all others.",
        note="Only messages between the three miners count. The number varies with the seed, and "
        "does not depend on f.",
        delays_note="The shop waits for six confirmations, and a block takes 30 ticks on average. "
        "The number varies with the seed.",
        delays_remark="mostly spent mining",
    ),
    leader=None,
    without_leader="Any miner may find the next block, so no leader is replaced.",
    catch=Catch(
        "A payment is never certain. An attacker with 30 % of the mining power can be lucky and "
        "undo it.",
        "attack=double-spend&q=0.3&seed=11",
    ),
    claims={
        "faults": lambda _: _FAULTS,
        "nodes": lambda _: _NODES,
        "safety": lambda _: _SAFETY,
        "progress": lambda _: _PROGRESS,
    },
)
