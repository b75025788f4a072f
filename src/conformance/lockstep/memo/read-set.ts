/**
 * Static read sets: the parts of a model state on which actions or conditions depend. Every cache and transition table
 * is keyed by one, so a part that is missing here can cause a false pass. Written variables count as read, because a
 * cached step records only the values that it changed.
 */

import type { Envelope } from "../../../checker/interpreter/index.ts";
import type { Action, Expr, Message, Model, Network, Variable } from "../../../language/ir/index.ts";
import { eachRead, eachStatement } from "../../logs/index.ts";
import type { Actor } from "../model/adversary.ts";

export interface ReadSet {
  /** Whether the whole state is read. If so, the other members do not matter. */
  readonly isTotal: boolean;
  hasVariable(variable: Variable, owner: string | undefined): boolean;
  hasMessage(envelope: Envelope): boolean;
  /** Whether `hasMessage` can be true of any message. */
  readonly hasMessages: boolean;
  /** The networks whose number of messages is read. */
  readonly counted: readonly Network[];
}

/** The code whose read set is wanted. */
export interface Reader {
  readonly actions?: readonly Action[];
  /** The processes that take the actions. */
  readonly parts?: Actor["parts"];
  readonly conditions?: readonly Expr[];
  /** Further variables and messages that the caller reads. */
  readonly variables?: (variable: Variable, owner: string | undefined) => boolean;
  readonly messages?: ((envelope: Envelope) => boolean) | undefined;
}

/** Returns a read set. It does not include the message that a handler receives, or that a fault affects. */
export function readSetOf(model: Model, reader: Reader): ReadSet {
  const { actions = [], parts = [], conditions = [] } = reader;
  const uses = new Uses(model);
  for (const action of actions) uses.addAction(action, true);
  uses.addReads(conditions, false);
  // The Byzantine set determines what counts as sent and which messages vanish.
  if (model.byzantine) uses.variables.set(model.byzantine.variable, "all");
  const isOwn = (name: string | undefined) => parts.some((part) => part.name === name);
  const sentOn = model.networks.filter(({ id }) => uses.sentOn.has(id));
  // A set ignores duplicates, a queue preserves order, and a capacity per channel counts the sender's own messages.
  const ownOn = new Set(
    sentOn.filter(({ discipline, each }) => discipline !== "unordered" || each).map(({ id }) => id),
  );
  return {
    isTotal: uses.isTotal,
    hasVariable(variable, owner) {
      const use = uses.variables.get(variable);
      return use === "all" || (use === "own" && isOwn(owner)) || (reader.variables?.(variable, owner) ?? false);
    },
    hasMessage: (envelope) =>
      uses.queried.has(envelope.message) ||
      (ownOn.has(envelope.message.network) && isOwn(envelope.from)) ||
      (reader.messages?.(envelope) ?? false),
    hasMessages: uses.queried.size + ownOn.size > 0 || reader.messages !== undefined,
    counted: sentOn.filter(({ capacity, each }) => capacity !== undefined && !each),
  };
}

/** Returns the actions of a node's processes, and message loss, which can be part of a node's step. */
export const actionsOfNode = ({ actions }: Model, { parts }: Actor): readonly Action[] =>
  actions.filter(({ process, kind }) => kind === "loss" || parts.some((part) => part.kind.name === process?.name));

/** Collects what code uses. */
class Uses {
  /** `own` if only the executing process's copy is used. */
  readonly variables = new Map<Variable, "own" | "all">();
  /** The message types that are read regardless of their sender. */
  readonly queried = new Set<Message>();
  /** The ids of the networks to which messages are added. */
  readonly sentOn = new Set<number>();
  isTotal = false;
  readonly #model: Model;
  #hasUrgent = false;

  constructor(model: Model) {
    this.#model = model;
  }

  /** `isOwn` is false if the action is only tested for being enabled, for every process. */
  addAction(action: Action, isOwn: boolean): void {
    const { conditions, guard, bound, parameters, body, rounds, kind, affectedMessages = [], receives } = action;
    this.isTotal ||= rounds !== undefined;
    this.addReads([conditions, guard, bound, parameters, body], isOwn);
    if (kind === "duplication") for (const { network } of affectedMessages) this.sentOn.add(network);
    if (receives && !isOwn) this.#queryNetworkOf(receives.message);
    eachStatement(body, (statement) => {
      if (statement.kind === "assign") {
        const { root, path } = statement.place;
        this.#addVariable(root.variable, isOwn && root.owner?.kind === "self");
        this.addReads([root.owner, path], isOwn);
      } else if (statement.kind === "send") {
        const { network } = statement.message;
        this.isTotal ||= statement.from.kind !== "self" || this.#model.networks[network]!.handshake === true;
        if (isOwn) this.sentOn.add(network);
        else if (this.#model.networks[network]!.capacity !== undefined) this.#queryNetworkOf(statement.message);
      }
    });
  }

  addReads(code: unknown, isOwn: boolean): void {
    eachRead(code, {
      read: (variable, isSelf) => this.#addVariable(variable, isOwn && isSelf),
      peek: (kind, message) => {
        if (message) this.queried.add(message);
        else if (kind === "urgent") this.#addUrgentActions();
        else this.isTotal = true;
      },
    });
  }

  #addVariable(variable: Variable, isOwn: boolean): void {
    this.variables.set(variable, isOwn && this.variables.get(variable) !== "all" ? "own" : "all");
  }

  #addUrgentActions(): void {
    if (this.#hasUrgent) return;
    this.#hasUrgent = true;
    for (const action of this.#model.actions) if (action.urgent) this.addAction(action, false);
  }

  /** Other message types matter too: they may block a queue or use up its capacity. */
  #queryNetworkOf({ network }: Message): void {
    for (const message of this.#model.messages) if (message.network === network) this.queried.add(message);
  }
}
