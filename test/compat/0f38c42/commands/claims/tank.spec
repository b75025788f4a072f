use "../theories/small.spec"
model Tank
state level: 0..4 = 0
action fill when level < 3 { level += 1 }
satisfies Small with { size = level }
terminal when True
