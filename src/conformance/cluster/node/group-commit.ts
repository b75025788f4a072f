/**
 * Group commit: the steps of one turn of the event loop share a single sync. While a write is not yet durable, log lines
 * and outgoing messages are held back, so nothing outside the node can depend on it.
 *
 * A crash can lose the messages of several steps whose writes survive, and the model must be able to explain that. So a
 * batch ends at each message that the model cannot lose, because it has neither `fault loss` nor a `set` network, and
 * at each message on a connection with `fault disconnect`.
 */
import type { DurableLine } from "../disk/node-log.ts";

export interface CommitTarget {
  /** Makes all earlier writes durable. */
  sync(): void;
  log(lines: readonly DurableLine[]): void;
  /** Receives an error of a commit that ran in a later turn of the event loop. */
  fail(problem: unknown): void;
}

export class GroupCommit {
  readonly #target: CommitTarget;
  /** Set while there are writes to sync. */
  #scheduled: NodeJS.Immediate | undefined;
  #lines: DurableLine[] = [];
  /** The number of held lines that a journal record already contains. */
  #recorded = 0;
  #sends: (() => void)[] = [];

  constructor(target: CommitTarget) {
    this.#target = target;
  }

  /**
   * Registers a write, and returns the held lines that its record must contain in addition to its own. They are those of
   * earlier steps without a write, which would leave a gap in the log if the node died just after the sync.
   */
  noteWrite(own: readonly DurableLine[]): readonly DurableLine[] {
    const earlier = this.#lines.slice(this.#recorded);
    this.#recorded = this.#lines.length + own.length;
    this.#scheduled ??= setImmediate(() => {
      try {
        this.commit();
      } catch (problem) {
        this.#target.fail(problem);
      }
    });
    return earlier;
  }

  /** Logs lines once all earlier writes are durable. */
  log(lines: readonly DurableLine[]): void {
    if (this.#scheduled) this.#lines.push(...lines);
    else this.#target.log(lines);
  }

  /** Calls `send` once all earlier writes are durable and all earlier lines are logged. */
  send(send: () => void): void {
    if (this.#scheduled) this.#sends.push(send);
    else send();
  }

  /** Syncs, logs and sends now. If the sync throws, nothing that was held back is released. */
  commit(): void {
    if (!this.#scheduled) return;
    const [lines, sends] = [this.#lines, this.#sends];
    this.discard();
    this.#target.sync();
    this.#target.log(lines);
    for (const send of sends) send();
  }

  /** Drops everything that is held back, as a crash does. */
  discard(): void {
    clearImmediate(this.#scheduled);
    [this.#scheduled, this.#lines, this.#recorded, this.#sends] = [undefined, [], 0, []];
  }
}
