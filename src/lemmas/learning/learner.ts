/**
 * Learns a short clause that is false in a counterexample to induction, and true in all evidence.
 *
 * The clause is a hitting set over the sampled states. Enumerating all clauses would not reach the four variables and
 * four literals that Paxos needs.
 */
import { cached } from "../../base/support/index.ts";
import type { Budget } from "../budget/index.ts";
import { type Clause, combinations, type Formulas, type Relation, weightOf } from "../clauses/index.ts";
import { Block, joinPlanOf, type Samples } from "../samples/index.ts";
import { Evidence, type Snapshot } from "./evidence.ts";
import type { ClauseSize, Level } from "./levels.ts";
import type { Quorums } from "./quorums.ts";
import { Slice } from "./slice.ts";
import type { Template } from "./template.ts";

export interface LearnerOptions {
  readonly level: Level;
  readonly relations: readonly Relation[];
  readonly formulas: Formulas;
  readonly quorums: Quorums;
  readonly samples: Samples;
  readonly budget: Budget;
  isBanned(clause: Clause): boolean;
  /** Whether all laws come before clauses. */
  prefersLaws(): boolean;
}

/** How many earlier counterexamples decide between clauses of the same rank. */
const maxRecent = 40;
/** Up to this cost, a clause may use relations that have nothing to do with the step. */
const maxUnrelatedCost = 5;

/**
 * Clauses are tried in the order of their rank. A literal counts twice, because a clause with fewer literals and more
 * variables is more general. Each step to a wider slice counts more than a literal.
 */
const rankOf = ({ literals, variables, hasQuorum, hasFieldInPremise }: ClauseSize, width: number): number =>
  2 * literals + variables + (hasQuorum ? 1 : 0) + (hasFieldInPremise ? 4 : 0) + 3 * width;

const upTo = (last: number): number[] => Array.from({ length: last + 1 }, (_, at) => at);
const costOf = ({ literals, variables }: ClauseSize): number => literals + variables;

export class Learner {
  readonly #options: LearnerOptions;
  readonly #evidence: Evidence;
  readonly #sizes: readonly ClauseSize[];
  readonly #slices = new Map<string, Slice>();
  readonly #recent: Block[] = [];

  constructor(options: LearnerOptions) {
    const { level, samples, budget } = options;
    this.#options = options;
    this.#evidence = new Evidence(samples.blocks, budget);
    this.#sizes = combinations([upTo(level.literals).slice(1), upTo(level.variables), [0, 1], [0, 1]])
      .map(([literals, variables, quorums, fields]) => ({
        literals: literals!,
        variables: variables!,
        hasQuorum: quorums === 1,
        hasFieldInPremise: fields === 1,
      }))
      .filter(
        (size) =>
          costOf(size) <= level.cost && !(size.hasFieldInPremise && (size.hasQuorum || costOf(size) === level.cost)),
      );
  }

  /** `related` are growing sets of the relations that matter for the counterexample. */
  async exclude(state: Snapshot, related: readonly (readonly Relation[])[]): Promise<Clause | undefined> {
    this.#recent.unshift(this.#blockOf(state));
    this.#recent.splice(maxRecent);
    const isPreferred = ({ law }: Relation) => this.#options.prefersLaws() || law?.isPreferred;
    return (
      this.#lawAgainst(this.#recent[0]!, related[0]!.filter(isPreferred)) ??
      (await this.#clauseAgainst(state, related)) ??
      this.#lawAgainst(this.#recent[0]!, related.flat())
    );
  }

  /** The first of the laws among these relations that is false in the state, and true in all evidence. */
  #lawAgainst(state: Block, relations: readonly Relation[]): Clause | undefined {
    const { formulas, isBanned } = this.#options;
    return relations
      .filter(({ law }) => law)
      .map((relation) => formulas.atom({ kind: "holds", relation, operands: [] }))
      .map((atom): Clause => ({ variables: [], excluded: [{ atom, isTrue: false }] }))
      .find((clause) => excludes(clause, state) && !isBanned(clause) && !this.#evidence.violationOf(clause));
  }

  async #clauseAgainst(state: Snapshot, related: readonly (readonly Relation[])[]): Promise<Clause | undefined> {
    const slices = [...new Set(related.map((relations) => this.#sliceOf(relations)))];
    const whole = this.#sliceOf(this.#options.relations);
    const tries = slices.flatMap((slice, width) =>
      this.#sizes.map((size) => ({ slice, size, rank: rankOf(size, width) })),
    );
    const lastRank = Math.max(...tries.map(({ rank }) => rank));
    for (const size of slices.includes(whole) ? [] : this.#sizes)
      if (costOf(size) <= maxUnrelatedCost) tries.push({ slice: whole, size, rank: lastRank + rankOf(size, 0) });

    const rows = new Map<Template, readonly Int32Array[]>();
    for (const rank of new Set(tries.map((one) => one.rank).sort((a, b) => a - b))) {
      const found: Clause[] = [];
      for (const one of tries) if (one.rank === rank) found.push(...(await one.slice.exclude(state, one.size, rows)));
      if (found.length > 0) return this.#best(found);
    }
    return undefined;
  }

  /** Makes later clauses admit a state. Returns a test for the earlier clauses that do not. */
  admit(state: Snapshot): (clause: Clause) => boolean {
    this.#evidence.assume(state);
    const block = this.#blockOf(state);
    return (clause) => excludes(clause, block);
  }

  /** Prefers a clause that also excludes earlier counterexamples, because it is more general. */
  #best(clauses: readonly Clause[]): Clause {
    const scores = clauses.map(
      (clause) => this.#recent.filter((block) => excludes(clause, block)).length - weightOf(clause),
    );
    return clauses[scores.indexOf(Math.max(...scores))]!;
  }

  #blockOf({ table, cells }: Snapshot): Block {
    return new Block(table, [cells], this.#options.budget);
  }

  #sliceOf(wanted: readonly Relation[]): Slice {
    const { formulas, quorums, level, relations: all } = this.#options;
    const relations = wanted.filter(
      ({ law, hasQuantifier }) => !law && (!hasQuantifier || level.existentials === "any"),
    );
    const key = relations.map((relation) => all.indexOf(relation)).join();
    return cached(
      this.#slices,
      key,
      () => new Slice(relations, formulas, quorums, { ...this.#options, evidence: this.#evidence }),
    );
  }
}

const excludes = (clause: Clause, block: Block): boolean => block.violators(joinPlanOf(clause), []) !== undefined;
