"""A teacher works at 127.0.0.1, and the class comes through a tunnel that ends TLS."""

import re
from collections.abc import Callable
from pathlib import Path
from urllib.parse import urlsplit

from playwright.sync_api import Page, expect

from tests.browser.conftest import Watch
from tests.support.browser.lesson import PHONE, RUN, at, open_lobby
from tests.support.browser.share import open_share
from tests.support.browser.stage import Stage
from tests.support.forked_site import ForkedSite
from tests.support.serving import Site
from tests.support.tunnel import Tunnel, free_port

CLIPBOARD = ["clipboard-read", "clipboard-write"]


def test_a_class_through_a_tunnel(
    person: Callable[..., Page], site: Site, statics: Path, watch: Watch, tmp_path: Path
):
    tunnel = Tunnel(free_port())
    public = ForkedSite(statics, tmp_path / "log", PARLEY_PUBLIC=tunnel.origin)
    watch.origins |= {urlsplit(tunnel.origin).netloc, urlsplit(public.url).netloc}
    host = Stage(person(permissions=CLIPBOARD))
    phone = Stage(person(viewport=PHONE, ignore_https_errors=True))
    try:
        with tunnel.to(public.port, tmp_path / "public"):
            host.open(f"{public.url}{RUN}#e=9")
            open_share(host.page)
            expect(host.page.locator(".share-status")).to_contain_text("Copied")
            link = host.page.evaluate("navigator.clipboard.readText()")
            assert link.startswith(f"{tunnel.origin}/{RUN}")
            host.page.keyboard.press("Escape")

            lobby = open_lobby(host.page)
            qr_code = lobby.get_by_label(re.compile("^QR code of "))
            address = (qr_code.get_attribute("aria-label") or "").split()[-1]
            assert address.startswith(f"{tunnel.origin}/j/")
            phone.page.goto(address)
            lobby.get_by_role("button", name="Begin").click()
            at(phone, 9)
            host.seek(21)
            at(phone, 21)
            expect(phone.page.locator("#polling-note")).to_be_hidden()
            host.page.get_by_role("button", name="Code and students").click()
            host.page.get_by_role("button", name="Copy the projector’s link").click()
            expect(host.page.locator("#room-copied")).to_contain_text("without notes")
            projector = host.page.evaluate("navigator.clipboard.readText()")
            assert projector.startswith(f"{tunnel.origin}/room/")
            phone.page.goto(projector)
            at(phone, 21)
            for one in (host, phone):
                one.page.goto("about:blank")
    finally:
        public.stop()
    assert not public.complaints()

    # A server without the setting, behind a tunnel that rewrites Host: only the socket is refused.
    watch.allow("WebSocket connection to|status of 403")
    with tunnel.to(site.port, tmp_path / "wrong", {}):
        phone.page.goto(link)
        expect(phone.page.locator("#connection")).to_contain_text("parley serve --public")
        phone.page.goto(f"{tunnel.origin}/join/#start")
        phone.page.get_by_role("button", name="Start the demonstration").click()
        error = phone.page.locator("#start-demonstration .error")
        expect(error).to_contain_text("parley serve --public")
        phone.page.goto("about:blank")  # or it may ask the closed tunnel for something
