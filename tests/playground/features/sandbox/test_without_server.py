"""What a saved page and a published folder contain of Python."""

import re
from html import unescape

import pytest
from django.test import Client

from playground.__main__ import main
from playground.features.sandbox.without_server import frame_template
from tests.support.serving import ROOT

PARLEY = (ROOT / "LICENSE").read_text("utf-8").strip()
PYTHON = (ROOT / "static/vendor/pyodide/LICENSE").read_text("utf-8").strip()


@pytest.mark.slow
def test_the_frame_has_the_servers_policy_before_its_script():
    (frame,) = re.findall(
        r'<iframe sandbox="allow-scripts" srcdoc="(.*?)"', frame_template(), re.DOTALL
    )
    head = unescape(frame).partition("<script")[0]
    (policy,) = re.findall(r'<meta http-equiv="Content-Security-Policy" content="(.*?)">', head)
    header = Client().get("/sandbox/frame.html")["Content-Security-Policy"]
    only_in_a_header = {"sandbox allow-scripts", "frame-ancestors 'self'"}
    assert set(policy.split("; ")) == set(header.split("; ")) - only_in_a_header


@pytest.mark.soak
@pytest.mark.parametrize("options", [(), ("--embed",), ("--changes",)], ids=str)
def test_a_saved_page_has_the_licences_of_what_it_contains(tmp_path, options):
    assert main(["export", "bully", *options, "--output", str(tmp_path / "run.html")]) == 0
    text = (tmp_path / "run.html").read_text("utf-8")
    assert PARLEY in unescape(text)
    assert (PYTHON in unescape(text)) == ("--changes" in options)
    assert len(text) < 11_500_000


def test_a_folder_has_the_licences_and_no_page_for_the_frame(published):
    licences = (published / "licences.txt").read_text("utf-8")
    assert PARLEY in licences and PYTHON in licences
    assert not list(published.rglob("frame.html"))
