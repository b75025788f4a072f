/**
 * The graph of all states and steps, put together from the pieces that a search writes down while it visits the states. Where
 * there is no memory for it, it is given up, and the search goes on without.
 */
import { type StateGraph, type StepLabel, stateGraphOf } from "./graph.ts";
import { GrowingWords } from "./growing-words.ts";

/** Of a search that writes steps down. */
export interface RecordingShape {
  readonly labels: readonly StepLabel[];
  /** target << shift | label. */
  readonly shift: number;
  /** Words of predicates, and then images, of each state. */
  readonly atomWords: number;
}

export interface RecordedPiece {
  readonly steps: Uint32Array;
  /** By state, behind how many of `steps` its own start. */
  readonly starts: Uint32Array;
  readonly atoms: Uint32Array;
}

export class Recording {
  readonly #shape: RecordingShape;
  readonly #release: (pages: number) => void;
  #columns: { readonly steps: GrowingWords; readonly offsets: GrowingWords; readonly atoms: GrowingWords } | undefined;

  constructor(shape: RecordingShape, reserve: (pages: number) => boolean, release: (pages: number) => void) {
    this.#shape = shape;
    this.#release = release;
    const words = () => new GrowingWords(reserve);
    this.#columns = { steps: words(), offsets: words(), atoms: words() };
    // State 0 is outside: it has no steps, and nothing is true of it.
    this.#columns.offsets.append(1);
    this.#columns.atoms.append(shape.atomWords);
  }

  /** `states`: how many have numbers so far. */
  take(piece: RecordedPiece, states: number): void {
    this.append([piece], states, ({ steps, starts, atoms }, before) => {
      steps.set(piece.steps);
      atoms.set(piece.atoms);
      for (let at = 0; at < starts.length; at++) starts[at] = before + (piece.starts[at] as number);
    });
  }

  /** Has `write` fill as much room as these pieces take, whose steps come behind so many others. */
  append(pieces: readonly RecordedPiece[], states: number, write: (room: RecordedPiece, before: number) => void): void {
    const columns = this.#columns;
    if (!columns) return;
    const sizeOf = (name: keyof RecordedPiece) => pieces.reduce((sum, piece) => sum + piece[name].length, 0);
    const before = columns.steps.length;
    const starts = columns.offsets.append(sizeOf("starts"));
    const steps = columns.steps.append(sizeOf("steps"));
    const atoms = columns.atoms.append(sizeOf("atoms"));
    if (!starts || !steps || !atoms || (states + 1) * 2 ** this.#shape.shift > 2 ** 32) this.giveUp();
    else write({ steps, starts, atoms }, before);
  }

  /** When everything was visited; `initial` are numbers of states. Undefined when it was given up. */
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

  giveUp(): void {
    for (const { pages } of Object.values(this.#columns ?? {})) this.#release(pages);
    this.#columns = undefined;
  }
}
