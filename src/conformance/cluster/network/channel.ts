/**
 * Either end of a connection. It authenticates both sides with the shared key, then carries values in both directions.
 * The memory and time that one side can make the other spend are limited.
 */
import { randomBytes } from "node:crypto";
import type { Socket } from "node:net";
import type { Json } from "../../../base/log/index.ts";
import { FrameReader, FrameWriter } from "./frames.ts";
import { type Role, shakeHands } from "./handshake.ts";

/** The maximum size of one value in bytes: during the greeting, to or from a client, and between nodes. */
export const longest = { greeting: 16 * 1024, client: 256 * 1024, peer: 64 * 1024 * 1024 };

/** In milliseconds: the time allowed for the greeting, and for the rest of a value once it has begun. */
export interface Patience {
  readonly greeting: number;
  readonly value: number;
}
export const patience: Patience = { greeting: 5000, value: 30_000 };

export interface ChannelEvents {
  /** The other side has proved that it knows the key. */
  proved(): void;
  value(value: Json): void;
  /**
   * The other side uses a different protocol, does not know the key, or sent invalid data. The connection has ended.
   */
  failed(why: "stranger" | "other-key" | "nonsense"): void;
}

export class Channel {
  readonly socket: Socket;
  readonly #events: ChannelEvents;
  readonly #patience: Patience;
  readonly #hand: { readonly role: Role; readonly key: Uint8Array; readonly nonce: Uint8Array };
  #heard = Buffer.alloc(0);
  #said = 0;
  #isWelcome = false;
  #reader: FrameReader | undefined;
  #writer: FrameWriter | undefined;
  #late: NodeJS.Timeout | undefined;

  constructor(socket: Socket, role: Role, key: Uint8Array, events: ChannelEvents, wait: Patience = patience) {
    this.socket = socket;
    this.#events = events;
    this.#patience = wait;
    this.#hand = { role, key, nonce: randomBytes(32) };
    this.#hurry(wait.greeting);
    socket.on("error", () => {}); // the socket closes after an error
    socket.on("close", () => clearTimeout(this.#late));
    socket.on("data", (piece) => (this.#reader ? this.#read(piece) : this.#greet(piece)));
    this.#greet(Buffer.alloc(0));
  }

  /** Ends the greeting, and sets the maximum size of later values. */
  welcome(most: number): void {
    this.#hurry(undefined);
    this.#isWelcome = true;
    if (this.#reader) this.#reader.longest = most;
  }

  /**
   * Returns whether the value was handed to the network. It is not if it is too large, or if more than `maxWaiting`
   * bytes are still unsent.
   */
  send(value: unknown, most: number, mostWaiting: number): boolean {
    if (!this.#writer || this.socket.destroyed || this.socket.writableLength > mostWaiting) return false;
    const frame = this.#writer.encode(value, most);
    if (frame) this.socket.write(frame);
    return frame !== undefined;
  }

  /** Sends a final value and closes. Further input is discarded. */
  end(value: unknown): void {
    this.socket.removeAllListeners("data").resume();
    const frame = this.#writer?.encode(value, longest.greeting);
    // A peer that keeps sending, or does not read this, gets no more time than a greeting.
    this.#hurry(this.#patience.greeting);
    this.socket.end(frame ?? Buffer.alloc(0), () => this.socket.destroy());
  }

  #greet(piece: Buffer): void {
    this.#heard = Buffer.concat([this.#heard, piece]);
    const progress = shakeHands(this.#hand, this.#heard);
    if (progress.kind === "refused") {
      this.socket.destroy();
      this.#events.failed(progress.why);
      return;
    }
    if (progress.says.length > this.#said) this.socket.write(progress.says.subarray(this.#said));
    this.#said = progress.says.length;
    if (progress.kind === "waiting") return;
    this.#reader = new FrameReader(progress.session.receiving, longest.greeting);
    this.#writer = new FrameWriter(progress.session.sending);
    this.#events.proved();
    const rest = this.#heard.subarray(progress.used);
    this.#heard = Buffer.alloc(0);
    this.#read(rest);
  }

  #read(piece: Buffer): void {
    const reader = this.#reader;
    if (!reader) return;
    let whole = 0;
    for (const value of reader.push(piece)) {
      if (this.socket.destroyed || this.socket.writableEnded) return;
      if (value === undefined) {
        this.#events.failed("nonsense");
        return;
      }
      whole++;
      this.#events.value(value);
    }
    if (!this.#isWelcome) return;
    if (whole > 0 || !reader.isWaiting) this.#hurry(undefined);
    if (reader.isWaiting && this.#late === undefined) this.#hurry(this.#patience.value);
  }

  /** Sets or clears a deadline after which the connection is destroyed. */
  #hurry(milliseconds: number | undefined): void {
    clearTimeout(this.#late);
    this.#late = milliseconds === undefined ? undefined : setTimeout(() => this.socket.destroy(), milliseconds);
  }
}
