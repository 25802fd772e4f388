"""Selecting the step at which a bug acts says what the correct rule would do."""

import pytest
from playwright.sync_api import expect

import protocols

LONGEST_LOG = f"/{protocols.preset('raft', 'longest-log').text}"


@pytest.mark.parametrize("fragment", ["", "#step=99"])
def test_only_the_message_that_the_bug_mishandles_has_the_sentence(page, fragment):
    page.goto(LONGEST_LOG + fragment)
    expect(page.locator('.dg-remark[data-kind="bug"]')).to_be_visible()
    expect(page.locator("#why-panel")).not_to_have_attribute("aria-busy", "true")
    selected = page.locator("#selected")
    page.locator('.dg-arrow[data-name^="s1~s3.RequestVote"]').last.focus()
    expect(selected).to_contain_text("Without the bug: S3 refuses to vote for S1 in term 3.")
    page.locator('.dg-arrow[data-name^="s3~s1.VoteReply"]').last.focus()
    expect(selected).not_to_contain_text("Without the bug")
