"""For teaching: questions about a run, and a run that hides who is a traitor."""
