/**
 * Detects timestamps that contradict the line order of a history, and reorders a history by timestamp. Jepsen's
 * `:index` is checked in the same way if the times show no conflict.
 */
import type { HistoryEvent } from "./history-event.ts";
import type { Doubt, InvalidOperation, Operation, Time } from "./operation.ts";
import { sessionsOf } from "./sessions.ts";

export type Clock = "time" | "index";

/** An invocation and a completion whose timestamps are in the opposite order of their lines. */
export interface TimeConflict {
  readonly clock: Clock;
  readonly line: number;
  readonly earlierLine: number;
}

/** Only the order between an invocation and a completion affects a verdict, so only that is compared. */
class ClockCheck<Stamp extends Time | string = Time> {
  conflict: Omit<TimeConflict, "clock"> | undefined;
  /** The latest completion and the latest invocation so far. */
  readonly #latest: ({ readonly time: Stamp; readonly line: number } | undefined)[] = [];

  add(isInvocation: boolean, from: Stamp | undefined, to: Stamp | undefined, line: number): void {
    if (this.conflict || from === undefined || to === undefined) return;
    const [own, other] = [this.#latest[Number(isInvocation)], this.#latest[Number(!isInvocation)]];
    if (other && to < other.time) this.conflict = { line, earlierLine: other.line };
    if (!own || from > own.time) this.#latest[Number(isInvocation)] = { time: from, line };
  }
}

export class TimeCheck {
  readonly #times = new ClockCheck();
  readonly #indexes = new ClockCheck();
  readonly #texts = new ClockCheck<string>();
  readonly #seenIndexes = new Set<number>();
  /** Indexes that restart, as in concatenated files, do not define an order. */
  #repeatsIndex = false;

  add({ kind, from, to, timeText, index }: HistoryEvent, line: number): void {
    if (kind === "info") return;
    this.#times.add(kind === "invoke", from, to, line);
    // The padding puts `9:59` before `10:00`.
    const text = from === undefined ? timeText?.replace(/^\d+/, (digits) => digits.padStart(20, "0")) : undefined;
    this.#texts.add(kind === "invoke", text, text, line);
    if (index === undefined || this.#repeatsIndex) return;
    this.#repeatsIndex = this.#seenIndexes.has(index);
    this.#seenIndexes.add(index);
    this.#indexes.add(kind === "invoke", index, index, line);
  }

  /** Set if timestamps in an unknown format, compared as text, contradict the line order. */
  get doubt(): Doubt | undefined {
    const { conflict } = this.#texts;
    return (
      conflict && {
        line: conflict.line,
        problem: `this line's timestamp has an unknown format and is not checked, but seems earlier than that of line ${conflict.earlierLine}`,
        hint: "log numbers or ISO 8601 times; `--order lines` ignores timestamps",
        accept: "--order lines",
      }
    );
  }

  get conflict(): TimeConflict | undefined {
    if (this.#times.conflict) return { clock: "time", ...this.#times.conflict };
    return this.#indexes.conflict && !this.#repeatsIndex ? { clock: "index", ...this.#indexes.conflict } : undefined;
  }
}

/** Whether the clock says that an operation completed before the one that precedes it in its session was invoked. */
export const reversesSession = (operations: readonly Operation[], clock: Clock): boolean =>
  sessionsOf(operations, (one) => one).some((session) =>
    session.slice(1).some((one, at) => {
      const before = session[at]!;
      const [end, begin] = clock === "time" ? [one.endTime, before.beginTime] : [one.endIndex, before.beginIndex];
      return end !== undefined && begin !== undefined && end < begin;
    }),
  );

/** The invocation or completion of the operation `at`. `place` orders a client's moments that have the same time. */
interface Moment {
  readonly time: Time;
  readonly at: number;
  readonly isEnd: boolean;
  readonly place: number;
}

/**
 * Renumbers the positions of the operations by a clock. An operation that completes at the time when another is invoked
 * overlaps it, unless both belong to one client and it completed first, which their `turn` records.
 */
export function inTimeOrder(
  operations: readonly Operation[],
  clock: Clock,
  checkpoint?: () => void,
): readonly Operation[] | InvalidOperation {
  const moments: Moment[] = [];
  const beginOf = (operation: Operation) => (clock === "time" ? operation.beginTime : operation.beginIndex);
  const endOf = (operation: Operation) => (clock === "time" ? operation.endTime : operation.endIndex);
  for (const [at, operation] of operations.entries()) {
    checkpoint?.();
    const begin = beginOf(operation);
    const end = operation.outcome === "pending" ? Number.POSITIVE_INFINITY : endOf(operation);
    if (begin === undefined || end === undefined)
      return { operation, problem: `this operation has no ${nouns[clock]}` };
    if (end < begin)
      return { operation, problem: `according to its ${nouns[clock]}, this operation completes before it is invoked` };
    // The lines of intervals show no order: 10–20 completes first, then all of 20–20 overlap, and then 20–30 is invoked.
    const places = begin < end ? [Number.MAX_VALUE, -3] : [-2, -1];
    const [first, last] = operation.isInterval ? places : [operation.begin, operation.end];
    moments.push({ time: begin, at, isEnd: false, place: first! });
    if (operation.outcome !== "pending") moments.push({ time: end, at, isEnd: true, place: last! });
  }
  const byTime = (a: Moment, b: Moment) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0);
  moments.sort((a, b) => byTime(a, b) || a.place - b.place);
  const ordered = operations.map((operation) => {
    checkpoint?.();
    return { ...operation };
  });
  if (moments.some((one, at) => !one.isEnd && moments[at - 1]?.isEnd && byTime(moments[at - 1]!, one) === 0)) {
    for (const [position, { at, isEnd }] of moments.entries())
      if (operations[at]!.outcome === "ok" && !operations[at]!.isAnonymous)
        ordered[at]!.turn = [isEnd ? ordered[at]!.turn![0] : position, position];
    moments.sort((a, b) => byTime(a, b) || Number(a.isEnd) - Number(b.isEnd));
  }
  for (const [position, { at, isEnd }] of moments.entries()) ordered[at]![isEnd ? "end" : "begin"] = position;
  return ordered;
}

const nouns = { time: "timestamp", index: "`index`" } as const;

/** Makes all operations concurrent, so that a linearization is any serial order. */
export function withoutRealTime(operations: readonly Operation[]): readonly Operation[] {
  const lastBegin = operations.reduce((last, { begin }) => Math.max(last, begin), 0);
  return operations.map((operation) => ({
    ...operation,
    end: lastBegin + operation.end,
    chain: undefined,
    turn: undefined,
  }));
}
