/**
 * A connection that calls: to a node, from a peer or a client. It greets, and calls again when it is cut, after a while
 * that grows. What is to be sent while nobody listens is lost; protocols send again what they still need.
 */
import { connect } from "node:net";
import type { Json } from "../../../base/log/index.ts";
import type { Address } from "./addresses.ts";
import { Channel, longest } from "./channel.ts";
import { type ClientHello, type PeerHello, welcomeShape } from "./hello.ts";

export interface LinkEvents {
  /** The other side has let us in. */
  up?(): void;
  down?(): void;
  /** Why it has not; told once for each reason. */
  refused?(reason: string): void;
  frame?(frame: Json): void;
}

/** Milliseconds between two calls: the first, and the longest. */
const waits = { first: 20, longest: 1000 };
/** Who takes nothing for long gets nothing more: what waits is old by then. */
const mostWaiting = 8 * 1024 * 1024;

const failures = {
  stranger: "who listens there is no node of Lockstep",
  "other-key": "who listens there has another key",
  nonsense: "who listens there says what makes no sense",
} as const;

export class Link {
  private readonly address: Address;
  private readonly key: Uint8Array;
  private readonly hello: PeerHello | ClientHello;
  private readonly events: LinkEvents;
  private channel: Channel | undefined;
  private retry: NodeJS.Timeout | undefined;
  private wait = waits.first;
  private open = false;
  private closed = false;
  private lastRefusal: string | undefined;

  constructor(address: Address, key: Uint8Array, hello: PeerHello | ClientHello, events: LinkEvents) {
    this.address = address;
    this.key = key;
    this.hello = hello;
    this.events = events;
    this.call();
  }

  get isUp(): boolean {
    return this.open;
  }

  /** Whether it was handed to the network, which does not mean that it arrives. */
  send(frame: unknown): boolean {
    const most = "client" in this.hello ? longest.client : longest.peer;
    return this.open && this.channel?.send(frame, most, mostWaiting) === true;
  }

  /** Calls at once, if it waits to call again. */
  hurry(): void {
    if (this.retry === undefined || this.closed) return;
    clearTimeout(this.retry);
    this.call();
  }

  close(): void {
    this.closed = true;
    clearTimeout(this.retry);
    this.channel?.socket.destroy();
  }

  private call(): void {
    this.retry = undefined;
    const socket = connect({ ...this.address, noDelay: true });
    socket.on("close", () => this.cut());
    const channel = new Channel(socket, "caller", this.key, {
      proved: () => channel.send(this.hello, longest.greeting, mostWaiting),
      value: (value) => (this.open ? this.events.frame?.(value) : this.answered(channel, value)),
      failed: (why) => this.refuse(channel, failures[why]),
    });
    this.channel = channel;
  }

  private answered(channel: Channel, value: Json): void {
    const answer = welcomeShape(value) ?? { refused: failures.nonsense };
    if ("refused" in answer) {
      this.refuse(channel, answer.refused);
      return;
    }
    channel.welcome(longest.client);
    this.open = true;
    this.wait = waits.first;
    this.lastRefusal = undefined;
    this.events.up?.();
  }

  private refuse(channel: Channel, reason: string): void {
    if (reason !== this.lastRefusal) this.events.refused?.(reason);
    this.lastRefusal = reason;
    this.wait = waits.longest;
    channel.socket.destroy();
  }

  private cut(): void {
    const was = this.open;
    this.open = false;
    if (this.closed) return;
    if (was) this.events.down?.();
    // Somewhat at random, so that nodes that were cut off together do not call together.
    this.retry = setTimeout(() => this.call(), this.wait * (0.5 + Math.random()));
    this.wait = Math.min(waits.longest, this.wait * 2);
  }
}
