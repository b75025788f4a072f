/**
 * What the prover asks of a search for lemmas, and what it accepts in return. A search is not trusted: it returns text,
 * which the prover parses and proves like a handwritten variant.
 */
import type { Phase, Span } from "../../base/source/index.ts";
import type { ClaimResult, Induction, InductionRequest } from "../induction/index.ts";
import type { Lemmas, ProofJob, Values } from "./job.ts";

export type { Lemmas };

/** Lemmas that make the claims inductive at some sizes, but that are not proved for all. They may be false. */
export interface Guess {
  readonly declarations: string;
  /** The sizes at which the lemmas and the claims together are inductive. */
  readonly sizes: readonly Values[];
  /** The lemma or claim whose proof for all sizes failed, and the step at which it did. */
  readonly claim: string;
  readonly step: string;
}

/** The step at which the search has last given up on a claim. */
export interface StuckClaim {
  readonly claim: string;
  readonly step: string;
  /** Set if the proof for all sizes fails there because it approximates these loops. */
  readonly loops?: readonly Span[];
}

export interface LemmaSearchResult {
  /**
   * - `found`: the search expects `lemmas` to prove every open claim
   * - `exhausted`: no clause within its limits excludes a counterexample to induction
   * - `budget`: it has done all the work that `effort` allows
   * - `violation`: a sampled run violates a claim, or has a model error
   * - `unsupported`: it cannot sample or encode the model
   */
  readonly end: "found" | "exhausted" | "budget" | "violation" | "unsupported";
  /** For `unsupported`: a noun phrase, such as "a type of this size". */
  readonly obstacle?: string;
  /** By default, those that `prove` has proved. After any other end than `found`, they may still prove some claims. */
  readonly lemmas?: Lemmas;
  readonly guess?: Guess;
  readonly stuck?: readonly StuckClaim[];
  /** The parts of the state that its lemmas cannot mention, as noun phrases. */
  readonly leftOut?: readonly string[];
  /** The sizes at which a real violation is most likely. */
  readonly suspects: readonly Values[];
  /** The number of sampled states. */
  readonly states: number;
}

export interface LemmaSearchRequest {
  readonly job: ProofJob;
  /** The result of the induction without further lemmas. At least one claim is `not inductive` or `unknown`. */
  readonly claims: readonly ClaimResult[];
  /** Set if the other claims cannot be proved before `noModelError`. */
  readonly hasCriticalError?: boolean;
  /** Set if `noModelError` has had only the short attempts. Makes the long ones, and returns whether it needs lemmas. */
  readonly decideErrors?: (() => Promise<boolean>) | undefined;
  /** Set if all is proved but the capacities of collections. */
  readonly isOnlyCapacityOpen?: boolean;
  readonly seed: number;
  /** Multiplies the budget. */
  readonly effort: number;
}

/** A solver context that keeps its assertions between scripts. Its answers are not cached, and prove nothing. */
export interface SolverSession {
  run(script: string): Promise<string>;
  close(): void;
}

/** A proof for all sizes of some lemmas and claims, which ends soon after a failure. */
export interface ProofAttempt extends Pick<InductionRequest, "claims" | "isQuick" | "thoroughFor"> {
  readonly lemmas: Lemmas;
  /** It may throw in order to end the proof. */
  beforeQuery(script: string): void;
  afterQuery(script: string, output: string): void;
}

/** Each asynchronous function throws at the time limit or after an interrupt. */
export interface LemmaSearchEnvironment {
  /** Runs the ordinary induction, unless the lemmas are refused. The prover keeps what it proves, however the search ends. */
  prove(attempt: ProofAttempt): Promise<Phase<Induction>>;
  /** Receives what the search knows if it ends with an exception, as it does at a limit. */
  onStop?(known: Omit<LemmaSearchResult, "end">): void;
  openSession(): SolverSession;
  pause(): Promise<void>;
  show(progress: string): void;
}

export type LemmaSearch = (
  request: LemmaSearchRequest,
  environment: LemmaSearchEnvironment,
) => Promise<LemmaSearchResult>;
