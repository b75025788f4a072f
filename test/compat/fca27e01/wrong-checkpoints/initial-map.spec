model InitialMap
state load: Map<1..2, 0..3> = { i: 3 for i in 0..1 }
state waited: Bool = False
action rest { waited := True }
invariant Light: waited → load[2] < 3
