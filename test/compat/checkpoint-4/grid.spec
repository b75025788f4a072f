model Grid
param Width = 9
param Height = 4
state x: 0..Width = 0
state y: 0..Height = 0
action right bound x < Width { x += 1 }
action up bound y < Height { y += 1 }
