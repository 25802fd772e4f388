"""Raft with membership changes: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

MEMBERSHIP_BUG = (
    Caption(17,
        "The voters are S1 to S4. S1, the leader, adds S5 with entry 1+S5 (term 1, add S5). A "
        "partition leaves S1 in contact with S5 only. Such an entry applies even before its "
        "commit, so both count five voters.",
        start=12, messages="s1~*.AppendEntries@15 s5~s1.AppendReply@16", view="configurations",
        cells="s1/s5"),
    Caption(23,
        "S2, S3 and S4 still count four voters, and elect S2. S2 needs three copies to commit its "
        "first entry, an empty no-op (∅), but cut links keep it from S4. S1 also lacks a third "
        "copy, of 1+S5.",
        start=20, messages="s2~s[34].RequestVote *.VoteReply s2~s[34].AppendEntries@22",
        view="log_entries", cells="s[23]/2"),
    Caption(26,
        "The bug: S2 removes S1 (entry 2−S1) before it has committed anything in its own term. Of "
        "the three remaining voters, S2 and S3 are a majority, so S2 commits the removal without "
        "S4.",
        start=24, messages="s2~s3.AppendEntries@24 s3~s2.AppendReply@25", view="configurations",
        cells="s2/*"),
    Caption(42,
        "Later, S1 has stepped down and can reach S4. S1 still counts five voters, and wins term "
        "3 with S4 and S5. This majority shares no server with S2 and S3, so it lacks everything "
        "that S2 has committed.",
        start=40, messages="s1~s[45].RequestVote *.VoteReply", view="configurations",
        cells=("s1/s[145]", "s2/s[23]")),
    Caption(42,
        "Before changing members, a leader must commit an entry of its own term. S2 would have "
        "needed S4 for that, and with that entry S4 would have refused to elect S1.",
        start=23, messages="s1~s5.AppendEntries@15 s2~s3.AppendEntries@24 s3~s2.AppendReply@25 "
        "s[45]~s1.VoteReply@41"),
)  # fmt: skip

TWO_MAJORITIES = (
    Caption(10,
        "Elections and commits need a majority of the voters, S1 to S3. A partition isolates the "
        "leader S3 from S1 and S2. The bug: S3 adds two voters at once. As non-voting learners, "
        "they first copy its empty entry (no-op).",
        start=7, messages="s3~s[45].AppendEntries@8 s[45]~s3.AppendReply@9",
        view="configurations", cells="s3/s[45]"),
    Caption(12,
        "S3 appends the change as entry 1+S4+S5 (term 1, add S4 and S5) and immediately counts "
        "five voters. S3, S4 and S5 are a majority of five, so S3 commits the entry without S1 or "
        "S2.",
        start=10, messages="s3~*.AppendEntries@10 s[45]~s3.AppendReply@11", view="log_entries",
        cells="s[345]/2"),
    Caption(21,
        "S1 and S2 never got the entry and still count three voters, so their two votes elect S2. "
        "The old majority and the new majority have no server in common, and each has its own "
        "leader.",
        start=19, messages="s2~s1.RequestVote *.VoteReply", view="configurations",
        cells=("s2/s[12]", "s3/s[345]")),
    Caption(21,
        "Old and new majorities must overlap. Change one server at a time, or require a majority "
        "of both the old and the new voters (joint consensus). S3 would then have needed S1 or "
        "S2.",
        messages="s3~s[45].AppendEntries@10 s[45]~s3.AppendReply@11 s2~s1.RequestVote@19 "
        "s1~s2.VoteReply@20"),
)  # fmt: skip

SNAPSHOT_LOOP = (
    Caption(11,
        "S1 leads term 1, but a partition isolates it. S1 appends 1a, 1b and 1c (term 1, commands "
        "a to c). No other server receives these entries, so they are never committed.",
        start=7, messages="s1~s2.AppendEntries", view="log_entries", cells="s1/[234]"),
    Caption(20,
        "S2 wins term 2 and commits 2d at index 3, where S1 has 1b. To save space, S2 replaces "
        "its log up to index 3 by a snapshot: a copy of the data that these entries produced.",
        start=13, messages="s3~s2.VoteReply s2~s3.AppendEntries@17 s3~s2.AppendReply@18",
        view="log_entries", cells="s[123]/3"),
    Caption(28,
        "S2 has also committed 2e when the partition heals. S1 needs entries that S2 has "
        "replaced, so S2 sends the snapshot, which ends at index 3, term 2. The bug: S1 installs "
        "it but keeps the conflicting 1b and 1c.",
        start=24, messages="s2~s1.InstallSnapshot s1~s2.AppendReply", view="log_entries",
        cells="s1/[34]"),
    Caption(35,
        "S2 sends entry 2e, which must follow an entry of term 2 at index 3. S1 finds 1b there "
        "and rejects 2e. S2 sends the snapshot again, which changes nothing, so this exchange "
        "repeats for ever.",
        start=31, messages="s2~s1.* s1~s2.*", view="log_entries", cells=("s1/3", "s2/4")),
    Caption(150,
        "A follower whose log conflicts with a snapshot must discard its whole log. Index 3 would "
        "then have the snapshot's term 2, so S1 would accept 2e and catch up.",
        messages="s1~s2.AppendEntries@9 s2~s3.AppendEntries@17 s2~s1.InstallSnapshot@26-33 "
        "s2~s1.AppendEntries@31-36 s1~s2.AppendReply@32 s1~s2.AppendReply@37"),
)  # fmt: skip

RETRY_AFTER_SNAPSHOT = (
    Caption(9,
        "S1, the leader, commits and executes command a (entry 1a, from term 1). A client may "
        "retry, so each server notes the client's last executed command in a client table and "
        "skips repeats. S3 is not a member yet.",
        start=7, view="log_entries", cells="s[12]/2"),
    Caption(15,
        "S1 replaces its log by a snapshot of its data. The bug: the snapshot omits the client "
        "table. The new server S3 gets the effect of a, but no record of a. Entry 1+S3 will make "
        "S3 a voter.",
        start=10, messages="*.InstallSnapshot s3~s1.AppendReply@14", view="log_entries",
        cells="s[13]/2"),
    Caption(20,
        "The client retries a, and the retry is committed at index 4 like any command. S1 finds a "
        "in its own client table and skips the retry, so its data does not change.",
        start=18, view="log_entries", cells="s[123]/4"),
    Caption(24,
        "The next heartbeat tells the followers that index 4 is committed. S2 skips the retry "
        "too. But S3's client table is empty, so S3 takes the retry for a new command and "
        "executes a again.",
        start=23, messages="s1~*.AppendEntries@23", view="log_entries", cells="s[23]/4"),
    Caption(24,
        "A snapshot must contain all state that decides how later entries are applied, including "
        "the client table. S3 would then have skipped the retry, like S1 and S2.",
        messages="s1~s2.AppendEntries@7 s2~s1.AppendReply@8 s1~s3.InstallSnapshot@13 "
        "s1~s3.AppendEntries@18 s3~s1.AppendReply@19 s1~*.AppendEntries@23"),
)  # fmt: skip

ADD_SERVER = (
    Caption(4,
        "Servers that keep the same list of commands must be able to add a server, here S4, "
        "without stopping. Each decision needs two of the voters, S1 to S3. They elect S1 to lead "
        "term 1, a numbered period.",
        messages="*.RequestVote *.VoteReply", view="configurations", cells="s1/*"),
    Caption(9,
        "S1 adds entry 1a (term 1, command a) to its list, the log, and sends copies. Once two of "
        "three voters store 1a, S1 commits it: the entry is final. (Every leader begins with an "
        "empty entry: no-op, ∅.)",
        start=7, view="log_entries", cells="s[123]/2"),
    Caption(12,
        "S1 is asked to add S4, whose log is empty. As a voter, S4 could hold up commits while it "
        "catches up. S4 therefore starts as a learner: it receives the whole log, but does not "
        "vote.",
        start=11, messages="s1~s4.AppendEntries@11", view="log_entries", cells="s4/*"),
    Caption(13,
        "S4 has caught up, so S1 appends entry 1+S4: “S4 is a voter”. A server that stores this "
        "entry counts S4 immediately. For now the servers disagree: S1 needs three of four "
        "voters, the others two of three.",
        start=12, messages="s4~s1.AppendReply@12 s1~*.AppendEntries@13", view="configurations",
        cells="s[123]/s4"),
    Caption(15,
        "The entry reaches the others, and S1 commits it with three of four voters. All servers "
        "now count the same voters. Only after this commit may S1 start another change, because "
        "two changes together could allow two leaders.",
        start=13, messages="s1~*.AppendEntries@13 *.AppendReply@14", view="configurations",
        cells="*/s4"),
    Caption(15,
        "S4 has joined without a pause. Changing one voter at a time is safe: any two of the old "
        "three and any three of the new four share a server, so they cannot decide differently.",
        messages="*.VoteReply@3 s1~*.AppendEntries@7 s1~s4.AppendEntries@11 s4~s1.AppendReply@12 "
        "s1~*.AppendEntries@13 *.AppendReply@14", view="configurations"),
)  # fmt: skip
