"""Tendermint: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

IGNORES_LOCK = (
    Caption(1,
        "Four validators must decide one value. In each round, one proposes and all vote twice: "
        "prevote, then precommit. Validator 0 proposes value a, but a partition cuts its "
        "link to Validator 1.",
        messages="*.Proposal"),
    Caption(2,
        "Validators 0, 2 and 3 each count three prevotes for a, their own included, so they "
        "precommit a. Precommitting also locks them on a: they must refuse new values in later "
        "rounds.",
        start=0, messages="[023]~[023].Prevote"),
    Caption(3,
        "Three precommits decide a value, so Validator 0 decides a. Its other links are now cut "
        "too, so the others count only two precommits. Only the locks of Validators 2 and 3 "
        "protect the decision.",
        start=2, messages="[23]~0.Precommit 0~2.Precommit", view="locks",
        cells=("Decided/0", "Locked*/[23]")),
    Caption(10,
        "Round 0 times out. Validator 1, which has no lock, proposes the new value b in round 1. "
        "The bug: Validators 2 and 3 prevote b, although both are locked on a.",
        start=9, messages="1~[23].Proposal", view="locks", cells="Locked*/[23]"),
    Caption(12,
        "Value b now has three prevotes, so Validators 1, 2 and 3 precommit b. Their three "
        "precommits are enough for a second decision, because none of the three has heard of the "
        "first.",
        start=10, messages="[23]~1.Prevote [23]~1.Precommit", view="quorum_votes",
        cells="1/Precommit*"),
    Caption(12,
        "A locked validator must refuse a new value, because its locked value may already be "
        "decided. With Validators 2 and 3 refusing, value b could never have collected three "
        "prevotes.",
        messages="0~2.Proposal@0 2~0.Precommit@2 1~2.Proposal@9 2~1.Precommit@11"),
)  # fmt: skip

UNLOCKS_ON_NIL = (
    Caption(2,
        "Validators decide a value by voting twice per round: prevote, then precommit. Validator "
        "0's proposal, a, reaches all but Validator 2. With three prevotes, Validators 0, 1 and "
        "3 precommit a and lock on it: they must refuse new values.",
        messages="*.Proposal [03]~1.Prevote"),
    Caption(3,
        "Three precommits decide a value, so Validator 0 decides a. A partition now cuts all "
        "links from Validator 0, so the others count only two precommits. Only the locks of "
        "Validators 1 and 3 protect the decision.",
        start=2, messages="[13]~0.Precommit 0~3.Precommit", view="locks",
        cells=("Decided/0", "Locked*/[13]")),
    Caption(16,
        "In round 1, Validator 1 proposes a again, but its proposals to Validators 2 and 3 are "
        "dropped. Both time out and prevote nil, which means “no value”. No value can win this "
        "round.",
        start=10, messages="1~[23].Proposal [23]~1.Prevote"),
    Caption(22,
        "Validators 1, 2 and 3 precommit nil, which only means that they saw no value win round "
        "1. The bug: Validators 1 and 3 also release their locks, so nothing protects the decided "
        "value a.",
        start=20, messages="[13]~2.Precommit 2~1.Precommit", view="locks",
        cells=("Locked*/[13]", "Decided/0")),
    Caption(30,
        "In round 2, Validator 2 proposes the new value c. Without their locks, Validators 1 and "
        "3 prevote c, so c collects three prevotes and then three precommits.",
        start=27, messages="2~[13].Proposal [13]~2.Prevote [23]~1.Precommit@29"),
    Caption(30,
        "A lock must outlast a failed round, because another validator may have decided the "
        "locked value. Only three prevotes for another value in a later round may release the "
        "lock.",
        messages="1~0.Precommit@2 [13]~2.Precommit@20-21 2~1.Proposal@27 3~1.Precommit@29"),
)  # fmt: skip

FORGETS_VALID = (
    Caption(1,
        "In each round, one validator proposes a value. Deciding it takes three first votes "
        "(prevotes), then three second votes (precommits). Validator 0 proposes a, but Validator "
        "2 misses the proposal, and Validator 3 crashes while sending its prevote.",
        messages="*.Proposal"),
    Caption(2,
        "Only Validator 1 counts three prevotes for a, its own included. It locks on a: it must "
        "now refuse new values. The others see too few prevotes, so round 0 will decide nothing.",
        start=0, messages="[03]~1.Prevote 3~0.Prevote"),
    Caption(12,
        "Validator 1 is the proposer of round 1. The bug: Validator 1 proposes the new value b "
        "instead of a. Its lock forbids b, so it prevotes nil (“no value”) against its own "
        "proposal.",
        start=11, messages="1~[02].Proposal 1~2.Prevote"),
    Caption(13,
        "Validators 0 and 2 prevote b, but two prevotes are too few. With Validator 3 down, a "
        "value needs all three live validators, so one lock is enough to make round 1 fail.",
        start=12, messages="[02]~[012].Prevote@12", view="quorum_votes", cells="1/Prevote*"),
    Caption(26,
        "In round 2, the last of this run, Validator 2 proposes another new value, c. Validator 1 "
        "is still locked on a and prevotes nil again, so c also gets only two prevotes.",
        start=24, messages="2~[01].Proposal [01]~2.Prevote", view="quorum_votes",
        cells="2/Prevote*"),
    Caption(80,
        "A proposer that has seen three prevotes for a value must propose the latest such value "
        "again. All three live validators would have accepted a in round 1, and decided it.",
        messages=("[03]~1.Prevote@0-1 1~[02].Proposal@11 1~0.Prevote@11",
            "2~[01].Proposal@24 1~2.Prevote@25")),
)  # fmt: skip

THIS_ROUND_ONLY = (
    Caption(1,
        "Four validators must decide one value. In each round, one proposes and all vote twice: "
        "prevote, then precommit. Validator 0, a traitor, proposes b to Validators 1 and 3, but a "
        "to Validator 2.",
        messages="*.Proposal"),
    Caption(6,
        "With three prevotes for b, Validators 1 and 3 lock on b (refuse new values) and "
        "precommit it. The traitor's precommit is the third, so both decide b. Validator 2 "
        "cannot: the traitor sends it a precommit for a.",
        start=2, messages="1~3.Precommit 3~1.Precommit 0~*.Precommit", view="quorum_votes",
        cells=("1/Precommit*", "2/Precommit*")),
    Caption(14,
        "Validator 2 times out and starts round 1. That round cannot succeed, because Validators "
        "1 and 3 have decided and no longer vote. Validator 2 gets no proposal and prevotes nil "
        "(“no value”).",
        start=8, messages="2~[13].Prevote", view="locks", cells="Decided/[123]"),
    Caption(15,
        "Validators 1 and 3 answer with Commit: the three signed precommits for b from round 0. "
        "The bug: Validator 2 counts only precommits of its current round, so it ignores this "
        "proof.",
        start=14, messages="[13]~2.Commit", view="locks", cells="Decided/2"),
    Caption(48,
        "Three precommits for a value in one round decide it, however old that round is. A "
        "validator that has moved on needs this rule to catch up, because validators that have "
        "decided stop voting.",
        messages="0~*.Precommit@5 2~1.Prevote@13 [13]~2.Commit@14"),
)  # fmt: skip

COUNTS_COPIES = (
    Caption(1,
        "Validators decide a value by three first votes (prevotes), then three second votes "
        "(precommits). Three prevotes also lock a validator: it refuses new values. Validator 0, "
        "a traitor, proposes a to Validator 2, but b to the others.",
        messages="*.Proposal", view="quorum_votes"),
    Caption(2,
        "The network duplicates the traitor's prevote for a. The bug: Validator 2 counts both "
        "copies. With its own prevote that makes three, so it locks on a and precommits a, "
        "although only two validators have prevoted a.",
        start=0, messages="0~2.Prevote* 2~1.Precommit", view="quorum_votes", cells="2/Prevote*"),
    Caption(3,
        "Validators 1 and 3 count three real prevotes for b: their own two and the traitor's. "
        "Both precommit b. Honest validators have now precommitted different values in one round, "
        "which the threshold of three should prevent.",
        start=0, messages="0~[13].Prevote@0 1~3.Pre*@1-2 3~1.Pre*@1-2", view="quorum_votes",
        cells="1/Prevote*"),
    Caption(6,
        "Instead of nil (“no value”), the traitor precommits b to Validators 1 and 3, which "
        "decide b. Its precommit for a is duplicated, so Validator 2 again counts three votes "
        "from only two validators, and decides a.",
        start=5, messages="0~*.Precommit*", view="quorum_votes", cells="2/Precommit*"),
    Caption(6,
        "Count voters, not messages. Any two groups of three validators share an honest one, "
        "which votes for only one value. Value a had just two voters, so it could not have been "
        "decided.",
        view="quorum_votes", cells="2/Precommit*",
        messages="0~2.Prevote*@0 0~2.Precommit*@5 3~1.Precommit@2"),
)  # fmt: skip

HONEST = (
    Caption(1,
        "Four servers, called validators, must agree on the next block of a blockchain, even if "
        "one crashes or lies. Each attempt is a round, with one proposer. In round 0, Validator 0 "
        "proposes a block: the value a.",
        end="0~3.Proposal", view="quorum_votes", messages="*.Proposal", cells="?/"),
    Caption(2,
        "A lying proposer could send different values, so each validator announces the value it "
        "accepts: its prevote. Three equal prevotes are a quorum. Honest validators prevote once "
        "per round, so two values cannot both get a quorum in one round.",
        start=0, end="2~0.Prevote", view="quorum_votes", messages="[123]~0.Prevote@1 0~*.Prevote@0",
        cells="0/Prevote*"),
    Caption(2,
        "Deciding now would be unsafe: others might miss the quorum, and try another value in a "
        "new round. So a validator with a quorum only locks on a: it refuses other values, unless "
        "they get a newer quorum.",
        start=1, end="1~0.Prevote", view="locks", messages="[12]~0.Prevote@1", cells="Locked*/0"),
    Caption(3,
        "Each validator announces its lock with a second vote, the precommit. Three precommits "
        "decide a. Even if one is a lie, two honest validators are locked, and the other two "
        "cannot form a quorum for another value.",
        start=2, view="quorum_votes", messages="[12]~0.Precommit", cells="0/Precommit*"),
    Caption(3,
        "Prevotes allow only one value per round, and precommits prove that enough locks protect "
        "it in later rounds. The decision is therefore final. The price: everyone sends both "
        "votes to everyone, 27 messages in all.",
        view="locks", messages="0~*.Proposal *~0.Prevote 0~*.Prevote *~0.Precommit 0~*.Precommit",
        cells="Decided/*"),
)  # fmt: skip

ONE_LOCKED = (
    Caption(1,
        "Four validators must decide one value. In each round, one proposes and all vote twice: "
        "prevote, then precommit. Validator 0 proposes value a, but the proposal to Validator 3 "
        "is dropped.",
        view="quorum_votes", messages="*.Proposal"),
    Caption(2,
        "Prevotes are dropped too, so only Validator 0 counts three for a, its own included. It "
        "precommits a and locks on a: it must refuse new values, in case a gets decided.",
        start=1, view="locks", messages="[12]~[012].Prevote", cells="Locked*/0"),
    Caption(8,
        "A decision takes three precommits. The others time out and precommit nil, “no value”, so "
        "round 0 fails. Validator 0 is locked on a value that nobody has decided. With a "
        "permanent lock, it could never vote for another.",
        start=6, view="locks", messages="[123]~0.Precommit", cells="Locked*/0"),
    Caption(12,
        "In round 1, Validator 1 proposes b. The locked Validator 0 prevotes nil, but the other "
        "three prevote b. That proves that a was not decided, so Validator 0 moves its lock to b.",
        start=10, view="locks", messages="1~0.Proposal *~0.Prevote 0~1.Prevote",
        cells="Locked*/0"),
    Caption(13,
        "A lock is not a decision: it yields to three prevotes from a later round. That is safe, "
        "because a decided value has too many locked validators for any rival to get three "
        "prevotes.",
        messages="2~0.Prevote@1 0~1.Precommit@2 1~0.Proposal@10 3~0.Prevote@11 "
        "[123]~0.Precommit@12"),
)  # fmt: skip

DEAD_PROPOSER = (
    Caption(4,
        "Four validators must decide one value. Validator 0 should propose it in round 0, but has "
        "crashed. Rather than wait for ever, the others time out after 3 ticks. Their first vote, "
        "the prevote, is nil: “no value”.",
        messages="[23]~1.Prevote 1~2.Prevote"),
    Caption(8,
        "After three prevotes for nil, each validator casts its second vote, the precommit, for "
        "nil too. Only three precommits for a value would decide. After one more timeout, all "
        "three start round 1.",
        start=4, messages="[23]~1.Precommit 1~2.Precommit"),
    Caption(10,
        "The proposer changes with every round, so Validator 1 now proposes b. Three prevotes "
        "suffice, even without Validator 0. Each running validator locks on b, so that it would "
        "refuse new values in later rounds.",
        start=8, view="locks", messages="1~[23].Proposal [23]~1.Prevote", cells="Locked*/[123]"),
    Caption(11,
        "Three precommits decide b. A crashed proposer costs only one round: timeouts end that "
        "round with votes for nil, and the next validator proposes. No step needs more than three "
        "of the four validators.",
        messages="2~1.Prevote@3 2~1.Precommit@4 1~[23].Proposal@8 2~[13].Precommit@10 "
        "[13]~2.Precommit@10"),
)  # fmt: skip

HIDDEN_DECISION = (
    Caption(2,
        "Validators decide a value by voting twice per round: prevote, then precommit. Validator "
        "0's proposal, a, reaches all but Validator 1. With three prevotes, Validators 0, 2 and 3 "
        "precommit a and lock on it: they must refuse new values.",
        view="locks", messages="*.Proposal [03]~2.Prevote", cells="Locked*/[023]"),
    Caption(3,
        "Three precommits decide a value, so Validator 0 decides a. A partition now cuts all its "
        "outgoing links, so the others count only two precommits. Unaware of the decision, they "
        "might decide another value.",
        start=2, view="locks", messages="[23]~0.Precommit 0~2.Precommit", cells="Decided/*"),
    Caption(11,
        "In round 1, Validator 1, which has no lock, proposes b. Validators 2 and 3 are locked on "
        "a, so they prevote nil: “no value”. Value b cannot get three prevotes, and the round "
        "fails.",
        start=9, view="locks", messages="1~[23].Proposal [23]~1.Prevote", cells="Locked*/[23]"),
    Caption(25,
        "In round 2, Validator 2 proposes a again, because a is the last value for which it saw "
        "three prevotes. No lock forbids a, so Validators 1, 2 and 3 prevote, precommit and "
        "decide it.",
        start=22, view="locks", messages="2~[13].Proposal [13]~2.Prevote [13]~2.Precommit",
        cells="Decided/*"),
    Caption(25,
        "A validator that precommits a value locks on it. A decision takes three precommits, so "
        "it leaves too few unlocked validators for a rival, even if nobody hears of the decision.",
        messages="0~1.Precommit@2 [23]~0.Precommit@2 1~2.Proposal@9 2~1.Prevote@10 "
        "2~1.Proposal@22 2~[13].Precommit@24 1~2.Precommit@24"),
)  # fmt: skip

TWO_FACED = (
    Caption(1,
        "Four validators must decide one value. In each round, one proposes and all vote twice: "
        "prevote, then precommit. Validator 0 is a traitor: to split the others, it proposes b to "
        "Validators 1 and 3, but a to Validator 2.",
        view="quorum_votes", messages="*.Proposal"),
    Caption(2,
        "A precommit takes three equal prevotes. Counting the traitor's prevote, Validators 1 and "
        "3 have three for b. They precommit b and lock on it: they refuse new values. Validator 2 "
        "has only two prevotes for a.",
        start=0, view="locks", messages="[03]~1.Prevote [01]~2.Prevote", cells="Locked*/[123]"),
    Caption(6,
        "Three precommits decide a value. The traitor supplies the third, so Validators 1 and 3 "
        "decide b. It sends Validator 2 a precommit for a, but one is far too few: Validator 2 "
        "stays undecided.",
        start=5, view="locks", messages="0~*.Precommit", cells="Decided/[123]"),
    Caption(15,
        "Validator 2 times out in round 1 and prevotes nil, “no value”. That shows that it is "
        "behind, so Validators 1 and 3 send it the three signed precommits for b (Commit). With "
        "this proof, it decides b too.",
        start=13, view="locks", messages="2~[13].Prevote [13]~2.Commit", cells="Decided/2"),
    Caption(15,
        "Any two groups of three validators share an honest one, which prevotes only once per "
        "round. So at most one of the traitor's values can get three prevotes, and be decided.",
        messages="0~[12].Proposal@0 3~1.Prevote@1 1~3.Prevote@1 0~[13].Precommit@5 "
        "[13]~2.Commit@14"),
)  # fmt: skip
