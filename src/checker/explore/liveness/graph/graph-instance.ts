/** An instance of the graph module: it gives states their numbers, expands them, and hands over what it has written, in pieces. */
import { type GraphAssembly, type GraphExports, graphFrame, keyCount, randomKeys } from "../../../engine/index.ts";
import type { Permutation } from "./annotations.ts";
import type { RecordedPiece } from "./recording.ts";

/** Where labels do not fit beside their targets, a step has two words; `starts` counts words. */
export interface GraphPiece extends RecordedPiece {
  /** Those that have got the next numbers. */
  readonly states: Uint32Array;
  /** One for each step. */
  readonly annotations: Uint32Array;
}

/** There are more states than the module was made for: thrown through the generated code, whose table would fill up. */
export class Larger extends Error {}

export class GraphInstance {
  /** What has needed more room than it was laid out for. */
  crowded: number | undefined;
  readonly #assembly: GraphAssembly;
  readonly #exports: GraphExports;
  readonly #words: Uint32Array;
  readonly #take: (piece: GraphPiece) => void;

  /** A piece is good until `take` returns. */
  constructor(assembly: GraphAssembly, seed: number, take: (piece: GraphPiece) => void) {
    const { places, search, wordCount } = assembly;
    this.#assembly = assembly;
    this.#take = take;
    const memory = new WebAssembly.Memory({ initial: places.pages, maximum: places.pages });
    const crowded = (id: number) => {
      this.crowded ??= id;
    };
    const graph = { memory, crowded, drain: () => this.#drain() };
    this.#exports = new WebAssembly.Instance(new WebAssembly.Module(search), { graph })
      .exports as unknown as GraphExports;
    this.#words = new Uint32Array(memory.buffer);
    this.#words.set(new Uint32Array(randomKeys(keyCount(wordCount), seed).buffer), places.keys / 4);
    for (const { offset, values } of places.tables) this.#words.set(values, (graphFrame + offset) / 4);
    this.#reset();
  }

  /** A predicate of the last state has no value. */
  get hasFailed(): boolean {
    return this.#exports.failed.value !== 0;
  }

  /** A state can't stand for its orbit. */
  get namesMatter(): boolean {
    return Boolean(this.#exports.namesMatter?.());
  }

  expand(states: Uint32Array): void {
    const { input } = this.#assembly.places;
    this.#words.set(states, input / 4);
    this.#exports.run(input, input + states.byteLength);
    this.#drain();
  }

  /** What stands for a state in the graph, or its image under a renaming. Good until anything else is asked. */
  representative(state: Uint32Array, renaming?: Permutation): Uint32Array {
    const { output, annotations } = this.#assembly.places;
    this.#words.set(state, output / 4);
    if (renaming && annotations) {
      this.#words.set(renaming, annotations.list / 4);
      this.#exports.rename?.();
    } else this.#exports.represent?.();
    return this.#words.subarray(output / 4, output / 4 + state.length);
  }

  /** 0 where it has none. */
  numberOf(state: Uint32Array): number {
    this.#words.set(state, this.#assembly.places.output / 4);
    return this.#exports.find(0);
  }

  /** The numbers of as many states as a piece has at most; new ones are handed over. Good until anything else is asked. */
  enter(states: Uint32Array): Uint32Array {
    const { places, wordCount } = this.#assembly;
    this.#words.set(states, places.output / 4);
    this.#exports.enter(places.output + states.byteLength, places.steps);
    this.#drain();
    return this.#words.subarray(places.steps / 4, places.steps / 4 + states.length / wordCount);
  }

  /** Numbers are given anew, from 1. */
  forget(): void {
    const { from, to } = this.#assembly.places.known;
    this.#words.fill(0, from / 4, to / 4);
    this.#exports.count.value = 0;
  }

  #drain(): void {
    const { count, out, stepTail, startTail, atomTail, annotationTail } = this.#exports;
    const { output, steps, starts, atoms, annotations } = this.#assembly.places;
    if (count.value > this.#assembly.states) throw new Larger();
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
    const { output, steps, starts, atoms, annotations } = this.#assembly.places;
    if (annotations && annotationTail) annotationTail.value = annotations.start;
    out.value = output;
    tail.value = output;
    stepTail.value = steps;
    startTail.value = starts;
    atomTail.value = atoms;
  }
}
