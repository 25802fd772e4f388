"""The part of a saved web page that is the same for all runs, and its routes."""

import os
import re
import subprocess
import sys

import pytest
from django.test import Client

from playground.features.web_page.saved_page import saved_page, subject_of
from playground.features.web_page.shell import shell
from protocols import catalogue, describe, parse
from tests.support.house import ROOT
from tests.support.variants import sampled


@pytest.mark.parametrize(("name", "embed"), [("stage", False), ("embed", True)])
def test_the_server_offers_the_shell_with_its_markers_and_licence(client: Client, name, embed):
    response = client.get(f"/web-page/{name}.txt")
    assert response["Content-Type"].startswith("text/plain")
    assert response.text == shell(embed)
    assert re.findall("<!--(.*?)-->", response.text) == [
        f"parley:{marker}" for marker in ("head", "picture", "run", "python")
    ]
    assert (ROOT / "LICENSE").read_text("utf-8") in response.text
    again = client.get(f"/web-page/{name}.txt", headers={"If-None-Match": response["ETag"]})
    assert again.status_code == 304
    assert client.get("/web-page/other.txt").status_code == 404


@pytest.mark.slow
def test_the_shell_needs_no_settings():
    code = (
        "from django.conf import settings; from playground.features.web_page.shell import shell\n"
        "assert 'Stop at tick' in shell(False) and shell(True) and not settings.configured"
    )
    environment = {**os.environ, "DJANGO_SETTINGS_MODULE": ""}
    subprocess.run([sys.executable, "-c", code], cwd=ROOT, env=environment, check=True)


@pytest.mark.soak
@pytest.mark.parametrize("slug", sampled(catalogue()))
def test_free_play_and_the_first_scenario_take_about_a_megabyte_at_most(slug):
    for link in (describe(slug)["free_play"], describe(slug)["presets"][0]["query"]):
        page = saved_page(subject_of(parse(link)), link, changes=False, embed=False)
        assert len(page.encode()) < 1_200_000  # a minute of Mysticeti's DAG has the most
