"""After random faults in free play, a repair repairs or the situation says why it cannot."""

import re

import pytest

import protocols
from protocols import Run
from protocols.kernel.scenario.validation import MENU
from tests.support.library.optional_parts import has_part
from tests.support.library.player import Player
from tests.support.library.progress import FAULTS, progress_of
from tests.support.seeds import has_reached, seeded
from tests.support.variants import sampled

pytestmark = pytest.mark.usefixtures("only_situations")

SLUGS = protocols.catalogue()
RUNS, RUNS_IN_SOAK = 3, 150
PRESSES_MAX = 5
OF_MESSAGES = ("drop", "delay", "copy")
STUCK_OR_WORSE = ("Stuck", "Broken")


def random_fault(player, kind, rng):
    """Makes one in the next ticks."""
    nodes, tick = list(player.scenario.protocol.places), player.now + 1
    node = rng.choice(nodes)
    if kind in OF_MESSAGES:
        ahead = player.fork().wait(8).run.events
        names = [e.message for e in ahead if e.kind == "message-sent" and e.at >= player.now]
        used = " ".join(map(str, player.scenario.do))
        if names := [name for name in names if f"{kind}:{name}" not in used]:
            more = f":{rng.randint(2, 25)}" if kind == "delay" else ""
            player.add(f"{kind}:{rng.choice(names)}{more}")
    elif kind == "cut":
        rng.shuffle(nodes)
        at = rng.randint(1, len(nodes) - 1)
        player.do(f"cut:{','.join(nodes[:at])}{rng.choice('//~')}{','.join(nodes[at:])}")
    elif kind == "pause":
        if f"pause:{node}@" not in player.scenario.text:
            player.add(f"pause:{node}@{tick}-{tick + rng.randint(2, 25)}").wait(1)
    elif kind == "traitor":
        player.do(f"traitor:{node}:{protocols.describe(player.scenario.slug)['default_strategy']}")
    else:
        player.do(f"clock:{node}:{rng.choice((50, 200))}" if kind == "clock" else f"{kind}:{node}")


def disturbed(slug, seed):
    """The player after one to four faults among requests and repairs, and the faults' kinds."""
    rng, player = seeded(f"{slug} {seed}"), Player(slug)
    menu = [kind for kind in sorted(FAULTS) if MENU[kind] in player.scenario.protocol.faults]
    menu += [kind for kind in ("crash", "crash", "cut", "drop") if kind in menu]
    kinds = rng.choices(menu, k=rng.randint(1, 4)) if menu else []
    if player.latest("button"):
        player.wait(rng.choice((0, 0, 3, 10, 25)))
    for kind in kinds:
        if rng.random() < 0.6:
            player.request()
        random_fault(player, kind, rng)
        player.wait(rng.choice((0, 1, 2, 5, 20)))
        if rng.random() < 0.2:
            player.repair()
    # A fault of a message that another fault has prevented would strike after all repairs.
    sent = {event.message for event in player.run.events}
    named = ((str(one), str(one).split(":")) for one in player.scenario.do)
    player.remove(
        {text for text, parts in named if parts[0] in OF_MESSAGES and parts[1] not in sent}
    )
    return player, kinds


def check_waiting(player, progress):
    """Its buttons end it. By itself it ends only with a pause, or when the request is given up."""
    later = player.fork().wait(progress.settles_in)
    is_over = not later.word and not re.search(" [wc]ould ", later.situation["text"])
    assert player.run.world.paused or not is_over, f"Waiting ends by itself.\n{player}"
    start = repr(player)
    # A message to a paused node is dropped only when the pause ends, so no situation knows it yet.
    on_the_way = {e.message for e in player.run.events if e.receiver in player.run.world.paused}
    on_the_way -= {e.message for e in player.run.events if e.kind == "message-dropped"}
    hides_a_drop = any(str(one).removeprefix("drop:") in on_the_way for one in player.scenario.do)
    for _ in range(PRESSES_MAX):
        pressed = player.way_out().now
        if player.wait(progress.settles_in).word == "Stuck":
            # A repair can reveal another fault, whose button helps only until a node gives up.
            waits = (at for at, word, _ in player.situations() if word == "Waiting")
            if revealed := next((at for at in waits if at >= pressed), None):
                player = Player(player.scenario._replace(until=revealed).text)
        if player.word != "Waiting":
            break
    unhelpful = ("Waiting",) if hides_a_drop else ("Waiting", "Stuck")
    assert player.word not in unhelpful, f"{start}\nThe way out leads to\n{player}"


def check_stuck(player, progress):
    """No restart and no healing helps."""
    start = repr(player)
    player.repair()
    assert player.wait(progress.settles_in).word in STUCK_OR_WORSE, f"{start}\n{player}"
    if player.word == "Stuck" and not player.pending():
        tick = player.now + 1
        player.request()
        assert not progress.has_served(player.wait(progress.settles_in).run, tick), start


def check_situation(player, progress):
    if player.word == "Waiting":
        check_waiting(player.fork(), progress)
    elif player.word == "Stuck":
        check_stuck(player.fork(), progress)


def check_recovery(slug, seed):
    check = check_own_situation if has_part(slug, "situation") else check_general_situation
    check(*disturbed(slug, seed), progress_of(slug))


def check_general_situation(player, kinds, progress):
    """It cannot tell every blocked run from a slow one, so it need not say Waiting or Stuck."""
    if player.wait(progress.settles_in).word == "Waiting":
        check_waiting(player.fork(), progress)
    player.repair()
    tick = player.wait(progress.settles_in).now + 1
    player.request()
    if not progress.has_served(player.wait(progress.settles_in).run, tick):
        assert progress.stopped_by.keys() & set(kinds), f"It must recover from {kinds}.\n{player}"


def check_own_situation(player, kinds, progress):
    check_situation(player, progress)
    player.wait(progress.settles_in)
    check_situation(player, progress)
    pending = set(player.pending()) - set(progress.may_stay_pending)
    if pending and not player.word:
        later = player.fork().wait(2 * progress.settles_in)
        assert later.word or not pending & set(later.pending()), f"{pending} is unsaid.\n{later}"

    player.repair()
    tick = player.wait(progress.settles_in).now + 1
    player.request()
    if not (player.wait(progress.settles_in).word or progress.has_served(player.run, tick)):
        player.wait(progress.settles_in)  # timeouts may have grown during the faults
    if progress.has_served(player.run, tick):
        assert player.word != "Waiting", player
    elif player.word != "Broken" or player.run.report()["budget"]["inside"]:
        assert player.word == "Stuck", f"The request at tick {tick} is not served.\n{player}"
        assert progress.stopped_by.keys() & set(kinds), f"It must recover from {kinds}.\n{player}"

    for _ in range(PRESSES_MAX):
        if player.word:
            player.way_out().wait(progress.settles_in)
    assert player.word == "", f"The ways out do not help.\n{player}"
    assert not any("stopped" in one for one in annotations(player.run, "situation"))


def annotations(run, key):
    return [one[key] for one in map(run.beside, range(len(run.events))) if key in one]


@pytest.mark.slow
@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_a_request_after_all_repairs_is_served_or_the_run_is_stuck(slug):
    for seed in range(RUNS):
        check_recovery(slug, seed)


@pytest.mark.long_soak
@pytest.mark.parametrize("slug", SLUGS)
def test_the_same_in_many_runs(slug):
    for seed in range(RUNS, RUNS_IN_SOAK):
        check_recovery(slug, seed)


@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_the_situation_is_the_same_without_the_later_events(slug):
    player, _ = disturbed(slug, 0)
    early = Run(player.scenario).finish()
    player.wait(3).repair()
    player.request()
    late = Run(player.wait(10).scenario).finish()
    shared = [one for one in early.events if one.kind not in ("run-ended", "property-violated")]
    count = next((n for n, one in enumerate(shared) if one != late.events[n]), len(shared))
    assert has_reached(count)
    for key in ("situation", "tries"):
        assert [early.beside(n).get(key) for n in range(count)] == [
            late.beside(n).get(key) for n in range(count)
        ]
