/**
 * A node's view of a model state: everything that its steps depend on, as a string. In states with the same view, the
 * node has the same steps.
 */

import { cached } from "../../../base/support/index.ts";
import type { Machine, Parcel, State } from "../../../checker/interpreter/index.ts";
import { type Action, marksDuplicates, type Network, type Variable } from "../../../language/ir/index.ts";
import { comparedFields } from "../code/compared-fields.ts";
import type { Actor } from "../model/adversary.ts";
import { actionsOfNode, type ReadSet, readSetOf } from "./read-set.ts";

type VariableSlot = readonly [variable: Variable, owner?: string];

export class NodeView {
  readonly #machine: Machine;
  readonly #reads: ReadSet;
  /** The variables that the code exposes, and all others. Undefined if a step may depend on the whole state. */
  readonly #slots: { readonly shown: readonly VariableSlot[]; readonly others: readonly VariableSlot[] } | undefined;
  readonly #lists = new WeakMap<object, number>();
  readonly #marking: readonly Network[];
  readonly #marks = new WeakMap<object, number>();
  readonly #numbers = new Map<string, number>();

  /** `isIncluded` selects the actions that may be taken. */
  constructor(machine: Machine, actor: Actor, isIncluded: (action: Action) => boolean = () => true) {
    const { model } = machine;
    const reads = readSetOf(model, { actions: actionsOfNode(model, actor).filter(isIncluded), parts: actor.parts });
    const compared = comparedFields(model, actor);
    const slots = model.variables
      .flatMap((variable) => (variable.process?.members ?? [undefined]).map((owner): VariableSlot => [variable, owner]))
      .filter(([variable, owner]) => reads.hasVariable(variable, owner));
    const isShown = ([variable, owner]: VariableSlot) =>
      compared.some((field) => field.variable === variable && field.owner === owner);
    const isSimple = model.networks.every(({ discipline }) => discipline !== "synchronous") && !reads.isTotal;
    this.#machine = machine;
    this.#reads = reads;
    this.#marking = model.networks.filter(marksDuplicates);
    this.#slots = isSimple
      ? { shown: slots.filter(isShown), others: slots.filter((slot) => !isShown(slot)) }
      : undefined;
  }

  /**
   * Returns a key that is equal for states in which the node has the same steps, provided that its exposed variables
   * are equal. Undefined if that cannot be determined.
   */
  textOf(state: State): string | undefined {
    if (!this.#slots) return undefined;
    let text = this.#valuesOf(state, this.#slots.others);
    for (const { id } of this.#reads.counted)
      text += `${state.envelopes(id).reduce((sum, { count, duplicates }) => sum + count - duplicates, 0)};`;
    for (const { id } of this.#marking) text += `${this.#marksOf(state.envelopes(id))};`;
    if (!this.#reads.hasMessages) return text;
    for (const network of this.#machine.model.networks) text += `${this.#numberOf(network, state)};`;
    return text;
  }

  /** Like `textOf`, but also includes the exposed variables. */
  wholeTextOf(state: State): string | undefined {
    const text = this.textOf(state);
    return text === undefined ? undefined : `${text}${this.#valuesOf(state, this.#slots!.shown)}`;
  }

  /**
   * Returns an id for the relevant messages of a network. It is cached, because their text is long and many states
   * share one list.
   */
  #numberOf(network: Network, state: State): number {
    const parcels = state.envelopes(network.id);
    return cached(this.#lists, parcels, () => {
      let text = "";
      for (const { envelope, count } of parcels) {
        const { message, from, to, fields } = envelope;
        if (this.#reads.hasMessage(envelope))
          text += `${count}*${message.id} ${from}>${to} ${this.#machine.show(fields)};`;
        else if (this.#reads.hasRoomOf(envelope))
          text += `${count}*${network.discipline === "fifo" ? "" : message.id} ${from}>${to};`;
      }
      return cached(this.#numbers, text, () => this.#numbers.size);
    });
  }

  /** Returns an id for the duplicates in a network and the messages beside them. Receiving a duplicate frees no room. */
  #marksOf(parcels: readonly Parcel[]): number {
    return cached(this.#marks, parcels, () => {
      const marked = parcels.filter(({ duplicates }) => duplicates > 0);
      const text = parcels
        .filter(({ envelope: { from, to } }) =>
          marked.some(({ envelope }) => envelope.from === from && envelope.to === to),
        )
        .map(({ text, count, duplicates }) => `${count} ${duplicates} ${text}`)
        .join();
      return cached(this.#numbers, text, () => this.#numbers.size);
    });
  }

  #valuesOf(state: State, slots: readonly VariableSlot[]): string {
    let text = "";
    for (const [variable, owner] of slots) text += `${this.#machine.show(state.get(variable, owner))};`;
    return text;
  }
}

const faults: ReadonlySet<Action["kind"]> = new Set(["crash", "restart", "pause", "resume"]);

/** Whether an action is performed by the node's code, as opposed to a fault that happens to the node. */
export const isCodeAction = ({ kind }: Action): boolean => !faults.has(kind);
