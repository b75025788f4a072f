/**
 * An instance of the compiled search module, with its private memory. Violations, failures and deadlocks are recorded
 * as events, together with the state in which they occurred.
 */

import {
  type Assembly,
  checking,
  expanding,
  type Notice,
  notices,
  randomKeys,
  type SearchExports,
} from "../../engine/index.ts";
import type { CutCounts } from "../generic/cut-counts.ts";
import type { RecordedPiece } from "../liveness/index.ts";
import { AbstractSteps } from "./abstract-steps.ts";

/** An assembly with its compiled search module. It can be sent to workers. */
export interface Program {
  readonly assembly: Assembly;
  readonly search: WebAssembly.Module;
  readonly seed: number;
}

/** Something that the engine detected in a state, or in a step from it. */
export interface Event {
  readonly notice: Notice;
  /** The id of the action, property or network concerned. */
  readonly id: number;
  /** True if the event occurred while the state was expanded, false if it occurred while the state was checked. */
  readonly expanding: boolean;
  /** The index of the state in its level, in discovery order. */
  readonly position: number;
  readonly words: Uint32Array;
}

export interface KeyedEvent extends Event {
  /** Identifies what was detected. An instance records only the first event with each key. */
  readonly key: string;
}

/** A test of what an event reports, apart from its state. */
export type EventTest = (notice: Notice, id: number) => boolean;

/** Whether an event belongs to the deadlock check: a deadlock, or a `terminal` condition that cannot be evaluated. */
export const isOfDeadlockCheck = (
  { actionCount }: Pick<Assembly, "actionCount">,
  notice: Notice,
  id: number,
): boolean => notice === "deadlock" || (notice === "failed action" && id === actionCount);

export interface Counts {
  readonly states: number;
  readonly transitions: number;
  readonly cut: number;
  readonly constrained: number;
  readonly cutBy?: CutCounts;
}

/** What an instance has produced between two drains. */
export interface Output {
  /** The packed states that were not in the visited table. */
  readonly states: Uint8Array;
  readonly log: Uint8Array;
  readonly graph: RecordedPiece | undefined;
}

interface InstanceOptions {
  readonly stopAtViolation: boolean;
  /** Whether a property that cannot be evaluated sets `foundViolation`. The default is `stopAtViolation`. */
  readonly stopAtFailure?: boolean;
  /** The number of pages by which the memory may grow. */
  readonly extraPages?: number;
  /** Called when the output buffer is full. */
  readonly drain: () => void;
  /** Called when the visited table must grow. */
  readonly pressure?: () => void;
  /** The imports of the visited tables, if the module has any. */
  readonly tables?: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
}

export class SearchInstance {
  readonly exports: SearchExports;
  /** Set once a state has violated a property. The remaining states of the level are then checked but not expanded. */
  foundViolation = false;
  /** Selects the events that are neither recorded nor set `foundViolation`. */
  isIgnored: EventTest = () => false;
  readonly #assembly: Assembly;
  readonly #memory: WebAssembly.Memory;
  #view: Uint8Array;
  readonly #stopAtViolation: boolean;
  readonly #stopAtFailure: boolean;
  #events: KeyedEvent[] = [];
  /** Keys of the events already recorded, so that each is recorded once (a failure: once per failure site). */
  readonly #recordedEvents = new Set<string>();
  /** The abstract model of each refinement, by property index. */
  readonly #abstract: ReadonlyMap<number, AbstractSteps>;

  constructor({ assembly, search, seed }: Program, options: InstanceOptions) {
    const { addresses } = assembly;
    const { extraPages = 0, drain, pressure = () => {}, tables } = options;
    this.#assembly = assembly;
    this.#stopAtViolation = options.stopAtViolation;
    this.#stopAtFailure = options.stopAtFailure ?? options.stopAtViolation;
    this.#abstract = new Map(
      [...assembly.images].map(([position, { abstract }]) => [position, new AbstractSteps(abstract)]),
    );
    this.#memory = new WebAssembly.Memory({ initial: addresses.pages, maximum: addresses.pages + extraPages });
    const notice = (kind: number, id: number) => this.#notice(kind, id);
    const imports = { search: { memory: this.#memory, notice, drain, pressure }, ...tables };
    this.exports = new WebAssembly.Instance(search, imports).exports as unknown as SearchExports;
    this.#view = new Uint8Array(this.#memory.buffer);
    this.bytes.set(new Uint8Array(randomKeys(addresses.keyCount, seed).buffer), addresses.keys);
    for (const { offset, values } of addresses.tables)
      this.bytes.set(new Uint8Array(Uint32Array.from(values).buffer), addresses.frame + offset);
  }

  /** A view of the instance's memory. Growing the memory detaches the view, so it is recreated on demand. */
  get bytes(): Uint8Array {
    if (this.#view.length === 0) this.#view = new Uint8Array(this.#memory.buffer);
    return this.#view;
  }

  get counts(): Counts {
    const { fresh, transitions, cut, constrained } = this.exports;
    const counters = this.#assembly.cutCounters;
    return {
      states: Number(fresh.value),
      transitions: Number(transitions.value),
      cut: Number(cut.value),
      constrained: Number(constrained.value),
      cutBy: counters && Array.from(new BigUint64Array(this.bytes.buffer, counters.address, counters.count), Number),
    };
  }

  /** Whether the instance has stopped because it ran out of memory or a capacity overflowed. */
  get halted(): boolean {
    return this.exports.halted.value !== 0;
  }

  /** Coverage marks: 1 for each mark that was hit. */
  get marks(): Uint8Array {
    const { address, count } = this.#assembly.marks;
    return this.bytes.slice(address, address + count);
  }

  /** Returns the counts of steps as bytes, and resets them. */
  takeStepCounts(): Uint8Array {
    const { totals, byBound } = this.#stepCounters;
    const counts = BigInt64Array.of(...totals.map(({ value }) => value), ...byBound);
    for (const total of totals) total.value = 0n;
    byBound.fill(0n);
    return new Uint8Array(counts.buffer);
  }

  /** Adds the result of another instance's `takeStepCounts`. */
  addStepCounts({ buffer, byteOffset, length }: Uint8Array): void {
    const { totals, byBound } = this.#stepCounters;
    const counts = new BigInt64Array(buffer, byteOffset, length / 8);
    for (const [at, total] of totals.entries()) total.value += counts[at]!;
    for (let at = 0; at < byBound.length; at++) byBound[at]! += counts[totals.length + at]!;
  }

  get #stepCounters(): { totals: readonly WebAssembly.Global<"i64">[]; byBound: BigInt64Array } {
    const { transitions, cut, constrained } = this.exports;
    const { address = 0, count = 0 } = this.#assembly.cutCounters ?? {};
    return { totals: [transitions, cut, constrained], byBound: new BigInt64Array(this.bytes.buffer, address, count) };
  }

  addMarks(marks: Uint8Array): void {
    const [bytes, { address }] = [this.bytes, this.#assembly.marks];
    for (let at = 0; at < marks.length; at++) bytes[address + at]! |= marks[at]!;
  }

  /** Views of the buffers that `resetOutput` empties. */
  get output(): Output {
    const { out, logTail, stepTail, startTail, atomTail } = this.exports;
    const { output, log, recording } = this.#assembly.addresses;
    const { bytes } = this;
    const words = (from: number, to: number) => new Uint32Array(bytes.buffer, from, (to - from) / 4);
    return {
      states: bytes.subarray(output, out.value),
      log: bytes.subarray(log, logTail.value),
      graph: recording && {
        steps: words(recording.steps, stepTail!.value),
        starts: words(recording.starts, startTail!.value),
        atoms: words(recording.atoms, atomTail!.value),
      },
    };
  }

  /**
   * Checks packed states, of which the first has `position` in its level, and with `expand` also expands them. Returns
   * their number, or fewer if the instance halts.
   */
  run(states: Uint8Array, position: number, expand: boolean): number {
    const {
      addresses: { input },
      wordCount,
    } = this.#assembly;
    this.bytes.set(states, input);
    this.exports.position.value = position;
    this.exports.mode.value = expand ? checking | expanding : checking;
    return (this.exports.run(input, input + states.length) - input) / (4 * wordCount);
  }

  /** Copies a state to `tail`, where the exported functions expect it. */
  place(words: Uint32Array): void {
    this.bytes.set(new Uint8Array(words.buffer, words.byteOffset, words.byteLength), this.exports.tail.value);
  }

  /** Returns the canonical representative of a state's orbit. */
  representative(words: Uint32Array): Uint32Array {
    const { tail, represent } = this.exports;
    this.place(words);
    represent();
    return new Uint32Array(this.bytes.slice(tail.value, tail.value + words.byteLength).buffer);
  }

  /** Empties the buffers of new states, of the log and of the recorded graph. */
  resetOutput(): void {
    const { out, tail, logTail, stepTail, startTail, atomTail } = this.exports;
    const { output, log, recording } = this.#assembly.addresses;
    out.value = output;
    tail.value = output;
    logTail.value = log;
    if (!recording || !stepTail || !startTail || !atomTail) return;
    stepTail.value = recording.steps;
    startTail.value = recording.starts;
    atomTail.value = recording.atoms;
  }

  /** Lets each kind of event be recorded once more. */
  forgetEvents(): void {
    this.#recordedEvents.clear();
  }

  takeEvents(): readonly KeyedEvent[] {
    const events = this.#events;
    this.#events = [];
    return events;
  }

  #notice(kind: number, id: number): void {
    const notice = notices[kind]!;
    const { phase, parent, position, mode, halted, site } = this.exports;
    const isExpanding = phase.value === expanding;
    if (notice === "image") {
      this.#compare(id);
      return;
    }
    if (this.isIgnored(notice, id)) return;
    const name = `${kind} ${id} ${isExpanding} ${notice.startsWith("failed") ? site.value : ""}`;
    if (this.#recordedEvents.has(name)) return;
    this.#recordedEvents.add(name);
    const start = parent.value;
    const words = new Uint32Array(this.bytes.slice(start, start + this.#assembly.wordCount * 4).buffer);
    this.#events.push({ notice, id, expanding: isExpanding, position: position.value, words, key: name });
    const stops = notice === "failed property" ? this.#stopAtFailure : this.#stopAtViolation;
    if (notice === "crowded") halted.value = 1;
    else if (stops && !isExpanding && notice !== "reached") {
      this.foundViolation = true;
      mode.value = checking;
    }
  }

  /** Checks that the abstract model allows a step whose abstract state changed. */
  #compare(property: number): void {
    const { address, abstract, capacityIdOffset } = this.#assembly.images.get(property)!;
    const images = new Uint32Array(this.bytes.buffer, address, 2 * abstract.wordCount);
    const answer = this.#abstract.get(property)!.allows(images);
    if (answer === "refused") this.#notice(notices.indexOf("violated"), property);
    else if (answer !== "allowed") this.#notice(notices.indexOf("crowded"), capacityIdOffset + answer.crowded);
  }
}
