model M
type Rack = dc1[1..2] ordered
state x: 0..20 = index(dc11)
state waited: Bool = False
action rest { waited := True }
invariant High: waited → x > 5
