"""One package per protocol, which is found by its name. `_shared/` has the code they share."""
