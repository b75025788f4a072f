/** The pausable breadth-first search over rows of integers that `compare` and `explore` share. */

export { Awaiting } from "./awaiting.ts";
export { BreadthFirstSearch, isPausePoint, VisitedRows } from "./breadth-first.ts";
export { Interner, IntList, PairMemo } from "./int-tables.ts";
export {
  type Pausable,
  pollingRunner,
  type Runner,
  type RunResult,
  runToEnd,
  type SliceHost,
  type Stop,
} from "./pausable.ts";
