"""Servers that start from one checkout share its collected static files."""

import gzip
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from playground.cli import serve_command


@pytest.fixture
def script(tmp_path, settings, monkeypatch) -> Path:
    """The only static file of a checkout."""
    (tmp_path / "static").mkdir()
    settings.STATICFILES_DIRS = [tmp_path / "static"]
    settings.STATIC_ROOT = str(tmp_path / "collected")
    settings.STORAGES = {"staticfiles": {"BACKEND": settings.HASHED}}
    monkeypatch.setattr(serve_command, "create_tables", lambda: None)
    file = tmp_path / "static/page.js"
    file.write_text("first();" * 1000)
    return file


def test_no_server_rewrites_a_file_that_another_has_measured(script, settings):
    def start(_=None):
        serve_command.prepare()
        files = Path(settings.STATIC_ROOT).glob("page*")
        return {one.name: (one.stat().st_size, one.stat().st_ctime_ns) for one in files}

    with ThreadPoolExecutor(4) as servers:
        seen = list(servers.map(start, range(4)))
    assert seen == [start()] * 4
    assert "page.js.gz" in seen[0] and all(size for size, _ in seen[0].values())


def test_a_changed_file_is_collected_at_the_next_start(script, settings):
    serve_command.prepare()
    script.write_text("second();" * 1000)
    serve_command.prepare()
    copies = Path(settings.STATIC_ROOT).glob("page.*.js.gz")
    assert script.read_bytes() in [gzip.decompress(one.read_bytes()) for one in copies]
