/**
 * Runs one proof. A quick search of the default size comes first, because it finds most false lemmas and shows that there is
 * an initial state. Then comes the induction. If that fails, longer searches look for a real violation.
 */
import { assert } from "../../base/support/index.ts";
import { type CheckerEnvironment, limitOf, Supervisor } from "../../checker/driver/index.ts";
import { isEvaluatorLimit } from "../../checker/interpreter/index.ts";
import { Cancelled } from "../../checker/search/index.ts";
import {
  type ClaimResult,
  type Induction,
  type InductionEnvironment,
  type InductionRequest,
  induce,
  SolverError,
} from "../induction/index.ts";
import { isAuxiliary } from "./claims.ts";
import type { ProofJob, Values } from "./job.ts";
import {
  quickSearch,
  type Search,
  type SearchBudget,
  searchSize,
  thoroughSearch,
  type Violation,
  violationAtStart,
} from "./searches.ts";

export interface ProofRequest {
  readonly seed?: number;
  readonly effort?: number;
  /** The time limit, in seconds. */
  readonly maxTime?: number;
}

export interface ProverEnvironment extends CheckerEnvironment, Pick<InductionEnvironment, "onQuery"> {
  readonly solver: Pick<InductionEnvironment, "solve"> & {
    /** Stops the current `solve`. */
    cancel(): void;
  };
}

export interface ProofResult {
  readonly job: ProofJob;
  /** Absent if the induction did not run to its end. */
  readonly induction?: Induction;
  readonly violation?: Violation;
  readonly searches: readonly Search[];
  /** The limit that ended the induction, or the searches after it. */
  readonly limit?: "time" | "memory" | "interrupted";
  /** Why nothing is proved, if that is neither a violation nor a limit. */
  readonly obstacle?: string;
  readonly seconds: number;
}

/** The most sizes of counterexamples to induction that are searched. */
const maxSizes = 3;
const pollMilliseconds = 50;
const defaultSize: Values = new Map();

/** Tests replace `induceClaims`. */
export async function proveJob(
  job: ProofJob,
  request: ProofRequest,
  environment: ProverEnvironment,
  induceClaims = induce,
): Promise<ProofResult> {
  const { seed = 0, maxTime = Number.POSITIVE_INFINITY } = request;
  const watch = new Supervisor(environment, request);
  const names = new Set([...job.requested, ...job.provable.filter(isAuxiliary)].map(({ name }) => name));
  const searches: Search[] = [];
  let induction: Induction | undefined;
  const result = (more: Partial<ProofResult> = {}): ProofResult => ({
    job,
    induction,
    searches,
    seconds: watch.seconds,
    ...more,
  });
  const search = async (values: Values, budget: SearchBudget): Promise<Search | undefined> => {
    await pause(watch);
    watch.enter("searching");
    const seconds = Math.min(budget.seconds, maxTime - watch.seconds);
    const part = watch.part(
      values.size === 0 ? "the default size" : [...values].map((one) => one.join("=")).join(", "),
    );
    const found = await searchSize(job, values, names, { ...budget, seconds, seed }, part);
    if (found) searches.push(found);
    if (!found?.violation) await pause(watch);
    return found;
  };
  try {
    if (job.requested.length === 0) return result();
    const first = await search(defaultSize, quickSearch);
    if (first?.violation) return result({ violation: first.violation });
    // Without an initial state, every claim would be true.
    if (first?.emptiness) return result({ obstacle: `the model has no initial state: ${first.emptiness}` });
    if (!first?.states) return result({ obstacle: "the search of the default size found no initial state" });
    watch.enter("proving");
    induction = await induceClaims(inductionRequest(job, request), supervised(job, environment, watch));
    const failures = induction.claims.flatMap((claim) =>
      claim.status === "not inductive" ? claim.counterexample : [],
    );
    const [violation] = failures.flatMap(
      (one) => (one.isInitial && violationAtStart(one.finding, one.values, job)) || [],
    );
    if (violation) return result({ violation: consistent(violation, induction.claims) });
    if (job.actions || induction.claims.every(({ status }) => status === "proved")) return result();
    for (const { name } of induction.claims) names.add(name);
    for (const values of sizesToSearch(job, failures)) {
      const found = await search(values, thoroughSearch);
      if (found?.violation) return result({ violation: consistent(found.violation, induction.claims) });
    }
    return result();
  } catch (error) {
    const limit = watch.limit ?? limitOf(error);
    if (limit !== undefined) return result({ limit });
    if (error instanceof SolverError) return result({ obstacle: `the solver failed: ${error.message}` });
    throw error;
  } finally {
    watch.end();
  }
}

/** Yields to the event loop, and throws at the time limit or after an interrupt. */
async function pause(watch: Supervisor): Promise<void> {
  if (await watch.pause()) throw new Cancelled(watch.limit!);
}

function inductionRequest(job: ProofJob, { seed = 0, effort = 1 }: ProofRequest): InductionRequest {
  const { model, requested, available, uses, actions } = job;
  const claims = requested.map(({ name }) => name);
  return { model, claims, available, uses, actions: actions?.map(({ id }) => id), seed, effort };
}

/** An environment that shows progress, and stops the solver at the time limit or after an interrupt. */
const supervised = (
  job: ProofJob,
  { solver, computer, onQuery }: ProverEnvironment,
  watch: Supervisor,
): InductionEnvironment => ({
  async solve(script) {
    await pause(watch);
    const answer = solver.solve(script);
    try {
      for (;;) {
        const output = await (computer ? Promise.race([answer, computer.sleep(pollMilliseconds)]) : answer);
        if (typeof output === "string") return output;
        await pause(watch);
      }
    } catch (error) {
      solver.cancel();
      throw error;
    }
  },
  instantiate: (values) => job.instantiate(values, true),
  onProgress: ({ claim, step, done, total }) => watch.show(`${done} of ${total} claims; ${claim}, ${step}`),
  onQuery,
});

/** The sizes of the counterexamples to induction, and then the default size. */
function sizesToSearch({ model }: ProofJob, failures: readonly { readonly values: Values }[]): readonly Values[] {
  const arbitrary = model.sizes!.parameters.filter((parameter) => parameter.kind === "arbitrary");
  const keyOf = (values: Values) => arbitrary.map(({ name, value }) => values.get(name) ?? value).join();
  const sizes = new Map(failures.map(({ values }) => [keyOf(values), values]));
  sizes.delete(keyOf(defaultSize));
  return [...[...sizes.values()].slice(0, maxSizes), defaultSize];
}

function consistent(violation: Violation, claims: readonly ClaimResult[]): Violation {
  const {
    finding,
    claim: { name },
  } = violation;
  // A search also evaluates the lemmas that are not claimed, and has limits that a proof lacks.
  if (finding.kind === "error" && (finding.property || isEvaluatorLimit(finding.failure))) return violation;
  const isProved = claims.some((claim) => claim.name === name && claim.status === "proved");
  assert(!isProved, `${name} was proved, but a search has violated it`);
  return violation;
}
