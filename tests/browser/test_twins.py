"""A user makes a Raft server a traitor that runs as two copies."""

from playwright.sync_api import Page, expect

from tests.support.browser.stage import Stage

SECOND = "S2\N{PRIME}"


def test_a_selected_node_runs_as_two_copies_and_the_switch_takes_them_back(page: Page):
    # A compared run keeps its end, and a twin then begins at its start.
    stage = Stage(page).open("/raft/?n=3&until=12#e=6&vs=n=3%26until=11")
    captions, copies = page.locator(".dg-twin-side"), page.locator(".dg-copy")

    switch = page.get_by_role("switch", name="Traitor: S2")
    heads = [one.bounding_box() for one in page.locator(".dg-node").all()]
    stage.seize("s2")
    stage.after(page.get_by_role("button", name="Run it as two copies").click)
    assert [one.bounding_box() for one in page.locator(".dg-node").all()] == heads
    expect(switch).to_be_checked()
    expect(stage.head("s2")).to_contain_text("traitor: runs as two copies")
    expect(captions).to_have_text(["S2 talks only to S1", f"{SECOND} talks only to S3"])

    stage.seize("s2")
    copies.last.click()
    stage.after(page.get_by_role("button", name="Trigger the election timeout now").click)
    expect(stage.arrow("s2_b~s3.RequestVote")).to_be_attached()

    stage.seize("s2")
    stage.action("twin").click()
    page.get_by_role("checkbox", name="S1").check()
    stage.after(lambda: page.keyboard.press("Enter"))
    expect(captions).to_have_text(["S2 talks to no node", f"{SECOND} talks only to S1 and S3"])

    stage.after(switch.click)
    assert stage.changes() == []
    expect(copies).to_have_count(0)
    expect(page.locator("#toasts")).to_contain_text("as if this node had never been a traitor")

    page.locator("#undo").click()
    page.locator("#view-map").click()
    expect(page.locator(".mp-node[data-status=traitor]")).to_have_count(2)
    stage.seek(0)
    expect(page.locator(".mp-node")).to_have_count(3)
