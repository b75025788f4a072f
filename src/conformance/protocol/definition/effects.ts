/** What the steps of a call come to, as contracts ask: whom they tell what, what they write, and which timers they start. */
import type { Anything, Some } from "./process.ts";
import type { Call } from "./protocol.ts";

export interface Effects {
  /** Messages and answers: one for each receiver, in their order. */
  readonly sent: readonly { readonly type: string; readonly to: string; readonly [field: string]: Anything }[];
  /** For each write, what it replaces on the disk, and what it adds to lists there. */
  readonly written: readonly { readonly [field: string]: Anything }[];
  /** `after` is null for one that is stopped. */
  readonly timers: readonly {
    readonly type: string;
    readonly after: number | string | readonly [from: number, to: number] | null;
    readonly [field: string]: Anything;
  }[];
}

/** Each rule of a contract asks, one after the other. */
let last: { readonly steps: Call["steps"]; readonly effects: Effects } | undefined;

export function effectsOf({ steps }: Pick<Call, "steps">): Effects {
  if (last?.steps === steps) return last.effects;
  const effects: { [list in keyof Effects]: Anything[] } = { sent: [], written: [], timers: [] };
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

const listOf = (some: Some<Anything> | undefined): readonly Anything[] =>
  some === undefined ? [] : Array.isArray(some) ? some : [some];
