"""Replicated stores: the updates of clients, and what must hold for them."""
