"""Tendermint: the special values and the steps of a round, for the rules and their sentences."""

BAD, NIL = "bad", "nil"
RIVAL = "′"  # after the letter of a traitor's second block
PROPOSE, PREVOTE, PRECOMMIT, OVER = "propose", "prevote", "precommit", "over"
