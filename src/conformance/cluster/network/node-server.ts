/**
 * A node's server: it listens at the node's address, admits connections that know the key, and forwards what peers and
 * clients send. A connection that sends invalid data gets an error and is closed. The number of connections and the
 * memory per connection are limited.
 */
import { createServer, type Server, type Socket } from "node:net";
import type { Json } from "../../../base/log/index.ts";
import { reasonOf } from "../../../files/index.ts";
import type { Identity } from "../disk/node-log.ts";
import type { Failure } from "../outside/failure.ts";
import { type Address, showAddress } from "./addresses.ts";
import { Channel, flushChannels, maxValueSize, type OnOversized, type Timeouts, timeouts } from "./channel.ts";
import { type Greeted, receiveHello } from "./hello.ts";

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
  /** The maximum bytes of answers that a client has not read. */
  readonly waiting: number;
  /** The maximum bytes of a peer's message (default: `maxValueSize.peer`). */
  readonly message?: number;
}
export const defaultQuotas: Quotas = { ...timeouts, strangers: 64, clients: 256, waiting: 1024 * 1024 };

/** The quotas for this size of a peer's message. A size above the default gets more time to arrive. */
export const quotasFor = (message: number): Quotas => ({
  ...defaultQuotas,
  message,
  value: timeouts.value * Math.max(1, message / maxValueSize.peer),
});

export class NodeServer {
  readonly #identity: Identity;
  readonly #key: Uint8Array;
  readonly #handlers: ConnectionHandlers;
  readonly #limits: Quotas;
  readonly #server: Server;
  /** In order of arrival. */
  readonly #strangers = new Set<Socket>();
  readonly #clients = new Set<Socket>();
  readonly #peers = new Map<string, Socket>();
  readonly #logged = new Set<string>();

  constructor(identity: Identity, key: Uint8Array, handlers: ConnectionHandlers, limits: Quotas = defaultQuotas) {
    this.#identity = identity;
    this.#key = key;
    this.#handlers = handlers;
    this.#limits = limits;
    this.#server = createServer({ noDelay: true }, (socket) => this.#greet(socket));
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
    flushChannels();
    this.#server.close();
    for (const socket of [...this.#strangers, ...this.#clients, ...this.#peers.values()]) socket.destroy();
  }

  /** Closes a peer's connection, if it has one. */
  dropPeer(peer: string): void {
    const socket = this.#peers.get(peer);
    if (socket) this.#leave(socket);
  }

  /** The current numbers of connections. */
  get connectionCounts(): { readonly strangers: number; readonly clients: number; readonly peers: number } {
    return { strangers: this.#strangers.size, clients: this.#clients.size, peers: this.#peers.size };
  }

  #greet(socket: Socket): void {
    // A caller that knows the key proves it quickly, so at the limit, drop the oldest unidentified connection.
    const [first] = this.#strangers;
    if (first && this.#strangers.size >= this.#limits.strangers) this.#leave(first);
    this.#strangers.add(socket);
    socket.on("close", () => this.#leave(socket));
    let caller: Greeted | undefined;
    const answer: Answer = (
      value,
      onOversized = (reason) => this.#logOnce(`cannot send an answer to a client: ${reason}`),
    ) => {
      // Disconnect a client that does not read its answers; it will retry.
      if (socket.writableLength > this.#limits.waiting) socket.destroy();
      else channel.send(value, maxValueSize.client, this.#limits.waiting, onOversized);
    };
    socket.on("close", () => this.#handlers.disconnected(answer));
    const channel = new Channel(
      socket,
      "called",
      this.#key,
      {
        proved: () => {},
        value: (value) => {
          if (caller === undefined) caller = this.#admit(channel, value, answer);
          else if (!this.#dispatch(caller, value, answer)) this.#disconnect(channel, caller);
        },
        failed: (why) => {
          if (why === "other-key") this.#logOnce("rejected a connection that does not know the key");
          if (why === "nonsense") this.#disconnect(channel, caller);
        },
      },
      this.#limits,
    );
  }

  #admit(channel: Channel, value: Json, answer: Answer): Greeted | undefined {
    const { socket } = channel;
    const caller = receiveHello(value, this.#identity);
    const isFull = "kind" in caller && caller.kind === "client" && this.#clients.size >= this.#limits.clients;
    if ("refused" in caller || isFull) {
      channel.end({ refused: "refused" in caller ? caller.refused : `it already has ${this.#clients.size} clients` });
      return undefined;
    }
    if (caller.kind === "peer" && this.#handlers.isCut?.(caller.name)) {
      this.#leave(socket);
      return undefined;
    }
    this.#strangers.delete(socket);
    if (caller.kind === "client") this.#clients.add(socket);
    else {
      // Drop the peer's older connection, so that its in-flight messages are lost rather than delivered after newer
      // ones.
      this.#peers.get(caller.name)?.destroy();
      this.#peers.set(caller.name, socket);
    }
    const { message = maxValueSize.peer } = this.#limits;
    channel.welcome(caller.kind === "peer" ? message : maxValueSize.client);
    channel.send(
      { welcome: this.#identity.node, size: this.#handlers.size?.() },
      maxValueSize.greeting,
      this.#limits.waiting,
    );
    if (caller.kind === "client") this.#handlers.connected?.(answer);
    return caller;
  }

  #dispatch(caller: Greeted, value: Json, answer: Answer): boolean {
    return caller.kind === "peer" ? this.#handlers.message(caller.name, value) : this.#handlers.request(value, answer);
  }

  #disconnect(channel: Channel, caller: Greeted | undefined): void {
    const who = caller?.kind === "peer" ? caller.name : "a client";
    if (caller) this.#handlers.printLine(`${who} sent invalid data; connection closed`);
    channel.end({ refused: "invalid data" });
  }

  #leave(socket: Socket): void {
    this.#strangers.delete(socket);
    this.#clients.delete(socket);
    for (const [name, known] of this.#peers) {
      if (known !== socket) continue;
      this.#peers.delete(name);
      this.#handlers.lost?.(name);
    }
    socket.destroy();
  }

  /** Logs a message only once, so that repeated connection attempts do not flood the terminal. */
  #logOnce(text: string): void {
    if (!this.#logged.has(text)) this.#handlers.printLine(text);
    this.#logged.add(text);
  }
}
