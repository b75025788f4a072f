/**
 * Decides one key, with as few assumptions as possible: first in the order of the log, then in every order that the
 * mapping allows, then with unlogged faults, and only then with lines that the log may lack.
 */

import { asSorted, type EventOrder } from "./event-order.ts";
import { exceededTotals, faultBudgetsOf, withUnlimitedSilence } from "./fault-budgets.ts";
import { smallestLag } from "./key-assumptions.ts";
import { failsInAnyState, failureOf, type KeyFailure, limitBehind } from "./key-failure.ts";
import type { KeyModel } from "./key-model.ts";
import type { Allowance } from "./key-moves.ts";
import { KeySearch } from "./key-search.ts";
import type { KeyedLog } from "./keyed-log.ts";
import type { Occurrence } from "./partial-states.ts";

export type KeyVerdict =
  | { readonly kind: "conforms"; readonly search: KeySearch }
  | { readonly kind: "fails"; readonly failure: KeyFailure }
  /** `furthest` is where the key fails within the limits on silent steps and faults. */
  | { readonly kind: "undecided"; readonly reason: string; readonly furthest?: KeyFailure | undefined }
  /** The key lacks lines from before or after the mapping's `window`, and may need unlogged faults as well. */
  | { readonly kind: "began earlier" | "cut off"; readonly needsFaults?: boolean }
  /** The key conforms if `lines` lines were lost. Whether that is plausible depends on how many all keys need. */
  | {
      readonly kind: "needs lost lines";
      readonly lines: number;
      readonly failure: KeyFailure;
      readonly needsFaults: boolean;
    };

/** The default number of steps that one search of a key may try, and the number added for each of its events. */
export const defaultStepsPerKey = 50_000;
const stepsPerEvent = 20;
/** After this many missing lines, it is cheaper to ask first whether any number of them could explain a key. */
const fewLines = 2;

/**
 * Batches are split only for a key that needs it. The additional orders could exhaust the search of a key that passes
 * without them.
 */
export function verdictOfKey(model: KeyModel, order: EventOrder, log: KeyedLog): KeyVerdict {
  const whole = verdictInOrder(model, order, log);
  const split = passesWithoutFaults(whole) ? undefined : order.withSplitBatches();
  if (!split) return whole;
  const verdict = verdictInOrder(model, split, log);
  return verdict.kind === "conforms" || whole.kind === "fails" || whole.kind === "undecided" ? verdict : whole;
}

const passesWithoutFaults = (verdict: KeyVerdict): boolean =>
  verdict.kind === "conforms"
    ? verdict.search.faults.length === 0
    : (verdict.kind === "began earlier" || verdict.kind === "cut off") && !verdict.needsFaults;

function verdictInOrder(model: KeyModel, order: EventOrder, log: KeyedLog): KeyVerdict {
  const { limits } = model.settings;
  const maxSteps = limits.places + stepsPerEvent * order.events.length;
  model.forgetIds();
  const slack = slackOf(model, order);
  // `lag: 0` declares that no line is late, so even those with equal times are in the order of their file.
  const allowance = { slack, keepsLines: order.by === "time" && slack === 0, maxSteps, logEnd: log.lastTime };
  if (order.isContradictory(allowance)) return { kind: "undecided", reason: contradictionOf(model) };
  const faultless = inAnyOrder(model, order, allowance);
  const limited =
    faultless.isAccepted || !model.hasUnloggedFaults
      ? faultless
      : inAnyOrder(model, order, { ...allowance, faults: faultBudgetsOf(model, order) });
  if (limited.isAccepted) return { kind: "conforms", search: limited };
  const unlimited = withUnlimitedSilence(limited);
  const search = unlimited?.result.verdict === "rejected" ? unlimited : limited;
  if (mayHaveBegunEarlier(limited, log)) {
    const resume = (within: KeyModel) => new KeySearch(within, order, { ...allowance, partialStart: "unknown" });
    const plain = resume(model.withoutUnloggedFaults());
    if (plain.isAccepted) return { kind: "began earlier" };
    // If faults explain the key from an initial state, the start of the log is no excuse for exceeding their totals.
    if (unlimited?.isAccepted) return beyondLimits([limited, faultless], unlimited);
    const resumed = plain.model === model ? plain : resume(model);
    return resumed.isAccepted ? { kind: "began earlier", needsFaults: true } : verdictOfUnaccepted(resumed, log);
  }
  if (search.result.verdict === "rejected" || !model.moves.hasSilent) return verdictOfUnaccepted(search, log);
  return beyondLimits([limited, faultless], unlimited);
}

function inAnyOrder(model: KeyModel, order: EventOrder, allowance: Allowance): KeySearch {
  const sorted = order.isSortedValid ? new KeySearch(model, order, { ...allowance, slack: asSorted }) : undefined;
  return sorted?.isAccepted ? sorted : new KeySearch(model, order, allowance);
}

const contradictionOf = ({ settings }: KeyModel): string =>
  settings.mapping.ordered
    ? "the order of some lines contradicts their versions, or their copies in another file"
    : "versions contradict times; raise `lag`, or give every event a `version`";

/** The verdict of a key that fails within the limits on silent steps and faults, but may conform beyond them. */
function beyondLimits(searches: readonly KeySearch[], unlimited: KeySearch | undefined): KeyVerdict {
  const [limited] = searches;
  const totals = unlimited?.isAccepted ? exceededTotals(unlimited) : [];
  const limits = totals.length > 0 ? totals : new Set([...limited!.result.limits, ...(unlimited?.result.limits ?? [])]);
  const finished = searches.find(({ isExhausted, result }) => !isExhausted && result.stuck.length > 0);
  return { kind: "undecided", reason: [...limits].join("; "), furthest: finished && failureOf(finished) };
}

function verdictOfUnaccepted(search: KeySearch, log: KeyedLog): KeyVerdict {
  if (search.result.verdict === "unknown") return undecided(search);
  const failure = failureOf(search);
  const limit = limitBehind(failure);
  if (limit !== undefined) return { kind: "undecided", reason: limit };
  return atEdgeOfWindow(failure, log) ?? withLostLines(failure, log);
}

export const slackOf = ({ settings }: KeyModel, { by }: EventOrder): number =>
  by === "time" ? settings.mapping.lag! : 0;

const undecided = ({ result }: KeySearch): KeyVerdict => ({ kind: "undecided", reason: result.limits.join("; ") });

/**
 * Repeats a rejected search with one missing line, then two, up to `most`. Returns the first that is not rejected, or
 * else the last, with the limit that makes its rejection uncertain. The arguments of a missing line are solved from the
 * later events like any omitted argument, so `limitBehind` may restart the key with the values that it finds.
 */
function fillGaps(
  rejected: KeySearch,
  most: number,
  before: NonNullable<Allowance["lost"]>["before"],
): { readonly filled: KeySearch; readonly limit: string | undefined } {
  const { gap } = rejected.model.settings.limits;
  const failsWithAnyNumber = (): boolean => {
    const { partialStart = "initial" } = rejected.allowance;
    const search = rejected.repeat({ lost: { total: Infinity, before }, partialStart });
    return search.result.verdict === "rejected" && limitBehind(failureOf(search)) === undefined;
  };
  let filled = rejected;
  let limit: string | undefined;
  for (let total = 1; total <= most; total++) {
    if (total === Math.min(fewLines, gap) + 1 && failsWithAnyNumber()) return { filled, limit: undefined };
    if (total > gap) return { filled, limit: `more than ${gap} lines of one key may be missing; raise --gap` };
    filled = rejected.repeat({ lost: { total, before } });
    const unlimited = withUnlimitedSilence(filled);
    if (unlimited?.result.verdict === "rejected") filled = unlimited;
    if (filled.result.verdict !== "rejected") return { filled, limit: filled.result.limits.join("; ") };
    limit = limitBehind(failureOf(filled));
    if (!filled.hasSpentLostLines) break;
  }
  return { filled, limit };
}

/** Whether a key first appears within the mapping's `window`. Without times, every key may be near the start. */
function appearsEarly({ model, order }: KeySearch, log: KeyedLog): boolean {
  const { window } = model.settings.mapping;
  return window !== undefined && (order.events[0]!.time ?? -Infinity) <= log.firstTime + window;
}

/** A key is new if its first event marks a beginning, or has the version with which another key begins. */
function mayHaveBegunEarlier(search: KeySearch, log: KeyedLog): boolean {
  if (!appearsEarly(search, log) || showsBeginning(search)) return false;
  const hasLowestVersion = search.order.by === "version" && search.order.events[0]!.version === log.lowestVersion;
  return !(
    hasLowestVersion &&
    [...log.lowestContents.values()].some((content) => occurrenceOf(search.model, content) === "first")
  );
}

/**
 * Lines are up to `lag` out of order, so within `lag` of either end an excerpt may have an event and lack the one before
 * it. That cannot happen to a log of one ordered sequence. Returns a test of the place before an event for each end.
 */
function edgesOf({ settings }: KeyModel, { events }: EventOrder, log: KeyedLog) {
  const { window, lag = 0 } = settings.mapping;
  if (window === undefined || log.sequences === 1) return undefined;
  const timeAt = (index: number) => events[index]?.time ?? Number.NaN;
  return {
    isAtStart: (index: number) => timeAt(index - 1) - lag <= log.firstTime,
    isAtEnd: (index: number) => timeAt(index) + lag >= log.lastTime,
  };
}

/** The number of versions between a key's events that have no line, and whose lines cannot lie beyond an excerpt. */
export function missingVersionsOf(model: KeyModel, order: EventOrder, log: KeyedLog): number {
  const edges = edgesOf(model, order, log);
  let missing = 0;
  for (let index = 1; index < order.events.length; index++)
    if (!edges?.isAtStart(index) && !edges?.isAtEnd(index)) missing += order.missingBefore(index, 0);
  return missing;
}

/** Excuses a failure that an end of the log can explain. Without a lag, the line that finishes a key does not precede its others. */
function atEdgeOfWindow(failure: KeyFailure, log: KeyedLog): KeyVerdict | undefined {
  const { search } = failure;
  const { model, order } = search;
  const { lag = 0, complete } = model.settings.mapping;
  const edges = edgesOf(model, order, log);
  if (!edges || (failure.overdue !== undefined && lag === 0) || failsInAnyState(failure)) return undefined;
  const roomBefore = (index: number) =>
    order.by === "version" ? order.missingBefore(index, log.lowestVersion) : Infinity;
  const isEarly = appearsEarly(search, log);
  const atStart = (index: number) => (edges.isAtStart(index) ? roomBefore(index) : 0);
  const excuse = (kind: "began earlier" | "cut off", room: (index: number) => number): KeyVerdict | undefined => {
    const { filled, limit } = fillGaps(search, Infinity, room);
    if (filled.isAccepted) return { kind, needsFaults: filled.faults.length > 0 };
    return limit === undefined ? undefined : { kind: "undecided", reason: limit };
  };
  const atEnd = (index: number) => (edges.isAtEnd(index) ? roomBefore(index) : 0);
  const isLate = !complete && order.events.some((_, index) => atEnd(index) > 0);
  return (isEarly ? excuse("began earlier", atStart) : undefined) ?? (isLate ? excuse("cut off", atEnd) : undefined);
}

const occurrenceOf = (model: KeyModel, content: string): Occurrence =>
  model.partial.occurrenceOf(model.itemsOf(content));

/** Whether a key must be in an initial state before its events, in whichever order they happened. */
function showsBeginning({ model, order, allowance }: KeySearch): boolean {
  const candidates = order.next([0], allowance).map((index) => occurrenceOf(model, order.events[index]!.content));
  return candidates.includes("first") || !candidates.includes("anywhere");
}

/** Versions show where lines are missing. Without them, a declared loss or a damaged line may be anywhere. */
function withLostLines(failure: KeyFailure, log: KeyedLog): KeyVerdict {
  const { order, model, allowance } = failure.search;
  const { mapping } = model.settings;
  const needsNoEarlierLine = allowance.partialStart === "unknown" || showsBeginning(failure.search);
  const missingBefore = (index: number) =>
    index === 0 && needsNoEarlierLine ? 0 : order.missingBefore(index, log.lowestVersion);
  const anywhere = (index: number) => (index === 0 && needsNoEarlierLine ? 0 : Infinity);
  const missing = order.events.reduce((sum, _, index) => sum + missingBefore(index), 0);
  const { filled, limit } =
    order.by === "version" && failure.from.explained < order.events.length
      ? fillGaps(failure.search, missing, missingBefore)
      : fillGaps(failure.search, Math.max(mapping.lost ?? 0, log.damaged), anywhere);
  if (filled.isAccepted) {
    const lines = Math.max(filled.lost.length, missingVersionsOf(model, order, log));
    return { kind: "needs lost lines", lines, failure, needsFaults: filled.faults.length > 0 };
  }
  if (limit !== undefined) return { kind: "undecided", reason: limit };
  const isAfterGap = order.events.some((_, index) => index <= failure.from.explained && missingBefore(index) > 0);
  return { kind: "fails", failure: isAfterGap ? failureOf(filled) : failure };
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
/** A key with this many events that conform from an initial state is unlikely to have begun earlier. */
const maxEventsForWindow = 10;

export function remediesOf(failure: KeyFailure): KeyRemedies {
  const { search } = failure;
  const { order, model } = search;
  // An over-approximation accepts keys that do not conform, so it cannot test a remedy.
  if (failsInAnyState(failure) || failure.overdue || search.allowance.partialStart === "initial") return {};
  if (failure.lostUpdate) return {};
  const maxSteps = stepsPerRemedy + order.events.length;
  const repeat = (changes: Partial<Allowance>) => search.repeat({ ...changes, maxSteps, hasUnlimitedSilence: false });
  model.forgetIds();
  const unordered = order.by === "time" ? repeat({ slack: Infinity, keepsLines: false }) : undefined;
  if (unordered?.isAccepted) return { lag: smallestLag(unordered) || 1 };
  const isNearStart = !failure.missing && failure.from.explained < maxEventsForWindow;
  if (isNearStart && !showsBeginning(search) && repeat({ partialStart: "unknown" }).isAccepted) return { window: true };
  if (order.by === "version") return {};
  const filled = repeat({ lost: { total: 1, before: () => 1 } });
  return filled.isAccepted ? { lost: filled.lost[0] } : {};
}
