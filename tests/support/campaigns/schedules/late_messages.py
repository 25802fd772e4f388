"""A request or an answer arrives after the step that it belongs to is over."""

from tests.support.campaigns.schedules.stores_commits_and_rings import query, restart

SCHEDULES = {
    "dynamo": {
        "a Put arrives again after the client's next one": query(
            "n=3",
            25,
            "request:c1:add:key=x,item=milk@1",
            "copy:c1~a.Put",
            "delay:c1~a.Put*2:15",
            "request:c1:add:key=x,item=eggs@8",
        ),
        "a substitute coordinates another put after its handoff": query(
            "servers=5&clients=2&n=3&sloppy=1",
            90,
            "request:c1:add:key=x,item=milk@1",
            "request:c2:add:key=x,item=eggs@25",
            *(f"drop:{client}~{home}.Put" for client in ("c1", "c2") for home in "abc"),
        ),
    },
    "ricart-agrawala": {
        "an old Request arrives again while the next is deferred": query(
            "n=2&cs=5",
            20,
            "request:0:want@0",
            "copy:0~1.Request",
            "delay:0~1.Request*2:12",
            "request:1:want@7",
            "request:0:want@10",
        ),
    },
    "ring-election": {
        "both Replies of a phase arrive again during the next": query(
            "n=5&algorithm=hirschberg-sinclair&order=rising&everybody=1",
            10,
            "copy:1~5.Reply",
            "delay:1~5.Reply*2:2",
            "copy:4~5.Reply",
            "delay:4~5.Reply*2:2",
        ),
    },
    "event-driven": {
        "an outage uses up no attempt of a poison message, and its last Nack comes late": query(
            "story=null&attempts=2&wait_for_absent=1",
            90,
            "crash:notes@0",
            "recover:notes@30",
            "copy:notes~broker.Nack.2",
            "delay:notes~broker.Nack:30",
        ),
        "a dead letter is delivered again": query(
            "story=user&attempts=2",
            35,
            "crash:notifier@0",
            "recover:notifier@28",
            "request:broker:redrive@30",
        ),
        "a user's deletion, held up by a poison message, arrives while a note is made": query(
            "story=user&write=publish-first&think=2&attempts=1&timeout=8",
            35,
            "request:client:want:what=CreateUser,user=bob@8",
            "request:client:want:what=CreateUser,user=null@9",
            "request:client:want:what=DeleteUser,user=bob@10",
            "request:client:want:what=CreateNote,user=bob@11",
        ),
    },
    "payments": {
        "a capture is reported when the payment is in review": query(
            "attempts=1&failover=query&timeout=6&cap=4",
            85,
            "delay:p1~gateway.Result:70",
            "crash:p1@6",
        ),
        "a charge arrives just before the request to void it": query(
            "attempts=1&failover=query&timeout=6", 25, "delay:gateway~p1.Charge:10"
        ),
    },
    "choreography": {
        "the Inventory Service hears twice that shipping has failed": query(
            "redelivery=1&dedup=1&compensation=1",
            40,
            "request:shipping:refuse@0",
            "copy:broker~inventory.OrderShipped",
        ),
    },
    "orders": {
        "a client has more open orders than Order Service has timers for it": query(
            "breaker=0&asks=1&patience=10",
            80,
            "crash:product@0",
            *(f"request:c1:order@{tick}" for tick in range(13, 62, 12)),
        ),
        "a request to pay arrives after the refund": query(
            "payment=1&tries=2&timeout=5",
            60,
            "delay:order~payment.Pay:45",
            "drop:order~payment.Pay.2",
        ),
    },
    "durable-execution": {
        "a second attempt is refused while the first is at work": query(
            "keys=1&packing=4",
            30,
            "copy:server~shipping.ActivityTask",
            "delay:server~shipping.ActivityTask*2:3",
            "request:shipping:refuse@15",
        ),
        "a compensation arrives while the activity is at work": query(
            "keys=1&packing=9&attempts=1&timeout=5",
            45,
            "delay:shipping~server.Heartbeat:20",
            *(f"drop:shipping~server.Heartbeat.{number}" for number in (2, 3, 4)),
        ),
        "the server restarts during a timer of the workflow": query(
            "keys=1&pause=20", 30, restart("server", 20)
        ),
        "an activity arrives after its compensation": query(
            "keys=1&attempts=1&timeout=5", 30, "delay:server~payment.ActivityTask:20"
        ),
    },
    "coffee-shop": {
        "a second attempt is refused while the barista brews": query(
            "keys=1",
            30,
            "copy:server~barista.ActivityTask",
            "delay:server~barista.ActivityTask*2:3",
            "request:barista:refuse@15",
        ),
        "a compensation arrives while the barista brews": query(
            "keys=1&pieces=9&attempts=1&timeout=5",
            45,
            "delay:barista~server.Heartbeat:20",
            *(f"drop:barista~server.Heartbeat.{number}" for number in (2, 3, 4)),
        ),
    },
}
