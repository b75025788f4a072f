/** Flattens the steps of a call into lists of messages, disk writes and timers, for use in contracts. */
// biome-ignore-all lint/suspicious/noExplicitAny: without generated types, users must be able to access any field of their data
import type { OneOrMany } from "./process.ts";
import type { Call } from "./protocol.ts";

/** The side effects of one call of `step`, as flat lists. */
export interface Effects {
  /** The messages and client responses in order, with one entry per recipient. */
  readonly sent: readonly { readonly type: string; readonly to: string; readonly [field: string]: any }[];
  /** One entry per disk write: the fields that it replaces, and the items that it appends to lists. */
  readonly written: readonly { readonly [field: string]: any }[];
  /** The timers that are set. `after` is `null` for a timer that is cancelled. */
  readonly timers: readonly {
    readonly type: string;
    readonly after: number | string | readonly [from: number, to: number] | null;
    readonly [field: string]: any;
  }[];
}

/** Caches the last result, because the rules of a contract ask about the same call in turn. */
let last: { readonly steps: Call["steps"]; readonly effects: Effects } | undefined;

/**
 * Returns the messages, disk writes and timers of a call, for use in the rules of a `contract`.
 *
 * @example
 * const contract = {
 *   "answers every request": (call) =>
 *     call.input?.type === "Request" && effectsOf(call).sent.length === 0 ? "no answer was sent" : undefined,
 * };
 */
export function effectsOf({ steps }: Pick<Call, "steps">): Effects {
  if (last?.steps === steps) return last.effects;
  const effects: { [list in keyof Effects]: any[] } = { sent: [], written: [], timers: [] };
  for (const { send, store, append, later } of steps) {
    for (const message of listOf(send))
      for (const to of listOf(message.to))
        effects.sent.push(to === message.to ? message : Object.assign({}, message, { to }));
    if (store || append) effects.written.push(Object.assign({}, store, append));
    effects.timers.push(...listOf(later));
  }
  last = { steps, effects };
  return effects;
}

const listOf = (some: OneOrMany<any> | undefined): readonly any[] =>
  some === undefined ? [] : Array.isArray(some) ? some : [some];
