"""Order services: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

FOUR_GONE = (
    Caption(5,
        "Client 1 orders two of item A and one of item B. Order Service checks the customer, and "
        "must then ask Product Service, which has its own database, to take the items from stock.",
        cells="In stock/*"),
    Caption(7,
        "Product Service takes two of item A from stock, but its answer “reserved” is dropped. "
        "Order Service cannot tell whether the request or only the answer went missing.",
        start=5, cells=("Order c1/A", "In stock/A")),
    Caption(12,
        "Order Service times out and reports “failed”, but the two items stay taken. Asking "
        "Product Service again is unsafe: requests carry no idempotency key, an ID by which a "
        "service recognises a repeat.",
        start=10, cells=("Order c1/A", "Order c1/status")),
    Caption(51,
        "Client 1 still wants a confirmation, and retries. Without a key, the repeat counts as a "
        "new order, “copy 2”, so Product Service takes two more of item A: four in all, for a "
        "customer who wanted two.",
        start=41, messages="*.CreateOrder *.Reserve *.Reply", cells="*/A"),
    Caption(51,
        "A timeout does not mean that nothing happened. With an idempotency key, Order Service "
        "could safely ask again: Product Service would recognise the request and repeat its "
        "answer without taking more.",
        messages="*.Reserve@5 product~order.Ok@6 *.Reply@10-11 *.CreateOrder@41-42 "
        "*.Reserve@45-47"),
)  # fmt: skip

PAID_ORDER = (
    Caption(5,
        "An order must take both the item and the money, or neither. But stock and payments "
        "belong to services with separate databases. So Order Service, reached through the "
        "Gateway, directs one step at a time. It first checks the customer.",
        messages="*.CreateOrder *.GetUser user~order.Ok", cells="Order c1/status"),
    Caption(7,
        "Product Service reserves the item: no other customer can buy it now, so the card will "
        "not be charged for a missing item. A reservation can still be undone if a later step "
        "fails.",
        start=5, messages="*.Reserve product~order.Ok", cells=("Order c1/A", "In stock/A")),
    Caption(9,
        "Payment Service charges the card. Had the bank declined, Order Service would now return "
        "the item to stock. Such a step, which undoes an earlier one, is a compensation; for a "
        "charge, it is a refund.",
        start=7, messages="*.Pay payment~order.Ok", cells="Order c1/pay"),
    Caption(13,
        "The item is reserved and paid for, so Product Service makes the sale final. From here "
        "on, nothing is undone. Only now is Client 1 told “confirmed”, and Notification Service "
        "sends an email.",
        start=9, cells="Order c1/status"),
    Caption(13,
        "This is a saga: either every step succeeds, or the finished steps are compensated. The "
        "price: meanwhile, others can see a half-done order, such as stock reserved but not paid "
        "for."),
)  # fmt: skip

HAPPY = (
    Caption(5,
        "Client 1 orders two of item A and one of item B. Order Service gets the order through "
        "the Gateway, and calls the other services one by one. User Service confirms that the "
        "customer may order.",
        messages="*.CreateOrder *.GetUser user~order.Ok", cells="In stock/*"),
    Caption(9,
        "Order Service asks Product Service how many of item A are in stock, and then reserves "
        "two. These are separate calls, so another order could take the same items in between. "
        "Here no other order is running.",
        start=5,
        messages="*.GetProduct *.Reserve product~order.Ok",
        cells=("Order c1/A", "In stock/A")),
    Caption(13,
        "Item B follows. If it were sold out, or an answer were lost, the order would fail, and "
        "nothing would put item A back. Here item B is in stock, and every answer arrives.",
        start=9,
        messages="*.GetProduct *.Reserve product~order.Ok",
        cells=("Order c1/B", "In stock/B")),
    Caption(15,
        "The order succeeds only because nothing went wrong. A safe version must check and take "
        "stock in one step, recognise repeated requests, and undo the steps of a failed order.",
        messages="*.CreateOrder@1-2 *.Reserve@7-11 *.Reply@13-14"),
)  # fmt: skip

SECOND_ITEM_SHORT = (
    Caption(7,
        "Client 1 orders two of item A and one of item B. Order Service reserves the items one by "
        "one. Product Service takes two of item A from stock, and saves that change in its own "
        "database.",
        messages="*.CreateOrder *.Reserve product~order.Ok", cells=("Order c1/A", "In stock/A")),
    Caption(11,
        "Item B is sold out, so Order Service rejects the order and stops. But stopping does not "
        "undo the first reservation: two of item A stay taken, and no other customer can buy "
        "them.",
        start=7, cells=("Order c1/A", "Order c1/status", "In stock/A")),
    Caption(11,
        "Separate calls are not one transaction, so nothing rolls them back. Each step needs a "
        "compensation, a step that undoes it: Order Service should have released item A.",
        messages="*.Reserve@5-7 product~order.*@6-8 *.Reply@9-10"),
)  # fmt: skip

USER_DOWN = (
    Caption(10,
        "Order Service must check each customer with User Service, which is down. After 5 ticks "
        "without an answer, Order Service rejects the order of Client 1. In a real shop, many "
        "such waiting orders could overload Order Service too.",
        messages="c1~*.* gateway~order.CreateOrder@2 *.GetUser order~gateway.Reply gateway~c1.*"),
    Caption(24,
        "Two more orders wait in vain. Order Service counts the failed calls with a circuit "
        "breaker. After three failures in a row, the breaker opens: like a blown fuse, it blocks "
        "all calls to User Service for a while.",
        start=11, messages="*.GetUser order~gateway.Reply", view="breakers", cells="user/open"),
    Caption(29,
        "The order of Client 4 meets the open breaker. Order Service rejects the order "
        "immediately, without calling User Service and without waiting.",
        start=25,
        messages="c4~*.* *.CreateOrder order~gateway.Reply@27 gateway~c4.*",
        view="breakers",
        cells="user/open"),
    Caption(34,
        "A circuit breaker saves no order, but stops an outage from spreading: orders no longer "
        "wait for a failed service. Later the breaker is “half-open”: one call may test whether "
        "the service is back.",
        messages="*.GetUser@3-19 gateway~order.CreateOrder@26 order~gateway.Reply@24-27",
        view="breakers"),
)  # fmt: skip

BREAKER = (
    Caption(35,
        "Order Service counts failed calls to User Service with a circuit breaker, which is "
        "“closed” while it lets calls through. For Client 2, two answers are dropped. The third "
        "call succeeds and resets the count: brief trouble blocks nothing.",
        start=23, messages="*.GetUser user~order.Ok", view="breakers", cells="user/closed"),
    Caption(58,
        "For Client 3, three answers in a row are dropped. User Service seems to be down, and "
        "more calls would only keep more orders waiting. So the breaker opens: it blocks calls to "
        "User Service for 10 ticks.",
        start=43, messages="*.GetUser user~order.Ok", view="breakers", cells="user/open"),
    Caption(68,
        "The order of Client 4 is rejected immediately, without a call. But a breaker that stayed "
        "open would reject orders forever. After its 10 ticks it becomes half-open: it will allow "
        "one test call.",
        start=61, view="breakers", cells="user/half*"),
    Caption(85,
        "The order of Client 5 makes the test call. User Service answers, so the breaker closes, "
        "and orders go through again. A failed test would have opened the breaker for another 10 "
        "ticks.",
        start=81,
        messages="*.CreateOrder *.GetUser user~order.Ok",
        view="breakers",
        cells="user/closed"),
    Caption(91,
        "Stop calling after several failures in a row, wait, then test with one call. Orders do "
        "not pile up behind a failing service, and normal work resumes by itself.",
        messages="*.GetUser@43-83 user~order.Ok@44-84 order~gateway.Reply@58-63",
        view="breakers"),
)  # fmt: skip

EXPIRED = (
    Caption(11,
        "Order Service reserves the items of an order and has the card charged. Then it crashes, "
        "before the sale is final. The customer has paid, and the items are blocked for everybody "
        "else.",
        start=5, messages="*product* *payment*", cells=("Order c1/[AB]", "Order c1/pay")),
    Caption(28,
        "A reservation lasts only 20 ticks here, so that a crashed Order Service cannot block "
        "stock forever. Product Service returns the items to stock. The customer has now paid for "
        "items that others may buy.",
        start=10, messages="*payment*", cells=("In stock/*", "Order c1/pay")),
    Caption(44,
        "Order Service restarts. It never received “paid”, so it requests the charge again; "
        "Payment Service recognises the duplicate and takes nothing more. But Product Service "
        "refuses the final sale, because the reservation has expired.",
        start=40, cells="Order c1/pay"),
    Caption(50,
        "Order Service therefore compensates: it undoes its earlier steps. Payment Service "
        "refunds the money, and Product Service has nothing left to release. Only then is Client "
        "1 told “cancelled”.",
        start=44, cells=("Order c1/pay", "Order c1/status")),
    Caption(50,
        "An order is confirmed only if its reservation still holds; otherwise every step is "
        "undone. Order Service stores its progress, so even a crash cannot make it forget the "
        "refund.",
        messages="order~payment.Pay@9 *.Confirm@42 *.Refused@43 order~payment.Release@44 "
        "gateway~c1.Reply@49"),
)  # fmt: skip
