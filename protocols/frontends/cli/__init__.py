"""The command line of the simulation: its arguments and its output."""
