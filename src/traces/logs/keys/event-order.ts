/**
 * The orders in which the events of one key may have happened. Events are sorted by rank: their version if all have
 * one, or else their time, or else their line. An event may overtake those whose rank is lower by at most the *slack*.
 * For times, the slack is the mapping's `lag`: with a lag of 100, a line at 250 may precede one at 150 but not at 149.
 */
import type { KeyEvent } from "./keyed-log.ts";

/** The slack that allows only the sorted order, even among equal ranks. */
export const asSorted = -1;

/**
 * A set of events that were taken: the index of the first event that was not, followed by the greater indexes that
 * were, in ascending order. `[2, 4]` stands for events 0, 1 and 4.
 */
export type Taken = readonly number[];

export function withTaken(taken: Taken, index: number): Taken {
  if (index !== taken[0]) return [...taken, index].sort((one, other) => one - other);
  let run = 1;
  while (taken[run] === index + run) run += 1;
  return run === taken.length ? [index + run] : [index + run, ...taken.slice(run)];
}

export class EventOrder {
  readonly by: "version" | "time" | "entry";
  /** The events by rank, without the certain copies. */
  readonly events: readonly KeyEvent[];
  /** The events whose line is identical to an earlier one. Each is either a copy or a second event. */
  readonly possibleCopies = new Set<KeyEvent>();

  constructor(logged: readonly KeyEvent[]) {
    const hasTimes = logged[0]?.time !== undefined;
    this.by = logged.every(({ version }) => version !== undefined) ? "version" : hasTimes ? "time" : "entry";
    const seen = new Set<number>();
    this.events = logged
      .toSorted((one, other) => this.rankOf(one) - this.rankOf(other))
      .filter((event) => {
        if (event.identity === undefined || seen.size < seen.add(event.identity).size) return true;
        if (!event.isUnique) this.possibleCopies.add(event);
        return !event.isUnique;
      });
  }

  rankOf(event: KeyEvent): number {
    return event[this.by]!;
  }

  /** Whether the sorted order is a possible one. It is not if times order the events and some versions disagree. */
  get isSortedValid(): boolean {
    let highest = -Infinity;
    for (const { version = highest } of this.events) {
      if (version < highest) return false;
      highest = version;
    }
    return true;
  }

  /** Whether two different lines have the same version, as they do after a lost update. */
  get hasSharedVersion(): boolean {
    const { events, by } = this;
    return (
      by === "version" &&
      events.some(({ version }, at) => version === events[at - 1]?.version && !this.#continuesLine(at))
    );
  }

  /** Whether an event has a lower version than one that it is too late to overtake. */
  contradictsVersions(slack: number): boolean {
    const { events } = this;
    let [passed, highest] = [0, -Infinity];
    return events.some((event) => {
      for (; this.rankOf(events[passed]!) + slack < this.rankOf(event); passed++)
        highest = Math.max(highest, events[passed]!.version ?? highest);
      return (event.version ?? highest) < highest;
    });
  }

  /**
   * Returns the indexes of the events that may come next. Of several interchangeable events only the first is listed,
   * because taking it leaves the others at least as much freedom.
   */
  next(taken: Taken, slack: number): readonly number[] {
    const { events } = this;
    const first = taken[0]!;
    if (slack === asSorted) return [first];
    const latest = this.rankOf(events[first]!) + slack;
    const open: number[] = [];
    let lowestVersion = Infinity;
    for (let index = first, at = 1; index < events.length && this.rankOf(events[index]!) <= latest; index++) {
      if (taken[at] === index) at += 1;
      else open.push(index);
    }
    // The events of one line happened in the order in which `read` returned them.
    const heads = open.filter((index, at) => open[at - 1] !== index - 1 || !this.#continuesLine(index));
    for (const index of heads) lowestVersion = Math.min(lowestVersion, events[index]!.version ?? Infinity);
    const kinds = new Set<string>();
    return heads.filter((index) => {
      const event = events[index]!;
      if ((event.version ?? lowestVersion) > lowestVersion) return false;
      const kind = `${this.possibleCopies.has(event)} ${event.version} ${event.content}`;
      return this.#continuesLine(index + 1) || kinds.size < kinds.add(kind).size;
    });
  }

  /** The number of versions that are missing before an event. `lowest` is the version with which a key begins. */
  missingBefore(index: number, lowest: number): number {
    if (this.by !== "version") return 0;
    return Math.max(0, this.events[index]!.version! - (this.events[index - 1]?.version ?? lowest - 1) - 1);
  }

  #continuesLine(index: number): boolean {
    const [before, event] = [this.events[index - 1], this.events[index]];
    return before?.entry === event?.entry && before?.file === event?.file;
  }
}
