model Clock
state hour: 0..3 = 0
action strike { hour := (hour + 1) mod 4 }

model Watch
state minutes: 0..7 = 0
action tickTock { minutes := (minutes + 1) mod 8 }
refines Clock with { hour = minutes div 2 }
