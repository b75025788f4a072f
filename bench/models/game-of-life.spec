/// Conway's Game of Life on a square, from every position. Translated from the module by Mariusz Ryndzionek (MIT
/// licence), with its function over pairs and its recursive sum.
model GameOfLife
  cites "GameOfLife.tla", "tlaplus/Examples, specifications/GameOfLife"

param N = 4
type Pos = (1..N, 1..N)
type Point = (0..N+1, 0..N+1)
type Grid = Map<Pos, Bool>
state grid: Grid in Grid

define sc(p: Point) = if p.0 = 0 ∨ p.1 = 0 ∨ p.0 > N ∨ p.1 > N ∨ ¬grid[p] then 0 else 1
define total(points: Set<Point>): Int =
  if points = {} then 0 else let x = choose p in points where True in sc(x) + total(points ∖ {x})
define score(p: Pos) =
  let nbrs = { (x, y) for x in {-1, 0, 1}, y in {-1, 0, 1} where (x, y) ≠ (0, 0) } in
  total({ (p.0 + x, p.1 + y) for (x, y) in nbrs })

action next { grid := { p: (grid[p] ∧ score(p) ∈ {2, 3}) ∨ (¬grid[p] ∧ score(p) = 3) for p in Pos } }
invariant TypeOK: grid ∈ Grid

check default { } expect holds, states 65536, transitions 131072
