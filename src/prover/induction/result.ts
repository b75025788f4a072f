/** The request and the result of a proof by induction, and what the proof needs from its caller. */
import type { Span } from "../../base/source/index.ts";
import type { Finding, Trace } from "../../checker/counterexample/index.ts";
import type { Model } from "../../language/ir/index.ts";

export interface InductionRequest {
  /** Lowered for a proof, so it has `sizes`. */
  readonly model: Model;
  /** The names of the properties, lemmas and loop invariants to prove, and `noModelError` if that is claimed. */
  readonly claims: readonly string[];
  /** The properties, other than lemmas, that a proof may assume if it also proves them. Includes those in `claims`. */
  readonly available: readonly string[];
  /** The `using` lists of the `proof` declaration, by claim. */
  readonly uses: ReadonlyMap<string, readonly string[]>;
  /** Restricts the proof to the actions with these ids, so that no claim is proved. */
  readonly actions?: readonly number[];
  /** Makes only the short attempts, and reports a claim that they do not prove as `unknown`. */
  readonly isQuick?: boolean;
  /** The claims to which `isQuick` does not apply. */
  readonly thoroughFor?: readonly string[];
  /** After a failure, continues only with the properties that do not use that claim, and ends at the next. */
  readonly stopsAtFailure?: boolean;
  /** Ends before the long attempts at `noModelError`, if only those are left and a lemma may help another claim. */
  readonly postponesErrors?: boolean;
  /** By claim: the step at which to look for a small counterexample before any attempt at a proof. */
  readonly firstSteps?: ReadonlyMap<string, string>;
  readonly seed: number;
  /** Multiplies the resource limit of each query. The default is 1. */
  readonly effort: number;
}

export interface InductionEnvironment {
  /** Runs an SMT-LIB script in a fresh solver context, and returns all that the solver prints. */
  solve(script: string): Promise<string>;
  /** Lowers the model for a search, with these values of arbitrary parameters. Undefined if that does not compile. */
  instantiate(values: ReadonlyMap<string, number>): Model | undefined;
  /** Called before each obligation. `done` and `total` count claims; `total` grows as lemmas turn out to be needed. */
  onProgress?(progress: { claim: string; step: string; done: number; total: number }): void;
  /** Called once for each obligation, with a standard script: the one that was `unsat`, or else the most complete. */
  onQuery?(query: { claim: string; step: string; script: string; isProved: boolean }): void;
  /** Called with the claims that are decided before the induction rethrows anything but a `SolverError`. */
  onStop?(decided: Induction): void;
  /** Called if the other safety claims are proved, and so is `noModelError` apart from the capacities of collections. */
  onOnlyCapacity?(): void;
  /** Called after a safety claim has failed, unless in an initial state. It may throw in order to end the induction. */
  onFailure?(): Promise<void>;
  /** Whether the time may soon run out. A counterexample to induction then takes priority over further proofs. */
  isLate?(): boolean;
}

export type ClaimKind =
  | "invariant"
  | "step invariant"
  | "refinement"
  | "property"
  | "no deadlock"
  | "lemma"
  | "step lemma"
  | "loop invariant"
  | "no model error";

/** A state that satisfies the hypotheses of a claim, and one step that breaks it. The state may be unreachable. */
export interface InductionCounterexample {
  /** The values of the arbitrary parameters. */
  readonly values: ReadonlyMap<string, number>;
  /** Confirmed by the interpreter. Its trace starts in that state, and has no step if the state itself is at fault. */
  readonly finding: Finding;
  /** Whether the state is an initial state, which makes the finding a real violation. */
  readonly isInitial: boolean;
  /** The names of the properties that hold in the state. */
  readonly assumed: readonly string[];
  /** Lemmas that are false in the state, but that the claim's `using` omits. */
  readonly omitted: readonly string[];
}

/** A state of a small instance that satisfies the hypotheses, and perhaps one step. It may be unreachable. */
export interface ProgressExample extends Pick<InductionCounterexample, "values" | "omitted"> {
  readonly trace: Trace;
  /** The values of the property's bound names, such as `p = c1`. */
  readonly witnesses: readonly string[];
}

/** Why a temporal property, or the absence of deadlocks, is not proved. */
export type ProgressGap =
  | { readonly kind: "undefined property" | "undefined rank" }
  /** A behaviour may stop in this state. `cut`: at a bound or constraint. `full`: only if a network is full. */
  | {
      readonly kind: "stuck" | "cut" | "full";
      readonly example: ProgressExample;
      /** Set if the state is allowed only because an action may end a premise, such as the left side of ⇝. */
      readonly ended?: { readonly condition: string; readonly by: string };
    }
  /** The step raises a written rank. */
  | { readonly kind: "rises"; readonly example: ProgressExample; readonly rank: Span }
  /** The step lowers no rank, and the same may be true of other `actions`. */
  | { readonly kind: "repeats"; readonly example: ProgressExample; readonly actions: readonly string[] };

/** `step` is the name of an action, such as `Server.on Vote`, or `the initial state` or `any state`. */
export type ClaimOutcome =
  | { readonly status: "proved" }
  /** Its own obligations hold, but they assume these claims, which are not proved. */
  | { readonly status: "depends"; readonly on: readonly string[] }
  /** The obligations of the selected actions hold. */
  | { readonly status: "partial" }
  | { readonly status: "not inductive"; readonly step: string; readonly counterexample: InductionCounterexample }
  /** The solver found no proof, and none of the instances in `tried` has a confirmed counterexample. */
  | {
      readonly status: "unknown";
      readonly step: string;
      readonly tried: readonly ReadonlyMap<string, number>[];
      /** The loops in this step that the proof lets do anything to their variables, because they have no invariant. */
      readonly approximatedLoops: readonly Span[];
      /** The loops in this step whose invariants may say too little. */
      readonly loopsWithInvariant?: readonly Span[];
      /** Set if the solver has a counterexample that the interpreter cannot repeat. More effort does not help then. */
      readonly unconfirmed?: { readonly values?: ReadonlyMap<string, number> | undefined } | undefined;
      /** Set if this limit has ended one of its queries before the resource limit did. */
      readonly cutShortBy?: QueryCutShort["limit"];
      readonly gap?: ProgressGap | undefined;
      /** For a claim of progress: sizes at which the solver suspects that it is false. */
      readonly suspects?: readonly ReadonlyMap<string, number>[];
    }
  /** `construct` is a noun phrase, such as "a recursive definition". */
  | { readonly status: "unsupported"; readonly construct: string; readonly at: Span };

export type ClaimResult = { readonly name: string; readonly kind: ClaimKind; readonly span?: Span } & ClaimOutcome;

export const isProgress = ({ kind }: { readonly kind: string }): boolean =>
  kind === "property" || kind === "no deadlock";

export const mayLackLemma = (claim: ClaimResult): boolean =>
  (claim.status === "unknown" && !isProgress(claim)) ||
  (claim.status === "not inductive" && !claim.counterexample.isInitial);

/** A claim that the induction had started, but not decided, when it ended early. */
export interface UndecidedClaim {
  readonly name: string;
  readonly kind: ClaimKind;
  /** The steps that were tried and are not proved. If there are none, its own steps hold, but assume an open claim. */
  readonly steps: readonly string[];
  /** Whether an attempt at one of the steps has failed. Otherwise the first attempt was still under way. */
  readonly hasFailedAttempt: boolean;
  /** The instances in which the first of the steps has no counterexample. */
  readonly tried: readonly ReadonlyMap<string, number>[];
}

export interface Induction {
  /** The requested claims, and those that their proofs assume, in the order of the proof. */
  readonly claims: readonly ClaimResult[];
  /** The number of obligations that were sent to the solver. */
  readonly obligations: number;
  /** Set if a model error that every proof must exclude is open, so that nothing can be proved before `noModelError`. */
  readonly hasCriticalError?: boolean;
  /** Set if it ended early. `claims` then lacks those that are undecided, or that assume an undecided one. */
  readonly isUnfinished?: boolean;
  readonly undecided?: readonly UndecidedClaim[] | undefined;
  /** If it ended early: a step for which the short attempts have not proved `noModelError`. */
  readonly openErrorStep?: string | undefined;
}

export const provedIn = ({ claims }: Induction): readonly string[] =>
  claims.flatMap(({ name, status }) => (status === "proved" ? name : []));

/** The solver reported an error, or its output cannot be read. Nothing is proved. */
export class SolverError extends Error {}

/** One query has used up its time or memory, and the solver's process has ended. The induction continues with the next. */
export class QueryCutShort extends SolverError {
  readonly limit: "time" | "memory";

  constructor(limit: QueryCutShort["limit"], message: string) {
    super(message);
    this.limit = limit;
  }
}
