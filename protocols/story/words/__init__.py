"""Makes sentences of facts. No decision about a run depends on them."""
