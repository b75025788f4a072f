/**
 * A channel on which the caller blocks until a worker thread replies. A time limit or Ctrl-C can terminate a caller
 * while it waits, so each reply has the number of its call, and replies to earlier calls are discarded.
 */
import { MessageChannel, type MessagePort, receiveMessageOnPort } from "node:worker_threads";

/** The worker's end of a channel. Its `port` must be in the worker's `transferList`. */
export interface ThreadEnd {
  readonly port: MessagePort;
  /** A counter that each reply increments. The worker may also increment it to show progress, which extends a timeout. */
  readonly signal: Int32Array;
}

/** What the worker receives on its port. */
export type NumberedRequest<Request> = readonly [call: number, request: Request];

/** Runs in the worker, which may get it as source text, so it must not refer to anything outside itself. */
export function sendReply({ port, signal }: ThreadEnd, call: number, reply: unknown): void {
  port.postMessage([call, reply]);
  Atomics.add(signal, 0, 1);
  Atomics.notify(signal, 0);
}

export class BlockingChannel<Request, Reply> {
  readonly threadEnd: ThreadEnd;
  readonly #port: MessagePort;
  #call = 0;

  constructor() {
    const { port1, port2 } = new MessageChannel();
    this.#port = port1;
    this.threadEnd = { port: port2, signal: new Int32Array(new SharedArrayBuffer(4)) };
  }

  /** Returns the reply, or undefined after `seconds` without progress. */
  call(request: Request, seconds: number): Reply | undefined {
    this.#call += 1;
    this.post(request);
    return this.wait(seconds);
  }

  /** Sends a request under the number of the latest call, without waiting. */
  post(request: Request): void {
    this.#port.postMessage([this.#call, request] satisfies NumberedRequest<Request>);
  }

  /** Waits for the reply to the latest call, which also works after that call has timed out. */
  wait(seconds: number): Reply | undefined {
    const { signal } = this.threadEnd;
    for (;;) {
      const seen = Atomics.load(signal, 0);
      const received = receiveMessageOnPort(this.#port);
      if (received) {
        const [call, reply] = received.message as readonly [number, Reply];
        if (call === this.#call) return reply;
      } else if (Atomics.wait(signal, 0, seen, seconds * 1000) === "timed-out" && Atomics.load(signal, 0) === seen)
        return undefined;
    }
  }

  close(): void {
    this.#port.close();
  }
}
