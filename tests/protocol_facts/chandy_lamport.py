"""What the shared tests cannot derive about chandy-lamport."""

from tests.support.library.served import began_instance, running
from tests.support.protocol_facts import Facts, Progress, Unreached


def has_recorded(run, tick):
    banks, number = running(run).values(), began_instance(run, tick) or 1
    recorded = {one.node for one in run.events if one.at >= tick and "awaited" in dict(one.state)}
    is_complete = all(one["instance"] == number and not one["awaited"] for one in banks)
    return is_complete and recorded == set(run.scenario.protocol.places)


def all_banks_complete(before, after):
    """The liveness property leaves out the banks that are down, but a snapshot needs them."""

    def is_complete(banks):
        done = [one for one in banks.values() if one.recorded is not None and not one.awaited]
        return (
            bool(done) and [one.instance for one in done] == [done[0].instance] * done[0].protocol.n
        )

    return is_complete(after) and not is_complete(before)


FACTS = Facts(
    progress=Progress(has_recorded, settles_in=40),
    goes_on=all_banks_complete,
    counts_quorum=True,
    often_loses=True,
    unreached=(
        Unreached(
            "Bank.on_restart", "if self.saved is not None:", "The algorithm tolerates no crash."
        ),
        Unreached(
            "Bank.on_marker",
            "self.because(narration.why_ignore_copy(self, sender))",
            "Without duplicates, a channel has one Marker for each snapshot.",
        ),
    ),
)
