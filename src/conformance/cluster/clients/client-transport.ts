/**
 * Exchanges messages between clients and nodes. A client may act as a model process that has no code, in which case its
 * sends and receives are written to its own trace.
 */

import type { Json, VectorClock } from "../../../base/log/index.ts";
import { isRecord, type Outgoing, type TypedData, viewOf } from "../../protocol/runtime/index.ts";
import { maxValueSize } from "../network/channel.ts";
import type { RequestProgress } from "../node/request-tracker.ts";
import type { System } from "../node/system.ts";
import type { Shape } from "../outside/shape.ts";
import type { NodeTrace } from "../traces/node-trace.ts";
import type { NoEffectNotice } from "./attempts.ts";
import { type ConnectionSettings, NodeLinks } from "./node-links.ts";

/**
 * What a client receives: a message from a node, a confirmation of its request, or the reason why the request was
 * rejected.
 */
type NodeAnswer =
  | NodeMessage
  | Confirmation
  | { readonly problem: string }
  | OversizedNotice
  | NoEffectNotice
  | { readonly warning: string };
/** Takes the place of a message that is too large to send. */
type OversizedNotice = { readonly oversized: string; readonly type: string };
/** A node's confirmation of a request. */
type Confirmation = RequestProgress & { readonly taken: true; readonly id?: number };
interface NodeMessage {
  readonly message: Json;
  readonly clock?: VectorClock;
}

const answerShape: Shape<NodeAnswer> = (value) => (isRecord(value) ? (value as NodeAnswer) : undefined);

export interface ClientTransportSettings {
  readonly system: System;
  readonly reach: ConnectionSettings;
  /** Returns the trace of a client that acts as a model process, if it has one. */
  traceOf(name: string): NodeTrace | undefined;
  /** Receives every incoming message, for any client. */
  hear(outgoing: Outgoing): void;
  /** Receives the notices about requests that were sent with an `attempt`. */
  noEffect?(client: string, node: string, notice: NoEffectNotice): void;
  /** Receives every request that is handed to the network. */
  sent?(outgoing: Outgoing): void;
  /** Milliseconds. A node has at least this long to confirm a request. */
  readonly answerTimeout: number;
}

/** In milliseconds: how long a node has to confirm a request, and the polling interval. */
const timing = { taking: 10_000, looking: 20 };

/** In bytes. The rest of a frame is left for the client's name and clock. */
const maxRequestSize = maxValueSize.client - 1024;

export class ClientTransport {
  readonly links: NodeLinks<object, NodeAnswer>;
  /** The answers that were too large to send, by message type. */
  readonly oversized = new Map<string, { readonly command: string; readonly reason: string }>();
  readonly #settings: ClientTransportSettings;
  #attemptCount = 0;
  readonly #listening = new Set<string>();
  /** For each client, the request that is waiting for confirmation. */
  readonly #waiting = new Map<string, { readonly id: number; refuse(problem: string): void }>();
  /** Progress listeners by request id, kept for as long as progress may be reported. */
  readonly #observers = new Map<number, (progress: RequestProgress) => void>();
  #lastId = 0;

  constructor(settings: ClientTransportSettings) {
    this.#settings = settings;
    this.links = new NodeLinks(settings.system.name, settings.reach, answerShape);
  }

  /** Validates a request as the node would, so that an invalid one is never sent. */
  validate({ to, message }: Outgoing): string | undefined {
    const { system } = this.#settings;
    const packed = system.codec.send(message);
    const size = Buffer.byteLength(JSON.stringify(packed));
    if (size > maxRequestSize)
      return `\`${message.type}\` has ${size} bytes, and the limit is ${maxRequestSize}; send the data in pieces`;
    const read = system.codec.read(packed);
    const { kinds = [] } = system.nodeCalled(to) ?? {};
    return isRecord(read) ? system.outside.validateRequest(kinds, { ...read, type: message.type }) : undefined;
  }

  /** Returns a new number for `send`. */
  nextAttempt(): number {
    return ++this.#attemptCount;
  }

  /**
   * Returns whether the request was handed to the network; if not, nothing has happened. With an `id`, the node reports
   * the request's progress. With an `attempt`, a node that may refuse it says if the request had no effect.
   */
  send({ to, message }: Outgoing, { id, attempt }: { readonly id?: number; readonly attempt?: number } = {}): boolean {
    const { system, traceOf } = this.#settings;
    const client = message.from;
    const node = system.nodeCalled(to)?.me.name ?? to;
    this.#listen(client);
    if (!this.links.reaches(node)) return false;
    this.#settings.sent?.({ to, message });
    const trace = this.#isModelProcess(client) ? traceOf(client) : undefined;
    if (trace && system.outside.isMessage(message.type))
      trace.write(trace.stamp([{ action: null, msg: { sent: [this.#viewOf({ to, message })] } }], undefined));
    const clock = trace ? { clock: trace.clock } : {};
    return this.links.ask(node, client, {
      message: system.codec.send(message),
      ...clock,
      ...(id === undefined ? {} : { confirm: true, id }),
      ...(system.capacity || system.requests ? { attempt } : {}),
    });
  }

  /** Reconnects immediately if the node is known to be running. Returns whether a connection is expected shortly. */
  seek = (to: string): boolean => this.links.seek(this.#settings.system.nodeCalled(to)?.me.name ?? to);

  /** The number of times that the connection to this process's node has been lost. */
  cutsOf = (to: string): number => this.links.cutsOf(this.#settings.system.nodeCalled(to)?.me.name ?? to);

  /**
   * Sends a request. Resolves once the node has confirmed it and its immediate answers have arrived, or with the reason
   * if it was not confirmed.
   */
  async ask(outgoing: Outgoing, observe: (progress: RequestProgress) => void): Promise<string | undefined> {
    const { to, message } = outgoing;
    const node = this.#settings.system.nodeCalled(to)?.me.name ?? to;
    const end = performance.now() + Math.max(timing.taking, this.#settings.answerTimeout);
    const pause = () => new Promise((resolve) => setTimeout(resolve, timing.looking));
    let reply: { readonly problem: string | undefined } | undefined;
    const id = ++this.#lastId;
    const refuse = (problem: string) => {
      reply = { problem };
    };
    this.#waiting.set(message.from, { id, refuse });
    this.#observers.set(id, (progress) => {
      reply ??= { problem: undefined };
      if (progress.timer === undefined) this.#observers.delete(id);
      observe(progress);
    });
    while (!this.send(outgoing, { id })) {
      if (performance.now() > end || !this.links.living.includes(node)) return "the node is not reachable";
      this.seek(to);
      await pause();
    }
    const cuts = this.links.cutsOf(node);
    while (!reply && performance.now() < end && this.links.cutsOf(node) === cuts) await pause();
    this.#waiting.delete(message.from);
    return reply ? reply.problem : "it may or may not have arrived";
  }

  /** Passes the messages for clients that have sent nothing to `hear`. Such a client has no trace. */
  overhear(hear: (outgoing: Outgoing) => void): void {
    this.links.listenToOthers((to, from, answer) => {
      const message = "message" in answer ? this.#decode(to, from, answer.message) : undefined;
      if (message) hear({ to, message });
    });
  }

  close(): void {
    this.links.close();
  }

  #viewOf = (outgoing: Outgoing) => viewOf(outgoing, this.#settings.system.nodes[0]?.names.views);

  #isModelProcess = (name: string): boolean =>
    [...this.#settings.system.clients.values()].some((members) => members.includes(name));

  #listen(client: string): void {
    if (this.#listening.has(client)) return;
    this.#listening.add(client);
    this.links.listen(client, (from, answer) => {
      if ("taken" in answer) this.#observers.get(answer.id ?? this.#waiting.get(client)?.id ?? 0)?.(answer);
      else if ("problem" in answer) this.#refuse(client, from, answer.problem);
      else if ("oversized" in answer) this.#noteOversized(from, answer);
      else if ("attempt" in answer) this.#settings.noEffect?.(client, from, answer);
      else if ("warning" in answer) this.#noteWarning(from, answer.warning);
      else this.#receive(client, from, answer);
    });
  }

  /**
   * Handles a rejection that `validate` did not predict, which means that the node runs a different version of the
   * code.
   */
  #refuse(client: string, node: string, problem: string): void {
    const wait = this.#waiting.get(client);
    if (wait) wait.refuse(problem);
    else this.#settings.reach.printLine?.(`${node} rejected a request from ${client}: ${problem}`);
  }

  #noteWarning(node: string, warning: string): void {
    const { reach } = this.#settings;
    if (!reach.isRunning) reach.printLine?.(`${node} ${warning}`);
  }

  #noteOversized(node: string, { type, oversized }: OversizedNotice): void {
    const { reach } = this.#settings;
    const reason = `${node} ${oversized}`;
    // The user already sees the output of nodes that this program started.
    if (!reach.isRunning && !this.oversized.has(type)) reach.printLine?.(reason);
    this.oversized.set(type, { command: type, reason });
  }

  #decode(client: string, from: string, packed: Json): Outgoing["message"] | undefined {
    const { system } = this.#settings;
    const read = system.codec.read(packed);
    if (!isRecord(read) || typeof read.type !== "string") {
      this.#settings.reach.printLine?.(`${from} sent ${client} a message that cannot be decoded`);
      return undefined;
    }
    const sender = String(read.from);
    return { ...(read as TypedData), from: system.nodeCalled(sender)?.me.name === from ? sender : from };
  }

  #receive(client: string, from: string, { message: packed, clock }: NodeMessage): void {
    const { system, traceOf, hear } = this.#settings;
    const message = this.#decode(client, from, packed);
    if (!message) return;
    const trace = this.#isModelProcess(client) ? traceOf(client) : undefined;
    if (trace) {
      const isOfModel = system.outside.isMessage(message.type);
      const events = isOfModel ? [{ action: null, msg: { received: this.#viewOf({ to: client, message }) } }] : [];
      trace.write(trace.stamp(events, clock));
    }
    hear({ to: client, message });
  }
}
