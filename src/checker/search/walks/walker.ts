/**
 * Runs random walks through a compiled model. A walk starts in an initial state and continues until no step is enabled
 * or it reaches the maximum depth. Each step first picks an action and then one of its steps, so that actions with few
 * steps are not starved by those with many. A failure ends the walk and is recorded with its trace.
 *
 * A guided walk draws actions by weight until one has a step, so it evaluates few of them in each state.
 */

import {
  type CapacityOverflow,
  type Notice,
  openProbe,
  type Probe,
  type ProbeAssembly,
  type ViewLayout,
} from "../../engine/index.ts";
import { AbstractSteps } from "../compiled/abstract-steps.ts";
import { isOfDeadlockCheck } from "../compiled/instance.ts";
import { createGenerator, type Generator } from "./generator.ts";
import { randomsOf } from "./randoms.ts";
import { type Route, routeFollower } from "./route.ts";
import { hashes, SeenStates } from "./seen.ts";
import { type Sighting, ViewTracker } from "./view-tracker.ts";

/** A walker remembers states only to keep its reports short. The receiver removes the remaining duplicates. */
const maxRememberedStates = 2 ** 16;

/** The data that a `Walker` is created from. It survives structured cloning. */
export interface WalkAssignment {
  readonly assembly: ProbeAssembly;
  readonly initial: readonly Uint32Array[];
  readonly seed: number;
  /** The maximum number of states in a walk. */
  readonly depth: number;
  /** Whether a state with no step counts as a deadlock. */
  readonly deadlock: boolean;
  /** The indices of the `reachable` properties that an initial state has met. Walks do not evaluate them. */
  readonly metClaims: ReadonlySet<number>;
  /** Present for guided walks. */
  readonly views?: ViewLayout;
  /** Present for guided walks that follow a route. */
  readonly route?: Route;
  readonly countsStates?: boolean;
  /** One int32, which is set to 1 to stop all walkers. */
  readonly stop: SharedArrayBuffer;
}

export interface WalkTask {
  readonly kind: "walks";
  readonly assignment: WalkAssignment;
}

/** Requests the walks numbered `from`, `from + stride`, … up to but excluding `to`. */
export interface WalkRequest {
  readonly from: number;
  readonly to: number;
  readonly stride: number;
  /** For guided walks: one for each. */
  readonly guides?: readonly WalkGuide[];
}

export interface WalkGuide {
  /** The weight of each action. */
  readonly weights: readonly number[];
  /**
   * The state to continue from, and the choices that lead to it: the walk's origin (see `originOf`), then for each step
   * `action + actionCount × (index among that action's steps)`.
   */
  readonly start?: { readonly words: Uint32Array; readonly choices: readonly number[] };
}

/** Splits the first choice of a walk into the index of its initial state and the salt of its samples. */
export const originOf = (choice: number, { initial }: WalkAssignment) => ({
  index: choice % initial.length,
  salt: Math.floor(choice / initial.length),
});

const processWeights = [1, 3];
/** The number of steps of a guided walk that continues from an archived state. */
const continuedSteps = 60;

interface WalkEvent {
  readonly notice: Notice;
  /** The id of the property, action or network concerned. */
  readonly id: number;
  /** True if the event occurred in a step from the last state, false if it occurred in that state. */
  readonly expanding: boolean;
}

/** The failure that ended a walk. */
export interface WalkFailure extends WalkEvent {
  readonly walk: number;
  /** The walk's origin (see `originOf`), followed by the index of each step taken, or a guided walk's choices. */
  readonly path: readonly number[];
  /** The last state. */
  readonly words: Uint32Array;
}

export interface WalkReport {
  readonly walks: number;
  readonly steps: number;
  /** The number of states in the longest walk. */
  readonly longest: number;
  /** The number of branches that bounds cut off in the visited states. */
  readonly cut: number;
  /** How often each action was taken, in the model's order. */
  readonly taken: readonly number[];
  /** The indices of the `reachable` properties that were reached. */
  readonly reached: readonly number[];
  /** Hash pairs of the states that this walker visited for the first time. */
  readonly fresh: Uint32Array;
  readonly failures: readonly WalkFailure[];
  readonly crowded?: number;
  readonly sightings?: readonly Sighting[];
  /** For guided walks: the number of successors from which the steps were drawn. */
  readonly successors?: number;
}

/** The parts of a `WalkReport` that grow with each walk. */
interface Tally {
  walks: number;
  steps: number;
  longest: number;
  successors: number;
  /** The probe's count of cut branches when the tally began. */
  readonly cutBefore: number;
  readonly taken: number[];
  readonly reached: Set<number>;
  readonly fresh: number[];
  readonly failures: WalkFailure[];
}

/** Work that yields before each step of a walk. */
type Steps<Result> = IterableIterator<void, Result>;

export class Walker {
  readonly #assignment: WalkAssignment;
  readonly #probe: Probe;
  #seen = new SeenStates();
  /** The abstract model of each refinement, by property index. */
  readonly #abstract: ReadonlyMap<number, AbstractSteps>;
  readonly #stop: Int32Array;
  readonly #views: ViewTracker | undefined;
  readonly #stateProperties: readonly number[];
  readonly #ofSteps: readonly number[];
  /**
   * The steps of the current state, as parallel arrays: the successors' words, their actions, and whether they satisfy
   * the constraints.
   */
  #successors: Uint32Array;
  #actions: number[] = [];
  #inside: boolean[] = [];
  /** In a guided walk: the owner of each step, numbered as in `ViewLayout`. */
  readonly #owners: number[] = [];
  #tally: Tally;
  #path: number[] = [];
  #salt = 0;
  #expanding = false;
  #failure: WalkEvent | undefined;
  #crowded: number | undefined;

  constructor(assignment: WalkAssignment) {
    this.#assignment = assignment;
    const { assembly, deadlock, metClaims } = assignment;
    const mark = (notice: Notice) => (id: number) => {
      if (deadlock || !isOfDeadlockCheck(assembly, notice, id))
        this.#failure ??= { notice, id, expanding: this.#expanding };
    };
    this.#probe = openProbe(assembly, {
      emit: (action) => this.#addSuccessor(action),
      reached: (property) => void this.#tally.reached.add(property),
      violated: mark("violated"),
      failed: mark("failed property"),
      image: (property) => this.#compare(property),
      fail: mark("failed action"),
      deadlock: () => mark("deadlock")(0),
      crowded: (id) => {
        this.#crowded ??= id;
      },
    });
    this.#abstract = new Map(
      [...assembly.images].map(([position, { abstract }]) => [position, new AbstractSteps(abstract)]),
    );
    this.#views = assignment.views && new ViewTracker(assignment.views, this.#probe.cells);
    this.#stop = new Int32Array(assignment.stop);
    this.#tally = this.#newTally();
    this.#successors = new Uint32Array(64 * assembly.wordCount);
    this.#stateProperties = assembly.properties
      .filter(({ isStepProperty, position }) => !isStepProperty && !metClaims.has(position))
      .map(({ position }) => position);
    this.#ofSteps = assembly.properties.filter(({ isStepProperty }) => isStepProperty).map(({ position }) => position);
  }

  /** Runs the requested walks, ending early if the stop flag is set. */
  run(request: WalkRequest): WalkReport {
    const steps = this.steps(request);
    while (!steps.next().done);
    return this.takeReport();
  }

  /** Like `run`, but yields before each step, and leaves the results for `takeReport`. */
  *steps({ from, to, stride, guides }: WalkRequest): Steps<void> {
    const tally = this.#tally;
    for (let walk = from; walk < to && this.#crowded === undefined && !this.#isStopped; walk += stride) {
      this.#failure = undefined;
      const guide = guides?.[(walk - from) / stride];
      const words = yield* guide ? this.#guidedWalk(walk, guide) : this.#walk(walk);
      tally.walks += 1;
      tally.steps += this.#path.length - (guide?.start?.choices.length ?? 0);
      tally.longest = Math.max(tally.longest, this.#path.length);
      const failure = this.#currentFailure;
      if (failure) tally.failures.push({ ...failure, walk, path: [...this.#path], words });
    }
  }

  /** Returns the results since the last call. It evaluates nothing, so it also works after `steps` was cancelled. */
  takeReport(): WalkReport {
    const { cutBefore, reached, fresh, successors, ...counts } = this.#tally;
    this.#tally = this.#newTally();
    return {
      ...counts,
      cut: this.#tally.cutBefore - cutBefore,
      reached: [...reached],
      fresh: Uint32Array.from(fresh),
      ...(this.#views && { sightings: this.#views.take(), successors }),
      crowded: this.#crowded,
    };
  }

  /** Converts the choices of a guided walk to indices among all steps of each state. */
  ordinalsOf([first = 0, ...choices]: readonly number[]): readonly number[] | CapacityOverflow {
    const { assembly } = this.#assignment;
    const words = this.#start(first);
    const ordinals = [first];
    for (const choice of choices) {
      this.#load(words);
      this.#expand(this.#probe.expand);
      if (this.#crowded !== undefined) return { kind: "crowded", crowded: this.#crowded };
      const ordinal = this.#actions.indexOf(choice % assembly.actionCount) + Math.floor(choice / assembly.actionCount);
      this.#copySuccessor(ordinal, words);
      ordinals.push(ordinal);
    }
    return ordinals;
  }

  #newTally(): Tally {
    return {
      walks: 0,
      steps: 0,
      longest: 0,
      successors: 0,
      cutBefore: this.#probe.cut(),
      taken: new Array<number>(this.#assignment.assembly.actionCount).fill(0),
      reached: new Set(),
      fresh: [],
      failures: [],
    };
  }

  /** A getter, because TypeScript's narrowing cannot see that the probe's callbacks assign the field. */
  get #currentFailure(): WalkEvent | undefined {
    return this.#failure;
  }

  get #isStopped(): boolean {
    return Atomics.load(this.#stop, 0) !== 0;
  }

  #drawOrigin(walk: number, draw: Generator): number {
    const { initial, assembly } = this.#assignment;
    return draw(initial.length) + (assembly.randomCount > 0 ? initial.length * walk : 0);
  }

  /** Adopts the salt of an origin, and returns a copy of the state to start from. */
  #start(origin: number, words?: Uint32Array): Uint32Array {
    const { index, salt } = originOf(origin, this.#assignment);
    this.#salt = salt;
    return (words ?? this.#assignment.initial[index]!).slice();
  }

  #load(words: Uint32Array): void {
    const { seed, assembly } = this.#assignment;
    this.#probe.load(words);
    if (assembly.randomCount > 0) this.#probe.setRandoms(randomsOf(seed, this.#salt, words, assembly.randomCount));
  }

  /** Runs one walk and returns its last state. */
  *#walk(number: number): Steps<Uint32Array> {
    const { seed, depth } = this.#assignment;
    const draw = createGenerator(seed, number);
    this.#path = [this.#drawOrigin(number, draw)];
    const words = this.#start(this.#path[0]!);
    for (;;) {
      yield;
      this.#checkState(words);
      if (this.#failure || this.#path.length >= depth || this.#isStopped) return words;
      this.#expand(this.#probe.expand);
      if (this.#failure || this.#crowded !== undefined || this.#actions.length === 0) return words;
      const ordinal = this.#choose(draw);
      this.#tally.taken[this.#actions[ordinal]!]! += 1;
      this.#path.push(ordinal);
      this.#copySuccessor(ordinal, words);
      if (this.#inside[ordinal]) continue;
      // A state that fails the constraints is checked, and ends the walk.
      this.#checkState(words);
      return words;
    }
  }

  /** Like `#walk`, but leaves choices instead of ordinals (see `WalkGuide`). */
  *#guidedWalk(number: number, { weights, start }: WalkGuide): Steps<Uint32Array> {
    const { seed, depth, views, route } = this.#assignment;
    const draw = createGenerator(seed, number);
    const speeds = Array.from({ length: views!.ownerCount }, () => processWeights[draw(processWeights.length)]!);
    const choices = start ? start.choices.slice() : [this.#drawOrigin(number, draw)];
    this.#path = choices;
    const words = this.#start(choices[0]!, start?.words);
    const end = start ? Math.min(depth, choices.length + continuedSteps) : depth;
    const drawStep = (allowed = weights) =>
      this.#failure || this.#crowded !== undefined ? undefined : this.#drawStep(words, allowed, speeds, draw);
    const taken = () => choices.slice(1).map((choice) => choice % weights.length);
    const nextStep = route ? routeFollower(route, weights, taken(), draw, drawStep) : drawStep;
    this.#checkState(words);
    this.#views!.start();
    while (!this.#failure && choices.length < end && !this.#isStopped) {
      yield;
      const at = nextStep();
      if (at === undefined) break;
      const action = this.#actions[at]!;
      this.#tally.taken[action]! += 1;
      choices.push(action + weights.length * at);
      this.#copySuccessor(at, words);
      this.#checkState(words);
      if (!this.#inside[at]) return words;
      this.#views!.observe(number, words, choices);
    }
    // Only a full expansion detects a deadlock.
    if (!this.#failure && choices.length < depth) this.#expand(this.#probe.expand);
    return words;
  }

  /** Draws an action, and returns the index of one of its steps that changes the state, unless the walk cannot go on. */
  #drawStep(
    words: Uint32Array,
    weights: readonly number[],
    speeds: readonly number[],
    draw: Generator,
  ): number | undefined {
    const left = weights.slice();
    const weightOfStep = (_action: number, step: number): number => {
      for (let at = 0; at < words.length; at++)
        if (words[at] !== this.#successors[step * words.length + at]) return speeds[this.#owners[step]!]!;
      return 0;
    };
    for (let action = drawWeighted(left, draw); action !== undefined; action = drawWeighted(left, draw)) {
      this.#expand(this.#probe.actions[action]!);
      if (this.#failure || this.#crowded !== undefined) break;
      const step = this.#actions.length === 0 ? undefined : drawWeighted(this.#actions.map(weightOfStep), draw);
      if (step !== undefined) return step;
      left[action] = 0;
    }
    return undefined;
  }

  /** Fills the buffers with the steps that `run` emits. */
  #expand(run: () => void): void {
    if (this.#actions.length > 0) {
      this.#actions = [];
      this.#inside = [];
    }
    this.#expanding = true;
    run();
    this.#expanding = false;
    this.#tally.successors += this.#actions.length;
  }

  #copySuccessor(step: number, words: Uint32Array): void {
    for (let at = 0; at < words.length; at++) words[at] = this.#successors[step * words.length + at]!;
  }

  /** Picks an enabled action uniformly, then one of its steps uniformly. */
  #choose(draw: (bound: number) => number): number {
    const starts: number[] = [];
    for (const [at, action] of this.#actions.entries()) if (action !== this.#actions[at - 1]) starts.push(at);
    const block = draw(starts.length);
    const start = starts[block]!;
    const end = starts[block + 1] ?? this.#actions.length;
    return start + draw(end - start);
  }

  /** Loads a state and checks its properties. */
  #checkState(words: Uint32Array): void {
    this.#load(words);
    for (const position of this.#stateProperties) {
      // A `reachable` property is not evaluated again once it has been reached.
      if (!this.#tally.reached.has(position)) this.#probe.properties.get(position)?.();
    }
    if (this.#assignment.countsStates === false) return;
    if (this.#seen.size >= maxRememberedStates) this.#seen = new SeenStates();
    const [high, low] = hashes(words);
    // Most states of guided walks are new, so filtering them here would not pay.
    if (this.#views || this.#seen.add(high, low)) this.#tally.fresh.push(high, low);
  }

  /** Checks that the abstract model allows a step whose abstract state changed. */
  #compare(property: number): void {
    const answer = this.#abstract.get(property)!.allows(this.#probe.images.get(property)!);
    if (answer === "refused") this.#failure ??= { notice: "violated", id: property, expanding: this.#expanding };
    else if (answer !== "allowed")
      this.#crowded ??= this.#assignment.assembly.images.get(property)!.capacityIdOffset + answer.crowded;
  }

  #addSuccessor(action: number): void {
    const { successor } = this.#probe;
    const at = this.#actions.length * successor.length;
    if (at + successor.length > this.#successors.length) {
      const grown = new Uint32Array(2 * this.#successors.length);
      grown.set(this.#successors);
      this.#successors = grown;
    }
    this.#successors.set(successor, at);
    if (this.#views) this.#owners[this.#actions.length] = this.#probe.actor() + 1;
    this.#actions.push(action);
    const inside = this.#probe.inside();
    this.#inside.push(inside === 1);
    if (inside === 2) this.#failure ??= { notice: "failed constraint", id: 0, expanding: true };
    for (const position of this.#ofSteps) this.#probe.properties.get(position)?.();
  }
}

/** Draws an index with a probability proportional to its weight. Returns undefined if all weights are 0. */
export function drawWeighted(weights: readonly number[], draw: Generator): number | undefined {
  let total = 0;
  for (let at = 0; at < weights.length; at++) total += weights[at]!;
  if (total === 0) return undefined;
  let index = 0;
  for (let rest = draw(total); rest >= weights[index]!; index++) rest -= weights[index]!;
  return index;
}
