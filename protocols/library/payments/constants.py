"""Payment gateway: constants that several of its files use."""

QUESTIONS = 5  # to a provider that does not answer; after that the payment needs a review
CAPTURED, WORKING, VOIDED = "captured", "processing", "voided"
CHARGED, RECORDED = "Charged by the providers", "Recorded by the gateway"  # totals of the view
KEY_LIFETIME = 10  # ticks, with the bug “short-lived-keys”; less than a client's timeout
CALL, RESOLVE, ASK, VOID = "Charge", "Query after a crash", "Query", "Void"  # the steps
