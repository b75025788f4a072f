/**
 * A table of the forged messages that one node can receive. They depend on which nodes are Byzantine, on what the attacker
 * knows, and on the in-flight messages that the definition's `forgery` function overhears.
 */

import { Interner } from "../../../base/row-search/index.ts";
import type { Envelope } from "../../../checker/interpreter/index.ts";
import type { Variable } from "../../../language/ir/index.ts";
import type { CodeNode, Input } from "../code/node.ts";
import { readSetOf } from "../memo/read-set.ts";
import type { Sides } from "../product/outcome.ts";
import type { Successors, Trigger } from "../product/successors.ts";
import { RowTable } from "./row-table.ts";
import type { Cursor } from "./transition.ts";

interface ForgedMessage {
  readonly id: number;
  readonly trigger: Trigger;
  readonly input: Input;
}

interface ForgedList {
  readonly id: number;
  readonly messages: readonly ForgedMessage[];
}

export class ForgedInputs {
  readonly #cursor: Cursor;
  readonly #sides: Sides;
  readonly #successors: Successors;
  readonly #node: CodeNode;
  readonly #messages = new Interner<ForgedMessage>();
  readonly #byInput = new WeakMap<Input, ForgedMessage>();
  readonly #lists = new Interner<ForgedList>();
  #table: RowTable<ForgedList>;
  /** The message types in the key of the table. */
  #overheard: ReadonlySet<string> = new Set();

  constructor(cursor: Cursor, sides: Sides, successors: Successors, node: CodeNode) {
    this.#cursor = cursor;
    this.#sides = sides;
    this.#successors = successors;
    this.#node = node;
    this.#table = this.#newTable();
  }

  /** Returns the forged messages for the cursor's row. */
  current(): ForgedList {
    return this.#table.get(this.#cursor.row, this.#learn);
  }

  readonly #learn = (): ForgedList => {
    const { state } = this.#cursor;
    const { model, forgeries } = this.#sides;
    const node = this.#node;
    const names = node.parts.map(({ name }) => name);
    const messages = model.inFlightMessages.forged(state.states[0]!, names).map((envelope) => {
      const input = this.#successors.inputsOf(state, node, envelope)[0]!;
      const known = this.#byInput.get(input);
      if (known) return known;
      const key = `${model.inFlightMessages.textOf(envelope)}\n${node.keyOf(input)}`;
      const message = this.#messages.intern(key, (id) => ({ id, trigger: { kind: "message", envelope }, input }));
      this.#byInput.set(input, message);
      return message;
    });
    // If the function has asked for another message type, the entries so far have too short a key.
    if (forgeries && forgeries.overheardTypes.size > this.#overheard.size) {
      this.#overheard = new Set(forgeries.overheardTypes);
      this.#table = this.#newTable();
    }
    return this.#lists.intern(messages.map(({ id }) => id).join(), (id) => ({ id, messages }));
  };

  #newTable(): RowTable<ForgedList> {
    const types = this.#overheard;
    const messages = types.size > 0 ? ({ message }: Envelope) => types.has(message.name) : undefined;
    const { model } = this.#sides.model.machine;
    const variables = (variable: Variable) => model.attacker?.knowledge.includes(variable) ?? false;
    return new RowTable(this.#cursor.layout, readSetOf(model, { messages, variables }));
  }
}
