"""Random attacks on Casper FFG, and a judge of runs that shares no code with the protocol."""

from collections import defaultdict
from itertools import combinations, permutations

import protocols
from tests.support.seeds import seeded

STAKES = ((32, 32, 32), (32, 32, 32, 32), (50, 30, 20, 20), (10, 25, 25, 20, 10))
EPOCHS = 6


def attack(seed):
    """A finished run, the stakes, and the traitors, which have at least a third of the stake."""
    rng = seeded(seed)
    stakes = {f"v{i}": stake for i, stake in enumerate(rng.choice(STAKES))}
    honest, traitors = rng.sample(list(stakes), len(stakes)), []
    while 3 * sum(map(stakes.get, traitors)) < sum(stakes.values()):
        traitors.append(honest.pop())
    left, right, both = (",".join(some) for some in (honest[::2], honest[1::2], honest))
    start = rng.choice((0, 0, 1, 3))
    do = [f"cut:{left}/{right}@{start}"]
    if rng.random() < 0.5:
        do += [f"twin:{one}:{left}/{right}@{start}" for one in traitors]
    else:  # First one copy of each traitor talks to the honest validators, and then the other.
        turn = start + rng.randint(5, 9)
        do = [f"cut:{left},{','.join(traitors)}/{right}@{start}", f"heal@{turn}"]
        do += [f"twin:{one}:{both}/@{start}" for one in traitors]
        do += [f"twin:{one}:/{both}@{turn}" for one in traitors]
    if rng.random() < 0.3:
        one, tick = rng.choice(honest), rng.randint(1, 12)
        do += [f"crash:{one}@{tick}", f"recover:{one}@{tick + rng.randint(1, 3)}"]
    for sender, to in rng.sample(list(permutations(stakes, 2)), rng.randint(0, 4)):
        vote = f"{sender}~{to}.Vote.{rng.randint(2, EPOCHS)}"
        source, target = (rng.choice(("g0", "a1", "b1", "a2", "g0.3", "a4", "b5")) for _ in "st")
        lie = [f"say:{vote}:source={source},target={target}"] * (sender in traitors)
        late = (f"delay:{one}:{rng.randint(1, 6)}" for one in (vote, f"{sender}~{to}.Block"))
        do.append(rng.choice([f"drop:{vote}", *late, *lie]))
    query = f"stakes={'-'.join(map(str, stakes.values()))}&first={rng.randrange(len(stakes))}"
    link = "&do=".join([f"casper-ffg/?{query}&epochs={EPOCHS}", *do])
    return protocols.Run(protocols.parse(link)).finish(), stakes, set(traitors)


def epoch_of(checkpoint):
    return int(checkpoint[1:].split(".")[-1])


def offences(votes):
    """The slashing conditions that these votes of one validator break."""
    found = set()
    for one, other in permutations(set(votes), 2):
        s1, t1, s2, t2 = map(epoch_of, (*one, *other))
        found |= {"double"} if t1 == t2 else {"surround"} if s1 < s2 < t2 < t1 else set()
    return found


def path(parents, checkpoint):
    """The checkpoint and its ancestors, as far as the blocks are known."""
    block, found = checkpoint.split(".")[0], []
    for epoch in range(epoch_of(checkpoint), -1, -1):
        if epoch_of(block) > epoch and not (block := parents.get(block)):
            break
        found.append(block if epoch_of(block) == epoch else f"{block}.{epoch}")
    return found


class Judge:
    """Applies the paper's definitions to the messages that honest validators sent or received."""

    def __init__(self, run, stakes, traitors):
        self.stakes = stakes
        self.honest = sorted(stakes.keys() - traitors)
        self.parents, self.votes = defaultdict(dict), defaultdict(set)
        for event in run.events:
            node = {"message-sent": event.sender, "message-delivered": event.receiver}.get(
                event.kind
            )
            if node in self.honest and event.body.kind == "Block":
                self.parents[node][event.body.block] = event.body.parent
            elif node in self.honest:
                voter = event.sender.removesuffix("_b")
                self.votes[node].add((voter, event.body.source, event.body.target))

    def finalised(self, node):
        support = defaultdict(int)
        for voter, source, target in self.votes[node]:
            if source in path(self.parents[node], target)[1:]:
                support[source, target] += self.stakes[voter]
        links = [
            one for one, stake in support.items() if 3 * stake >= 2 * sum(self.stakes.values())
        ]
        justified = {"g0"}
        for _ in links:
            justified |= {target for source, target in links if source in justified}
        return {"g0"} | {s for s, t in links if s in justified and epoch_of(t) == epoch_of(s) + 1}

    def has_conflict(self):
        paths = [path(self.parents[me], one) for me in self.honest for one in self.finalised(me)]
        return any(a[0] not in b and b[0] not in a for a, b in combinations(paths, 2))

    def guilty(self):
        """The offences of each guilty validator."""
        votes = set().union(*self.votes.values())
        found = {me: offences(one[1:] for one in votes if one[0] == me) for me in self.stakes}
        return {me: kinds for me, kinds in found.items() if kinds}
