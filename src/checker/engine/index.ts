/**
 * The compiled engine: translates a model to WebAssembly and links it with a search runtime. Each folder builds on
 * those above it:
 *
 * | folder | purpose |
 * |---|---|
 * | `wasm` | encodes WebAssembly modules |
 * | `layout` | assigns memory to every part of a state |
 * | `code` | infrastructure for generating a function |
 * | `values`, `network`, `expressions`, `actions` | generate code for the parts of a model |
 * | `memo` | caches the results of properties and definitions |
 * | `symmetry` | computes orbit representatives |
 * | `walks` | the loop of guided walks |
 * | `search` | fingerprints and stores states |
 *
 * `compile.ts` compiles a whole model, and `assembly.ts` adds the search.
 */

export { type Assembly, type AssemblyOptions, assemble, type SearchExports } from "./assembly.ts";
export { needsDeadData } from "./code/compiled-model.ts";
export { keyCount, randomKeys } from "./code/keys.ts";
export { engineVersion, type Features, featuresOf, uncorrectedFeaturesOf } from "./code/versions.ts";
export { assembleGraph, type GraphAssembly, type GraphExports, type GraphImage } from "./graph-assembly.ts";
export type { CapacityOverflow } from "./layout/capacities.ts";
export { type Layout, layOut, type PlainState, withDoubledCapacity, withSufficientCapacity } from "./layout/layout.ts";
export { occupancyOf } from "./layout/occupancy.ts";
export type { PlainCase, PlainValue } from "./layout/plain-values.ts";
export { withCapacityForWalks } from "./layout/walk-layout.ts";
export { canEvaluate, limitsOf } from "./limits.ts";
export {
  assembleProbe,
  deadDataRemover,
  liveDataHasher,
  openProbe,
  type Probe,
  type ProbeAssembly,
  type ProbeLoop,
} from "./probe.ts";
export { candidateFields } from "./search/candidates.ts";
export { type Notice, notices, type RecordingOptions } from "./search/declared-runtime.ts";
export { graphTableBytes } from "./search/graph-table.ts";
export { graphFrame } from "./search/graph-writer.ts";
export { maxListedCandidates, maxRanges } from "./search/range-insertion.ts";
export { checking, expanding } from "./search/runtime.ts";
export type { TableExports } from "./search/table.ts";
export {
  candidateRecordBytes,
  type EntryKind,
  entriesAddress,
  lineBytes,
  maxPages,
  scratchAddress,
  tableBytes,
  tableCapacity,
  tableEnd,
  tablePages,
  wholeLines,
} from "./search/table-layout.ts";
export { type WalkImports, walkStatus } from "./walks/loop.ts";
export { logEntry, recordEntry, viewEntry, walkFields } from "./walks/memory.ts";
export { hasWebAssembly, pageBytes } from "./wasm/platform.ts";
