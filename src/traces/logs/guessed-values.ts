/** Follows a path, and tells which of its values may depend on the events that were guessed for gaps in the log. */

import type { Model, Property } from "../../language/ir/index.ts";
import { readsBeyondVariables, variablesOf } from "../matching/index.ts";
import type { Slot } from "./full-replay.ts";
import { whyNotLocal } from "./model/locality.ts";
import type { Moves } from "./moves.ts";
import type { Move } from "./search-node.ts";
import { isChange } from "./values.ts";

export class GuessedValues {
  /** Whether the path has reached a gap. */
  hasGap = false;
  readonly #slots: readonly Slot[];
  readonly #isLocal: boolean;
  /** The slots whose values are not certain before the latest move, between its steps, and after it. */
  #before: readonly Slot[] = [];
  #within: readonly Slot[] = [];
  #after: readonly Slot[] = [];
  #steps = 0;

  constructor(slots: readonly Slot[], lean: Model) {
    this.#slots = slots;
    this.#isLocal = whyNotLocal(lean) === undefined;
  }

  follow({ kind, node, item, steps }: Move, { context: { matcher, header } }: Moves): void {
    this.hasGap ||= kind === "gap";
    if (!this.hasGap) return;
    const self = node === undefined ? undefined : matcher.member(header.nodes[node] ?? "");
    const parsed = item && item.kind !== "gap" ? matcher.parse(item) : undefined;
    const before = new Set(this.#after);
    const isLogged = (slot: Slot): boolean => {
      if (!parsed || "problem" in parsed || (slot.owner ?? self) !== self) return false;
      const entry = parsed.set.find(([variable]) => variable === slot.variable);
      if (entry && !isChange(entry[1])) return true;
      return !before.has(slot) && (entry !== undefined || parsed.unchanged.includes(slot.variable));
    };
    this.#steps = steps.length;
    this.#before = this.#after;
    this.#within = this.#slots.filter(
      (slot) => before.has(slot) || !this.#isLocal || !slot.isSearched || slot.owner === self,
    );
    this.#after = this.#within.filter((slot) => !isLogged(slot));
  }

  /** Whether a guess may decide the property at the step of the latest move that has this index. */
  affects({ kind, formula }: Property, step: number): boolean {
    if (!this.hasGap) return false;
    const source = step === 0 ? this.#before : this.#within;
    const target = step >= this.#steps - 1 ? this.#after : this.#within;
    const read = variablesOf(formula);
    const guessed = kind === "step invariant" ? [...source, ...target] : target;
    return readsBeyondVariables(formula) || guessed.some(({ variable }) => read.has(variable));
  }
}
