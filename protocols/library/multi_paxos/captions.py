"""Multi-Paxos: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

FORGETS_PROMISE = (
    Caption(6,
        "R1 leads ballot 1, a numbered leadership attempt. A command is chosen for a log slot "
        "once two replicas accept it in one ballot, like a. R1 itself accepts b for slot 2, but "
        "its Accept messages are delayed.",
        start=2, messages="r1~*.Accept@2-6 r2~r1.Accepted@3", cells=("r1/2", "Chosen/1")),
    Caption(9,
        "R2 takes over with ballot 2. R3 promises to ignore lower ballots and reports nothing for "
        "slot 2. R2 and R3 are a majority, so R2 treats slot 2 as free; R1's report of b comes "
        "too late.",
        messages="*.Prepare *.Promise"),
    Caption(12,
        "R2 proposes c in slot 2. All three replicas accept c, and two suffice, so c is chosen. "
        "R1's delayed Accepts for b are harmless as long as R2 and R3 keep their promises.",
        start=10, messages="r2~*.Accept *~r2.Accepted", cells="Chosen/2"),
    Caption(13,
        "The bug: R3 restarts without its promise and accepts the delayed b, which R2 refuses. R1 "
        "and R3 have now both accepted b in ballot 1, so b is chosen too, although every log "
        "shows c.",
        start=6, messages="r1~*.Accept@6 r2~r1.Nack@13 r3~r1.Accepted@13", cells="Chosen/2"),
    Caption(13,
        "R2 rightly proposed c, relying on R3's promise. A replica must persist its promise "
        "before it answers. R3 would then have refused ballot 1 after its restart, leaving b with "
        "one vote.",
        messages="r1~r3.Accept@6 r2~r3.Prepare@7 r3~r2.Promise@8 r2~*.Accept@10"),
)  # fmt: skip

THREE_COMMANDS = (
    Caption(1,
        "Three servers, the replicas R1 to R3, must execute the same commands in the same order, "
        "even if one crashes. One replica, the leader, puts each command into a numbered slot. R1 "
        "has command a, and first asks to lead.",
        messages="*.Prepare"),
    Caption(2,
        "R1 sends Prepare to start ballot 1, a numbered attempt to lead. R2 and R3 agree, and each "
        "answers with a Promise. R1 needs promises from a majority, two of the three replicas, so "
        "R1 is now the leader.",
        start=0, messages="*.Prepare *.Promise"),
    Caption(4,
        "R1 accepts (stores) command a in slot 1 and asks the others to accept it too. A command "
        "is chosen, and final, once a majority accepts it in the same ballot. One "
        "crash cannot lose it.",
        start=2, messages="*.Accept *.Accepted", cells="*/1"),
    Caption(12,
        "Commands b and c need no new promises, so each is chosen after one round trip. Each "
        "Accept also says which earlier slots are chosen. All replicas execute chosen commands in "
        "slot order, and so reach the same state.",
        start=6, cells="Chosen/[23]"),
    Caption(12,
        "What if R1 crashed now? Only R1 knows that c is chosen. A new leader would need new "
        "promises, and each Promise reports the commands that its sender has accepted. Every "
        "majority includes a replica that would report c.",
        start=10, cells="r[123]/3", picture="view"),
    Caption(12,
        "A new leader proposes the reported commands again, in the same slots. If reports for one "
        "slot differ, it takes the command from the highest (newest) ballot. This keeps every "
        "chosen command.",
        messages="*.Prepare@0 *.Promise@1 *.Accept@2-10 *.Accepted@3-11"),
)  # fmt: skip
