"""What the shared tests cannot derive about event-driven."""

from tests.support.campaigns.checks import NEW_REQUEST
from tests.support.campaigns.stalls import much_later
from tests.support.library.reading import state, status
from tests.support.protocol_facts import Facts, Progress, Stall, Unreached


def user_is_known_everywhere(run, tick):
    lists = (dict(e.state) for e in run.events if e.kind == "request-made" and e.at == tick)
    users = [one["todo"][-1].split()[1] for one in lists if "todo" in one]
    return bool(users) and all(users[0] in state(run, n)["known"] for n in ("notes", "notifier"))


def has_only_dead_letters_left(run):
    broker = state(run, "broker")
    is_poison = [event.endswith(" null") for _, event in broker["dead"]]
    if run.scenario.protocol.wait_for_absent and not all(is_poison):
        return False
    return broker["dead"] and not any(broker["queue"].values()) and not state(run, "client")["todo"]


FACTS = Facts(
    progress=Progress(user_is_known_everywhere, settles_in=70),
    stalls=(
        Stall(
            ("settled", NEW_REQUEST),
            "The client pauses after each command, so a long list of commands ends later.",
            lambda run: (
                len(state(run, "client")["news"]) >= 10
                and status(run)["settled"] == "pending"
                and (
                    status(later := much_later(run))["settled"] == "holds"
                    or has_only_dead_letters_left(later)
                )
            ),
        ),
        Stall(
            ("settled",),
            "An event stays in the dead-letter queue until a person has it delivered again.",
            has_only_dead_letters_left,
        ),
    ),
    gives_up_in=("news",),
    unreached=(
        Unreached(
            "Owner.on_command",
            "elif not self.at_work:",
            "A command during another. The modes that set `at_work` tolerate no duplicate or delay,"
            " and the client waits for the answer.",
        ),
    ),
)
