"""Host names as an operator writes them fit the headers that browsers send."""

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.test import Client, override_settings

from playground.infrastructure.config import environment
from playground.infrastructure.security.origin import allowed


@pytest.mark.parametrize(
    ("written", "sent"),
    [
        ("http://gymnasium-köln.example", "xn--gymnasium-kln-smb.example"),
        ("http://Straße.example:8080/", "xn--strae-oqa.example:8080"),
        ("HTTP://Parley.Example", "parley.example"),
        ("http://[FD00:0:0::0020]:8000", "[fd00::20]:8000"),
    ],
)
def test_pages_and_sockets_open(written: str, sent: str, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setenv("PARLEY_BASE_URL", written)
    found = environment.read()
    assert found.base_url == f"http://{sent}"
    with override_settings(ALLOWED_HOSTS=found.hosts, BASE_URL=found.base_url):
        assert Client(headers={"host": sent}).get("/protocols.json").status_code == 200
        headers = [(b"host", sent.encode()), (b"origin", f"http://{sent}".encode())]
        assert allowed({"headers": headers})


def test_the_other_variables_are_converted_too(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setenv("PARLEY_LISTEN", "fd00::20")
    monkeypatch.setenv("PARLEY_HOSTS", ".köln.example, [fd00::21], *")
    assert environment.read().hosts[3:] == ["[fd00::20]", ".xn--kln-sna.example", "[fd00::21]", "*"]


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("PARLEY_BASE_URL", "http://fd00::20"),
        ("PARLEY_BASE_URL", "http://[fd00::20"),
        ("PARLEY_HOSTS", "kö ln.example"),
        ("PARLEY_HSTS", "yes"),
    ],
)
def test_an_invalid_value_names_its_variable(
    name: str, value: str, monkeypatch: pytest.MonkeyPatch
):
    monkeypatch.setenv(name, value)
    with pytest.raises(ImproperlyConfigured, match=name):
        environment.read()
