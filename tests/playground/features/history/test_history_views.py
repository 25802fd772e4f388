"""The server checks a history, and refuses a long one or one from another site's page."""

from asgiref.sync import async_to_sync
from django.test import AsyncClient

import protocols
from playground.infrastructure.render_pool import render_limits
from tests.support.own_file.texts import GOOD


def post(text, origin="http://testserver"):
    send = async_to_sync(AsyncClient().post)
    return send("/history/check", text, content_type="text/plain", headers={"origin": origin})


def test_a_text_gets_its_verdicts_or_a_refusal():
    verdicts = post("P1: W(x)1 R(x)⊥").json()["verdicts"]
    assert [one["outcome"] for one in verdicts] == ["no", "no", "no"]
    assert "at most 4,000 characters" in post("→" * 100_000).json()["mistake"]["sentence"]
    assert post("P1: W(x)1", origin="http://other.example").status_code == 403


def test_a_long_log_reaches_the_checker():
    log = "0 :invoke :write 1" + "\n\tat a.B.c(B.java:1)" * 5_000
    assert post(log).json()["verdicts"]
    assert "at most 120,000 bytes" in post(log.ljust(125_000)).json()["mistake"]["sentence"]


def test_a_refusal_names_the_limit_of_the_address(monkeypatch):
    monkeypatch.setattr(render_limits, "jobs_per_address_max", 0)
    monkeypatch.setattr(render_limits, "refusal_delay_seconds", 0)
    answer = post("P1: W(y)7")
    assert answer.status_code == 429
    assert "0 pictures, histories or tours from your IP address" in answer.text


def test_an_own_protocol_named_history_keeps_its_address(client):
    assert b"history-text" in client.get("/history/").content
    protocols.use_source("history.py", {"history.py": GOOD})
    try:
        page = client.get("/history/")
    finally:
        protocols.forget_source()
    assert page.status_code == 200 and b"history/?" in page.content
    assert b"history-text" not in page.content
