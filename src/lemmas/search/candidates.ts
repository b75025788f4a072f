/** The statements that the search currently believes, and which of them each needs in order to be inductive. */
import { cached } from "../../base/support/index.ts";
import type { ClaimResult } from "../../prover/index.ts";
import type { Counterexample, Scope, Statement } from "../bounded/index.ts";
import { keyOfClause, weightOf } from "../clauses/index.ts";

/** For each statement, the others that it needs in each scope in which it is known to be inductive. */
type Supports = Map<Statement, Map<Scope, readonly Statement[]>>;

interface Failure {
  readonly statement: Statement;
  readonly scope: Scope;
  readonly counterexample: Counterexample;
}

const costOf = (statement: Statement): number => (typeof statement === "string" ? 0 : weightOf(statement));
export const dearestFirst = <T extends Statement>(statements: Iterable<T>): T[] =>
  [...statements].sort((a, b) => costOf(b) - costOf(a));

export class Candidates {
  /** The hypotheses of each query. */
  readonly believed = new Set<Statement>();
  readonly #scopes: readonly Scope[];
  readonly #claims: readonly ClaimResult[];
  /** The claims that are already proved, or that only wait for others. They need no check. */
  readonly #settled = new Map<Statement, readonly Statement[]>();
  /** A lemma that is learned again is not retired again, so the search cannot cycle. */
  readonly #retired = new Set<string>();
  #supports: Supports = new Map();

  /** `claims` is the result of the induction without lemmas. The caller may add to `scopes`. */
  constructor(claims: readonly ClaimResult[], scopes: readonly Scope[]) {
    this.#claims = claims;
    this.#scopes = scopes;
    for (const claim of claims)
      if (claim.status === "proved" || claim.status === "depends")
        this.#settled.set(claim.name, claim.status === "depends" ? claim.on : []);
  }

  /** Believes each claim that may be provable, even if it has been dropped. */
  believeClaims(): void {
    for (const { name } of this.#claims) this.believed.add(name);
    const isUsable = ({ name, status }: ClaimResult) =>
      status !== "unsupported" && (this.isSettled(name) || this.#scopes[0]!.canEncode(name));
    this.drop(this.#claims.flatMap((claim) => (isUsable(claim) ? [] : claim.name)));
  }

  isSettled(statement: Statement): boolean {
    return this.#settled.has(statement);
  }

  /** What a statement needs in any scope. */
  supportOf(statement: Statement): readonly Statement[] {
    return this.#settled.get(statement) ?? [...new Set([...(this.#supports.get(statement)?.values() ?? [])].flat())];
  }

  /** The goals, and all that they need directly or indirectly. */
  neededBy(goals: Iterable<Statement>): readonly Statement[] {
    const needed = new Set(goals);
    for (const statement of needed) for (const used of this.supportOf(statement)) needed.add(used);
    return [...needed];
  }

  /** Checks the goals and all that they need, up to the first statement that is not inductive in some scope. */
  async nextCounterexample(goals: readonly Statement[]): Promise<Failure | undefined> {
    for (;;) {
      const needed = this.neededBy(goals);
      const isOpen = (one: Statement, scope: Scope) => !this.#settled.has(one) && !this.#supports.get(one)?.has(scope);
      const scope = this.#scopes.find((each) => needed.some((one) => isOpen(one, each)));
      if (!scope) return undefined;
      const statement = needed.find((one) => isOpen(one, scope))!;
      const found = await scope.check(statement, [...this.believed]);
      if ("before" in found) {
        if (await this.#retire(statement, needed, goals)) continue;
        return { statement, scope, counterexample: found };
      }
      const support = await this.#shrunk(statement, scope, found, needed);
      cached(this.#supports, statement, () => new Map()).set(scope, support);
    }
  }

  /** Drops a lemma if later ones have made it needless, because making it inductive can take many more. */
  async #retire(lemma: Statement, needed: readonly Statement[], goals: readonly Statement[]): Promise<boolean> {
    if (typeof lemma === "string" || goals.includes(lemma) || this.#retired.has(keyOfClause(lemma))) return false;
    const others = [...this.believed].filter((one) => one !== lemma);
    for (const user of needed)
      for (const [scope, support] of this.#supports.get(user) ?? [])
        if (support.includes(lemma) && !(await scope.support(user, others))) return false;
    this.#retired.add(keyOfClause(lemma));
    this.drop([lemma]);
    return true;
  }

  /** Whether the statement is inductive without any new lemma. It drops each candidate on the way that is not. */
  async verify(statement: Statement): Promise<boolean> {
    while (this.believed.has(statement)) {
      const failure = await this.nextCounterexample([statement]);
      if (!failure) return true;
      this.drop([failure.statement]);
    }
    return false;
  }

  /** Stops believing these statements, and the claims that wait for them. What has used them must be checked again. */
  drop(statements: readonly Statement[]): void {
    const dropped = new Set(statements);
    for (const one of dropped) {
      this.believed.delete(one);
      for (const [claim, awaited] of this.#settled) if (awaited.includes(one)) dropped.add(claim);
    }
    for (const byScope of this.#supports.values())
      for (const [scope, support] of byScope) if (support.some((one) => !this.believed.has(one))) byScope.delete(scope);
  }

  /** Removes hypotheses from `support`, dearest first, as long as the statement stays inductive. `kept` cost nothing. */
  async #shrunk(
    statement: Statement,
    scope: Scope,
    support: readonly Statement[],
    kept: readonly Statement[],
  ): Promise<readonly Statement[]> {
    let [core, rest] = [support, [...this.believed]];
    for (const hypothesis of dearestFirst(rest.filter((one) => !kept.includes(one)))) {
      const without = rest.filter((one) => one !== hypothesis);
      const smaller = core.includes(hypothesis) ? await scope.support(statement, without) : core;
      if (smaller) [core, rest] = [smaller, without];
    }
    return core;
  }

  /** Removes each lemma that the goals can do without, and then each hypothesis that a statement can do without. */
  async minimize(goals: readonly Statement[]): Promise<void> {
    for (const lemma of dearestFirst(this.neededBy(goals))) {
      const needed = this.neededBy(goals);
      if (typeof lemma === "string" || !needed.includes(lemma)) continue;
      this.#supports = (await this.#without(lemma, needed, goals)) ?? this.#supports;
    }
    const needed = this.neededBy(goals);
    for (const statement of needed) {
      if (this.#settled.has(statement)) continue;
      let support = this.supportOf(statement);
      for (const hypothesis of dearestFirst(support)) {
        const without = support.filter((one) => one !== hypothesis);
        const cores = new Map<Scope, readonly Statement[]>();
        for (const [scope, own] of this.#supports.get(statement)!) {
          const core = own.includes(hypothesis) ? await scope.support(statement, without) : own;
          if (!core) break;
          cores.set(scope, core);
        }
        if (cores.size < this.#scopes.length) continue;
        support = without;
        this.#supports.set(statement, cores);
      }
    }
  }

  /** The supports after removing `lemma`, and in turn each statement that is then not inductive, unless one is a goal. */
  async #without(
    lemma: Statement,
    needed: readonly Statement[],
    goals: readonly Statement[],
  ): Promise<Supports | undefined> {
    const rest = new Set(needed.filter((one) => one !== lemma));
    const supports: Supports = new Map([...this.#supports].map(([one, byScope]) => [one, new Map(byScope)]));
    const isStale = (one: Statement, scope: Scope) =>
      supports
        .get(one)
        ?.get(scope)
        ?.some((used) => !rest.has(used));
    for (;;) {
      const scope = this.#scopes.find((each) => [...rest].some((one) => isStale(one, each)));
      if (!scope) return supports;
      const statement = [...rest].find((one) => isStale(one, scope))!;
      const core = await scope.support(statement, [...rest]);
      if (core) supports.get(statement)!.set(scope, core);
      else if (goals.includes(statement) || typeof statement === "string") return undefined;
      else rest.delete(statement);
    }
  }
}
