/** The phase of a proof that searches for lemmas. However it ends, it keeps what the search has proved. */
import { Cancelled } from "../../base/support/index.ts";
import {
  type ClaimResult,
  type Induction,
  isAboutCapacity,
  isProgress,
  mayLackLemma,
  provedIn,
} from "../induction/index.ts";
import { type FoundLemmas, findAndProve, stoppedSearch } from "./found-lemmas.ts";
import { unprovedPartOf } from "./guess.ts";
import { reportOnlyCapacity, runInduction } from "./inductions.ts";
import type { ProofJob } from "./job.ts";
import type { LemmaSearch, LemmaSearchResult } from "./lemma-search.ts";
import { counterexamplesWith, PartialProof } from "./partial-proof.ts";
import type { Proof, ProofState } from "./proof.ts";

type LemmaState = ProofState & { readonly lemmaSearch: FoundLemmas };

/** The part of the time limit after which a search for lemmas ends, if it has proved some. */
const searchShare = 0.9;

export async function searchLemmas(proof: Proof, before: ProofState): Promise<ProofState> {
  const { job, seed, effort, watch, solver, findLemmas } = proof;
  if (!findLemmas || !before.plain.claims.some(mayLackLemma)) return before;
  watch.enter("finding lemmas");
  watch.show("");
  const partial = new PartialProof(
    job,
    before.plain,
    { seed, effort },
    {
      solve: solver.solve,
      onProgress: ({ done, total }) => watch.show(`proving ${done} of ${total} candidates`),
      onOnlyCapacity: () => reportOnlyCapacity(proof),
      keepsQueries: !!proof.onQuery,
    },
  );
  let state = await findAndInduce(proof, findLemmas, partial);
  try {
    state = withPartialProof(proof, state, partial);
    const { guess, variant } = state.lemmaSearch;
    if (guess && variant)
      state = { ...state, lemmaSearch: { ...state.lemmaSearch, guess: unprovedPartOf(guess, variant.declarations) } };
    return watch.limit ? state : await renewFailures(proof, state, partial);
  } catch (error) {
    return { ...state, end: { error } };
  }
}

/** Runs the search, and the inductions that follow it. The new `plain` has the attempts that the first has postponed. */
async function findAndInduce(proof: Proof, find: LemmaSearch, partial: PartialProof): Promise<LemmaState> {
  const { job, seed, effort, watch, solver } = proof;
  const plain = partial.first;
  let [induction, lemmaSearch] = [plain, stoppedSearch];
  const onStop = ({ guess, stuck, suspects, states, leftOut }: Omit<LemmaSearchResult, "end">): void => {
    lemmaSearch = { end: "stopped", guess, stuck, suspects, states, leftOut };
  };
  const decideErrors = async (): Promise<boolean> => {
    if (partial.first.isUnfinished) {
      // The solver's cache answers the queries that this repeats.
      induction = await runInduction(proof, job, lemmaSearch);
      partial.first = induction;
      watch.enter("finding lemmas");
    }
    return partial.first.claims.some((claim) => claim.kind === "no model error" && mayLackLemma(claim));
  };
  const run = async (): Promise<LemmaSearchResult> => {
    const found = await find(
      {
        job,
        claims: claimsForSearch(job, plain),
        decideErrors: plain.isUnfinished ? decideErrors : undefined,
        hasCriticalError: plain.hasCriticalError,
        isOnlyCapacityOpen: !!proof.hasNoOtherError,
        seed,
        effort,
      },
      {
        prove: (attempt) => partial.prove(attempt),
        openSession: solver.openSession,
        async pause() {
          await watch.pauseOrThrow();
          // The rest of the time is for counterexamples that satisfy the lemmas.
          if (watch.hasUsed(searchShare) && partial.lemmas?.declarations) throw new Cancelled("time");
        },
        show: (progress) => watch.show(progress),
        onStop,
      },
    );
    // A limit may still end the final induction.
    onStop(found);
    await decideErrors();
    return { ...found, lemmas: found.lemmas ?? partial.lemmas };
  };
  const induceVariant = (extended: ProofJob): Promise<Induction> =>
    runInduction(proof, extended, lemmaSearch, (decided, queries) => {
      const { declarations, lemmas } = extended.variant!;
      partial.keep({ declarations, uses: extended.uses }, lemmas, decided, queries);
    });
  try {
    ({ induction = partial.first, ...lemmaSearch } = await findAndProve(job, partial, run, induceVariant));
    // A failure of the solver may have ended the search before it got to this.
    await decideErrors();
    // Without new lemmas, there has been no second induction to show the steps at which the search is stuck.
    const isElsewhere = (claim: ClaimResult) =>
      claim.status === "not inductive" &&
      lemmaSearch.stuck?.some((one) => one.claim === claim.name && one.step !== claim.step && !one.loops);
    if (induction === partial.first && induction.claims.some(isElsewhere))
      induction = await runInduction(proof, job, lemmaSearch);
    return { plain: partial.first, induction, lemmaSearch };
  } catch (error) {
    return { plain, induction, lemmaSearch, end: { error } };
  }
}

/** Reports what the search has proved on its way, unless the final induction has proved as much. */
function withPartialProof(proof: Proof, state: LemmaState, partial: PartialProof): LemmaState {
  const { job, watch, queries, hasNoOtherError } = proof;
  const { lemmas, first: plain, induction: kept } = partial;
  const [proved, reported] = [provedIn(kept), provedIn(state.induction)];
  if (state.lemmaSearch.variant && job.requested.every(({ name }) => !proved.includes(name) || reported.includes(name)))
    return state;
  const variant = lemmas && job.withLemmas(lemmas).value?.variant;
  if (!variant) return state;
  const isOutdated = (claim: ClaimResult) =>
    hasNoOtherError && claim.status === "not inductive" && !isAboutCapacity(claim.counterexample);
  const induction = { ...kept, claims: kept.claims.filter((claim) => !watch.limit || !isOutdated(claim)) };
  const isComplete =
    !plain.isUnfinished && proved.length === kept.claims.length && job.refused.length === 0 && !job.isEmpty;
  const file = isComplete ? variant.textToSave(proved) : undefined;
  const outdatedFailures =
    variant.lemmas.length > 0 ? kept.claims.filter((one) => "step" in one).map(({ name }) => name) : [];
  const earlier = queries
    .get(plain)!
    .filter(({ claim, isProved }) => isProved || (!isComplete && !proved.includes(claim)));
  queries.set(induction, [...earlier, ...partial.queries]);
  return { ...state, induction, lemmaSearch: { ...state.lemmaSearch, variant, file, outdatedFailures } };
}

/** Replaces the outdated counterexamples, as far as the time allows. */
async function renewFailures(proof: Proof, state: LemmaState, { lemmas }: PartialProof): Promise<LemmaState> {
  const { job, seed, effort, solver, queries } = proof;
  const { outdatedFailures = [], stuck = [] } = state.lemmaSearch;
  if (!lemmas || outdatedFailures.length === 0) return state;
  const { claims } = state.induction;
  const outdated = claims.filter(({ name }) => outdatedFailures.includes(name));
  const extended = job.withLemmas(lemmas).value!;
  const renewed = await counterexamplesWith(extended, outdated, stuck, { seed, effort }, solver.solve);
  const induction = { ...state.induction, claims: claims.map((claim) => renewed.get(claim.name) ?? claim) };
  queries.set(induction, queries.get(state.induction)!);
  const remaining = outdatedFailures.filter((name) => !renewed.has(name));
  return { ...state, induction, lemmaSearch: { ...state.lemmaSearch, outdatedFailures: remaining } };
}

/** The safety claims of the first induction. If that has postponed `noModelError`, it counts as unknown. */
function claimsForSearch({ provable }: ProofJob, { claims, openErrorStep: step }: Induction): readonly ClaimResult[] {
  const safety = claims.filter((claim) => !isProgress(claim));
  if (step === undefined) return safety;
  const { name, kind } = provable.find((claim) => claim.kind === "no model error")!;
  return [...safety, { name, kind, status: "unknown", step, tried: [], approximatedLoops: [] }];
}
