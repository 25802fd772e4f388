"""Raft with membership changes: the prepared scenarios."""

from protocols.kernel import Action, Preset

from . import captions

ELECTED = "do=fire:s1.election@2"
# S1 adds S5, but reaches only S5. S2 wins term 2, reaches only S3, and is asked to remove S1.
# S1 then wins term 3 with S4 and S5.
RIVAL_CHANGES = (
    f"n=5&members=4&sticky=0&t=30&until=46&{ELECTED}&do=cut:s1,s5/s2,s3,s4@12"
    "&do=request:s1:add:server=s5@13&do=fire:s2.election.4@20&do=cut:s4/s2,s3@23"
    "&do=request:s2:remove:server=s1@24&do=request:s2:submit:command=a@28"
    "&do=heal@34&do=cut:s2,s3/s1,s4,s5@34&do=fire:s1.election.3@40"
)
TWO_MORE = (
    "n=5&do=fire:s3.election@2&do=cut:s1,s2/s3,s4,s5@7"
    "&do=request:s3:add_two:first=s4,second=s5@8&until=26"
)
DEAD_NEWCOMER = (
    f"{ELECTED}&do=crash:s4@0&do=request:s1:add:server=s4@8&do=crash:s3@8"
    "&do=request:s1:submit:command=a@12"
)
# S1 appends three commands that nobody receives. S2 wins term 2 and takes a snapshot.
CONFLICT = (
    f"n=3&snapshot_count=3&sticky=0&{ELECTED}&do=cut:s1/s2,s3@7"
    "&do=request:s1:submit:command=a@8&do=request:s1:submit:command=b@9"
    "&do=request:s1:submit:command=c@10&do=fire:s2.election.3@12"
    "&do=request:s2:submit:command=d@17&do=request:s2:submit:command=e@21&do=heal@24"
)
JOINS_LATE = (
    f"n=3&members=2&snapshot_count=2&{ELECTED}&do=request:s1:submit:command=a@7"
    "&do=request:s1:add:server=s3@13"
)
LATE_SNAPSHOT = (
    f"until=26&{JOINS_LATE}&do=copy:s1~s3.InstallSnapshot:1&do=delay:s1~s3.InstallSnapshot*2:9"
)
RETRY = f"{JOINS_LATE}&do=request:s1:submit:command=a@18"
TWO_DOWN = (
    f"{ELECTED}&do=crash:s2@7&do=crash:s3@7&do=request:s1:submit:command=a@9&do=recover:s2@22"
)

PRESETS = (
    Preset(
        "add-server", "Adding a server: first a learner, then a voter",
        f"{ELECTED}&do=request:s1:submit:command=a@7&do=request:s1:add:server=s4@11",
        "S1 is asked to add S4 and first sends its log to S4. When S4 has caught up, S1 "
        "appends the configuration entry 1+S4 and commits it with 3 of 4 voters.",
        "Crash S4 at tick 10: S4 never catches up, so S1 gives up and keeps three voters.",
        action=Action("Crash S4", "&do=crash:s4@10", ("s1.configuration_index=0", "settled")),
        captions=captions.ADD_SERVER,
    ),
    Preset(
        "remove-leader", "The leader removes itself",
        f"n=3&{ELECTED}&do=request:s1:remove:server=s1@7",
        "S1 appends its own removal and needs the confirmations of both S2 and S3. S1 steps "
        "down at tick 9, and the two remaining servers elect a new leader.",
        "Drop the AppendEntries message that carries the removal to S3: S1 does not count its own "
        "copy, so S1 still leads at tick 9.",
        action=Action("Drop the entry for S3", "&do=drop:s1~s3.AppendEntries.2",
            ("tick 9: s1.role=leader",)),
    ),
    Preset(
        "joint-consensus", "Joint consensus replaces a server",
        f"changes=joint&{ELECTED}&do=crash:s3@7&do=request:s1:replace:old=s3,new=s4@8",
        "S3 crashes, and S1 is asked to replace S3 by S4. S1 first commits a joint configuration "
        "with a majority of the old and of the new voters, and then commits the new "
        "configuration.",
        "Set “Membership changes” to “single”: S1 refuses, because two servers would change.",
        action=Action("Turn off joint consensus",
            f"{ELECTED}&do=crash:s3@7&do=request:s1:replace:old=s3,new=s4@8",
            ("s1.configuration_index=0",)),
    ),
    Preset(
        "snapshot", "A snapshot brings a new server up to date", JOINS_LATE,
        "S1 replaces its first two entries by a snapshot. The new server S3 needs these "
        "entries, so S1 sends the snapshot instead.",
        "Drop the snapshot: S1 sends the snapshot again in place of its next heartbeat.",
        action=Action("Drop the snapshot", "&do=drop:s1~s3.InstallSnapshot",
            ("tick 17: sent s1~s3.InstallSnapshot.2", "settled")),
    ),
    Preset(
        "disruptive-server", "A removed server deposes the leader",
        f"n=3&sticky=0&until=60&{ELECTED}&do=request:s1:remove:server=s3@7",
        "S1 removes S3 and stops sending it heartbeats. S3 does not know of its removal and "
        "starts elections. S3 cannot win, but its higher terms depose the leader.",
        "Turn on “Ignore candidates while a leader is heard”: S1 then leads term 1 throughout.",
        group="beyond",
        action=Action("Ignore the removed server",
            f"n=3&live=1&until=40&{ELECTED}&do=request:s1:remove:server=s3@7",
            ("not disruption", "s1.role=leader", "s1.term=1")),
        at=23,
    ),
    Preset(
        "majority-lost", "Too late to remove the crashed servers",
        f"n=3&until=40&{ELECTED}&do=crash:s2@7&do=crash:s3@7&do=request:s1:remove:server=s3@9"
        "&do=request:s1:remove:server=s2@14",
        "Two of three servers crash. The removal of S3 needs the confirmation of S2, so S1 cannot "
        "commit the removal, and refuses to remove S2 as well.",
        "Restart S2 at tick 20: S1 then commits the removal of S3.",
        action=Action("Restart S2", "&do=recover:s2@20", ("s1.commit=2",)),
        at=15,
    ),
    Preset(
        "too-many-down", "Most members are down, and then return",
        f"{TWO_DOWN}&do=recover:s3@22",
        "Two of the three voters crash, so S1 cannot commit command a. The spare S4 is running, "
        "but is not a voter. S2 and S3 restart at tick 22, and S1 commits the command at tick 26.",
        "Restart only S2: S1 and S2 are a majority of the voters, so S1 still commits command a.",
        action=Action("Restart only S2", TWO_DOWN,
            ("s1.counter=1", "s2.counter=1", "s3.counter=0")),
    ),
    Preset(
        "membership-bug", "The membership bug of 2015 loses a commit",
        f"mutation=changes-before-commit&{RIVAL_CHANGES}",
        "S1 adds S5, and S2, the next leader, removes S1 before committing an entry of term 2. S2 "
        "commits command a with S3 alone. S1 wins term 3 with S4 and S5, and lacks command a.",
        "Fix the bug: S2 refuses to remove S1 and commits nothing. S1 still wins term 3.",
        action=Action("Fix the bug", RIVAL_CHANGES,
            ("leader_completeness", "state_machine_safety", "s1.led~3")),
        captions=captions.MEMBERSHIP_BUG,
    ),
    Preset(
        "two-majorities", "From three to five servers: two majorities",
        f"mutation=two-at-once&{TWO_MORE}",
        "S3 adds S4 and S5 in one step and commits the change with 3 of 5 voters. S1 and S2 "
        "still count three voters, and elect a leader that lacks the committed entry.",
        "Fix the bug and set “Membership changes” to “joint”: S3 cannot commit without S1 or "
        "S2, so no committed entry is lost.",
        action=Action("Use joint consensus", f"changes=joint&{TWO_MORE}",
            ("leader_completeness", "state_machine_safety")),
        captions=captions.TWO_MAJORITIES,
    ),
    Preset(
        "no-learner", "A new voter that is down stops all commits",
        f"mutation=no-catch-up&{DEAD_NEWCOMER}",
        "S1 makes S4 a voter although S4 is down, and S3 crashes. A majority is now 3 of 4 "
        "voters, so S1 and S2 cannot commit command a, and S1 steps down.",
        "Fix the bug: S4 remains a learner, and S1 commits command a with 2 of 3 voters.",
        at=18,
        action=Action("Fix the bug", DEAD_NEWCOMER, ("settled", "s1.counter=1")),
    ),
    Preset(
        "snapshot-loop", "A follower gets the same snapshot for ever",
        f"mutation=keeps-conflict&{CONFLICT}",
        "S1 loads a snapshot that ends at index 3, term 2, but keeps its own entry of term 1 at "
        "that index. S1 rejects every entry after index 3, so S2 sends the snapshot again.",
        "Fix the bug: S1 discards its log, needs the snapshot once, and appends command e.",
        at=34,
        action=Action("Fix the bug", CONFLICT, ("settled", "s1.log~2e")),
        captions=captions.SNAPSHOT_LOOP,
    ),
    Preset(
        "old-snapshot", "A late snapshot deletes applied entries",
        f"mutation=installs-old&{LATE_SNAPSHOT}",
        "A late copy of the snapshot reaches S3, which has already applied a later entry. S3 "
        "loads the snapshot again and loses the entry that made it a voter.",
        "Fix the bug: S3 ignores the snapshot, because it has committed a higher index.",
        action=Action("Fix the bug", LATE_SNAPSHOT, ("monotonic_apply", "s3.commit=3")),
    ),
    Preset(
        "retry-after-snapshot", "After a snapshot, a retry is executed twice",
        f"mutation=omits-client-table&{RETRY}",
        "The client retries command a. S1 and S2 recognise the retry. S3 has loaded a snapshot "
        "that lacks the client table, so S3 executes command a a second time.",
        "Fix the bug: the snapshot tells S3 that command a is already executed.",
        action=Action("Fix the bug", RETRY, ("equal_data", "s3.counter=1")),
        captions=captions.RETRY_AFTER_SNAPSHOT,
    ),
)  # fmt: skip
