/**
 * Keeps a node's data within what the cluster can recover. It measures the parts that the definition's `capacity` names,
 * warns when they grow large, and decides which client requests to refuse.
 *
 * Many protocols send their whole state in one message, and a cluster that has acknowledged more than fits cannot
 * recover. The journal's size would be the wrong measure, since it does not shrink after a deletion. Steps are pure, so
 * a node computes a request's step, measures the result, and discards it if it is too large. To the model, that request
 * never arrived.
 *
 * A node reports its `size` in its welcome and in every message to a peer, so that failure timeouts can grow with the
 * data. A client numbers its requests with `attempt`. The node answers `{"attempt": 7, "refusal": {…}}` if it rejects
 * one, and `{"attempt": 7}` if the step only replied. A workload retries, so an operation has failed only once all its
 * requests are accounted for.
 */
import { maxDataRange } from "../../../base/options/index.ts";
import type { Capacity, NodeContext } from "../../protocol/definition/index.ts";
import {
  ImplementationError,
  isRecord,
  type StepCall,
  sizeChange,
  type Wait,
  wrapThrown,
} from "../../protocol/runtime/index.ts";
import { maxValueSize } from "../network/channel.ts";

const mebibyte = 2 ** 20;
export const defaultMaxData = maxValueSize.peer / 4;
/** Node's strings, and so the JSON of a message, end at 512 MiB. */
const largestMessage = 480 * mebibyte;

/** As multiples of the limit. */
const shares = { warning: 0.5, allClear: 0.4, reserve: 1.5, backlog: 0.25 };
/** What a timeout gains for each MiB of data after the first. */
const millisecondsPerMebibyte = 250;
/**
 * The size does not determine how long a transfer takes: many small entries are slow, and so is a busy machine. So that gain
 * doubles each time the timer expires, until the timer has not expired for `resetAfter` milliseconds.
 */
const backoff = { maxFactor: 8, resetAfter: 120_000 };

/** The size limit of a message between nodes. Nodes that cannot reach each other may each accept data up to the limit. */
export const maxMessageSize = (maxData: number, acceptingNodes: number): number =>
  Math.min(largestMessage, maxData * Math.max(4, 2 * acceptingNodes));

export interface Refusal {
  readonly reason: string;
  /** The node may accept the same request once it has caught up with its peers. */
  readonly isTemporary: boolean;
}

interface Sized {
  readonly value: unknown;
  readonly size: number;
}

interface Measurement {
  readonly state: unknown;
  readonly parts: ReadonlyMap<string, Sized>;
  readonly backlog: Sized;
}

type NamedSize = readonly [name: string, size: number];

const nothing: Sized = { value: undefined, size: 0 };
const remeasured = ({ value: before, size }: Sized, value: unknown): Sized => ({
  value,
  size: size + sizeChange(before, value),
});

export interface DataLimitSettings {
  readonly capacity: Capacity;
  readonly me: NodeContext;
  readonly maxData: number;
  /** Whether the node has run before, so that its peers may hold data. */
  readonly hasRestarted: boolean;
  /** The time in milliseconds, on a monotonic clock. */
  now(): number;
  printLine(line: string): void;
}

export class DataLimit {
  /** Set while the data is large enough for a warning. */
  warning: string | undefined;
  readonly #settings: DataLimitSettings;
  #current: Measurement = { state: undefined, parts: new Map(), backlog: nothing };
  /** The size that each peer last reported. */
  readonly #reported = new Map<string, number>();
  /** By the timer's key: when it last expired, and the factor that has applied since. */
  readonly #expiries = new Map<string, { readonly at: number; readonly factor: number }>();
  /** The keys of the running timers that `extended` has lengthened. */
  readonly #lengthened = new Set<string>();

  constructor(settings: DataLimitSettings) {
    this.#settings = settings;
  }

  /** The size of the node's largest part. */
  get size(): number {
    return this.#largestPart()[1];
  }

  notePeer(peer: string, size: number | undefined): void {
    this.#reported.set(peer, size ?? 0);
  }

  /** Measures the state after a call, which the node is about to apply. */
  follow({ after }: StepCall): void {
    this.#adopt(this.#measure(after));
  }

  /** Like `follow` for a client's request, unless it returns why the node must discard the call. */
  admit({ input, before, after }: StepCall): Refusal | undefined {
    const { capacity, maxData } = this.#settings;
    const next = this.#measure(after);
    const refusal = this.#refusalOf(next, maxData);
    const mayUseReserve = refusal && this.#guarded("mayUseReserve", () => capacity.mayUseReserve?.(input, before));
    const final = mayUseReserve ? this.#refusalOf(next, shares.reserve * maxData) : refusal;
    if (!final) this.#adopt(next);
    return final;
  }

  /** Lengthens one of the definition's `timeouts` by the time that it may take to transfer the largest known data. */
  extended(key: string, name: unknown, wait: Wait): Wait {
    this.#lengthened.delete(key);
    if (!this.#settings.capacity.timeouts?.includes(name as string)) return wait;
    const size = Math.max(this.size, this.#largestReport()[1]);
    if (size <= mebibyte) return wait;
    this.#lengthened.add(key);
    const extra = Math.round(this.#factorOf(key) * millisecondsPerMebibyte * (size / mebibyte - 1));
    return [wait[0] + extra, wait[1] + extra];
  }

  /** The node calls this when any of its timers expires, before the protocol starts that timer again. */
  noteExpiry(key: string): void {
    if (!this.#lengthened.delete(key)) return;
    const factor = Math.min(backoff.maxFactor, 2 * this.#factorOf(key));
    this.#expiries.set(key, { at: this.#settings.now(), factor });
  }

  #factorOf(key: string): number {
    const last = this.#expiries.get(key);
    return last && this.#settings.now() - last.at < backoff.resetAfter ? last.factor : 1;
  }

  #refusalOf({ parts, backlog }: Measurement, limit: number): Refusal | undefined {
    const { maxData, hasRestarted } = this.#settings;
    const current = this.#current;
    const tooLarge = (name: string, size: number): Refusal => {
      const excess = `${name} would have ${sizeText(size)}, but ${this.#limitText(limit)}`;
      return { reason: `${excess}, and the cluster might not recover more; ${this.#advice(size)}`, isTemporary: false };
    };
    for (const [name, { size }] of parts)
      if (size > limit && size > (current.parts.get(name)?.size ?? 0)) return tooLarge(name, size);
    const growth = backlog.size - current.backlog.size;
    if (growth <= 0) return undefined;
    const [name, reported] = this.#largestReport();
    if (reported + growth > limit) return tooLarge(name, reported + growth);
    if (hasRestarted && this.#reported.size === 0)
      return { reason: "it has not reached another node since it restarted; start the others", isTemporary: true };
    const expected = reported + backlog.size;
    if (expected <= limit + shares.backlog * maxData) return undefined;
    const waiting = `${sizeText(backlog.size)} still wait for the other nodes, and ${this.#limitText(limit)}`;
    return { reason: `${waiting}; try again later, or ${this.#advice(expected)}`, isTemporary: true };
  }

  #limitText(limit: number): string {
    const { maxData } = this.#settings;
    return `the limit is ${sizeText(maxData)}${limit > maxData ? ` (${sizeText(limit)} with the reserve)` : ""}`;
  }

  #advice(size: number): string {
    const { capacity, maxData } = this.#settings;
    const larger = Math.min(maxDataRange.max, 2 ** Math.ceil(Math.log2(1.25 * Math.max(size, maxData))));
    const raise =
      larger > Math.max(size, maxData)
        ? `restart every node with \`--max-data ${sizeText(larger).replace(" ", "")}\``
        : "move the data to a new cluster";
    return capacity.remedy === undefined ? raise : `${capacity.remedy}, or ${raise}`;
  }

  #adopt(next: Measurement): void {
    const { maxData, printLine } = this.#settings;
    this.#current = next;
    const [name, size] = next.backlog.value === undefined ? this.#largestPart() : this.#largestReport();
    if (size < shares.allClear * maxData) this.warning = undefined;
    if (size < shares.warning * maxData || this.warning !== undefined) return;
    const limit = `requests that add to it are refused beyond ${sizeText(maxData)}`;
    this.warning = `warns: ${name} has ${sizeText(size)}, and ${limit}; ${this.#advice(size)}`;
    printLine(this.warning);
  }

  #largestPart(): NamedSize {
    let largest: NamedSize = ["", 0];
    for (const [name, { size }] of this.#current.parts) if (size > largest[1]) largest = [name, size];
    return largest;
  }

  #largestReport(): NamedSize {
    let largest: NamedSize = ["the data", 0];
    for (const [peer, size] of this.#reported) if (size > largest[1]) largest = [`the data of ${peer}`, size];
    return largest;
  }

  #measure(state: unknown): Measurement {
    const { capacity, me } = this.#settings;
    const current = this.#current;
    if (state === current.state) return current;
    const named = this.#guarded("data", () => capacity.data(state, me)) ?? {};
    if (!isRecord(named))
      throw new ImplementationError(`\`capacity.data\` must return an object, such as \`{ "the log": state.log }\``);
    const parts = new Map<string, Sized>();
    for (const name in named) parts.set(name, remeasured(current.parts.get(name) ?? nothing, named[name]));
    const backlog = this.#guarded("backlog", () => capacity.backlog?.(state, me));
    return { state, parts, backlog: remeasured(current.backlog, backlog) };
  }

  #guarded<Value>(name: string, call: () => Value): Value {
    try {
      return call();
    } catch (problem) {
      throw wrapThrown(this.#settings.me.name, problem, `capacity.${name}`);
    }
  }
}

function sizeText(bytes: number): string {
  const [count, unit] = bytes < mebibyte ? [bytes / 1024, "KiB"] : [bytes / mebibyte, "MiB"];
  return `${Math.ceil(10 * count) / 10} ${unit}`;
}
