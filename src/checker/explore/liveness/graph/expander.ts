/**
 * A worker's part in writing a graph. It expands a chunk of states as if there were no others, and numbers their successors from 1
 * in the order in which they come. Whoever enters those in that order gives the numbers that it would have given alone.
 */
import type { GraphAssembly } from "../../../engine/index.ts";
import { NumberedRows } from "../../search/numbered-rows.ts";
import { GraphInstance, type GraphPiece, Larger } from "./graph-instance.ts";

export interface GraphTask {
  readonly kind: "graph";
  /** With a table for the successors of one chunk. */
  readonly assembly: GraphAssembly;
  readonly seed: number;
  /** Which of the workers it is. */
  readonly worker: number;
}

/**
 * A worker numbers annotations itself and tells each once: to look one up for each step would keep whoever collects them busier
 * than all workers.
 */
export interface Expanded {
  readonly worker: number;
  /** With the worker's number for each annotation. */
  readonly pieces: readonly GraphPiece[];
  /** The annotations that have its numbers from `firstRow` on. */
  readonly rows: Uint32Array;
  readonly firstRow: number;
}

/** With more words of annotations, a worker begins to number them anew. */
const mostWords = 2 ** 22;

/** Undefined: something unusual has happened, and who has asked is to see for itself. */
export function beginExpanding({ assembly, seed, worker }: GraphTask): (chunk: Uint32Array) => Expanded | undefined {
  const width = assembly.places.annotations?.width ?? 1;
  let rows = new NumberedRows(width);
  const pieces: GraphPiece[] = [];
  const keep = ({ states, steps, starts, atoms, annotations }: GraphPiece) =>
    pieces.push({
      states: states.slice(),
      steps: steps.slice(),
      starts,
      atoms: atoms.slice(),
      annotations: rows.numbersOf(annotations),
    });
  let instance = new GraphInstance(assembly, seed, keep);
  return (chunk) => {
    if (rows.words.length > mostWords) rows = new NumberedRows(width);
    const firstRow = rows.size;
    try {
      instance.forget();
      instance.expand(chunk);
      if (instance.crowded === undefined && !instance.hasFailed && !instance.namesMatter)
        return { worker, pieces: pieces.splice(0), rows: rows.words.slice(firstRow * width), firstRow };
    } catch (error) {
      if (!(error instanceof Larger)) throw error;
    }
    pieces.length = 0;
    rows = new NumberedRows(width);
    instance = new GraphInstance(assembly, seed, keep);
    return undefined;
  };
}
