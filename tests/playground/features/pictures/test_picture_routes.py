"""The routes of pictures: their files, headers and errors."""

from dataclasses import replace
from io import BytesIO

import pytest
import segno
from django.test import Client
from PIL import Image

from playground.features.pages.protocol_list import first_scenario
from playground.infrastructure.render_pool import render_limits
from playground.infrastructure.render_pool.qr_code import QUIET
from protocols import Run, parse, pictures

pytestmark = pytest.mark.slow


@pytest.fixture
def web() -> Client:
    return Client(headers={"host": "localhost"})


@pytest.mark.parametrize(
    ("suffix", "content_type"),
    [
        ("svg", "image/svg+xml"),
        ("png", "image/png"),
        ("gif", "image/gif"),
        ("mmd", "text/plain; charset=utf-8"),
        ("txt", "text/plain; charset=utf-8"),
        ("json", "application/json"),
    ],
)
def test_any_site_may_show_and_cache_a_file(web: Client, suffix: str, content_type: str) -> None:
    address = f"/two-generals/run.{suffix}?r=1"
    answer = web.get(address)
    assert (answer.status_code, answer["Content-Type"]) == (200, content_type)
    assert b"http://localhost/two-generals/?variant=chain" in answer.content
    again = web.get(address, headers={"if-none-match": answer["ETag"]})
    assert again.status_code == 304
    for one in (answer, again):
        assert one["Cross-Origin-Resource-Policy"] == "cross-origin"
        assert one["Cache-Control"] == "no-cache"


@pytest.mark.parametrize(
    "query",
    ["theme=dark&ticks=2-9&events=30", "ticks=2-9&amp;events=30&amp;theme=dark&fbclid=x"],
)
def test_options_alone_apply_to_the_first_preset(web: Client, query: str) -> None:
    options = pictures.PictureOptions("dark", (2, 9), 30, "http://localhost")
    run = Run(parse(first_scenario("raft"))).finish()
    assert web.get(f"/raft/run.svg?{query}").text == pictures.svg(run, options)


@pytest.mark.parametrize(
    ("rules", "fragment"),
    [
        (
            "goal=agreement&with=drop.1,delay.2&locked=1",
            "goal=agreement&with=drop.1,delay.2&locked&",
        ),
        ("goal=a.decision=hold", "goal=a.decision=hold&"),
        ("goal=hello&with=drop.1", ""),
    ],
)
def test_the_link_in_a_file_keeps_a_valid_challenge(web: Client, rules: str, fragment: str) -> None:
    link = web.get(f"/two-generals/run.json?r=1&events=3&{rules}").json()["link"]
    assert link.endswith(f"&seed=1#{fragment}e=3")


@pytest.mark.parametrize(
    ("address", "status", "words"),
    [
        ("/rafft/run.svg", 404, "Known: raft"),
        ("/raft/run.jpg", 404, "Known: svg, png"),
        ("/raft/run.svg?n=99", 400, "99"),
        ("/raft/preview.png?n=99", 400, "99"),
        ("/raft/run.svg?theme=blue", 400, "light, dark or print"),
        ("/raft/run.svg?ticks=5", 400, "such as 10-40"),
        ("/raft/run.svg?ticks=9-2", 400, "the smaller one first"),
        ("/raft/storyboard.svg?ticks=30-20", 400, "not “30-20”"),
        ("/raft/run.svg?events=-1", 400, "whole number"),
        ("/raft/slide.gif", 404, "Known: svg, png."),
        ("/raft/slide.svg?view=votes", 400, "log_entries"),
        ("/raft/storyboard.gif", 404, "Known: svg, png."),
        ("/raft/storyboard.svg?panels=1,2,3,4,5,6,7", 400, "at most 6 ticks"),
        ("/raft/storyboard.svg?panels=soon", 400, "such as 8,17,26"),
        ("/raft/storyboard.svg?panels=3,9999", 400, "not 9999"),
        ("/raft/storyboard.svg?ticks=3,9", 400, "write panels="),
        ("/raft/storyboard.png?view=votes", 400, "log_entries"),
        ("/raft/view.svg?view=votes&event=0", 400, "not shown at tick 0"),
        ("/raft/view.svg?event=last", 400, "whole number"),
        ("/preview.png?page=hello", 400, "Known: parley"),
        ("/qr.svg", 400, "path of a run"),
        ("/qr.svg?path=//other.example/", 400, "path of a run"),
        ("/qr.svg?path=/raft/?n=99", 400, "99"),
        pytest.param("/qr.svg?path=/raft/%23" + "e" * 3_000, 400, "short link", id="long"),
    ],
)
def test_a_bad_address_gets_a_sentence(web: Client, address: str, status: int, words: str) -> None:
    answer = web.get(address)
    assert (answer.status_code, answer["Content-Type"]) == (status, "text/plain; charset=utf-8")
    assert words in answer.text


@pytest.mark.parametrize(("limit", "status"), [("jobs_per_address_max", 429), ("jobs_max", 503)])
def test_at_a_limit_only_cached_files_are_sent(
    web: Client, monkeypatch: pytest.MonkeyPatch, limit: str, status: int
) -> None:
    web.get("/bully/run.txt?n=3&seed=2")
    monkeypatch.setattr(render_limits, limit, 0)
    assert web.get("/bully/run.txt?seed=2&n=3").status_code == 200
    refused = web.get("/bully/run.txt?seed=429503")
    assert (refused.status_code, refused["Retry-After"]) == (status, "60")
    assert refused["Cache-Control"] == "no-store"


@pytest.mark.parametrize("path", ["/s/ABCD2345", f"/{first_scenario('bully')}#e=4"])
def test_a_qr_code_has_the_absolute_link(web: Client, path: str) -> None:
    code = segno.make(f"http://localhost{path}", error="m", micro=False)
    image = Image.open(BytesIO(web.get("/qr.png", {"path": path}).content)).convert("L")
    squares = image.resize(code.symbol_size(border=QUIET), Image.Resampling.NEAREST).tobytes()
    assert list(squares) == [0 if dark else 255 for row in code.matrix_iter() for dark in row]
    assert "<svg" in web.get("/qr.svg", {"path": path}).text


def test_views_and_storyboards_take_their_options(web: Client) -> None:
    run = Run(parse("byzantine-generals/?n=5&m=2"))
    query = "n=5&m=2&theme=dark&view=majorities%3A2"
    options = pictures.PictureOptions("dark", origin="http://localhost", view="majorities:2")
    view = web.get(f"/byzantine-generals/view.svg?{query}&event=30").text
    assert view == pictures.view_svg(run, replace(options, events=31))
    storyboard = web.get(f"/byzantine-generals/storyboard.svg?{query}&panels=3%2C%209").text
    assert storyboard == pictures.storyboard_svg(run, replace(options, panels=(3, 9)))
    assert web.get(f"/byzantine-generals/slide.svg?{query}").text == pictures.slide_svg(
        run, options
    )
