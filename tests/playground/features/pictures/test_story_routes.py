"""The texts of link previews, and how a sender's title and notes reach an exported picture."""

from urllib.parse import quote

import pytest
from asgiref.sync import async_to_sync
from django.http import HttpResponse
from django.test import AsyncClient, Client

from playground.features.pictures.views import WORDS_MAX_BYTES
from tests.pictures.test_story import FOLD, PARTITION
from tests.playground.features.pages.test_link_preview import CRAWLER, tags
from tests.support.longest_words import LONGEST

pytestmark = pytest.mark.slow

QUERY = PARTITION.partition("?")[2]
WORDS = "title=Stranger&note=30f:Stranger"


@pytest.fixture
def web(settings) -> Client:
    settings.ALLOWED_HOSTS = ["testserver"]
    return Client()


def post(file: str, body: str, origin: str = "http://testserver") -> HttpResponse:
    send = async_to_sync(AsyncClient().post)
    return send(f"/raft/{file}?{QUERY}", body, "text/plain", headers={"origin": origin})


def test_a_chat_and_the_share_dialog_get_the_same_fault_and_outcome(web: Client) -> None:
    page = tags(web.get(f"/{PARTITION}", headers=CRAWLER).text)
    texts = web.get(f"/raft/preview.json?{QUERY}").json()
    assert texts["title"] == "Raft with a partition"
    assert page["og:title"] == f"{texts['title']} · Parley"
    assert page["og:description"] == texts["description"]
    assert "S5 still acts as the leader" in texts["description"]


def test_a_browser_gets_the_fault_without_a_simulation(web: Client) -> None:
    assert "partition" in tags(web.get(f"/{PARTITION}").text)["title"].lower()


@pytest.mark.parametrize("extra", [WORDS, "words=title%3DStranger"])
def test_no_address_shows_a_strangers_words(web: Client, extra: str) -> None:
    page = web.get(f"/{PARTITION}&{extra}", headers=CRAWLER)
    assert "Stranger" not in str(tags(page.text))
    for file in ("run.svg", "run.txt", "run.json", "slide.svg", "storyboard.svg", "preview.json"):
        assert "Stranger" not in web.get(f"/raft/{file}?{QUERY}&{extra}").text


@pytest.mark.parametrize("file", ["run.svg", "run.mmd", "slide.svg", "storyboard.svg"])
def test_posted_words_are_only_in_their_own_answer(web: Client, file: str) -> None:
    answer = post(file, WORDS)
    note = ">Stranger" if file == "storyboard.svg" else "Note: Stranger"
    assert note in answer.text and answer["Cache-Control"] == "no-store"
    assert "Stranger" not in web.get(f"/raft/{file}?{QUERY}").text


@pytest.mark.usefixtures("web")
def test_another_site_and_too_many_words_get_a_sentence() -> None:
    foreign = post("run.svg", WORDS, "https://other.example")
    assert foreign.status_code == 403 and "Only the pages of this server" in foreign.text
    long = post("run.svg", "a" * (WORDS_MAX_BYTES + 1))
    assert long.status_code == 400 and "Shorten some notes" in long.text
    assert post("preview.png", WORDS).status_code == 405


@pytest.mark.soak
@pytest.mark.usefixtures("web")
@pytest.mark.parametrize("file", ["storyboard.svg", "run.svg", "slide.png"])
def test_the_longest_notes_get_their_picture(file: str) -> None:
    answer = post(file, LONGEST.fields)
    assert answer.status_code == 200, answer.text
    assert file.endswith("png") or answer.text.count(quote(LONGEST.notes["1"])) >= 20


def test_show_all_folds_nothing(web: Client) -> None:
    assert FOLD in web.get(f"/raft/run.txt?{QUERY}").text
    assert FOLD not in web.get(f"/raft/run.txt?{QUERY}&show=all").text
    assert "“all”" in web.get(f"/raft/run.txt?{QUERY}&show=some").text
