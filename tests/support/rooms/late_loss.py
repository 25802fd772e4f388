"""Free play whose harm comes long after its cause: a partition loses writes when it heals."""

HEAL_TICK = 150
LATE_LOSS_TICKS = HEAL_TICK + 40
LATE_LOSS = (
    f"sentinel/?n=3&clients=2&seed=1&live=1&until={LATE_LOSS_TICKS}"
    f"&do=cut:c1,r1,s1/c2,r2,r3,s2,s3@10&do=heal@{HEAL_TICK}"
    "&do=request:c1:write:value=b@12&do=request:c1:write:value=c@30"
    # These fill a newcomer's screen, so the first steps of the story lie in its skipped past.
    + "".join(f"&do=request:c2:write:value=d@{tick}" for tick in range(50, HEAL_TICK, 10))
)
