/**
 * Searches smaller configurations of a job exhaustively, for counterexamples that guided walks can follow. It starts
 * with the least values, and raises one at a time, up to the job's own. A violation there says nothing about the job:
 * `Quorum=1` breaks most protocols.
 */
import { type Span, spanText, wordsOfText } from "../../base/source/index.ts";
import { type Action, defaultSampleAbove, type Model, settingName, withSampling } from "../../language/ir/index.ts";
import type { Finding, Verdict } from "../counterexample/index.ts";
import { limitsOf } from "../engine/index.ts";
import { createMachine } from "../interpreter/index.ts";
import type { SmallerSearch } from "../search/index.ts";
import { settingsOfMember } from "./families/members.ts";
import { defaultRequest } from "./request.ts";
import { checkSafety } from "./safety.ts";
import type { Job } from "./selection.ts";
import { limitOf } from "./stopped.ts";
import type { Supervisor } from "./supervisor.ts";
import { planSymmetry } from "./symmetry.ts";

/** A violation in a smaller configuration. An exhaustive check of the job with `set` and `only` finds it again. */
export interface SmallerViolation {
  /** Absent for a failed assertion. */
  readonly property?: string;
  /** The values that are below the job's, by the name of the parameter or fault setting. */
  readonly set: Readonly<Record<string, number>>;
  readonly only: readonly string[];
}

/** A parameter or a fault's total. Its levels are `least`, `raise(least)` and so on, up to `own`. */
interface Dimension {
  readonly name: string;
  readonly least: number;
  readonly own: number;
  readonly raise: (value: number) => number;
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
/** The work of lowering a model and of compiling it, in transitions. */
const fixedWork = { lowering: 15_000, compiling: 50_000 };
/** Compiling takes longer than a search of this many states, so among such candidates the highest comes first. */
const trivialRank = 3000;

export class SmallerConfigurations {
  /** The violation of the latest route. */
  violation: SmallerViolation | undefined;
  readonly #job: Job;
  readonly #depth: number;
  readonly #watch: Supervisor;
  readonly #dimensions: readonly Dimension[];
  readonly #queue: Candidate[] = [];
  readonly #seen = new Set<string>();

  /** `depth` is the maximum number of states in a trace. */
  constructor(job: Job, depth: number, watch: Supervisor) {
    this.#job = job;
    this.#depth = depth;
    this.#watch = watch;
    this.#dimensions = dimensionsOf(job);
    this.#seen.add(this.#dimensions.map(({ own }) => own).join());
    this.#add({ values: this.#dimensions.map(({ least }) => least), rank: 0, height: 0 });
  }

  /** Searches the most promising configuration. Returns undefined if none is left, or if a limit ends the work. */
  async searchNext(): Promise<SmallerSearch | undefined> {
    const rankOf = ({ rank }: Candidate) => Math.max(trivialRank, rank);
    const candidate = this.#queue.sort((one, other) => rankOf(other) - rankOf(one) || one.height - other.height).pop();
    try {
      return candidate && (await this.#search(candidate));
    } catch (error) {
      // The walks notice a time limit or an interrupt at their next poll.
      if (limitOf(error) === undefined) throw error;
      return undefined;
    }
  }

  async #search(candidate: Candidate): Promise<SmallerSearch> {
    const { values, rank, parent } = candidate;
    const lowered = this.#dimensions.filter(({ own }, at) => values[at]! < own);
    const set = Object.fromEntries(lowered.map((one) => [one.name, values[this.#dimensions.indexOf(one)]!]));
    const settings = settingsOfMember(Object.entries(set).map(([name, value]) => `${name}=${value}`));
    const { value: model, diagnostics } = this.#watch.cancellable(() => this.#job.modelWith!(settings));
    if (!model || !isSearchable(model)) {
      // After `assume Servers > 1` fails, only a raise of `Servers` can help.
      const blamed = lowered.filter(({ name }) => mentions(diagnostics[0]?.span, name));
      if (blamed.length > 0) this.#raise({ ...candidate, rank: rank + 1 }, blamed);
      else this.#raise({ ...candidate, rank: 2 * rank + 1000 }, lowered);
      return { work: fixedWork.lowering };
    }
    const properties = model.properties.filter(({ kind }) => kind !== "reachable");
    const { statistics, limit, findings } = await this.#check({ ...model, properties }, parent);
    // How far a search gets before its memory is full can depend on timing.
    if (limit === "memory") return { work: limits.transitions };
    const { states, transitions } = statistics;
    // A raise that changed nothing is unlikely to matter until others have followed.
    const next = states === parent?.states ? 20 * states + 100 : states;
    if (!limit || limit === "depth") this.#raise({ ...candidate, rank: next, parent: statistics }, lowered);
    const work = fixedWork.lowering + fixedWork.compiling + transitions;
    const [finding] = findings;
    const route = finding && routeOf(finding, this.#job.model);
    // The walks have checked every initial state of the job, so an empty route leads nowhere.
    if (!finding || !route?.length) return { work };
    const only = properties.length > 0 ? properties.map(({ name }) => name) : ["deadlock"];
    const property = finding.kind === "violated" ? finding.property.name : undefined;
    this.violation = property ? { property, set, only: [property] } : { set, only };
    return { work, route };
  }

  /** Checks safety on one thread, within limits that do not depend on the machine. */
  async #check(whole: Model, parent: Candidate["parent"]): Promise<Verdict> {
    const watch = this.#watch;
    const model = { ...whole, behaviours: { ...whole.behaviours, properties: [] } };
    const branching = parent ? parent.transitions / (parent.states + 1) : 20;
    const request = {
      ...defaultRequest,
      symmetry: "auto" as const,
      workers: 1,
      maxStates: Math.min(limits.states, Math.ceil(limits.transitions / (branching + 1))),
      maxDepth: this.#depth,
      maxMemory: limits.memory,
      // `--only` must name something, so the command for a model with only assertions also finds its deadlocks.
      deadlock: model.properties.length === 0,
    };
    const machine = watch.cancellable(() => createMachine(model));
    const renaming = watch.cancellable(() => planSymmetry({ ...this.#job, model, isAsWritten: false }, request));
    const environment = watch.part("searching a smaller configuration");
    return (await checkSafety(machine, { ...request, renaming, maxTime: watch.secondsLeft }, environment)).verdict;
  }

  /** Adds a candidate for each of `raised`. */
  #raise(from: Candidate, raised: readonly Dimension[]): void {
    for (const dimension of raised) {
      const { least, own, raise } = dimension;
      const at = this.#dimensions.indexOf(dimension);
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

const mentions = (span: Span | undefined, name: string): boolean =>
  span !== undefined && wordsOfText(spanText(span)).includes(name);

/** Whether the engine supports the model, and a search would not have to enumerate a range that walks sample. */
const isSearchable = (model: Model): boolean =>
  limitsOf(model).length === 0 && !withSampling(model, defaultSampleAbove).sampling;

/** A parameter such as `Quorum = N div 2 + 1` is left out, so that it follows the others. */
function dimensionsOf({ model, settings }: Job): readonly Dimension[] {
  const { parameters, networks, faults } = model;
  const namesInValueOf = (name: string) => {
    const setting = settings.find((one) => settingName(one) === name);
    return setting ? wordsOfText(spanText(setting.value.span)) : (model.namesUsedBy?.(name) ?? []);
  };
  const count = { least: 1, raise: (value: number) => value + 1 };
  const capacity = { least: 3, raise: (value: number) => 3 * value };
  const isCapacity = (name: string) => networks.some((one) => one.capacity && mentions(one.span, name));
  return [
    ...parameters
      .filter(({ name, shown }) => /^\d+$/.test(shown) && namesInValueOf(name).length === 0)
      .map(({ name, shown }) => ({ ...(isCapacity(name) ? capacity : count), name, own: Number(shown) })),
    ...faults.map(({ kind, total = 0 }) => ({ ...count, least: 0, name: `${kind}.total`, own: total })),
  ].filter(({ least, own }) => least < own);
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
