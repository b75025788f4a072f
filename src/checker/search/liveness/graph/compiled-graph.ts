/**
 * Builds the state graph of a compiled model. States are expanded in number order, in chunks, on this thread or by
 * workers, and the results are merged in the same order. Full states are kept only until they have been expanded.
 */
import { assert, millisecondsBetweenPauses, type Supervisor } from "../../../../base/support/index.ts";
import { type CapacityOverflow, type GraphAssembly, pageBytes } from "../../../engine/index.ts";
import type { StartWorkerFor } from "../../generic/worker.ts";
import { WorkerPool } from "../../generic/worker-pool.ts";
import type { Annotations, Permutation } from "./annotations.ts";
import type { BuiltGraph } from "./build.ts";
import { GraphDraft, type GraphSize, type GraphStart, type StepLabel } from "./graph.ts";
import { GraphInstance, type GraphPiece, TooManyStates } from "./graph-instance.ts";
import type { ExpandedChunk, GraphTask } from "./graph-worker.ts";

export interface GraphEngine<State> {
  readonly assembly: GraphAssembly;
  encode(state: State): Uint32Array | CapacityOverflow;
  /** The table that interns annotations, if the assembly produces any. */
  readonly annotations?: Annotations;
  /** Parallelism: `workers` workers run the module from `assemble` once `from` states have been expanded. */
  readonly help?: {
    readonly from: number;
    readonly workers: number;
    readonly start: StartWorkerFor<GraphTask>;
    readonly sleep: (milliseconds: number) => Promise<void>;
    readonly assemble: () => GraphAssembly;
  };
}

export type CompiledGraph<State> =
  /** The result of `representative` is valid until the next call on the graph. */
  | ({ readonly kind: "graph"; readonly representative: (words: Uint32Array) => Uint32Array } & BuiltGraph<State>)
  | CapacityOverflow
  | { readonly kind: "stopped" }
  /** The model has more states than the given size. */
  | { readonly kind: "larger" }
  /** Symmetry reduction is unsound here, because some state does not behave like the rest of its orbit. */
  | { readonly kind: "names matter" };

const chunksBetweenPauses = 8;
/** Making a smaller chunk cancellable would usually cost more than expanding it. */
const minStatesToCancel = 256;
/** The number of chunks queued per worker, so that no worker waits for input. */
const chunksPerWorker = 4;
/** The minimum number of states to send to a worker. Fewer are faster to expand than to send. */
const minStatesToDispatch = 64;

export async function buildCompiledGraph<State>(
  engine: GraphEngine<State>,
  start: GraphStart<State, Uint32Array>,
  size: GraphSize,
  labels: readonly StepLabel[],
  seed: number,
  atomCount: number,
  watch: Supervisor,
): Promise<CompiledGraph<State>> {
  const builder = new GraphBuilder(engine, new GraphDraft(size, labels, atomCount, engine.annotations), seed);
  try {
    return await builder.run(start, watch);
  } catch (error) {
    if (error instanceof TooManyStates) return { kind: "larger" };
    throw error;
  } finally {
    await builder.pool?.terminate();
  }
}

class GraphBuilder<State> {
  pool: WorkerPool<Uint32Array, ExpandedChunk | undefined> | undefined;
  readonly #engine: GraphEngine<State>;
  readonly #draft: GraphDraft;
  readonly #seed: number;
  readonly #instance: GraphInstance;
  /** Numbered states that are not yet expanded, in order: first the chunks sent to workers, then the local queue. */
  readonly #dispatched: { readonly chunk: Uint32Array; readonly expanded: Promise<ExpandedChunk | undefined> }[] = [];
  readonly #queue: Uint32Array[] = [];
  #queuedWords = 0;
  #numberedStates = 0;
  /** The number of atom words written so far. */
  #atomWords = 0;
  /** For each worker, maps its local annotation numbers to the graph's. */
  readonly #annotationNumbers: number[][] = [];

  constructor(engine: GraphEngine<State>, draft: GraphDraft, seed: number) {
    this.#engine = engine;
    this.#draft = draft;
    this.#seed = seed;
    this.#instance = new GraphInstance(engine.assembly, seed, (piece) => {
      if (piece.states.length > 0) this.#queue.push(piece.states.slice());
      this.#queuedWords += piece.states.length;
      this.#numberedStates += piece.states.length / engine.assembly.wordCount;
      this.#write(piece, engine.annotations?.numbersOf(piece.annotations) ?? []);
    });
  }

  async run(
    { initial, visited = [] }: GraphStart<State, Uint32Array>,
    watch: Supervisor,
  ): Promise<CompiledGraph<State>> {
    const instance = this.#instance;
    for (const state of initial) {
      const words = this.#engine.encode(state);
      if ("crowded" in words) return words;
      const number = instance.enter(instance.representative(words))[0] as number;
      if (number > this.#draft.initial.length) this.#draft.initial.push(number);
    }
    for (const words of visited) instance.enter(words);
    for (let count = 1; this.#queuedWords + this.#dispatched.length > 0; count++) {
      this.#dispatch();
      if (!(await this.#expandNext(watch))) return { kind: "stopped" };
      if (instance.crowded !== undefined) return { kind: "crowded", crowded: instance.crowded };
      if (instance.namesMatter) return { kind: "names matter" };
      if (instance.hasFailed) break;
      if (count % chunksBetweenPauses === 0 && (await watch.pause())) return { kind: "stopped" };
    }
    assert(instance.hasFailed || this.#draft.size === this.#numberedStates, "every state of the graph was expanded");
    const numberOf = (state: State, renaming?: Permutation) => {
      const words = this.#engine.encode(state);
      return "crowded" in words ? undefined : instance.numberOf(instance.representative(words, renaming)) || undefined;
    };
    const representative = (words: Uint32Array): Uint32Array => instance.representative(words);
    return { kind: "graph", graph: this.#draft.finish(), numberOf, representative, failed: instance.hasFailed };
  }

  /** Adds the next chunk to the graph. Returns false if it was stopped first. */
  async #expandNext(watch: Supervisor): Promise<boolean> {
    const { help, assembly } = this.#engine;
    const dispatched = this.#dispatched.shift();
    if (dispatched && help) {
      const done = dispatched.expanded.then(() => true);
      while (!(await Promise.race([done, help.sleep(millisecondsBetweenPauses)])))
        if (await watch.pause()) return false;
    }
    const expanded = await dispatched?.expanded;
    const chunk = dispatched?.chunk ?? this.#nextChunk();
    if (expanded) this.#mergeWorkerOutput(expanded);
    else if (chunk.length < minStatesToCancel * assembly.wordCount) this.#instance.expand(chunk);
    else if (await watch.pause()) return false;
    else watch.cancellable(() => this.#instance.expand(chunk));
    return true;
  }

  #dispatch(): void {
    const { help, assembly } = this.#engine;
    if (!help || this.#draft.size < help.from) return;
    while (
      this.#dispatched.length < chunksPerWorker * help.workers &&
      this.#queuedWords >= minStatesToDispatch * assembly.wordCount
    ) {
      if (!this.pool) {
        const task = { kind: "graph", assembly: help.assemble(), seed: this.#seed } as const;
        this.pool = new WorkerPool(help.workers, (worker) => help.start({ ...task, worker }));
      }
      const chunk = this.#nextChunk();
      this.#dispatched.push({ chunk, expanded: this.pool.ask(chunk) });
    }
  }

  #nextChunk(): Uint32Array {
    const chunk = new Uint32Array(Math.min(this.#queuedWords, this.#engine.assembly.addresses.inputBytes / 4));
    for (let taken = 0; taken < chunk.length; ) {
      const first = this.#queue.shift() as Uint32Array;
      const part = first.subarray(0, chunk.length - taken);
      chunk.set(part, taken);
      taken += part.length;
      if (part.length < first.length) this.#queue.unshift(first.subarray(part.length));
    }
    this.#queuedWords -= chunk.length;
    return chunk;
  }

  /** Merges a worker's output, translating its local state and annotation numbers. */
  #mergeWorkerOutput({ worker, pieces, rows, firstRow }: ExpandedChunk): void {
    if (firstRow === 0) this.#annotationNumbers[worker] = [];
    const ofRows = this.#annotationNumbers[worker]!;
    for (const number of this.#engine.annotations?.numbersOf(rows) ?? []) ofRows.push(number);
    const { shift, wide } = this.#draft;
    const mask = 2 ** shift - 1;
    const words = pieces.reduce((sum, { states }) => sum + states.length, 0);
    const numbers = new Uint32Array(1 + words / this.#engine.assembly.wordCount);
    let known = 1;
    for (const piece of pieces) {
      const given = this.#instance.enter(piece.states);
      numbers.set(given, known);
      known += given.length;
      const { steps, annotations } = piece;
      for (let at = 0; at < steps.length; at += wide ? 2 : 1) {
        const step = steps[at] as number;
        steps[at] = ((numbers[step >>> shift] as number) << shift) | (step & mask);
      }
      for (let at = 0; at < annotations.length; at++) annotations[at] = ofRows[annotations[at] as number] as number;
      this.#write(piece, annotations);
    }
  }

  #write({ steps, starts, atoms }: GraphPiece, annotations: ArrayLike<number>): void {
    const draft = this.#draft;
    const stepWords = draft.wide ? 2 : 1;
    const [before, count] = [draft.stepCount, steps.length / stepWords];
    for (const start of starts) draft.offsets[++draft.size] = before + start / stepWords;
    draft.stepCount += count;
    draft.ensureCapacity(draft.stepCount);
    const { wide, orbits } = draft;
    if (!wide) draft.steps.set(steps, before);
    else {
      for (let at = 0; at < count; at++) {
        draft.steps[before + at] = steps[2 * at] as number;
        wide[before + at] = steps[2 * at + 1] as number;
      }
    }
    orbits?.ofStep.set(annotations, before);
    draft.atoms.set(atoms, draft.atomWords + this.#atomWords);
    this.#atomWords += atoms.length;
  }
}

/** Estimates the peak memory needed to build the graph, in bytes. */
export function graphBuildBytes(
  { addresses, atomWords }: GraphAssembly,
  { states, steps }: GraphSize,
  wide: boolean,
): number {
  const stepBytes = (wide ? 6 : 4) + (addresses.annotations ? 4 : 0);
  return addresses.pages * pageBytes + steps * stepBytes + states * (4 + 4 * atomWords + 4);
}
