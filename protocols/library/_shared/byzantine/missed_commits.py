"""The situation after a commit that a partition keeps from some replicas."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from protocols.kernel import NetworkView, Problem


def after_commit(
    problem: Problem, view: NetworkView, logs: Mapping[str, Sequence[str]], plural: str, done: str
) -> Problem:
    """“5 of 6 replicas have executed command c. Replica 0 cannot catch up.”

    `problem` is from `left_behind`. `logs` has what each replica has executed or decided. `done`
    may name the `{last}` entry of the longest log, and its `{length}`. Traitors are not counted.
    """
    most = max((log for one, log in logs.items() if one not in view.down | view.paused), key=len)
    count = sum(log[: len(most)] == most for one, log in logs.items() if one not in view.traitors)
    if not count:
        return problem
    who = f"{count} of {len(logs)} {plural} {'has' if count == 1 else 'have'}"
    what = done.format(last=most[-1], length=len(most))
    return problem._replace(sentence=f"{who} {what}. {problem.sentence}")
