/**
 * Records the state graph during a search. Each step is written at once with its label, and gets its target's number
 * when the batch is looked up. States are numbered from 1 in discovery order, and the table stores each number with its
 * fingerprint. The number of a very recent successor comes from a small cache instead.
 */
import type { CompiledModel } from "../code/compiled-model.ts";
import { imageWords } from "../layout/layout.ts";
import { type Code, call, global, i32, i64, local, nothing, when } from "../wasm/instructions.ts";
import type { FunctionBuilder } from "../wasm/module.ts";
import { type Lookups, stepOffset } from "./batch.ts";
import type { DeclaredRuntime, RecordingOptions, RecordingRuntime } from "./declared-runtime.ts";

/** The byte addresses of the recording buffers in the instance's memory. */
export interface RecordingAddresses {
  readonly steps: number;
  /** For each state, the index in `steps` of its first step. */
  readonly starts: number;
  readonly atoms: number;
  /** The number of words per state: atom bits, then refinement images. */
  readonly atomWords: number;
}

/**
 * The size of the cache of recent fingerprints and their numbers. A larger one would not fit in the nearest CPU cache.
 */
const recentEntries = 1 << 12;
/** The maximum numbers of steps and states between two drains. */
const stepsPerDrain = 1 << 15;
const statesPerDrain = 1 << 12;

const recentOffset = (fingerprint: Code): Code =>
  i32.shl(i32.and(i32.wrap(fingerprint), i32.const(recentEntries - 1)), i32.const(4));

/** Generates the parts of the runtime that differ when the graph is recorded. */
export class Recorder {
  readonly addresses: RecordingAddresses;
  readonly #runtime: DeclaredRuntime;
  readonly #recording: RecordingRuntime;
  readonly #options: RecordingOptions;
  readonly #compiled: CompiledModel;
  readonly #atomWords: number;
  /** A word that stands in for the step to an initial state. */
  readonly #noStep: number;
  readonly #recent: number;

  /** `take` allocates bytes in the instance's memory. */
  constructor(
    runtime: DeclaredRuntime,
    recording: RecordingRuntime,
    options: RecordingOptions,
    compiled: CompiledModel,
    take: (bytes: number) => number,
  ) {
    this.#runtime = runtime;
    this.#recording = recording;
    this.#options = options;
    this.#compiled = compiled;
    this.#atomWords = imageWords(options, compiled.layout).at(-1) ?? 0;
    this.#noStep = take(4);
    this.#recent = take(recentEntries * 16);
    this.addresses = {
      steps: take(4 * stepsPerDrain),
      starts: take(4 * statesPerDrain),
      atoms: take(4 * this.#atomWords * statesPerDrain),
      atomWords: this.#atomWords,
    };
  }

  /** The range of the cache of recent fingerprints. */
  get recent(): { readonly from: number; readonly to: number } {
    return { from: this.#recent, to: this.#recent + recentEntries * 16 };
  }

  /** Records a step to `outside`: one that a bound cut off, or whose target fails the constraints. */
  outside(): Code {
    return [this.#addStep(), this.#flushIf(this.#areStepsFull())];
  }

  /** Starts the state being expanded: records where its steps begin, and its atoms. */
  startState(): Code {
    const { atomTail, startTail, stepTail, failed } = this.#recording;
    const { atoms, curOffset } = this.#compiled;
    const cells = i32.const(this.#runtime.frame + curOffset);
    const firstStep = i32.shrU(i32.sub(global.get(stepTail), i32.const(this.addresses.steps)), i32.const(2));
    return [
      i32.store(global.get(startTail), firstStep),
      advance(startTail, 4),
      atoms === undefined
        ? nothing
        : [
            when(call(atoms, cells, global.get(atomTail)), global.set(failed, i32.const(1))),
            advance(atomTail, 4 * this.#atomWords),
          ],
      this.#flushIf(this.#areStartsFull()),
    ];
  }

  /** Looks up the number of the state at `tail`, which is 0 if it was not visited. */
  find(fingerprint: number): Code {
    return call(this.#runtime.imports.number, local.get(fingerprint), i32.const(0));
  }

  /** Wraps the code that adds a state to the batch (see `joinBatch`), so that the step to it is recorded too. */
  join(isStep: boolean, joinBatch: (complete: (record: Code) => Code) => Code): Code {
    if (!isStep) return joinBatch((record) => i32.store(record, i32.const(this.#noStep), stepOffset));
    return [
      joinBatch((record) => [i32.store(record, global.get(this.#recording.stepTail), stepOffset), this.#addStep()]),
      this.#flushIf(this.#areStepsFull()),
    ];
  }

  /** The lookups of the flush, which write each target's number into its step. */
  lookups(flush: FunctionBuilder): Lookups {
    const { nextNumber, numberStride } = this.#recording;
    const recent = this.#recent;
    const [entry, step, number, test] = [
      flush.local("i32"),
      flush.local("i32"),
      flush.local("i32"),
      flush.local("i32"),
    ];
    const setTarget = (record: Code, target: Code): Code => [
      local.set(step, i32.load(record, stepOffset)),
      i32.store(local.get(step), i32.or(i32.load(local.get(step)), i32.shl(target, i32.const(this.#options.shift)))),
    ];
    return {
      filter: {
        entryOf: (fingerprint) => i32.add(recentOffset(fingerprint), i32.const(recent)),
        isUnfamiliar: (fingerprint, record) => [
          local.set(entry, recentOffset(fingerprint)),
          local.set(test, i64.ne(i64.load(local.get(entry), recent), fingerprint)),
          setTarget(record, i32.and(i32.load(local.get(entry), recent + 8), i32.sub(local.get(test), i32.const(1)))),
          local.get(test),
        ],
      },
      isNew: (fingerprint, record) => [
        local.set(number, call(this.#runtime.imports.number, fingerprint, global.get(nextNumber))),
        setTarget(record, local.get(number)),
        local.set(entry, recentOffset(fingerprint)),
        i64.store(local.get(entry), fingerprint, recent),
        i32.store(local.get(entry), local.get(number), recent + 8),
        local.set(test, i32.eq(local.get(number), global.get(nextNumber))),
        global.set(nextNumber, i32.add(global.get(nextNumber), i32.mul(local.get(test), global.get(numberStride)))),
        local.get(test),
      ],
      isFull: i32.or(this.#areStepsFull(), this.#areStartsFull()),
    };
  }

  /** Writes a step whose target is `outside`, which has the number 0. */
  #addStep(): Code {
    const { stepTail, label } = this.#recording;
    return [i32.store(global.get(stepTail), global.get(label)), advance(stepTail, 4)];
  }

  #flushIf(isFull: Code): Code {
    return when(isFull, call(this.#runtime.functions.flush.index));
  }

  #areStepsFull(): Code {
    return i32.geU(global.get(this.#recording.stepTail), i32.const(this.addresses.steps + 4 * stepsPerDrain));
  }

  #areStartsFull(): Code {
    return i32.geU(global.get(this.#recording.startTail), i32.const(this.addresses.starts + 4 * statesPerDrain));
  }
}

const advance = (tail: number, bytes: number): Code => global.set(tail, i32.add(global.get(tail), i32.const(bytes)));
