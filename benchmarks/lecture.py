"""A question late in a lecture, for a whole class on one Wi-Fi: ./dev bench benchmarks/lecture.py

200 sockets follow a class at minute 45 of Raft, through one relay of 50 Mbit/s. The teacher causes
a fault and asks, all vote, the teacher reveals, and all reconnect as after a reload. A phone sees a
change once it has the events up to the playhead. It is back once it also has the later events and
the account. The phones draw nothing and load no files; with the relay they are one process beside
the server. PHONES and MINUTES make it smaller. Needs Linux.
"""

from __future__ import annotations

from time import process_time
from typing import Final

from benchmarks.support.school import Measure, judge, number, one_worker, percentile
from benchmarks.support.server_usage import cpu_s, peak_mb
from tests.support.rooms.lecture import MINUTES, PHONES, Lecture, give_lecture

REVEAL_MAX_S: Final = 1
"""for 99 % of the phones"""
RELOAD_MAX_S: Final = 10


async def main() -> list[Measure]:
    with one_worker() as school:
        (site,) = school.sites
        idle_mb, server_s, own_s = peak_mb(site), cpu_s(site), process_time()
        lecture = await give_lecture(site, number("PHONES", PHONES), number("MINUTES", MINUTES))
        return [
            *measures_of(lecture),
            Measure("the server's memory before the lecture", idle_mb, "MB"),
            Measure("the same at its peak", peak_mb(site), "MB"),
            Measure("processor time of the server", cpu_s(site) - server_s, "s"),
            Measure(
                "the same of the phones, the relay and the checks", process_time() - own_s, "s"
            ),
            Measure("lines in the server's log", school.complaints, "", 0),
        ]


def measures_of(lecture: Lecture) -> list[Measure]:
    join, fault, reveal, reload = lecture.join, lecture.fault, lecture.reveal, lecture.reload
    return [
        Measure("phones", len(lecture.choices)),
        Measure("all have joined", max(join.seconds), "s"),
        Measure("99 % see the held fault", percentile(fault.seconds, 0.99), "s"),
        Measure("the teacher is offered questions", lecture.ideas_s, "s"),
        Measure("all votes are stored", max(lecture.vote.seconds), "s"),
        Measure("99 % see the reveal", percentile(reveal.seconds, 0.99), "s", REVEAL_MAX_S),
        Measure("all are back after the reload", max(reload.seconds), "s", RELOAD_MAX_S),
        Measure("to each phone for the held fault", fault.bytes_each / 1e3, "KB"),
        Measure("for the reveal", reveal.bytes_each / 1e3, "KB"),
        Measure("for the reload", reload.bytes_each / 1e3, "KB"),
        Measure("votes lost", lecture.lost_votes, "", 0),
        Measure("wrong runs after the reveal or the reload", lecture.wrong_endings, "", 0),
        Measure("connections that the server ended", lecture.drops, "", 0),
    ]


if __name__ == "__main__":
    judge(main)
