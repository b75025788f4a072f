/**
 * The worker side of graph construction. A worker expands each chunk in isolation and numbers the successors from 1 in
 * discovery order. When the main thread inserts them in that order, they get the same numbers as in a sequential build.
 */
import { TupleSet } from "../../../../base/tuples/index.ts";
import type { GraphAssembly } from "../../../engine/index.ts";
import { GraphInstance, type GraphPiece, TooManyStates } from "./graph-instance.ts";

export interface GraphTask {
  readonly kind: "graph";
  /** A module whose table is sized for the successors of one chunk. */
  readonly assembly: GraphAssembly;
  readonly seed: number;
  /** The worker's index. */
  readonly worker: number;
}

/**
 * A worker's output for one chunk. Workers intern annotations locally and send each only once, because a lookup per
 * step would make the main thread the bottleneck.
 */
export interface ExpandedChunk {
  readonly worker: number;
  /** The graph pieces, with worker-local annotation numbers. */
  readonly pieces: readonly GraphPiece[];
  /** The new annotations, whose local numbers start at `firstRow`. */
  readonly rows: Uint32Array;
  readonly firstRow: number;
}

/** A worker resets its annotation table when it exceeds this many words. */
const maxWords = 2 ** 22;

/**
 * Returns a handler that expands one chunk per request. It returns undefined if anything exceptional happens, and the
 * main thread then expands that chunk itself.
 */
export function createGraphHandler({
  assembly,
  seed,
  worker,
}: GraphTask): (chunk: Uint32Array) => ExpandedChunk | undefined {
  const width = assembly.addresses.annotations?.width ?? 1;
  let rows = new TupleSet(width);
  const pieces: GraphPiece[] = [];
  const keep = ({ states, steps, starts, atoms, annotations }: GraphPiece) =>
    pieces.push({
      states: states.slice(),
      steps: steps.slice(),
      starts,
      atoms: atoms.slice(),
      annotations: rows.internAll(annotations),
    });
  let instance = new GraphInstance(assembly, seed, keep);
  return (chunk) => {
    if (rows.size * width > maxWords) rows = new TupleSet(width);
    const firstRow = rows.size;
    try {
      instance.clear();
      instance.expand(chunk);
      if (instance.crowded === undefined && !instance.hasFailed && !instance.namesMatter)
        return { worker, pieces: pieces.splice(0), rows: rows.wordsFrom(firstRow), firstRow };
    } catch (error) {
      if (!(error instanceof TooManyStates)) throw error;
    }
    pieces.length = 0;
    rows = new TupleSet(width);
    instance = new GraphInstance(assembly, seed, keep);
    return undefined;
  };
}
