/**
 * The results of a search. An outcome always includes the statistics and each property's verdict, so that a verdict is
 * never shown without its coverage.
 */

import type { CutCounts } from "./cut-counts.ts";

export interface SearchStatistics {
  /** The number of distinct states that satisfy the constraints. */
  readonly states: number;
  /** The number of steps plus initial states, including those that lead to visited states or fail the constraints. */
  readonly transitions: number;
  /** The depth of the farthest state. An initial state has depth 1. */
  readonly depth: number;
  /** The number of branches cut off by bounds, capacities and maximum values. */
  readonly cut: number;
  /** The number of transitions into states that fail the constraints. */
  readonly constrained: number;
  /** `cut` and `constrained` together, by bound. */
  readonly cutBy?: CutCounts;
  /** The number of states discovered but not yet expanded. */
  readonly queue: number;
  readonly seconds: number;
}

/** A trace from an initial state. It has one step fewer than states. */
export interface Path<State, Step> {
  readonly states: readonly State[];
  readonly steps: readonly Step[];
}

/**
 * A violation, with a shortest trace. `depth` counts states, including the one that a failing step would have reached.
 */
export type Violation<State, Step, Label, Failure> = { readonly depth: number } & (
  | { readonly kind: "property"; readonly property: string; readonly path: Path<State, Step> }
  /** A `reachable` property that no state satisfies. It has no trace. */
  | { readonly kind: "unreached"; readonly property: string }
  | { readonly kind: "deadlock"; readonly path: Path<State, Step> }
  /**
   * `path` leads to the state in which the failure occurred, and `label` identifies the failing step, if any. There is
   * no path if computing an initial state failed.
   */
  | {
      readonly kind: "error" | "assertion";
      readonly failure: Failure;
      readonly label?: Label;
      readonly path?: Path<State, Step>;
    }
);

/**
 * The reason that a search ended before exploring everything. `walks` is for random walks, which are never exhaustive.
 * `disk` is an I/O error, such as a full disk.
 */
export type Limit = "states" | "depth" | "time" | "memory" | "disk" | "walks" | "interrupted";

export interface PropertyVerdict {
  readonly name: string;
  readonly kind: "invariant" | "step invariant" | "reachable" | "refinement";
  /** `unknown`: the search ended before the property was decided. `skipped`: the property was not selected. */
  readonly verdict: "holds" | "violated" | "unreached" | "unknown" | "skipped";
}

export type Outcome<State, Step, Label, Failure> = {
  readonly statistics: SearchStatistics;
  readonly properties: readonly PropertyVerdict[];
} & (
  | { readonly kind: "holds" }
  /**
   * The first violation determines the verdict. Any others were collected with `continueAfterViolation` and are in the
   * same order.
   */
  | {
      readonly kind: "violated";
      readonly violations: readonly [
        Violation<State, Step, Label, Failure>,
        ...Violation<State, Step, Label, Failure>[],
      ];
      /** The limit that ended the search for further violations. */
      readonly limit?: Limit;
    }
  /** `found` names problems that were detected, although the limit was reached before their traces were found. */
  | { readonly kind: "inconclusive"; readonly limit: Limit; readonly found?: readonly string[] }
);
