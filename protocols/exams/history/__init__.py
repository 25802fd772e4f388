"""Reads a history that a person has written, and checks it against three consistency models.

`notation` reads the text with the help of `jepsen`, `layout`, `decorations` and `doubts`, `checks`
gives the verdicts with the help of `orders` and `causal`, `reasons` explains a contradiction, and
`answer` puts all of it together for the page.
"""
