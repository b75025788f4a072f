/**
 * What a node's steps depend on in the model: variables of its own, those of the whole model, of other processes where an action
 * looks at them, messages that are asked for, and how full the networks are. Where all of that is the same, the model can do the
 * same.
 */

import { cached } from "../../../base/source/index.ts";
import type { Envelope, Machine, State } from "../../../checker/interpreter/index.ts";
import type { Action, Message, Network, Variable } from "../../../language/ir/index.ts";
import { eachRead, eachStatement } from "../../logs/index.ts";
import { comparedFields } from "../code/compared-fields.ts";
import type { Actor } from "../model/adversary.ts";

type Place = readonly [variable: Variable, owner?: string];

export class NodeView {
  private readonly machine: Machine;
  private readonly names: ReadonlySet<string>;
  /** Variables that the code shows, and all others; undefined where a step may depend on everything. */
  private readonly places: { readonly shown: readonly Place[]; readonly others: readonly Place[] } | undefined;
  /** Those that actions ask for, whoever has sent them. */
  private readonly messages: ReadonlySet<Message>;
  /** Networks of which a node's own messages count, and those of which the number of messages does. */
  private readonly own: ReadonlySet<Network>;
  private readonly counted: readonly Network[];
  private readonly lists = new WeakMap<object, number>();
  private readonly numbers = new Map<string, number>();

  /** `isMeant`: which actions may be taken. */
  constructor(machine: Machine, actor: Actor, isMeant: (action: Action) => boolean = () => true) {
    const { networks, actions, byzantine } = machine.model;
    const members = new Map(actor.parts.map(({ name, kind }) => [kind.name, name]));
    const own = actions
      .filter(({ process, kind }) => kind === "loss" || (process && members.has(process.name)))
      .filter(isMeant);
    const found = mentionedBy(own);
    // Who is byzantine decides what counts as sent, and which messages vanish.
    if (byzantine) found.variables.set(byzantine.variable, false);
    const compared = new Set(comparedFields(machine.model, actor).map(({ variable }) => variable));
    const isSimple = networks.every(({ discipline }) => discipline !== "synchronous") && !found.looksFurther;
    this.machine = machine;
    this.names = new Set(members.values());
    const places = [...found.variables].flatMap(([variable, isOwn]): readonly Place[] => {
      const { process } = variable;
      if (!process) return [[variable]];
      const self = members.get(process.name);
      return (isOwn && self !== undefined ? [self] : process.members).map((owner) => [variable, owner]);
    });
    const isShown = ([variable, owner]: Place) =>
      compared.has(variable) && owner === members.get(variable.process?.name ?? "");
    this.places = isSimple
      ? { shown: places.filter(isShown), others: places.filter((place) => !isShown(place)) }
      : undefined;
    this.messages = found.messages;
    // What is in a set already is not sent again, a queue keeps the order, and there may be room for some messages only.
    this.own = new Set(networks.filter(({ discipline, each }) => discipline !== "unordered" || each));
    this.counted = networks.filter(({ capacity, each }) => capacity !== undefined && !each);
  }

  /** Equal for states in which the node can do the same, if its code shows the same; undefined when nobody can tell. */
  textOf(state: State): string | undefined {
    if (!this.places) return undefined;
    let text = this.valuesOf(state, this.places.others);
    for (const { id } of this.counted) text += `${state.envelopes(id).reduce((sum, { count }) => sum + count, 0)};`;
    for (const network of this.machine.model.networks) text += `${this.numberOf(network, state)};`;
    return text;
  }

  /** The same, whatever its code shows. */
  wholeTextOf(state: State): string | undefined {
    const text = this.textOf(state);
    return text === undefined ? undefined : `${text}${this.valuesOf(state, this.places!.shown)}`;
  }

  /** For the messages that count. Their text is long, and many states share one list of them. */
  private numberOf(network: Network, state: State): number {
    const parcels = state.envelopes(network.id);
    return cached(this.lists, parcels, () => {
      let text = "";
      for (const { envelope, count } of parcels) {
        const { message, from, to, fields } = envelope;
        if (this.counts(envelope, network))
          text += `${count}*${message.id} ${from}>${to} ${this.machine.show(fields)};`;
      }
      return cached(this.numbers, text, () => this.numbers.size);
    });
  }

  private valuesOf(state: State, places: readonly Place[]): string {
    let text = "";
    for (const [variable, owner] of places) text += `${this.machine.show(state.get(variable, owner))};`;
    return text;
  }

  private counts({ message, from }: Envelope, network: Network): boolean {
    return this.messages.has(message) || (this.own.has(network) && this.names.has(from));
  }
}

const faults: ReadonlySet<Action["kind"]> = new Set(["crash", "restart", "pause", "resume"]);

/** Not of those that befall a node, whatever its code does. */
export const isOfCode = ({ kind }: Action): boolean => !faults.has(kind);

/** The variables that actions read or write, with whether they are always those of the process at hand. */
function mentionedBy(actions: readonly Action[]) {
  const variables = new Map<Variable, boolean>();
  const messages = new Set<Message>();
  const mention = (variable: Variable, isOwn: boolean) =>
    variables.set(variable, isOwn && (variables.get(variable) ?? true));
  let looksFurther = false;
  const reader = {
    read: mention,
    peek: (_kind: string, message?: Message) => {
      if (message) messages.add(message);
      else looksFurther = true;
    },
  };
  for (const { conditions, guard, bound, parameters, body, rounds } of actions) {
    looksFurther ||= rounds !== undefined;
    eachRead([conditions, guard, bound, parameters, body], reader);
    eachStatement(body, (statement) => {
      if (statement.kind === "send" && statement.from.kind !== "self") looksFurther = true;
      if (statement.kind !== "assign") return;
      const { root, path } = statement.place;
      mention(root.variable, root.owner?.kind === "self");
      eachRead(path, reader);
    });
  }
  return { variables, messages, looksFurther };
}
