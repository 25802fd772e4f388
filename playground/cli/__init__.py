"""The commands of `parley` that need the server. The others are in protocols/frontends/cli/."""
