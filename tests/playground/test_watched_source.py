"""`parley FILE` gives the file's code to its author's browser, and to nobody else."""

import json

import pytest

from playground.features.watched_file import views
from playground.infrastructure.child_processes import own_source


@pytest.fixture
def ask(rf, settings, monkeypatch):
    settings.ALLOWED_HOSTS = ["*"]
    monkeypatch.setenv(own_source.VARIABLE, "")  # so that it is removed afterwards
    own_source.publish("lock.py", {"lock.py": "# the solution"})
    local = {"HTTP_HOST": "127.0.0.1:8000", "REMOTE_ADDR": "127.0.0.1"}
    return lambda **other: views.source(rf.get("/watched-file/source", **local | other))


def test_the_author_gets_the_code(ask):
    assert json.loads(ask().content) == {"main": "lock.py", "files": {"lock.py": "# the solution"}}


@pytest.mark.parametrize(
    "other",
    [
        {"REMOTE_ADDR": "192.168.1.7"},
        {"HTTP_HOST": "tunnel.example"},
        {"HTTP_X_FORWARDED_FOR": "192.0.2.1"},
    ],
)
def test_another_computer_is_told_the_command(ask, other):
    response = ask(**other)
    assert response.status_code == 403 and b"parley export" in response.content


def test_nobody_gets_the_code_of_a_server_with_a_public_address(ask, settings):
    settings.BASE_URL = "https://tunnel.example"
    assert ask().status_code == 403
