/** The phases of one proof, in order. */
import { induce } from "../induction/index.ts";
import { induceWithoutLemmas } from "./inductions.ts";
import type { ProofJob } from "./job.ts";
import { searchLemmas } from "./lemma-phase.ts";
import { neighbourSearchOf } from "./neighbouring-sizes.ts";
import type { Proof, ProofRequest, ProofState, ProverEnvironment } from "./proof.ts";
import { type ProofResult, resultAfterError, resultOf } from "./proof-result.ts";
import {
  refuteEarly,
  searchDefaultSize,
  searchOpenClaims,
  searchOtherSizes,
  searchProgress,
} from "./proof-searches.ts";
import { briefSearch, quickSearch } from "./searches.ts";
import { supervisedSolver } from "./supervised-solver.ts";

async function runPhases(proof: Proof): Promise<Partial<ProofState>> {
  if (proof.job.requested.length === 0) return {};
  // A quick search finds most false lemmas, and shows that there is an initial state.
  const end = await searchDefaultSize(proof);
  if (end) return { end };
  // Only an induction proves a claim.
  let state = await induceWithoutLemmas(proof);
  const next = async (phase: (proof: Proof, state: ProofState) => Promise<ProofState>): Promise<ProofState> =>
    state.end ? state : phase(proof, state).catch((error: unknown) => ({ ...state, end: { error } }));
  // No lemma helps a claim that is false in an initial state, or near the default size.
  state = await next(refuteEarly);
  // A claim that is true but not inductive needs lemmas.
  state = await next(searchLemmas);
  // A search takes all actions, so it cannot test a proof of only some.
  if (proof.job.actions) return state;
  // A mistake in the encoding would be a false proof, and searches share nothing with the encoder.
  state = await next(searchOtherSizes);
  state = await next(searchProgress);
  // A counterexample to induction may be unreachable. Only a run from an initial state is a violation.
  return next(searchOpenClaims);
}

/** Tests replace `induceClaims`. */
export async function proveJob(
  job: ProofJob,
  request: ProofRequest,
  environment: ProverEnvironment,
  induceClaims = induce,
): Promise<ProofResult> {
  const { seed = 0, effort = 1 } = request;
  const { watch, firstSearch } = environment;
  const findLemmas = request.search === false || job.actions ? undefined : environment.findLemmas;
  const proof: Proof = {
    ...{ ...environment, job, seed, effort, findLemmas, induceClaims },
    solver: supervisedSolver(environment.solver, watch, effort),
    // If a search for lemmas follows, the proof may still succeed, and should not wait long.
    searchNeighbours: neighbourSearchOf(job, findLemmas ? briefSearch : quickSearch, seed, watch),
    ...{ searches: firstSearch ? [firstSearch] : [], otherSizes: [], queries: new Map() },
  };
  let state: Partial<ProofState> = {};
  try {
    state = await runPhases(proof);
    return resultOf(proof, state);
  } catch (error) {
    return resultAfterError(proof, state, error);
  } finally {
    watch.clear();
  }
}
