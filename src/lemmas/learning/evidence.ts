/** The states that every lemma must admit: the samples, and the states that the search has failed to exclude. */
import type { Budget } from "../budget/index.ts";
import type { Cells, Clause, Environment, Table } from "../clauses/index.ts";
import { Block, joinPlanOf } from "../samples/index.ts";

/** A state of an instance. */
export interface Snapshot {
  readonly table: Table;
  readonly cells: Cells;
}

export interface Violation {
  readonly block: Block;
  /** The states of the block that violate the clause. It is valid until the next test of a clause. */
  readonly states: Int32Array;
  readonly environment: Environment;
}

/** Adding a state rebuilds its block, so such blocks are small. */
const maxAssumedPerBlock = 32;

export class Evidence {
  readonly #samples: readonly Block[];
  readonly #assumed: Block[] = [];
  readonly #budget: Budget;

  constructor(samples: readonly Block[], budget: Budget) {
    this.#samples = samples;
    this.#budget = budget;
  }

  assume({ table, cells }: Snapshot): void {
    const at = this.#assumed.findIndex((block) => block.table === table && block.states.length < maxAssumedPerBlock);
    const earlier = at < 0 ? [] : this.#assumed.splice(at, 1)[0]!.states;
    this.#assumed.unshift(new Block(table, [...earlier, cells], this.#budget));
  }

  violationOf(clause: Clause): Violation | undefined {
    const plan = joinPlanOf(clause);
    const environment: Environment = [];
    for (const blocks of [this.#samples, this.#assumed])
      for (const block of blocks) {
        const states = block.violators(plan, environment);
        if (states) return { block, states, environment };
      }
    return undefined;
  }
}
