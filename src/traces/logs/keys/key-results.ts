/** Collects the verdicts of the keys. A time limit can end the check at any point, so each is stored at once. */

import { cached } from "../../../base/support/index.ts";
import type { AssumedFault } from "../assumed-faults.ts";
import type { Mapping } from "../model/mapping.ts";
import type { Assumptions } from "./key-assumptions.ts";
import type { KeyEvent } from "./key-event.ts";
import type { Cause, KeyFailure } from "./key-failure.ts";
import type { KeyRemedies, KeyVerdict } from "./key-verdict.ts";

/** The keys that fail for one cause. */
export interface FailureGroup {
  readonly cause: Cause;
  /** Each key, with the event that cannot happen. */
  readonly keys: Map<string, KeyEvent>;
  /** The key with the fewest events before that one. */
  example: { readonly key: string; readonly failure: KeyFailure };
  remedies?: KeyRemedies;
  /** The fields of the mapping with which the example does not fail, and the reason if it is then undecided. */
  allowedBy?: { readonly fields: Allowing; readonly undecided: string | undefined };
}

export type Allowing = Pick<Mapping, "loggedFaults" | "repeats">;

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
  /** The keys that conform only with faults that no line shows. */
  readonly assumedFaults = new Map<string, readonly AssumedFault<KeyEvent>[]>();
  /**
   * The keys that conform only in another order than that of their times and lines, with the first event that moves.
   */
  readonly reordered = new Map<string, KeyEvent>();
  /** The lag that those keys need. */
  neededLag = 0;
  /** The conforming keys that were not checked in the order of their times: see `EventOrder.firstDelayed`. */
  readonly delayed = new Map<string, KeyEvent>();
  /** The lag with which there would be no such key. */
  longestDelay = 0;
  /** The keys that conform only in some of the orders that the logs leave open. */
  readonly interleaved: string[] = [];
  /** The conforming keys whose times put the lines of a file in another order. */
  readonly sortedByTime: string[] = [];
  /** The keys that conform only if their identical lines are copies. */
  readonly assumedCopies: string[] = [];
  /** The conforming keys in which different lines have the same version, and at most one of them is a change. */
  readonly sharedVersions: string[] = [];
  /** The number of events that were ignored because their id or version shows that they are copies. */
  repeated = 0;
  /** The number of versions that conforming keys lack, although no step is needed in their place. */
  missingVersions = 0;
  /** The number of lost lines that would explain all keys that lost lines can explain. */
  neededLines = 0;
  readonly #groups = new Map<string, FailureGroup>();
  readonly #withFaults = new Set<string>();
  readonly #furthest = new Map<string, FailureGroup>();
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

  /** The value that `lost` must have: one budget pays for both kinds of line. */
  get lostLines(): number {
    return this.neededLines + this.missingVersions;
  }

  /** The number of keys that have a verdict. */
  get size(): number {
    const open = [...this.unchecked.values(), ...this.undecided.values()].reduce((sum, { length }) => sum + length, 0);
    return this.failures.reduce((sum, { keys }) => sum + keys.size, this.conforming + open);
  }

  /** The groups of failing keys, largest first. */
  get failures(): readonly FailureGroup[] {
    return largestFirst(this.#groups);
  }

  /** Where undecided keys fail within the limits on silent steps and faults, largest group first. */
  get furthestFailures(): readonly FailureGroup[] {
    return largestFirst(this.#furthest);
  }

  /** The keys that `window` or `lost` excuses, but that need unlogged faults as well, in any number. */
  get excusedWithFaults(): readonly string[] {
    return this.#withFaults.size === 0
      ? []
      : [...this.unchecked.values()].flat().filter((key) => this.#withFaults.has(key));
  }

  addAssumptions(key: string, { search: { faults }, reordering, isInterleaved, needsCopies }: Assumptions): void {
    if (faults.length > 0) this.assumedFaults.set(key, faults);
    if (reordering) this.reordered.set(key, reordering.firstMoved);
    this.neededLag = Math.max(this.neededLag, reordering?.lag ?? 0);
    if (isInterleaved) this.interleaved.push(key);
    if (needsCopies) this.assumedCopies.push(key);
  }

  addConforming(key: string, { actions, isUnfinished }: Conforming): void {
    this.conforming += 1;
    if (isUnfinished) this.unfinished.push(key);
    for (const id of actions) this.taken.set(id, (this.taken.get(id) ?? 0) + 1);
  }

  add(key: string, verdict: Exclude<KeyVerdict, { kind: "conforms" }>): void {
    if (verdict.kind === "fails") addToGroup(this.#groups, key, verdict.failure);
    else if (verdict.kind === "undecided") {
      cached(this.undecided, verdict.reason, () => []).push(key);
      if (verdict.furthest) addToGroup(this.#furthest, key, verdict.furthest);
    } else if (verdict.kind === "needs lost lines") this.#addLoss(key, verdict.lines, verdict.failure);
    else cached(this.unchecked, verdict.kind, () => []).push(key);
    if ("needsFaults" in verdict && verdict.needsFaults) this.#withFaults.add(key);
  }

  /** Settles the keys that need lost lines: they are excused only if the mapping declares enough for all of them. */
  finish(): void {
    const keys = [...this.#withMissingVersions, ...this.#pending.map(({ key }) => key)];
    if (keys.length === 0) return;
    const advice = `add \`lost: ${this.lostLines}\` to the mapping if a crash lost them, or \`window\` if the log is an excerpt`;
    if (this.lostLines <= this.#lost) this.unchecked.set("lost lines", keys);
    else this.undecided.set(`lines are missing or damaged; ${advice}`, keys);
  }

  #addLoss(key: string, lines: number, failure: KeyFailure): void {
    this.neededLines += lines;
    if (failure.search.order.by === "version") this.#withMissingVersions.push(key);
    else this.#pending.push({ key, failure });
    if (this.neededLines <= Math.max(this.#lost, this.#damaged)) return;
    // Too many keys look as if they had lost a line. Nothing tells which of them did, so all are reported.
    for (const one of this.#pending) addToGroup(this.#groups, one.key, one.failure);
    this.#pending = [];
  }
}

const largestFirst = (groups: ReadonlyMap<string, FailureGroup>): readonly FailureGroup[] =>
  [...groups.values()].sort((one, other) => other.keys.size - one.keys.size);

function addToGroup(groups: Map<string, FailureGroup>, key: string, failure: KeyFailure): void {
  const { cause } = failure;
  const example = { key, failure };
  const group = cached(groups, `${cause.span?.start} ${cause.text}`, () => ({
    cause,
    keys: new Map(),
    example,
  }));
  group.keys.set(key, failure.event);
  if (failure.from.explained < group.example.failure.from.explained) group.example = example;
}
