/**
 * Links a compiled model with a search that writes out its state graph. The result is the bytes of one WebAssembly
 * module and the metadata needed to run it.
 */

import { assert } from "../../base/support/index.ts";
import { type Model, stepClasses } from "../../language/ir/index.ts";
import type { Runtime } from "./code/compiled-model.ts";
import { compile } from "./compile.ts";
import { imageWords, type Layout, layOutAbstraction } from "./layout/layout.ts";
import { assembleProbe, type ProbeAssembly } from "./probe.ts";
import { type GraphAddresses, type GraphOptions, GraphWriter, graphFrame } from "./search/graph-writer.ts";
import { maxPages } from "./search/table-layout.ts";
import { ModuleBuilder } from "./wasm/module.ts";

export interface GraphAssembly {
  readonly search: Uint8Array<ArrayBuffer>;
  /** The number of states that the table was sized for. */
  readonly states: number;
  readonly wordCount: number;
  /** The number of words per state: atom bits, then refinement images. */
  readonly atomWords: number;
  /** For each refinement: the word range of its image, and the abstract model's engine. */
  readonly images: readonly GraphImage[];
  readonly addresses: GraphAddresses;
}

export interface GraphImage {
  readonly from: number;
  readonly to: number;
  /** Labels each step with the abstract model's fairness conditions. */
  readonly abstract: ProbeAssembly;
}

/** Assembles the abstract model of each refinement, and computes where its image lies among a state's atom words. */
export function graphImages(
  options: Pick<GraphOptions, "atoms" | "refinements">,
  layout: Layout,
): readonly GraphImage[] {
  const ends = imageWords(options, layout);
  return (options.refinements ?? []).map(({ abstraction }, at) => {
    assert(abstraction, "a refinement has an abstract model");
    const { model } = abstraction;
    const abstract = assembleProbe(layOutAbstraction(layout, abstraction), [], { classes: stepClasses(model) });
    return { from: ends[at] ?? 0, to: ends[at + 1] ?? 0, abstract };
  });
}

export interface GraphExports {
  /**
   * Expands the states between two addresses while the output buffers have space. Returns the address at which it
   * stopped.
   */
  readonly run: (from: number, to: number) => number;
  /** Returns the number of the state at `tail`. A new state is inserted if `enter` is 1; otherwise the result is 0. */
  readonly find: (enter: number) => number;
  /**
   * Inserts the states from `tail` up to `end` and writes their numbers at `numbers`. New states are appended at `out`.
   */
  readonly enter: (end: number, numbers: number) => void;
  readonly tail: WebAssembly.Global<"i32">;
  /** The write positions in the buffers of new states, steps, per-state step offsets, and atoms. */
  readonly out: WebAssembly.Global<"i32">;
  readonly stepTail: WebAssembly.Global<"i32">;
  readonly startTail: WebAssembly.Global<"i32">;
  readonly atomTail: WebAssembly.Global<"i32">;
  /** The number of states numbered so far. */
  readonly count: WebAssembly.Global<"i32">;
  /** Nonzero if an atom failed to evaluate in the last state. */
  readonly failed: WebAssembly.Global<"i32">;
  /** This and the following exports exist only with symmetry reduction. */
  readonly annotationTail?: WebAssembly.Global<"i32">;
  /**
   * Replace the state at `tail` with its representative, or with its image under the permutation in the renaming list.
   */
  readonly represent?: () => void;
  readonly rename?: () => void;
  /**
   * Returns nonzero if a result depended on the order of members, or if a state had too many images to find its
   * representative.
   */
  readonly namesMatter?: () => number;
}

export function assembleGraph(model: Model, layout: Layout, options: GraphOptions): GraphAssembly {
  const module = new ModuleBuilder();
  const drain = module.importFunction("graph", "drain", [], []);
  const crowded = module.importFunction("graph", "crowded", ["i32"], []);
  const ignored = module.function("ignore", ["i32"]);
  const ignoreDeadlock = module.function("deadlock");
  const emit = module.function("emit", ["i32"]);
  const cutStep = module.function("cut step");
  const fail = module.function("fail", ["i32"]);
  const label = module.global("i32");
  const runtime: Runtime = {
    frame: graphFrame,
    tail: module.global("i32", 0, "tail"),
    parent: module.global("i32"),
    site: module.global("i32"),
    emit: emit.index,
    fail: fail.index,
    deadlock: ignoreDeadlock.index,
    violated: ignored.index,
    reached: ignored.index,
    failed: ignored.index,
    image: ignored.index,
    crowded,
    labels: { classes: options.classes, label, cut: cutStep.index },
  };
  const writer = new GraphWriter(module, runtime, label, drain, options);
  const compiled = compile(model, layout, module, runtime, {
    properties: [],
    atoms: options.atoms,
    refinements: options.refinements,
    sorts: options.sorts,
    reportsRenaming: (options.sorts ?? []).length > 0,
  });
  const addresses = writer.define(compiled, emit, cutStep, fail);
  module.importMemory({ module: "graph", name: "memory", initial: addresses.pages, maximum: maxPages, shared: false });
  return {
    search: module.bytes(),
    states: options.states,
    wordCount: layout.wordCount,
    atomWords: imageWords(options, layout).at(-1) ?? 0,
    images: graphImages(options, layout),
    addresses,
  };
}
