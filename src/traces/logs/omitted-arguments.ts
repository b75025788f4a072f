/** Finds the arguments that no event of a log supplies. The search gives them any value that fits. */

import { cached } from "../../base/support/index.ts";
import type { Action } from "../../language/ir/index.ts";
import { actionName } from "./action-text.ts";
import type { Item } from "./log/items.ts";
import type { Move } from "./search-node.ts";

export class OmittedArguments {
  /** By the id of each action that explains an event: its arguments that have not been supplied so far. */
  readonly #omitted = new Map<number, { readonly action: Action; names: readonly string[] }>();
  readonly #hasFields: boolean;

  /** With `hasFields`, the arguments of a handler are the fields of its message, as in a mapping's `read`. */
  constructor(hasFields = false) {
    this.#hasFields = hasFields;
  }

  /** Each as in `refund(cents)`, in the order of the model. */
  get all(): readonly string[] {
    const entries = [...this.#omitted.values()].sort((one, other) => one.action.id - other.action.id);
    return [
      ...new Set(
        entries.flatMap(({ action, names }) => (names.length > 0 ? `${actionName(action)}(${names.join(", ")})` : [])),
      ),
    ];
  }

  follow({ item, steps }: Move): void {
    for (const { label } of steps) this.supply(label.action, item);
  }

  /** Records the arguments that a line has for an action. */
  supply(action: Action, item: Item | undefined): void {
    if (item?.kind !== "event") return;
    const { args, msg } = item.event;
    const entry = cached(this.#omitted, action.id, () => ({ action, names: this.#argumentsOf(action) }));
    if (entry.names.length > 0)
      entry.names = entry.names.filter(
        (name) => (action.receives ? msg?.received?.fields : args)?.[name] === undefined,
      );
  }

  /** Adds the events that another has followed. */
  add(other: OmittedArguments): void {
    for (const [id, { action, names }] of other.#omitted) {
      const entry = cached(this.#omitted, id, () => ({ action, names }));
      entry.names = entry.names.filter((name) => names.includes(name));
    }
  }

  #argumentsOf({ kind, parameters, receives }: Action): readonly string[] {
    if (receives) return this.#hasFields ? receives.message.fields.map(({ name }) => name) : [];
    return kind === "action" ? parameters.map(({ local }) => local.name) : [];
  }
}
