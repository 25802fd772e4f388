"""Ring election: constants that several of its files use."""

CR, HS = "chang-roberts", "hirschberg-sinclair"
