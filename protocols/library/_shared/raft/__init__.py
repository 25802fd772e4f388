"""What the page shows of the three Raft protocols. Their server is `services.raft_core`."""
