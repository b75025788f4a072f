/**
 * Either end of a TLS connection. It carries values in both directions, each as one line of JSON. The memory and time
 * that one side can make the other spend are limited.
 */
import type { TLSSocket } from "node:tls";
import type { Json } from "../../../base/log/index.ts";

/** The maximum size of one value in bytes: during the greeting, to or from a client, and by default between nodes. */
export const maxValueSize = { greeting: 16 * 1024, client: 256 * 1024, peer: 64 * 1024 * 1024 };

/** The maximum number of bytes that wait for a receiver that is not reading. */
export const maxWaiting = 8 * 1024 * 1024;

/** Called instead of sending a value that is too large. `reason` states its size and the limit. */
export type OnOversized = (reason: string) => void;

/** In milliseconds: the time allowed for the handshake and the greeting, and for the rest of a value once it has begun. */
export interface Timeouts {
  readonly greeting: number;
  readonly value: number;
}
export const timeouts: Timeouts = { greeting: 5000, value: 30_000 };

export interface ChannelEvents {
  value(value: Json): void;
  /** The other side has sent a line that is too long, or is not JSON. Nothing more is read. */
  invalid(): void;
}

/** Values are collected until the current task ends or they reach this many bytes, and then written together. */
const maxCorkedBytes = 64 * 1024;
const corked = new Set<TLSSocket>();

/**
 * Writes the collected values of all channels. A TLS socket takes one write in each turn of the event loop, so the
 * operating system may get them only just before the next `setImmediate` callback.
 */
export function flushChannels(): void {
  for (const socket of corked) socket.uncork();
  corked.clear();
}

export class Channel {
  readonly socket: TLSSocket;
  /** The maximum size of a received value, in bytes. It may change between values. */
  maxSize = maxValueSize.greeting;
  readonly #events: ChannelEvents;
  readonly #valueTimeout: number;
  /** The start of a line whose end has not arrived, and its size in bytes. */
  #line = "";
  #lineSize = 0;
  #deadline: NodeJS.Timeout | undefined;
  #isClosing = false;

  constructor(socket: TLSSocket, events: ChannelEvents, valueTimeout: number = timeouts.value) {
    this.socket = socket;
    this.#events = events;
    this.#valueTimeout = valueTimeout;
    // After an error of TLS, such as a damaged record, the socket does not close by itself.
    socket.on("error", () => socket.destroy());
    socket.on("close", () => clearTimeout(this.#deadline));
    socket.setEncoding("utf8").on("data", (text: string) => this.#read(text));
  }

  /**
   * Returns whether the value was handed to the network. It is not if it is too large, or if more than `maxWaiting`
   * bytes are still unsent.
   */
  send(value: unknown, maxSize: number, onOversized?: OnOversized): boolean {
    if (!this.#isOpen || this.socket.writableLength > maxWaiting) return false;
    const line = Buffer.from(`${JSON.stringify(value)}\n`);
    if (line.length - 1 > maxSize) {
      onOversized?.(`it has ${line.length - 1} bytes, and the limit is ${maxSize}`);
      return false;
    }
    if (corked.size === 0) process.nextTick(flushChannels);
    if (!corked.has(this.socket)) this.socket.cork();
    corked.add(this.socket);
    this.socket.write(line);
    if (this.socket.writableLength > maxCorkedBytes) flushChannels();
    return true;
  }

  /** Sends and reads nothing more, and closes once the operating system has had its turn to take what was sent. */
  close(): void {
    this.#isClosing = true;
    flushChannels();
    setImmediate(() => this.socket.destroy());
  }

  get #isOpen(): boolean {
    return !this.#isClosing && !this.socket.destroyed;
  }

  #read(text: string): void {
    for (const [at, part] of text.split("\n").entries()) {
      if (at > 0 && this.#isOpen) this.#endLine();
      if (!this.#isOpen) return;
      this.#line += part;
      this.#lineSize += Buffer.byteLength(part);
      if (this.#lineSize > this.maxSize) this.#reject();
    }
    if (this.#lineSize > 0) this.#deadline ??= setTimeout(() => this.socket.destroy(), this.#valueTimeout);
  }

  #endLine(): void {
    const value = parse(this.#line);
    clearTimeout(this.#deadline);
    [this.#line, this.#lineSize, this.#deadline] = ["", 0, undefined];
    if (value === undefined) this.#reject();
    else this.#events.value(value);
  }

  #reject(): void {
    this.#events.invalid();
    this.close();
  }
}

function parse(text: string): Json | undefined {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return undefined;
  }
}
