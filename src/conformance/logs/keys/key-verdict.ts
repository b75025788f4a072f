/**
 * Decides one key, with as few assumptions as possible: first in the order of the log, then in every order that the
 * mapping allows, and only then with lines that the log may lack.
 */

import type { State } from "../../../checker/interpreter/index.ts";
import { asSorted, type EventOrder } from "./event-order.ts";
import { dependsOnNumbers, failsInAnyState, failureOf, type KeyFailure, limitBehind } from "./key-failure.ts";
import type { KeyModel } from "./key-model.ts";
import type { Allowance } from "./key-moves.ts";
import { KeySearch, smallestLag } from "./key-search.ts";
import type { KeyedLog } from "./keyed-log.ts";

export type KeyVerdict =
  | { readonly kind: "conforms"; readonly search: KeySearch }
  | { readonly kind: "fails"; readonly failure: KeyFailure }
  | { readonly kind: "undecided"; readonly reason: string }
  /** The key lacks lines from before or after the mapping's `window`. */
  | { readonly kind: "began earlier" | "cut off" }
  /** The key conforms if `lines` lines were lost. Whether that is plausible depends on how many all keys need. */
  | { readonly kind: "needs lost lines"; readonly lines: number; readonly failure: KeyFailure };

/** The default number of steps that one search of a key may try, and the number added for each of its events. */
export const defaultStepsPerKey = 50_000;
const stepsPerEvent = 20;
/** The number of missing lines that are tried for one key where no version says how many there are. */
const maxGuessedLines = 2;

export function verdictOfKey(model: KeyModel, order: EventOrder, log: KeyedLog): KeyVerdict {
  const { limits } = model.settings;
  const maxSteps = limits.places + stepsPerEvent * order.events.length;
  if (model.values.members.size > 0) model.values.members.clear();
  const sorted = order.isSortedValid ? new KeySearch(model, order, { slack: asSorted, maxSteps }) : undefined;
  if (sorted?.isAccepted) return { kind: "conforms", search: sorted };
  if (order.contradictsVersions(slackOf(model, order)))
    return { kind: "undecided", reason: "versions contradict times; raise `lag`, or give every event a `version`" };
  const search = decisive(new KeySearch(model, order, { slack: slackOf(model, order), maxSteps }));
  if (search.isAccepted) return { kind: "conforms", search };
  if (search.result.verdict === "unknown") return undecided(search);
  const failure = failureOf(search);
  const limit = limitBehind(failure);
  if (limit !== undefined) return { kind: "undecided", reason: limit };
  return atEdgeOfWindow(failure, log) ?? withLostLines(failure, log);
}

const slackOf = ({ settings }: KeyModel, { by }: EventOrder): number => (by === "time" ? settings.mapping.lag! : 0);

/** Whether a conforming key is not known to conform if its identical lines are separate events. */
export const needsCopies = (search: KeySearch): boolean =>
  search.copies > 0 && !search.repeat({ slack: slackOf(search.model, search.order), hasNoCopies: true }).isAccepted;

const undecided = ({ result }: KeySearch): KeyVerdict => ({ kind: "undecided", reason: result.limits.join("; ") });

/** If a search ran into the limits on silent steps, returns one that rejects the key without them, if there is one. */
function decisive(search: KeySearch): KeySearch {
  if (search.result.verdict !== "unknown" || !search.model.moves.hasSilent) return search;
  const unlimited = search.repeat({ hasUnlimitedSilence: true });
  return unlimited.result.verdict === "rejected" ? unlimited : search;
}

/** Repeats a rejected search with one missing line, then two, up to `most`. Returns the first that is not rejected. */
function fillGaps(rejected: KeySearch, most: number, before: NonNullable<Allowance["lost"]>["before"]): KeySearch {
  let search = rejected;
  for (let total = 1; total <= most && search.result.verdict === "rejected"; total++)
    search = decisive(rejected.repeat({ lost: { total, before } }));
  return search;
}

/**
 * Excuses a failure that the start or the end of the log can explain. Lines are up to `lag` out of order, so within
 * `lag` of either end the log may have an event and lack the one before it.
 */
function atEdgeOfWindow(failure: KeyFailure, log: KeyedLog): KeyVerdict | undefined {
  const { search } = failure;
  const { window, lag = 0 } = search.model.settings.mapping;
  if (window === undefined || failsInAnyState(failure)) return undefined;
  const { order } = search;
  const { events } = order;
  const timeAt = (index: number) => events[index]?.time ?? Number.NaN;
  const roomBefore = (index: number) =>
    order.by === "version" ? order.missingBefore(index, log.lowestVersion) : Infinity;
  // Without times, every key may be near the start.
  const isEarly = !(timeAt(0) > log.firstTime + window);
  if (isEarly && (!showsBeginning(search) || order.missingBefore(0, log.lowestVersion) > 0))
    return { kind: "began earlier" };
  const atStart = (index: number) =>
    (index === 0 ? isEarly : timeAt(index - 1) - lag <= log.firstTime) ? roomBefore(index) : 0;
  if (isEarly && fillGaps(search, maxGuessedLines, atStart).isAccepted) return { kind: "began earlier" };
  const atEnd = (index: number) => (timeAt(index) + lag >= log.lastTime ? roomBefore(index) : 0);
  const isLate = events.some((_, index) => atEnd(index) > 0);
  return isLate && fillGaps(search, maxGuessedLines, atEnd).isAccepted ? { kind: "cut off" } : undefined;
}

/**
 * Whether one of a key's first events marks its beginning: it is possible in an initial state, and cannot be
 * repeated at once. `create` is such an event. `deposit` is not, even if a new account allows it.
 */
function showsBeginning({ model, order, allowance }: KeySearch): boolean {
  const items = order.next([0], allowance.slack).flatMap((index) => model.itemsOf(order.events[index]!.content));
  return items.some((item) =>
    model.starts.some((start) => {
      const stepsFrom = (state: State) => model.moves.match({ ...start, state }, item, false).explanations;
      return stepsFrom(start.state).some(({ target }) => stepsFrom(target).length === 0);
    }),
  );
}

/** Versions show where lines are missing. Without them, a declared loss or a damaged line may be anywhere. */
function withLostLines(failure: KeyFailure, log: KeyedLog): KeyVerdict {
  const { order, model } = failure.search;
  const { mapping, limits } = model.settings;
  const missingBefore = (index: number) => order.missingBefore(index, log.lowestVersion);
  const missing = order.events.reduce((sum, _, index) => sum + missingBefore(index), 0);
  const filled =
    order.by === "version"
      ? fillGaps(failure.search, Math.min(missing, limits.gap), missingBefore)
      : fillGaps(failure.search, Math.min(Math.max(mapping.lost ?? 0, log.damaged), maxGuessedLines), () => Infinity);
  if (filled.isAccepted) return { kind: "needs lost lines", lines: filled.lost.length, failure };
  if (filled.result.verdict === "unknown") return undecided(filled);
  const isAfterGap = order.events.some((_, index) => index <= failure.from.explained && missingBefore(index) > 0);
  if (!isAfterGap) return { kind: "fails", failure };
  const later = failureOf(filled);
  if (missing <= limits.gap && !dependsOnNumbers(later)) return { kind: "fails", failure: later };
  return { kind: "undecided", reason: "versions are missing, and no guess for them explains the later events" };
}

/** Changes to the mapping with which a failing key would not fail. Each has been tested. */
export interface KeyRemedies {
  readonly lag?: number;
  /** The action of one lost line. */
  readonly lost?: string;
  /** Whether a `window` that includes the key would excuse it. */
  readonly window?: boolean;
}

const stepsPerRemedy = 5000;

export function remediesOf(failure: KeyFailure): KeyRemedies {
  const { search } = failure;
  const { order, model } = search;
  if (failsInAnyState(failure)) return {};
  const maxSteps = stepsPerRemedy + order.events.length;
  model.values.members.clear();
  const unordered = order.by === "time" ? search.repeat({ slack: Infinity, maxSteps }) : undefined;
  if (unordered?.isAccepted) return { lag: smallestLag(unordered) };
  if (!showsBeginning(search)) return { window: true };
  if (order.by === "version") return {};
  const filled = search.repeat({ lost: { total: 1, before: () => 1 }, maxSteps });
  return filled.isAccepted ? { lost: filled.lost[0] } : {};
}
