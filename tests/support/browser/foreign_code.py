"""A link with somebody else's protocol, and the line that says so."""

from playwright.sync_api import expect

from tests.support.own_file.billing_incident import BILLING, MAIN, QUERY
from tests.support.own_file.source_links import source_fragment

WORDS = "&title=Charged+twice&note=13:The+store+refuses+the+credit.&note=20:Billing+charges+again."
FOREIGN = "This protocol is not part of Parley."
IS_ON_TOP = """line => {
    const { left, top, height } = line.getBoundingClientRect();
    return line.contains(document.elementFromPoint(left + 20, top + height / 2));
}"""


def billing_link(code=BILLING, words=WORDS):
    return f"/new/?{QUERY}{source_fragment({'main': MAIN, 'files': {MAIN: code}})}{words}"


def button(page, name):
    return page.get_by_role("button", name=name, exact=True)


def assert_says_foreign(page):
    line = page.locator("#code-origin strong")
    expect(line).to_have_text(FOREIGN)
    expect(line).to_be_in_viewport(ratio=1)
    assert line.evaluate(IS_ON_TOP)
