"""The situation, “Try this” and repeated instances, in small protocols of a person's own."""

import copy
import pickle

import pytest

import protocols
from protocols import Run, loader, pictures
from protocols.frontends.cli.run_output import display_mistakes
from protocols.frontends.stage import Held, RunDiff
from protocols.frontends.stage.rolling_run import RollingRun
from tests.support.library.player import Player

OWN = """
from protocols.kernel import *

class Ask(Message):
    pass

class Answer(Message):
    pass

class Client(Repeating, added=("asked",)):
    per_instance = ("answered", "again")
    answered: bool = False
    asked: int = 0

    @request("Ask")
    def ask(self):
        self.begin_instance(self.instance + 1)
        self.asked += 1
        self.send_question()

    @started
    @timeout("again")
    def send_question(self):
        self.send("s", Ask())
        if self.protocol.retry:
            self.set_timer("again", 5)

    @upon(Answer)
    def take(self, sender, answer):
        self.answered = True
        self.cancel_timer("again")

    def waits_for(self):
        return None if self.answered else Waits("an answer", ("s",))

class Server(Repeating):
    per_instance = ("served",)
    served: int = 0

    @upon(Ask)
    def serve(self, sender, ask):
        print("serves")
        self.served += 1
        if not self.mutated("twice"):
            self.served = 1
        self.send(sender, Answer())

class Own(Protocol):
    title, roles, messages = "Own", (Client, Server), (Ask, Answer)
    faults = frozenset(Fault) - {Fault.TRAITOR}
    mutations = {"twice": Mutation("Serves copies", "It serves twice.", ("once",))}
    free_play = FreePlay(instance="Question")
    retry: bool = switch(False, added=True)

    def seats(self):
        return [Seat("c", Client, "Client"), Seat("s", Server, "S1"), Seat("t", Server, "S2")]

    @safety("Once: a question is served once")
    def once(self, view):
        return "S1 has served twice." if view.get("s", Server).served > 1 else None

    @liveness("Termination: the client gets an answer")
    def termination(self, view):
        return None if view.get("c", Client).answered else "Client has no answer."

"""


@pytest.fixture
def play():
    def play(query, more=""):
        loader.use_source("own.py", {"own.py": OWN + more})
        return Player(f"own/?{query}")

    yield play
    loader.forget_source()


def declared(result):
    return f"    @situation\n    def stands(self, view):\n        return {result}\n"


def test_without_a_declaration_the_sentence_comes_from_waits_and_properties(play):
    assert play("live=1").situations() == [
        (0, "", "The nodes start."),
        (0, "", "Client waits for an answer."),
        (2, "", "All 2 properties hold."),
    ]


@pytest.mark.parametrize(
    ("query", "word", "cause", "label"),
    [
        ("retry=1&do=crash:s@1&do=crash:t@1", "Waiting", "S1 is down", "Restart S1"),
        ("retry=1&do=cut:c/s@0&do=crash:t@1", "Waiting",
         "the link between the Client and S1 is down", "Heal the network"),
        ("retry=1&do=cut:s~c@0", "Waiting", "the link from S1 to the Client is down",
         "Heal the network"),
        ("do=hold:c/s,t@0", "Waiting",
         "a partition separates the Client from S1 and S2 and holds back their messages",
         "Heal the network"),
        ("do=crash:s@1&do=recover:s@5", "Stuck", "S1 crashed and restarted", "Undo the crash"),
        ("do=drop:s~c.Answer&do=crash:t@0", "Stuck",
         "the Answer message from S1 to the Client was dropped", "Undo the drop"),
        ("loss=1&do=crash:t@0", "Stuck", "the network loses 100 % of the messages",
         "Turn off random loss"),
        ("mutation=twice&do=copy:c~s.Ask", "Broken",
         "the deliberate bug “Serves copies”; the Ask message from the Client to S1 was duplicated",
         "Fix the bug"),
    ],
)  # fmt: skip
def test_a_general_problem_has_its_cause_and_a_way_out_that_helps(play, query, word, cause, label):
    player = play(f"live=1&{query}")
    assert (player.word, player.situation["way_out"]["label"]) == (word, label)
    assert player.causes.partition(": ")[2] == f"{cause}."
    assert player.way_out().wait(20).situation["text"] == "All 2 properties hold."


def test_a_loss_that_a_retry_repairs_is_no_problem(play):
    player = play("live=1&retry=1&do=drop:c~s.Ask")
    assert {word for _, word, _ in player.situations()} == {""}


def test_a_trial_prints_nothing_and_keeps_nothing_from_printing(play, capsys):
    player = play("live=1&retry=1&do=crash:s@1")
    assert player.word == "Waiting"
    assert "serves" not in capsys.readouterr().out
    player.way_out().wait(20)
    assert "serves" in capsys.readouterr().out


def test_undo_leaves_the_faults_that_are_no_causes(play):
    player = play("live=1&do=crash:t@3&do=recover:t@5&do=request:c:ask@9&do=drop:c~s.Ask.2")
    assert player.word == "Stuck"
    assert [str(one) for one in player.way_out().scenario.do] == [
        "crash:t@3",
        "recover:t@5",
        "request:c:ask@9",
    ]


def test_faults_that_are_each_enough_are_all_named_and_undone(play):
    player = play("live=1&do=drop:s~c.Answer&do=cut:s~c@2&do=heal@9&do=pause:t@1-3")
    assert player.causes.endswith("from S1 to the Client was down) would lead to a standstill.")
    assert [str(one) for one in player.way_out().scenario.do] == ["pause:t@1-3"]


def test_two_different_sets_of_causes_are_named_apart(play):
    either = declared('view.blocked("it waits", "c", "st", 1) or "Fine."')
    player = play("live=1&do=crash:s@1&do=pause:t@1-99&do=cut:c/s,t@1", either)
    assert player.causes == (
        "Cause: a partition separates the Client from S1 and S2. "
        "Another cause: S1 is down, and S2 is paused."
    )


def test_a_repair_is_not_offered_if_a_pause_is_a_cause_too(play):
    waits = declared('view.blocked("it waits", "c", "s") or "Fine."')
    player = play("live=1&do=cut:c/s@1&do=pause:s@2-99", waits)
    assert player.way_out().word == ""


def test_a_replay_must_show_the_problem_at_all_of_its_nodes(play):
    lonely = '("alone", *(n for n in "st" if not view.reaches("c", n)))'
    source = declared(f'Problem("Stuck", "No.", kind={lonely}) if {lonely}[1:] else "Fine."')
    assert play("live=1&do=crash:s@1&do=crash:t@2", source).causes == "Cause: S1 and S2 are down."
    healed = play("live=1&do=crash:s@1&do=crash:t@2&do=recover:t@5", source)
    assert healed.causes == "Cause: S1 is down."


def test_a_problem_that_needs_no_fault_blames_none(play):
    always = declared('Problem("Stuck", "It cannot work.")')
    assert play("live=1", always).causes == ""
    player = play("live=1&do=crash:t@3", always)
    assert player.causes == "A replay without faults has the same problem."
    assert player.situation["way_out"] is None


@pytest.mark.parametrize(("kinds", "cause"), [("ab", "Cause: S1 is down."), ("aa", "each enough")])
def test_a_fault_that_leads_to_another_kind_of_problem_is_not_blamed(play, kinds, cause):
    first, second = (
        f'view.blocked("it waits", "c", "{n}", kind="{k}")'
        for n, k in zip("st", kinds, strict=True)
    )
    player = play(
        "live=1&do=crash:t@5&do=pause:s@5-99", declared(f'{first} or {second} or "Fine."')
    )
    assert cause.replace("is down", "is paused") in player.causes


def old_pauses(count):
    """They act at the same time as a cut that lasts, so all later faults join their group."""
    return "&do=cut:s/t@1" + "".join(
        f"&do=pause:t@{3 * at + 3}-{3 * at + 4}" for at in range(count)
    )


def test_with_many_faults_those_that_ended_long_ago_are_not_tried(play):
    player = play(f"live=1&until=99{old_pauses(5)}&do=request:c:ask@90&do=drop:c~s.Ask.2")
    assert player.causes == "Latest cause: the Ask message from the Client to S1 was dropped."


def test_past_the_limit_no_cause_is_named(play):
    player = play(f"live=1{old_pauses(5)}&do=request:c:ask@30&do=drop:c~s.Ask.2")
    assert player.causes == ""
    assert player.situation["causes"]["tried"] == "none"
    assert " with " in player.title
    assert not any("Cause" in one or "No effect" in one for one in player.account)
    assert player.way_out().word == ""


def test_the_causes_know_nothing_of_later_faults(play):
    run = play("live=1&retry=1&do=crash:s@1&do=cut:c/s@9&do=recover:s@12").run
    before = next(n for n, event in enumerate(run.events) if event.kind == "network-cut") - 1
    assert run.situation_at(before)["causes"]["faults"] == [["crash:s@1"]]
    assert run.situation_at(-1)["causes"]["faults"] == [
        ["crash:s@1", "recover:s@12"],
        ["cut:c/s@9"],
    ]


def test_an_own_protocol_has_an_account_without_declarations(play, golden):
    faults = (
        "drop:c~s.Ask",
        "copy:s~c.Answer",
        "delay:s~c.Answer:9",
        "crash:s@1 recover:s@9",
        "pause:s@1-4",
        "pause:t@1-4",
        "hold:c/s@0 heal@3",
        "hold:c/s@20 heal@23",
        "crash:s@9",
        "cut:c/s@0 heal@3 pause:t@9-12 crash:t@15",
    )
    players = {one: play("live=1&retry=1&do=" + "&do=".join(one.split())) for one in faults}
    told = ("\n  ".join([key, one.title, *one.account]) for key, one in players.items())
    golden("accounts/own-protocol.txt", "\n".join(told) + "\n")


def test_liveness_is_broken_only_in_a_run_that_has_an_end(play):
    live, ended = play("live=1&do=crash:s@1"), play("do=crash:s@1")
    assert (live.word, ended.word) == ("Stuck", "Broken")
    assert live.situation["text"] == ended.situation["text"]
    assert pictures.text(live.run).startswith("Stuck: Client waits for an answer.")
    for export in (pictures.text, pictures.svg, pictures.mermaid):
        assert not any(word in export(live.run) for word in ("Broken", "Violated"))
        assert "Broken: Client waits" in export(ended.run)


def test_a_violation_that_is_over_stays_until_the_user_goes_on(play):
    player = play("live=1&mutation=twice&do=copy:c~s.Ask&do=crash:s@9")
    assert (player.word, player.situation["text"]) == ("Broken", "At tick 1: S1 has served twice.")
    assert player.do("recover:s").word == ""
    assert any(one.startswith("Broken at tick 1") for one in player.account)


@pytest.mark.parametrize(
    ("faults", "call", "sentence", "repairs"),
    [
        ("crash:s@1", '"c", "st", 1', "Fine.", None),
        ("crash:s@1", '"c", "st"', "It waits.", ["recover:s"]),
        ("crash:s@1 crash:t@1", '"c", "st", 1', "It waits.", ["recover:s"]),
        ("pause:s@1-99 crash:t@1", '"c", "st", 1', "It waits.", []),
        ("pause:s@1-99", '"c", "st"', "It waits.", []),
        ("crash:c@1", '"c", "st"', "It waits.", ["recover:c"]),
        ("cut:s~c@1", '"c", "s"', "It waits.", ["heal"]),
        ("cut:c/s,t@1", 'None, "cst", 2', "Fine.", None),
        ("crash:c@1 crash:s@1 crash:t@1", 'None, "cst", 2', "It waits: 2 of 3 nodes are needed.",
         ["recover:c", "recover:s"]),
        ("crash:s@1 cut:c/t@1", '"c", "st"', "It waits.", ["recover:s", "heal"]),
        ("crash:s@1 cut:c/s@1", '"c", "s"', "It waits.", ["recover:s", "heal"]),
    ],
)  # fmt: skip
def test_blocked_says_how_many_are_needed_and_repairs_no_more(
    play, faults, call, sentence, repairs
):
    query = "live=1&do=" + "&do=".join(faults.split())
    shown = play(query, declared(f'view.blocked("it waits", {call}) or "Fine."')).situation
    assert shown["text"] == sentence
    assert (shown["way_out"] and shown["way_out"]["do"]) == repairs


@pytest.mark.parametrize(
    "waits",
    [
        "view.in_flight(Message)",
        'view.timers("c")',
        "not view.idle",
        'not view.nodes["c"].answered',
    ],
)
def test_a_trial_notices_a_later_change_of_whatever_the_situation_reads(play, waits):
    player = play("live=1&retry=1", declared(f'Problem("Waiting", "No.") if {waits} else "Fine."'))
    assert player.situations()[1] == (0, "", "A message from the Client is still on its way to S1.")


@pytest.mark.parametrize(("extends", "word"), [(False, ""), (True, "Waiting")])
def test_only_a_way_out_that_extends_a_timeout_keeps_a_wait_that_a_message_would_end(
    play, extends, word
):
    problem = f'Problem("Waiting", "No.", WayOut("Wait", (), "retry=0", extends_timeout={extends}))'
    player = play("live=1&retry=1", declared(f'"Fine." if view.nodes["c"].answered else {problem}'))
    assert player.situations()[1][:2] == (0, word)


def test_a_message_is_in_flight_from_the_end_of_the_step_that_sends_it(play):
    count = 'f"{len(view.in_flight(Message))} {[one.cause for one in view.lost(Answer)]}"'
    texts = [text for *_, text in play("live=1&do=crash:c@2", declared(count)).situations()]
    assert texts == ["The nodes start.", "1 []", "0 ['arrived while Client was down']"]


@pytest.mark.parametrize(
    ("result", "words"),
    [
        ("1 / 0", "ZeroDivisionError"),
        ("7", "Return a sentence, a Problem or None"),
        ('Problem("Bad", "No.")', "the word of a Problem is Waiting"),
        ('Problem("Stuck")', "needs a sentence"),
        ('Problem("Stuck", "No.", WayOut("Go", "heal"))', "a way out is written"),
        ('Problem("Stuck", "No.", WayOut("Go", ("recover:x",)))', "no node “x”"),
        ('Problem("Stuck", "No.", WayOut("Go", parameters="tries=2"))', "no parameter “tries”"),
    ],
)
def test_a_mistake_is_reported_with_its_line_and_the_general_sentence_is_shown(play, result, words):
    player = play("live=1", declared(result))
    assert player.situation["text"] == "All 2 properties hold."
    (said,) = display_mistakes(player.run)
    assert words in said
    assert "own.py" in said


TRIES = """
    @try_this("Lose it")
    def lose(self, view):
        return ["drop:s~c.Answer", "pause:t@1-3", "crash:s@s~c.Answer"]

    @try_this("Crash it", when="now")
    def crash(self, view):
        return "S1 is down." if "s" in view.down else ["crash:s"]

    @try_this("Nonsense", when="start")
    def nonsense(self, view):
        return ["crash:x@1"]
"""


def test_a_fault_counts_its_ticks_and_messages_from_the_latest_request(play):
    player = play("live=1&do=request:c:ask@10&do=request:c:ask@20", TRIES)
    lose, crash, nonsense = player.latest("tries")
    assert lose["do"] == ["drop:s~c.Answer.3", "pause:t@21-23", "crash:s@s~c.Answer.3"]
    assert (lose["at"], lose["replays"]) == (20, "question 3")
    assert (crash["do"], crash["at"]) == (["crash:s"], None)
    assert nonsense["do"] == []
    assert "no node “x”" in display_mistakes(player.run)[0]
    assert player.try_this(0).latest("tries")[1]["why_not"] == "S1 is down."


SAVED = """
    @try_this("Lose it", "c.answered=true", "situation=plain", saved="The retry saved it.")
    def lose(self, view):
        return ["drop:s~c.Answer"]
"""


def test_a_fault_gets_its_tick_and_its_sentence_only_with_its_outcome(play):
    player = play("live=1&until=5&retry=1", SAVED)
    assert not player.latest("tries")[0]["occurred"]
    assert not player.try_this(0).latest("tries")[0]["occurred"]
    assert player.wait(5).latest("tries")[0]["occurred"]
    assert player.survived == "The retry saved it."
    assert not player.do("request:c:ask").latest("tries")[0]["occurred"]
    assert not play("live=1", SAVED).try_this(0).latest("tries")[0]["occurred"]


def test_a_node_moves_to_the_instance_of_a_message_and_ignores_earlier_ones(play):
    run = play("live=1&do=delay:s~c.Answer:9&do=request:c:ask@5&do=drop:s~c.Answer.2").run
    nodes = run.report()["nodes"]
    assert nodes["c"]["state"] == {"instance": 2, "answered": False, "asked": 1}
    assert (nodes["s"]["state"]["instance"], nodes["t"]["state"]["instance"]) == (2, 1)
    assert "Client ignores an outdated message from S1." in run.texts
    for export in (pictures.text, pictures.svg, pictures.mermaid):
        assert "Question 2" in export(run)


def test_a_copy_of_a_message_keeps_its_instance():
    message = protocols.get("two-phase-commit").messages[1]("yes").of_instance(3)
    copies = (copy.deepcopy(message), pickle.loads(pickle.dumps(message)), message.but(vote="yes"))
    assert set(copies) == {message}
    assert message.body() == {"vote": "yes", "instance": 3}
    assert message.of_instance(1).body() == {"vote": "yes"}


def test_added_fields_and_parameters_are_left_out_until_they_change(play):
    player = play("retry=0")
    assert player.scenario.text == "own/?seed=1"
    assert protocols.parse("own/?retry=1").text == "own/?retry=1&seed=1"
    assert dict(player.run.events[0].state) == {"answered": False}


def test_a_run_without_annotations_never_asks_for_the_situation(play, capsys):
    player = play("do=crash:s@1", declared('print("asked") or "Fine."'))
    Run(player.scenario).finish().report()
    protocols.explore(protocols.parse("own/?"), {protocols.Fault.DROP: 1})
    assert "asked" not in capsys.readouterr().out
    assert player.situations()
    assert "asked" in capsys.readouterr().out


@pytest.mark.parametrize("partition", ["cut", "hold"])
def test_a_healed_partition_no_longer_counts(partition):
    player = Player(f"raft/?n=3&live=1&until=80&do={partition}:s1/s2/s3@1&do=heal@20")
    assert player.situation["text"].endswith("leads term 1.")


@pytest.mark.parametrize(
    ("slug", "preset"),
    [
        ("two-generals", "last-lost"),
        ("ben-or", "one-liar"),
        ("nakamoto", "twice-spent"),
        ("two-phase-commit", "twins"),
    ],
)
def test_the_step_that_violates_a_property_does_not_say_that_all_is_well(slug, preset):
    run = Run(protocols.preset(slug, preset)).finish()
    number = next(at for at, one in enumerate(run.events) if one.kind == "property-violated")
    assert run.situation_at(number - 1)["text"] == dict(run.events[number].more)["reason"]


def test_a_violation_that_ends_within_its_tick_is_neither_shown_nor_kept_from_another_run(play):
    together = """
    @safety("Together: both servers are up or both are down")
    def together(self, view):
        return "One is down." if len(view.down) == 1 else None
"""
    one, both = (
        play(f"do=crash:s@1{more}", declared('"Fine."') + together).run
        for more in ("", "&do=crash:t@1")
    )
    crash = [event.kind for event in one.events].index("node-crashed")
    assert one.lines[crash] == both.lines[crash]
    assert [run.situation_at(crash)["text"] for run in (one, both)] == ["One is down.", "Fine."]
    for old, new in ((one, both), (both, one)):
        assert RunDiff(Held(old, len(old.events)), new).common_start() == crash
        before = RollingRun(old.scenario).finish()
        before.beside(-1)
        branched, common = before.branch(old.scenario._replace(do=new.scenario.do))
        assert common == crash and branched.finish().situation_at(crash) == new.situation_at(crash)
