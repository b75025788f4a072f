/** Runs the inductions that a search for lemmas asks for, and keeps the one that has proved most. */
import type { Phase } from "../../base/source/index.ts";
import { Cancelled } from "../../base/support/index.ts";
import {
  type ClaimResult,
  type Induction,
  type InductionEnvironment,
  type InductionRequest,
  induce,
  otherErrors,
  provedIn,
  QueryCutShort,
  SolverError,
} from "../induction/index.ts";
import type { Lemmas, ProofJob } from "./job.ts";
import type { ProofAttempt, StuckClaim } from "./lemma-search.ts";
import { withoutLemmas } from "./lemma-text.ts";

export type Query = Parameters<NonNullable<InductionEnvironment["onQuery"]>>[0];

interface Environment extends Pick<InductionEnvironment, "solve" | "onProgress" | "onOnlyCapacity"> {
  readonly keepsQueries?: boolean;
}

interface Kept {
  readonly lemmas: Lemmas;
  readonly induction: Induction;
  readonly queries: readonly Query[];
  /** How many open claims of the model it proves, and how many new lemmas. */
  readonly counts: { readonly claims: number; readonly lemmas: number };
}

export class PartialProof {
  /** The induction without further lemmas. It is replaced once its postponed attempts are made. */
  first: Induction;
  readonly #job: ProofJob;
  readonly #settings: Pick<InductionRequest, "seed" | "effort">;
  readonly #environment: Environment;
  #best: Kept | undefined;

  constructor(
    job: ProofJob,
    first: Induction,
    settings: Pick<InductionRequest, "seed" | "effort">,
    environment: Environment,
  ) {
    this.#job = job;
    this.first = first;
    this.#settings = settings;
    this.#environment = environment;
  }

  async prove({
    lemmas: given,
    claims,
    isQuick,
    thoroughFor,
    beforeQuery,
    afterQuery,
  }: ProofAttempt): Promise<Phase<Induction>> {
    const { solve, onProgress, onOnlyCapacity, keepsQueries } = this.#environment;
    // No declaration can name that claim.
    const lists = [...given.uses].map(([name, used]) => [name, used.filter((one) => one !== otherErrors)] as const);
    const lemmas = { ...given, uses: new Map(lists.filter(([name]) => name !== otherErrors)) };
    const { value: job, diagnostics } = this.#job.withLemmas(lemmas);
    if (!job) return { diagnostics };
    const { model, available } = job;
    const uses = new Map([
      ...job.uses,
      ...[...given.uses].filter(([name, used]) => name === otherErrors && used.length > 0),
    ]);
    const queries: Query[] = [];
    const keep = (decided: Induction) => this.keep(lemmas, job.variant!.lemmas, decided, queries);
    const induction = await induce(
      { model, claims, available, uses, isQuick, thoroughFor, stopsAtFailure: true, ...this.#settings },
      {
        async solve(script) {
          beforeQuery(script);
          // A query that is cut short ends the sessions of the search too, so the induction must not continue.
          const output = await solve(script).catch((error) => {
            throw error instanceof QueryCutShort ? new SolverError(error.message) : error;
          });
          afterQuery(script, output);
          return output;
        },
        // The search looks for counterexamples in its own scopes.
        instantiate: () => undefined,
        onProgress,
        onQuery: keepsQueries ? (query) => void queries.push(query) : undefined,
        onStop: keep,
      },
    );
    keep(induction);
    if (provedIn(induction).includes(otherErrors) && isOnlyErrorOpen(this.induction)) onOnlyCapacity?.();
    return { value: induction, diagnostics: [] };
  }

  /** The lemmas that are proved. Undefined if the search has proved nothing. */
  get lemmas(): Lemmas | undefined {
    return this.#best && provedPartOf(this.#best.lemmas, provedIn(this.#best.induction));
  }

  get queries(): readonly Query[] {
    return this.#best?.queries.filter(({ isProved }) => isProved) ?? [];
  }

  /** The first induction, with all that has been proved since. */
  get induction(): Induction {
    return this.#best ? this.#merged(this.#best.induction) : this.first;
  }

  #merged({ claims: later, obligations }: Induction): Induction {
    const proved = later.filter(({ name, status }) => status === "proved" && name !== otherErrors);
    const claims = [...new Map([...this.first.claims, ...proved].map((claim) => [claim.name, claim])).values()];
    const { obligations: earlier, undecided } = this.first;
    return { claims: withoutProvedAssumptions(claims), obligations: earlier + obligations, undecided };
  }

  /** Records an induction with these lemmas, which have these names, unless an earlier one has proved more. */
  keep(lemmas: Lemmas, names: readonly string[], induction: Induction, queries: readonly Query[]): void {
    const proved = provedIn(this.#merged(induction));
    const open = this.first.claims.flatMap(({ name, status }) => (status === "proved" ? [] : name));
    const countOf = (some: readonly string[]) => some.filter((name) => proved.includes(name)).length;
    const counts = { claims: countOf(open), lemmas: countOf(names) };
    const best = this.#best?.counts ?? { claims: 0, lemmas: 0 };
    // The lemmas of a failed attempt at a capacity would only slow down the next proof.
    const isAtCapacity = this.#best && provedIn(this.#best.induction).includes(otherErrors);
    const isBetter =
      counts.claims === best.claims
        ? !induction.isUnfinished || (counts.lemmas > best.lemmas && !isAtCapacity)
        : counts.claims > best.claims;
    if (isBetter && counts.claims + counts.lemmas > 0) this.#best = { lemmas, induction, queries, counts };
  }
}

/**
 * By claim: a counterexample to induction for each of the `failed` claims that satisfies the lemmas of the job, if the
 * induction finds one before a limit. It starts at the steps at which they have last failed.
 */
export async function counterexamplesWith(
  { model, available, uses, instantiate }: ProofJob,
  failed: readonly ClaimResult[],
  stuck: readonly StuckClaim[],
  settings: Pick<InductionRequest, "seed" | "effort">,
  solve: InductionEnvironment["solve"],
): Promise<ReadonlyMap<string, ClaimResult>> {
  const steps = failed.flatMap((one) => (one.status === "not inductive" ? { claim: one.name, step: one.step } : []));
  const claims = steps.map(({ claim }) => claim);
  const firstSteps = new Map([...steps, ...stuck].map(({ claim, step }) => [claim, step]));
  let decided: Induction | undefined;
  const onStop = (stopped: Induction): void => {
    decided = stopped;
  };
  try {
    decided = await induce(
      { model, claims, available, uses, firstSteps, ...settings },
      { solve, instantiate: (values) => instantiate(values, true), isLate: () => true, onStop },
    );
  } catch (error) {
    if (!(error instanceof Cancelled || error instanceof SolverError)) throw error;
  }
  const found = decided?.claims.filter(({ name, status }) => status === "not inductive" && claims.includes(name));
  return new Map(found?.map((one) => [one.name, one]));
}

/** Whether `noModelError` is the only claim without a proof. */
export const isOnlyErrorOpen = ({ claims }: Induction): boolean =>
  claims.every(({ kind, status }) => (kind === "no model error" ? status !== "proved" : status === "proved"));

/** A claim that only assumed others is proved once none of them, directly or not, is open. */
function withoutProvedAssumptions(claims: readonly ClaimResult[]): readonly ClaimResult[] {
  const holds = (name: string) => claims.some((one) => one.name === name && ["proved", "depends"].includes(one.status));
  const waiting = claims.flatMap((claim) => (claim.status === "depends" ? [claim] : []));
  const open = new Set(waiting.flatMap(({ name, on }) => (on.length === 0 ? [name] : on.filter((one) => !holds(one)))));
  for (const cause of open) for (const { name, on } of waiting) if (on.includes(cause)) open.add(name);
  return claims.map((claim): ClaimResult => {
    if (claim.status !== "depends") return claim;
    const { name, kind, span, on } = claim;
    return open.has(name)
      ? { ...claim, on: on.filter((one) => open.has(one)) }
      : { name, kind, span, status: "proved" };
  });
}

const provedPartOf = ({ declarations, uses }: Lemmas, proved: readonly string[]): Lemmas => ({
  declarations: withoutLemmas(declarations, (name) => !proved.includes(name)),
  uses: new Map([...uses].filter(([name]) => proved.includes(name))),
});
