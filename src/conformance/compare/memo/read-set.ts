/**
 * Read sets: the parts of a model state on which actions or expressions depend. Every cache and transition table is
 * keyed by one, so a part that is missing here can cause a false pass. Written variables count as read, because a cached
 * step records only the values that it changed.
 */

import { cached } from "../../../base/support/index.ts";
import type { Envelope } from "../../../checker/interpreter/index.ts";
import {
  type Action,
  type CodeHolder,
  type Expr,
  eachStatement,
  type Message,
  type Model,
  marksDuplicates,
  type Network,
  type Stmt,
  type Variable,
} from "../../../language/ir/index.ts";
import { eachRead } from "../../../traces/matching/index.ts";
import type { Actor } from "../model/adversary.ts";

export interface ReadSet {
  /** Whether the whole state is read. If so, the other members do not matter. */
  readonly isTotal: boolean;
  hasVariable(variable: Variable, owner: string | undefined): boolean;
  hasMessage(envelope: Envelope): boolean;
  /** Whether the room that a message takes up in its channel is read. */
  hasRoomOf(envelope: Envelope): boolean;
  /** Whether `hasMessage` or `hasRoomOf` can be true of any message. */
  readonly hasMessages: boolean;
  /** The networks whose number of messages is read. */
  readonly counted: readonly Network[];
}

/** What some code reads, whichever process runs it, as a set of the bits of a `ReadAnalysis`. */
export type Reads = bigint;

/** The code whose read set is wanted. */
export interface Reader {
  readonly actions?: readonly Action[];
  readonly conditions?: readonly Expr[];
  readonly reads?: Reads;
  /** The processes that run the code. */
  readonly parts?: Actor["parts"];
  /** Further variables and messages that the caller reads. */
  readonly variables?: (variable: Variable, owner: string | undefined) => boolean;
  readonly messages?: ((envelope: Envelope) => boolean) | undefined;
}

/** Returns a read set. It does not include the message that a handler receives, or that a fault affects. */
export function readSetOf(model: Model, reader: Reader): ReadSet {
  const { actions = [], parts = [], conditions = [] } = reader;
  const bits = readAnalysisOf(model);
  // The Byzantine set determines what counts as sent and which messages vanish.
  let reads = (reader.reads ?? 0n) | (model.byzantine ? bits.variable(model.byzantine.variable, false) : 0n);
  for (const action of actions) reads |= bits.ofAction(action);
  for (const condition of conditions) reads |= bits.ofExpression(condition);
  const has = (bit: Reads) => (reads & bit) !== 0n;
  const isOwn = (name: string | undefined) => parts.some((part) => part.name === name);
  const typesWith = (bitOf: (message: Message) => Reads) =>
    new Set(model.messages.filter((message) => has(bitOf(message))).map(({ id }) => id));
  const queried = typesWith((message) => bits.messages(message, false));
  const own = parts.length > 0 ? typesWith((message) => bits.messages(message, true)) : new Set();
  const hasLoopback = parts.length > 0 && has(bits.loopback);
  const hasOwnRoom = parts.length > 0 && has(bits.ownRoom);
  const networkOf = ({ message }: Envelope) => model.networks[message.network]!;
  return {
    isTotal: has(bits.total),
    hasVariable: (variable, owner) =>
      has(bits.variable(variable, false)) ||
      (isOwn(owner) && has(bits.variable(variable, true))) ||
      (reader.variables?.(variable, owner) ?? false),
    hasMessage: (envelope) =>
      queried.has(envelope.message.id) ||
      (own.has(envelope.message.id) && isOwn(envelope.from)) ||
      (hasLoopback && isOwn(envelope.from) && isOwn(envelope.to)) ||
      (reader.messages?.(envelope) ?? false),
    hasRoomOf: (envelope) =>
      isLimitedPerChannel(networkOf(envelope)) &&
      ((hasOwnRoom && isOwn(envelope.from)) || has(bits.room(envelope.message, envelope.from, envelope.to))),
    hasMessages:
      queried.size + own.size > 0 || hasLoopback || hasOwnRoom || has(bits.anyRoom) || reader.messages !== undefined,
    counted: model.networks.filter((network) => has(bits.count(network))),
  };
}

/** Returns the actions of a node's processes, and message loss, which can be part of a node's step. */
export const actionsOfNode = ({ actions }: Model, { parts }: Actor): readonly Action[] =>
  actions.filter(({ process, kind }) => kind === "loss" || parts.some((part) => part.kind.name === process?.name));

export const isLimitedPerChannel = ({ each, capacity }: Network): boolean => each && capacity !== undefined;

const analyses = new WeakMap<Model, ReadAnalysis>();

export const readAnalysisOf = (model: Model): ReadAnalysis => cached(analyses, model, () => new ReadAnalysis(model));

/**
 * Assigns a bit to each part of a model's state, and finds the bits that code reads. Parts are identified by name, so
 * the code may also come from the same model with larger bounds.
 */
export class ReadAnalysis {
  readonly #bits = new Map<string, Reads>();
  /** The whole state. */
  readonly total = this.#bit("total");
  /** The messages that the executing node has sent to itself. */
  readonly loopback = this.#bit("loopback");
  /** The room in all channels from the executing process. */
  readonly ownRoom = this.#bit("own room");
  /** The union of the bits that `room` has returned. */
  anyRoom: Reads = 0n;
  readonly #model: Model;
  readonly #known = new WeakMap<Action | Expr, Reads>();
  #urgent: Reads | undefined;

  constructor(model: Model) {
    this.#model = model;
  }

  /** The executing process's copy of a variable if `isOwn`, and otherwise all copies. */
  variable({ process, name }: Variable, isOwn: boolean): Reads {
    return this.#bit(`variable ${process?.name}.${name} ${isOwn}`);
  }

  /** The messages of a type that the executing process has sent if `isOwn`, and otherwise all of them. */
  messages({ name }: Message, isOwn: boolean): Reads {
    return this.#bit(`messages ${name} ${isOwn}`);
  }

  /** The room in one channel of the network that carries a message. */
  room({ network }: Message, from: string, to: string): Reads {
    const bit = this.#bit(`room ${network} ${from}>${to}`);
    this.anyRoom |= bit;
    return bit;
  }

  /** The number of messages in a network. */
  count({ id }: Network): Reads {
    return this.#bit(`count ${id}`);
  }

  ofAction(action: Action): Reads {
    return cached(this.#known, action, () => this.#ofAction(action, true));
  }

  ofExpression(expression: Expr): Reads {
    return cached(this.#known, expression, () => this.#ofCode(expression, true));
  }

  #bit(name: string): Reads {
    return cached(this.#bits, name, () => 1n << BigInt(this.#bits.size));
  }

  /** `isOwn` is false if the action is only tested for being enabled, for every process. */
  #ofAction(action: Action, isOwn: boolean): Reads {
    const { conditions, guard, bound, parameters, body, rounds, kind, affectedMessages = [], receives } = action;
    let reads = rounds ? this.total : this.#ofCode([conditions, guard, bound, parameters, body], isOwn);
    if (kind === "duplication") for (const message of affectedMessages) reads |= this.#ofDuplicate(message, isOwn);
    // Messages of other types matter too, because they may block a queue.
    if (receives && !isOwn) reads |= this.#ofNetwork(receives.message, false);
    eachStatement(body, (statement) => {
      if (statement.kind === "assign") {
        const { root } = statement.place;
        reads |= this.variable(root.variable, isOwn && root.owner?.kind === "self");
      } else if (statement.kind === "send") reads |= this.#ofSendStatement(statement, isOwn);
      else if (statement.kind === "discard") reads |= this.#ofNetwork(statement, false);
    });
    return reads;
  }

  /** Without a `total`, the duplicates that wait and the room in all networks decide whether there can be another. */
  #ofDuplicate(message: Message, isOwn: boolean): Reads {
    const isUnlimited = this.#model.faults.some(({ kind, total }) => kind === "duplication" && total === undefined);
    return isUnlimited && marksDuplicates(this.#model.networks[message.network]!)
      ? this.total
      : this.#ofSend(message, isOwn);
  }

  #ofSendStatement({ message, from }: Extract<Stmt, { kind: "send" }>, isOwn: boolean): Reads {
    if (message.isNotice) return this.#ofNetwork(message, false);
    return from.kind === "self" ? this.#ofSend(message, isOwn) : this.total;
  }

  #ofSend(message: Message, isOwn: boolean): Reads {
    const network = this.#model.networks[message.network]!;
    const { discipline, capacity, each, handshake } = network;
    if (handshake) return this.total;
    const count = capacity !== undefined && !each ? this.count(network) : 0n;
    // A send appends to a queue or a bag whatever it holds. A node can take from the same channel only if it is its own.
    if (isOwn && (discipline === "fifo" || (discipline === "unordered" && each)))
      return count | this.loopback | (isLimitedPerChannel(network) ? this.ownRoom : 0n);
    // A set ignores duplicates, and a capacity per channel counts the sender's own messages.
    const readsOwn = each || (isOwn ? discipline !== "unordered" : discipline === "set" && capacity !== undefined);
    return count | (readsOwn ? this.#ofNetwork(message, isOwn) : 0n);
  }

  #ofNetwork({ network }: Pick<Message, "network">, isOwn: boolean): Reads {
    const types = this.#model.messages.filter((message) => message.network === network);
    return types.reduce((reads, message) => reads | this.messages(message, isOwn), 0n);
  }

  #ofCode(code: CodeHolder, isOwn: boolean): Reads {
    let reads = 0n;
    eachRead(code, {
      read: (variable, isSelf) => {
        reads |= this.variable(variable, isOwn && isSelf);
      },
      peek: (kind, message, isFromSelf = false) => {
        if (message) reads |= this.messages(message, isOwn && isFromSelf);
        else reads |= kind === "urgent" ? this.#ofUrgentActions() : this.total;
      },
    });
    return reads;
  }

  #ofUrgentActions(): Reads {
    if (this.#urgent === undefined) {
      // An urgent action that itself tests for urgency gets this value.
      this.#urgent = this.total;
      const urgent = this.#model.actions.filter((action) => action.urgent);
      this.#urgent = urgent.reduce((reads, action) => reads | this.#ofAction(action, false), 0n);
    }
    return this.#urgent;
  }
}
