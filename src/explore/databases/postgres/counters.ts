/** What advances with the transactions of one run, and so belongs to its state: the clock and the transaction ids. */
import type { Counter, Reply, ServerRequest } from "../core/server.ts";
import { Clock, type Progress } from "./clock.ts";
import type { Session } from "./session.ts";
import { TransactionIds } from "./transaction-ids.ts";
import type { WorkingCopy } from "./working-copy.ts";

const keepsSnapshot = ({ running, isolation }: Session): boolean =>
  running !== undefined || !isolation?.startsWith("read ");

/** Whether a request may contain this time: as a timestamp, or as the seconds or milliseconds since 1970. */
function containsTime(bytes: string, time: number): boolean {
  const date = new Date(time);
  const text = date.toISOString();
  const spellings = [text.slice(-8, -1), String(date.getTime()), String(date.getTime() / 1000)];
  if (bytes.match(/:\d\d\.\d+|\d{12,}|\d{9,}(?:\.\d+)?/g)?.some((found) => spellings.includes(found))) return true;
  // Some clients leave out a fraction of zero, in UTC or in local time.
  const local = new Date(time - 60_000 * date.getTimezoneOffset()).toISOString();
  const patterns = [text, local].map((one) => `${one.slice(-24, -5).replace("T", "[T ]")}(?!\\.)`);
  return time % 1000 === 0 && new RegExp(patterns.join("|")).test(bytes);
}

export class Counters {
  readonly #copy: WorkingCopy;
  readonly #clock: Clock;
  readonly #ids: TransactionIds;
  /** The latest request, and the counters whose values it has shown. */
  #request: ServerRequest | undefined;
  #shown: Counter[] = [];

  constructor(copy: WorkingCopy) {
    this.#copy = copy;
    this.#clock = new Clock(copy.endOfSetup);
    // During `setup`, the id of a transaction is its tick.
    this.#ids = new TransactionIds(copy.endOfSetup.tick + 1);
  }

  /** Gives the server the values for a request that is about to start or resume. */
  prepare(session: Session, request: ServerRequest): Promise<void> {
    const { session: id, seed } = request;
    this.#request = request;
    return this.#copy.setInputs({
      seed,
      ...this.#clock.advance(request, session.running !== undefined, this.#tracks("clock")),
      ...this.#ids.advance(id, keepsSnapshot(session)),
    });
  }

  /** Notes what that request has done when it stops. */
  note(progress: Progress): void {
    const { session, now } = this.#request!;
    if (this.#clock.note(session, now, progress, this.#copy.schema)) this.#shown.push("clock");
    if (this.#ids.note(session, progress, this.#tracks("transactionIds"))) this.#shown.push("transactionIds");
  }

  /** Returns `Reply.counters`, and forgets the transactions that are not open. */
  settle(open: ReadonlyMap<number, Session>): NonNullable<Reply["counters"]> {
    for (const counter of [this.#clock, this.#ids]) counter.keep((id) => open.get(id)?.isInTransaction === true);
    return this.#shown.splice(0);
  }

  /**
   * Finds the readings that a request may compare with the client's time. A reading from this millisecond is after
   * `new Date()`, although it was taken earlier. After a timer of one second, the same goes for `now() + '1s'`, and for a
   * comparison of that reading with `Date.now() - 1000`. See `Reply` for `setupTimes`.
   */
  readingsAheadOf({ bytes, now }: ServerRequest, code: string): { setupTimes: number[]; isOfRequest: boolean } {
    if (!/<|(?<![-=>#@])>|\bbetween\b/.test(code)) return { setupTimes: [], isOfRequest: false };
    const { shownAt } = this.#clock;
    const { endOfSetup } = this.#copy;
    // After thousands of readings, the times of `setup` span several milliseconds.
    const length = Number.isNaN(endOfSetup.now) ? 0 : Math.ceil(endOfSetup.tick / 1000);
    return {
      setupTimes: Array.from({ length }, (_, at) => endOfSetup.now + at).filter((time) => containsTime(bytes, time)),
      isOfRequest: shownAt.size > 0 && [now, ...shownAt].some((time) => containsTime(bytes, time)),
    };
  }

  /** The part of a state's key. */
  get key(): unknown {
    return [this.#clock.shown.tick, this.#ids.key];
  }

  /** The part of a session's key. */
  keyOf(id: number, session: Session): unknown {
    return [
      this.#tracks("clock") ? this.#clock.keyOf(id) : undefined,
      this.#tracks("transactionIds") ? this.#ids.keyOf(id, keepsSnapshot(session)) : undefined,
    ];
  }

  #tracks(counter: Counter): boolean {
    return this.#request?.tracked?.includes(counter) === true;
  }
}
