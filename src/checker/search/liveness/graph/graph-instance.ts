/**
 * Wraps an instance of the graph WebAssembly module, which numbers states, expands them, and delivers its output in
 * pieces.
 */
import { type GraphAssembly, type GraphExports, graphFrame, keyCount, randomKeys } from "../../../engine/index.ts";
import type { Permutation } from "./annotations.ts";
import type { RecordedPiece } from "./recording.ts";

/**
 * A piece of output. If labels do not fit in the target's word, each step takes two words. `starts` is measured in
 * words.
 */
export interface GraphPiece extends RecordedPiece {
  /** The newly numbered states, in order. */
  readonly states: Uint32Array;
  /** One annotation per step. */
  readonly annotations: Uint32Array;
}

/** There are more states than the module was sized for. Thrown through the generated code before its table fills up. */
export class TooManyStates extends Error {}

export class GraphInstance {
  /** The id of a capacity that overflowed, if any. */
  crowded: number | undefined;
  readonly #assembly: GraphAssembly;
  readonly #exports: GraphExports;
  readonly #words: Uint32Array;
  readonly #take: (piece: GraphPiece) => void;

  /** `take` receives each piece, which is valid only during the call. */
  constructor(assembly: GraphAssembly, seed: number, take: (piece: GraphPiece) => void) {
    const { addresses, search, wordCount } = assembly;
    this.#assembly = assembly;
    this.#take = take;
    const memory = new WebAssembly.Memory({ initial: addresses.pages, maximum: addresses.pages });
    const crowded = (id: number) => {
      this.crowded ??= id;
    };
    const graph = { memory, crowded, drain: () => this.#drain() };
    this.#exports = new WebAssembly.Instance(new WebAssembly.Module(search), { graph })
      .exports as unknown as GraphExports;
    this.#words = new Uint32Array(memory.buffer);
    this.#words.set(new Uint32Array(randomKeys(keyCount(wordCount), seed).buffer), addresses.keys / 4);
    for (const { offset, values } of addresses.tables) this.#words.set(values, (graphFrame + offset) / 4);
    this.#reset();
  }

  /** Whether an atom failed to evaluate in the last state. */
  get hasFailed(): boolean {
    return this.#exports.failed.value !== 0;
  }

  /** Whether some state turned out not to behave like the rest of its orbit. */
  get namesMatter(): boolean {
    return Boolean(this.#exports.namesMatter?.());
  }

  expand(states: Uint32Array): void {
    const { input } = this.#assembly.addresses;
    this.#words.set(states, input / 4);
    this.#exports.run(input, input + states.byteLength);
    this.#drain();
  }

  /**
   * Returns a state's representative or, if `renaming` is given, its image under that permutation. The result is valid
   * until the next call on this instance.
   */
  representative(state: Uint32Array, renaming?: Permutation): Uint32Array {
    const { output, annotations } = this.#assembly.addresses;
    this.#words.set(state, output / 4);
    if (renaming && annotations) {
      this.#words.set(renaming, annotations.list / 4);
      this.#exports.rename?.();
    } else this.#exports.represent?.();
    return this.#words.subarray(output / 4, output / 4 + state.length);
  }

  /** Returns a state's number, or 0 if it has none. */
  numberOf(state: Uint32Array): number {
    this.#words.set(state, this.#assembly.addresses.output / 4);
    return this.#exports.find(0);
  }

  /**
   * Inserts at most one piece's worth of states and returns their numbers. New states are delivered to `take`. The
   * result is valid until the next call on this instance.
   */
  enter(states: Uint32Array): Uint32Array {
    const { addresses, wordCount } = this.#assembly;
    this.#words.set(states, addresses.output / 4);
    this.#exports.enter(addresses.output + states.byteLength, addresses.steps);
    this.#drain();
    return this.#words.subarray(addresses.steps / 4, addresses.steps / 4 + states.length / wordCount);
  }

  /** Clears the table, so that numbering restarts at 1. */
  clear(): void {
    const { from, to } = this.#assembly.addresses.known;
    this.#words.fill(0, from / 4, to / 4);
    this.#exports.count.value = 0;
  }

  #drain(): void {
    const { count, out, stepTail, startTail, atomTail, annotationTail } = this.#exports;
    const { output, steps, starts, atoms, annotations } = this.#assembly.addresses;
    if (count.value > this.#assembly.states) throw new TooManyStates();
    const part = (from = 0, end?: WebAssembly.Global<"i32">) => this.#words.subarray(from / 4, (end?.value ?? 0) / 4);
    this.#take({
      states: part(output, out),
      steps: part(steps, stepTail),
      starts: part(starts, startTail).map((address) => (address - steps) / 4),
      atoms: part(atoms, atomTail),
      annotations: part(annotations?.start, annotationTail),
    });
    this.#reset();
  }

  #reset(): void {
    const { out, tail, stepTail, startTail, atomTail, annotationTail } = this.#exports;
    const { output, steps, starts, atoms, annotations } = this.#assembly.addresses;
    if (annotations && annotationTail) annotationTail.value = annotations.start;
    out.value = output;
    tail.value = output;
    stepTail.value = steps;
    startTail.value = starts;
    atomTail.value = atoms;
  }
}
