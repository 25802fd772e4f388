"""The search by random walks: simulated runs with random faults and delays."""
