"""CRDTs: the names of the data types, and the two states of a tag in the set."""

G_COUNTER, PN_COUNTER, OR_SET = "g-counter", "pn-counter", "or-set"
IN, OUT = "in", "out"  # a removed tag stays removed: “out” is larger than “in” in a merge
NO_REPLICA = "invented"  # in `seen`, the maker of an update that a lie has invented
