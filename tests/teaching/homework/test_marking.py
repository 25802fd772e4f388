"""`check` decides as the page does, and gives each wrong link its own reason."""

import json
import zlib
from base64 import b64encode
from pathlib import Path
from random import Random

import pytest

import protocols
from protocols import Run, parse
from protocols.teaching.lessons.links import read_run_link
from protocols.teaching.lessons.runs import Runs
from protocols.teaching.lessons.tasks import read_task, solves
from tests.support.own_file.texts import COUNTS_TWICE, GOOD
from tests.support.random_scenarios import Occurring, edited, makers
from tests.support.serving import output_of_module

SCRIPTS = (Path(__file__).parents[3] / "static/js").as_uri()
GENERALS = "https://name.github.io/course/parley/two-generals/?r=3"
CHALLENGE = f"{GENERALS}#goal=agreement&with=drop.1"
SOLVED = f"{GENERALS}&do=drop:a~b.Ack"
MUTEX = "/lamport-mutex/?n=2&do=request:0:want@0"


def with_code(text):
    """The value of `#src=`."""
    content = json.dumps({"main": "library/x.py", "files": {"library/x.py": text}}).encode()
    base64 = b64encode(zlib.compress(content, wbits=-zlib.MAX_WBITS)).decode().rstrip("=")
    return "1" + base64.replace("Z", "Zc").replace("+", "Za").replace("/", "Zb")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("link", "solved", "why"),
    [
        (f"{SOLVED}#e=3", "yes", "The run violates Agreement."),
        (f"{SOLVED}#goal=called_off", "yes", "The run violates Agreement."),
        ("two-generals/?r=3&do=drop:a~b.Ack#e=1", "yes", ""),
        ("/two-generals/edit/?r=3&do=drop:a~b.Ack", "yes", ""),
        ("file:///C:/a/two-generals/index.html?r=3&do=drop:a~b.Ack", "yes", ""),
        (CHALLENGE, "no", "the challenge's own run"),
        (f"{GENERALS}&do=drop:b~a.Ack#goal=called_off", "no", "does not violate Agreement."),
        (f"{GENERALS}&do=drop:b~a.Ack", "no", "may be cut off"),
        (f"{SOLVED}&do=drop:b~a.Ack#with=drop.9", "no", "Agreement"),
        (f"{SOLVED}&do=copy:a~b.Attack#with=duplicate.1", "no", '"duplicate" is not allowed'),
        (f"{SOLVED}&do=twin:a:b/@0#e=1", "no", '"twin" is not allowed: 1 node runs as two copies'),
        (f"{SOLVED}&k=2", "no", "A parameter was changed: the link has k=2, the challenge has k=1"),
        (f"{SOLVED}&seed=2", "no", "The seed was changed"),
        (f"{SOLVED}&loss=0.5", "no", "The network was changed: the link has loss=0.5"),
        (f"{SOLVED}&until=3", "no", "The last tick was changed"),
        (f"{SOLVED}&live=1", "no", "Free play was changed"),
        ("https://a.example/raft/?n=3&seed=1", "no", 'for the protocol "raft"'),
        ("https://a.example/byzantine-generals/?n=10&m=9&seed=1", "no", "for the protocol"),
        (f"{SOLVED}#src={with_code('raise SystemExit')}", "no", "edited code"),
        (f"{SOLVED}#src=1abc", "no", "edited code"),
        ("https://a.example/two-generals/", "no", "ends at the name of the protocol"),
        (f"{GENERALS}&do=drop:a~…", "unknown", "cut off"),
        (f"{GENERALS}&do=dr", "unknown", "cannot be read"),
        ("https://a.example/s/abcd2345", "unknown", "Open it in a browser"),
        ("https://moodle.example/mod/quiz/view.php?id=7", "no", "no link"),
    ],
)
def test_each_link_gets_its_reason(check, link, solved, why):
    outcome = check(CHALLENGE, [link, SOLVED])
    first, second = outcome.marks()
    assert first["solved"] == solved and why in first["why"]
    assert (second["solved"], second["faults"]) == ("yes", "drop=1")
    assert outcome.status == (3 if solved == "unknown" else 0)


@pytest.mark.parametrize(
    ("goal", "why"),
    [
        ("everybody_learns", "The run violates Termination."),
        ("everybody_learns=violated", "The run violates Termination."),
        ("everybody_learns=holds", "The run does not satisfy Termination."),
        ("agreement,everybody_learns", "The run does not violate Agreement."),
        (
            "agreement=holds,everybody_learns",
            "The run satisfies Agreement and violates Termination.",
        ),
    ],
)
def test_the_reason_says_what_became_of_each_property(check, goal, why):
    start = "/two-phase-commit/?n=2&seed=1"
    marks = check(f"{start}#goal={goal}&with=crash.1", [f"{start}&do=crash:c@2#e=1"]).marks()
    assert marks[0]["why"] == why


def test_the_reason_names_a_situation_and_a_field(check):
    link = f"{GENERALS}&do=drop:a~b.Attack#e=1"
    whys = [
        check(f"{GENERALS}#goal={goal}&with=drop.1", [link]).marks()[0]["why"]
        for goal in ("called_off", "a.level=77")
    ]
    assert whys == [
        'The run shows the situation "Attack called off".',
        "The run does not end with a.level=77.",
    ]


def test_too_many_faults_a_bug_and_changed_requests_are_named(check):
    both = f"{MUTEX}&do=request:1:want@0"
    bug = protocols.describe("lamport-mutex")["mutations"][0]["name"]
    links = [
        f"{both}&do=drop:0~1.Request&do=drop:1~0.Request",
        f"{both}&mutation={bug}",
        MUTEX,
        f"{both}&do=request:1:want@30",
    ]
    marks = check(f"{both}#goal=mutual_exclusion&with=drop.1", links).marks()
    assert [one["why"].partition(":")[0] for one in marks] == [
        "Too many faults",
        "The deliberate bug was changed",
        "A request of the challenge was removed",
        "A request was added",
    ]
    assert marks[0]["faults"] == "drop=2"


def test_a_live_run_may_have_any_length_and_a_long_one_does_not_stop_the_rest(check):
    start = "/raft/?n=3&live=1"
    links = [f"{start}&until={until}&do=crash:s1@1" for until in (1_000_000, 10, 60)]
    challenge = f"{start}&until=20#goal=s1.term=0,s2.term=1&with=crash.1"
    assert [one["solved"] for one in check(challenge, links[1:]).marks()] == ["no", "yes"]
    first, second = check(challenge, links[:2], "--within", "50ms").marks()
    assert first["solved"] == "unknown" and "--within" in first["why"]
    assert second["solved"] == "no"


@pytest.mark.parametrize(
    "challenge",
    [
        "two-generals/alone",
        "alone",
        f"'{CHALLENGE}&locked'",
        f"<{CHALLENGE.replace('&', '&amp;')}>",
        f"{SOLVED}#goal=agreement&with=drop.1&e=9&b=0123abcd&vs=r=3%26seed=1",
        "https://a.example/two-generals/?r=3%23goal%3Dagreement%26with%3Ddrop.1",
    ],
)
def test_the_ways_to_name_a_challenge(check, challenge):
    marks = check(challenge, [f"{SOLVED}#locked", GENERALS, f"{SOLVED}&do=copy:a~b.Attack"]).marks()
    assert [one["solved"] for one in marks] == ["yes", "no", "no"]


@pytest.mark.parametrize(
    ("challenge", "words"),
    [
        (GENERALS, "no goal"),
        (f"{GENERALS}#goal=hello", "hello"),
        (f"{GENERALS}#goal=agreement&with=quake.1", "quake"),
        (f"{CHALLENGE}&src={with_code('')}", "contains code"),
        ("https://a.example/s/abcd2345", "short link"),
        ("raft", "raft/split-vote"),
        ("twice", "durable-execution/twice or"),
        ("", "PROTOCOL/NAME"),
    ],
)
def test_a_wrong_challenge_is_refused(check, challenge, words):
    outcome = check(challenge, [SOLVED])
    assert (outcome.status, outcome.content) == (2, b"") and words in outcome.said


def test_the_summary_warns_of_a_challenge_that_links_cannot_settle(check):
    assert "No link can show" in check("two-generals/seven", [SOLVED]).said
    outcome = check(f"{GENERALS}#goal=agreement=holds", [GENERALS])
    assert "0 of 1 solved" in outcome.said and "own run reaches the goal" in outcome.said


def test_an_own_protocol_is_marked_with_the_teachers_code_only(check, tmp_path):
    file = tmp_path / "counter.py"
    file.write_text(COUNTS_TWICE, newline="\r\n")
    query = "?n=2&seed=1&do=drop:server~c1.Done"
    links = [
        f"http://127.0.0.1:8000/counter/{query}",
        f"https://a.example/new/{query}#src={with_code(COUNTS_TWICE)}&e=3",
        f"https://a.example/new/{query}#src={with_code(GOOD)}&e=3",
    ]
    try:
        outcome = check("/counter/?n=2#goal=at_most_once&with=drop.1", links, before=[str(file)])
    finally:
        protocols.forget_source()
    assert [one["solved"] for one in outcome.marks()] == ["yes", "yes", "no"]


def test_the_file_of_another_protocol_does_not_stand_for_a_challenges_code(check, tmp_path):
    file = tmp_path / "counter.py"
    file.write_text(GOOD)
    try:
        outcome = check(f"{CHALLENGE}&src={with_code('')}", [SOLVED], before=[str(file)])
    finally:
        protocols.forget_source()
    assert outcome.status == 2 and "contains code" in outcome.said


def test_a_file_of_answers_is_never_run(check, tmp_path):
    code = f"open({str(tmp_path / 'ran')!r}, 'w')\n"
    assert check(CHALLENGE, code, name="answer.py").status == 0
    assert not (tmp_path / "ran").exists()


def attempts(start, rng):
    """Random changes, and the presets' interventions, some of which solve the challenge."""
    here = Occurring(start, Run(start).finish(), rng)
    kinds = makers(type(start.protocol))
    found = [edited(start, here, kinds, rng.randint(1, 2)) for _ in range(8)]
    found += [start.add(f"drop:{here.message()}") for _ in range(6) if "drop" in kinds]
    return [*found, start.doing(start.do[1:]), found[0]._replace(seed=99)]


@pytest.mark.slow
def test_the_page_and_the_tasks_of_lessons_accept_the_same_links(check):
    slugs = ("two-generals", "lamport-mutex", "two-phase-commit", "byzantine-generals", "bully")
    cases, by_command, by_task = [], [], []
    for slug in (*slugs, "choreography", "lease", "suzuki-kasami"):
        description = protocols.describe(slug)
        known = {key: description[key] for key in ("properties", "menu")}
        for link in (one["link"] for one in description["challenges"]):
            runs = attempts(parse(link), Random(link))
            marks = check(link, [f"/{one}" for one in runs]).marks()
            by_command += [one["solved"] == "yes" for one in marks]
            reports = [Run(one).finish().report() for one in runs]
            task = read_task("", read_run_link(f"/{link}", None), "", Runs())
            by_task += map(solves, [task] * len(runs), runs, reports)
            cases += [(link, known, one.text, row) for one, row in zip(runs, reports, strict=True)]
    script = f"""
        import {{ challengeResult }} from "{SCRIPTS}/challenges/check-solution.js";
        import {{ readChallenge }} from "{SCRIPTS}/challenges/read-link.js";
        import {{ comparableStart }} from "{SCRIPTS}/text/run-names.js";
        console.log(JSON.stringify({json.dumps(cases)}.map(([link, known, text, report]) => {{
            const [start, aim] = link.split("#");
            const now = challengeResult(readChallenge(aim, known).challenge, start, text, report);
            const isAway = comparableStart(start) !== comparableStart(text);
            return !isAway && now.reached && now.wrong.length === 0;
        }})));"""
    on_page = output_of_module(script)
    assert by_command == json.loads(on_page) == by_task
    assert 20 < sum(by_command) < len(cases) - 20


def test_a_solution_among_guesses_earns_no_mark(check):
    wrong, other = f"{GENERALS}&do=drop:b~a.Ack", "https://a.example/raft/?n=3&seed=1"
    cells = [f"{wrong} {SOLVED} {GENERALS}&do=drop:a~b.Attack", f"{SOLVED} {wrong}"]
    cells += [f"{wrong} {wrong}&seed=2", f"{CHALLENGE} {SOLVED} {SOLVED}&seed=1 as in {other}"]
    outcome = check(CHALLENGE, cells)
    assert [one["solved"] for one in outcome.marks()] == ["unknown", "unknown", "no", "yes"]
    assert outcome.status == 3 and "3 different links" in outcome.marks()[0]["why"]


@pytest.mark.parametrize("faults", ["drop.1", "drop.2"], ids=["of the library", "own"])
def test_a_solution_of_a_locked_challenge_must_be_locked(check, faults):
    rules = f"#goal=agreement&with={faults}"
    links = [f"{SOLVED}{rules}&locked&e=9", SOLVED + rules, SOLVED, GENERALS + rules]
    marks = check(f"{GENERALS}{rules}&locked", links).marks()
    assert [one["solved"] for one in marks] == ["yes", "unknown", "unknown", "no"]
    assert "&locked" in marks[1]["why"]
