"""What the shared tests cannot derive about nakamoto."""

from tests.support.campaigns.checks import NEW_REQUEST
from tests.support.library.served import changes_by_request
from tests.support.protocol_facts import Facts, Progress, Stall, Unreached


def payment_is_confirmed(run, tick):
    changed, nodes = changes_by_request(run, tick), run.report()["nodes"]
    return bool(changed) and nodes["shop"]["state"]["served"] >= changed["payments"]


def has_faster_selfish_miner(run):
    one = run.scenario.protocol
    return one.attack == "selfish" and float(one.q) * one.hard >= 1 - float(one.q)


FACTS = Facts(
    progress=Progress(payment_is_confirmed, settles_in=100, may_stay_pending=("one_chain",)),
    stalls=(
        Stall(
            (NEW_REQUEST,),
            "The shop that would confirm the payment is down, or every miner.",
            lambda run: "shop" in run.world.down or len(run.world.down) >= run.scenario.protocol.n,
        ),
        Stall(
            ("one_chain", NEW_REQUEST),
            "A selfish miner that finds blocks faster than all others together keeps its lead.",
            has_faster_selfish_miner,
        ),
    ),
    changes_after_goal="The miners go on finding blocks.",
    without_formula={"command": "The number of blocks until the sixth confirmation is random."},
    shows_catch=lambda run: run.violated() == ["paid"],
    has_wide_view=True,
    unreached=(
        Unreached(
            "Follower.follow",
            'self.swap = f"{old[-1]} for {chain[-1]}"',
            "Without a bug, each caller has a chain with more work.",
        ),
        Unreached(
            "Attacker.on_start",
            "self.set_own_chain([self.next_block()], published=0)",
            "Nothing is guaranteed against a double spend.",
        ),
        Unreached("Attacker.on_block", "if self.over:", "Only a double spend ends."),
        Unreached(
            "Attacker.on_block",
            "self.because(narration.why_keep_secret_despite(self, block))",
            "Nothing is guaranteed against a double spend.",
        ),
        Unreached(
            "Attacker.on_block_found", "super().on_block_found()", "Only a double spend ends."
        ),
        Unreached(
            "Attacker.on_block_found",
            "self.because(narration.why_keep_secret(self))",
            "Nothing is guaranteed against a double spend.",
        ),
        Unreached(
            "Attacker.try_double_spend",
            "if has_delivered and self.beats(self.own, public):",
            "Nothing is guaranteed against a double spend.",
        ),
        Unreached(
            "Attacker.try_double_spend",
            "elif behind >= self.protocol.patience:",
            "Nothing is guaranteed against a double spend.",
        ),
    ),
)
