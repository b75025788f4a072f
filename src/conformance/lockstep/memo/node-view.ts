/**
 * A node's view of a model state: everything that its steps depend on. This is its own variables, the global variables
 * and other processes' variables that its actions access, the messages that they query, and how full the networks are.
 * In states with the same view, the node has the same steps.
 */

import { cached } from "../../../base/source/index.ts";
import type { Envelope, Machine, State } from "../../../checker/interpreter/index.ts";
import type { Action, Message, Network, Variable } from "../../../language/ir/index.ts";
import { eachRead, eachStatement } from "../../logs/index.ts";
import { comparedFields } from "../code/compared-fields.ts";
import type { Actor } from "../model/adversary.ts";

type VariableSlot = readonly [variable: Variable, owner?: string];

export class NodeView {
  readonly #machine: Machine;
  readonly #names: ReadonlySet<string>;
  /** The variables that the code exposes, and all others. Undefined if a step may depend on the whole state. */
  readonly #slots: { readonly shown: readonly VariableSlot[]; readonly others: readonly VariableSlot[] } | undefined;
  /** The message types that actions query, regardless of sender. */
  readonly #messages: ReadonlySet<Message>;
  /** The networks on which the node's own messages matter, and those on which the number of messages matters. */
  readonly #own: ReadonlySet<Network>;
  readonly #counted: readonly Network[];
  readonly #lists = new WeakMap<object, number>();
  readonly #numbers = new Map<string, number>();

  /** `isIncluded` selects the actions that may be taken. */
  constructor(machine: Machine, actor: Actor, isIncluded: (action: Action) => boolean = () => true) {
    const { networks, actions, byzantine } = machine.model;
    const members = new Map(actor.parts.map(({ name, kind }) => [kind.name, name]));
    const own = actions
      .filter(({ process, kind }) => kind === "loss" || (process && members.has(process.name)))
      .filter(isIncluded);
    const found = mentionedBy(own);
    // The Byzantine set determines what counts as sent and which messages vanish.
    if (byzantine) found.variables.set(byzantine.variable, false);
    const compared = new Set(comparedFields(machine.model, actor).map(({ variable }) => variable));
    const isSimple = networks.every(({ discipline }) => discipline !== "synchronous") && !found.looksFurther;
    this.#machine = machine;
    this.#names = new Set(members.values());
    const slots = [...found.variables].flatMap(([variable, isOwn]): readonly VariableSlot[] => {
      const { process } = variable;
      if (!process) return [[variable]];
      const self = members.get(process.name);
      return (isOwn && self !== undefined ? [self] : process.members).map((owner) => [variable, owner]);
    });
    const isShown = ([variable, owner]: VariableSlot) =>
      compared.has(variable) && owner === members.get(variable.process?.name ?? "");
    this.#slots = isSimple
      ? { shown: slots.filter(isShown), others: slots.filter((slot) => !isShown(slot)) }
      : undefined;
    this.#messages = found.messages;
    // A set ignores duplicates, a queue preserves order, and a capacity may leave room for only some messages.
    this.#own = new Set(networks.filter(({ discipline, each }) => discipline !== "unordered" || each));
    this.#counted = networks.filter(({ capacity, each }) => capacity !== undefined && !each);
  }

  /**
   * Returns a key that is equal for states in which the node has the same steps, provided that its exposed variables
   * are equal. Undefined if that cannot be determined.
   */
  textOf(state: State): string | undefined {
    if (!this.#slots) return undefined;
    let text = this.#valuesOf(state, this.#slots.others);
    for (const { id } of this.#counted) text += `${state.envelopes(id).reduce((sum, { count }) => sum + count, 0)};`;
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
        if (this.#counts(envelope, network))
          text += `${count}*${message.id} ${from}>${to} ${this.#machine.show(fields)};`;
      }
      return cached(this.#numbers, text, () => this.#numbers.size);
    });
  }

  #valuesOf(state: State, slots: readonly VariableSlot[]): string {
    let text = "";
    for (const [variable, owner] of slots) text += `${this.#machine.show(state.get(variable, owner))};`;
    return text;
  }

  #counts({ message, from }: Envelope, network: Network): boolean {
    return this.#messages.has(message) || (this.#own.has(network) && this.#names.has(from));
  }
}

const faults: ReadonlySet<Action["kind"]> = new Set(["crash", "restart", "pause", "resume"]);

/** Whether an action is performed by the node's code, as opposed to a fault that happens to the node. */
export const isCodeAction = ({ kind }: Action): boolean => !faults.has(kind);

/**
 * Collects the variables that actions read or write, noting for each whether only the executing process's copy is
 * accessed.
 */
function mentionedBy(actions: readonly Action[]) {
  const variables = new Map<Variable, boolean>();
  const messages = new Set<Message>();
  const mention = (variable: Variable, isOwn: boolean) =>
    variables.set(variable, isOwn && (variables.get(variable) ?? true));
  let dependsOnWholeState = false;
  const reader = {
    read: mention,
    peek: (_kind: string, message?: Message) => {
      if (message) messages.add(message);
      else dependsOnWholeState = true;
    },
  };
  for (const { conditions, guard, bound, parameters, body, rounds } of actions) {
    dependsOnWholeState ||= rounds !== undefined;
    eachRead([conditions, guard, bound, parameters, body], reader);
    eachStatement(body, (statement) => {
      if (statement.kind === "send" && statement.from.kind !== "self") dependsOnWholeState = true;
      if (statement.kind !== "assign") return;
      const { root, path } = statement.place;
      mention(root.variable, root.owner?.kind === "self");
      eachRead(path, reader);
    });
  }
  return { variables, messages, looksFurther: dependsOnWholeState };
}
