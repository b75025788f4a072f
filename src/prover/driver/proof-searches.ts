/** The phases of a proof that look for a real violation, before and after the induction. */
import { type Induction, isProgress, mayLackLemma, provedIn } from "../induction/index.ts";
import type { FoundLemmas } from "./found-lemmas.ts";
import type { ProofJob, Values } from "./job.ts";
import { otherSizesOf, progressSizesOf, searchOtherSize } from "./other-sizes.ts";
import type { Proof, ProofEnd, ProofState } from "./proof.ts";
import {
  briefSearch,
  claimNamesOf,
  deepSearch,
  progressSearch,
  progressTest,
  quickSearch,
  type SearchBudget,
  searchSize,
  thoroughSearch,
  type Violation,
  violationAtStart,
} from "./searches.ts";

/** The most sizes of counterexamples to induction that are searched. */
const maxSizes = 3;
const defaultSize: Values = new Map();

/** Returns undefined if the induction can start. */
export async function searchDefaultSize(proof: Proof): Promise<ProofEnd | undefined> {
  const { watch, firstSearch, failsCheck } = proof;
  // Under a short time limit, most of the time must remain for the induction.
  const seconds = Math.min(quickSearch.seconds, Math.max(briefSearch.seconds, (watch.secondsLeft ?? Infinity) / 4));
  const first = firstSearch ?? (await search(proof, defaultSize, { ...quickSearch, seconds }));
  if (first?.violation) return { violation: first.violation };
  // Without an initial state, every claim would be true.
  if (first?.emptiness) return { obstacle: `the model has no initial state: ${first.emptiness}` };
  if (failsCheck) return { obstacle: "the check failed first" };
  return first?.states ? undefined : { obstacle: "the search of the default size found no initial state" };
}

export async function refuteEarly({ job, searchNeighbours }: Proof, state: ProofState): Promise<ProofState> {
  const violation = initialViolationOf(state.plain, job);
  if (violation) return { ...state, end: { violation } };
  if (state.plain.claims.some(mayLackLemma)) await searchNeighbours();
  return state;
}

export async function searchOtherSizes(
  { job, seed, watch, otherSizes }: Proof,
  state: ProofState,
): Promise<ProofState> {
  for (const values of provedIn(state.induction).length > 0 ? otherSizesOf(job.model) : []) {
    await watch.pauseOrThrow();
    watch.enter("searching");
    watch.show("other sizes");
    const found = searchOtherSize(job, values, state.induction, seed);
    if (found) otherSizes.push(found);
    if (found?.violation) return { ...state, end: { violation: found.violation } };
  }
  return state;
}

/** Only a complete search decides a temporal property, so this stops once the sizes are too large for that. */
export async function searchProgress(proof: Proof, state: ProofState): Promise<ProofState> {
  const claims = state.induction.claims.filter(isProgress);
  const isProved = claims.every(({ status }) => status === "proved");
  let allowedMisses = isProved ? 0 : 2;
  for (const values of claims.length > 0 ? progressSizesOf(proof.job.model, isProved) : []) {
    const found = await search(proof, values, isProved ? progressTest : progressSearch);
    if (found?.violation) return { ...state, end: { violation: found.violation } };
    if (found?.limit && allowedMisses-- === 0) break;
  }
  return state;
}

export async function searchOpenClaims(proof: Proof, state: ProofState): Promise<ProofState> {
  const { plain, induction, lemmaSearch } = state;
  if (induction.claims.every(({ status }) => status === "proved")) return state;
  if (induction.claims.some(mayLackLemma)) await proof.searchNeighbours(quickSearch);
  const names = [...claimNamesOf(proof.job), ...[...plain.claims, ...induction.claims].map(({ name }) => name)];
  for (const [values, budget] of plannedSearches(proof.job, induction, lemmaSearch)) {
    const violation = (await search(proof, values, budget, names))?.violation;
    if (violation) return { ...state, end: { violation } };
  }
  return state;
}

async function search(proof: Proof, values: Values, budget: SearchBudget, names = claimNamesOf(proof.job)) {
  const { job, seed, watch, searches } = proof;
  await watch.pauseOrThrow();
  watch.enter("searching");
  const found = await searchSize(job, values, new Set(names), { ...budget, seed }, watch);
  if (found) searches.push(found);
  if (!found?.violation) await watch.pauseOrThrow();
  return found;
}

export function initialViolationOf(induction: Induction, job: ProofJob): Violation | undefined {
  const [violation] = failuresOf(induction).flatMap(
    (one) => (one.isInitial && violationAtStart(one.finding, one.values, job)) || [],
  );
  return violation;
}

const failuresOf = ({ claims }: Induction) =>
  claims.flatMap((claim) => (claim.status === "not inductive" ? claim.counterexample : []));

/** The sizes that the search for lemmas suspects, those of the counterexamples to induction, and the default size. */
function plannedSearches(
  { model }: ProofJob,
  induction: Induction,
  lemmaSearch: FoundLemmas | undefined,
): readonly (readonly [Values, SearchBudget])[] {
  const arbitrary = model.sizes!.parameters.filter((parameter) => parameter.kind === "arbitrary");
  const keyOf = (values: Values) => arbitrary.map(({ name, value }) => values.get(name) ?? value).join();
  const distinct = (sizes: readonly Values[]) => [...new Map(sizes.map((one) => [keyOf(one), one])).values()];
  // A run with another value of a fixed parameter would be outside the scope of the proof.
  const suspects = (lemmaSearch?.suspects ?? [])
    .slice(0, maxSizes)
    .map((values) => new Map([...values].filter(([name]) => arbitrary.some((one) => one.name === name))));
  const ofProgress = induction.claims.flatMap((claim) => (claim.status === "unknown" && claim.suspects) || []);
  const failing = distinct([...failuresOf(induction).map(({ values }) => values), ...ofProgress])
    .filter((values) => keyOf(values) !== keyOf(defaultSize))
    .slice(0, maxSizes);
  const sampled = lemmaSearch?.end === "violation" ? suspects.slice(0, 1) : [];
  return [
    ...sampled.map((values) => [values, deepSearch] as const),
    ...distinct([...suspects, ...failing, defaultSize]).map((values) => [values, thoroughSearch] as const),
  ];
}
