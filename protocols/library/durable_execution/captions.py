"""Durable execution: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

THREE_STEPS = (
    Caption(3,
        "A program, the workflow, must charge a card, reserve goods and ship them. A crash "
        "halfway would erase its progress. So the Server stores the progress, and asks the "
        "Worker, which runs the program, for each next step (“Task”).",
        messages="*.StartWorkflow *.WorkflowTask *.TaskCompleted", cells="1/"),
    Caption(6,
        "A step such as the payment is called an activity. The Server has Payment Service run "
        "it, and records the result in the order's history: a numbered list of events on disk, "
        "which survives a crash.",
        start=3, messages="*payment*", cells=("7/", "Payment/")),
    Caption(8,
        "The next Task carries the history. The Worker runs the program from its first line "
        "again: a replay. At the payment, it takes the recorded result instead of charging again, "
        "and so reaches the next step, the reservation.",
        start=6, messages="*.WorkflowTask *.TaskCompleted", cells=("7/", "11/")),
    Caption(16,
        "Reserving and shipping work the same way: run the step, record the result, replay. The "
        "Worker remembers nothing between Tasks, so a crash of the Worker has nothing to erase.",
        start=8, messages="*.Activity* *.WorkflowTask *.TaskCompleted@12", cells=("13/", "19/")),
    Caption(19,
        "Any restarted Worker could finish this order from its history. The price: the program "
        "must be deterministic, which means that it chooses the same steps whenever it replays "
        "the same history.",
        messages="*.StartWorkflow@0 *.WorkflowTask@1-16 *.TaskCompleted@2-17 "
        "*.ActivityTask@3-13 *.ActivityCompleted@5-15 *.WorkflowClosed@18"),
)  # fmt: skip

LOST_RESULT = (
    Caption(5,
        "The Worker chooses each step of an order. The Server has a service run the step, and "
        "records the result in a stored list, the history. First, Payment Service charges the "
        "card.",
        messages="*.StartWorkflow *.WorkflowTask *.TaskCompleted *.ActivityTask",
        cells="Payment/"),
    Caption(8,
        "The answer “done” is dropped, and the Server times out. The card is charged, but the "
        "history shows no result. Giving up would leave a paid order unshipped; simply asking "
        "again could charge twice.",
        start=3, messages="*payment*", cells=("5/", "Payment/")),
    Caption(12,
        "The Server asks again. Both attempts carry the same idempotency key, an ID for this "
        "payment. Payment Service has stored that key with the charge, so it only repeats “done”.",
        start=9, messages="*payment*", cells=("7/", "Payment/")),
    Caption(30,
        "The Server retries each step until it has a result, so a lost message cannot stop the "
        "order. The idempotency key makes retrying safe: two requests, one charge.",
        messages="server~payment.ActivityTask@3-9 payment~server.ActivityCompleted@5-11 "
        "*.WorkflowClosed@29"),
)  # fmt: skip

WORKER_DIES = (
    Caption(5,
        "The Worker chooses each step of an order. The Server has a service run the step, and "
        "records the result in a stored list, the history. First, Payment Service charges the "
        "card.",
        messages="*.StartWorkflow *.WorkflowTask *.TaskCompleted *.ActivityTask",
        cells="Payment/"),
    Caption(17,
        "The Worker crashes and loses its memory. An ordinary program would now forget the paid "
        "order, or start over and charge again. But the Server has recorded the payment, and "
        "keeps asking for the next step (“Task”, then “Replay”).",
        start=5, cells="7/"),
    Caption(29,
        "The restarted Worker gets the history and runs the order's program from its first line: "
        "a replay. It takes the payment's result from the history, so the first new step is the "
        "reservation.",
        start=20, cells=("7/", "Payment/")),
    Caption(44,
        "Progress is stored in the Server's history, not in the Worker. A replay reuses every "
        "recorded result, so a crash delays the order but repeats no finished step.",
        messages="*.ActivityTask@3-33 *.ActivityCompleted@5 *.WorkflowTask@6-26 "
        "*.TaskCompleted@27 *.WorkflowClosed@43"),
)  # fmt: skip
