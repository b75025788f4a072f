/** What a walker is given, and what it reports. All of it can be sent to and from a worker. */
import type { Notice, ProbeAssembly } from "../../engine/index.ts";
import type { Route } from "./route.ts";

/** The data that a `Walker` is created from. It survives structured cloning. */
export interface WalkAssignment {
  /** The walks are guided if it has their loop. */
  readonly assembly: ProbeAssembly;
  readonly initial: readonly Uint32Array[];
  readonly seed: number;
  /** The maximum number of states in a walk. */
  readonly depth: number;
  /** Whether a state with no step counts as a deadlock. */
  readonly deadlock: boolean;
  /** The indices of the `reachable` properties that an initial state has met. Walks do not evaluate them. */
  readonly metClaims: ReadonlySet<number>;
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

export interface WalkEvent {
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

/** A view that guided walks have entered. A report may have several sightings of one view. */
export interface Sighting {
  readonly view: number;
  readonly group: number;
  /** How often the view was entered. */
  readonly visits: number;
  /** The shallowest state that entered it, from the latest walk. Absent if the archive must have a shallower one. */
  readonly best?: { readonly walk: number; readonly words: Uint32Array; readonly choices: readonly number[] };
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
