/** The clauses over some of the relations: one template for each list of variables. */
import { cached } from "../../base/support/index.ts";
import { atomsOver, type Clause, combinations, type Formulas, type Relation, type Variable } from "../clauses/index.ts";
import type { Snapshot } from "./evidence.ts";
import type { ClauseSize } from "./levels.ts";
import type { Quorums } from "./quorums.ts";
import { type Learning, Template } from "./template.ts";

const maxVariablesPerSort = 3;
const maxCandidates = 12;
const maxCandidatesPerTemplate = 3;

export class Slice {
  readonly #relations: readonly Relation[];
  readonly #formulas: Formulas;
  readonly #quorums: Quorums;
  readonly #learning: Learning;
  readonly #variableLists: readonly (readonly Variable[])[];
  readonly #templates = new Map<readonly Variable[], Template>();

  constructor(relations: readonly Relation[], formulas: Formulas, quorums: Quorums, learning: Learning) {
    this.#relations = relations;
    this.#formulas = formulas;
    this.#quorums = quorums;
    this.#learning = learning;
    // A number that is only the value of a field needs no variable.
    const sorts = new Set(
      relations.flatMap(({ sorts, kind }) =>
        kind === "function" && sorts.at(-1)!.kind === "number" ? sorts.slice(0, -1) : sorts,
      ),
    );
    let lists: (readonly Variable[])[] = [[]];
    for (const sort of sorts) {
      const variables = Array.from({ length: maxVariablesPerSort }, (_, at) => formulas.variable(sort, at));
      const prefixes = [[], ...variables.map((_, at) => variables.slice(0, at + 1))];
      lists = combinations([lists, prefixes])
        .map((parts) => parts.flat())
        .filter(({ length }) => length <= learning.level.variables);
    }
    this.#variableLists = lists.sort((a, b) => a.length - b.length);
  }

  /** Some of the clauses of this size that exclude the state. `rows` keeps the work on this state between calls. */
  async exclude(
    state: Snapshot,
    size: ClauseSize,
    rows: Map<Template, readonly Int32Array[]>,
  ): Promise<readonly Clause[]> {
    const { budget } = this.#learning;
    const found: Clause[] = [];
    for (const variables of this.#variableLists) {
      if (variables.length !== size.variables || found.length >= maxCandidates) continue;
      const template = this.#templateOf(variables);
      const limit = found.length + maxCandidatesPerTemplate;
      for (const row of cached(rows, template, () => template.rowsOf(state))) {
        const clause = template.exclude(row, size);
        if (clause && found.push(clause) === limit) break;
      }
      await budget.check();
    }
    return found;
  }

  #templateOf(variables: readonly Variable[]): Template {
    return cached(this.#templates, variables, () => {
      const relations = this.#relations;
      const voters = new Set(relations.flatMap(({ sorts }) => sorts.filter(({ hasQuorums }) => hasQuorums)));
      const atoms = [
        ...atomsOver(relations, variables, this.#formulas, this.#learning.level.hasOffsets),
        ...[...voters].flatMap((sort) => this.#quorums.atomsOver(sort, relations, variables)),
      ];
      return new Template(variables, [...new Set(atoms)], this.#learning);
    });
  }
}
