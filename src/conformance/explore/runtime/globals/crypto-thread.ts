/**
 * Calls the asynchronous functions of `crypto` synchronously, by waiting for a worker thread. Results are remembered,
 * which makes a replay fast, and gives it the same keys and signatures although OpenSSL's randomness is real.
 */
import { KeyObject } from "node:crypto";
import { types } from "node:util";
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from "node:worker_threads";
import { cached } from "../../../../base/source/index.ts";
import { type Activity, type Attempt, attempt, outsideActivity } from "../step/activity.ts";
import { encode } from "../values/encode.ts";
import { userRealm } from "../values/realm.ts";

const program = `
  const crypto = process.getBuiltinModule("node:crypto");
  const { port, signal } = process.getBuiltinModule("node:worker_threads").workerData;
  port.on("message", async ([name, given]) => {
    try {
      const value = name.startsWith("subtle.")
        ? await crypto.subtle[name.slice(7)](...given)
        : await new Promise((resolve) => crypto[name](...given, (...results) => resolve(results)));
      port.postMessage({ value });
    } catch (error) {
      const { name, message, code } = error;
      port.postMessage({ error: { name, message, code, isDomException: error instanceof DOMException } });
    }
    Atomics.store(signal, 0, 1);
    Atomics.notify(signal, 0);
  });`;

interface Reply {
  readonly value?: unknown;
  readonly error?: { name: string; message: string; code: unknown; isDomException: boolean };
}

/** Matches the description of a call whose result is random. */
const randomCall =
  /^(?:subtle\.)?(?:generate|encapsulate|(?:sign|encrypt|wrapKey) .*(?:ECDSA|RSA-PSS|RSA-OAEP|DSA))|^sign /i;

/** Results that can be computed again are forgotten beyond this number. */
const maxReplies = 10_000;

export class CryptoThread {
  readonly #randomReplies = new Map<string, Reply>();
  readonly #replies = new Map<string, Reply>();
  #thread: { readonly worker: Worker; readonly port: MessagePort; readonly signal: Int32Array } | undefined;

  /** `name` is `subtle.METHOD`, or a function that takes a callback. The value of the latter is the callback's arguments. */
  call(activity: Activity, name: string, given: readonly unknown[]): Attempt<unknown> {
    return attempt(() =>
      outsideActivity(() => {
        let key = `${name} ${encode(withoutKeys(given))}`;
        const isRandom = randomCall.test(key);
        if (this.#replies.size > maxReplies) this.#replies.clear();
        if (isRandom) key += ` ${activity.stream.fraction()}`;
        const { value, error } = cached(isRandom ? this.#randomReplies : this.#replies, key, () =>
          this.#ask(name, given),
        );
        if (!error) return structuredClone(value);
        if (error.isDomException) throw new DOMException(error.message, error.name);
        const kind = error.name === "TypeError" || error.name === "RangeError" ? error.name : "Error";
        throw Object.assign(new (userRealm()[kind])(error.message), { code: error.code });
      }),
    );
  }

  close(): void {
    this.#thread?.port.close();
    void this.#thread?.worker.terminate();
  }

  #ask(name: string, given: readonly unknown[]): Reply {
    if (!this.#thread) {
      const { port1, port2 } = new MessageChannel();
      const signal = new Int32Array(new SharedArrayBuffer(4));
      const options = { eval: true, workerData: { port: port2, signal }, transferList: [port2], execArgv: [], env: {} };
      // Unpiped streams keep the worker from scheduling output in the node's step.
      this.#thread = { worker: new Worker(program, { ...options, stdout: true, stderr: true }), port: port1, signal };
    }
    const { port, signal } = this.#thread;
    Atomics.store(signal, 0, 0);
    port.postMessage([name, given]);
    while (Atomics.load(signal, 0) === 0) Atomics.wait(signal, 0, 0);
    return receiveMessageOnPort(port)!.message;
  }
}

/** Replaces keys with data that identifies them. */
function withoutKeys(value: unknown): unknown {
  if (types.isCryptoKey(value))
    return [value.algorithm, value.usages, value.extractable, withoutKeys(KeyObject.from(value))];
  if (types.isKeyObject(value))
    return value.type === "secret"
      ? value.export()
      : value.export({ format: "der", type: value.type === "public" ? "spki" : "pkcs8" });
  if (Array.isArray(value)) return value.map(withoutKeys);
  if (Object.prototype.toString.call(value) !== "[object Object]") return value;
  return Object.entries(value as object).map(withoutKeys);
}
