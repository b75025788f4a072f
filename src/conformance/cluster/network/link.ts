/**
 * An outgoing connection from a peer or client to a node. It performs the handshake and reconnects with exponential
 * backoff. Messages sent while it is disconnected are dropped; protocols retransmit what they still need.
 */
import { connect } from "node:net";
import type { Json } from "../../../base/log/index.ts";
import { codeOf } from "../../../files/index.ts";
import type { Address } from "./addresses.ts";
import { Channel, flushChannels, maxValueSize, type OnOversized } from "./channel.ts";
import { type ClientHello, type PeerHello, welcomeShape } from "./hello.ts";

export interface LinkEvents {
  /** Called when the remote node has accepted the connection, with the size of its data if it reports one. */
  up?(size: number | undefined): void;
  down?(): void;
  /** Called with the reason for a failed handshake. Consecutive failures with the same reason are reported once. */
  refused?(reason: string): void;
  /** Called when an attempt to connect fails because nothing listens at the address. */
  absent?(): void;
  frame?(frame: Json): void;
}

/** The initial and maximum delay between connection attempts, in milliseconds. */
const backoff = { first: 20, longest: 1000 };
/**
 * The maximum number of buffered bytes. Further messages to a receiver that is not reading are dropped, since they
 * would be stale.
 */
export const maxWaiting = 8 * 1024 * 1024;

const failures = {
  stranger: "the program at that address is not a Lockstep node",
  "other-key": "the node at that address uses a different key",
  nonsense: "the node at that address sent an invalid response",
} as const;

export class Link {
  readonly #address: Address;
  readonly #key: Uint8Array;
  readonly #hello: PeerHello | ClientHello;
  readonly #events: LinkEvents;
  readonly #maxFrameSize: number;
  #channel: Channel | undefined;
  #retry: NodeJS.Timeout | undefined;
  #delay = backoff.first;
  #open = false;
  #closed = false;
  #lastRefusal: string | undefined;

  constructor(
    address: Address,
    key: Uint8Array,
    hello: PeerHello | ClientHello,
    events: LinkEvents,
    maxFrameSize: number = "client" in hello ? maxValueSize.client : maxValueSize.peer,
  ) {
    this.#maxFrameSize = maxFrameSize;
    this.#address = address;
    this.#key = key;
    this.#hello = hello;
    this.#events = events;
    this.#dial();
  }

  get isUp(): boolean {
    return this.#open;
  }

  /** Whether `send` would drop any frame now. */
  get isBlocked(): boolean {
    return !this.#open || (this.#channel?.socket.writableLength ?? 0) > maxWaiting;
  }

  /** Returns whether the frame was passed to the socket, which does not guarantee delivery. */
  send(frame: unknown, onOversized?: OnOversized): boolean {
    return this.#open && this.#channel?.send(frame, this.#maxFrameSize, maxWaiting, onOversized) === true;
  }

  /** Reconnects immediately if a retry is pending. */
  reconnectNow(): void {
    if (this.#retry === undefined || this.#closed) return;
    clearTimeout(this.#retry);
    this.#dial();
  }

  /** Closes the current connection, and then reconnects as usual. Nothing more is sent on it. */
  reset(): void {
    flushChannels();
    this.#channel?.socket.destroy();
  }

  close(): void {
    this.#closed = true;
    clearTimeout(this.#retry);
    flushChannels();
    this.#channel?.socket.destroy();
  }

  #dial(): void {
    this.#retry = undefined;
    const socket = connect({ ...this.#address, noDelay: true });
    socket.on("error", (error) => codeOf(error) === "ECONNREFUSED" && this.#events.absent?.());
    socket.on("close", () => this.#handleClose());
    const channel = new Channel(socket, "caller", this.#key, {
      proved: () =>
        channel.send(this.#hello, maxValueSize.greeting, maxWaiting, (reason) =>
          this.#refuse(channel, `the greeting is too large: ${reason}`),
        ),
      value: (value) => (this.#open ? this.#events.frame?.(value) : this.#handleWelcome(channel, value)),
      failed: (why) => this.#refuse(channel, failures[why]),
    });
    this.#channel = channel;
  }

  #handleWelcome(channel: Channel, value: Json): void {
    const answer = welcomeShape(value) ?? { refused: failures.nonsense };
    if ("refused" in answer) {
      this.#refuse(channel, answer.refused);
      return;
    }
    channel.welcome(maxValueSize.client);
    this.#open = true;
    this.#delay = backoff.first;
    this.#lastRefusal = undefined;
    this.#events.up?.(answer.size);
  }

  #refuse(channel: Channel, reason: string): void {
    if (reason !== this.#lastRefusal) this.#events.refused?.(reason);
    this.#lastRefusal = reason;
    this.#delay = backoff.longest;
    channel.socket.destroy();
  }

  #handleClose(): void {
    const wasOpen = this.#open;
    this.#open = false;
    if (this.#closed) return;
    if (wasOpen) this.#events.down?.();
    // Add jitter, so that nodes that were disconnected together do not reconnect together.
    this.#retry = setTimeout(() => this.#dial(), this.#delay * (0.5 + Math.random()));
    this.#delay = Math.min(backoff.longest, this.#delay * 2);
  }
}
