/**
 * Opens the instances in which the search checks induction. A further one is added only when a proof fails without it.
 */
import { cached } from "../../base/support/index.ts";
import type { ProofJob, SolverSession, Values } from "../../prover/index.ts";
import { keyOf, unlessUnsupported } from "../../prover/induction/index.ts";
import { Scope, type Statement } from "../bounded/index.ts";
import type { Budget } from "../budget/index.ts";
import { type Relation, Table } from "../clauses/index.ts";
import type { Sizes } from "../samples/index.ts";

/** Lemmas about an order have coincidences in a shorter range. */
const minRangeLength = 4;
/** The limits for the first scope with longer ranges, and for any further scope. */
const [maxFirstCells, maxCells] = [1000, 6000];

export interface ScopeSource {
  readonly job: ProofJob;
  readonly relations: readonly Relation[];
  readonly sizes: Sizes;
  readonly seed: number;
  readonly budget: Budget;
  openSession(): SolverSession;
}

export class Scopes {
  /** Those in which every needed statement must be inductive. */
  readonly required: Scope[] = [];
  readonly #source: ScopeSource;
  readonly #opened = new Map<string, Scope | false>();

  /** Throws `Unsupported` if the start cannot be encoded. */
  constructor(source: ScopeSource) {
    this.#source = source;
    const [start, longer] = source.sizes.first();
    const table = this.#tableAt(start!)!;
    const ranges = source.relations.flatMap(({ sorts }) => sorts.filter(({ kind }) => kind === "number"));
    const isShort = ranges.some((sort) => table.sizeOf(sort) < minRangeLength);
    const values = isShort && longer && this.#fits(longer, maxFirstCells) ? longer : start!;
    this.required.push(this.#open(values));
    this.#opened.set(keyOf(values), this.required[0]!);
  }

  /** Requires the first further scope in which one of the statements is not inductive. Returns whether there is one. */
  async refute(
    statements: readonly Statement[],
    supportOf: (statement: Statement) => readonly Statement[],
  ): Promise<boolean> {
    const clauses = [...statements, ...statements.flatMap(supportOf)].filter((one) => typeof one !== "string");
    const used = clauses.flatMap(({ excluded }) => excluded.flatMap(({ atom }) => atom.relations));
    const sorts = (used.length > 0 ? used : this.#source.relations).flatMap((relation) => relation.sorts);
    for (const values of this.#source.sizes.further(sorts)) {
      const open = () => (this.#fits(values, maxCells) && unlessUnsupported(() => this.#open(values))) || false;
      const scope = cached(this.#opened, keyOf(values), open);
      if (!scope || this.required.includes(scope) || !statements.every((one) => scope.canEncode(one))) continue;
      for (const statement of statements) {
        if (!(await scope.refutes(statement, supportOf(statement)))) continue;
        this.required.push(scope);
        return true;
      }
    }
    return false;
  }

  #tableAt(values: Values): Table | undefined {
    const instance = this.#source.job.instantiate(values, true);
    return instance && new Table(instance, this.#source.relations);
  }

  #fits(values: Values, cells: number): boolean {
    return (this.#tableAt(values)?.cellCount ?? Number.POSITIVE_INFINITY) <= cells;
  }

  #open(values: Values): Scope {
    const { job, relations, seed, budget, openSession } = this.#source;
    return new Scope(values, job.instantiate(values, true)!, relations, { session: openSession(), seed, budget });
  }
}
