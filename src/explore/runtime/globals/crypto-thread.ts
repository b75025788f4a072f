/**
 * Calls the asynchronous functions of `crypto` synchronously, by waiting for a worker thread. Results are remembered,
 * which makes a replay fast, and gives it the same keys and signatures although OpenSSL's randomness is real.
 */
import { KeyObject } from "node:crypto";
import { types } from "node:util";
import { cached, tagOf } from "../../../base/support/index.ts";
import { type Activity, type Attempt, attempt, outsideActivity } from "../step/activity.ts";
import { encode } from "../values/encode.ts";
import { userRealm } from "../values/realm.ts";
import { BlockingThread } from "./blocking-thread.ts";

const answer = `async ([name, given]) => {
    const crypto = process.getBuiltinModule("node:crypto");
    try {
      const value = name.startsWith("subtle.")
        ? await crypto.subtle[name.slice(7)](...given)
        : await new Promise((resolve) => crypto[name](...given, (...results) => resolve(results)));
      return { value };
    } catch (error) {
      const { name, message, code } = error;
      return { error: { name, message, code, isDomException: error instanceof DOMException } };
    }
  }`;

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
  readonly #thread = new BlockingThread<Reply>(answer);

  /** `name` is `subtle.METHOD`, or a function that takes a callback. The value of the latter is the callback's arguments. */
  call(activity: Activity, name: string, given: readonly unknown[]): Attempt<unknown> {
    return attempt(() =>
      outsideActivity(() => {
        let key = `${name} ${encode(withoutKeys(given))}`;
        const isRandom = randomCall.test(key);
        if (this.#replies.size > maxReplies) this.#replies.clear();
        if (isRandom) key += ` ${activity.stream.fraction()}`;
        const { value, error } = cached(isRandom ? this.#randomReplies : this.#replies, key, () =>
          this.#thread.ask([name, given]),
        );
        if (!error) return structuredClone(value);
        if (error.isDomException) throw new DOMException(error.message, error.name);
        const kind = error.name === "TypeError" || error.name === "RangeError" ? error.name : "Error";
        throw Object.assign(new (userRealm()[kind])(error.message), { code: error.code });
      }),
    );
  }

  close(): void {
    this.#thread.close();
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
  if (tagOf(value) !== "Object") return value;
  return Object.entries(value as object).map(withoutKeys);
}
