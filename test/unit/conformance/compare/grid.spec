/// With twice the size, its set would be too large for the compiled engine.
model Grid
param Size = 8
process Walker as walker {
  volatile steps: 0..Size = 0
  ghost seen: Set<(0..Size, 0..Size)> = {}
  action walk bound steps < Size { steps += 1 }
}
