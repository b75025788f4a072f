/**
 * Adds lemmas until a goal, and all that it needs, is inductive in every scope. Each counterexample to induction either
 * gives a new lemma, or shows that no lemma of this level excludes its state. The state after the step must then be
 * admitted too, which refutes the lemma that the step breaks.
 */
import { cached } from "../../base/support/index.ts";
import type { Counterexample, Scope, Statement } from "../bounded/index.ts";
import type { Budget } from "../budget/index.ts";
import { type Clause, combinations, type Formulas, type Relation, weightOf } from "../clauses/index.ts";
import { type ClauseSize, Evidence, Learner, type Level, type Quorums, type Snapshot, type Template } from "../learning/index.ts";
import { Block, joinPlanOf, type Samples } from "../samples/index.ts";
import type { Candidates } from "./candidates.ts";

export interface Workspace {
  readonly relations: readonly Relation[];
  readonly formulas: Formulas;
  readonly quorums: Quorums;
  readonly samples: Samples;
  readonly candidates: Candidates;
  /** The model's invariants that are not claimed. One is used if no clause can replace it. */
  readonly spare: Set<string>;
  readonly budget: Budget;
  isBanned(clause: Clause): boolean;
  onProgress(): void;
  log(text: string, statement?: Statement): void;
}

/** How many earlier counterexamples decide between equally short clauses. */
const maxRecent = 40;
/** Up to this cost, a clause may use relations that have nothing to do with the step. */
const maxUnrelatedCost = 5;

const LW = Number(process.env.LW ?? 2), SW = Number(process.env.SW ?? 1), SLACK = Number(process.env.SLACK ?? 0);
const upTo = (last: number): number[] => Array.from({ length: last + 1 }, (_, at) => at);
const rankOf = ({ literals, variables, hasQuorum }: ClauseSize): number => LW * literals + variables + (hasQuorum ? Number(process.env.QW ?? 2) : 0);

export class Strengthening {
  readonly #workspace: Workspace;
  readonly #level: Level;
  readonly #sizes: readonly ClauseSize[];
  readonly #evidence: Evidence;
  readonly #learners = new Map<string, Learner>();
  readonly #recent: Block[] = [];

  constructor(workspace: Workspace, level: Level) {
    this.#workspace = workspace;
    this.#level = level;
    this.#sizes = combinations([upTo(level.literals).slice(1), upTo(level.variables), [0, 1]])
      .map(([literals, variables, quorums]) => ({ literals: literals!, variables: variables!, hasQuorum: quorums === 1 }))
      .filter(({ literals, variables }) => literals + variables <= level.cost);
    this.#evidence = new Evidence(workspace.samples.blocks, workspace.budget);
  }

  /** Returns a claim that no lemmas of this level make inductive, or undefined if all goals are inductive. */
  async run(goals: readonly string[]): Promise<string | undefined> {
    const { candidates, spare, onProgress, log } = this.#workspace;
    for (;;) {
      onProgress();
      const needed = candidates.neededBy(goals);
      const [statement, scope] = candidates.nextOpen(needed) ?? [];
      if (!statement || !scope) return undefined;
      const found = await scope.check(statement, [...candidates.believed]);
      if (!("place" in found)) {
        candidates.record(statement, scope, await candidates.shrunk(statement, scope, found, needed));
        continue;
      }
      log(`cti ${[...scope.values.values()]} ${typeof found.place === "string" ? found.place : found.place.name} breaks`, statement);
      const isStart = found.place === "the initial state";
      const lemma = isStart ? undefined : ((await this.#learn(found, scope)) ?? [...spare].find(found.violates));
      if (lemma) {
        log("   +", lemma);
        if (typeof lemma === "string") spare.delete(lemma);
        candidates.believed.add(lemma);
      } else if (typeof statement === "string") return statement;
      else {
        const after = { table: scope.table, cells: found.after };
        this.#evidence.assume(after);
        const block = this.#blockOf(after);
        const dropped = [...candidates.believed].filter((one) => one === statement || excludes(one, block));
        for (const one of dropped) log("   -", one);
        candidates.drop(dropped);
      }
    }
  }

  async #learn({ before, slices }: Counterexample, { table }: Scope): Promise<Clause | undefined> {
    const state = { table, cells: before };
    this.#recent.unshift(this.#blockOf(state));
    this.#recent.splice(maxRecent);
    const rows = new Map<Template, readonly Int32Array[]>();
    const related = [...new Set(slices.map((slice) => this.#learnerOf(slice)))];
    const whole = this.#learnerOf(this.#workspace.relations);
    // A wider slice is tried later than a narrower one at the same cost.
    const tries = related.flatMap((learner, at) => this.#sizes.map((size) => ({ learner, size, rank: rankOf(size) + SW * at })));
    for (const size of related.includes(whole) ? [] : this.#sizes)
      if (size.literals + size.variables <= maxUnrelatedCost) tries.push({ learner: whole, size, rank: 100 + rankOf(size) });
    const found: Clause[] = [];
    let best = Number.POSITIVE_INFINITY;
    for (const { learner, size, rank } of tries.sort((a, b) => a.rank - b.rank)) {
      if (rank > best + SLACK) break;
      found.push(...(await learner.exclude(state, size, rows)));
      if (found.length > 0) best = Math.min(best, rank);
    }
    return found.length > 0 ? this.#best(found) : undefined;
  }

  /** Prefers a clause that also excludes earlier counterexamples, because it is more general. */
  #best(clauses: readonly Clause[]): Clause {
    const scores = clauses.map((clause) => this.#recent.filter((block) => excludes(clause, block)).length - weightOf(clause));
    return clauses[scores.indexOf(Math.max(...scores))]!;
  }

  #blockOf({ table, cells }: Snapshot): Block {
    return new Block(table, [cells], this.#workspace.budget);
  }

  #learnerOf(slice: readonly Relation[]): Learner {
    const { relations, formulas, quorums, budget, isBanned } = this.#workspace;
    const key = slice.map((relation) => relations.indexOf(relation)).join();
    const learning = { level: this.#level, evidence: this.#evidence, budget, isBanned };
    return cached(this.#learners, key, () => new Learner(slice, formulas, quorums, learning));
  }
}

const excludes = (statement: Statement, block: Block): boolean =>
  typeof statement !== "string" && block.violators(joinPlanOf(statement), []) !== undefined;
