/**
 * Where a node is called: it listens at its address, lets in who knows the key, and hands on what peers and clients send. Who
 * sends what makes no sense is told so and cut off. How many may be there, and what each can make this node keep, is limited.
 */
import { createServer, type Server, type Socket } from "node:net";
import type { Json } from "../../../base/log/index.ts";
import type { Identity } from "../disk/node-log.ts";
import { type Failure, reasonOf } from "../outside/failure.ts";
import { type Address, showAddress } from "./addresses.ts";
import { Channel, longest, type Patience, patience } from "./channel.ts";
import { type Greeted, receiveHello } from "./hello.ts";

/** Where answers to a client go: its connection. */
export type Answer = (value: unknown) => void;

export interface Visitors {
  /** False if it is no message. */
  message(from: string, value: Json): boolean;
  /** False if it is no request. */
  request(value: Json, answer: Answer): boolean;
  /** A program of clients was let in, and takes answers from now on. */
  came?(answer: Answer): void;
  /** Nobody is there any more who could take these answers. */
  left(answer: Answer): void;
  /** The connection of a peer has ended, and no newer one has taken its place. */
  lost?(peer: string): void;
  tell(text: string): void;
}

export interface Quotas extends Patience {
  /** Connections whose caller has not said who it is, and those of clients. Of each peer there is one. */
  readonly strangers: number;
  readonly clients: number;
  /** Bytes of answers that a client has not taken. */
  readonly waiting: number;
}
const usual: Quotas = { ...patience, strangers: 64, clients: 256, waiting: 1024 * 1024 };

export class Entrance {
  private readonly identity: Identity;
  private readonly key: Uint8Array;
  private readonly visitors: Visitors;
  private readonly limits: Quotas;
  private readonly server: Server;
  /** In the order in which they came. */
  private readonly strangers = new Set<Socket>();
  private readonly clients = new Set<Socket>();
  private readonly peers = new Map<string, Socket>();
  private readonly told = new Set<string>();

  constructor(identity: Identity, key: Uint8Array, visitors: Visitors, limits: Quotas = usual) {
    this.identity = identity;
    this.key = key;
    this.visitors = visitors;
    this.limits = limits;
    this.server = createServer({ noDelay: true }, (socket) => this.greet(socket));
  }

  listen(address: Address): Promise<Failure | undefined> {
    return new Promise((resolve) => {
      this.server.on("error", (error) =>
        resolve({ about: "address", failure: `cannot listen at ${showAddress(address)}: ${reasonOf(error)}` }),
      );
      this.server.listen(address.port, address.host, () => resolve(undefined));
    });
  }

  close(): void {
    this.server.close();
    for (const socket of [...this.strangers, ...this.clients, ...this.peers.values()]) socket.destroy();
  }

  /** How many connections there are. */
  get visits(): { readonly strangers: number; readonly clients: number; readonly peers: number } {
    return { strangers: this.strangers.size, clients: this.clients.size, peers: this.peers.size };
  }

  private greet(socket: Socket): void {
    // Who knows the key has proved it within moments: of many who wait, the one that came first does not.
    const [first] = this.strangers;
    if (first && this.strangers.size >= this.limits.strangers) this.leave(first);
    this.strangers.add(socket);
    socket.on("close", () => this.leave(socket));
    let caller: Greeted | undefined;
    const answer: Answer = (value) => {
      // Who does not take its answers is not kept waiting for: it asks again.
      if (!channel.send(value, longest.client, this.limits.waiting)) socket.destroy();
    };
    socket.on("close", () => this.visitors.left(answer));
    const channel = new Channel(
      socket,
      "called",
      this.key,
      {
        proved: () => {},
        value: (value) => {
          if (caller === undefined) caller = this.admit(channel, value, answer);
          else if (!this.handOn(caller, value, answer)) this.cutOff(channel, caller);
        },
        failed: (why) => {
          if (why === "other-key") this.tellOnce("turns away somebody who does not know its key");
          if (why === "nonsense") this.cutOff(channel, caller);
        },
      },
      this.limits,
    );
  }

  private admit(channel: Channel, value: Json, answer: Answer): Greeted | undefined {
    const { socket } = channel;
    const caller = receiveHello(value, this.identity);
    const isFull = "kind" in caller && caller.kind === "client" && this.clients.size >= this.limits.clients;
    if ("refused" in caller || isFull) {
      channel.end({ refused: "refused" in caller ? caller.refused : `it has ${this.clients.size} clients already` });
      return undefined;
    }
    this.strangers.delete(socket);
    if (caller.kind === "client") this.clients.add(socket);
    else {
      // What is still on its way through an older connection of this peer is lost, instead of coming after newer messages.
      this.peers.get(caller.name)?.destroy();
      this.peers.set(caller.name, socket);
    }
    channel.welcome(longest[caller.kind]);
    channel.send({ welcome: this.identity.node }, longest.greeting, this.limits.waiting);
    if (caller.kind === "client") this.visitors.came?.(answer);
    return caller;
  }

  private handOn(caller: Greeted, value: Json, answer: Answer): boolean {
    return caller.kind === "peer" ? this.visitors.message(caller.name, value) : this.visitors.request(value, answer);
  }

  private cutOff(channel: Channel, caller: Greeted | undefined): void {
    const who = caller?.kind === "peer" ? caller.name : "a client";
    if (caller) this.visitors.tell(`${who} sent what makes no sense here; cut off`);
    channel.end({ refused: "this makes no sense here" });
  }

  private leave(socket: Socket): void {
    this.strangers.delete(socket);
    this.clients.delete(socket);
    for (const [name, known] of this.peers) {
      if (known !== socket) continue;
      this.peers.delete(name);
      this.visitors.lost?.(name);
    }
    socket.destroy();
  }

  /** Who calls again and again fills no terminal. */
  private tellOnce(text: string): void {
    if (!this.told.has(text)) this.visitors.tell(text);
    this.told.add(text);
  }
}
