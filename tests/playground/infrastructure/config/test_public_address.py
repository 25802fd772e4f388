"""The address of `parley serve --public`, as people paste it."""

import pytest
from django.core.exceptions import ImproperlyConfigured

from playground.__main__ import parser
from playground.infrastructure.config import environment


@pytest.mark.parametrize(
    ("pasted", "origin"),
    [
        ("quiet-lake.tunnel.test", "https://quiet-lake.tunnel.test"),
        (" HTTPS://Parley.Example/\r\n", "https://parley.example"),
        ("<https://parley.example.:443/>", "https://parley.example"),
        ("parley.example:8443", "https://parley.example:8443"),
        ("http://parley.example:80", "http://parley.example"),
        ("köln.example", "https://xn--kln-sna.example"),
        ("192.0.2.20:8000", "http://192.0.2.20:8000"),
        ("https://[FD00:0::20]:8000/", "https://[fd00::20]:8000"),
    ],
)
def test_it_is_written_as_browsers_write_it(pasted: str, origin: str):
    assert parser().parse_args(["--public", pasted]).public == origin


@pytest.mark.parametrize(
    ("pasted", "said"),
    [
        ("https://parley.example/course/", "no path"),
        ("parley.example?n=3", "no path"),
        ("*.tunnel.test", "start the tunnel first"),
        ("0.0.0.0", "--listen"),
        ("raft.py", "not the name of a file"),
        *[
            (nonsense, "an address such as https://")
            for nonsense in (
                *("", "8000", "two words", "a..b", "https://", "tcp://parley.example"),
                *("parley.example:x", "parley.example:0", "me@parley.example", "[fd00::20"),
            )
        ],
    ],
)
def test_anything_else_gets_a_sentence(pasted: str, said: str, capsys: pytest.CaptureFixture[str]):
    with pytest.raises(SystemExit):
        parser().parse_args(["--public", pasted])
    sentence = capsys.readouterr().err.splitlines()[-1]
    assert said in sentence
    assert sentence.endswith(f"got {pasted!r}")


def test_it_replaces_the_base_url_and_trusts_no_proxy(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setenv("PARLEY_DEBUG", "0")
    monkeypatch.setenv("PARLEY_PUBLIC", "parley.example")
    monkeypatch.setenv("PARLEY_BASE_URL", "https://old.example")
    monkeypatch.setenv("PARLEY_LISTEN", "192.0.2.20")
    found = environment.read()
    assert found.base_url == "https://parley.example"
    assert found.proxies == ()


def test_debug_is_never_public(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setenv("PARLEY_PUBLIC", "parley.example")
    monkeypatch.setenv("PARLEY_DEBUG", "1")
    with pytest.raises(ImproperlyConfigured, match="PARLEY_DEBUG"):
        environment.read()
