/**
 * An outgoing connection from a peer or client to a node. It greets the node, and reconnects with exponential
 * backoff. Messages sent while it is disconnected are dropped; protocols retransmit what they still need.
 */
import type { Json } from "../../../base/log/index.ts";
import { codeOf } from "../../../files/index.ts";
import type { Address } from "./addresses.ts";
import { Channel, maxValueSize, maxWaiting, type OnOversized, timeouts } from "./channel.ts";
import { type ClientHello, type PeerHello, welcomeShape } from "./hello.ts";
import { connectWithKey, whyServerIsRejected } from "./tls.ts";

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
/** A node that is killed during a handshake also closes the connection, so that is reported only if it repeats. */
const maxHangUps = 3;

const invalidResponse = "the node at that address sent an invalid response";
const hangsUp =
  "the program at that address closes every TLS connection; if it is Lockstep 0.7.0 or earlier, upgrade all nodes together";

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
  /** The number of consecutive connections that the other side has closed during the handshake. */
  #hangUps = 0;
  #greetingTimer: NodeJS.Timeout | undefined;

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
    return this.#open && this.#channel?.send(frame, this.#maxFrameSize, onOversized) === true;
  }

  /** Reconnects immediately if a retry is pending. */
  reconnectNow(): void {
    if (this.#retry === undefined || this.#closed) return;
    clearTimeout(this.#retry);
    this.#dial();
  }

  /** Closes the current connection, and then reconnects as usual. Nothing more is sent on it. */
  reset(): void {
    this.#channel?.close();
  }

  close(): void {
    this.#closed = true;
    clearTimeout(this.#greetingTimer);
    clearTimeout(this.#retry);
    this.#channel?.close();
  }

  #dial(): void {
    this.#retry = undefined;
    const socket = connectWithKey(this.#address, this.#key);
    const channel = new Channel(socket, {
      value: (value) => (this.#open ? this.#events.frame?.(value) : this.#handleWelcome(channel, value)),
      invalid: () => this.#refuse(invalidResponse),
    });
    const onHandshakeError = (error: Error) => this.#handleHandshakeError(error);
    socket.on("error", onHandshakeError);
    socket.on("secureConnect", () => {
      socket.off("error", onHandshakeError);
      this.#hangUps = 0;
      channel.send(this.#hello, maxValueSize.greeting, (reason) =>
        this.#refuse(`the greeting is too large: ${reason}`),
      );
    });
    socket.on("close", () => this.#handleClose());
    this.#greetingTimer = setTimeout(() => socket.destroy(), timeouts.greeting);
    this.#channel = channel;
  }

  #handleHandshakeError(error: Error): void {
    if (this.#closed) return;
    const code = codeOf(error);
    const reason = whyServerIsRejected(error);
    this.#hangUps = code === "ECONNRESET" ? this.#hangUps + 1 : 0;
    if (reason !== undefined) this.#refuse(reason);
    else if (code === "ECONNREFUSED") this.#events.absent?.();
    else if (this.#hangUps >= maxHangUps) this.#report(hangsUp);
  }

  #handleWelcome(channel: Channel, value: Json): void {
    const answer = welcomeShape(value) ?? { refused: invalidResponse };
    if ("refused" in answer) {
      this.#refuse(answer.refused);
      return;
    }
    clearTimeout(this.#greetingTimer);
    channel.maxSize = maxValueSize.client;
    this.#open = true;
    this.#delay = backoff.first;
    this.#lastRefusal = undefined;
    this.#events.up?.(answer.size);
  }

  #refuse(reason: string): void {
    this.#report(reason);
    this.#delay = backoff.longest;
    this.#channel?.socket.destroy();
  }

  #report(reason: string): void {
    if (reason !== this.#lastRefusal) this.#events.refused?.(reason);
    this.#lastRefusal = reason;
  }

  #handleClose(): void {
    clearTimeout(this.#greetingTimer);
    const wasOpen = this.#open;
    this.#open = false;
    if (this.#closed) return;
    if (wasOpen) this.#events.down?.();
    // Add jitter, so that nodes that were disconnected together do not reconnect together.
    this.#retry = setTimeout(() => this.#dial(), this.#delay * (0.5 + Math.random()));
    this.#delay = Math.min(backoff.longest, this.#delay * 2);
  }
}
