model Lamp
state on: Bool = False
action switch { on := ¬on }
fair weak switch
terminal when True

model Tired
process Switch as s[1..2] {
  durable up: Bool = False
  action flip { up := ¬up }
}
refines Lamp with { on = count(s in Switch where s.up) = 1 }
terminal when True
check default { } expect violates Lamp
