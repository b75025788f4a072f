/**
 * Generates the loop of guided walks in a probe's module: it draws a step, checks the new state, and follows its views.
 * The caller sets up each walk, and reads its steps and views from `WalkMemory`.
 */
import { copyCells } from "../code/values.ts";
import type { ViewLayout } from "../layout/views.ts";
import { call, i32, local, ret } from "../wasm/instructions.ts";
import type { ModuleBuilder } from "../wasm/module.ts";
import { when } from "../wasm/structure.ts";
import { addToField, field, logEntry, successorEntry, type WalkMemory, walkMemoryAt } from "./memory.ts";
import { defineRandom } from "./random.ts";
import { defineSteps, type ProbeParts } from "./steps.ts";
import { eachAddress, folded, localOf, repeatWhile } from "./variables.ts";
import { defineViews, type ViewTracking } from "./views.ts";

/** The results of `advance`. After `outside`, the current state fails the constraints. */
export const walkStatus = { ended: 0, outside: 1, paused: 2 } as const;

export interface WalkExports {
  /** Seeds the generator with three words, and draws the speeds of the processes. */
  readonly seed: (a: number, b: number, c: number) => void;
  /** Returns an integer in `[0, bound)`. */
  readonly draw: (bound: number) => number;
  /** Checks the state at the probe's `parent`, and makes it the first of a walk. */
  readonly start: () => void;
  /**
   * Takes steps until the walk has `end` states, has no step or is halted. It pauses after a step if `shouldPause` says
   * so, or if `log`, `records` or `table` is full. The current state is always at `parent`.
   */
  readonly advance: (end: number) => number;
  /** Draws the next step by `weights`, without taking it. Returns 0 if there is none. */
  readonly drawStep: () => number;
  /** Runs and checks all steps of the current state. Only this detects a deadlock. */
  readonly expandAll: () => void;
}

export interface WalkImports {
  readonly shouldPause: () => boolean;
  /** Evaluating the constraints failed in a successor. */
  readonly failedConstraint: () => void;
  /** For a model with sampling: must set the random numbers of the state at `parent`. */
  readonly sample: () => void;
  /** With `hasRoute`: calls `drawStep` with weights of its own, and returns whether the last call found a step. */
  readonly followRoute: () => boolean;
}

export const importWalkFunctions = (module: ModuleBuilder): Readonly<Record<keyof WalkImports, number>> => ({
  shouldPause: module.importFunction("walk", "shouldPause", [], ["i32"]),
  failedConstraint: module.importFunction("walk", "failedConstraint", [], []),
  sample: module.importFunction("walk", "sample", [], []),
  followRoute: module.importFunction("walk", "followRoute", [], ["i32"]),
});

/** Exports `WalkExports`. The loop uses the memory from `address` to the returned `end`. */
export function defineWalkLoop(
  parts: ProbeParts,
  views: ViewLayout,
  address: number,
): { readonly memory: WalkMemory } & Pick<ViewTracking, "tables" | "end"> {
  const { module, compiled, imports, addresses } = parts;
  const { wordCount } = compiled.layout;
  const memory = walkMemoryAt(address, views, wordCount, compiled.actions.length);
  const step = defineSteps(parts, memory, defineRandom(module, memory));
  const tracking = defineViews(parts, memory, views);
  const enter = call(defineEnter(parts));

  const start = module.function("start", [], [], true);
  start.body = [enter, tracking.start];

  const advance = module.function("advance", ["i32"], ["i32"], true);
  const mustPause = [
    i32.eq(field("logEnd"), i32.const(memory.log.to)),
    i32.eq(field("recordsEnd"), i32.const(memory.records.to)),
    i32.geU(field("viewCount"), i32.const(memory.maxViews)),
    call(imports.shouldPause),
  ].reduce((some, one) => i32.or(some, one));
  const finish = (status: keyof typeof walkStatus) => ret(i32.const(walkStatus[status]));
  advance.body = [
    repeatWhile(i32.ltU(field("length"), local.get(0)), [
      when(i32.eqz(when(field("hasRoute"), call(imports.followRoute), call(step.index), "i32")), finish("ended")),
      i32.store(field("logEnd"), step.action, logEntry.action),
      i32.store(field("logEnd"), i32.load(step.entry, successorEntry.index), logEntry.index),
      addToField("length", i32.const(1)),
      copyCells(
        { base: i32.const(0), offset: addresses.parent },
        { base: step.entry, offset: successorEntry.words },
        wordCount,
      ),
      enter,
      when(i32.eqz(i32.load(step.entry, successorEntry.isInside)), finish("outside")),
      tracking.observe,
      when(mustPause, finish("paused")),
    ]),
    finish("ended"),
  ];
  return { memory, tables: tracking.tables, end: tracking.end };
}

/** () → (). Makes the state at `parent` the current one, completes its entry in the log, and checks it. */
function defineEnter({ module, compiled, imports, addresses }: ProbeParts): number {
  const { model, wordCount } = compiled.layout;
  const enter = module.function("enter");
  const [high, low] = [localOf(enter), localOf(enter)];
  const hash = [
    [high.set(i32.const(0x2545f491)), low.set(i32.const(0x9e3779b9))],
    eachAddress(enter, [addresses.parent, addresses.parent + 4 * wordCount], 4, (at) => [
      high.set(i32.mul(i32.xor(high.get, i32.load(at)), i32.const(0x85ebca6b))),
      high.set(folded(high, 15)),
      low.set(i32.rotl(i32.mul(i32.add(low.get, i32.load(at)), i32.const(0xc2b2ae35)), i32.const(13))),
    ]),
    high.set(i32.mul(folded(high, 13), i32.const(0x27d4eb2f))),
    low.set(i32.mul(folded(low, 16), i32.const(0x165667b1))),
    i32.store(field("logEnd"), folded(high, 16), logEntry.high),
    i32.store(field("logEnd"), folded(low, 15), logEntry.low),
  ];
  enter.body = [
    when(field("countsStates"), hash),
    addToField("logEnd", i32.const(logEntry.bytes)),
    call(compiled.unpack, i32.const(addresses.parent)),
    model.sampling ? call(imports.sample) : [],
    compiled.hasStateProperties ? call(compiled.check, i32.const(addresses.current)) : [],
  ];
  return enter.index;
}
