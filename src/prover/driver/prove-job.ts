/**
 * Runs one proof. A quick search of the default size comes first, unless the default check has made it, because it
 * finds most false lemmas and shows that there is an initial state. Then comes the induction. If that fails, the
 * neighbours of the default size are searched, and then lemmas. Short searches at other sizes test what is proved, and
 * longer ones look for a real violation of the rest.
 */
import { Cancelled } from "../../base/support/index.ts";
import { type CheckerSupervisor, limitOf } from "../../checker/driver/index.ts";
import {
  type ClaimResult,
  type Induction,
  type InductionEnvironment,
  type InductionRequest,
  induce,
  isAboutCapacity,
  isProgress,
  mayLackLemma,
  provedIn,
  SolverError,
} from "../induction/index.ts";
import { isAuxiliary } from "./claims.ts";
import { type FoundLemmas, findAndProve, stoppedSearch } from "./found-lemmas.ts";
import { unprovedPartOf } from "./guess.ts";
import type { ProofJob, Values } from "./job.ts";
import type { LemmaSearch, LemmaSearchResult } from "./lemma-search.ts";
import { orderedMessagesOf } from "./message-order.ts";
import { violationAtNeighbours } from "./neighbouring-sizes.ts";
import { contradicts, otherSizesOf, progressSizesOf, searchOtherSize } from "./other-sizes.ts";
import { counterexamplesWith, isOnlyErrorOpen, PartialProof, type Query } from "./partial-proof.ts";
import {
  briefSearch,
  deepSearch,
  progressSearch,
  progressTest,
  quickSearch,
  type Search,
  type SearchBudget,
  searchSize,
  thoroughSearch,
  type Violation,
  violationAtStart,
} from "./searches.ts";
import { type CancellableSolver, supervisedSolver } from "./supervised-solver.ts";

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

/** The most sizes of counterexamples to induction that are searched. */
const maxSizes = 3;
const defaultSize: Values = new Map();
/** The part of the time limit after which a search for lemmas ends, if it has proved some. */
const searchShare = 0.9;

/** Ends an induction, because a search has violated a claim. */
class Refuted extends Error {
  readonly violation: Violation;

  constructor(violation: Violation) {
    super("a claim is violated");
    this.violation = violation;
  }
}

/** Tests replace `induceClaims`. */
export async function proveJob(
  job: ProofJob,
  request: ProofRequest,
  environment: ProverEnvironment,
  induceClaims = induce,
): Promise<ProofResult> {
  const { seed = 0, effort = 1 } = request;
  const { watch, failsCheck } = environment;
  const supervised = supervisedSolver(environment.solver, watch, effort);
  const names = new Set([...job.requested, ...job.provable.filter(isAuxiliary)].map(({ name }) => name));
  const searches: Search[] = environment.firstSearch ? [environment.firstSearch] : [];
  const otherSizes: Search[] = [];
  const findLemmas = request.search === false || job.actions ? undefined : environment.findLemmas;
  // A postponed proof could assume a claim that is not requested, which the search would then have missed.
  const mayPostpone = !!findLemmas && new Set([...names, ...job.available]).size === job.requested.length;
  let induction: Induction | undefined;
  let lemmaSearch: FoundLemmas | undefined;
  let hasNoOtherError = false;
  const onOnlyCapacity = (): void => {
    // A claim of progress assumes all of `noModelError`, so it is open too.
    if (hasNoOtherError || job.requested.some(isProgress) || job.refused.length > 0) return;
    hasNoOtherError = true;
    watch.clear();
    environment.onOnlyCapacity?.();
  };
  // If a search for lemmas follows, the proof may still succeed, and should not wait long.
  const neighbourSearch = findLemmas ? briefSearch : quickSearch;
  let neighbourStates = 0;
  /** Throws `Refuted` if a requested claim is false near the default size, since no lemma helps then. */
  const searchNeighbours = async (budget: SearchBudget): Promise<void> => {
    if (job.actions || budget.states <= neighbourStates) return;
    neighbourStates = budget.states;
    watch.enter("searching");
    const violation = await violationAtNeighbours(job, { ...budget, seed }, watch);
    if (violation) throw new Refuted(violation);
    watch.enter("proving");
  };
  // If a second induction may replace the first, the queries wait until it is known which one is reported.
  const queries = new Map<Induction | undefined, Query[]>();
  const prove = async (proved: ProofJob, partial?: PartialProof): Promise<Induction> => {
    const own: Query[] = [];
    const onQuery = findLemmas && environment.onQuery ? (query: Query) => void own.push(query) : environment.onQuery;
    queries.set(undefined, own);
    watch.enter("proving");
    const firstSteps = new Map(lemmaSearch?.stuck?.map(({ claim, step }) => [claim, step]));
    const done = await induceClaims(
      { ...inductionRequest(proved, request), firstSteps, postponesErrors: mayPostpone && !lemmaSearch },
      {
        solve: supervised.solve,
        instantiate: (values) => proved.instantiate(values, true),
        onProgress: ({ claim, step, done, total }) => watch.show(`${done} of ${total} claims; ${claim}, ${step}`),
        onQuery,
        // A limit may come before the end of the induction.
        onFailure: () => searchNeighbours(neighbourSearch),
        isLate: () => watch.hasUsed(1 / 2),
        onOnlyCapacity: hasNoOtherError ? undefined : onOnlyCapacity,
        onStop(decided) {
          queries.set(decided, own);
          induction ??= decided;
          const { variant, uses } = proved;
          if (variant) partial?.keep({ declarations: variant.declarations, uses }, variant.lemmas, decided, own);
        },
      },
    );
    queries.set(done, own);
    return done;
  };
  const result = (more: Partial<ProofResult> = {}): ProofResult => {
    const whole = { job, induction, lemmaSearch, searches, otherSizes, failsCheck, seconds: watch.seconds, ...more };
    for (const query of queries.get(whole.induction)?.splice(0) ?? []) environment.onQuery!(query);
    const isOnlyCapacityOpen =
      hasNoOtherError && !whole.violation && !!whole.induction && isOnlyErrorOpen(whole.induction);
    const open = whole.violation ? [] : (whole.induction?.claims.filter(mayLackLemma) ?? []);
    const orderedMessages = orderedMessagesOf(
      job,
      open.map(({ name }) => name),
      seed,
    );
    return { ...whole, isOnlyCapacityOpen, orderedMessages };
  };
  /** Reports what the search has proved on its way, unless the final induction has proved as much. */
  const keep = (partial: PartialProof): void => {
    const { lemmas, first: plain, induction: kept } = partial;
    const [proved, reported] = [provedIn(kept), provedIn(induction!)];
    if (lemmaSearch!.variant && job.requested.every(({ name }) => !proved.includes(name) || reported.includes(name)))
      return;
    const variant = lemmas && job.withLemmas(lemmas).value?.variant;
    if (!variant) return;
    const isOutdated = (claim: ClaimResult) =>
      hasNoOtherError && claim.status === "not inductive" && !isAboutCapacity(claim.counterexample);
    induction = { ...kept, claims: kept.claims.filter((claim) => !watch.limit || !isOutdated(claim)) };
    const isComplete =
      !plain.isUnfinished && proved.length === kept.claims.length && job.refused.length === 0 && !job.isEmpty;
    const file = isComplete ? variant.textToSave(proved) : undefined;
    const outdatedFailures =
      variant.lemmas.length > 0 ? kept.claims.filter((one) => "step" in one).map(({ name }) => name) : [];
    lemmaSearch = { ...lemmaSearch!, variant, file, outdatedFailures };
    const earlier = queries
      .get(plain)!
      .filter(({ claim, isProved }) => isProved || (!isComplete && !proved.includes(claim)));
    queries.set(induction, [...earlier, ...partial.queries]);
  };
  /** Replaces the outdated counterexamples, as far as the time allows. */
  const renewFailures = async ({ lemmas }: PartialProof): Promise<void> => {
    const { outdatedFailures = [], stuck = [] } = lemmaSearch!;
    if (!lemmas || outdatedFailures.length === 0) return;
    const outdated = induction!.claims.filter(({ name }) => outdatedFailures.includes(name));
    const renewed = await counterexamplesWith(
      job.withLemmas(lemmas).value!,
      outdated,
      stuck,
      { seed, effort },
      supervised.solve,
    );
    const own = queries.get(induction)!;
    induction = { ...induction!, claims: induction!.claims.map((claim) => renewed.get(claim.name) ?? claim) };
    lemmaSearch = { ...lemmaSearch!, outdatedFailures: outdatedFailures.filter((name) => !renewed.has(name)) };
    queries.set(induction, own);
  };
  /** Returns the induction without lemmas, with the attempts that `plain` has postponed. */
  const searchLemmas = async (find: LemmaSearch, plain: Induction): Promise<Induction> => {
    lemmaSearch = stoppedSearch;
    watch.enter("finding lemmas");
    watch.show("");
    const partial = new PartialProof(
      job,
      plain,
      { seed, effort },
      {
        solve: supervised.solve,
        onProgress: ({ done, total }) => watch.show(`proving ${done} of ${total} candidates`),
        onOnlyCapacity,
        keepsQueries: !!environment.onQuery,
      },
    );
    const onStop = ({ guess, stuck, suspects, states, leftOut }: Omit<LemmaSearchResult, "end">): void => {
      lemmaSearch = { end: "stopped", guess, stuck, suspects, states, leftOut };
    };
    const decideErrors = async (): Promise<boolean> => {
      if (partial.first.isUnfinished) {
        // The solver's cache answers the queries that this repeats.
        induction = await prove(job);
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
          isOnlyCapacityOpen: hasNoOtherError,
          seed,
          effort,
        },
        {
          prove: (attempt) => partial.prove(attempt),
          openSession: supervised.openSession,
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
    try {
      ({ induction = partial.first, ...lemmaSearch } = await findAndProve(job, partial, run, (one) =>
        prove(one, partial),
      ));
      // A failure of the solver may have ended the search before it got to this.
      await decideErrors();
      // Without new lemmas, there has been no second induction to show the steps at which the search is stuck.
      const isElsewhere = (claim: ClaimResult) =>
        claim.status === "not inductive" &&
        lemmaSearch!.stuck?.some((one) => one.claim === claim.name && one.step !== claim.step && !one.loops);
      if (induction === partial.first && induction.claims.some(isElsewhere)) induction = await prove(job);
      return partial.first;
    } finally {
      keep(partial);
      const { guess, variant } = lemmaSearch!;
      if (guess && variant) lemmaSearch = { ...lemmaSearch!, guess: unprovedPartOf(guess, variant.declarations) };
      if (!watch.limit) await renewFailures(partial);
    }
  };
  /** Lemmas are of no use for a model that has a bug, so this reports the `plain` induction without them. */
  const violated = (violation: Violation, plain: Induction): ProofResult => {
    const isWithdrawn = contradicts(violation.finding, violation.machine.model, job, provedIn(induction!));
    return result({ violation, isWithdrawn, induction: isWithdrawn ? undefined : plain, lemmaSearch: undefined });
  };
  const search = async (values: Values, budget: SearchBudget): Promise<Search | undefined> => {
    await watch.pauseOrThrow();
    watch.enter("searching");
    const found = await searchSize(job, values, names, { ...budget, seed }, watch);
    if (found) searches.push(found);
    if (!found?.violation) await watch.pauseOrThrow();
    return found;
  };
  /** Only a complete search decides a temporal property, so this stops once the sizes are too large for that. */
  const searchProgress = async (claims: readonly ClaimResult[]): Promise<Violation | undefined> => {
    const isProved = claims.every(({ status }) => status === "proved");
    let allowedMisses = isProved ? 0 : 2;
    for (const values of claims.length > 0 ? progressSizesOf(job.model, isProved) : []) {
      const found = await search(values, isProved ? progressTest : progressSearch);
      if (found?.violation || (found?.limit && allowedMisses-- === 0)) return found.violation;
    }
    return undefined;
  };
  let plain: Induction | undefined;
  try {
    if (job.requested.length === 0) return result();
    // Under a short time limit, most of the time must remain for the induction.
    const seconds = Math.min(quickSearch.seconds, Math.max(briefSearch.seconds, (watch.secondsLeft ?? Infinity) / 4));
    const first = environment.firstSearch ?? (await search(defaultSize, { ...quickSearch, seconds }));
    if (first?.violation) return result({ violation: first.violation });
    // Without an initial state, every claim would be true.
    if (first?.emptiness) return result({ obstacle: `the model has no initial state: ${first.emptiness}` });
    if (failsCheck) return result({ obstacle: "the check failed first" });
    if (!first?.states) return result({ obstacle: "the search of the default size found no initial state" });
    plain = await prove(job);
    induction = plain;
    const violation = initialViolationOf(plain, job);
    if (violation) return violated(violation, plain);
    if (plain.claims.some(mayLackLemma)) {
      await searchNeighbours(neighbourSearch);
      if (findLemmas) plain = await searchLemmas(findLemmas, plain);
    }
    if (job.actions) return result();
    for (const values of provedIn(induction).length > 0 ? otherSizesOf(job.model) : []) {
      await watch.pauseOrThrow();
      watch.enter("searching");
      watch.show("other sizes");
      const found = searchOtherSize(job, values, induction, seed);
      if (found) otherSizes.push(found);
      if (found?.violation) return violated(found.violation, plain);
    }
    const stall = await searchProgress(induction.claims.filter(isProgress));
    if (stall) return violated(stall, plain);
    if (induction.claims.every(({ status }) => status === "proved")) return result();
    if (induction.claims.some(mayLackLemma)) await searchNeighbours(quickSearch);
    for (const { name } of [...plain.claims, ...induction.claims]) names.add(name);
    for (const [values, budget] of plannedSearches(job, induction, lemmaSearch)) {
      const found = (await search(values, budget))?.violation;
      if (found) return violated(found, plain);
    }
    return result();
  } catch (error) {
    if (error instanceof Refuted) return violated(error.violation, plain ?? induction!);
    const limit = watch.limit ?? limitOf(error);
    if (limit !== undefined) return result({ limit, violation: induction && initialViolationOf(induction, job) });
    if (error instanceof SolverError) return result({ obstacle: `the solver failed: ${error.message}` });
    throw error;
  } finally {
    watch.clear();
  }
}

function initialViolationOf(induction: Induction, job: ProofJob): Violation | undefined {
  const [violation] = failuresOf(induction).flatMap(
    (one) => (one.isInitial && violationAtStart(one.finding, one.values, job)) || [],
  );
  return violation;
}

const failuresOf = ({ claims }: Induction) =>
  claims.flatMap((claim) => (claim.status === "not inductive" ? claim.counterexample : []));

/** The safety claims of the first induction. If that has postponed `noModelError`, it counts as unknown. */
function claimsForSearch({ provable }: ProofJob, { claims, openErrorStep: step }: Induction): readonly ClaimResult[] {
  const safety = claims.filter((claim) => !isProgress(claim));
  if (step === undefined) return safety;
  const { name, kind } = provable.find((claim) => claim.kind === "no model error")!;
  return [...safety, { name, kind, status: "unknown", step, tried: [], approximatedLoops: [] }];
}

function inductionRequest(job: ProofJob, { seed = 0, effort = 1 }: ProofRequest): InductionRequest {
  const { model, requested, available, uses, actions } = job;
  const claims = requested.map(({ name }) => name);
  return { model, claims, available, uses, actions: actions?.map(({ id }) => id), seed, effort };
}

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
