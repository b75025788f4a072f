/**
 * The orders in which the events of one key may have happened. Events are sorted by rank: their version if all have
 * one, or else their time, or else their line. An event may overtake those whose rank is lower by at most the *slack*.
 * For times, the slack is the mapping's `lag`: with a lag of 100, a line at 250 may precede one at 150 but not at 149.
 *
 * No event overtakes an earlier one of its *sequence*: the lines that the mapping declares as `ordered`, or else the
 * events of one line. A time that goes backwards within a sequence counts as the latest time before it. Sequences
 * without times and versions all have rank 0, so they may interleave in any way.
 *
 * A batch is one sequence, in the order of its times, until `withSplitBatches` makes each of its events a line.
 */
import { cached, groupBy } from "../../../base/support/index.ts";
import type { KeyEvent } from "./key-event.ts";

/** The slack that allows only the sorted order, even among equal ranks. */
export const asSorted = -1;

/** Which lines may be copies: none, the identical ones, or also those whose prefixes have different times. */
export type Copies = "none" | "identical" | "redelivered";

/** How far an order may depart from the sorted one. */
export interface Freedom {
  readonly slack: number;
  /** Whether lines of one file keep their order even if their ranks are equal. It applies with a slack of 0. */
  readonly keepsLines?: boolean;
}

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

const noIndexes: readonly number[] = [];

/** The lines whose order is known, or is at least a fact of the log: a declared sequence, or else a file. */
const writerOf = ({ sequence, file }: KeyEvent) => sequence ?? file;

/** Returns the events whose time goes backwards within their sequence, each with the latest time before it. */
function raisedTimesOf(logged: readonly KeyEvent[]): ReadonlyMap<KeyEvent, number> {
  const raised = new Map<KeyEvent, number>();
  const latest = new Map<KeyEvent["sequence"], number>();
  for (const event of logged) {
    const time = latest.get(event.sequence) ?? -Infinity;
    if (event.time! >= time) latest.set(event.sequence, event.time!);
    else raised.set(event, time);
  }
  return raised;
}

export class EventOrder {
  readonly by: "version" | "time" | "entry";
  /** The events by rank, without the certain copies. */
  readonly events: readonly KeyEvent[];
  /** The events whose line is identical to an earlier one. Each is either a copy or a second event. */
  readonly possibleCopies = new Set<KeyEvent>();
  /** Whether the times put two lines of one file in the opposite order, without `ordered`. */
  readonly invertsLines: boolean;
  /** The versions that several lines have. */
  readonly sharedVersions: ReadonlySet<number | undefined> | undefined;
  /** The ranks that differ from the event's own time. */
  readonly #raised: ReadonlyMap<KeyEvent, number> | undefined;
  /** For each index, those of the events directly before it. An event with copies may be in several sequences. */
  readonly #previous: readonly (readonly number[])[];
  /** The index of the last event of each declared sequence. Empty if sequences may share events. */
  #lastIndexes: readonly number[] = [];
  /** For each index, the lowest version from there on. */
  #lowestVersions: readonly number[] | undefined;
  readonly #logged: readonly KeyEvent[];
  readonly #copies: Copies;
  /** The events that count as lines of their own. */
  readonly #split: ReadonlySet<KeyEvent> | undefined;

  /** `logged` is in the order of the files and their lines. */
  constructor(logged: readonly KeyEvent[], copies: Copies, split?: ReadonlySet<KeyEvent>) {
    this.#logged = logged;
    this.#copies = copies;
    this.#split = split;
    const { time, sequence } = logged[0]!;
    const hasVersions = logged.every(({ version }) => version !== undefined);
    this.by = hasVersions ? "version" : time !== undefined ? "time" : "entry";
    const seen = new Set<number>();
    const isFirst = ({ identity }: KeyEvent) => identity === undefined || seen.size < seen.add(identity).size;
    this.#raised = this.by === "time" && sequence !== undefined ? raisedTimesOf(logged) : undefined;
    this.events = logged
      .toSorted(
        (one, other) => this.rankOf(one) - this.rankOf(other) || (this.by === "entry" ? one.entry - other.entry : 0),
      )
      .filter((event) => {
        if (copies === "none" || isFirst(event)) return true;
        if (!event.isUnique) this.possibleCopies.add(event);
        return !event.isUnique;
      });
    if (copies === "redelivered")
      for (const event of this.events) if (event.mayBeRedelivered) this.possibleCopies.add(event);
    this.#previous =
      sequence === undefined
        ? this.events.map((_, index) => (this.#continuesLine(index) ? [index - 1] : noIndexes))
        : this.#linkSequences(logged);
    this.sharedVersions = this.#findSharedVersions();
    this.invertsLines =
      this.by === "time" &&
      sequence === undefined &&
      logged.some((event, at) => event.file === logged[at - 1]?.file && event.time! < logged[at - 1]!.time!);
  }

  /** The orders of the same events if those of a batch count as separate lines. Undefined if that adds no order. */
  withSplitBatches(): EventOrder | undefined {
    // Only this key's own times count, so that no other key changes its verdict.
    const lines = groupBy(
      this.#logged.filter(({ isBatched }) => isBatched),
      ({ file, entry }) => `${entry} ${file.path}`,
    );
    const split = new Set([...lines.values()].filter((line) => line.some(({ time }) => time !== line[0]!.time)).flat());
    const isLinked = (event: KeyEvent, index: number) =>
      split.has(event) && event.sequence === undefined && this.#continuesLine(index);
    return this.by === "time" && this.events.some(isLinked)
      ? new EventOrder(this.#logged, this.#copies, split)
      : undefined;
  }

  rankOf(event: KeyEvent): number {
    if (this.by === "entry" && event.sequence !== undefined) return 0;
    return this.#raised?.get(event) ?? event[this.by]!;
  }

  /**
   * Whether the sorted order is a possible one. It is not if some versions disagree with the times or the sequences.
   */
  get isSortedValid(): boolean {
    let highest = -Infinity;
    return this.events.every(({ version = highest }, index) => {
      if (version < highest) return false;
      highest = version;
      return this.#previous[index]!.every((previous) => previous < index);
    });
  }

  /** The lag with which no time goes too far backwards for `firstDelayed`. */
  get longestDelay(): number {
    return [...(this.#raised ?? [])].reduce((most, [{ time }, rank]) => Math.max(most, rank - time!), 0);
  }

  #findSharedVersions(): ReadonlySet<number | undefined> | undefined {
    const { events, by } = this;
    const versioned =
      by === "version"
        ? events
        : events.filter(({ version }) => version !== undefined).sort((one, other) => one.version! - other.version!);
    const shared = versioned.filter(({ version, file, entry }, at) => {
      const before = versioned[at - 1];
      return (
        Number.isInteger(version) && version === before?.version && (file !== before!.file || entry !== before!.entry)
      );
    });
    return shared.length > 0 ? new Set(shared.map(({ version }) => version)) : undefined;
  }

  /**
   * Whether events of different files or sequences have the same rank, so that the logs do not say which came first.
   */
  get hasTies(): boolean {
    const { events } = this;
    return events.some((event, at) => {
      const before = events[at - 1];
      return before && this.rankOf(before) === this.rankOf(event) && writerOf(before) !== writerOf(event);
    });
  }

  /**
   * Returns the first event whose time goes backwards within its sequence so far that it may follow an event of another
   * sequence, although their times forbid that.
   */
  firstDelayed(lag: number): KeyEvent | undefined {
    const { events } = this;
    if (!this.#raised?.size) return undefined;
    const latest = new Map<KeyEvent["sequence"], number>();
    let end = 0;
    return events.find((event) => {
      for (; end < events.length && this.rankOf(events[end]!) <= this.rankOf(event) + lag; end++)
        latest.set(events[end]!.sequence, this.rankOf(events[end]!));
      const limit = event.time! + lag;
      return (
        this.rankOf(event) > limit && [...latest].some(([other, time]) => other !== event.sequence && time > limit)
      );
    });
  }

  /** Whether no order at all respects the versions, the sequences and the slack together. */
  isContradictory(freedom: Freedom): boolean {
    if (this.isSortedValid) return false;
    for (let taken: Taken = [0]; taken[0]! < this.events.length; ) {
      const [index] = this.next(taken, freedom);
      if (index === undefined) return true;
      taken = withTaken(taken, index);
    }
    return false;
  }

  /**
   * Returns the indexes of the events that may come next. Of several interchangeable events only the first is listed,
   * because taking it leaves the others at least as much freedom.
   */
  next(taken: Taken, { slack, keepsLines }: Freedom): readonly number[] {
    const { events } = this;
    const first = taken[0]!;
    if (first === events.length) return [];
    if (slack === asSorted) return [first];
    const latest = this.rankOf(events[first]!) + slack;
    const open = new Set<number>();
    // The scan may stop at the last sequence's next event, unless a later event can have a lower version.
    const mayStop = this.#lastIndexes.length > 0 && this.#lowestVersionFrom(first) === Infinity;
    let unseen = mayStop
      ? this.#lastIndexes.filter((last) => last === first || (last > first && !taken.includes(last))).length
      : Infinity;
    let end = first;
    for (let at = 1; unseen > 0 && end < events.length && this.rankOf(events[end]!) <= latest; end++) {
      if (taken[at] === end) at += 1;
      else if (!open.add(end).has(this.#previous[end]![0]!)) unseen -= 1;
    }
    let lowestVersion = this.#lowestVersionFrom(end);
    for (const index of open) lowestVersion = Math.min(lowestVersion, events[index]!.version ?? Infinity);
    const writers = new Set<unknown>();
    const kinds = new Set<string>();
    return [...open].filter((index) => {
      const event = events[index]!;
      if (keepsLines && writers.size === writers.add(writerOf(event)).size) return false;
      if (this.#previous[index]!.some((previous) => open.has(previous) || previous >= end)) return false;
      if ((event.version ?? lowestVersion) > lowestVersion) return false;
      if (keepsLines || event.sequence !== undefined || this.#continuesLine(index + 1)) return true;
      return kinds.size < kinds.add(`${this.possibleCopies.has(event)} ${event.version} ${event.content}`).size;
    });
  }

  /**
   * The number of versions that are missing before an event. `lowest` is the version with which a key begins.
   * A fault without a key has a version between two others (see `addSharedFaults`).
   */
  missingBefore(index: number, lowest: number): number {
    const event = this.events[index];
    if (this.by !== "version" || !event) return 0;
    return Math.max(0, Math.ceil(event.version!) - Math.floor(this.events[index - 1]?.version ?? lowest - 1) - 1);
  }

  /** A certain copy stands for its original, unless its sequence has had that event already. */
  #linkSequences(logged: readonly KeyEvent[]): readonly (readonly number[])[] {
    const nameOf = (event: KeyEvent) => (event.isUnique && this.#copies !== "none" ? (event.identity ?? event) : event);
    const indexes = new Map(this.events.map((event, index) => [nameOf(event), index]));
    const previous = this.events.map((): number[] => []);
    const sequences = new Map<KeyEvent["sequence"], { last?: number; readonly members: Set<number> }>();
    for (const event of logged) {
      const index = indexes.get(nameOf(event))!;
      const sequence = cached(sequences, event.sequence, () => ({ members: new Set<number>() }));
      if (sequence.members.size === sequence.members.add(index).size) continue;
      if (sequence.last !== undefined) previous[index]!.push(sequence.last);
      sequence.last = index;
    }
    if (logged.length === this.events.length) this.#lastIndexes = [...sequences.values()].map(({ last }) => last!);
    return previous;
  }

  #lowestVersionFrom(index: number): number {
    let lowest = Infinity;
    this.#lowestVersions ??= this.events
      .toReversed()
      .map(({ version = Infinity }) => (lowest = Math.min(lowest, version)))
      .reverse();
    return this.#lowestVersions[index] ?? Infinity;
  }

  #continuesLine(index: number): boolean {
    const [before, event] = [this.events[index - 1], this.events[index]];
    if (event && this.#split?.has(event)) return false;
    return before?.entry === event?.entry && before?.file === event?.file;
  }
}
