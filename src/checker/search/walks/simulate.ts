/**
 * Checks a model with random walks. This finds bugs in models that are too large to explore exhaustively, but never
 * proves their absence. Walks run in blocks. A block with a failure is completed, and its lowest-numbered failing walk
 * is reported, so the statistics and the trace depend on the seed but not on the number of workers.
 */

import { assert, type Supervisor } from "../../../base/support/index.ts";
import type { CapacityOverflow, ProbeAssembly } from "../../engine/index.ts";
import { confirmEvents, type Levels, namesOfProblems } from "../compiled/confirm-events.ts";
import type { Engine } from "../compiled/engine.ts";
import { Findings } from "../generic/findings.ts";
import type { Outcome } from "../generic/outcome.ts";
import type { Arrival } from "../generic/path.ts";
import type { Edge, Searchable } from "../generic/searchable.ts";
import type { StartWorkerFor } from "../generic/worker.ts";
import { GuidedWalks, walksPerRound } from "./archive.ts";
import { GuidedWalker } from "./guided-walker.ts";
import { originOf, type WalkAssignment, type WalkFailure, type WalkReport, type WalkTask } from "./messages.ts";
import { randomsOf } from "./randoms.ts";
import { RoutedWalks, type SmallerSearches, workOf } from "./routed-walks.ts";
import { SeenStates } from "./seen.ts";
import { WalkRunner, type WalkSource } from "./walk-runner.ts";

export interface SimulationOptions {
  readonly walks: number;
  /** Guided walks end after the round in which they have done this much work, counted in transitions of a search. */
  readonly maxWork?: number;
  /** The maximum number of states in a walk. */
  readonly depth: number;
  readonly seed: number;
  readonly deadlock: boolean;
  /** False saves the memory for counting distinct states. */
  readonly countsStates?: boolean;
  /** The memory for counting them. */
  readonly memoryBytes?: number;
  readonly workers: number;
  readonly startWorker?: StartWorkerFor<WalkTask>;
  readonly watch: Supervisor;
  /** Supplies the reports of the walks, if they are taken elsewhere. */
  readonly source?: WalkSource;
  /** Supplies routes for further guided walks. */
  readonly smaller?: SmallerSearches;
}

/** Running totals over all walks so far. */
export interface WalkCounts {
  readonly walks: number;
  readonly steps: number;
  /** The number of distinct states. */
  readonly states: number;
  readonly seconds: number;
}

export interface WalkStatistics extends WalkCounts {
  /** How often each action was taken, in the model's order. */
  readonly taken: readonly number[];
}

export type SimulationResult<State, Step, Label, Failure> =
  | {
      readonly kind: "done";
      readonly outcome: Outcome<State, Step, Label, Failure>;
      readonly statistics: WalkStatistics;
      /** The number of the walk that found the violation. */
      readonly walk?: number;
      /** The number of walks along routes, which `statistics.walks` leaves out, and whether `walk` is one of them. */
      readonly routed: { readonly walks: number; readonly hasFailed: boolean };
    }
  | CapacityOverflow;

export const walksPerBlock = 256;
/** What `maxWork` adds for each walk. Short walks spend most of their time on the archive. */
const workOfArchive = 100;

/** The model to walk: its probe, and the function that packs an interpreter state for it. */
export interface WalkableModel<State> {
  /** The walks are guided if it has their loop. */
  readonly probe: ProbeAssembly;
  readonly encode: Engine<State>["encode"];
}

/** Checks the initial states, and packs those that walks can start in. */
function prepareWalks<State, Step extends Edge<State>, Label, Failure>(
  plain: Searchable<State, Step, Label, Failure>,
  { probe, encode }: WalkableModel<State>,
  options: SimulationOptions,
) {
  // The interpreter follows a failing walk with that walk's samples.
  const followed = { salt: 0 };
  const expand = (state: State) => {
    const words = encode(state);
    assert(!("crowded" in words), "the states of a walk fit the layout");
    return plain.expand(state, randomsOf(options.seed, followed.salt, words, probe.randomCount));
  };
  const machine = probe.randomCount > 0 ? { ...plain, expand } : plain;
  const findings = new Findings(machine, undefined);
  const { states, failures } = machine.initial();
  for (const failure of failures) findings.fail(failure, 1, undefined);
  const starts: { readonly words: Uint32Array; readonly ordinal: number }[] = [];
  for (const [ordinal, state] of states.entries()) {
    const arrival = { parent: undefined, ordinal };
    findings.check(state, undefined, true, 1, arrival);
    const inside = machine.inside(state);
    if ("failure" in inside) findings.fail(inside.failure, 1, arrival);
    else if (inside.value) {
      const words = encode(state);
      if ("crowded" in words) return words;
      starts.push({ words, ordinal });
    }
  }
  const assignment: WalkAssignment = {
    assembly: probe,
    countsStates: options.countsStates,
    initial: starts.map(({ words }) => words),
    seed: options.seed,
    depth: options.depth,
    deadlock: options.deadlock,
    metClaims: findings.metClaims,
    stop: new SharedArrayBuffer(4),
  };
  return { findings, starts, assignment, machine, followed };
}

/** Takes the walks from number `first` on, and returns the reports of each block up to the first that ends a simulation. */
export async function walkBlocks<State, Step extends Edge<State>, Label, Failure>(
  machine: Searchable<State, Step, Label, Failure>,
  model: WalkableModel<State>,
  options: SimulationOptions,
  first: number,
): Promise<readonly (readonly WalkReport[])[]> {
  const prepared = prepareWalks(machine, model, options);
  assert("assignment" in prepared, "the initial states fit the layout");
  const runner = new WalkRunner(prepared.assignment, options);
  const blocks: (readonly WalkReport[])[] = [];
  try {
    for (let from = first; from < options.walks; from += walksPerBlock) {
      const reports = await runner.run(from, Math.min(options.walks, from + walksPerBlock));
      blocks.push(reports);
      if (reports.some(({ failures, crowded }) => failures.length > 0 || crowded !== undefined)) break;
    }
  } finally {
    await runner.terminate();
  }
  return blocks;
}

export async function randomWalks<State, Step extends Edge<State>, Label, Failure>(
  plain: Searchable<State, Step, Label, Failure>,
  { probe, encode }: WalkableModel<State>,
  options: SimulationOptions,
): Promise<SimulationResult<State, Step, Label, Failure>> {
  const { watch } = options;
  const started = watch.seconds;
  const prepared = watch.cancellable(() => prepareWalks(plain, { probe, encode }, options));
  if (!("assignment" in prepared)) return prepared;
  const { findings, starts, assignment, machine, followed } = prepared;
  const local = () => new WalkRunner(assignment, options);
  const runner = probe.loop ? new GuidedWalks(local(), assignment) : (options.source ?? local());
  const total = new Totals(probe.actionCount, new SeenStates(options.memoryBytes), () => watch.seconds - started);
  const routed = options.smaller && new RoutedWalks(options.smaller, assignment, options);
  let hasFailed = false;
  let walkFailure: WalkFailure | undefined;
  try {
    const last = findings.any || starts.length === 0 ? 0 : options.walks;
    let workLeft = options.maxWork ?? Number.POSITIVE_INFINITY;
    // A whole round of very deep walks would take many times the work.
    const affordable = Math.min(walksPerRound, Math.ceil(workLeft / (2 * options.depth)));
    const block = options.maxWork === undefined ? walksPerBlock : affordable;
    for (let from = 0; from < last && workLeft > 0 && !walkFailure && !watch.limit; from += block) {
      watch.show(total.counts);
      const reports = await runner.run(from, Math.min(last, from + block));
      workLeft -= workOf(reports) + block * workOfArchive;
      const crowded = reports.find((report) => report.crowded !== undefined)?.crowded;
      if (crowded !== undefined) return { kind: "crowded", crowded };
      walkFailure = total.add(reports);
      if (routed && !walkFailure && !watch.limit) {
        const more = await routed.runAfter(reports);
        walkFailure = total.add(more.map((report) => ({ ...report, walks: 0 })));
        hasFailed = walkFailure !== undefined;
      }
    }
  } finally {
    await runner.terminate();
  }
  for (const position of total.reached) findings.reach(position);
  const origin = originOf(walkFailure?.path[0] ?? 0, assignment);
  followed.salt = origin.salt;
  const { walks, ...statistics } = { ...total.counts, taken: total.taken };
  const counts = {
    states: statistics.states,
    transitions: statistics.steps,
    depth: total.longest,
    cut: total.cut,
    constrained: 0,
    queue: 0,
    seconds: statistics.seconds,
  };
  const properties = findings.verdicts(false);
  const events = (walkFailure ? [walkFailure] : []).map(({ notice, id, expanding, words, path }) => ({
    event: { notice, id, expanding, position: 0, words },
    level: path.length,
  }));
  const replay = () => {
    const taken = walkFailure?.path ?? [];
    const ordinals = walkFailure && probe.loop ? new GuidedWalker(assignment).ordinalsOf(taken) : taken;
    if ("crowded" in ordinals) return ordinals;
    const levels = new WalkPath([starts[origin.index]?.ordinal ?? 0, ...ordinals.slice(1)]);
    if (walkFailure) confirmEvents(machine, { encode }, findings, levels, events, options.deadlock);
    return findings.outcome(levels, counts, findings.any ? undefined : (watch.limit ?? "walks"), false);
  };
  let replayed = walkFailure ? watch.runBriefly(replay) : { value: replay() };
  // Unlike the time limit, an interrupt cancels the replay without a grace period.
  if ("stop" in replayed && watch.limit === "interrupted") replayed = watch.runBriefly(replay);
  const unconfirmed = { kind: "inconclusive", statistics: counts, properties } as const;
  const outcome =
    "value" in replayed
      ? replayed.value
      : { ...unconfirmed, limit: replayed.stop.limit, found: namesOfProblems(machine, events) };
  if (outcome.kind === "crowded") return outcome;
  return {
    kind: "done",
    outcome,
    statistics: { ...statistics, walks },
    walk: walkFailure?.walk,
    routed: { walks: routed?.walks ?? 0, hasFailed },
  };
}

/** Presents a single walk as a predecessor log with one state per level. */
class WalkPath implements Levels {
  readonly #ordinals: readonly number[];

  constructor(ordinals: readonly number[]) {
    this.#ordinals = ordinals;
  }

  number(level: number): number {
    return level - 1;
  }

  arrival(number: number): Arrival {
    const ordinal = this.#ordinals[number];
    assert(ordinal !== undefined, "the walk reached this state");
    return { parent: number === 0 ? undefined : number - 1, ordinal };
  }
}

/** Accumulates the reports of all walks. */
class Totals {
  readonly taken: number[];
  readonly reached = new Set<number>();
  longest = 0;
  cut = 0;
  readonly #seen: SeenStates;
  readonly #seconds: () => number;
  #walks = 0;
  #steps = 0;

  constructor(actions: number, seen: SeenStates, seconds: () => number) {
    this.#seen = seen;
    this.taken = new Array<number>(actions).fill(0);
    this.#seconds = seconds;
  }

  get counts(): WalkCounts {
    return { walks: this.#walks, steps: this.#steps, states: this.#seen.size, seconds: this.#seconds() };
  }

  /** Adds the reports, and returns the failure of the lowest-numbered failing walk, if any. */
  add(reports: readonly WalkReport[]): WalkFailure | undefined {
    for (const report of reports) {
      this.#walks += report.walks;
      this.#steps += report.steps;
      this.cut += report.cut;
      this.longest = Math.max(this.longest, report.longest);
      for (const [action, times] of report.taken.entries()) this.taken[action]! += times;
      for (const position of report.reached) this.reached.add(position);
      for (let at = 0; at < report.fresh.length; at += 2) this.#seen.add(report.fresh[at]!, report.fresh[at + 1]!);
    }
    const walkFailures = reports.flatMap((report) => report.failures);
    return walkFailures.reduce<WalkFailure | undefined>(
      (first, walkFailure) => (first && first.walk < walkFailure.walk ? first : walkFailure),
      undefined,
    );
  }
}
