/** Collects the faults that a path through a log needs, although no line shows them. */

import type { Envelope } from "../../checker/interpreter/index.ts";
import type { Action } from "../../language/ir/index.ts";
import type { SearchNode } from "./search-node.ts";
import { isAssumedFault } from "./silent-steps.ts";

export interface AssumedFault<Line> {
  readonly kind: Action["kind"] | "forgery" | "byzantine";
  /** The affected process, if there is one. */
  readonly member: string | undefined;
  /** The line that the path takes next. Undefined if there is none. */
  before: Line | undefined;
}

const connectionOf = ({ from, to }: Envelope): string => [from, to].sort().join(" ");

export class AssumedFaults<Line> {
  readonly all: AssumedFault<Line>[] = [];
  /** The number of faults that a line has followed. */
  #placed = 0;
  readonly #listsForgeries: boolean;
  /** The connections of which either end has received the notice of a reset. */
  readonly #noticed = new Set<string>();
  /** The resets that explain skipped messages, each with its connection. */
  readonly #resets: { readonly connection: string; readonly fault: AssumedFault<Line> }[] = [];

  /** A log in Lockstep's format has no events of its adversary, so each of its messages would be listed. */
  constructor({ listsForgeries = false } = {}) {
    this.#listsForgeries = listsForgeries;
  }

  /** The resets that skipped messages need, on connections of which neither end has received a notice. */
  get unnoticedResets(): readonly AssumedFault<Line>[] {
    return this.#resets.filter(({ connection }) => !this.#noticed.has(connection)).map(({ fault }) => fault);
  }

  /** Takes the next move of the path. `line` is the line that the move explains, if any. */
  follow({ via }: SearchNode, line: Line | undefined): void {
    const label = via?.kind === "silent" && !via.isLogged ? via.steps[0]?.label : undefined;
    if (label && isAssumedFault(label.action))
      this.all.push({ kind: label.action.kind, member: label.self, before: undefined });
    for (const { label } of via?.steps ?? []) {
      if (label.forged && this.#listsForgeries)
        this.all.push({ kind: "forgery", member: label.envelope?.from, before: undefined });
      if (label.envelope?.message.isNotice) this.#noticed.add(connectionOf(label.envelope));
    }
    if (via?.skipped && !this.#noticed.has(connectionOf(via.skipped)))
      this.#resets.push({
        connection: connectionOf(via.skipped),
        fault: { kind: "disconnect", member: via.skipped.to, before: line },
      });
    while (line && this.#placed < this.all.length) this.all[this.#placed++]!.before = line;
  }
}
