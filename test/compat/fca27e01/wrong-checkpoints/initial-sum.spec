model M
state x: 0..20 = sum(i in 1..3 where i > 1)
state waited: Bool = False
action rest { waited := True }
invariant Low: waited → x < 5
