"""Runs for rare safeguards of the replicated logs, Paxos and Sentinel."""

SCHEDULES = {
    "multi-paxos": {
        "A vote from the leader's earlier ballot arrives for the same slot": (
            "n=5&live=1&until=20&do=request:r1:submit:command=a@0&do=drop:r1~r3.Accept"
            "&do=drop:r1~r4.Accept&do=drop:r1~r5.Accept&do=deliver:r2~r1.Accepted@10"
            "&do=request:r3:take_over@5&do=request:r1:take_over@7"
        ),
    },
    "raft-kv": {
        "A follower has the read index before it has the entry": (
            "live=1&until=20&do=fire:s1.election.running@1&do=request:c1:write:value=a@8"
            "&do=drop:s1~s2.AppendEntries.4&do=request:c2:read@11"
        ),
        "A leader loses its lease and its renewal, and is then asked to read": (
            "reads=lease&live=1&until=55&do=request:c2:write:value=a@24&do=cut:s2/s1,s3@30"
            "&do=request:c2:read@31&do=request:c2:read@40"
        ),
        "A candidate asks the leader, and a follower on which the lease relies": (
            "reads=lease&live=1&until=55&do=cut:s2~s3@25"
        ),
        "A candidate asks a restarted follower on which the lease relies": (
            "reads=lease&live=1&until=45&do=cut:s2/s3@25&do=crash:s1@39&do=recover:s1@40"
            "&do=request:s3:campaign@40"
        ),
        "A leader with a lease offers its leadership, and the offer comes late": (
            "reads=lease&live=1&until=45&do=request:s2:transfer:to=s1@25"
            "&do=delay:s2~s1.TimeoutNow:16&do=request:c2:read@27"
        ),
        "A read waits while the answers to an earlier round arrive": (
            "live=1&until=25&do=fire:s1.election.running@1&do=request:c1:read@8"
            "&do=delay:s3~s1.AppendReply.2:4&do=cut:s1~s2,s3@11&do=request:c1:read@12"
        ),
        "The answer to an earlier operation arrives during the next one": (
            "live=1&until=25&do=fire:s1.election.running@1&do=request:c1:write:value=a@8"
            "&do=request:c1:read@9&do=copy:s1~c1.Written"
        ),
        "A follower asks for a read index before the no-op entry is committed": (
            "live=1&until=15&do=fire:s1.election.running@1&do=drop:s2~s1.AppendReply"
            "&do=drop:s3~s1.AppendReply&do=request:c2:read@4"
        ),
    },
    "raft-membership": {
        "A change is requested before the no-op entry is committed": (
            "live=1&until=10&do=fire:s1.election.running@1&do=request:s1:remove:server=s3@4"
        ),
        "A change is requested before the previous one is committed": (
            "n=5&members=5&live=1&until=12&do=fire:s1.election.running@1"
            "&do=request:s1:remove:server=s5@6&do=request:s1:remove:server=s4@7"
        ),
        "A change of two servers is requested without joint consensus": (
            "live=1&until=12&do=fire:s1.election.running@1&do=request:s1:replace:old=s3,new=s4@6"
        ),
        "Only the old voters store a joint configuration": (
            "n=5&changes=joint&live=1&until=20&do=fire:s1.election.running@1"
            "&do=request:s1:add_two:first=s4,second=s5@6&do=cut:s1,s2/s3,s4,s5@9"
        ),
        "A new leader deletes a configuration": (
            "n=5&members=5&live=1&until=40&do=fire:s1.election.running@1&do=cut:s1/s2,s3,s4,s5@6"
            "&do=request:s1:remove:server=s5@7&do=heal@35"
        ),
        "A learner does not answer": (
            "live=1&until=35&do=fire:s1.election.running@1&do=crash:s4@2"
            "&do=request:s1:add:server=s4@7"
        ),
        "A leader is deposed while it waits for a learner": (
            "live=1&until=35&do=fire:s1.election.running@1&do=cut:s1/s2,s3,s4@6"
            "&do=request:s1:add:server=s4@12&do=fire:s2.election.running@17&do=heal@24"
        ),
        "A snapshot arrives between a commit and the own snapshot": (
            "snapshot_count=1&live=1&until=30&do=fire:s1.election.running@1&do=fire:s3.snapshot@25"
            "&do=cut:s1/s3@10&do=request:s1:submit:command=a@11&do=heal@16"
        ),
        "A snapshot of an earlier term arrives": (
            "snapshot_count=1&sticky=0&live=1&until=20&do=fire:s1.election.running@1"
            "&do=drop:s1~s3.AppendEntries&do=delay:s1~s3.InstallSnapshot:4"
            "&do=fire:s3.election.running@10"
        ),
        "A follower has the last entry of a snapshot, and one more": (
            "snapshot_count=1&live=1&until=20&do=fire:s1.election.running@1"
            "&do=drop:s3~s1.AppendReply&do=drop:s3~s1.AppendReply.2"
            "&do=request:s1:submit:command=a@4&do=drop:s1~s2.AppendEntries.2"
        ),
        "A learner times out after it has learned of its earlier removal": (
            "live=1&until=35&do=fire:s1.election.running@1&do=request:s1:remove:server=s3@6"
            "&do=request:s1:add:server=s3@9&do=cut:s1/s3@11"
        ),
        "A late rejection lets a majority confirm only an entry of an earlier term": (
            "snapshot_count=1&sticky=0&live=1&until=25&do=fire:s1.election.running@1"
            "&do=fire:s1.snapshot@30&do=deliver:s1~s2.AppendEntries.3@20&do=crash:s1@14"
            "&do=recover:s1@15&do=fire:s1.election.running@16&do=drop:s1~s2.AppendEntries.4"
            "&do=drop:s1~s3.AppendEntries.4"
        ),
    },
    "paxos": {
        "A learner gets a vote twice": (
            "learners=1&live=1&until=8&do=request:p1:propose:value=x@0&do=copy:a1~l1.Accepted"
        ),
    },
    "viewstamped-replication": {
        "An answer from an earlier view arrives late in a recovery": (
            "live=1&until=30&do=crash:r2@1&do=recover:r2@2&do=deliver:r0~r2.RecoveryResponse@18"
            "&do=fire:r1.view.running@4&do=drop:r1~r2.RecoveryResponse.2"
        ),
    },
    "zab": {
        "An acknowledgement follows a lost one": (
            "start=running&live=1&until=12&do=request:z1:submit:value=a@0"
            "&do=request:z1:submit:value=b@1&do=drop:z2~z1.Ack"
        ),
        "An acknowledgement arrives after the leader has lost its majority": (
            "n=5&start=running&live=1&until=12&do=request:z1:submit:value=a@0"
            "&do=request:z1:submit:value=b@1&do=drop:z2~z1.Ack&do=drop:z3~z1.Ack&do=drop:z4~z1.Ack"
            "&do=delay:z5~z1.Ack.2:1"
        ),
        "The client reads from a server that is behind it": (
            "start=running&live=1&until=12&do=request:z1:submit:value=a@0&do=delay:z1~z3.Commit:6"
            "&do=request:client:read:server=z1@3&do=request:client:read:server=z3@6"
        ),
        "An older value reaches the client after a newer one": (
            "start=running&live=1&until=12&do=request:client:read:server=z3@0"
            "&do=delay:z3~client.Value:8&do=request:z1:submit:value=a@0"
            "&do=request:client:read:server=z1@3"
        ),
        "A server with a higher epoch joins an old leader": (
            "start=running&live=1&until=16&do=cut:z1/z2,z3@0&do=fire:z2.leader.running@1"
            "&do=fire:z3.leader.running@1&do=crash:z3@8&do=recover:z3@9&do=heal@9"
        ),
        "A server with a more recent history joins during discovery": (
            "start=uncommitted&live=1&until=16&do=cut:z1/z2,z3@0&do=heal@5"
            "&do=delay:z2~z3.AckEpoch:8"
        ),
        "A former leader gets an answer with the number of its new connection": (
            "seed=439&net=1-6&live=1&until=36&do=cut:client,z3/z1,z2@3&do=delay:z2~z1.NewEpoch:15"
            "&do=delay:z2~z3.Leading:11&do=heal@4"
        ),
        "A restarted leader gets the answer to an earlier ping": (
            "start=running&live=1&until=12&do=delay:z2~z1.Pong:3&do=crash:z1@7&do=recover:z1@8"
        ),
    },
    "kafka": {
        "A registration arrives after that of a later restart": (
            "live=1&until=20&do=crash:b3@1&do=recover:b3@2&do=delay:b3~c.Register:10&do=crash:b3@3"
            "&do=recover:b3@4"
        ),
        "A heartbeat arrives after the shutdown of its broker": (
            "live=1&until=15&do=delay:b3~c.Heartbeat:5&do=request:b3:shut_down@6"
            "&do=request:b3:start@12"
        ),
    },
    "sentinel": {
        "No replica may be promoted": ("priority2=0&priority3=0&live=1&until=25&do=crash:r1@1"),
        "A promotion is confirmed after the failover timeout": (
            "live=1&until=50&do=crash:r1@1&do=delay:r2~s2.Promoted:20"
        ),
        "A Sentinel and a replica that have missed the failover turn to the old master": (
            "live=1&until=60&do=crash:r1@1&do=cut:s1,r3/r1,r2,s2,s3@1&do=recover:r1@25&do=heal@54"
        ),
        "A full copy arrives after the next failover": (
            "live=1&until=70&do=cut:r1/r2,r3,s1,s2,s3@1&do=request:c1:write:value=a@0&do=heal@22"
            "&do=delay:r2~r1.FullCopy:22&do=crash:r2@42"
        ),
    },
}
