"""Multi-Paxos: constants that several of its files use."""

CHOSEN_ROW = "Chosen"  # in the view, under the rows of the replicas
