"""A challenge for snapshots in Raft: a late snapshot undoes applied entries."""

from protocols.kernel import Challenge, Fault, Level

CHALLENGES = (
    Challenge(
        "go-back",
        "Make a server forget an applied entry",
        "n=2&members=1&sticky=0&snapshot_count=1&mutation=installs-old"
        "&do=request:s1:add:server=s2@28",
        "monotonic_apply",
        {Fault.DUPLICATE: 1},
        Level.MIDDLING,
        "In this run, a follower loads every snapshot that it receives. Make the applied index of "
        "S2 fall without a crash: you may duplicate one message and delay any message.",
    ),
)
