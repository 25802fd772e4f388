"""`parley FILE` loads the file, or says what is wrong with it."""

from urllib.request import urlopen

import pytest
from django.core.exceptions import ImproperlyConfigured

from playground.features.watched_file import watcher
from playground.infrastructure.child_processes import own_source
from scripts.local_servers import wait_for
from tests.support.own_file.packages import PINGS, SEVEN, changed, write_files
from tests.support.own_file.served_file import served
from tests.support.serving import ROOT

PROTOCOL = ROOT / "protocols/library/two_generals"


@pytest.fixture
def opened(monkeypatch):
    monkeypatch.setenv(own_source.VARIABLE, "")  # so that it is removed afterwards
    monkeypatch.delenv(own_source.VARIABLE)
    monkeypatch.setattr(watcher, "start_watchdog", lambda: None)  # it would outlive the test

    def state_after_opening(path):
        following = watcher.Watcher()
        following.open(path)
        return following.state

    return state_after_opening


def test_a_good_version_is_loaded_and_passed_to_child_processes(opened):
    state = opened(PROTOCOL)
    assert (state.slugs, state.mistake) == (("two-generals",), "")
    assert state.version == own_source.version() != ""


def test_a_version_with_a_mistake_is_not_passed_on(opened, tmp_path):
    (tmp_path / "lock.py").write_text("\n1 / 0\n", "utf-8")
    state = opened(tmp_path / "lock.py")
    assert "line 2" in state.mistake and own_source.current() is None


def test_a_file_with_the_name_of_a_page_is_refused(opened, tmp_path):
    (tmp_path / "glossary.py").touch()
    with pytest.raises(ImproperlyConfigured, match=r"Rename glossary\.py"):
        opened(tmp_path / "glossary.py")


@pytest.mark.soak
def test_pictures_and_searches_follow_a_package_and_its_service(tmp_path, statics):
    folder = write_files(tmp_path / "raft", PINGS)
    with served(folder, statics) as site:
        assert site.first_line == "Loaded raft."
        write_files(folder, {"services/quorums.py": "def majority(n):\n    return 1 // 0"})
        assert site.next_line().startswith("services/quorums.py, line 2: ZeroDivisionError")
        labelled = changed("rules.py", "(Message)", '(Message, label=f"Ping {majority(3)}")')
        write_files(folder, SEVEN | labelled)
        while site.next_line() != "Loaded raft.":
            pass
        wait_for(lambda: b"Ping 7" in urlopen(f"{site.url}run.txt?seed=1").read(), "the run")
        assert site.search("raft/?") == "found"
