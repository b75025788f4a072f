/**
 * Generates the search that builds a state graph. States are numbered from 1 in discovery order, and each step is
 * written with its target's number and its label. The instance's memory is:
 *
 *     | 1 KiB unused | private area | hash keys | batch records | input states | output states |
 *     | steps | step offsets | annotations | atoms | recent fingerprints | table | states (if exact) |
 *
 * A batch record is:
 *
 *     | 0: fingerprint (i64), 0 if the number is known | 8: label (i32) | 12: state number (i32) |
 */

import { assert } from "../../../base/support/index.ts";
import type { Expr, Property, Sort, StepClasses } from "../../../language/ir/index.ts";
import type { CompiledModel, Runtime } from "../code/compiled-model.ts";
import { keyCount } from "../code/keys.ts";
import { imageWords } from "../layout/layout.ts";
import {
  block,
  br,
  brIf,
  type Code,
  call,
  global,
  i32,
  i64,
  local,
  loop,
  memory,
  nothing,
  ret,
  when,
} from "../wasm/instructions.ts";
import type { FunctionBuilder, ModuleBuilder } from "../wasm/module.ts";
import { pageBytes } from "../wasm/platform.ts";
import { type AnnotationAddresses, type AnnotationCode, defineAnnotations } from "./annotations.ts";
import { defineSums, fingerprintCode, isIncrementalCheaper } from "./fingerprint.ts";
import { Fringe } from "./fringe.ts";
import { defineGraphProbe, type GraphTable, graphTableBytes, graphTableCapacity, homeIn } from "./graph-table.ts";

export interface GraphOptions {
  /** The sets of symmetric members. If there are any, states are orbit representatives. */
  readonly sorts?: readonly Sort[];
  /** The number of states. If this is an estimate, the caller must check the count after each drain. */
  readonly states: number;
  /** Whether to write only the first `states` states. Steps to other states, and steps that fail, count as cut off. */
  readonly isPartial?: boolean;
  /** In a partial graph, or if the model has constraints, the last label is for steps whose class is unknown. */
  readonly classes: StepClasses;
  readonly atoms: readonly Expr[];
  /** The refinements whose images are written after each state's atoms. */
  readonly refinements?: readonly Property[];
  /** If defined, a step is one word: `target << shift | label`. Otherwise it is two words. */
  readonly shift: number | undefined;
  /** Store and compare full states instead of relying on fingerprints. */
  readonly exact: boolean;
}

/** Byte addresses in the instance's memory. */
export interface GraphAddresses {
  readonly keys: number;
  readonly input: number;
  readonly inputBytes: number;
  readonly output: number;
  readonly steps: number;
  readonly starts: number;
  readonly atoms: number;
  readonly annotations: AnnotationAddresses | undefined;
  /** The range that holds the recent fingerprints and the table. Zeroing it forgets all states. */
  readonly known: { readonly from: number; readonly to: number };
  readonly pages: number;
  readonly tables: CompiledModel["tables"];
}

/** The address of the instance's private area. */
export const graphFrame = 1024;
const recordBytes = 16;
const labelOffset = 8;
/** A pseudo-label: the following records belong to the next state. */
const nextState = -1;
const numberOffset = 12;
/**
 * The size of a direct-mapped cache of recent fingerprints and their numbers. A duplicate successor often recurs right
 * away.
 */
const recentEntries = 1 << 14;
const batchSize = 128;
const entryBytes = 16;
/** The maximum number of states per call of `run`, and of steps between two drains. */
const statesPerRun = 2048;
const stepsPerDrain = 1 << 15;

/** Computes a fingerprint's byte offset in the cache of recent fingerprints. */
const recentOffset = (fingerprint: Code): Code =>
  i32.shl(i32.and(i32.wrap(fingerprint), i32.const(recentEntries - 1)), i32.const(4));

const advance = (index: number, by: number): Code => global.set(index, i32.add(global.get(index), i32.const(by)));

export class GraphWriter {
  readonly #module: ModuleBuilder;
  readonly #runtime: Runtime;
  readonly #label: number;
  readonly #drain: number;
  readonly #options: GraphOptions;
  readonly #fringe: Fringe;
  readonly #globals;
  readonly #functions;
  #annotationCode: AnnotationCode | undefined;
  #end = graphFrame;

  constructor(module: ModuleBuilder, runtime: Runtime, label: number, drain: number, options: GraphOptions) {
    this.#module = module;
    this.#runtime = runtime;
    this.#label = label;
    this.#drain = drain;
    this.#options = options;
    this.#fringe = new Fringe(module, runtime);
    this.#globals = {
      batch: module.global("i32"),
      out: module.global("i32", 0, "out"),
      stepTail: module.global("i32", 0, "stepTail"),
      startTail: module.global("i32", 0, "startTail"),
      atomTail: module.global("i32", 0, "atomTail"),
      count: module.global("i32", 0, "count"),
      failed: module.global("i32", 0, "failed"),
      sums: [module.global("i64"), module.global("i64")] as const,
      warmed: module.global("i64"),
    };
    this.#functions = {
      sums: module.function("sums"),
      flush: module.function("flush"),
      probe: module.function("probe", ["i64", "i32", "i32"], ["i32"]),
      find: module.function("find", ["i32"], ["i32"], true),
      run: module.function("run", ["i32", "i32"], ["i32"], true),
    };
  }

  #take(bytes: number): number {
    const start = Math.ceil(this.#end / 64) * 64;
    this.#end = start + bytes;
    return start;
  }

  define(
    compiled: CompiledModel,
    emit: FunctionBuilder,
    cutStep: FunctionBuilder,
    fail: FunctionBuilder,
  ): GraphAddresses {
    const { states, exact, shift, classes, isPartial } = this.#options;
    const { wordCount } = compiled.layout;
    const stride = wordCount * 4;
    assert(stride > 0, "a state has at least one word");
    this.#end = graphFrame + compiled.privateBytes;
    const keys = this.#take(keyCount(wordCount) * 8);
    // Prefetching reads eight records at a time, so it may read past the end of the batch.
    const records = this.#take((batchSize + 8) * recordBytes);
    const input = this.#take(statesPerRun * stride);
    const output = this.#take((statesPerRun * 4 + batchSize) * stride);
    const outputEnd = output + statesPerRun * 4 * stride;
    const steps = this.#take((stepsPerDrain + batchSize) * (shift === undefined ? 8 : 4));
    const stepsEnd = steps + stepsPerDrain * (shift === undefined ? 8 : 4);
    const starts = this.#take(statesPerRun * 4);
    const ends = imageWords(this.#options, compiled.layout);
    const atomWords = ends.at(-1) ?? 0;
    const forSteps = (bytes: number) => this.#take((stepsPerDrain + batchSize) * bytes);
    this.#annotationCode = defineAnnotations(this.#module, this.#runtime, compiled, atomWords - ends[0]!, forSteps);
    const atoms = this.#take(statesPerRun * 4 * atomWords + 8);
    const recent = this.#take(recentEntries * entryBytes);
    const maxStates = states + statesPerRun * 4 + batchSize;
    const table: GraphTable = {
      table: this.#take(graphTableBytes(maxStates)),
      capacity: graphTableCapacity(maxStates),
      stride,
      stored: exact ? this.#take((maxStates + 1) * stride) : undefined,
      count: this.#globals.count,
      maxCount: isPartial ? states : undefined,
    };
    const hashed = {
      tail: this.#runtime.tail,
      parent: this.#runtime.parent,
      sums: this.#globals.sums,
      keys,
      wordCount,
      touched: compiled.touched,
    };
    this.#functions.sums.body = defineSums(this.#functions.sums, hashed);
    defineGraphProbe(this.#functions.probe, table);
    this.#defineEmit(emit, compiled, hashed, records, stride, recent);
    cutStep.body = this.#cut(records);
    const unknownStep = [global.set(this.#label, i32.const(classes.labels.length - 1)), call(cutStep.index)];
    fail.body = isPartial ? unknownStep : this.#fringe.fail(unknownStep);
    this.#defineFlush(records, recent, table, stride, outputEnd, stepsEnd);
    this.#defineFind(hashed);
    this.#defineEnter(stride);
    this.#defineRun(compiled, stride, { records, atomWords });
    const addresses = { keys, input, inputBytes: statesPerRun * stride, output, steps, starts, atoms };
    return {
      ...addresses,
      annotations: this.#annotationCode?.addresses,
      known: { from: recent, to: table.table + graphTableBytes(maxStates) },
      pages: Math.ceil(this.#end / pageBytes) + 1,
      tables: compiled.tables,
    };
  }

  /** Adds a record to the batch: a successor's fingerprint, or 0 and the number of a known state. */
  #record(records: number, fingerprint: Code, number: Code, label = global.get(this.#label)): Code {
    const { batch } = this.#globals;
    const at = global.get(batch);
    return [
      i64.store(at, fingerprint, records),
      i32.store(at, label, records + labelOffset),
      i32.store(at, number, records + numberOffset),
      global.set(batch, i32.add(at, i32.const(recordBytes))),
      when(i32.geU(global.get(batch), i32.const(batchSize * recordBytes)), call(this.#functions.flush.index)),
    ];
  }

  #cut(records: number): Code {
    return [this.#annotationCode?.cut ?? nothing, this.#record(records, i64.const(0), i32.const(0))];
  }

  #defineEmit(
    emit: FunctionBuilder,
    compiled: CompiledModel,
    hashed: Parameters<typeof fingerprintCode>[1],
    records: number,
    stride: number,
    recent: number,
  ): void {
    const fingerprint = emit.local("i64");
    const cacheOffset = emit.local("i32");
    emit.body = [
      this.#fringe.leave(compiled, emit, stride, this.#cut(records)),
      this.#annotationCode?.step ?? nothing,
      // A representative may differ from the parent in any word.
      fingerprintCode(emit, hashed, fingerprint, this.#annotationCode ? undefined : local.get(0)),
      local.set(cacheOffset, recentOffset(local.get(fingerprint))),
      when(i64.eq(i64.load(local.get(cacheOffset), recent), local.get(fingerprint)), [
        this.#record(records, i64.const(0), i32.load(local.get(cacheOffset), recent + 8)),
        ret(),
      ]),
      advance(this.#runtime.tail, stride),
      this.#record(records, local.get(fingerprint), i32.const(0)),
    ];
  }

  #defineFlush(
    records: number,
    recent: number,
    table: GraphTable,
    stride: number,
    outputEnd: number,
    stepsEnd: number,
  ): void {
    const { flush, probe } = this.#functions;
    const { batch, out, stepTail, startTail, count, warmed } = this.#globals;
    const { tail } = this.#runtime;
    const { shift } = this.#options;
    const [record, from, to, number, before] = [
      flush.local("i32"),
      flush.local("i32"),
      flush.local("i32"),
      flush.local("i32"),
      flush.local("i32"),
    ];
    const fingerprint = flush.local("i64");
    const plus = (index: number, by: number): Code => local.set(index, i32.add(local.get(index), i32.const(by)));
    const recordLabel = i32.load(local.get(record), records + labelOffset);
    const writeStep: Code =
      shift === undefined
        ? [i32.store(global.get(stepTail), local.get(number)), i32.store(global.get(stepTail), recordLabel, 4)]
        : i32.store(global.get(stepTail), i32.or(i32.shl(local.get(number), i32.const(shift)), recordLabel));
    const home = (offset: number): Code =>
      i64.load(homeIn(table, i64.load(local.get(record), records + offset * recordBytes)));
    flush.body = [
      when(i32.eqz(global.get(batch)), ret()),
      // Prefetch the home entries, so that the cache misses overlap.
      local.set(record, i32.const(0)),
      loop([
        global.set(
          warmed,
          [0, 1, 2, 3, 4, 5, 6, 7].map(home).reduce((sum, one) => i64.xor(sum, one)),
        ),
        plus(record, 8 * recordBytes),
        brIf(i32.ltU(local.get(record), global.get(batch)), 0),
      ]),
      local.set(record, i32.const(0)),
      local.set(from, global.get(out)),
      local.set(to, local.get(from)),
      loop([
        local.set(fingerprint, i64.load(local.get(record), records)),
        local.set(number, i32.load(local.get(record), records + numberOffset)),
        when(i64.ne(local.get(fingerprint), i64.const(0)), [
          local.set(before, global.get(count)),
          local.set(number, call(probe.index, local.get(fingerprint), local.get(from), i32.const(1))),
          when(i32.ne(local.get(before), global.get(count)), [
            when(
              i32.ne(local.get(from), local.get(to)),
              memory.copy(local.get(to), local.get(from), i32.const(stride)),
            ),
            plus(to, stride),
          ]),
          plus(from, stride),
          local.set(before, recentOffset(local.get(fingerprint))),
          i64.store(local.get(before), local.get(fingerprint), recent),
          i32.store(local.get(before), local.get(number), recent + 8),
        ]),
        when(
          i32.eq(recordLabel, i32.const(nextState)),
          [
            // Record the address at which the state's steps start. The host adjusts it for earlier drains.
            i32.store(global.get(startTail), global.get(stepTail)),
            global.set(startTail, i32.add(global.get(startTail), i32.const(4))),
          ],
          [writeStep, global.set(stepTail, i32.add(global.get(stepTail), i32.const(shift === undefined ? 8 : 4)))],
        ),
        plus(record, recordBytes),
        brIf(i32.ltU(local.get(record), global.get(batch)), 0),
      ]),
      global.set(batch, i32.const(0)),
      global.set(out, local.get(to)),
      global.set(tail, local.get(to)),
      when(
        i32.or(i32.geU(global.get(out), i32.const(outputEnd)), i32.geU(global.get(stepTail), i32.const(stepsEnd))),
        call(this.#drain),
      ),
    ];
  }

  #defineFind(hashed: Parameters<typeof fingerprintCode>[1]): void {
    const { find, probe } = this.#functions;
    const fingerprint = find.local("i64");
    find.body = [
      fingerprintCode(find, hashed, fingerprint, undefined),
      call(probe.index, local.get(fingerprint), global.get(this.#runtime.tail), local.get(0)),
    ];
  }

  #defineEnter(stride: number): void {
    const enter = this.#module.function("enter", ["i32", "i32"], [], true);
    const { out, count } = this.#globals;
    const { tail } = this.#runtime;
    const before = enter.local("i32");
    enter.body = block(
      loop([
        brIf(i32.geU(global.get(tail), local.get(0)), 1),
        local.set(before, global.get(count)),
        i32.store(local.get(1), call(this.#functions.find.index, i32.const(1))),
        when(i32.ne(local.get(before), global.get(count)), [
          memory.copy(global.get(out), global.get(tail), i32.const(stride)),
          advance(out, stride),
        ]),
        advance(tail, stride),
        local.set(1, i32.add(local.get(1), i32.const(4))),
        br(0),
      ]),
    );
  }

  #defineRun(
    compiled: CompiledModel,
    stride: number,
    addresses: { readonly records: number; readonly atomWords: number },
  ): void {
    const { run, flush, sums } = this.#functions;
    const { atomTail, failed } = this.#globals;
    const { parent } = this.#runtime;
    const cells = i32.const(graphFrame + compiled.curOffset);
    run.body = [
      block(
        loop([
          brIf(i32.geU(local.get(0), local.get(1)), 1),
          global.set(parent, local.get(0)),
          call(compiled.unpack, local.get(0)),
          this.#fringe.enter(compiled, cells),
          this.#record(addresses.records, i64.const(0), i32.const(0), i32.const(nextState)),
          compiled.atoms === undefined
            ? nothing
            : [
                when(call(compiled.atoms, cells, global.get(atomTail)), [
                  global.set(failed, i32.const(1)),
                  call(flush.index),
                  ret(local.get(0)),
                ]),
                advance(atomTail, 4 * addresses.atomWords),
              ],
          compiled.touched.some((words) => isIncrementalCheaper(words, compiled.layout.wordCount))
            ? call(sums.index)
            : nothing,
          call(compiled.expand),
          local.set(0, i32.add(local.get(0), i32.const(stride))),
          br(0),
        ]),
      ),
      call(flush.index),
      local.get(0),
    ];
  }
}
