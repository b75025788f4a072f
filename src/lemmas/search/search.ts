/**
 * The search as a whole. For each level of clauses, it strengthens the open claims until they are inductive at small
 * sizes, and then tries the proof for all sizes. If that fails, it adds a larger size, or else bans the failed lemma.
 */
import { cached } from "../../base/support/index.ts";
import { Unsupported } from "../../prover/encoding/index.ts";
import type { Guess, LemmaSearch, LemmaSearchEnvironment, LemmaSearchRequest, LemmaSearchResult, ProofJob, SolverSession, Values } from "../../prover/index.ts";
import { induce, provableClaimsOf, unlessUnsupported } from "../../prover/induction/index.ts";
import { withTerms } from "../../prover/logic/index.ts";
import { Scope, type Statement } from "../bounded/index.ts";
import { Budget, BudgetSpent } from "../budget/index.ts";
import { clauseText, Formulas, keyOfClause, type Relation, relationsOf, Sorts } from "../clauses/index.ts";
import { type Level, Quorums } from "../learning/index.ts";
import { SampledViolation, type Sizes, sample, sizesOf } from "../samples/index.ts";
import { Candidates, dearestFirst } from "./candidates.ts";
import { type Declarations, declarationsOf } from "./declarations.ts";
import { type History, historiesOf } from "./histories.ts";
import { Strengthening, type Workspace } from "./strengthening.ts";

const defaultSeconds = Number(process.env.SECS ?? 60);
const sampleCount = Number(process.env.SAMPLES ?? 30_000);
const historySampleCount = 4000;

const plain = { existentials: "none", hasOffsets: false } as const;
const levels: readonly Level[] = [
  { cost: 6, variables: 3, literals: 4, ...plain },
  { cost: 8, variables: 3, literals: 6, ...plain },
  { cost: 8, variables: 4, literals: 4, ...plain, existentials: "senders" },
  { cost: 10, variables: 5, literals: 6, existentials: "any", hasOffsets: true },
];

export const findLemmas: LemmaSearch = (request, environment) => withTerms(() => new Search(request, environment).run());

class ProofFailed extends Error {
  readonly claim: string;
  readonly step: string;

  constructor(claim: string, step: string) {
    super(`${claim} is not proved`);
    this.claim = claim;
    this.step = step;
  }
}

class Search {
  readonly #request: LemmaSearchRequest;
  readonly #environment: LemmaSearchEnvironment;
  readonly #budget: Budget;
  readonly #sessions: SolverSession[] = [];
  readonly #taken: Set<string>;
  readonly #candidates: Candidates;
  readonly #banned = new Set<string>();
  readonly #goals: readonly string[];
  #job: ProofJob;
  #relations: readonly Relation[] = [];
  #histories: readonly History[] = [];
  readonly #scopes = new Map<Values, Scope | false>();
  #larger: Values[] = [];
  #states = 0;
  #lemmas: Declarations | undefined;
  #guess: Guess | undefined;

  constructor(request: LemmaSearchRequest, environment: LemmaSearchEnvironment) {
    this.#request = request;
    this.#environment = environment;
    this.#job = request.job;
    this.#budget = new Budget(defaultSeconds * request.effort, environment.pause);
    const { model, unit } = request.job;
    this.#taken = new Set([
      ...unit.declarations.flatMap((node) => [node, ...(node.kind === "process" ? node.body : [])]).flatMap((node) => ("name" in node && node.name ? node.name.text : [])),
      ...model.processes.flatMap(({ members }) => members),
      ...model.properties.map(({ name }) => name),
    ]);
    const { claims } = request;
    this.#goals = claims.flatMap(({ name, status }) => (status === "not inductive" || status === "unknown" ? name : []));
    const isUsable = (name: string) => claims.some((one) => one.name === name && one.status !== "unsupported");
    this.#candidates = new Candidates(
      new Map(claims.flatMap((claim): [string, readonly string[]][] => (claim.status === "proved" ? [[claim.name, []]] : claim.status === "depends" && claim.on.every(isUsable) ? [[claim.name, claim.on]] : []))),
    );
  }

  async run(): Promise<LemmaSearchResult> {
    const result = (end: LemmaSearchResult["end"], more: Partial<LemmaSearchResult> = {}): LemmaSearchResult => ({
      end,
      states: this.#states,
      suspects: [],
      ...(this.#lemmas && { lemmas: this.#lemmas }),
      ...(end !== "found" && this.#guess && { guess: this.#guess }),
      ...more,
    });
    try {
      return result((await this.#search(await this.#prepare())) ? "found" : "exhausted");
    } catch (problem) {
      if (problem instanceof BudgetSpent) return result("budget");
      if (problem instanceof SampledViolation) return result("violation", { suspects: [problem.values] });
      if (problem instanceof Unsupported) return result("unsupported", { obstacle: problem.message });
      throw problem;
    } finally {
      for (const session of this.#sessions) session.close();
    }
  }

  #log = (text: string, statement?: Statement): void => {
    if (!process.env.V) return;
    const t = typeof statement === "object" ? clauseText(statement, this.#taken) : undefined;
    console.log(`${(performance.now() / 1000).toFixed(1)} [${this.#budget.spent.toFixed(1)}] ${text} ${t ? `${t.premises.join(" ∧ ")} → ${t.conclusion}` : (statement ?? "")}`);
  };

  async #prepare(): Promise<Workspace> {
    const { job, seed, effort } = this.#request;
    const budget = this.#budget;
    this.#environment.show("sampling states");
    const sorts = new Sorts(job.model, job.unit.declarations.flatMap((node) => (node.kind === "type" ? node.name.text : [])));
    const declared = relationsOf(job.model, sorts);
    const sizes: Sizes = sizesOf(job.model, [...new Set(declared.flatMap((relation) => relation.sorts))]);
    const shared = { checked: this.#goals, seed, budget };
    const histories = await historiesOf(job.model, sorts, this.#taken, (relations) =>
      sample({ ...shared, job, relations, sizes: sizes.checked.slice(0, 4), count: historySampleCount }),
    );
    const extended = histories.length > 0 && job.withLemmas({ declarations: histories.map(({ text }) => text).join("\n"), uses: new Map() });
    if (extended && extended.value) [this.#job, this.#histories] = [extended.value, histories];
    else if (extended) this.#log(`histories: ${extended.diagnostics.map((one) => one.message)}`);
    const relations = [...declared, ...this.#histories.flatMap((history) => history.relations)];
    this.#relations = relations;
    this.#log(`${relations.length} relations; ${this.#histories.length} histories`);
    const samples = await sample({ ...shared, job: this.#job, relations, sizes: sizes.sampled, count: sampleCount * Math.min(4, Math.max(1, effort)) });
    this.#states = samples.blocks.reduce((sum, { states }) => sum + states.length, 0);
    this.#log(`${this.#states} states ${sizes.sampled.map((one) => [...one.values()]).join(" | ")}; cells ${[...new Set(samples.blocks.map((one) => one.table.cellCount))]}`);
    this.#candidates.scopes.push(this.#scopeAt(sizes.checked[0]!));
    this.#larger = [...sizes.checked.slice(1), ...sizes.larger];
    this.#log("scope");
    const formulas = new Formulas();
    const known = new Set(this.#request.claims.map(({ name }) => name));
    const spare = provableClaimsOf(job.model).filter(({ name, kind }) => !known.has(name) && (kind === "lemma" || (kind === "invariant" && job.available.includes(name))));
    return {
      relations,
      formulas,
      samples,
      budget,
      quorums: new Quorums(formulas, samples),
      candidates: this.#candidates,
      spare: new Set(spare.map(({ name }) => name)),
      isBanned: (clause) => this.#banned.has(keyOfClause(clause)),
      onProgress: () => this.#environment.show(`${this.#candidates.believed.size} candidates, ${Math.floor((100 * budget.spent) / (defaultSeconds * effort))}% of the budget`),
      log: this.#log,
    };
  }

  #scopeAt(values: Values): Scope {
    const instance = this.#job.instantiate(values, true);
    if (!instance) throw new Unsupported("a model that does not compile at a small size");
    const session = this.#environment.openSession();
    this.#sessions.push(session);
    const scope = new Scope(values, instance, this.#relations, { session, seed: this.#request.seed, budget: this.#budget });
    for (const goal of this.#goals) scope.prepare(goal);
    this.#log(`scope ${[...values]} ${scope.table.cellCount} cells`);
    return scope;
  }

  async #search(workspace: Workspace): Promise<boolean> {
    const candidates = this.#candidates;
    for (const level of levels.slice(Number(process.env.LEVEL ?? 0))) {
      this.#log(`level ${JSON.stringify(level)}`);
      const strengthening = new Strengthening(workspace, level);
      let goals = this.#goals;
      for (const claim of this.#request.claims) if (claim.status !== "unsupported") candidates.believed.add(claim.name);
      while (goals.length > 0) {
        let stuck = await strengthening.run(goals);
        if (!stuck) {
          this.#log(`inductive with ${candidates.neededBy(goals).length}`);
          await candidates.minimize(goals);
          const found = declarationsOf(goals, candidates, this.#histories, this.#taken);
          this.#log(`minimized\n${found.declarations}`);
          let failure = await this.#prove(found, goals, true);
          this.#log(`quick proof: ${failure?.claim} ${failure?.step}`);
          if (failure && (await this.#refutedLarger(found.clauses.get(failure.claim) ?? [failure.claim]))) continue;
          if (failure) failure = await this.#prove(found, goals, false);
          this.#log(`proof: ${failure?.claim} ${failure?.step}`);
          if (!failure) {
            this.#lemmas = found;
            if (goals.length === this.#goals.length) return true;
            break;
          }
          this.#guess = { declarations: found.declarations, sizes: candidates.scopes.map(({ values }) => values), claim: failure.claim, step: failure.step };
          const culprit = dearestFirst(found.clauses.get(failure.claim) ?? candidates.supportOf(failure.claim))[0];
          if (typeof culprit === "object") {
            this.#banned.add(keyOfClause(culprit));
            candidates.drop([culprit]);
            continue;
          }
          stuck = failure.claim;
        }
        candidates.drop([stuck]);
        goals = goals.filter((goal) => candidates.believed.has(goal));
      }
    }
    return false;
  }

  /** Adds the first of the other sizes at which one of these statements is not inductive. */
  async #refutedLarger(statements: readonly Statement[]): Promise<boolean> {
    const candidates = this.#candidates;
    for (const values of this.#larger) {
      const scope = cached(this.#scopes, values, () => unlessUnsupported(() => this.#scopeAt(values)) ?? false);
      if (!scope || candidates.scopes.includes(scope)) continue;
      for (const statement of statements)
        if (!(await scope.support(statement, candidates.supportOf(statement)))) return !!candidates.scopes.push(scope);
    }
    return false;
  }

  /** Tries the proof for all sizes, up to its first failure. */
  async #prove(found: Declarations, goals: readonly string[], isQuick: boolean): Promise<ProofFailed | undefined> {
    const { value: job, diagnostics } = this.#request.job.withLemmas(found);
    if (!job) throw new Unsupported(`a lemma that does not compile (${diagnostics[0]?.message})`);
    const { model, available, uses } = job;
    const solve = async (script: string) => {
      const t = performance.now();
      const output = await this.#environment.solve(script);
      if (performance.now() - t > 300) this.#log(`  slow ${output.trim()} ${(performance.now() - t).toFixed(0)} ${script.length} ${/:rlimit (\d+)/.exec(script)![1]}`);
      const limit = output.startsWith("unsat") ? 0 : Number(/:rlimit (\d+)/.exec(script)?.[1] ?? 0);
      this.#budget.spend("proof unit", 20_000 + script.length + (script.includes("mbqi false") ? limit / 10 : limit));
      return output;
    };
    try {
      const { claims } = await induce(
        { model, claims: [...found.clauses.keys(), ...goals], available, uses, isQuick, seed: this.#request.seed, effort: this.#request.effort },
        {
          solve,
          instantiate: () => undefined,
          onProgress: ({ claim, step }) => this.#environment.show(`proving ${claim}, ${step}`),
          onQuery({ claim, step, isProved }) {
            if (!isProved) throw new ProofFailed(claim, step);
          },
        },
      );
      const open = claims.find(({ status }) => status === "unsupported");
      return open && new ProofFailed(open.name, "any state");
    } catch (problem) {
      if (problem instanceof ProofFailed) return problem;
      throw problem;
    }
  }
}
