"""What a protocol declares: messages, roles, parameters, properties, faults and strategies.

Also what the page offers and shows of it: presets, challenges, free play, situations, state views.
"""
