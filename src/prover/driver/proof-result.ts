/** Makes the result of a proof from its last state. */
import { limitOf } from "../../checker/driver/index.ts";
import { type Induction, mayLackLemma, provedIn, SolverError } from "../induction/index.ts";
import type { FoundLemmas } from "./found-lemmas.ts";
import type { ProofJob } from "./job.ts";
import { orderedMessagesOf } from "./message-order.ts";
import { Refuted } from "./neighbouring-sizes.ts";
import { contradicts } from "./other-sizes.ts";
import { isOnlyErrorOpen } from "./partial-proof.ts";
import type { Proof, ProofState, ProverEnvironment } from "./proof.ts";
import { initialViolationOf } from "./proof-searches.ts";
import type { Search, Violation } from "./searches.ts";

export interface ProofResult extends Pick<ProverEnvironment, "failsCheck"> {
  readonly job: ProofJob;
  /** Absent if the induction did not start, or the solver failed. */
  readonly induction?: Induction;
  /** Set if a search for lemmas has started, and no violation is known. */
  readonly lemmaSearch?: FoundLemmas;
  /** Set if all is proved, except that no sequence, set or bag exceeds its capacity. */
  readonly isOnlyCapacityOpen?: boolean;
  /** For the open claims that are false unless some messages keep their order: the names of those messages. */
  readonly orderedMessages: ReadonlyMap<string, readonly string[]>;
  readonly violation?: Violation;
  /** Set if the violation is of a claim that the induction has proved. Nothing of that induction is kept. */
  readonly isWithdrawn?: boolean;
  readonly searches: readonly Search[];
  /** The searches that have tested the proved claims. */
  readonly otherSizes: readonly Search[];
  /** The limit that ended the induction, or the searches after it. */
  readonly limit?: "time" | "memory" | "interrupted";
  /** Why nothing is proved, if that is neither a violation nor a limit. */
  readonly obstacle?: string;
  readonly seconds: number;
}

/** Throws the error that has ended a phase, if one has. */
export function resultOf(proof: Proof, { plain, induction, lemmaSearch, end }: Partial<ProofState>): ProofResult {
  if (end && "error" in end) throw end.error;
  if (!end || "obstacle" in end || !induction) return resultWith(proof, { induction, lemmaSearch, ...end });
  const { violation } = end;
  const isWithdrawn = contradicts(violation.finding, violation.machine.model, proof.job, provedIn(induction));
  // Lemmas are of no use for a model that has a bug, so this reports the induction without them.
  return resultWith(proof, { violation, isWithdrawn, induction: isWithdrawn ? undefined : plain });
}

/** Throws the error again, unless it is a violation, a limit or a failure of the solver. */
export function resultAfterError(proof: Proof, state: Partial<ProofState>, error: unknown): ProofResult {
  if (error instanceof Refuted) return resultOf(proof, { ...state, end: { violation: error.violation } });
  const { induction, lemmaSearch } = state;
  const limit = proof.watch.limit ?? limitOf(error);
  if (limit !== undefined) {
    const violation = induction && initialViolationOf(induction, proof.job);
    return resultWith(proof, { induction, lemmaSearch, limit, violation });
  }
  if (!(error instanceof SolverError)) throw error;
  return resultOf(proof, { ...state, end: { obstacle: `the solver failed: ${error.message}` } });
}

function resultWith(proof: Proof, found: Partial<ProofResult>): ProofResult {
  const { job, seed, watch, queries, searches, otherSizes, failsCheck, onQuery } = proof;
  const { induction, violation } = found;
  const whole = { job, searches, otherSizes, failsCheck, seconds: watch.seconds, ...found };
  for (const query of queries.get(induction)?.splice(0) ?? []) onQuery!(query);
  const isOnlyCapacityOpen = !!proof.hasNoOtherError && !violation && !!induction && isOnlyErrorOpen(induction);
  const open = violation || !induction ? [] : induction.claims.filter(mayLackLemma).map(({ name }) => name);
  return { ...whole, isOnlyCapacityOpen, orderedMessages: orderedMessagesOf(job, open, seed) };
}
