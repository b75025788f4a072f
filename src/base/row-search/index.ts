/** The pausable breadth-first search over rows of integers that `compare` and `explore` share. */

export type { Stop } from "../support/index.ts";
export { Awaiting } from "./awaiting.ts";
export { BreadthFirstSearch, isPausePoint, VisitedRows } from "./breadth-first.ts";
export { Interner, IntList, PairMemo } from "./int-tables.ts";
export { type Pausable, type Runner, runToEnd } from "./pausable.ts";
