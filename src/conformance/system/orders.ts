/**
 * The rule for calls that overlap, and for calls with an unknown outcome:
 *
 * 1. Each call takes effect once, as it would alone, in any order in which a call that has returned comes before those
 *    that start later. Urgent actions may come between them.
 * 2. A call with an unknown outcome is *pending*: it takes effect at any later time, or never.
 *
 * For example, let a counter be 1. Two overlapping calls of `incr` may answer 2 and 3, or 3 and 2, but not 2 and 2. If
 * the first times out, the second may answer 2 or 3. An overlap has at most three calls, and a run ends with three
 * pending ones, so every order is tried.
 */
import { cached } from "../../base/support/index.ts";
import type { Call } from "./calls.ts";
import { assigns } from "./model-interface.ts";
import { agrees, type Observed } from "./observation.ts";
import { type Candidate, continuing, type Obstacle, TooManyCandidates, type Transitions } from "./transitions.ts";

/** A call as it was made. `start` and `end` number the events of a check, which are in one thread. */
export interface MadeCall {
  readonly call: Call;
  readonly start: number;
  /** Absent if the call has not ended. */
  readonly end?: number;
  /** Whether the handler had finished when it returned, as `async () => execSync(…)` has. No call overlaps it then. */
  readonly isBlocking?: boolean;
  readonly answer?: Observed;
  /** Describes what it threw. */
  readonly error?: string;
  /** Whether the definition's `unknown` accepts that error. */
  readonly isUnknown?: boolean;
  /** The file operation at which it was held, such as `before rename a.tmp to a`. */
  readonly heldAt?: string;
  /** For a restart: when each start was killed. */
  readonly kills?: readonly string[];
}

/** A run ends with this many pending calls. Each weakens the check, and multiplies its cost. */
export const maxPending = 3;

/** Whether an action can do more than answer. A read with an unknown outcome is simply forgotten. */
export const mayWrite = ({ action }: Call["handled"], { relevant, binding: { events } }: Transitions): boolean =>
  relevant.some(({ variable }) => assigns(action, variable)) || (events !== undefined && assigns(action, events));

/**
 * Returns the end of each order of `calls`, and of any pending calls among them, whatever the answers and the times. If
 * one order meets an obstacle, the calls are not made.
 */
export function endsOfOrders(
  transitions: Transitions,
  candidates: readonly Candidate[],
  { calls, unknown }: { readonly calls: readonly Call[]; readonly unknown: readonly Call[] },
  maxCandidates: number,
): readonly Candidate[] | Obstacle {
  const found = new Map<string, Candidate>();
  const add = (next: Candidate): void => {
    const order = next.effects.flatMap(({ call, answer }) =>
      calls.includes(call) ? [calls.indexOf(call), answer] : [],
    );
    cached(
      found,
      `${transitions.keyOf(next)}|${transitions.textOf(order)}|${transitions.textOf(transitions.eventsOf(next))}`,
      () => next,
    );
    if (found.size > maxCandidates) throw new TooManyCandidates();
  };
  const writes = unknown.filter(({ handled }) => mayWrite(handled, transitions));
  for (const previous of candidates) add({ ...continuing(previous), pending: [...previous.pending, ...writes] });
  const startedDown = calls.filter((call) => transitions.isDown(candidates[0]!.state, call));
  const ends: Candidate[] = [];
  for (const from of found.values()) {
    const open = calls.filter((call) => !unknown.includes(call) && !from.effects.some((one) => one.call === call));
    const automatic = transitions.automaticSteps(from.state);
    if (!("length" in automatic)) return automatic;
    const isEnd = open.length + automatic.length === 0;
    const cut = isEnd && from.pending.length === 0 ? undefined : transitions.constraintOf([from]);
    if (cut) return { cut };
    if (isEnd) ends.push(from);
    for (const step of automatic) add(transitions.afterStep(from, step));
    for (const call of [...open, ...from.pending]) {
      const effects = transitions.lateEffectsOf(from.state, call, startedDown.includes(call));
      if (!effects) continue;
      if (!("length" in effects)) return effects;
      if (effects.length === 0) return { cut: undefined };
      const pending = from.pending.filter((one) => one !== call);
      // For a pending call, to be refused is the same as never to take effect.
      for (const effect of effects)
        if (effect.step || open.includes(call)) add(transitions.afterEffect({ ...from, pending }, effect));
    }
  }
  return ends;
}

/** The calls of `made` that have taken effect in a candidate, in that order. */
export const orderIn = ({ effects }: Candidate, made: readonly MadeCall[]): readonly MadeCall[] =>
  effects.flatMap(({ call }) => made.find((one) => one.call === call) ?? []);

/** Returns the first call that answered otherwise than it does in a candidate. */
export function wrongAnswerIn({ effects }: Candidate, made: readonly MadeCall[]) {
  for (const { call, answer: expected, ignoresAnswer } of effects) {
    const one = made.find((other) => other.call === call);
    if (one && !one.isUnknown && !ignoresAnswer && !agrees(one.answer, expected)) return { made: one, expected };
  }
  return undefined;
}

/**
 * Returns two calls of which the `early` one had returned before the `late` one started, but follows it in a candidate.
 * With `settle`, an effect may come after its call has returned, so the times prove no order.
 */
export function wrongTimingIn(candidate: Candidate, made: readonly MadeCall[], settle: number | undefined) {
  const order = settle ? [] : orderIn(candidate, made);
  for (const [at, late] of order.entries()) {
    const early = order.slice(at + 1).find(({ end, isUnknown }) => !isUnknown && end! < late.start);
    if (early) return { early, late };
  }
  return undefined;
}
