"""The ballots and acceptors of Paxos and Multi-Paxos."""
