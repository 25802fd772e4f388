"""A challenge that one dropped message solves."""

from tests.support.browser.stage import Stage

ALONE = "/two-generals/?r=3#goal=agreement&with=drop.1"


def lose(stage: Stage, name: str) -> None:
    stage.grasp(name)
    stage.after(lambda: stage.action("drop").click())
