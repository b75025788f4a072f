/**
 * Models as WebAssembly: how a state lies in memory, what can happen in it, and what a search needs of both. In the order in
 * which the rooms build on each other: `wasm` encodes modules; `layout` gives everything of a state its place; `code` writes a
 * function; `values`, `network`, `expressions` and `actions` say what the parts of a model become in it; `symmetry` finds
 * representatives; `search` keeps states. `compile.ts` makes a model of all that, `assembly.ts` adds the search.
 */

export { type Assembly, type AssemblyOptions, assemble, type SearchExports } from "./assembly.ts";
export { keyCount, randomKeys } from "./code/keys.ts";
export { assembleGraph, type GraphAssembly, type GraphExports, type GraphImage } from "./graph-assembly.ts";
export { type Layout, layOut, type PlainState, withEnoughRoom, withMoreRoom } from "./layout/layout.ts";
export { occupancyOf } from "./layout/occupancy.ts";
export type { PlainCase, PlainValue } from "./layout/plain-values.ts";
export type { Crowded } from "./layout/room.ts";
export { canEvaluate, limitsOf } from "./limits.ts";
export { assembleProbe, openProbe, type Probe, type ProbeAssembly } from "./probe.ts";
export { type Notice, notices, type RecordingOptions } from "./search/declared-runtime.ts";
export { graphTableBytes } from "./search/graph-table.ts";
export { graphFrame } from "./search/graph-writer.ts";
export { checking, expanding } from "./search/runtime.ts";
export type { TableExports } from "./search/table.ts";
export { type EntryKind, mostPages, tableBytes, tableCapacity, tablePages, wholeLines } from "./search/table-layout.ts";
export { pageBytes } from "./wasm/platform.ts";
