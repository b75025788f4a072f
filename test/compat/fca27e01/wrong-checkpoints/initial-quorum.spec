model InitialQuorum
state acks: Set<1..5> = {4, 5}
state committed: Bool = isQuorum(acks, {1, 2, 3})
state waited: Bool = False
action rest { waited := True }
invariant Committed: waited → committed
