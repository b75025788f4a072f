/// What it is for: somebody switches, and the lamp is on or off.
model Lamp
state on: Bool = False
action switch { on := ¬on }
fair weak switch
terminal when True

/// How it is done: two switches in a stairwell, and wires between them.
model Stairwell
process Switch as s[1..2] {
  durable up: Bool = False
  action flip { up := ¬up }
}
refines Lamp with { on = count(s in Switch where s.up) = 1 }
fair weak Switch
terminal when True

check default { } expect holds, states 4
