/**
 * Runs random walks through a compiled model. A walk starts in an initial state and continues until no step is enabled
 * or it reaches the maximum depth. Each step first picks an action and then one of its steps, so that actions with few
 * steps are not starved by those with many. A failure ends the walk and is recorded with its trace.
 */
import { type Notice, openProbe, type Probe, type ProbeAssembly } from "../../engine/index.ts";
import { AbstractSteps } from "../compiled/abstract-steps.ts";
import { createGenerator } from "./generator.ts";
import { hashes, SeenStates } from "./seen.ts";

/** The data that a `Walker` is created from. It survives structured cloning. */
export interface WalkAssignment {
  readonly assembly: ProbeAssembly;
  readonly initial: readonly Uint32Array[];
  readonly seed: number;
  /** The maximum number of states in a walk. */
  readonly depth: number;
  /** Whether a state with no step counts as a deadlock. */
  readonly deadlock: boolean;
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
}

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
  /** The index of the initial state, followed by the index of each step taken. */
  readonly ordinals: readonly number[];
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
}

export class Walker {
  readonly #assignment: WalkAssignment;
  readonly #probe: Probe;
  readonly #seen = new SeenStates();
  /** The abstract model of each refinement, by property index. */
  readonly #abstract: ReadonlyMap<number, AbstractSteps>;
  readonly #stop: Int32Array;
  readonly #stateProperties: readonly number[];
  readonly #ofSteps: readonly number[];
  /**
   * The steps of the current state, as parallel arrays: the successors' words, their actions, and whether they satisfy
   * the constraints.
   */
  #successors: Uint32Array;
  #actions: number[] = [];
  #inside: boolean[] = [];
  #taken: number[] = [];
  #reached = new Set<number>();
  #fresh: number[] = [];
  #ordinals: number[] = [];
  #expanding = false;
  #failure: WalkEvent | undefined;
  #crowded: number | undefined;

  constructor(assignment: WalkAssignment) {
    this.#assignment = assignment;
    const { assembly, deadlock } = assignment;
    const mark = (notice: Notice) => (id: number) => {
      this.#failure ??= { notice, id, expanding: this.#expanding };
    };
    this.#probe = openProbe(assembly, {
      emit: (action) => this.#addSuccessor(action),
      reached: (property) => void this.#reached.add(property),
      violated: mark("violated"),
      failed: mark("failed property"),
      image: (property) => this.#compare(property),
      fail: mark("failed action"),
      deadlock: () => {
        if (deadlock) mark("deadlock")(0);
      },
      crowded: (id) => {
        this.#crowded ??= id;
      },
    });
    this.#abstract = new Map(
      [...assembly.images].map(([position, { abstract }]) => [position, new AbstractSteps(abstract)]),
    );
    this.#stop = new Int32Array(assignment.stop);
    this.#successors = new Uint32Array(64 * assembly.wordCount);
    this.#stateProperties = assembly.properties
      .filter(({ isStepProperty }) => !isStepProperty)
      .map(({ position }) => position);
    this.#ofSteps = assembly.properties.filter(({ isStepProperty }) => isStepProperty).map(({ position }) => position);
  }

  /** Runs the requested walks, ending early if the stop flag is set. */
  run({ from, to, stride }: WalkRequest): WalkReport {
    this.#taken = new Array<number>(this.#assignment.assembly.actionCount).fill(0);
    this.#reached = new Set();
    this.#fresh = [];
    const failures: WalkFailure[] = [];
    const cutBefore = this.#probe.cut();
    let [walks, steps, longest] = [0, 0, 0];
    for (let walk = from; walk < to && this.#crowded === undefined && !this.#isStopped; walk += stride) {
      this.#failure = undefined;
      const words = this.#walk(walk);
      walks += 1;
      steps += this.#ordinals.length;
      longest = Math.max(longest, this.#ordinals.length);
      const failure = this.#currentFailure;
      if (failure) failures.push({ ...failure, walk, ordinals: [...this.#ordinals], words });
    }
    return {
      walks,
      steps,
      longest,
      cut: this.#probe.cut() - cutBefore,
      taken: this.#taken,
      reached: [...this.#reached],
      fresh: Uint32Array.from(this.#fresh),
      failures,
      crowded: this.#crowded,
    };
  }

  /** A getter, because TypeScript's narrowing cannot see that the probe's callbacks assign the field. */
  get #currentFailure(): WalkEvent | undefined {
    return this.#failure;
  }

  get #isStopped(): boolean {
    return Atomics.load(this.#stop, 0) !== 0;
  }

  /** Runs one walk and returns its last state. */
  #walk(number: number): Uint32Array {
    const { assembly, initial, seed, depth } = this.#assignment;
    const { wordCount } = assembly;
    const draw = createGenerator(seed, number);
    const first = draw(initial.length);
    this.#ordinals = [first];
    const words = Uint32Array.from(initial[first]!);
    for (;;) {
      this.#checkState(words);
      if (this.#failure || this.#ordinals.length >= depth || this.#isStopped) return words;
      this.#actions = [];
      this.#inside = [];
      this.#expanding = true;
      this.#probe.expand();
      this.#expanding = false;
      if (this.#failure || this.#crowded !== undefined || this.#actions.length === 0) return words;
      const ordinal = this.#choose(draw);
      this.#taken[this.#actions[ordinal]!]! += 1;
      this.#ordinals.push(ordinal);
      words.set(this.#successors.subarray(ordinal * wordCount, (ordinal + 1) * wordCount));
      if (this.#inside[ordinal]) continue;
      // A state that fails the constraints is checked, and ends the walk.
      this.#checkState(words);
      return words;
    }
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
    this.#probe.load(words);
    for (const position of this.#stateProperties) {
      // A `reachable` property is not evaluated again once it has been reached.
      if (!this.#reached.has(position)) this.#probe.properties.get(position)?.();
    }
    const [high, low] = hashes(words);
    if (this.#seen.add(high, low)) this.#fresh.push(high, low);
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
    this.#actions.push(action);
    const inside = this.#probe.inside();
    this.#inside.push(inside === 1);
    if (inside === 2) this.#failure ??= { notice: "failed constraint", id: 0, expanding: true };
    for (const position of this.#ofSteps) this.#probe.properties.get(position)?.();
  }
}
