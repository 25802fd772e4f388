"""The three consistency models, straight from their definitions and without any shortcut."""

from dataclasses import replace
from itertools import combinations, permutations, product

from protocols.exams.history.operations import History, Operation


def random_history(random, operations_max, clients="ABC"):
    """Few keys and values, so that values repeat. Times are small, so that many are equal."""
    keys, values = random.choice(["x", "x", "xy"]), random.choice(["01", "012", "123"])
    kinds = random.choice([["read", "write"], ["read", "write", "cas"]])
    owners = sorted(random.choices(clients, k=random.randint(2, operations_max)))
    operations, now = [], dict.fromkeys(clients, 0)
    for place, client in enumerate(owners):
        kind, key, value = random.choice(kinds), random.choice(keys), random.choice(values)
        start = now[client] + random.randint(0, 2)
        now[client] = start + random.randint(0, 3)
        one = Operation(client, kind, key, value, start=start, end=now[client])
        if client not in owners[place + 1 :] and random.random() < 0.15:
            one = replace(one, pending=True, end=None, value="" if kind == "read" else value)
        operations.append(one)
    for place, one in enumerate(operations):
        stored = [
            "0",
            *(other.value for other in operations if other.key == one.key and other.writes),
        ]
        if one.kind == "cas":
            failed = not one.pending and random.random() < 0.4
            operations[place] = replace(one, expected=random.choice(stored), failed=failed)
        elif one.kind == "read" and not one.pending:
            operations[place] = replace(one, value=random.choice(stored))
    return History(tuple(clients), tuple(operations), dict.fromkeys(keys, "0"))


def part_of(history, indexes):
    return replace(history, operations=tuple(history.operations[index] for index in indexes))


def holds(history, model):
    for chosen in completions(history):
        if model == "causal":
            if any(
                all(
                    any(
                        view_is_valid(history, order, client, *cause)
                        for order in permutations(view)
                    )
                    for client, view in views(history, chosen).items()
                )
                for cause in causal_orders(history, chosen)
            ):
                return True
        elif any(order_is_valid(history, model, order) for order in permutations(chosen)):
            return True
    return False


def explains(history, model, orders):
    """Whether these orders prove that the history is consistent."""
    chosen = sorted({index for order in orders.values() for index in order})
    if chosen not in completions(history):
        return False
    if model != "causal":
        return sorted(orders[""]) == chosen and order_is_valid(history, model, orders[""])
    complete = {client: sorted(order) for client, order in orders.items()} == views(history, chosen)
    return complete and any(
        all(view_is_valid(history, order, client, *cause) for client, order in orders.items())
        for cause in causal_orders(history, chosen)
    )


def completions(history):
    """Each selection of operations that has all that return, and no read that does not."""
    numbered = list(enumerate(history.operations))
    done = [index for index, one in numbered if not one.pending]
    optional = [index for index, one in numbered if one.pending and one.kind != "read"]
    sizes = range(len(optional) + 1)
    return [sorted([*done, *more]) for size in sizes for more in combinations(optional, size)]


def stores(one):
    return one.kind == "write" or (one.kind == "cas" and not one.failed)


def result_fits(one, found):
    if one.kind == "cas":
        return found != one.expected if one.failed else found == one.expected
    return one.kind == "write" or found == one.value


def order_is_valid(history, model, order):
    operations, store = history.operations, dict(history.initial)
    for index in order:
        one = operations[index]
        if not result_fits(one, store[one.key]):
            return False
        if stores(one):
            store[one.key] = one.value
    for first, second in combinations(order, 2):
        early, late = operations[first], operations[second]
        if early.client == late.client and second < first:
            return False
        if model == "linearizable" and late.end is not None and late.end < early.start:
            return False
    return True


def views(history, chosen):
    operations = history.operations
    return {
        client: [i for i in chosen if operations[i].client == client or stores(operations[i])]
        for client in {operations[index].client for index in chosen}
    }


def causal_orders(history, chosen):
    """For each writes-into order without a cycle: the causal order, and what each reader found."""
    operations = history.operations
    readers = [index for index in chosen if operations[index].kind != "write"]

    def sources(read):
        key = operations[read].key
        writes = [i for i in chosen if stores(operations[i]) and operations[i].key == key]
        stored = [(None, history.initial[key]), *((i, operations[i].value) for i in writes)]
        return [(read, *one) for one in stored if result_fits(operations[read], one[1])]

    for choice in product(*map(sources, readers)):
        edges = {
            (a, b)
            for a, b in combinations(chosen, 2)
            if operations[a].client == operations[b].client
        }
        edges |= {(write, read) for read, write, _ in choice if write is not None}
        for middle in chosen:
            edges |= {
                (a, b)
                for a in chosen
                if (a, middle) in edges
                for b in chosen
                if (middle, b) in edges
            }
        if all(first != second for first, second in edges):
            yield edges, {read: value for read, _, value in choice}


def view_is_valid(history, order, client, edges, found):
    store = dict(history.initial)
    for index in order:
        one = history.operations[index]
        if one.client == client and index in found and store[one.key] != found[index]:
            return False
        if stores(one):
            store[one.key] = one.value
    return not any((second, first) in edges for first, second in combinations(order, 2))
