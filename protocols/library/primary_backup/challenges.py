"""Challenges for primary-backup: when may the primary reply to a client?"""

from protocols.kernel import Challenge, Fault, Level

UPDATE = "&do=request:c1:update:value=a@1"

CHALLENGES = (
    Challenge(
        "answered-first",
        "Lose an update that was confirmed too early",
        f"n=1&mutation=answers-first{UPDATE}",
        "kept",
        {Fault.CRASH: 1},
        Level.MIDDLING,
        "The Primary replies to C1 before the Backup has received the update. Crash the Primary at "
        "the moment at which the update is lost.",
    ),
    Challenge(
        "one-dies",
        "Can one crash lose a confirmed update?",
        f"n=1{UPDATE}",
        "kept",
        {Fault.CRASH: 1},
        Level.EASY,
        "The Primary replies to C1 only after the Backup has applied the update. Can one crash "
        "still destroy an update that C1 was told is done?",
        asks=True,
    ),
)
