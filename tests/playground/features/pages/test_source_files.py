"""The library's source, as the editor gets it."""

import json
import re

import pytest
from django.test import Client

from tests.support.serving import ROOT


def first_source(slug):
    page = Client().get(f"/{slug}/edit/").text
    return json.loads(re.search(r'<script id="first-source"[^>]*>(.*?)</script>', page)[1])


def package(name):
    paths = (ROOT / "protocols/library" / name).glob("*.py")
    return {f"library/{name}/{path.name}": path.read_text("utf-8") for path in paths}


def files(*paths):
    return {path: (ROOT / "protocols" / path).read_text("utf-8") for path in paths}


def test_the_editor_gets_the_whole_package_and_its_shared_files():
    source, acceptors = first_source("paxos"), "library/_shared/paxos/paxos_acceptors.py"
    shared = [path for path in source["files"] if path.startswith("library/_shared/")]
    assert (source["main"], source["rule_files"]) == ("library/paxos.py", [acceptors])
    assert source["files"] == package("paxos") | files(*shared)
    assert acceptors in shared
    assert not [path for path in shared if "/raft/" in path]


def test_a_service_is_among_the_rules_only_if_the_protocol_runs_its_handlers():
    source = first_source("raft-membership")
    assert source["rule_files"] == ["services/raft_core.py"]
    assert "services/raft_core.py" in source["files"]
    assert first_source("raft")["rule_files"] == []


def test_the_address_of_a_protocol_has_all_its_files_and_the_rules_first():
    response = Client().get("/source/library/raft.py")
    assert response["Content-Type"] == "text/plain; charset=utf-8"
    assert response.text.startswith("# ===== library/raft/rules.py =====")
    assert all(text in response.text for text in package("raft").values())


@pytest.mark.parametrize("path", ["library/raft", "library/raft/", "library.py", "services.py"])
def test_a_folder_is_not_served(path):
    assert Client().get(f"/source/{path}").status_code == 404


def test_a_shared_file_comes_with_the_packages_that_import_it_and_has_an_address():
    path = "library/_shared/storage/repeated_updates.py"
    text = (ROOT / "protocols" / path).read_text("utf-8")
    assert first_source("primary-backup")["files"][path] == text
    assert Client().get(f"/source/{path}").text == text
    assert text in Client().get("/source/library/primary_backup.py").text
    assert Client().get("/source/library/_shared.py").status_code == 404
