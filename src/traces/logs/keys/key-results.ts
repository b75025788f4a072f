/** Collects the verdicts of the keys. A time limit can end the check at any point, so each is stored at once. */

import { cached } from "../../../base/support/index.ts";
import type { Cause, KeyFailure } from "./key-failure.ts";
import type { KeyRemedies, KeyVerdict } from "./key-verdict.ts";
import type { KeyEvent } from "./keyed-log.ts";

/** The keys that fail for one cause. */
export interface FailureGroup {
  readonly cause: Cause;
  /** Each key, with the event that cannot happen. */
  readonly keys: Map<string, KeyEvent>;
  /** The key with the fewest events before that one. */
  example: { readonly key: string; readonly failure: KeyFailure };
  remedies?: KeyRemedies;
}

/** What a key that conforms contributes to the results. Keys with the same events share it. */
export interface Conforming {
  readonly actions: readonly number[];
  readonly isUnfinished: boolean;
}

export type UncheckedReason = "began earlier" | "cut off" | "lost lines";

export class KeyResults {
  conforming = 0;
  /** The keys that the mapping's `window` or `lost` excuses. */
  readonly unchecked = new Map<UncheckedReason, string[]>();
  /** The undecided keys, by reason. */
  readonly undecided = new Map<string, string[]>();
  /** The conforming keys that have not reached a terminal state. */
  readonly unfinished: string[] = [];
  /** How often the conforming keys took each action, by id. */
  readonly taken = new Map<number, number>();
  /** The number of keys that conform only in another order than that of their times, and the lag that they need. */
  readonly reordered = { keys: 0, lag: 0 };
  /** The keys that conform only if their identical lines are copies. */
  readonly assumedCopies: string[] = [];
  /** The conforming keys in which different lines have the same version. */
  readonly sharedVersions: string[] = [];
  /** The number of events that were ignored because their id or version shows that they are copies. */
  repeated = 0;
  /** The number of versions that conforming keys lack, although no step is needed in their place. */
  missingVersions = 0;
  /** The number of lost lines that would explain all keys that lost lines can explain. */
  neededLines = 0;
  readonly #groups = new Map<string, FailureGroup>();
  /** The number of lines that the mapping declares as lost, and the number of damaged lines. */
  readonly #lost: number;
  readonly #damaged: number;
  /** The keys that need lost lines, without and with missing versions as evidence. */
  #pending: { readonly key: string; readonly failure: KeyFailure }[] = [];
  readonly #withMissingVersions: string[] = [];

  constructor(lost: number, damaged: number) {
    this.#lost = lost;
    this.#damaged = damaged;
  }

  /** The groups of failing keys, largest first. */
  get failures(): readonly FailureGroup[] {
    return [...this.#groups.values()].sort((one, other) => other.keys.size - one.keys.size);
  }

  addConforming(key: string, { actions, isUnfinished }: Conforming): void {
    this.conforming += 1;
    if (isUnfinished) this.unfinished.push(key);
    for (const id of actions) this.taken.set(id, (this.taken.get(id) ?? 0) + 1);
  }

  add(key: string, verdict: Exclude<KeyVerdict, { kind: "conforms" }>): void {
    if (verdict.kind === "fails") this.#addFailure(key, verdict.failure);
    else if (verdict.kind === "undecided") cached(this.undecided, verdict.reason, () => []).push(key);
    else if (verdict.kind === "needs lost lines") this.#addLoss(key, verdict.lines, verdict.failure);
    else cached(this.unchecked, verdict.kind, () => []).push(key);
  }

  /** Settles the keys that need lost lines: they are excused only if the mapping declares enough for all of them. */
  finish(): void {
    const keys = [...this.#withMissingVersions, ...this.#pending.map(({ key }) => key)];
    if (keys.length === 0) return;
    const advice = `add \`lost: ${this.neededLines}\` to the mapping if a crash lost them, or \`window\` if the log is an excerpt`;
    if (this.neededLines <= this.#lost) this.unchecked.set("lost lines", keys);
    else this.undecided.set(`lines are missing or damaged; ${advice}`, keys);
  }

  #addLoss(key: string, lines: number, failure: KeyFailure): void {
    this.neededLines += lines;
    if (failure.search.order.by === "version") this.#withMissingVersions.push(key);
    else this.#pending.push({ key, failure });
    if (this.neededLines <= Math.max(this.#lost, this.#damaged)) return;
    // Too many keys look as if they had lost a line. Nothing tells which of them did, so all are reported.
    for (const one of this.#pending) this.#addFailure(one.key, one.failure);
    this.#pending = [];
  }

  #addFailure(key: string, failure: KeyFailure): void {
    const { cause } = failure;
    const example = { key, failure };
    const group = cached(this.#groups, `${cause.span?.start} ${cause.text}`, () => ({
      cause,
      keys: new Map(),
      example,
    }));
    group.keys.set(key, failure.event);
    if (failure.from.explained < group.example.failure.from.explained) group.example = example;
  }
}
