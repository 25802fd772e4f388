"""Payment gateway: the steps and limits of the gateway, which its sentences also name."""

QUESTIONS = 5  # to a provider that does not answer; after that the payment needs a review
KEY_LIFETIME = 10  # ticks, with the bug “short-lived-keys”; less than a client's timeout
CALL, RESOLVE, ASK, VOID = "Charge", "Query after a crash", "Query", "Void"  # the steps
