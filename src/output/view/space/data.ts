/**
 * A state space as it is drawn and walked through: plain data. States have numbers from 0, in the order of a breadth-first
 * search, and a state's level is its number of steps from the start.
 */
import type { BlockedData, LineRange, MistakeData, RunData, WatchedData } from "../run/index.ts";

/** How far the search has come. It counts as the checker does with `--continue --symmetry off`. */
export interface Extent {
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  /** Steps that a bound cuts, or that leave the constraints. */
  readonly cut: number;
  /** Why it can't go on; absent while it can. */
  readonly end?: "complete" | "memory" | "depth";
}

/** `action`: the one by which the search first reached a state. */
export type Grouping = "level" | "action" | { readonly expression: string };

/** The states of one action, or with one value. Those of one column in it are a fold. */
export interface Band {
  readonly name: string;
  readonly states: number;
  /** Of an action: all its steps, those to known states included. */
  readonly steps?: number;
  /** By column: how many states there are, and how many of them have a flaw. */
  readonly counts: readonly number[];
  readonly flawed: readonly number[];
}

export interface GraphNode {
  readonly level: number;
  readonly band: number;
  /** The state before it on a shortest way. */
  readonly parent?: number;
  readonly successors: readonly number[];
  /** For each successor, the name of an action that leads to it. */
  readonly actions: readonly string[];
  /** `state`: an invariant is false, or it is a deadlock. `step`: one from here fails, or violates a property. */
  readonly flaw?: "state" | "step";
}

export interface Chart {
  readonly extent: Extent;
  /** The model with its bounds. */
  readonly title: string;
  /** Expressions to suggest. */
  readonly variables: readonly string[];
  readonly by: Grouping;
  readonly bands: readonly Band[];
  readonly levelsPerColumn: number;
  /** All states, where there are few. */
  readonly graph?: readonly GraphNode[];
}

export interface Fold {
  readonly band: number;
  readonly column: number;
}

/** One of the initial states, or of the steps of a state. Its name finds it again in a model that was edited. */
export interface Leg {
  readonly ordinal: number;
  readonly name: string;
}

/** An initial state, then steps. */
export type Route = readonly Leg[];

/** A leg without a name goes by its ordinal alone. */
export type WantedRoute = readonly (Pick<Leg, "ordinal"> & Partial<Leg>)[];

export interface WalkData {
  /** As far as it can be taken: the first initial state at least. */
  readonly route: Route;
  /** How many initial states there are; without any there is no run. */
  readonly starts: number;
  readonly run?: RunData;
  /** Of each state on the way, null unless the last chart has it. Empty before there is a chart. */
  readonly places: readonly ((Fold & { readonly state: number }) | null)[];
}

/** `OneHolder is false`, `deadlock`. */
export interface Flaw {
  readonly text: string;
  readonly place?: LineRange;
}

export interface Offer extends Leg {
  readonly changes: readonly string[];
  /** Of the step, and of the state after it. */
  readonly flaws: readonly Flaw[];
  /** Where it leads, if the search has been there. */
  readonly state?: number;
}

/** At the end of a route. The empty route offers the initial states. */
export interface Situation {
  /** Which state of its fold it is, from 0. */
  readonly rank?: number;
  /** Of the state, and of the step that led to it. */
  readonly flaws: readonly Flaw[];
  /** The `reachable`s that are true. */
  readonly reached: readonly string[];
  /** Of the constraints. */
  readonly isOutside?: boolean;
  readonly offers: readonly Offer[];
  /** How many there are, listed or not. */
  readonly offerCount: number;
  /** Steps that lead to no state. */
  readonly failures: readonly Flaw[];
  readonly cut: readonly string[];
  readonly blocked: readonly BlockedData[];
}

/** Long work is done a slice a call: to stop it, stop calling. Walks need no search. */
export interface LiveSpace {
  search(): Extent;
  /** Of the states found so far. While the answer says how many are `grouped`, ask again. */
  chart(by: Grouping): Chart | { readonly grouped: number } | { readonly mistake: MistakeData };
  /** A shortest one: to a state, to one of a fold of the last chart, or to the next state with a flaw. */
  routeTo(goal: number | (Fold & { readonly rank: number }) | { readonly flawedAfter: number }): Route;
  /** Of one of the result's runs. */
  routeOfRun(run: number): Route;
  walk(route: WantedRoute): WalkData;
  /** Lists the first `most` offers that have all of the `words`. */
  situation(route: Route, most: number, words: string): Situation;
  watch(route: Route, expression: string): WatchedData;
  /** For Graphviz, where the chart has a graph. */
  dot(): string;
}
