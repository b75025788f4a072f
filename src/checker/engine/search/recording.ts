/**
 * The batch of successors for a search that also records the graph. It writes each step in order, with its target's
 * number and its label, and the offset at which each state's steps start. States are numbered from 1 in discovery
 * order, and the table stores each number with its fingerprint. The number of a very recent successor comes from a
 * small cache instead.
 */
import type { CompiledModel } from "../code/compiled-model.ts";
import { imageWords } from "../layout/layout.ts";
import { brIf, type Code, call, global, i32, i64, local, loop, nothing, ret, when } from "../wasm/instructions.ts";
import type { FunctionBuilder } from "../wasm/module.ts";
import { endBatch, keepNew, prefetch } from "./batch.ts";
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
 * The size of a batch record. The fingerprint is 0 if no lookup is needed.
 *
 *     | 0: fingerprint (i64) | 8: label | 12: state number | 16: step ordinal | 20: parent position |
 */
const recordBytes = 24;
const labelOffset = 8;
const numberOffset = 12;
const ordinalOffset = 16;
const positionOffset = 20;
/** Pseudo-labels: the following records belong to the next state; this record is an initial state and not a step. */
const nextState = -1;
const initialState = -2;

export const recordingBatchSize = 128;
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
  readonly #stride: number;
  readonly #atomWords: number;
  readonly #records: number;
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
    this.#stride = 4 * compiled.layout.wordCount;
    this.#atomWords = imageWords(options, compiled.layout).at(-1) ?? 0;
    this.#records = take(recordingBatchSize * recordBytes);
    this.#recent = take(recentEntries * 16);
    this.addresses = {
      steps: take(4 * (stepsPerDrain + recordingBatchSize)),
      starts: take(4 * (statesPerDrain + recordingBatchSize)),
      // Atoms are written immediately, so they run ahead of `starts` by up to one batch.
      atoms: take(4 * this.#atomWords * (statesPerDrain + 2 * recordingBatchSize)),
      atomWords: this.#atomWords,
    };
  }

  /** Records a step to `outside`: one that a bound cut off, or whose target fails the constraints. */
  outside(): Code {
    return this.#add(global.get(this.#recording.label), i32.const(0));
  }

  /** Starts the state being expanded. Its atoms are written directly to their buffer. */
  startState(): Code {
    const { atomTail, failed } = this.#recording;
    const { atoms, curOffset } = this.#compiled;
    const cells = i32.const(this.#runtime.frame + curOffset);
    return [
      this.#add(i32.const(nextState), i32.const(0)),
      atoms === undefined
        ? nothing
        : [
            when(call(atoms, cells, global.get(atomTail)), global.set(failed, i32.const(1))),
            global.set(atomTail, i32.add(global.get(atomTail), i32.const(4 * this.#atomWords))),
          ],
    ];
  }

  /** Looks up the number of the state at `tail`, which is 0 if it was not visited. */
  find(fingerprint: number): Code {
    return call(this.#runtime.imports.number, local.get(fingerprint), i32.const(0));
  }

  /** Adds the state at `tail`, whose fingerprint is in a local, to the batch as a step or an initial state. */
  join(builder: FunctionBuilder, fingerprint: number, ordinal: Code, isStep: boolean): Code {
    const { functions, globals, tail } = this.#runtime;
    const label = isStep ? global.get(this.#recording.label) : i32.const(initialState);
    const [records, recent] = [this.#records, this.#recent];
    const at = builder.local("i32");
    return [
      local.set(at, recentOffset(local.get(fingerprint))),
      when(i64.eq(i64.load(local.get(at), recent), local.get(fingerprint)), [
        this.#add(label, i32.load(local.get(at), recent + 8)),
        ret(),
      ]),
      local.set(at, global.get(globals.batch)),
      i64.store(local.get(at), local.get(fingerprint), records),
      i32.store(local.get(at), label, records + labelOffset),
      i32.store(local.get(at), ordinal, records + ordinalOffset),
      i32.store(local.get(at), global.get(globals.position), records + positionOffset),
      global.set(tail, i32.add(global.get(tail), i32.const(this.#stride))),
      local.set(at, i32.add(local.get(at), i32.const(recordBytes))),
      global.set(globals.batch, local.get(at)),
      when(i32.geU(local.get(at), i32.const(recordingBatchSize * recordBytes)), call(functions.flush.index)),
    ];
  }

  /** Adds a record that needs no lookup: the start of a state, or a step to a known number. */
  #add(label: Code, number: Code): Code {
    const { functions, globals } = this.#runtime;
    const at = global.get(globals.batch);
    return [
      i64.store(at, i64.const(0), this.#records),
      i32.store(at, label, this.#records + labelOffset),
      i32.store(at, number, this.#records + numberOffset),
      global.set(globals.batch, i32.add(at, i32.const(recordBytes))),
      when(
        i32.geU(global.get(globals.batch), i32.const(recordingBatchSize * recordBytes)),
        call(functions.flush.index),
      ),
    ];
  }

  /** Generates the flush: looks up the batch, compacts and logs the new states, and writes the steps. */
  flush(flush: FunctionBuilder, outputEnd: number): Code {
    const { globals, imports } = this.#runtime;
    const { nextNumber, numberStride } = this.#recording;
    const [records, recent, stride] = [this.#records, this.#recent, this.#stride];
    const names = ["from", "to", "record", "end", "fresh", "position", "number", "label"] as const;
    const [from, to, record, end, fresh, position, number, label] = names.map(() => flush.local("i32")) as [
      number,
      number,
      number,
      number,
      number,
      number,
      number,
      number,
    ];
    const fingerprint = flush.local("i64");
    const plus = (index: number, by: number): Code => local.set(index, i32.add(local.get(index), i32.const(by)));
    const enter: Code = [
      local.set(number, call(imports.number, local.get(fingerprint), global.get(nextNumber))),
      when(i32.eq(local.get(number), global.get(nextNumber)), [
        global.set(nextNumber, i32.add(local.get(number), global.get(numberStride))),
        keepNew(flush, this.#runtime, stride, { from, to, fresh, position }, [
          i32.load(local.get(record), records + positionOffset),
          i32.load(local.get(record), records + ordinalOffset),
        ]),
      ]),
      plus(from, stride),
      local.set(position, recentOffset(local.get(fingerprint))),
      i64.store(local.get(position), local.get(fingerprint), recent),
      i32.store(local.get(position), local.get(number), recent + 8),
    ];
    return [
      local.set(end, global.get(globals.batch)),
      when(i32.eqz(local.get(end)), ret()),
      local.set(from, global.get(globals.out)),
      local.set(to, local.get(from)),
      when(i32.eqz(global.get(globals.halted)), [
        prefetch(this.#runtime, records, record, end, recordBytes),
        loop([
          local.set(fingerprint, i64.load(local.get(record), records)),
          local.set(number, i32.load(local.get(record), records + numberOffset)),
          when(i64.ne(local.get(fingerprint), i64.const(0)), enter),
          local.set(label, i32.load(local.get(record), records + labelOffset)),
          this.#write(number, label),
          plus(record, recordBytes),
          brIf(i32.ltU(local.get(record), local.get(end)), 0),
        ]),
      ]),
      endBatch(this.#runtime, to, fresh),
      when(this.#isFull(to, outputEnd), call(imports.drain)),
    ];
  }

  /** Writes a step, or the offset at which the next state's steps start. */
  #write(number: number, label: number): Code {
    const { stepTail, startTail } = this.#recording;
    const advance = (index: number): Code => global.set(index, i32.add(global.get(index), i32.const(4)));
    const step = i32.or(i32.shl(local.get(number), i32.const(this.#options.shift)), local.get(label));
    return when(
      i32.geS(local.get(label), i32.const(0)),
      [i32.store(global.get(stepTail), step), advance(stepTail)],
      when(i32.eq(local.get(label), i32.const(nextState)), [
        i32.store(
          global.get(startTail),
          i32.shrU(i32.sub(global.get(stepTail), i32.const(this.addresses.steps)), i32.const(2)),
        ),
        advance(startTail),
      ]),
    );
  }

  #isFull(to: number, outputEnd: number): Code {
    const { stepTail, startTail } = this.#recording;
    const { steps, starts } = this.addresses;
    return [
      i32.gtU(i32.add(local.get(to), i32.const(recordingBatchSize * this.#stride)), i32.const(outputEnd)),
      i32.geU(global.get(stepTail), i32.const(steps + 4 * stepsPerDrain)),
      i32.geU(global.get(startTail), i32.const(starts + 4 * statesPerDrain)),
    ].reduce((left, right) => i32.or(left, right));
  }
}
