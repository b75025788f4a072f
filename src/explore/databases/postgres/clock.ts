/**
 * The database's clock. It shows the virtual time plus a number of microseconds, the *tick*, which never goes back.
 * Each request gets a tick above every one that is in use. A tick stays in use for good only if it may have been stored
 * or returned, so a poll that only compares `now()` with a column leaves the state as it was.
 *
 * Code relies on `now()` differing between transactions, but a counter of transactions would make every poll a new
 * state. The tick does not restart with a new millisecond, or `now() + '1s'` could still lie ahead after a timer of one
 * second. The server does not report calls of `now()`, because the planner calls it too. A function in a language other
 * than SQL or PL/pgSQL can read the real clock, which is noticed only if a repeated history gives another result.
 */
import type { ServerRequest } from "../core/server.ts";
import type { Inputs, ServerEvent } from "./instrumentation.ts";
import { decodeAll, type Message } from "./messages.ts";
import type { Schema } from "./schema.ts";

/** Matches the canonical spelling of code that reads the clock. */
const clockFunction =
  /\b(?:(?:now|timeofday|age|(?:transaction|statement|clock)_timestamp)\(|(?:current_|local)time(?:stamp)?\b)/;

/** Matches code that reads the clock for a result, and not only in a condition. */
const selectsClock = new RegExp(String.raw`\b(?:select|returning)\b(?:(?!\bwhere\b)[^;])*?${clockFunction.source}`);
const timestamp = /\d{4}-\d\d-\d\d[T ][\d:.]+/g;

/** A reading of the clock. */
export interface Reading {
  readonly now: number;
  readonly tick: number;
}

/** The readings of an open transaction. `latest` is above the statement's tick after calls of `clock_timestamp()`. */
interface Readings {
  transaction: Reading;
  statement: Reading;
  latest: number;
}

/** What a request has done so far. */
export interface Progress {
  readonly code: string;
  readonly tags: readonly string[];
  readonly events: readonly ServerEvent[];
  readonly answer: readonly Message[];
}

export class Clock {
  /** The highest tick that may have been stored or returned, and the virtual time at which that happened. */
  shown: Reading;
  /** The virtual times at which requests may have stored or returned a reading. */
  readonly shownAt = new Set<number>();
  /** By session. */
  readonly #open = new Map<number, Readings>();

  constructor(endOfSetup: Reading) {
    this.shown = endOfSetup;
  }

  /**
   * Returns what `clock_timestamp()`, `statement_timestamp()` and `now()` show to a request that starts or resumes.
   * Unless `isTracked`, no time has been shown yet, so the order in which open transactions began does not matter.
   */
  advance({ session, now, hasCoarseClock }: ServerRequest, isResumed: boolean, isTracked: boolean): Inputs {
    const own = this.#open.get(session);
    const inUse = isTracked ? Array.from(this.#open.values(), ({ latest }) => latest) : [own?.latest ?? 0];
    const next = Math.max(this.shown.tick, ...inUse) + 1;
    // A whole millisecond would survive the conversion to a Date.
    const present = { now, tick: next % 1000 === 0 ? next + 1 : next };
    const [transaction, statement] = [own?.transaction ?? present, isResumed ? own!.statement : present];
    this.#open.set(session, { transaction, statement, latest: own?.latest ?? present.tick });
    const microsecondsOf = (reading: Reading): bigint =>
      BigInt(Math.floor(reading.now)) * 1000n + BigInt(hasCoarseClock ? 0 : reading.tick);
    return {
      clock: Math.floor(now),
      tick: present.tick,
      statement_start: microsecondsOf(statement),
      transaction_start: microsecondsOf(transaction),
    };
  }

  /** Notes what a request has done, and returns whether it may have stored or returned a reading. */
  note(session: number, now: number, { code, tags, events, answer }: Progress, schema: Schema): boolean {
    const own = this.#open.get(session)!;
    const ticks = [own.transaction.tick];
    const isChained = startsAnother(code, tags);
    if (isChained) own.transaction = own.statement;
    if (isChained || code.includes("statement_timestamp")) ticks.push(own.statement.tick);
    for (const event of events) if (event[0] === "clock") ticks.push(event[1]);
    own.latest = ticks.reduce((one, other) => Math.max(one, other), own.latest);
    const isRead = clockFunction.test(code) || events.some(([kind]) => kind === "timeWord" || kind === "clock");
    const isStored = events.some((event) => {
      if (event[0] !== "row") return isRead && event[0] === "ddl";
      const usesDefaults = event[3] === null || /\bdefault\b/.test(code);
      return event[4] !== null && (isRead || (usesDefaults && schema.tables.get(event[1])?.hasClockDefault !== false));
    });
    if (!isStored && !(isRead && mayShow(answer, code, ticks))) return false;
    this.shown = { now, tick: Math.max(this.shown.tick, own.latest) };
    this.shownAt.add(own.transaction.now).add(now);
    return true;
  }

  /** Forgets the transactions of the other sessions. */
  keep(isOpen: (session: number) => boolean): void {
    for (const session of this.#open.keys()) if (!isOpen(session)) this.#open.delete(session);
  }

  /** The part of a session's key. `latest` covers the tick of a statement that can read it. */
  keyOf(session: number): unknown {
    const own = this.#open.get(session);
    return own && [own.transaction.tick, own.latest];
  }
}

/** Whether a request has ended one transaction and started the next. */
export function startsAnother(code: string, tags: readonly string[]): boolean {
  const end = tags.findIndex((tag) => tag === "COMMIT" || tag === "ROLLBACK");
  return end >= 0 && (/\band chain\b/.test(code) || tags.slice(end).some((tag) => /^(?:BEGIN|START)/.test(tag)));
}

/**
 * Whether an answer may show one of these ticks. Tick 120 ends a number, as in `1893456000000120`, or a fraction, as in
 * `00:00:00.00012`. A binary value or a hash cannot be searched. A match by chance only advances the clock once more.
 */
function mayShow(answer: readonly Message[], code: string, ticks: readonly number[]): boolean {
  const fields = decodeAll("D", answer).flatMap(({ fields }) => fields);
  if (fields.length > 0 && /\b(?:pg_notify|md5|sha\d+|digest)\(/.test(code)) return true;
  // A derived value, such as an age, has other digits. It keeps the microseconds as a fraction, unless that is its unit.
  const derived = /microsecond|\b(?:1_?000_?000|1e6)\b/.test(code) ? /\d/ : /\d\.\d*[1-9]/;
  if (fields.some((field) => derived.test(field?.replace(timestamp, "") ?? "")) && selectsClock.test(code)) return true;
  const endings = new Set(ticks.map((tick) => String(tick % 1000).padStart(3, "0")));
  const patterns = Array.from(endings, (digits) => String.raw`(?:${digits}|\.\d*${digits.replace(/0+$/, "")})0*(?!\d)`);
  const pattern = new RegExp(`\0|\ufffd|${patterns.join("|")}`);
  return fields.some((field) => field !== null && pattern.test(field));
}
