/** The result of checking one configuration of a model. Reports, JSON and exit codes are all derived from it. */

import type { Span } from "../../base/source/index.ts";
import type { Asymmetry, Fairness, Property, TemporalProperty } from "../../language/ir/index.ts";
import type { Failure, Label } from "../interpreter/index.ts";
import type { Limit } from "../search/index.ts";
import type { Trace } from "./behaviours/trace.ts";

export interface Statistics {
  /** Distinct states. */
  readonly states: number;
  /** Steps generated, including the initial states. */
  readonly transitions: number;
  /** The initial state has depth 1. */
  readonly depth: number;
  /** Present if a limit stopped the search: the number of states that were found but not expanded. */
  readonly queue?: number;
  readonly seconds: number;
  /** Steps cut by bounds and capacities, and states outside the constraints. */
  readonly cut: number;
  /**
   * The bounds that cut steps, starting with the one that cut the most. Their `steps` add up to `cut`. Absent if that
   * is not known, as after random walks.
   */
  readonly cutBy?: readonly {
    /** A parameter with its value, such as `MaxTerm = 2`, or else the source text and line of the bound. */
    readonly bound: string;
    /** The names of the parameters that set the bound. */
    readonly parameters: readonly string[];
    readonly steps: number;
  }[];
  /**
   * The networks whose `overflow drop` or `block` has affected a send, or whose capacity has refused a duplicate. `cut` counts
   * neither. Absent after a violation of safety or random walks, and if the search has resumed a checkpoint that does
   * not record them.
   */
  readonly fullNetworks?: readonly ReachedCapacity[];
  /**
   * An upper bound on the probability that a state was missed because of a fingerprint collision. 0 if whole states
   * were compared.
   */
  readonly collision?: number;
  /** Memory per state, for the visited set and the parent links. */
  readonly bytesPerState?: number;
  /** The CPU time of the process so far. */
  readonly cpuSeconds?: number;
  /** The peak memory of the process so far, in bytes. */
  readonly peakMemory?: number;
}

/** A network that dropped or blocked a send, or refused a duplicate. */
export interface ReachedCapacity {
  /** The parameter that sets the capacity, with its value, such as `InFlight = 2`, or else the network's text and line. */
  readonly bound: string;
  /** The names of the parameters that set the capacity. */
  readonly parameters: readonly string[];
  /** `error` stands for a network without an `overflow` clause, whose capacity refused a duplicate. */
  readonly overflow: "drop" | "block" | "error";
  /** The position among the model's networks, from 1. */
  readonly network: number;
}

/** Describes the symmetry reduction that a search used. */
export interface SymmetryUse {
  /**
   * The process types and symmetric types whose members were treated as interchangeable. Empty if every state was
   * counted.
   */
  readonly types: readonly string[];
  /** Why symmetry was not used for the other types, or not at all. */
  readonly refused: readonly Asymmetry[];
  /**
   * False if some orbits may have been counted more than once, because comparing all renamings would have taken too
   * long.
   */
  readonly exact: boolean;
}

/** One violation. `trace` ends in the violating state, or for an error, in the state from which a step fails. */
export type Finding =
  /** For a `reachable` claim, the trace is a witness instead. */
  | { readonly kind: "violated"; readonly property: Property; readonly trace: Trace }
  | { readonly kind: "unreached"; readonly property: Property }
  | { readonly kind: "deadlock"; readonly trace: Trace }
  /**
   * A temporal property is violated. Usually the trace is a fair lasso, whose loop may be empty. A trace without a loop
   * is a finite prefix whose every continuation violates the property, or for an invariant, a path to a violating
   * state. For a `possible` property, the trace is a witness instead.
   */
  | {
      readonly kind: "liveness";
      readonly property: TemporalProperty;
      readonly trace: Trace;
      /** Set if a lasso with more faults has a shorter prefix. */
      readonly hasShorterPrefix?: true;
      /** The bounds that cut steps in the search. Absent if that is not known, as in a replay. */
      readonly cutBy?: readonly string[];
      /** For a refinement: the fairness condition of the abstract model that is violated. */
      readonly unmetFairness?: { readonly refinement: Property; readonly condition: Fairness };
    }
  /** No fair behaviour satisfies this `possible` property. */
  | { readonly kind: "impossible"; readonly property: TemporalProperty }
  /** `label` is absent when an initial state or a property could not be evaluated. */
  | {
      readonly kind: "error";
      readonly failure: Failure;
      readonly label?: Label;
      readonly property?: Property;
      readonly trace?: Trace;
    };

/**
 * Why a verdict is inconclusive. `bounds`: all states within the bounds were explored, but a property depends on steps
 * beyond them. `formula`: all states were explored, but a formula is too large to decide. `constraints`: no initial
 * state satisfies the constraints, so nothing was explored.
 */
type InconclusiveReason = Limit | "bounds" | "formula" | "constraints";

export interface PropertyResult {
  readonly name: string;
  readonly verdict: "holds" | "violated" | "unreached" | "unknown" | "skipped";
  /** The fairness conditions with a step that a bound cuts while the claim is open. A livelock may lie beyond it. */
  readonly heldUp?: readonly string[];
  /** With `heldUp`: a run to a state in which that happens. */
  readonly runToCut?: Trace;
  /** The steps without fairness that a bound cuts while the claim is open. It holds if they are eventually no longer taken. */
  readonly ifStops?: readonly string[];
  /** Set if the property is violated when `canReach` takes no step that needs a message of a Byzantine process. */
  readonly needsByzantineHelp?: boolean;
  /** Set if the property is violated when a partition that never heals delays the steps that wait for `sent`. */
  readonly needsCrossing?: boolean;
  /** The antecedents (left sides of implications) of the property that are never true. */
  readonly empty?: readonly Span[];
  /** The antecedents that are never evaluated, because the conditions around them never hold. */
  readonly inapplicable?: readonly Span[];
  /** For a claim that holds: a lasso or finite prefix that satisfies it. */
  readonly witness?: Trace;
}

export interface Verdict {
  readonly symmetry?: SymmetryUse;
  /** Present if the counts are of states without dead data: the variables and messages to which that applies. */
  readonly reduced?: { readonly variables: readonly string[]; readonly messages: readonly string[] };
  /** Present if partial-order reduction gave the result. The statistics are then the sums over its searches. */
  readonly partialOrder?: { readonly searches: number };
  /**
   * Present if a large search stopped at a limit: why partial-order reduction gave up, or was not tried. A search that
   * goes beyond `nextAttemptAt` states would try it.
   */
  readonly partialOrderUnused?: { readonly tried: boolean; readonly reason: string; readonly nextAttemptAt?: number };
  /**
   * Present after a complete search by the compiled engine: the numbers of sampled states in which the interpreter
   * agreed with the search, and with the state graph if there is one. `skippedClaims` are the `reachable` claims whose
   * witnesses are beyond the interpreter's limits. `off` means that the user turned the audit off.
   */
  readonly audit?: {
    readonly states: number;
    readonly graphStates?: number;
    readonly skippedClaims?: readonly string[];
    readonly off?: boolean;
  };
  /** True if the findings of an exhaustive check may have shorter traces. */
  readonly mayHaveShorterTrace?: boolean;
  /** True if the finding is from the walks beyond the bounds. The statistics are still those of the search. */
  readonly isBeyondBounds?: boolean;
  /**
   * Present if temporal properties were checked on a part of the state graph, after a limit or random walks. If that
   * found a violation, `again` has the options with which a run finds it again.
   */
  readonly partialGraph?: {
    /** The number of states in the largest part that was searched. */
    readonly states: number;
    readonly again?: { readonly maxStates?: number; readonly walks?: number; readonly engine?: "interpreter" };
  };
  /** Empty if no violation was found. The first finding determines the verdict. */
  readonly findings: readonly Finding[];
  /**
   * Present if a bound hides a timelock: the error that it would be. Either only cut steps of actions that are not urgent
   * could end it, or with `isUrgentCut`, an urgent action is cut and no step beyond the bounds would end it.
   */
  readonly timelockWithinBounds?: Failure & { readonly isUrgentCut?: true };
  /** Present if the search was inconclusive, and the finding is from a scenario: the name of that. */
  readonly fromScenario?: string;
  /** True if no search ran, because replaying another family member's counterexample produced the finding. */
  readonly isRetraced?: boolean;
  /** The limit that stopped the search before everything was explored. */
  readonly limit?: InconclusiveReason;
  /** Present if the search ran out of memory while it recorded the graph, and restarted without it: the states found until then. */
  readonly outOfMemoryAt?: number;
  /** True if the limit is `memory` because the system refused an allocation, which a larger budget would not change. */
  readonly isAllocationRefused?: boolean;
  /** Present if the limit is `memory` because the state graph is too large for any budget: the most states that it can have. */
  readonly graphCeiling?: number;
  /** Present if the interpreter replaced the compiled engine: the reason. */
  readonly fallback?: "no-webassembly" | "address-space" | "allocation";
  /** The violations that were detected, if a limit was reached before their traces were built. */
  readonly found?: readonly string[];
  readonly statistics: Statistics;
  /** The result for each property of the model. */
  readonly properties: readonly PropertyResult[];
  /**
   * 1 for each coverage mark that was seen (see `coverageMarksOf`). Present only after a complete search without
   * violations.
   */
  readonly marks?: Uint8Array;
}

type VerdictKind = "holds" | "violated" | "deadlock" | "error" | "assertion" | "inconclusive";

export function verdictKind(verdict: Verdict): VerdictKind {
  const first = verdict.findings[0];
  if (first) return findingKind(first);
  return verdict.limit === undefined ? "holds" : "inconclusive";
}

/** Whether an exhaustive check may have passed over a shorter trace for one of its findings. */
export const mayHaveShorterTraces = ({ mayHaveShorterTrace, findings }: Verdict): boolean =>
  mayHaveShorterTrace || findings.some((one) => one.kind === "liveness" && one.hasShorterPrefix);

/** Whether the search merged equivalent states, by symmetry or by removing dead data. */
export const countsRepresentatives = ({ symmetry, reduced }: Verdict): boolean =>
  reduced !== undefined || Boolean(symmetry?.types.length);

/** Whether the trace satisfies a claim, rather than violating a property. */
export const isWitness = (finding: Finding): boolean =>
  (finding.kind === "violated" && finding.property.kind === "reachable") ||
  (finding.kind === "liveness" && finding.property.kind === "possible");

export function findingKind(finding: Finding): VerdictKind {
  switch (finding.kind) {
    case "violated":
    case "unreached":
    case "liveness":
    case "impossible":
      return "violated";
    case "deadlock":
      return "deadlock";
    case "error":
      return finding.failure.kind === "assertion" ? "assertion" : "error";
  }
}
