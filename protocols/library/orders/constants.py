"""Order services: constants that several of its files use."""

STOCK = "In stock"  # the last row of the view
