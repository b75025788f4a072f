/**
 * Suggests which variables to log to make the search cheaper. For each event that matches several model steps, it
 * counts the alternatives that logging each variable would have ruled out.
 */

import type { HeaderLine } from "../../base/log/index.ts";
import { equal, type State } from "../../checker/interpreter/index.ts";
import type { Model, Variable } from "../../language/ir/index.ts";
import { allLoggedVariables } from "./log/logged.ts";
import type { Moves } from "./moves.ts";
import type { SearchNode } from "./search-node.ts";

export interface Advice {
  /** The number of events on the accepted path that have more than one explanation. */
  readonly ambiguous: number;
  /** The total number of alternative explanations, excluding the chosen ones. */
  readonly others: number;
  /** Unlogged variables, best first, each with the number of alternatives that it would have ruled out. */
  readonly variables: readonly { readonly name: string; readonly excludes: number }[];
  /** The number of alternatives that logging received messages would have ruled out. Zero if messages are logged. */
  readonly message: number;
}

export class Advisor {
  readonly #header: HeaderLine;
  readonly #unlogged: readonly Variable[];
  readonly #excluded = new Map<string, number>();
  #ambiguous = 0;
  #others = 0;
  #message = 0;

  constructor(header: HeaderLine, model: Model) {
    this.#header = header;
    const logged = allLoggedVariables(header);
    this.#unlogged = model.variables.filter(
      ({ process, role, name }) => process && role === "field" && !logged.has(name),
    );
  }

  follow(searchNodes: readonly SearchNode[], moves: Moves): void {
    for (const searchNode of searchNodes) {
      const { via } = searchNode;
      const node = via?.node;
      if (!via?.others || node === undefined) continue;
      this.#ambiguous += 1;
      this.#others += via.others.length;
      const owner = moves.context.matcher.member(this.#header.nodes[node] ?? "");
      for (const variable of this.#unlogged) {
        if (!variable.process?.members.includes(owner)) continue;
        const count = via.others.filter((state) => !this.#agree(variable, owner, state, searchNode.state)).length;
        this.#excluded.set(variable.name, (this.#excluded.get(variable.name) ?? 0) + count);
      }
      if (!this.#header.logged.msg && via.steps.some(({ label }) => label.envelope)) this.#message += via.others.length;
    }
  }

  advice(): Advice {
    const variables = [...this.#excluded]
      .map(([name, excludes]) => ({ name, excludes }))
      .filter(({ excludes }) => excludes > 0)
      .sort((first, second) => second.excludes - first.excludes || (first.name < second.name ? -1 : 1));
    const ambiguous = this.#ambiguous;
    const others = this.#others;
    const message = this.#message;
    return { ambiguous, others, variables, message };
  }

  #agree(variable: Variable, owner: string, first: State, second: State): boolean {
    return equal(first.get(variable, owner), second.get(variable, owner));
  }
}
