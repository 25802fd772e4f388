"""Leader election: Bully and the rings."""
