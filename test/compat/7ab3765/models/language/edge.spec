model Edge
state x: 0..9 = 0
constraint x < 2
action up when x < 9 { x += 1 }
fair weak up
property Low: □ x < 2
property High: ◇ x = 9
terminal when True
check low { } checks Low expect violates Low
check high { } checks High expect holds
