"""Coffee shop: constants that several of its files use."""

EFFECTS = {"Payment": "payment", "Ingredients": "inventory", "Coffee": "barista"}
