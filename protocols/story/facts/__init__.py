"""Records about a run and its faults. Nothing here writes or reads a sentence."""
