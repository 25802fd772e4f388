"""The ways in which a request fails."""

import re
from contextlib import contextmanager

from playwright.sync_api import expect

PROXY_PAGE = "<html><head><title>502 Bad Gateway</title></head><body><h1>nginx</h1></body></html>"
FAILURES = {
    "error status": lambda route: route.fulfill(status=500, body=""),
    "proxy's page": lambda route: route.fulfill(
        status=502, content_type="text/html", body=PROXY_PAGE
    ),
    "lost connection": lambda route: route.abort(),
    "no answer": lambda _: None,
}
COMPLAINT = re.compile("answered with error 50|did not answer")
BROWSER_COMPLAINTS = "Failed to load resource|htmx|timeout|Failed to fetch"
LONGER_THAN_ANY_WAIT_MS = 100_000


@contextmanager
def failed(page, pattern, way, act):
    """The request that `act` makes has failed in this way. "no answer" needs `page.clock`."""
    page.route(pattern, FAILURES[way])
    with page.expect_request(pattern):
        act()
    if way == "no answer":
        page.clock.fast_forward(LONGER_THAN_ANY_WAIT_MS)
    yield
    page.unroute(pattern)


def close_complaint(page):
    expect(page.get_by_role("alertdialog")).to_contain_text(COMPLAINT)
    page.get_by_role("alertdialog").get_by_role("button", name="Close").click()
