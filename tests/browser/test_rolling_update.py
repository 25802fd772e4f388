"""Two workers behind nginx are updated in turn during a lesson, to a build with other names."""

import json
import re
from collections.abc import Iterator
from contextlib import ExitStack
from itertools import product
from pathlib import Path
from types import SimpleNamespace
from urllib.request import urlopen

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import Watch
from tests.support.browser.lesson import Profile, begin
from tests.support.forked_site import ForkedSite
from tests.support.local_servers import PostgresServer, nginx
from tests.support.serving import Site, migrate

# It is loaded with the first question.
VOTING = "bundles/room-polls-voting-and-host-buttons.content-hash.js"


def names(build: Path) -> dict[str, str]:
    return json.loads((build / "staticfiles.json").read_bytes())["paths"]


def renamed_build(build: Path, folder: Path) -> Path:
    """A copy with every hash reversed, in names and references: faster than a second build."""

    def renamed(text: bytes) -> bytes:
        return re.sub(rb'(?<=[."])[0-9a-f]{12}(?=[."]|$)', lambda found: found[0][::-1], text)

    for name in ["staticfiles.json", *names(build), *names(build).values()]:
        copy = folder / renamed(name.encode()).decode()
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_bytes(renamed((build / name).read_bytes()))
    return folder


@pytest.fixture
def workers(statics: Path, tmp_path: Path) -> Iterator[list[Site]]:
    with ExitStack() as stack:
        postgres = PostgresServer()
        stack.callback(postgres.stop)
        env = {"DATABASE_URL": postgres.database(), "PARLEY_STATIC_ARCHIVE": f"{tmp_path}/archive"}
        migrate(statics, **env)
        sites = []
        for name in ("first.log", "second.log"):
            sites.append(ForkedSite(statics, tmp_path / name, **env))
            stack.callback(sites[-1].stop)
        yield sites
    assert [one.complaints() for one in sites] == ["", ""]


@pytest.fixture
def site(workers: list[Site]) -> Iterator[SimpleNamespace]:
    """Browsers go to nginx. `watch` fails the test for each request or handshake that fails."""
    with nginx(*(one.port for one in workers)) as url:
        yield SimpleNamespace(url=url)


def test_the_next_question_reaches_every_phone(
    workers: list[Site], profile: Profile, statics: Path, tmp_path: Path, watch: Watch
):
    watch.allow("closed before the connection is established")  # the page gave up a slow attempt
    update = renamed_build(statics, tmp_path / "update")
    assert not {*names(statics).values()} & {*names(update).values()}
    lesson = begin(profile, reduced_motion="reduce")
    phones = [lesson.phone()]
    for worker in workers:
        worker.stop()
        worker.statics = update
        worker.start()
        phones.append(lesson.phone())
        for one, build in product(workers, (statics, update)):
            name = names(build)[VOTING]
            with urlopen(f"{one.url}static/{name}", timeout=10) as answer:
                assert answer.read() == (build / name).read_bytes()

    host = lesson.host.page
    with phones[0].page.expect_response(f"**/{names(statics)[VOTING]}"):
        host.get_by_role("button", name="Ask a question", exact=True).click()
        host.get_by_role("button", name="What does Lieutenant 1 decide?").click()
    for phone in phones:
        phone.page.locator("#question").get_by_role("radio", name="attack").check()
    expect(host.locator("#question")).to_contain_text("3 of 3 have voted")
