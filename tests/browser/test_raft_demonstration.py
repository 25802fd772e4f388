"""The two most common demonstrations of Raft, made through the page's controls."""

from playwright.sync_api import Locator, Page, expect

from tests.support.browser.stage import Stage, promised

S1_LEADS = "/raft/?n=3&until=400&do=fire:s1.election@2"


def field(page: Page, name: str) -> Locator:
    return page.locator(f'#node th:text-is("{name}") + td')


def test_the_other_servers_elect_a_new_leader_when_the_leader_is_isolated(page: Page):
    stage = Stage(page).open(S1_LEADS)
    page.keyboard.press("End")
    expect(stage.head("s1")).to_contain_text("leader, term 1")
    stage.seize("s1")
    stage.after(stage.action("cut").click)
    page.keyboard.press("End")
    others = stage.head("s2").or_(stage.head("s3"))
    expect(others.filter(has_text="leader, term 2")).to_have_count(1)
    expect(others.filter(has_text="follower, term 2")).to_have_count(1)
    expect(stage.head("s1")).to_contain_text("leader, term 1")


def test_a_server_keeps_its_log_term_and_vote_through_a_crash_and_a_restart(page: Page):
    stage = Stage(page).open(f"{S1_LEADS}&do=request:s1:submit:command=a@6")
    page.keyboard.press("End")
    stage.seize("s2")
    for action, kind, status in (
        ("crash", "node-crashed", "down"),
        ("recover", "node-recovered", "up"),
    ):
        stage.after(stage.action(action).click)
        # Parley sends a command after the crash, and S2 gets it soon after its restart.
        stage.seek([one.kind for one in promised(stage.text()).events].index(kind) + 1)
        stage.seize("s2")
        expect(stage.head("s2")).to_have_attribute("data-status", status)
        expect(page.locator('#node [data-field="log"] .entry')).to_have_text(["1a"])
        expect(field(page, "term")).to_have_text("1")
        expect(field(page, "voted for")).to_have_text("s1")


def test_the_map_does_not_call_a_crashed_leader_a_follower(page: Page):
    Stage(page).open(f"{S1_LEADS}&do=crash:s1@10")
    page.keyboard.press("End")
    page.locator("#view-map").click()
    server = page.locator('.mp-node[data-id="s1"]')
    expect(server).to_have_accessible_name("S1, down, since tick 10")
    server.click()
    expect(page.locator("#node")).to_contain_text("Persisted: log, term, voted for.")
