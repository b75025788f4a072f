/** The socket of one HTTP request. It collects what is written to it, and its timeout is a virtual timer. */
import type { AddressInfo } from "node:net";
import { Duplex } from "node:stream";
import { currentActivity } from "../step/activity.ts";
import { HandleContext } from "../step/handle-context.ts";
import { VirtualTimer } from "../step/virtual-timers.ts";

export const loopback = "127.0.0.1";
export const firstDynamicPort = 49152;

interface Endpoints {
  readonly localPort: number;
  readonly remotePort: number;
  readonly encrypted: boolean;
}

export class MemorySocket extends Duplex {
  readonly asyncContext = new HandleContext();
  readonly connecting = false;
  readonly localAddress = loopback;
  readonly remoteAddress = loopback;
  readonly remoteFamily = "IPv4";
  declare readonly localPort: number;
  timeout = 0;
  wasReset = false;
  /** Receives all the bytes so far after each write. It returns true when it has a whole message. */
  #read: ((bytes: Buffer, hasEnded: boolean) => boolean) | undefined;
  #written = Buffer.alloc(0);
  #timer: VirtualTimer | undefined;
  /** Whether the timer was set in the running step, so that a write need not set it again. */
  #isTimerNew = false;
  #hasTimeouts = true;

  constructor(endpoints: Endpoints, read: (bytes: Buffer, hasEnded: boolean) => boolean) {
    super();
    Object.assign(this, endpoints);
    this.#read = read;
    this.asyncContext.adopt(this, "close");
  }

  override _read(): void {}

  override _writev(chunks: { chunk: Buffer }[], done: () => void): void {
    this.#written = Buffer.concat([this.#written, ...chunks.map(({ chunk }) => chunk)]);
    if (this.#read?.(this.#written, false)) this.#read = undefined;
    if (!this.#isTimerNew) this.restartTimeout();
    done();
  }

  override _final(done: () => void): void {
    this.#read?.(this.#written, true);
    this.once("finish", () => this.destroy());
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.endTimeouts();
    done(error);
  }

  /** The socket is not used again, so it needs no keep-alive timer. */
  endTimeouts(): void {
    this.setTimeout(0);
    this.#hasTimeouts = false;
  }

  restartTimeout(): void {
    if (this.#timer) VirtualTimer.contextOf(this.#timer).runInAsyncScope(() => this.setTimeout(this.timeout));
  }

  setTimeout(delay: number, listener?: () => void): this {
    if (listener) this[delay > 0 ? "once" : "off"]("timeout", listener);
    this.timeout = delay;
    this.#timer?.close();
    this.#timer = undefined;
    const callback = () => void this.emit("timeout");
    const activity = currentActivity();
    if (delay > 0 && this.#hasTimeouts && activity?.node) {
      this.#timer = activity.node.timers.create({ callback, delay, repeats: false });
      this.#isTimerNew = true;
      activity.deferred.push(() => (this.#isTimerNew = false));
    }
    return this;
  }

  address(): AddressInfo {
    return { address: loopback, family: "IPv4", port: this.localPort };
  }

  destroySoon(): void {
    this.end();
  }

  resetAndDestroy(): this {
    this.wasReset = true;
    return this.destroy();
  }

  setNoDelay(): this {
    return this;
  }

  setKeepAlive(): this {
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}
