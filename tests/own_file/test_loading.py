"""A person's own protocols, from texts and from files."""

import shutil
import sys
from pathlib import Path

import pytest

import protocols
from protocols import loader
from protocols.kernel.common.errors import ProtocolMistake
from protocols.own_file.loading import use_file
from protocols.services import quorums
from tests.support.own_file.texts import COUNTS_TWICE, GOOD, STEP, STEP_LINE, with_step

QUORUMS = Path(quorums.__file__).read_text("utf-8")
BARE = """
from protocols.kernel import Node, Protocol, Seat
class Peer(Node): pass
class Bare(Protocol):
    title = "Bare"
    roles = (Peer,)
    def seats(self): return [Seat("a", Peer, "A")]
"""
VARIANT = """
class Reset(Message): pass
class WithReset(Counter):
    title = "With reset"
    messages = (Add, Done, Reset)
"""


def use(text: str) -> str:
    return protocols.use_source("counter.py", {"counter.py": text}, trial_run=True)


def total(slug: str = "counter") -> int:
    run = protocols.Run(protocols.preset(slug, "lost-answer")).finish()
    return run.report()["nodes"]["server"]["state"]["total"]


def digest(link: str) -> str:
    return protocols.Run(protocols.parse(link)).finish().digest()


def test_a_new_version_reuses_no_step_and_no_run_of_the_old():
    old = protocols.Run(protocols.preset(use(GOOD), "lost-answer")).finish()
    scenario = protocols.preset(use(COUNTS_TWICE), "lost-answer")
    assert total() == 3
    assert scenario != old.scenario
    assert old.branch(scenario)[0].finish().digest() == digest(scenario.text) != old.digest()


def test_a_title_roles_and_seats_are_enough():
    assert protocols.describe(use(BARE))["family"] == "Your protocols"


def test_all_protocols_of_a_file_come_first_and_a_variant_inherits_the_properties():
    use(GOOD + VARIANT)
    assert protocols.catalogue()[:2] == ("counter", "counter-with-reset")
    assert protocols.get("counter-with-reset").properties == protocols.get("counter").properties
    assert total("counter-with-reset") == 2
    use(GOOD)
    assert "counter-with-reset" not in protocols.catalogue()


@pytest.mark.parametrize(
    ("text", "line", "said"),
    [
        (with_step("self.total +="), STEP_LINE, "not valid Python"),
        (with_step('print("yes”)'), STEP_LINE, "Replace the curly quotes"),
        (with_step("self.total +=\u00a01"), STEP_LINE, "only looks like a space"),
        (with_step("self.total \u2013= 1"), STEP_LINE, "with a minus sign"),
        (with_step("self.total += self.totl"), STEP_LINE, "Did you mean “total”?"),
        (with_step("raise SystemExit(1)"), STEP_LINE, "SystemExit"),
        (with_step("self.add(sender, message + 1)"), STEP_LINE, "TypeError"),
        (BARE.replace("(Peer,)", "Peer"), 6, "must be a tuple of roles"),
        ("\nimport not_installed", 2, "No module named"),
        ("", 1, "defines no protocol"),
        ("\0", 1, "null bytes"),
    ],
    ids=lambda value: str(value)[:20].strip("\0"),
)
def test_a_mistake_names_its_line_and_the_last_good_version_stays(text, line, said):
    use(COUNTS_TWICE)
    with pytest.raises(ProtocolMistake) as raised:
        use(text)
    assert (raised.value.file, raised.value.line) == ("counter.py", line)
    assert said in raised.value.said
    assert total() == 3


def test_an_edited_service_changes_only_the_own_protocol():
    before = digest("raft/?n=4")
    half = {"services/quorums.py": QUORUMS.replace("// 2 + 1", "// 2")}
    protocols.use_source("library/raft.py", half)
    with loader._original_services():
        from protocols.services import quorums as for_the_library
    assert for_the_library is quorums
    assert digest("raft/?n=4") != before
    protocols.use_source("library/raft.py", {})
    assert digest("raft/?n=4") == before


def test_a_copy_hides_the_protocol_of_the_library_until_it_is_forgotten(tmp_path):
    original, before = protocols.get("raft"), digest("raft/?")
    shutil.copytree(Path(protocols.__file__).parent / "library/raft", tmp_path / "raft")
    assert protocols.get(use_file(tmp_path / "raft")) is not original
    assert protocols.catalogue().count("raft") == 1
    assert digest("raft/?") == before
    protocols.forget_source()
    assert protocols.get("raft") is original


@pytest.mark.parametrize(
    ("name", "slug", "encoding", "newline"),
    [
        ("My Lock-v2 (1).py", "my-lock-v2-1", "utf-8-sig", "\r\n"),
        ("Zähler.PY", "zahler", "utf-8", "\r\n"),
        ("2pc.final.py", "2pc-final", "utf-8", "\r"),
        ("json.py", "json", "utf-8", "\n"),
        ("协议.py", "protocol", "utf-8", "\n"),
    ],
)
def test_files_load_as_editors_save_them(name, slug, encoding, newline, tmp_path):
    (tmp_path / name).write_text(GOOD, encoding, newline=newline)
    assert use_file(tmp_path / name) == slug
    assert total(slug) == 2


@pytest.mark.parametrize(("encoding", "line"), [("cp1252", STEP_LINE), ("utf-16", 1)])
def test_another_encoding_is_reported_at_its_line(encoding, line, tmp_path):
    (tmp_path / "a.py").write_text(with_step("pass  # zählen"), encoding)
    with pytest.raises(ProtocolMistake, match=f"a.py, line {line}: This is not UTF-8"):
        use_file(tmp_path / "a.py")


def test_helpers_beside_the_file_are_read_again_and_named_in_mistakes(tmp_path):
    main, sizes = tmp_path / "counter.py", tmp_path / "services/sizes.py"
    main.write_text(with_step("import steps; self.total += steps.size()"))
    (tmp_path / "steps.py").write_text("from services import size")
    sizes.parent.mkdir()
    sizes.with_name("__init__.py").write_text("from .sizes import size")
    for size in (5, 6):
        sizes.write_text(f"def size():\n    return {size}")
        assert total(use_file(main)) == 2 * size
    sizes.write_text("def size():\n    return 1 // 0")
    with pytest.raises(ProtocolMistake, match=r"^services/sizes.py, line 2: ZeroDivisionError"):
        total(use_file(main))


def test_a_replay_starts_with_new_helpers_and_leaves_the_loaded_ones():
    text = with_step(f"{STEP}; log.SEEN.append(sender)") + "import log"
    text = text.replace("server.total > len(server.counted)", "len(log.SEEN) > 2")
    slug = protocols.use_source("counter.py", {"counter.py": text, "log.py": "SEEN = []"})
    loaded = sys.modules["log"]
    loaded.SEEN += ["from", "earlier", "runs"]
    assert protocols.explore(protocols.parse(slug), {}).found is None
    assert protocols.explore(protocols.parse(f"{slug}/?n=3"), {}).found
    assert sys.modules["log"] is loaded


def test_only_a_persons_own_protocol_is_described_as_own():
    def is_own(main: str, files: dict[str, str]) -> bool:
        return protocols.describe(protocols.use_source(main, files)).get("own", False)

    assert is_own("counter.py", {"counter.py": BARE.replace("roles =", 'family = "A"; roles =')})
    assert is_own("bully.py", {"bully.py": BARE})
    assert not is_own("library/raft.py", {"services/quorums.py": f"{QUORUMS}# edited\n"})
