/**
 * Validates the inputs that a node receives from outside against the model's messages and actions. As in a log, the
 * model's bounds are not checked, and a symmetric type accepts any value.
 */

import { closest } from "../../base/source/index.ts";
import type { Field, Model, ProcessKind } from "../../language/ir/index.ts";
import { ConversionError, type NameResolver, readFields } from "../../traces/logs/index.ts";
import { ImplementationError, type Projections, projectFields, type TypedData } from "../protocol/runtime/index.ts";

/** The inputs that a node's code declares as always available. */
export interface OwnInputs {
  /** The node's name, and the names of its other processes. */
  readonly names: readonly string[];
  readonly types: ReadonlySet<string>;
}

/** Returns the process types that have no code and send messages to types that do. */
export function clientTypesOf({ messages }: Model, hasCode: (kind: ProcessKind) => boolean): readonly ProcessKind[] {
  const sent = messages.filter(({ to, isNotice }) => !isNotice && to.kinds.some(hasCode));
  const senders = new Set(sent.flatMap(({ from }) => from.kinds));
  return [...senders].filter((kind) => !hasCode(kind));
}

export class OutsideInputs {
  readonly #model: Model;
  readonly #hasCode: (kind: ProcessKind) => boolean;
  readonly #own: readonly OwnInputs[];
  readonly #views: Projections | undefined;
  readonly #resolver: NameResolver;

  /** Nodes that are not in `own` take the model's actions as inputs. */
  constructor(model: Model, codeKinds: ReadonlySet<string>, own: readonly OwnInputs[], views?: Projections) {
    this.#views = views;
    this.#model = model;
    this.#own = own;
    this.#hasCode = ({ name }) => codeKinds.has(name);
    const allProcesses = new Set(model.processes.flatMap(({ members }) => members));
    const anyClient = model.processes.find((kind) => !this.#hasCode(kind))?.members[0];
    this.#resolver = {
      // There may be more clients than the model has.
      process: (name) => (allProcesses.has(name) ? name : (anyClient ?? name)),
      member: ({ members }) => members[0] ?? "",
      absentIsNone: true,
    };
  }

  isMessage = (type: string): boolean => this.#model.messages.some(({ name }) => name === type);

  /** Suggests a correction if neither the model nor the code has an input with this name. */
  misspelt(type: string): string | undefined {
    const { messages, actions } = this.#model;
    const known = [...messages, ...actions].map(({ name }) => name).concat(...this.#own.map(({ types }) => [...types]));
    return known.includes(type) ? undefined : closest(type, known);
  }

  clientTypes = (): readonly ProcessKind[] => clientTypesOf(this.#model, this.#hasCode);

  /**
   * Returns the processes without code that may send a message, and the nodes that may receive it. For a model action,
   * the receivers are the nodes that have it.
   */
  correspondents(type: string): { readonly senders: readonly string[]; readonly receivers: readonly string[] } {
    const { messages, actions } = this.#model;
    const membersOf = (kinds: readonly ProcessKind[]) => kinds.flatMap(({ members }) => members);
    const message = messages.find(({ name }) => name === type);
    if (message) {
      const senders = message.from.kinds.filter((kind) => !message.isNotice && !this.#hasCode(kind));
      const receivers = senders.length > 0 ? message.to.kinds.filter(this.#hasCode) : [];
      return { senders: membersOf(senders), receivers: membersOf(receivers) };
    }
    const own = actions.filter(({ name, kind }) => kind === "action" && name === type);
    const kinds = own.flatMap(({ process }) => (process && this.#hasCode(process) ? [process] : []));
    const silent = membersOf([...new Set(kinds)]).filter(
      (name) => !this.#own.some(({ names }) => names.includes(name)),
    );
    const others = this.#own.flatMap(({ names, types }) => (types.has(type) ? names.slice(0, 1) : []));
    return { senders: [], receivers: [...silent, ...others] };
  }

  /** Returns an example of each possible request in the syntax that users type, such as `c1: Request server`. */
  examples(): readonly string[] {
    const messages = this.#model.messages.map(({ name, fields }) => ({ name, fields }));
    const own = this.#model.actions.filter(({ kind }) => kind === "action");
    const actions = own.map(({ name, parameters }) => ({ name, fields: parameters.map(({ local }) => local) }));
    const types = new Set(this.#own.flatMap(({ types }) => [...types]));
    for (const { name } of [...messages, ...actions]) types.delete(name);
    const others = [...types].map((name) => ({ name, fields: [] }));
    return [...messages, ...actions, ...others].flatMap(({ name, fields }) => {
      const { senders, receivers } = this.correspondents(name);
      if (receivers.length === 0) return [];
      const givenFields = fields.map((field) => `${field.name}=…`);
      return [[...senders.slice(0, 1).map((sender) => `${sender}:`), name, ...givenFields, receivers[0]].join(" ")];
    });
  }

  /** Validates a message from another node to a node with these process types. */
  validateMessage(kinds: readonly string[], { type, from, ...given }: TypedData): string | undefined {
    const { to, ...fields } = kinds.length > 1 ? given : { ...given, to: undefined };
    const message = this.#model.messages.find(({ name }) => name === type);
    if (!message) return `the model has no message ${type}`;
    if (!message.from.kinds.some(({ members }) => members.includes(String(from))))
      return `${type} cannot be sent by ${from}`;
    const receivers = message.to.kinds.filter(({ name }) => kinds.includes(name));
    if (receivers.length === 0) return `${type} cannot be sent to ${kinds.join(", ")}`;
    if (kinds.length > 1 && !receivers.some(({ members }) => members.includes(String(to))))
      return `${type} cannot be sent to ${to}`;
    return this.#validateFields(message.fields, fields, type);
  }

  /** Validates a client request. Requests that the model does not have are left to the code. */
  validateRequest(kinds: readonly string[], { type, from: _, ...fields }: TypedData): string | undefined {
    if (type === "start" || type === "restart") return `a client cannot request a ${type}`;
    const message = this.#model.messages.find(({ name }) => name === type);
    if (message?.isNotice) return `a client cannot request a ${type}`;
    if (message) {
      if (message.from.kinds.every(this.#hasCode)) return `${type} is sent by nodes, not by clients`;
      if (!message.to.kinds.some(({ name }) => kinds.includes(name)))
        return `${type} cannot be sent to ${kinds.join(", ")}`;
      return this.#validateFields(message.fields, fields, type);
    }
    const action = this.#model.actions.find(
      ({ name, process, kind }) => kind === "action" && name === type && kinds.includes(process?.name ?? ""),
    );
    const parameters = action?.parameters.map(({ local }) => local) ?? [];
    const givenFields = parameters.filter(({ name }) => name in fields);
    return this.#validateFields(
      givenFields,
      Object.fromEntries(givenFields.map(({ name }) => [name, fields[name]])),
      type,
    );
  }

  #validateFields(fields: readonly Field[], given: object, type: string): string | undefined {
    try {
      readFields(fields, projectFields(this.#views, type, given), this.#resolver);
      return undefined;
    } catch (problem) {
      if (problem instanceof ConversionError || problem instanceof ImplementationError)
        return `invalid ${type}: ${problem.message}`;
      throw problem;
    }
  }
}
