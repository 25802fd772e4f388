"""Durable execution: constants that several of its files use."""

EFFECTS = {"Payment": "payment", "Goods": "inventory", "Parcel": "shipping"}
