/**
 * Assembles a state graph from the pieces that a search records as it visits states. If memory runs out, the recording
 * is abandoned and the search continues without it.
 */
import { type StateGraph, type StepLabel, stateGraphOf } from "./graph.ts";
import { GrowableWords } from "./growable-words.ts";

/** The format in which a search records its graph. */
export interface RecordingShape {
  readonly labels: readonly StepLabel[];
  /** A step is `target << shift | label`. */
  readonly shift: number;
  /** The number of words per state: atom bits, then refinement images. */
  readonly atomWords: number;
}

export interface RecordedPiece {
  readonly steps: Uint32Array;
  /** For each state, the index in `steps` of its first step. */
  readonly starts: Uint32Array;
  readonly atoms: Uint32Array;
}

export class Recording {
  readonly #shape: RecordingShape;
  readonly #release: (pages: number) => void;
  #columns:
    | { readonly steps: GrowableWords; readonly offsets: GrowableWords; readonly atoms: GrowableWords }
    | undefined;

  constructor(shape: RecordingShape, reserve: (pages: number) => boolean, release: (pages: number) => void) {
    this.#shape = shape;
    this.#release = release;
    const words = () => new GrowableWords(reserve);
    this.#columns = { steps: words(), offsets: words(), atoms: words() };
    // State 0 is `outside`: it has no steps, and all its atoms are false.
    this.#columns.offsets.append(1);
    this.#columns.atoms.append(shape.atomWords);
  }

  /** Appends a piece. `states` is the number of states numbered so far. */
  take(piece: RecordedPiece, states: number): void {
    const columns = this.#columns;
    if (!columns) return;
    const before = columns.steps.length;
    const starts = columns.offsets.append(piece.starts.length);
    const steps = columns.steps.append(piece.steps.length);
    const atoms = columns.atoms.append(piece.atoms.length);
    if (!starts || !steps || !atoms || (states + 1) * 2 ** this.#shape.shift > 2 ** 32) {
      this.#abandon();
      return;
    }
    steps.set(piece.steps);
    atoms.set(piece.atoms);
    for (let at = 0; at < starts.length; at++) starts[at] = before + (piece.starts[at] as number);
  }

  /**
   * Completes the graph after all states were visited. `initial` holds state numbers. Returns undefined if the
   * recording was abandoned.
   */
  finish(initial: readonly number[]): StateGraph | undefined {
    const columns = this.#columns;
    if (!columns) return undefined;
    const size = columns.offsets.length - 1;
    const end = columns.offsets.append(1);
    if (!end) return undefined;
    end[0] = columns.steps.length;
    const { labels, shift, atomWords } = this.#shape;
    const shape = { initial, size, labels, shift, wide: undefined };
    const { words: offsets } = columns.offsets;
    return stateGraphOf({ ...shape, offsets, steps: columns.steps.words }, columns.atoms.words, atomWords);
  }

  #abandon(): void {
    for (const { pages } of Object.values(this.#columns ?? {})) this.#release(pages);
    this.#columns = undefined;
  }
}
