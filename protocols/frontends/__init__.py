"""How a run reaches a person: the command line, the stage's frames, the browser and notebooks."""
