model TooMany
state n: 0..3 = 0
action up when n < 3 { n += 1 }
invariant Low: n < 2
terminal when True

model Stuck
state done: Bool = False
action finish when not done { done := True }

model Overflows
state n: 0..1 = 0
action up { n += 1 }

model Never
state on: Bool = False
action flip { on := not on }
fair weak flip
property Settles: eventually always on
