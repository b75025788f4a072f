/**
 * The plain data for drawing and stepping through a state space. States are numbered from 0 in breadth-first order, and
 * a state's level is its distance in steps from an initial state.
 */
import type { BlockedData, DiagnosticData, LineRange, RunData, WatchedData } from "../run/index.ts";

/** The progress of the search. The counts match those of the checker with `--continue --symmetry off`. */
export interface Extent {
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  /** Steps that a bound cuts, or that lead outside the constraints. */
  readonly cut: number;
  /** Why the search cannot continue. Absent while it can. */
  readonly end?: "complete" | "memory" | "depth";
}

/** How states are grouped into bands. `action` groups by the action that first reached the state. */
export type Grouping = "level" | "action" | { readonly expression: string };

/**
 * A row of the chart: the states reached by one action, or that have one value. The states of one band in one column
 * form a fold.
 */
export interface Band {
  readonly name: string;
  readonly states: number;
  /** For an action, the number of its steps, including those to known states. */
  readonly steps?: number;
  /** For each column, the number of states, and how many of them have a violation. */
  readonly counts: readonly number[];
  readonly flawed: readonly number[];
}

export interface GraphNode {
  readonly level: number;
  readonly band: number;
  /** Its predecessor on a shortest path. */
  readonly parent?: number;
  readonly successors: readonly number[];
  /** For each successor, the name of an action that leads to it. */
  readonly actions: readonly string[];
  /**
   * `state`: an invariant is false here, or the state is a deadlock. `step`: a step from here fails or violates a
   * property.
   */
  readonly flaw?: "state" | "step";
}

export interface Chart {
  readonly extent: Extent;
  /** The name of the model with its bounds. */
  readonly title: string;
  /** Expressions to suggest for grouping. */
  readonly variables: readonly string[];
  readonly by: Grouping;
  readonly bands: readonly Band[];
  readonly levelsPerColumn: number;
  /** Every state. Present only if the state space is small. */
  readonly graph?: readonly GraphNode[];
}

export interface Fold {
  readonly band: number;
  readonly column: number;
}

/** A choice of initial state or step. The name is used to find it again after the model is edited. */
export interface Leg {
  readonly ordinal: number;
  readonly name: string;
}

/** An initial state followed by steps. */
export type Route = readonly Leg[];

/** A route to follow. A leg without a name is identified by its ordinal alone. */
export type WantedRoute = readonly (Pick<Leg, "ordinal"> & Partial<Leg>)[];

export interface WalkData {
  /** The part of the route that could be followed, or at least the first initial state. */
  readonly route: Route;
  /** The number of initial states. If it is 0, there is no run. */
  readonly starts: number;
  readonly run?: RunData;
  /**
   * The position in the last chart of each state on the route, or null if the chart does not include it. Empty if there
   * is no chart yet.
   */
  readonly places: readonly ((Fold & { readonly state: number }) | null)[];
}

/** A violation, such as `OneHolder is false` or `deadlock`. */
export interface Flaw {
  readonly text: string;
  readonly place?: LineRange;
}

export interface Offer extends Leg {
  readonly changes: readonly string[];
  /** The violations of the step and of its target state. */
  readonly flaws: readonly Flaw[];
  /** The number of the target state, if the search has visited it. */
  readonly state?: number;
}

/**
 * The state at the end of a route, and the steps available there. For the empty route, the choices are the initial
 * states.
 */
export interface Situation {
  /** The 0-based index of the state within its fold. */
  readonly rank?: number;
  /** The violations of the state and of the step that led to it. */
  readonly flaws: readonly Flaw[];
  /** The `reachable` properties that are true here. */
  readonly reached: readonly string[];
  /** Whether the state is outside the constraints. */
  readonly isOutside?: boolean;
  readonly offers: readonly Offer[];
  /** The total number of choices, including those not listed. */
  readonly offerCount: number;
  /** Steps that fail with a model error or assertion. */
  readonly failures: readonly Flaw[];
  readonly cut: readonly string[];
  readonly blocked: readonly BlockedData[];
}

/**
 * An interactive state space. Long operations do one time slice per call, so the caller cancels them by not calling
 * again. Walks do not need a search.
 */
export interface LiveSpace {
  search(): Extent;
  /** Charts the states found so far. If the result is a `grouped` count, the work is unfinished; call again. */
  chart(by: Grouping): Chart | { readonly grouped: number } | { readonly error: DiagnosticData };
  /**
   * Returns a shortest route to a state, to a state in a fold of the last chart, or to the next state with a violation.
   */
  routeTo(goal: number | (Fold & { readonly rank: number }) | { readonly flawedAfter: number }): Route;
  /** Returns the route of one of the result's runs. */
  routeOfRun(run: number): Route;
  walk(route: WantedRoute): WalkData;
  /** Describes the end of a route, listing the first `maxOffers` choices whose names contain all of `words`. */
  situation(route: Route, maxOffers: number, words: string): Situation;
  watch(route: Route, expression: string): WatchedData;
  /** Returns the state graph in Graphviz format, if it is small enough to draw. */
  dot(): string;
}
