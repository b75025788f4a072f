/**
 * A node's server: it listens at the node's address, admits connections that know the key, and forwards what peers and
 * clients send. A connection that sends invalid data gets an error and is closed. The number of connections and the
 * memory per connection are limited.
 */
import type { Socket } from "node:net";
import type { Server, TLSSocket } from "node:tls";
import type { Json } from "../../../base/log/index.ts";
import { reasonOf } from "../../../files/index.ts";
import type { Identity } from "../disk/node-log.ts";
import type { Failure } from "../outside/failure.ts";
import { type Address, showAddress } from "./addresses.ts";
import {
  Channel,
  type ChannelEvents,
  maxValueSize,
  maxWaiting,
  type OnOversized,
  type Timeouts,
  timeouts,
} from "./channel.ts";
import { type Greeted, receiveHello } from "./hello.ts";
import { createKeyedServer, whyCallerIsRejected } from "./tls.ts";

/** Sends an answer over a client's connection. */
export type Answer = (value: unknown, onOversized?: OnOversized) => void;

export interface ConnectionHandlers {
  /** Handles a peer's value. Returns false if it is not a valid message. */
  message(from: string, value: Json): boolean;
  /** Handles a client's value. Returns false if it is not a valid request. */
  request(value: Json, answer: Answer): boolean;
  /** A client program has connected and can receive answers. */
  connected?(answer: Answer): void;
  /** The connection for these answers has closed. */
  disconnected(answer: Answer): void;
  /** A peer's connection has closed, and no newer one has replaced it. */
  lost?(peer: string): void;
  /** Whether to close a peer's connection without an answer, as if the network were cut. */
  isCut?(peer: string): boolean;
  /** The size of the node's data, which it reports to a peer that connects. */
  size?(): number | undefined;
  printLine(text: string): void;
}

export interface Quotas extends Timeouts {
  /** The maximum numbers of unidentified connections and of client connections. Each peer has one connection. */
  readonly strangers: number;
  readonly clients: number;
  /** The maximum bytes of a peer's message (default: `maxValueSize.peer`). */
  readonly message?: number;
}
export const defaultQuotas: Quotas = { ...timeouts, strangers: 64, clients: 256 };

/** The quotas for this size of a peer's message. A size above the default gets more time to arrive. */
export const quotasFor = (message: number): Quotas => ({
  ...defaultQuotas,
  message,
  value: timeouts.value * Math.max(1, message / maxValueSize.peer),
});

export class NodeServer {
  readonly #identity: Identity;
  readonly #handlers: ConnectionHandlers;
  readonly #limits: Quotas;
  readonly #server: Server;
  /** The TCP connections of callers that have not been admitted, in order of arrival. */
  readonly #strangers = new Set<Socket>();
  readonly #clients = new Set<Channel>();
  readonly #peers = new Map<string, Channel>();
  readonly #logged = new Set<string>();

  constructor(identity: Identity, key: Uint8Array, handlers: ConnectionHandlers, limits: Quotas = defaultQuotas) {
    this.#identity = identity;
    this.#handlers = handlers;
    this.#limits = limits;
    this.#server = createKeyedServer(key)
      .on("connection", (socket: Socket) => this.#holdStranger(socket))
      .on("secureConnection", (socket: TLSSocket) => this.#greet(socket))
      .on("tlsClientError", (error: Error) => {
        const reason = whyCallerIsRejected(error);
        if (reason !== undefined) this.#logOnce(reason);
      });
  }

  listen(address: Address): Promise<Failure | undefined> {
    return new Promise((resolve) => {
      this.#server.on("error", (error) =>
        resolve({ about: "address", failure: `cannot listen on ${showAddress(address)}: ${reasonOf(error)}` }),
      );
      this.#server.listen(address.port, address.host, () => resolve(undefined));
    });
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#strangers) socket.destroy();
    for (const channel of [...this.#clients, ...this.#peers.values()]) channel.close();
  }

  /** Closes a peer's connection, if it has one. */
  dropPeer(peer: string): void {
    const channel = this.#peers.get(peer);
    if (channel) this.#leave(channel);
  }

  /** The current numbers of connections. */
  get connectionCounts(): { readonly strangers: number; readonly clients: number; readonly peers: number } {
    return { strangers: this.#strangers.size, clients: this.#clients.size, peers: this.#peers.size };
  }

  #holdStranger(socket: Socket): void {
    // A caller that knows the key proves it quickly, so at the limit, drop the oldest unidentified connection.
    const [first] = this.#strangers;
    if (first && this.#strangers.size >= this.#limits.strangers) this.#dropStranger(first);
    this.#strangers.add(socket);
    const deadline = setTimeout(() => this.#dropStranger(socket), this.#limits.greeting);
    socket.on("close", () => {
      clearTimeout(deadline);
      this.#strangers.delete(socket);
    });
  }

  #dropStranger(socket: Socket): void {
    if (this.#strangers.delete(socket)) socket.destroy();
  }

  #greet(socket: TLSSocket): void {
    let caller: Greeted | undefined;
    const answer: Answer = (
      value,
      onOversized = (reason) => this.#logOnce(`cannot send an answer to a client: ${reason}`),
    ) => {
      // Disconnect a client that does not read its answers; it will retry.
      if (socket.writableLength > maxWaiting) socket.destroy();
      else channel.send(value, maxValueSize.client, onOversized);
    };
    const events: ChannelEvents = {
      value: (value) => {
        if (caller === undefined) caller = this.#admit(channel, value, answer);
        else if (!this.#dispatch(caller, value, answer)) this.#disconnect(channel, caller);
      },
      invalid: () => this.#disconnect(channel, caller),
    };
    const channel = new Channel(socket, events, this.#limits.value);
    socket.on("close", () => {
      this.#leave(channel);
      this.#handlers.disconnected(answer);
    });
  }

  #admit(channel: Channel, value: Json, answer: Answer): Greeted | undefined {
    const caller = receiveHello(value, this.#identity);
    const isFull = "kind" in caller && caller.kind === "client" && this.#clients.size >= this.#limits.clients;
    if ("refused" in caller || isFull) {
      refuse(channel, "refused" in caller ? caller.refused : `it already has ${this.#clients.size} clients`);
      return undefined;
    }
    if (caller.kind === "peer" && this.#handlers.isCut?.(caller.name)) {
      this.#leave(channel);
      return undefined;
    }
    // A TLS socket does not expose its TCP socket, but has the same remote address.
    const { remoteAddress, remotePort } = channel.socket;
    for (const socket of this.#strangers)
      if (socket.remoteAddress === remoteAddress && socket.remotePort === remotePort) this.#strangers.delete(socket);
    if (caller.kind === "client") this.#clients.add(channel);
    else {
      // Drop the peer's older connection, so that its in-flight messages are lost rather than delivered after newer
      // ones.
      this.#peers.get(caller.name)?.socket.destroy();
      this.#peers.set(caller.name, channel);
    }
    const { message = maxValueSize.peer } = this.#limits;
    channel.maxSize = caller.kind === "peer" ? message : maxValueSize.client;
    channel.send({ welcome: this.#identity.node, size: this.#handlers.size?.() }, maxValueSize.greeting);
    if (caller.kind === "client") this.#handlers.connected?.(answer);
    return caller;
  }

  #dispatch(caller: Greeted, value: Json, answer: Answer): boolean {
    return caller.kind === "peer" ? this.#handlers.message(caller.name, value) : this.#handlers.request(value, answer);
  }

  #disconnect(channel: Channel, caller: Greeted | undefined): void {
    const who = caller?.kind === "peer" ? caller.name : "a client";
    if (caller) this.#handlers.printLine(`${who} sent invalid data; connection closed`);
    refuse(channel, "invalid data");
  }

  #leave(channel: Channel): void {
    this.#clients.delete(channel);
    for (const [name, known] of this.#peers) {
      if (known !== channel) continue;
      this.#peers.delete(name);
      this.#handlers.lost?.(name);
    }
    channel.socket.destroy();
  }

  /** Logs a message only once, so that repeated connection attempts do not flood the terminal. */
  #logOnce(text: string): void {
    if (!this.#logged.has(text)) this.#handlers.printLine(text);
    this.#logged.add(text);
  }
}

function refuse(channel: Channel, reason: string): void {
  channel.send({ refused: reason }, maxValueSize.greeting);
  channel.close();
}
