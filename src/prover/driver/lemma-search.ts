/**
 * What the prover asks of a search for lemmas, and what it accepts in return. A search is not trusted: it returns text,
 * which the prover parses and proves like a handwritten variant.
 */
import type { ClaimResult, InductionEnvironment } from "../induction/index.ts";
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
  /** After any other end than `found`, these may still prove some of the claims. */
  readonly lemmas?: Lemmas;
  readonly guess?: Guess;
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
  readonly seed: number;
  /** Multiplies the budget. */
  readonly effort: number;
}

/** A solver context that keeps its assertions between scripts. Its answers are not cached, and prove nothing. */
export interface SolverSession {
  run(script: string): Promise<string>;
  close(): void;
}

/** Each asynchronous function throws at the time limit or after an interrupt. */
export interface LemmaSearchEnvironment extends Pick<InductionEnvironment, "solve"> {
  openSession(): SolverSession;
  pause(): Promise<void>;
  show(progress: string): void;
}

export type LemmaSearch = (
  request: LemmaSearchRequest,
  environment: LemmaSearchEnvironment,
) => Promise<LemmaSearchResult>;
