/**
 * Searches smaller configurations of a job exhaustively, for counterexamples that guided walks can follow. It starts
 * with the least values, and raises one at a time, up to the job's own. A violation there says nothing about the job:
 * `Quorum=1` breaks most protocols.
 *
 * Walks rarely find a bug that needs an exact split among many processes, but a tiny configuration often has it too.
 * The budget is a share of the successors that the walks have computed, since a share of time would not be
 * reproducible.
 */
import type { Action, Model } from "../../../language/ir/index.ts";
import type { Finding, Verdict } from "../../counterexample/index.ts";
import { createMachine, type Machine } from "../../interpreter/index.ts";
import type { SmallerSearch } from "../../search/index.ts";
import { planSymmetry } from "../plan/symmetry.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import { defaultRequest } from "../request/request.ts";
import { limitOf } from "../request/stopped.ts";
import { checkSafety } from "../search/safety.ts";
import type { Job } from "../selection/selection.ts";
import {
  countInitialBatches,
  type Dimension,
  type LoweredValues,
  maxInitialBatches,
  SmallerModels,
} from "../selection/smaller-models.ts";

/** A violation in a smaller configuration. An exhaustive check of the job with `set` and `only` finds it again. */
export interface SmallerViolation {
  /** Absent for a failed assertion. */
  readonly property?: string;
  readonly set: LoweredValues;
  readonly only: readonly string[];
}

interface Candidate {
  /** One for each dimension. */
  readonly values: readonly number[];
  /** The number of states of the configuration from which it was raised, or a penalty in that unit. */
  readonly rank: number;
  /** Grows with each raise, and most with the first raise of a dimension. */
  readonly height: number;
  /** The latest search on the way to it. */
  readonly parent?: Verdict["statistics"];
}

const limits = { states: 100_000, transitions: 1_500_000, memory: 2 ** 26 };
/** The limit of states is tested between levels. This one also ends a level, and the search then has no result. */
const maxTransitions = 4 * limits.transitions;
/** The work of lowering a model, of compiling it, and of one batch of initial states, in transitions. */
const fixedWork = { lowering: 15_000, compiling: 50_000, initialBatch: 30_000 };
/** Compiling takes longer than a search of this many states, so among such candidates the highest comes first. */
const trivialRank = 3000;

export class SmallerConfigurations {
  /** The violation of the latest route. */
  violation: SmallerViolation | undefined;
  readonly #job: Job;
  readonly #depth: number;
  readonly #watch: CheckerSupervisor;
  readonly #models: SmallerModels;
  readonly #queue: Candidate[] = [];
  readonly #seen = new Set<string>();

  /** `depth` is the maximum number of states in a trace. */
  constructor(job: Job, depth: number, watch: CheckerSupervisor) {
    this.#job = job;
    this.#depth = depth;
    this.#watch = watch;
    this.#models = new SmallerModels(job, watch);
  }

  /** Searches the most promising configuration. Returns undefined if none is left, or if a limit ends the work. */
  async searchNext(): Promise<SmallerSearch | undefined> {
    const rankOf = ({ rank }: Candidate) => Math.max(trivialRank, rank);
    const candidate = this.#queue.sort((one, other) => rankOf(other) - rankOf(one) || one.height - other.height).pop();
    try {
      if (!this.#models.isProbed) return this.#probe();
      return candidate && (await this.#search(candidate));
    } catch (error) {
      // The walks notice a time limit or an interrupt at their next poll.
      if (limitOf(error) === undefined) throw error;
      return undefined;
    }
  }

  #probe(): SmallerSearch {
    const work = fixedWork.lowering * this.#models.probeNext();
    const { isProbed, dimensions } = this.#models;
    if (isProbed) {
      this.#seen.add(dimensions.map((one) => one.own).join());
      this.#add({ values: dimensions.map((one) => one.least), rank: 0, height: 0 });
    }
    return { work };
  }

  async #search(candidate: Candidate): Promise<SmallerSearch> {
    const { values, rank, parent } = candidate;
    const { set, lowered, model, blamed } = this.#models.modelWith(values);
    const machine = model && this.#safetyMachineOf(model);
    const batches = machine ? this.#watch.cancellable(() => countInitialBatches(machine)) : 0;
    const preparing = fixedWork.lowering + batches * fixedWork.initialBatch;
    if (!machine || batches > maxInitialBatches) {
      if (blamed.length > 0) this.#raise({ ...candidate, rank: rank + 1 }, blamed);
      else this.#raise({ ...candidate, rank: 2 * rank + 1000 }, lowered);
      return { work: preparing };
    }
    const { properties } = machine.model;
    const { statistics, limit, findings } = await this.#check(machine, parent);
    // How far a search gets within its last level can depend on timing.
    if (limit === "memory") return { work: maxTransitions };
    const { states, transitions } = statistics;
    // A raise that changed nothing is unlikely to matter until others have followed.
    const next = states === parent?.states ? 20 * states + 100 : states;
    if (!limit || limit === "depth") this.#raise({ ...candidate, rank: next, parent: statistics }, lowered);
    const work = preparing + fixedWork.compiling + transitions;
    const [finding] = findings;
    const route = finding && routeOf(finding, this.#job.model);
    // The walks have checked every initial state of the job, so an empty route leads nowhere.
    if (!finding || !route?.length) return { work };
    const only = properties.length > 0 ? properties.map(({ name }) => name) : ["deadlock"];
    const property = finding.kind === "violated" ? finding.property.name : undefined;
    this.violation = property ? { property, set, only: [property] } : { set, only };
    return { work, route };
  }

  #safetyMachineOf(model: Model): Machine {
    const properties = model.properties.filter(({ kind }) => kind !== "reachable");
    const behaviours = { ...model.behaviours, properties: [] };
    return this.#watch.cancellable(() => createMachine({ ...model, properties, behaviours }));
  }

  /** Checks safety on one thread, within limits that do not depend on the machine. */
  async #check(machine: Machine, parent: Candidate["parent"]): Promise<Verdict> {
    const watch = this.#watch;
    const { model } = machine;
    const branching = parent ? parent.transitions / (parent.states + 1) : 20;
    const request = {
      ...defaultRequest,
      symmetry: "auto" as const,
      workers: 1,
      maxStates: Math.min(limits.states, Math.ceil(limits.transitions / (branching + 1))),
      maxTransitions,
      maxDepth: this.#depth,
      maxMemory: limits.memory,
      // `--only` must name something, so the command for a model with only assertions also finds its deadlocks.
      deadlock: model.properties.length === 0,
    };
    const renaming = watch.cancellable(() => planSymmetry({ ...this.#job, model, isAsWritten: false }, request));
    const part = watch.part("searching a smaller configuration");
    return (await checkSafety(machine, { ...request, renaming }, part)).verdict;
  }

  /** Adds a candidate for each of `raised`. */
  #raise(from: Candidate, raised: readonly Dimension[]): void {
    for (const dimension of raised) {
      const { least, own, raise } = dimension;
      const at = this.#models.dimensions.indexOf(dimension);
      const value = from.values[at]!;
      let gain = 1;
      for (let below = least; below < value; below = raise(below)) gain /= 2;
      this.#add({ ...from, values: from.values.with(at, Math.min(own, raise(value))), height: from.height + gain });
    }
  }

  #add(candidate: Candidate): void {
    const key = candidate.values.join();
    if (!this.#seen.has(key)) this.#queue.push(candidate);
    this.#seen.add(key);
  }
}

/** Returns the actions of a violation or a failed assertion, as indices into `actions`. */
function routeOf(finding: Finding, { actions }: Model): SmallerSearch["route"] {
  const isAssertion = finding.kind === "error" && finding.failure.kind === "assertion";
  if (!(finding.kind === "violated" || isAssertion) || !finding.trace) return undefined;
  const labels = finding.trace.steps.map(({ label }) => label);
  if (finding.kind === "error" && finding.label) labels.push(finding.label);
  const keyOf = ({ process, name, span }: Action) => `${process?.name} ${name} ${span.start}`;
  const keys = actions.map(keyOf);
  return labels.map(({ action }) => keys.indexOf(keyOf(action))).filter((at) => at >= 0);
}
