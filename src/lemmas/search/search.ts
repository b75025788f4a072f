/**
 * For each level of clauses, strengthens the open claims until they are inductive at small sizes, and then tries their
 * proof for all sizes. If that fails, the search adds a size at which the failed lemma is not inductive, or else bans
 * it. The model's own claims come first, then its model errors, and last the capacities of its collections.
 */
import { type Guess, isProgress, type LemmaSearchRequest, type StuckClaim, type Values } from "../../prover/index.ts";
import { hasCapacities, nameOfPlace, otherErrors } from "../../prover/induction/index.ts";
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
/** Parts of the whole budget: the least for model errors, and the most for capacities once nothing else is open. */
const [errorShare, capacityShare] = [1 / 6, 1 / 4];
/** How often the solver may fail on the capacities, for an `effort` of 1. Other lemmas rarely help it to count. */
const maxCapacityFailures = 2;

/** Lemmas that make some goals inductive in every scope. */
interface Proposal {
  readonly found: Declarations;
  readonly goals: readonly string[];
  /** What each of the goals and lemmas needs. */
  readonly needs: ReadonlyMap<Statement, readonly Statement[]>;
}

type End = "found" | "exhausted" | "budget";

export class Search {
  guess: Guess | undefined;
  /** The sizes at which no lemma could exclude a counterexample, latest first. */
  readonly suspects: Values[] = [];
  readonly #request: LemmaSearchRequest;
  readonly #levels: readonly Level[];
  readonly #workspace: Workspace;
  readonly #scopes: Scopes;
  readonly #proof: GeneralProof;
  readonly #candidates: Candidates;
  readonly #strengthening: Strengthening;
  readonly #banned = new Set<string>();
  readonly #stuck = new Map<string, StuckClaim>();
  /** The steps with an approximated loop at which a proof has failed. */
  readonly #loopSteps = new Set<string>();
  /** How many more times the solver may fail on `noModelError`. */
  #failuresLeft = Number.POSITIVE_INFINITY;
  /** The goals that `guess` is for. */
  #guessed: readonly string[] = [];
  /** Proved for all sizes. */
  #lemmas: Declarations | undefined;
  /** The goals that those lemmas prove. */
  #proved: readonly string[] = [];
  /** The level's first lemmas that no scope refutes, and that the short attempts do not prove. */
  #undecided: Proposal | undefined;

  constructor(
    request: LemmaSearchRequest,
    workspace: Workspace,
    scopes: Scopes,
    proof: GeneralProof,
    onProgress: (candidates: number) => void,
  ) {
    this.#request = request;
    this.#levels = levelsFor(workspace.relations.some(({ sorts }) => sorts.some(({ hasQuorums }) => hasQuorums)));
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

  get stuck(): readonly StuckClaim[] {
    const open = [...this.#stuck.values()].filter(({ claim }) => !this.#proved.includes(claim));
    return open.map((one) => (one.claim === otherErrors ? { ...one, claim: this.#errors! } : one));
  }

  get #errors(): string | undefined {
    return this.#request.claims.find(({ kind }) => kind === "no model error")?.name;
  }

  /** `found`: all goals are proved. */
  async run(goals: readonly string[]): Promise<End> {
    const { budget } = this.#workspace;
    const usable = goals.filter((goal) => this.#scopes.required[0]!.canEncode(goal));
    const errors = this.#request.hasCriticalError ? undefined : usable.find((goal) => goal === this.#errors);
    const claims = usable.filter((goal) => goal !== errors);
    const ends = [await this.#pursue(claims, budget.limit)];
    const areErrorsOpen = (await this.#request.decideErrors?.()) ?? true;
    if (errors && areErrorsOpen) ends.push(await this.#excludeErrors(errors, ends[0] === "found"));
    const isProved = (goal: string) => this.#proved.includes(goal) || (goal === this.#errors && !areErrorsOpen);
    const isOnlyCapacityOpen = this.#request.isOnlyCapacityOpen || isProved(otherErrors);
    if (!usable.every(isProved) && !isOnlyCapacityOpen)
      await budget.within(budget.spent + salvageSeconds, () =>
        this.#salvage(this.#withProved(areErrorsOpen ? usable : claims)),
      );
    return goals.every(isProved) ? "found" : ends.includes("budget") ? "budget" : "exhausted";
  }

  async #excludeErrors(errors: string, areClaimsProved: boolean): Promise<End> {
    const [{ budget }, { job, isOnlyCapacityOpen }] = [this.#workspace, this.#request];
    const limit = Math.max(budget.limit, budget.spent + budget.limit * errorShare);
    if (!areClaimsProved || !hasCapacities(job.model)) return this.#pursue([errors], limit);
    const end = isOnlyCapacityOpen ? "found" : await this.#pursue([otherErrors], limit);
    if (end !== "found") return end;
    this.#failuresLeft = maxCapacityFailures * this.#request.effort;
    return this.#pursue([errors], budget.spent + budget.limit * capacityShare);
  }

  /** The proved goals, and those of `wanted` that no loop keeps from being proved. */
  #withProved(wanted: readonly string[]): readonly string[] {
    return [...new Set([...this.#proved, ...wanted.filter((goal) => !this.#stuck.get(goal)?.loops)])];
  }

  /** Tries each level until these goals are proved, or the budget has reached `limit`. */
  async #pursue(wanted: readonly string[], limit: number): Promise<End> {
    const { budget } = this.#workspace;
    let end: End = "exhausted";
    for (const level of this.#levels) {
      const goals = this.#withProved(wanted);
      if (goals.length === this.#proved.length) break;
      const share = level === this.#levels.at(-1) ? 1 : levelShare;
      if (!(await budget.within(budget.spent + (limit - budget.spent) * share, () => this.#searchAt(level, goals))))
        end = "budget";
      // The prover's longer attempts take a good part of the budget, so each level gets them only once.
      const undecided = this.#undecided;
      if (undecided && undecided.goals.length > this.#proved.length && budget.spent < limit)
        await budget.within(limit, () => this.#prove(undecided, false));
      this.#undecided = undefined;
      if (this.#failuresLeft > 0) continue;
      end = "budget";
      break;
    }
    return wanted.every((goal) => this.#proved.includes(goal)) ? "found" : end;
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
        this.#giveUp({ claim: stuck.claim, step: nameOfPlace(stuck.place) });
        candidates.drop([stuck.claim]);
      } else await this.#generalize(goals);
    }
  }

  #open<One extends Statement>(statements: readonly One[]): readonly One[] {
    return statements.filter((one) => !this.#candidates.proved.has(one));
  }

  /** A loop remains the obstacle if the search then fails to avoid it. */
  #giveUp(stuck: StuckClaim): void {
    const earlier = this.#stuck.get(stuck.claim);
    if (!earlier?.loops) this.#stuck.set(stuck.claim, stuck);
  }

  #propose(goals: readonly string[], statements: readonly Statement[] = goals): Proposal {
    const { supports } = this.#candidates;
    const needs = new Map(supports.neededBy(statements).map((one) => [one, supports.of(one)]));
    return { found: declarationsOf(statements, supports, this.#workspace, this.#lemmas), goals, needs };
  }

  /** Proves the goals for all sizes, or else changes the scopes or the candidates so that the next attempt differs. */
  async #generalize(goals: readonly string[]): Promise<void> {
    const [candidates, { budget }] = [this.#candidates, this.#workspace];
    // If this does not end in time, more lemmas than necessary are better than none.
    await budget.within(budget.limit + minimizeSeconds, () => candidates.minimize(goals));
    const proposal = this.#propose(goals);
    const failure = await this.#prove(proposal, true);
    if (!failure) return;
    const [{ found }, { claim, step, loops }] = [proposal, failure];
    // A guess for the model's own claims says more than one for its errors.
    const isNew = found.clauses.size > (this.#lemmas?.clauses.size ?? 0);
    if (isNew && (!this.guess || goals.some((goal) => this.#guessed.includes(goal))))
      [this.guess, this.#guessed] = [this.#guessOf(goals, found, failure), this.#open(goals)];
    const named = this.#open<Statement>(found.clauses.get(claim) ?? (candidates.believed.has(claim) ? [claim] : []));
    const failed: readonly Statement[] = named.length > 0 ? named : this.#open(goals);
    if (await this.#scopes.refute(failed, (one) => candidates.supports.of(one))) return;
    const affected = this.#open(goals).filter((goal) =>
      candidates.supports.neededBy([goal]).some((one) => failed.includes(one)),
    );
    for (const goal of affected) this.#giveUp({ claim: goal, step });
    if (loops.length > 0) {
      // No hypothesis makes up for what a loop forgets, so only a proof without the failed lemma can succeed.
      const isAvoidable = found.clauses.has(claim) && !this.#loopSteps.has(step);
      this.#loopSteps.add(step);
      for (const goal of affected) this.#stuck.set(goal, { claim: goal, step, loops });
      if (isAvoidable) for (const one of found.clauses.get(claim)!) this.#banned.add(keyOfClause(one));
      return candidates.drop(isAvoidable ? failed : [...failed, ...affected]);
    }
    if (found.clauses.size > 0) this.#undecided ??= proposal;
    if (claim === this.#errors && --this.#failuresLeft <= 0) return candidates.drop(failed);
    // The solver's trouble is more likely with a hypothesis that says that something exists.
    const involved = [...dearestFirst(failed), ...dearestFirst(failed.flatMap((one) => candidates.supports.of(one)))];
    const clauses = this.#open(involved).filter((one) => typeof one !== "string");
    const culprit = clauses.find(({ excluded }) => excluded.some(isExistential)) ?? clauses[0];
    if (culprit) this.#banned.add(keyOfClause(culprit));
    candidates.drop(culprit ? [culprit] : failed);
  }

  /** Its lemmas have other names than the proved ones, beside which a report shows them. */
  #guessOf(goals: readonly string[], found: Declarations, { claim, step }: ProofFailure): Guess {
    const { declarations, clauses } = declarationsOf(
      goals,
      this.#candidates.supports,
      this.#workspace,
      this.#lemmas,
      "Maybe",
    );
    const renamed = [...clauses.keys()][[...found.clauses.keys()].indexOf(claim)];
    return { declarations, sizes: this.#scopes.required.map(({ values }) => values), claim: renamed ?? claim, step };
  }

  async #prove({ found, goals, needs }: Proposal, isQuick: boolean): Promise<ProofFailure | undefined> {
    // What is proved may have needed the longer attempts, whose answers are cached.
    const thoroughFor = [
      ...(this.#lemmas?.clauses.keys() ?? []),
      ...[...this.#candidates.proved].filter((one) => typeof one === "string"),
    ];
    const claims = goals.filter((goal) => goal !== otherErrors || !goals.includes(this.#errors!));
    const failure = await this.#proof.failureOf(found, claims, { isQuick, thoroughFor });
    if (failure) return failure;
    if (this.#guessed.every((goal) => goals.includes(goal))) this.guess = undefined;
    [this.#lemmas, this.#proved] = [found, goals];
    this.#candidates.settle(needs);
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
      if (this.#open(kept).length === 0) return;
      const proposal = this.#propose(goals, kept);
      const failure = await this.#prove(proposal, true);
      if (!failure) return;
      candidates.drop(
        proposal.found.clauses.get(failure.claim) ?? (goals.includes(failure.claim) ? [failure.claim] : kept),
      );
      await this.#workspace.budget.check();
    }
  }
}
