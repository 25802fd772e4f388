"""Django's settings under different environment variables, each in a process of its own."""

from __future__ import annotations

import json
import os
import stat
import subprocess
import sys
from pathlib import Path

import pytest
from django.core.exceptions import ImproperlyConfigured

from playground.infrastructure.config import environment
from playground.infrastructure.config.secret_key import secret_key

ROOT = Path(__file__).resolve().parents[2]
KEY = "0123456789-abcdefghijklmnopqrstuvwxyz-ABCDEFGHIJKLMNOPQRSTUVWXYZ"
ASK = """
import json
from playground import settings as s
names = ["DEBUG", "ALLOWED_HOSTS", "SECURE_SSL_REDIRECT", "SECURE_HSTS_SECONDS"]
print(json.dumps({name: getattr(s, name) for name in names}))
"""


def run(*command: str, **env: str) -> subprocess.CompletedProcess[str]:
    bare = {k: v for k, v in os.environ.items() if not k.startswith("PARLEY_")}
    return subprocess.run(
        [sys.executable, "-W", "error", *command],
        cwd=ROOT,
        env={**bare, **env},
        capture_output=True,
        text=True,
        check=False,
    )


def asked(**env: str) -> dict[str, object]:
    return json.loads(run("-c", ASK, **env).stdout)


@pytest.mark.slow
def test_nothing_set_is_safe_and_local() -> None:
    assert asked() == {
        "DEBUG": False,
        "ALLOWED_HOSTS": ["localhost", "127.0.0.1", "[::1]"],
        "SECURE_SSL_REDIRECT": False,
        "SECURE_HSTS_SECONDS": 0,
    }


@pytest.mark.slow
def test_a_public_address_brings_https() -> None:
    found = asked(PARLEY_BASE_URL="https://parley.example", PARLEY_HOSTS="10.0.0.7, other.example")
    assert found["ALLOWED_HOSTS"] == ["parley.example", "10.0.0.7", "other.example"]
    assert found["SECURE_SSL_REDIRECT"] is True
    assert found["SECURE_HSTS_SECONDS"] == 63_072_000


@pytest.mark.slow
def test_the_deployment_check_finds_nothing() -> None:
    env = {"PARLEY_BASE_URL": "https://parley.example", "PARLEY_SECRET_KEY": KEY}
    env["PARLEY_HSTS"] = "preload"
    checked = run("manage.py", "check", "--deploy", "--fail-level", "DEBUG", **env)
    assert checked.returncode == 0, checked.stderr
    assert "no issues (0 silenced)" in checked.stdout


GET = """
import django; django.setup()
from django.test import Client
web = Client(headers={"host": "parley.example"})
page = web.get("/healthz", secure=True)
print(page["Strict-Transport-Security"])
print(web.get("/?a=1").status_code, web.get("/?a=1")["Location"])
print(web.get("/healthz").status_code)
"""


@pytest.mark.soak
@pytest.mark.parametrize(("hsts", "subdomains"), [("", False), ("subdomains", True)])
def test_only_preload_asks_for_the_preload_list(hsts: str, subdomains: bool) -> None:
    names = "s.SECURE_HSTS_SECONDS, s.SECURE_HSTS_INCLUDE_SUBDOMAINS, s.SECURE_HSTS_PRELOAD"
    code = f"from playground import settings as s; print({names})"
    said = run("-c", code, PARLEY_BASE_URL="https://parley.example", PARLEY_HSTS=hsts)
    assert said.stdout == f"63072000 {subdomains} False\n", said.stderr


@pytest.mark.slow
def test_a_public_server_speaks_https_alone(tmp_path: Path) -> None:
    env = {"DJANGO_SETTINGS_MODULE": "playground.settings", "PARLEY_STATIC_ROOT": str(tmp_path)}
    env["PARLEY_HSTS"] = "preload"
    said = run("-c", GET, PARLEY_BASE_URL="https://parley.example", PARLEY_SECRET_KEY=KEY, **env)
    assert said.stdout.splitlines() == [
        "max-age=63072000; includeSubDomains; preload",
        "301 https://parley.example/?a=1",
        "200",
    ], said.stderr


@pytest.mark.slow
def test_debug_must_be_asked_for() -> None:
    assert asked(PARLEY_DEBUG="1")["DEBUG"] is True
    assert asked(PARLEY_DEBUG="no")["DEBUG"] is False


@pytest.mark.parametrize("url", ["parley.example", "ftp://x", "https://", "https://x/path"])
def test_an_address_that_is_none_is_said(url: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PARLEY_BASE_URL", url)
    with pytest.raises(ImproperlyConfigured, match="PARLEY_BASE_URL"):
        environment.read()


@pytest.mark.parametrize(("lab", "url"), [("yes", "redis://x"), ("workers", "")])
def test_lab_workers_are_reached_over_redis(
    lab: str, url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PARLEY_LAB", "workers")
    monkeypatch.setenv("REDIS_URL", "redis://x")
    assert environment.read().lab_workers
    monkeypatch.setenv("PARLEY_LAB", lab)
    monkeypatch.setenv("REDIS_URL", url)
    with pytest.raises(ImproperlyConfigured, match="PARLEY_LAB"):
        environment.read()


@pytest.mark.parametrize(
    ("name", "url"), [("REDIS_URL", "redis://x"), ("DATABASE_URL", "postgres://x@/y")]
)
def test_a_server_whose_package_is_missing_is_said(
    name: str, url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(environment, "find_spec", lambda _: None)
    monkeypatch.setenv("DATABASE_URL", "sqlite:///none")
    environment.read()
    monkeypatch.setenv(name, url)
    with pytest.raises(ImproperlyConfigured, match=rf"{name} .*parley\[cluster\]"):
        environment.read()


def test_the_address_that_is_listened_at_is_answered(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("PARLEY_BASE_URL", raising=False)
    monkeypatch.delenv("PARLEY_HOSTS", raising=False)
    monkeypatch.setenv("PARLEY_LISTEN", "192.168.1.20")
    assert environment.read().hosts == [*environment.LOCAL_HOSTS, "192.168.1.20"]
    monkeypatch.setenv("PARLEY_LISTEN", "0.0.0.0")
    assert environment.read().hosts == [*environment.LOCAL_HOSTS]


def test_the_key_is_made_once_and_for_its_owner_alone(tmp_path: Path) -> None:
    path = tmp_path / "var" / "secret-key"
    key = secret_key(None, path)
    assert len(key) > 60
    assert secret_key(None, path) == key
    assert stat.S_IMODE(path.stat().st_mode) == 0o600
    assert list(path.parent.iterdir()) == [path]
    assert secret_key("given", path) == "given"
