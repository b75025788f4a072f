/**
 * Either end of a connection. It authenticates both sides with the shared key, then carries values in both directions.
 * The memory and time that one side can make the other spend are limited.
 */
import { randomBytes } from "node:crypto";
import type { Socket } from "node:net";
import type { Json } from "../../../base/log/index.ts";
import { FrameReader, FrameWriter } from "./frames.ts";
import { handshake, type Role } from "./handshake.ts";

/** The maximum size of one value in bytes: during the greeting, to or from a client, and by default between nodes. */
export const maxValueSize = { greeting: 16 * 1024, client: 256 * 1024, peer: 64 * 1024 * 1024 };

/** Called instead of sending a value that is too large. `reason` states its size and the limit. */
export type OnOversized = (reason: string) => void;

/** In milliseconds: the time allowed for the greeting, and for the rest of a value once it has begun. */
export interface Timeouts {
  readonly greeting: number;
  readonly value: number;
}
export const timeouts: Timeouts = { greeting: 5000, value: 30_000 };

export interface ChannelEvents {
  /** The other side has proved that it knows the key. */
  proved(): void;
  value(value: Json): void;
  /**
   * The other side uses a different protocol, does not know the key, or sent invalid data. The connection has ended.
   */
  failed(why: "stranger" | "other-key" | "nonsense"): void;
}

/** Frames are collected until the current task ends or they reach this many bytes, and then written in one system call. */
const maxCorkedBytes = 64 * 1024;
const corked = new Set<Socket>();

/** Hands the collected frames of all channels to the operating system. */
export function flushChannels(): void {
  for (const socket of corked) socket.uncork();
  corked.clear();
}

export class Channel {
  readonly socket: Socket;
  readonly #events: ChannelEvents;
  readonly #timeouts: Timeouts;
  readonly #hand: { readonly role: Role; readonly key: Uint8Array; readonly nonce: Uint8Array };
  #received = Buffer.alloc(0);
  #sentLength = 0;
  #isWelcome = false;
  #reader: FrameReader | undefined;
  #writer: FrameWriter | undefined;
  #deadline: NodeJS.Timeout | undefined;

  constructor(socket: Socket, role: Role, key: Uint8Array, events: ChannelEvents, wait: Timeouts = timeouts) {
    this.socket = socket;
    this.#events = events;
    this.#timeouts = wait;
    this.#hand = { role, key, nonce: randomBytes(32) };
    this.#setDeadline(wait.greeting);
    socket.on("error", () => {}); // the socket closes after an error
    socket.on("close", () => clearTimeout(this.#deadline));
    socket.on("data", (piece) => (this.#reader ? this.#read(piece) : this.#greet(piece)));
    this.#greet(Buffer.alloc(0));
  }

  /** Ends the greeting, and sets the maximum size of later values. */
  welcome(maxSize: number): void {
    this.#setDeadline(undefined);
    this.#isWelcome = true;
    if (this.#reader) this.#reader.maxSize = maxSize;
  }

  /**
   * Returns whether the value was handed to the network. It is not if it is too large, or if more than `maxWaiting`
   * bytes are still unsent.
   */
  send(value: unknown, maxSize: number, maxWaiting: number, onOversized?: OnOversized): boolean {
    if (!this.#writer || this.socket.destroyed || this.socket.writableLength > maxWaiting) return false;
    const frame = this.#writer.encode(value, maxSize);
    if (!frame) {
      onOversized?.(`it has ${Buffer.byteLength(JSON.stringify(value))} bytes, and the limit is ${maxSize}`);
      return false;
    }
    if (corked.size === 0) process.nextTick(flushChannels);
    if (!corked.has(this.socket)) this.socket.cork();
    corked.add(this.socket);
    this.socket.write(frame);
    if (this.socket.writableLength > maxCorkedBytes) flushChannels();
    return true;
  }

  /** Sends a final value and closes. Further input is discarded. */
  end(value: unknown): void {
    this.socket.removeAllListeners("data").resume();
    const frame = this.#writer?.encode(value, maxValueSize.greeting);
    // A peer that keeps sending, or does not read this, gets no more time than a greeting.
    this.#setDeadline(this.#timeouts.greeting);
    this.socket.end(frame ?? Buffer.alloc(0), () => this.socket.destroy());
  }

  #greet(piece: Buffer): void {
    this.#received = Buffer.concat([this.#received, piece]);
    const progress = handshake(this.#hand, this.#received);
    if (progress.kind === "refused") {
      this.socket.destroy();
      this.#events.failed(progress.why);
      return;
    }
    if (progress.says.length > this.#sentLength) this.socket.write(progress.says.subarray(this.#sentLength));
    this.#sentLength = progress.says.length;
    if (progress.kind === "waiting") return;
    this.#reader = new FrameReader(progress.session.receiving, maxValueSize.greeting);
    this.#writer = new FrameWriter(progress.session.sending);
    this.#events.proved();
    const rest = this.#received.subarray(progress.used);
    this.#received = Buffer.alloc(0);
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
    if (whole > 0 || !reader.isWaiting) this.#setDeadline(undefined);
    if (reader.isWaiting && this.#deadline === undefined) this.#setDeadline(this.#timeouts.value);
  }

  /** Sets or clears a deadline after which the connection is destroyed. */
  #setDeadline(milliseconds: number | undefined): void {
    clearTimeout(this.#deadline);
    this.#deadline = milliseconds === undefined ? undefined : setTimeout(() => this.socket.destroy(), milliseconds);
  }
}
