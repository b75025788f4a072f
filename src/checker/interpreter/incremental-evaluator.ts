/**
 * Evaluates invariants and step invariants along a path of states, redoing only the work that each step invalidated.
 * The results are the same as those of `Machine.property`. The implementation is in `incremental/`.
 */

import { assert } from "../../base/support/index.ts";
import type { Model, Property } from "../../language/ir/index.ts";
import { evaluatorOf } from "./evaluate.ts";
import type { Evaluator } from "./expressions/scope.ts";
import { Compiler } from "./incremental/compiler.ts";
import { bytesPerUnit, type CacheSettings, Graph } from "./incremental/graph.ts";
import { Meter, WorkExceeded } from "./incremental/meter.ts";
import type { Evaluation } from "./machine.ts";
import { attempt } from "./states/failure.ts";
import { isStuttering, StoredState } from "./states/state.ts";
import type { State } from "./states/steps.ts";
import { Universe } from "./states/universe.ts";

/** The cache may take a third of the memory, which is assumed to be 1 GiB if it is unknown. */
const cacheFor = (memory = 2 ** 30): CacheSettings => ({
  maxSize: memory / 3 / bytesPerUnit,
  smallSize: 500_000,
  minWork: 24,
  blockSize: 16,
});

/** The cache is rebuilt when it has grown by this factor, because much of it may be stale. */
const maxGrowth = 4;
/** The cache is also rebuilt once maintaining it has cost this many times the work of building it. */
const maxUpkeep = 200;

interface Options {
  /** Called regularly during an evaluation. It may throw to abort the evaluation. */
  readonly checkpoint?: (() => void) | undefined;
  /** The memory that is available to the whole check, in bytes. */
  readonly memory?: number | undefined;
  readonly cache?: CacheSettings;
}

/** One lifetime of the cache. */
interface Generation {
  readonly compiler: Compiler;
  readonly workAtStart: number;
  /** The size of the cache after its first state, and the work that it took. */
  built?: { readonly size: number; readonly work: number };
  /** The number of cell comparisons made when moving to later states. */
  upkeep: number;
}

export class IncrementalEvaluator {
  readonly #interpreter: Evaluator;
  readonly #cache: CacheSettings;
  readonly #meter: Meter;
  #generation: Generation | undefined;
  #mayBuildSets = true;
  #state: StoredState | undefined;
  #before: StoredState | undefined;

  constructor(model: Model, { checkpoint, memory, cache = cacheFor(memory) }: Options = {}) {
    this.#interpreter = evaluatorOf(new Universe(model));
    this.#cache = cache;
    this.#meter = new Meter(checkpoint);
  }

  /** The number of expressions evaluated and items visited so far. */
  get work(): number {
    return this.#meter.work;
  }

  /** Whether the cache stores no more results, so that evaluations repeat work. */
  get isCacheFull(): boolean {
    return this.#generation?.compiler.graph.isFull === true;
  }

  /** Moves from the current state to `state`. The first call sets the initial state. */
  advance(state: State): void {
    assert(state instanceof StoredState, "the state must come from the interpreter");
    const before = this.#state ?? state;
    this.#before = this.#state;
    this.#state = state;
    const generation = this.#generation;
    if (!generation || this.#needsRebuild(generation)) {
      this.#rebuild(state);
      return;
    }
    const { graph, present, past } = generation.compiler;
    graph.nextRevision();
    generation.upkeep += present.moveTo(state) + past.moveTo(before);
  }

  /**
   * Evaluates an invariant in the current state, or a step invariant in the last step. Undefined if that takes more
   * than `maxWork`.
   */
  evaluate(property: Property, maxWork = Infinity): Evaluation | undefined {
    const { kind, formula } = property;
    const [generation, state, before] = [this.#generation, this.#state, this.#before];
    assert(generation && state, "there is no state yet");
    const isStep = kind === "step invariant";
    if (isStep && !before) return { value: true };
    this.#meter.allow(maxWork);
    try {
      const result = attempt(() => generation.compiler.evaluate(formula, isStep) as boolean);
      if ("failure" in result && generation.compiler.buildsSets) {
        // Building sets evaluates more than the interpreter would, so the error may be spurious. Retry without it.
        this.#mayBuildSets = false;
        this.#rebuild(state);
        return this.evaluate(property, maxWork);
      }
      if (!isStep || !before || ("value" in result && result.value)) return result;
      // A step that changes nothing satisfies every step invariant.
      return isStuttering(this.#interpreter.universe, before, state) ? { value: true } : result;
    } catch (problem) {
      if (problem instanceof WorkExceeded) return undefined;
      throw problem;
    }
  }

  /**
   * Returns true without evaluating if the property held when last evaluated and nothing that it read has changed.
   * Otherwise undefined.
   */
  cached({ kind, formula }: Property): Evaluation | undefined {
    const isStep = kind === "step invariant";
    const holds = (isStep && !this.#before) || this.#generation?.compiler.cached(formula, isStep) === true;
    return holds ? { value: true } : undefined;
  }

  #rebuild(state: StoredState): void {
    const compiler = new Compiler(this.#interpreter, new Graph(this.#cache), this.#meter, state, this.#before ?? state);
    compiler.mayBuildSets = this.#mayBuildSets;
    this.#generation = { compiler, workAtStart: this.work, upkeep: 0 };
  }

  #needsRebuild(generation: Generation): boolean {
    const { graph } = generation.compiler;
    const { smallSize } = this.#cache;
    const work = this.work - generation.workAtStart;
    generation.built ??= { size: graph.size, work };
    const { built, upkeep } = generation;
    if (graph.size > Math.max(smallSize, maxGrowth * built.size)) return true;
    return upkeep + (graph.isFull ? work : 0) > smallSize + maxUpkeep * built.work;
  }
}
