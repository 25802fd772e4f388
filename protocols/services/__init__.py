"""Parts that several protocols share, and parts that one protocol keeps in a file of their own.

Consensus and replication:

- `quorums`: how many nodes must agree, and how many faulty nodes are tolerated.
- `vote_count`: one vote per voter, counted.
- `raft_election`, `raft_replica`: Raft's leader election, and its replicas with their properties.
- `replicated_log`: logs whose entries carry the term of their leader.
- `paxos_ballots`, `paxos_acceptors`, `paxos_log`: the ballots, the acceptors and the numbered slots
  of Paxos protocols.
- `generals`: the commander and the lieutenants of the Byzantine generals, and their properties.
- `byzantine_replication`: replicas of which some may lie, and their client.
- `atomic_commitment`: votes and decisions of a coordinator and its participants.
- `client_updates`: updates that clients number.
- `chain_master`: a master that removes crashed servers from a chain.

Mutual exclusion and groups:

- `critical_section`: nodes that request the critical section.
- `leader_election`: the status of a leader, and the result of an election.
- `membership`: status updates about the members of a group.
- `gossip_rounds`: schedules of calls, and the mean number of rounds until all nodes know the news.

Services:

- `service_calls`, `circuit_breaker`: repeated requests, timeouts and circuit breakers.
- `saga`: an orchestrator that directs transactions in several services, and compensates them.
- `publish_subscribe`, `message_broker`: a publisher with an outbox, an idempotent consumer, and
  their broker.
- `workflow_history`, `workflow_messages`, `workflow_server`, `workflow_nodes`: durable execution,
  the history and its replay, the messages, the server, and the client, worker and services.
- `idempotence`: why a receiver ignores repeated requests.

Texts:

- `accidents`: one accident for several protocols, to compare them.
- `headlines`: short forms of long lists, for the result of a run.
- `side_effects`: how often a service has charged, reserved or shipped.
- `wording`: names and numbers with their verbs.

These modules import the kernel, and the kernel imports none of them.
"""
