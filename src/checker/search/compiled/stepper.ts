/**
 * Runs a search module on one state at a time. The module's code is unchanged: only its visited table is replaced, by
 * one in which every state is new.
 */
import { type Assembly, candidateFields, checking, expanding, maxPages } from "../../engine/index.ts";
import { type Event, SearchInstance } from "./instance.ts";

/** A state as the search would store it. */
export interface PackedState {
  /** What the search tells states apart by: the 64-bit fingerprint, or else the 96-bit one or the words, as text. */
  readonly id: bigint | string;
  readonly words: Uint32Array;
}

/** What the module does with one state. */
export interface PackedExpansion {
  /**
   * The successors that satisfy the constraints. Duplicates and the state itself may be left out. Undefined if they
   * would take more than `maxSuccessorWords`.
   */
  readonly successors: readonly PackedState[] | undefined;
  readonly transitions: number;
  readonly cut: number;
  readonly events: readonly Event[];
  /** The coverage marks that this state alone has hit. */
  readonly marks: Uint8Array;
}

const maxSuccessorWords = 2 ** 21;
/** The approximate size of a `PackedState` without its words, in words. */
const overheadWords = 40;

export class Stepper {
  readonly #assembly: Assembly;
  readonly #instance: SearchInstance;
  /** The fingerprints of the states in the output buffer. */
  #fingerprints: bigint[] = [];
  #output: PackedState[] | undefined = [];

  constructor(assembly: Assembly, seed: number) {
    this.#assembly = assembly;
    const insert = (fingerprint: bigint, number = 1): number => {
      this.#fingerprints.push(fingerprint);
      return number;
    };
    const zero = (): number => 0;
    const table = { insert, number: insert, contains: zero, seek: zero, low: zero, put: zero, warm: () => 0n };
    this.#instance = new SearchInstance(
      { assembly, search: new WebAssembly.Module(assembly.search), seed },
      {
        stopAtViolation: false,
        extraPages: assembly.exact ? maxPages - assembly.addresses.pages : 0,
        drain: () => this.#drain(),
        tables: Object.fromEntries(Array.from({ length: assembly.tables }, (_none, at) => [`table${at}`, table])),
      },
    );
    this.#instance.resetOutput();
  }

  /** Whether some orbit may have had several representatives. */
  get isApproximate(): boolean {
    return Boolean(this.#instance.exports.gaveUp?.value);
  }

  /** Computes a state's representative and fingerprint from scratch, as for an initial state. */
  identify(words: Uint32Array): PackedState {
    this.#instance.place(words);
    this.#instance.exports.offer(0);
    this.#instance.exports.flush();
    return this.#takeOutput()![0]!;
  }

  /** Checks the properties of a state, without taking its steps. */
  check(words: Uint32Array): readonly Event[] {
    return this.#run(words, checking);
  }

  expand(words: Uint32Array): PackedExpansion {
    const { marks } = this.#assembly;
    const { transitions, cut } = this.#instance.exports;
    this.#instance.bytes.fill(0, marks.address, marks.address + marks.count);
    transitions.value = 0n;
    cut.value = 0n;
    const events = this.#run(words, checking | expanding);
    return {
      successors: this.#takeOutput(),
      transitions: Number(transitions.value),
      cut: Number(cut.value),
      events,
      marks: this.#instance.marks,
    };
  }

  #run(words: Uint32Array, mode: number): readonly Event[] {
    const { bytes, exports } = this.#instance;
    const { input } = this.#assembly.addresses;
    new Uint32Array(bytes.buffer, input).set(words);
    exports.mode.value = mode;
    this.#instance.forgetEvents();
    exports.run(input, input + words.byteLength);
    exports.halted.value = 0;
    return this.#instance.takeEvents();
  }

  #takeOutput(): readonly PackedState[] | undefined {
    this.#drain();
    const output = this.#output;
    this.#output = [];
    const { from, to } = this.#assembly.addresses.recent;
    this.#instance.bytes.fill(0, from, to);
    return output;
  }

  #drain(): void {
    const { wordCount, exact, wide, addresses } = this.#assembly;
    const { bytes, exports } = this.#instance;
    if (this.#output && this.#output.length * (wordCount + overheadWords) > maxSuccessorWords) this.#output = undefined;
    const all = new Uint32Array(bytes.buffer.slice(addresses.output, exports.tail.value));
    const stride = wordCount + (wide ? candidateFields.size : 0);
    for (let at = 0; this.#output && at < all.length; at += stride) {
      const end = at + wordCount;
      const words = all.subarray(at, end);
      const key = exact ? words : wide ? all.subarray(end, end + candidateFields.position) : undefined;
      this.#output.push({ id: key?.join() ?? this.#fingerprints[at / stride]!, words });
    }
    this.#fingerprints = [];
    this.#instance.resetOutput();
  }
}
