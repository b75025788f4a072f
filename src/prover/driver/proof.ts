/** What the phases of a proof share, and the state that each passes to the next. */
import type { CheckerSupervisor } from "../../checker/driver/index.ts";
import type { Induction, InductionEnvironment, induce } from "../induction/index.ts";
import type { FoundLemmas } from "./found-lemmas.ts";
import type { ProofJob } from "./job.ts";
import type { LemmaSearch } from "./lemma-search.ts";
import type { Query } from "./partial-proof.ts";
import type { Search, SearchBudget, Violation } from "./searches.ts";
import type { CancellableSolver, Solver } from "./supervised-solver.ts";

export interface ProverEnvironment extends Pick<InductionEnvironment, "onQuery" | "onOnlyCapacity"> {
  readonly watch: CheckerSupervisor;
  readonly solver: CancellableSolver;
  /** Without it, a failed induction is final. */
  readonly findLemmas?: LemmaSearch;
  /** A search of the default size that has been made already, and has found no violation. */
  readonly firstSearch?: Search;
  /** Whether the default check has failed. Lemmas are of no use then, so the proof ends after its first search. */
  readonly failsCheck?: boolean;
}

export interface ProofRequest {
  readonly seed?: number;
  readonly effort?: number;
  /** `false` turns off the search for lemmas. */
  readonly search?: boolean;
}

/** The inputs of a proof, and its records of the work done. It has `findLemmas` only if it may search for lemmas. */
export interface Proof extends Omit<ProverEnvironment, "solver">, Required<Omit<ProofRequest, "search">> {
  readonly job: ProofJob;
  readonly solver: Solver;
  readonly induceClaims: typeof induce;
  readonly searchNeighbours: (budget?: SearchBudget) => Promise<void>;
  readonly searches: Search[];
  readonly otherSizes: Search[];
  /** The queries wait here until it is known which induction is reported. The key `undefined` has those of the latest. */
  readonly queries: Map<Induction | undefined, Query[]>;
  /** Set once all is proved but the capacities of collections. */
  hasNoOtherError?: boolean;
}

/** `error`: an exception, as at a limit, has ended a phase. The state has what the phase had found until then. */
export type ProofEnd = { readonly violation: Violation } | { readonly obstacle: string } | { readonly error: unknown };

export interface ProofState {
  /** The induction without found lemmas. */
  readonly plain: Induction;
  /** The induction that decides which claims are proved. */
  readonly induction: Induction;
  readonly lemmaSearch?: FoundLemmas;
  /** If it is set, no further phase runs. */
  readonly end?: ProofEnd;
}
