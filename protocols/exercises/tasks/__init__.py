"""One file for each exercise: a protocol with a missing handler, then `EXERCISE`."""
