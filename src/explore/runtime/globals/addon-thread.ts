/**
 * Runs the asynchronous functions of native add-ons in a worker thread, and waits for their results.
 *
 * A search repeats calls, and makes them in an order that no run has. That is only right for a computation, whose result
 * depends on nothing but its arguments. The usual password hashers are known to be such, and their results are remembered.
 * Any other add-on is tested as the search goes, by calling it again and comparing.
 */
import { isDeepStrictEqual } from "node:util";
import { cached } from "../../../base/support/index.ts";
import { type CallSite, packageOf } from "../../../instrumentation/interception/index.ts";
import { callerSite } from "../errors/source-lines.ts";
import { type Activity, attempt } from "../step/activity.ts";
import { encode } from "../values/encode.ts";
import { BlockingThread } from "./blocking-thread.ts";

export interface AddonCall {
  readonly file: string;
  readonly name: string;
  /** The arguments, without the callback that follows them if `hasCallback`. */
  readonly given: readonly unknown[];
  readonly hasCallback: boolean;
}

export interface AddonResult {
  readonly kind: "returns" | "throws" | "calls back" | "fulfils" | "rejects";
  /** The arguments of the callback, or else one value. A copied error loses its `code`, so that is kept beside it. */
  readonly values: readonly { readonly value: unknown; readonly code?: unknown }[];
}

/** A string says why the call cannot be a step. */
type Reply = AddonResult | string;

/** The thread's event loop runs empty when the add-on has finished all its work, which shows a second callback. */
const answer = `async ({ file, name, given, hasCallback }, port) => {
    const results = [];
    const add = (kind) => (...values) =>
      void results.push({ kind, values: values.map((value) => ({ value, code: value instanceof Error ? value.code : undefined })) });
    try {
      const addon = process.getBuiltinModule("node:module").createRequire(file)(file);
      const withBuffers = (one) =>
        one instanceof Uint8Array ? Buffer.from(one)
        : one?.constructor === Object ? Object.fromEntries(Object.entries(one).map(([key, part]) => [key, withBuffers(part)]))
        : one;
      const args = given.map(withBuffers);
      const before = structuredClone(args);
      let returned;
      try {
        returned = addon[name](...args, ...(hasCallback ? [add("calls back")] : []));
        if (results.length > 0) return "it calls its callback at once for some arguments";
      } catch (error) {
        add("throws")(error);
      }
      if (returned instanceof Promise) returned.then(add("fulfils"), add("rejects"));
      else if (results.length === 0 && (!hasCallback || returned !== undefined)) add("returns")(returned);
      port.unref();
      await new Promise((resolve) => process.once("beforeExit", resolve));
      port.ref();
      if (results.length !== 1) return "it does not end with exactly one result";
      const { isDeepStrictEqual } = process.getBuiltinModule("node:util");
      if (!isDeepStrictEqual(before, structuredClone(args))) return "it changes its arguments";
      const isInstance = ({ value }) =>
        Object(value) === value && !(value instanceof Error) && globalThis[value.constructor?.name] !== value.constructor;
      return results[0].values.some(isInstance) ? "its result is not plain data" : structuredClone(results[0]);
    } catch (error) {
      return "it cannot run in a worker thread (" + error.message + ")";
    }
  }`;

const passwordHashers = /^(?:bcrypt|argon2|@node-rs\/(?:bcrypt|argon2)(?:-.*)?)$/;
/** These draw their salt in native code. The others get it from `crypto`, which is virtual. */
const saltingFunctions = /^@node-rs\/.* (?:hash|genSalt)/;
/** After each new call of an unknown add-on, this many of the latest calls are made again. */
const repeatedCalls = 8;

export class AddonThread {
  /** The first call of an add-on that is only assumed to be a computation. */
  assumed: { readonly who: string; readonly name: string; readonly site: CallSite } | undefined;
  readonly #thread = new BlockingThread<Reply>(answer);
  readonly #replies = new Map<string, Reply>();
  readonly #latest: (readonly [AddonCall, Reply])[] = [];

  /** The caller must be outside `activity`. */
  call(activity: Activity, call: AddonCall): Reply {
    const encoded = attempt(() => encode(call));
    if (!encoded.ok || !attempt(() => structuredClone(call)).ok) return "its arguments are not plain data";
    const owner = packageOf(call.file) ?? "";
    const key = `${encoded.value} ${saltingFunctions.test(`${owner} ${call.name}`) && activity.stream.fraction()}`;
    const isNew = !this.#replies.has(key);
    const reply = cached(this.#replies, key, () => this.#thread.ask(call));
    if (typeof reply === "string" || passwordHashers.test(owner)) return structuredClone(reply);
    this.assumed ??= { who: activity.who, name: call.name, site: callerSite() };
    if (isNew && this.#latest.push([structuredClone(call), reply]) > repeatedCalls) this.#latest.shift();
    const repeats = (isNew ? this.#latest : [[call, reply] as const]).every(([earlier, expected]) =>
      isDeepStrictEqual(this.#thread.ask(earlier), expected),
    );
    if (!repeats) return "the add-on gives different results for the same arguments";
    const isEmpty = reply.values.every(({ value }) => value === undefined || value === null);
    return isEmpty ? "it has no result, so it must have an effect outside the search" : structuredClone(reply);
  }

  close(): void {
    this.#thread.close();
  }
}
