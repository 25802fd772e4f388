"""A user who waits for nothing, on a connection with 300 ms of delay and short outages."""

import json
import re
from collections import Counter
from contextlib import suppress
from dataclasses import dataclass, replace

import pytest
from playwright.sync_api import expect

import protocols
from tests.support.browser.live import changes
from tests.support.browser.slow_connection import slow_connection
from tests.support.browser.stage import Stage
from tests.support.seeds import has_reached, seeded
from tests.support.variants import in_long_soak

SLUGS = ("raft", "two-phase-commit", *in_long_soak("pbft", "paxos", "bully"))
COUNT_UNANSWERED = """{
    window.unanswered = new Set();
    const [send, ask] = [WebSocket.prototype.send, fetch];
    WebSocket.prototype.send = function (text) {
        const { id, add, remove, open } = JSON.parse(text);
        if (add || remove || open) unanswered.add(id);
        this.addEventListener("message", ({ data }) =>
            String(data).includes(`"${id}"`) && unanswered.delete(id));
        send.call(this, text);
    };
    window.fetch = (...given) => {
        unanswered.add(given);
        return ask(...given).finally(() => unanswered.delete(given));
    };
}"""


@dataclass(frozen=True)
class Wish:
    """What the user has asked for so far."""

    seed: str
    faults: frozenset = frozenset()


def faults_among(interventions):
    """Parley adds requests by itself."""
    return frozenset(one for one in interventions if one.startswith(("crash:", "recover:")))


def wish_in(text):
    return Wish(re.search(r"seed=(\d+)", text)[1], faults_among(text.split("&do=")[1:]))


class ImpatientUser:
    def __init__(self, page, connection, slug, seed):
        self.page, self.connection, self.stage = page, connection, Stage(page)
        self.random, self.counts = seeded(f"{slug} {seed}"), Counter()
        self.simulated, self.log = [], []
        page.on("websocket", lambda socket: socket.on("framereceived", self.hear))
        page.add_init_script(COUNT_UNANSWERED)
        free_play = protocols.describe(slug)["free_play"]
        self.load(lambda: page.goto(f"{connection.url}/{free_play}"))
        self.wishes = [wish_in(free_play)]
        buttons = page.locator("#diagram [data-control=crash]")
        self.nodes = buttons.evaluate_all("all => all.map(one => one.dataset.node)")

    def hear(self, frame):
        if header := json.loads(frame).get("trace", {}).get("header"):
            self.simulated.append(wish_in(header["text"]))

    def load(self, navigate):
        """The page's files come without delay, which only makes the test shorter."""
        self.connection.restore()
        self.connection.round_trip_s = 0
        navigate()
        expect(self.page.locator("#why-panel:not([aria-busy])")).to_be_attached()
        self.page.locator("#diagram [data-control]").first.wait_for(state="attached")
        self.connection.round_trip_s = 0.3

    def crash_or_restart(self):
        node = self.random.choice(self.nodes)
        self.stage.head(node).press("x")
        before = self.wishes[-1].faults
        after = faults_among(changes(self.page))
        assert all(f":{node}@" in one for one in after ^ before), (node, before, after)
        # A second press in the same tick repeats the first.
        assert after != before or any(f":{node}@" in one for one in before)
        if after != before:
            self.wishes.append(replace(self.wishes[-1], faults=after))

    def type_seed(self):
        """Without Enter: the next action leaves the field."""
        seed = str(100 + self.counts.total())
        if not self.page.locator("#p-seed").is_visible():
            self.page.locator("#parameters-open").click()
        self.page.locator("#p-seed").fill(seed)
        self.wishes.append(replace(self.wishes[-1], seed=seed))
        self.crash_or_restart()

    def undo(self):
        if len(self.wishes) == 1:
            return self.crash_or_restart()
        self.page.locator("#undo").click()
        self.wishes.pop()
        return None

    def reload(self):
        self.load(self.page.reload)
        self.wishes = self.wishes[-1:]

    def lose_connection(self):
        self.connection.cut(0.8)
        self.crash_or_restart()

    def act(self, rounds):
        actions = [self.crash_or_restart, self.type_seed, self.undo] * 2
        actions += [self.reload, self.lose_connection]
        for _ in range(rounds):
            for action in self.random.sample(actions, len(actions)):
                self.counts["overlapped"] += self.page.evaluate("unanswered.size > 0")
                self.counts[action.__name__] += 1
                action()
                self.log.append(f"{action.__name__} {self.page.url}")
                assert wish_in(self.stage.place()[0]) == self.wishes[-1], "\n".join(self.log)
                self.page.wait_for_timeout(self.random.choice((0, 0, 50, 250)))
            self.check()

    def check(self):
        """The server's run, the address and the form have all that the user has asked for."""
        wish = self.wishes[-1]
        with suppress(AssertionError):
            self.stage.until(lambda: self.simulated[-1] == wish)
        assert self.simulated[-1] == wish
        expect(self.page.locator("#p-seed")).to_have_value(wish.seed)
        assert wish_in(self.stage.place()[0]) == wish


@pytest.mark.parametrize("slug", SLUGS)
@pytest.mark.parametrize("rounds", [1, pytest.param(12, marks=pytest.mark.long_soak)])
def test_every_action_is_in_the_run(page, site, watch, slug, rounds):
    with slow_connection(site.url, watch) as connection:
        user = ImpatientUser(page, connection, slug, rounds)
        user.act(rounds)
        page.close()
    assert has_reached(user.counts["overlapped"] >= 2 * rounds), user.counts
