"""A second `parley FILE` starts while the first one runs."""

import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path
from urllib.request import urlopen

import pytest

from playground.infrastructure.database.single_process import why_not
from tests.support.own_file.texts import GOOD
from tests.support.serving import ROOT, environment

# As `parley` with a data folder of its own, and the static files that the tests have collected.
PARLEY = """
import os, pathlib
from playground.infrastructure.config import folders
usual = folders.folders()
folders.folders = lambda: usual._replace(data=pathlib.Path(os.environ["DATA"]))
from playground import __main__
from playground.cli import serve_command
serve_command.prepare = serve_command.create_tables
__main__.main()
"""


@pytest.mark.soak
def test_each_file_gets_a_server_and_a_database(tmp_path: Path, statics: Path):
    with ExitStack() as running:
        for name in ("first", "other"):
            (tmp_path / f"{name}.py").write_text(GOOD, "utf-8")
            command = [sys.executable, "-c", PARLEY, tmp_path / f"{name}.py", "--no-browser"]
            env = environment(statics, DATA=str(tmp_path))
            server = subprocess.Popen(command, cwd=ROOT, env=env, stdout=subprocess.PIPE, text=True)
            running.enter_context(server)
            running.callback(server.terminate)
            said = ""
            while (line := server.stdout.readline()) and not line.startswith("Parley: "):
                said += line
            assert ("short links in parley-2.sqlite3" in said) == (name == "other")
            with urlopen(line.split()[1]) as page:
                assert page.url.endswith(f"/{name}/")
        assert {one.name for one in tmp_path.glob("*.sqlite3")} == {
            "parley.sqlite3",
            "parley-2.sqlite3",
        }


def test_an_installed_parley_gives_no_advice_about_a_checkout(settings):
    settings.FOLDERS = settings.FOLDERS._replace(installed=True)
    advice = why_not(Path("parley.sqlite3"))
    assert "DATABASE_URL" in advice and "./dev" not in advice
