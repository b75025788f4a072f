/**
 * Tries the prover on a set of lemmas, to learn which one it cannot prove for all sizes. The result only guides the
 * search.
 */
import { Unsupported } from "../../prover/encoding/index.ts";
import type { LemmaSearchEnvironment, LemmaSearchRequest } from "../../prover/index.ts";
import { definednessOf, type InductionEnvironment, induce, unitsIn } from "../../prover/induction/index.ts";
import { type Budget, BudgetSpent } from "../budget/index.ts";
import type { Declarations } from "./declarations.ts";

/** How far a proof that has started may go beyond the limit of the budget, in seconds. */
const graceSeconds = 12;

/** Ends the induction at its first failure. */
export class ProofFailure extends Error {
  readonly claim: string;
  readonly step: string;

  constructor(claim: string, step: string) {
    super(`${claim} is not proved`);
    this.claim = claim;
    this.step = step;
  }
}

export class GeneralProof {
  readonly #request: LemmaSearchRequest;
  readonly #environment: LemmaSearchEnvironment;
  readonly #budget: Budget;
  /** The solver answers these from its cache, so only their text costs anything. */
  readonly #solved = new Set<string>();

  constructor(request: LemmaSearchRequest, environment: LemmaSearchEnvironment, budget: Budget) {
    this.#request = request;
    this.#environment = environment;
    this.#budget = budget;
  }

  /** The first of the lemmas and goals that is not proved. With `isQuick`, the prover makes only its short attempts. */
  async failureOf(found: Declarations, goals: readonly string[], isQuick: boolean): Promise<ProofFailure | undefined> {
    const { job: base, seed, effort } = this.#request;
    const { value: job, diagnostics } = base.withLemmas(found);
    if (!job) throw new Unsupported(`a lemma that does not compile (${diagnostics[0]!.message})`);
    const { model, available, uses } = job;
    const claims = [...found.clauses.keys(), ...goals];
    const environment: InductionEnvironment = {
      solve: (script) => this.#solve(script),
      // The search looks for counterexamples in its own scopes.
      instantiate: () => undefined,
      onProgress: ({ done, total }) => this.#environment.show(`proving ${done} of ${total} candidates`),
      onQuery({ claim, step, isProved }) {
        if (!isProved) throw new ProofFailure(claims.find((name) => definednessOf(name) === claim) ?? claim, step);
      },
    };
    try {
      const result = await induce({ model, claims, available, uses, isQuick, seed, effort }, environment);
      const refused = result.claims.find(({ status }) => status === "unsupported");
      return refused && new ProofFailure(refused.name, "any state");
    } catch (problem) {
      if (problem instanceof ProofFailure) return problem;
      throw problem;
    }
  }

  async #solve(script: string): Promise<string> {
    const budget = this.#budget;
    budget.spend("character", script.length);
    if (this.#solved.has(script)) return this.#environment.solve(script);
    if (budget.spent > budget.limit + graceSeconds) throw new BudgetSpent();
    const output = await this.#environment.solve(script);
    this.#solved.add(script);
    budget.spend("proof", 1);
    budget.spend("proof unit", unitsIn(output));
    return output;
  }
}
