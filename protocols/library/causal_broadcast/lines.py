"""Causal broadcast: a node stores each broadcast as a line with its author, such as “1: hooray”."""


def line_of(author: str, text: str) -> str:
    return f"{author}: {text}"


def author_of(line: str) -> str:
    return line.partition(":")[0]


def text_of(line: str) -> str:
    return line.partition(": ")[2]
