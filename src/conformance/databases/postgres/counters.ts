/** What advances with the transactions of one run, and so belongs to its state: the clock and the transaction ids. */
import type { Counter, Reply, ServerRequest } from "../core/server.ts";
import { Clock, type Progress } from "./clock.ts";
import type { Session } from "./session.ts";
import { TransactionIds } from "./transaction-ids.ts";
import type { WorkingCopy } from "./working-copy.ts";

const keepsSnapshot = ({ running, isolation }: Session): boolean =>
  running !== undefined || !isolation?.startsWith("read ");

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
   * Says who has read the clock, if a request compares something with the client's time. A reading from this millisecond
   * is after `new Date()`, although it was taken earlier. So is `now() + '1s'` after a timer of one second.
   */
  readerAheadOf({ bytes, now }: ServerRequest, code: string): "setup" | "request" | undefined {
    const { shown } = this.#clock;
    const [seconds, milliseconds] = [new Date(now).toISOString().slice(-8, -1), String(Math.floor(now))];
    const { endOfSetup } = this.#copy;
    // After thousands of readings, the times of `setup` span several milliseconds.
    const isWithinSetup = now >= endOfSetup.now && now < endOfSetup.now + endOfSetup.tick / 1000;
    if ((!isWithinSetup && shown.tick === endOfSetup.tick) || !/<|(?<![-=>#@])>|\bbetween\b/.test(code))
      return undefined;
    const times = bytes.match(/:\d\d\.\d+|\d{12,}/g);
    // Some clients leave out a fraction of zero.
    const wholeSecond = new RegExp(`${new Date(now).toISOString().slice(-24, -5).replace("T", "[T ]")}(?!\\.)`);
    const hasWholeSecond = now % 1000 === 0 && wholeSecond.test(bytes);
    if (!hasWholeSecond && !times?.some((time) => time === seconds || time === milliseconds)) return undefined;
    return isWithinSetup ? "setup" : "request";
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
