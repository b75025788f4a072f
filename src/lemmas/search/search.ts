/**
 * For each level of clauses, strengthens the open claims until they are inductive at small sizes, and then tries their
 * proof for all sizes. If that fails, the search adds a size at which the failed lemma is not inductive, or else bans
 * it.
 */
import { type Guess, isProgress, type LemmaSearchRequest, type Values } from "../../prover/index.ts";
import type { Statement } from "../bounded/index.ts";
import { type Clause, isExistential, keyOfClause } from "../clauses/index.ts";
import { type Level, levelsFor } from "../learning/index.ts";
import { Candidates } from "./candidates.ts";
import { type Declarations, declarationsOf } from "./declarations.ts";
import type { GeneralProof, ProofFailure } from "./general-proof.ts";
import type { Scopes } from "./scopes.ts";
import { Strengthening } from "./strengthening.ts";
import { dearestFirst } from "./supports.ts";
import type { Workspace } from "./workspace.ts";

/** The part of the remaining budget that a level may use, unless it is the last. */
const levelShare = 2 / 3;
/** How far beyond its limit a level may go in order to remove needless lemmas, in seconds. */
const minimizeSeconds = 10;
/** After a failure: the further work for finding true lemmas to show, in seconds, their number, and their length. */
const [salvageSeconds, maxSalvaged, maxSalvagedLiterals] = [6, 12, 3];

export class Search {
  /** Proved for all sizes. */
  lemmas: Declarations | undefined;
  guess: Guess | undefined;
  /** The sizes at which no lemma could exclude a counterexample, latest first. */
  readonly suspects: Values[] = [];
  readonly #workspace: Workspace;
  readonly #scopes: Scopes;
  readonly #proof: GeneralProof;
  readonly #candidates: Candidates;
  readonly #strengthening: Strengthening;
  readonly #banned = new Set<string>();
  /** The goals that `lemmas` prove. */
  #proved: readonly string[] = [];
  /** The level's first lemmas that no scope refutes, and that the short attempts do not prove. */
  #undecided: { readonly found: Declarations; readonly goals: readonly string[] } | undefined;

  constructor(
    request: LemmaSearchRequest,
    workspace: Workspace,
    scopes: Scopes,
    proof: GeneralProof,
    onProgress: (candidates: number) => void,
  ) {
    this.#workspace = workspace;
    this.#scopes = scopes;
    this.#proof = proof;
    this.#candidates = new Candidates(request.claims, scopes.required);
    const { provable, available } = request.job;
    const spare = provable
      .filter((claim) => !isProgress(claim))
      .filter(({ name, kind }) => kind === "lemma" || available.includes(name))
      .filter(({ name }) => !request.claims.some((claim) => claim.name === name));
    const isBanned = (clause: Clause) => this.#banned.has(keyOfClause(clause));
    // Clauses that suffice only at small sizes often stand in for a law.
    const prefersLaws = () => this.#banned.size > 0;
    this.#strengthening = new Strengthening(workspace, this.#candidates, { spare, isBanned, prefersLaws, onProgress });
  }

  /** `found`: all goals are proved. */
  async run(goals: readonly string[]): Promise<"found" | "exhausted" | "budget"> {
    const { budget, relations } = this.#workspace;
    const usable = goals.filter((goal) => this.#scopes.required[0]!.canEncode(goal));
    const levels = levelsFor(relations.some(({ sorts }) => sorts.some(({ hasQuorums }) => hasQuorums)));
    let end: "exhausted" | "budget" = "exhausted";
    for (const level of levels) {
      const share = level === levels.at(-1) ? 1 : levelShare;
      const limit = budget.spent + (budget.limit - budget.spent) * share;
      if (!(await budget.within(limit, () => this.#searchAt(level, usable)))) end = "budget";
      // The prover's longer attempts take a good part of the budget, so each level gets them only once.
      const { found, goals: covered = [] } = this.#undecided ?? {};
      if (found && covered.length > this.#proved.length && budget.spent < budget.limit)
        await budget.within(budget.limit, () => this.#prove(found, covered, false));
      this.#undecided = undefined;
      if (this.#proved.length === usable.length) return usable.length === goals.length ? "found" : "exhausted";
    }
    await budget.within(budget.spent + salvageSeconds, () => this.#salvage(usable));
    return this.#proved.length === goals.length ? "found" : end;
  }

  async #searchAt(level: Level, all: readonly string[]): Promise<void> {
    const candidates = this.#candidates;
    this.#strengthening.startLevel(level);
    candidates.believeClaims(all);
    for (
      let goals = all;
      goals.length > this.#proved.length;
      goals = goals.filter((goal) => candidates.believed.has(goal))
    ) {
      const stuck = await this.#strengthening.run(goals);
      if (stuck) {
        this.suspects.unshift(stuck.scope.values);
        candidates.drop([stuck.claim]);
      } else await this.#generalize(goals);
    }
  }

  /** Proves the goals for all sizes, or else changes the scopes or the candidates so that the next attempt differs. */
  async #generalize(goals: readonly string[]): Promise<void> {
    const [candidates, { budget }] = [this.#candidates, this.#workspace];
    // If this does not end in time, more lemmas than necessary are better than none.
    await budget.within(budget.limit + minimizeSeconds, () => candidates.minimize(goals));
    const found = declarationsOf(goals, candidates.supports, this.#workspace);
    const failure = await this.#prove(found, goals, true);
    if (!failure) return;
    const { claim } = failure;
    if (found.clauses.size > 0) this.guess = this.#guessOf(goals, found, failure);
    const failed: readonly Statement[] = found.clauses.get(claim) ?? (candidates.believed.has(claim) ? [claim] : goals);
    if (await this.#scopes.refute(failed, (one) => candidates.supports.of(one))) return;
    if (found.clauses.size > 0) this.#undecided ??= { found, goals };
    // The solver's trouble is more likely with a hypothesis that says that something exists.
    const involved = [...dearestFirst(failed), ...dearestFirst(failed.flatMap((one) => candidates.supports.of(one)))];
    const clauses = involved.filter((one) => typeof one !== "string");
    const culprit = clauses.find(({ excluded }) => excluded.some(isExistential)) ?? clauses[0];
    if (culprit) this.#banned.add(keyOfClause(culprit));
    candidates.drop(culprit ? [culprit] : failed);
  }

  /** Its lemmas have other names than the proved ones, beside which a report shows them. */
  #guessOf(goals: readonly string[], found: Declarations, { claim, step }: ProofFailure): Guess {
    const { declarations, clauses } = declarationsOf(goals, this.#candidates.supports, this.#workspace, "Maybe");
    const renamed = [...clauses.keys()][[...found.clauses.keys()].indexOf(claim)];
    return { declarations, sizes: this.#scopes.required.map(({ values }) => values), claim: renamed ?? claim, step };
  }

  async #prove(found: Declarations, goals: readonly string[], isQuick: boolean): Promise<ProofFailure | undefined> {
    const failure = await this.#proof.failureOf(found, goals, isQuick);
    if (failure) return failure;
    if (goals.length > this.#proved.length) this.guess = undefined;
    [this.lemmas, this.#proved] = [found, goals];
    return undefined;
  }

  /**
   * Proves the goals that need no further lemma, and the simplest lemmas that exclude counterexamples to the others.
   * The report then shows a counterexample that is closer to the missing idea.
   */
  async #salvage(all: readonly string[]): Promise<void> {
    const candidates = this.#candidates;
    const simple = this.#strengthening.learnedForClaims.filter(
      ({ excluded }) => excluded.length <= maxSalvagedLiterals,
    );
    candidates.believeClaims(all);
    for (;;) {
      const goals: string[] = [];
      for (const goal of all) if (await candidates.verify(goal)) goals.push(goal);
      const kept: Statement[] = [...goals];
      const limit = candidates.supports.neededBy(goals).length + maxSalvaged;
      for (const clause of dearestFirst(simple).reverse())
        if ((await candidates.verify(clause)) && candidates.supports.neededBy([...kept, clause]).length <= limit)
          kept.push(clause);
      if (goals.length < this.#proved.length || kept.length === this.#proved.length) return;
      const found = declarationsOf(kept, candidates.supports, this.#workspace);
      const failure = await this.#prove(found, goals, true);
      if (!failure) return;
      candidates.drop(found.clauses.get(failure.claim) ?? (goals.includes(failure.claim) ? [failure.claim] : kept));
      await this.#workspace.budget.check();
    }
  }
}
