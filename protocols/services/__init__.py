"""Parts that several protocols share, and general building blocks such as a circuit breaker.

This folder is closed: it gets no new module and no new public name. People's own protocols import
these modules, and links carry edited copies of them, so each of them stays, and the library goes on
importing it. New code that protocols of the library share goes into `library/_shared/`.

Consensus and replication:

- `quorums`: how many nodes must agree, and how many faulty nodes are tolerated.
- `vote_count`: one vote per voter, counted.
- `replicated_log`: logs whose entries carry the term of their leader.
- `raft_core`, `raft_properties`: a Raft server to extend, and Raft's safety properties.
- `raft_diagram`: the bands and the words at the lifelines of a Raft cluster.
- `paxos_ballots`, `paxos_acceptors`: the ballots and the acceptors of Paxos protocols.
- `generals`: the commander and the lieutenants of the Byzantine generals, and their properties.
- `byzantine_replication`: replicas of which some may lie, and their client.
- `atomic_commitment`: votes and decisions of a coordinator and its participants.
- `transactions`: one such transaction after another.
- `client_updates`: updates that clients number.
- `linearizability`: clients that record their operations, and the check, the property and the state
  view that say whether one order explains all answers.

Mutual exclusion and elections:

- `critical_section`: nodes that request the critical section.
- `entry_labels`: the words in the diagram when such a node requests, enters or leaves.
- `election_result`: the status of a leader, and the result of an election.
- `election_ring`: one election after another in a ring that skips crashed nodes.

Services:

- `service_calls`, `circuit_breaker`: repeated requests, timeouts and circuit breakers.
- `saga`: an orchestrator that directs transactions in several services, and compensates them.
- `publish_subscribe`, `message_broker`: a publisher with an outbox, an idempotent consumer, and
  their broker.
- `workflow_history`, `workflow_messages`, `workflow_server`, `workflow_nodes`: durable execution,
  the history and its replay, the messages, the server, and the client, worker and services.
- `workflow_view`: the history and its latest replay as a state view.
- `workflow_diagram`: the activities as phases of the diagram, and the words for their effects.
- `repeated_orders`, `workflow_orders`: nodes with a record of each order, and the roles of durable
  execution for one order after another.
- `_instances`: the records and messages of earlier orders and transactions. It is public despite
  its name, because packages in links import it.
- `idempotence_reason`: why a receiver ignores repeated requests.

Situations and the faults under “Try this”:

- `leader_situation`, `raft_situation`: a leader that needs a majority, and a Raft cluster.
- `lagging_replicas`: a replica that cannot catch up.
- `entry_situation`: mutual exclusion without repeated messages.
- `generals_situation`: the Byzantine generals.
- `workflow_situation`: the current order of a workflow.
- `reliable_channels`: an algorithm that sends no message again.

Texts:

- `plain_names`: the name of an activity or an event as words.
- `shared_accidents`: one accident for several protocols, to compare them.
- `shortened_lists`: short forms of long lists, for the result of a run.
- `side_effect_texts`: how often a service has charged, reserved or shipped.
- `verb_agreement`: names and numbers with their verbs.

These modules import each other and the public names of the kernel, and may import no further
private name. The kernel imports none of them.
"""
