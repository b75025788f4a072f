/**
 * Runs the computations that Node hands to its thread pool: `zlib` and `crypto`. Each becomes a task of the node,
 * and the search decides when it completes.
 */
import { isUint8Array } from "../../../base/support/index.ts";
import { bindingOf, methodsOf } from "../../../instrumentation/interception/index.ts";
import type { Activity, Attempt } from "../step/activity.ts";
import { userRealm } from "../values/realm.ts";
import type { CryptoThread } from "./crypto-thread.ts";
import type { AnyFunction, Patches, Substitute } from "./patches.ts";

/** Functions of `crypto` that finish in the thread pool when they are given a callback. */
const pooledCrypto = /^(?:pbkdf2|scrypt|hkdf|argon2|sign|verify|checkPrime|generateKey|generateKeyPair|generatePrime)$/;

export function startTask(activity: Activity, task: string, callback: () => void): void {
  activity.requireNode(`calls \`${task}\``).timers.create({ callback, delay: 0, repeats: false, task });
}

export const settleLater = (activity: Activity, task: string, result: Attempt<unknown>): Promise<unknown> =>
  new (userRealm().Promise)((resolve, reject) =>
    startTask(activity, task, () => (result.ok ? resolve(result.value) : reject(result.error))),
  );

const pooledCryptoSubstitute =
  (thread: CryptoThread, key: string): Substitute =>
  ({ activity, original }, ...given: unknown[]) => {
    const callback = given.pop();
    if (typeof callback !== "function") return original();
    const result = thread.call(activity, key, given);
    if (!result.ok) throw result.error;
    const values = (result.value as unknown[]).map((one) => (isUint8Array(one) ? Buffer.from(one) : one));
    return startTask(activity, `crypto.${key}`, () => callback(...values));
  };

export function hookThreadPool(patches: Patches, thread: CryptoThread): void {
  const crypto = process.getBuiltinModule("node:crypto");
  for (const key of methodsOf(crypto, pooledCrypto)) patches.hook(crypto, key, pooledCryptoSubstitute(thread, key));
  const subtle = Object.getPrototypeOf(crypto.subtle) as object;
  for (const key of methodsOf(subtle))
    patches.hook(subtle, key, ({ activity }, ...given) =>
      settleLater(activity, `crypto.subtle.${key}`, thread.call(activity, `subtle.${key}`, given)),
    );
  const compression = bindingOf("zlib");
  for (const name of methodsOf(compression, /^Zlib$|Encoder$|Decoder$|ompress$/))
    patches.hookAll(compression?.[name]?.prototype, { init: initCompression, write: compress });
}

/** The native part of a `zlib` stream. */
interface CompressionHandle {
  onerror: AnyFunction;
  writeSync(...given: unknown[]): void;
}

/** For each handle, the function that continues its stream after a write. */
const writeCallbacks = new WeakMap<object, AnyFunction>();

const initCompression: Substitute = ({ self, original }, ...given: unknown[]) => {
  writeCallbacks.set(self as object, given.find((one) => typeof one === "function") as AnyFunction);
  return original();
};

const compress: Substitute = ({ activity, self }, ...given) => {
  const handle = self as CompressionHandle;
  const written = writeCallbacks.get(handle);
  if (!written)
    throw activity.refuse(
      "io",
      "writes to a `zlib` stream that was created outside it",
      "Create the stream in the node.",
    );
  const { onerror } = handle;
  let failure: never[] | undefined;
  handle.onerror = (...error) => (failure = error);
  handle.writeSync(...given);
  handle.onerror = onerror;
  startTask(activity, "zlib", () => (failure ? onerror.apply(handle, failure) : written.call(handle)));
};
