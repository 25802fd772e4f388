"""Runs of a replicated store in which servers crash and restart while clients send updates."""

from protocols import Run, parse
from tests.support.seeds import seeded

BUSY_TICKS, QUIET_TICKS = 100, 100


def crashes_and_restarts(link, servers, seed):
    """Each of the servers crashes three times at most; C1 and C2 send updates all the time."""
    rng, do = seeded(f"{link} {servers} {seed}"), []
    for server in servers:
        tick = 0
        for _ in range(3):
            crash = tick + rng.randint(1, 15)
            tick = crash + rng.choice((1, 2, 5, 20))
            do += [f"crash:{server}@{crash}", f"recover:{server}@{tick}"]
    for tick in rng.sample(range(BUSY_TICKS), 25):
        do.append(f"request:{rng.choice(('c1', 'c2'))}:update:value=a@{tick}")
    query = "".join(f"&do={one}" for one in do)
    return Run(parse(f"{link}&seed={seed}&until={BUSY_TICKS + QUIET_TICKS}{query}")).finish()
