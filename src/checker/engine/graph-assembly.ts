/**
 * A compiled model with a search that writes the graph of its states and steps, put together: the bytes of one WebAssembly
 * module, and what somebody needs to run it.
 */

import { assert } from "../../base/source/index.ts";
import { type Model, stepClasses } from "../../language/ir/index.ts";
import type { Runtime } from "./code/compiled-model.ts";
import { compile } from "./compile.ts";
import { imageWords, type Layout, layOutAbstraction } from "./layout/layout.ts";
import { assembleProbe, type ProbeAssembly } from "./probe.ts";
import { type GraphOptions, type GraphPlaces, GraphWriter, graphFrame } from "./search/graph-writer.ts";
import { mostPages } from "./search/table-layout.ts";
import { ModuleBuilder } from "./wasm/module.ts";

export interface GraphAssembly {
  readonly search: Uint8Array<ArrayBuffer>;
  /** How many its table was made for. */
  readonly states: number;
  readonly wordCount: number;
  /** Of each state: predicates, and then images. */
  readonly atomWords: number;
  /** By refinement: the words of its images, and the engine of what is refined. */
  readonly images: readonly GraphImage[];
  readonly places: GraphPlaces;
}

export interface GraphImage {
  readonly from: number;
  readonly to: number;
  /** Says of each step which of the abstract model's conditions of fairness it is of. */
  readonly abstract: ProbeAssembly;
}

/** The engines of what is refined, and where the images of states lie behind their predicates. */
export function graphImages(
  options: Pick<GraphOptions, "atoms" | "refinements">,
  layout: Layout,
): readonly GraphImage[] {
  const ends = imageWords(options, layout);
  return (options.refinements ?? []).map(({ abstraction }, at) => {
    assert(abstraction, "a refinement is of something");
    const { model } = abstraction;
    const abstract = assembleProbe(layOutAbstraction(layout, abstraction), [], { classes: stepClasses(model) });
    return { from: ends[at] ?? 0, to: ends[at + 1] ?? 0, abstract };
  });
}

export interface GraphExports {
  /** Expands the states between two addresses, as far as there is room for what follows; where it stopped. */
  readonly run: (from: number, to: number) => number;
  /** The number of the state whose words are at `tail`: entered when it is new and `enter` is 1, else 0. */
  readonly find: (enter: number) => number;
  /** Enters the states from `tail` to an address, and writes their numbers to another. New ones go to `out`. */
  readonly enter: (end: number, numbers: number) => void;
  readonly tail: WebAssembly.Global<"i32">;
  /** Where the words of new states, the steps, the starts of states among them, and predicates end. */
  readonly out: WebAssembly.Global<"i32">;
  readonly stepTail: WebAssembly.Global<"i32">;
  readonly startTail: WebAssembly.Global<"i32">;
  readonly atomTail: WebAssembly.Global<"i32">;
  /** States that have numbers. */
  readonly count: WebAssembly.Global<"i32">;
  /** A predicate of the last state that was looked at has no value. */
  readonly failed: WebAssembly.Global<"i32">;
  /** The rest is there where members are renamed. */
  readonly annotationTail?: WebAssembly.Global<"i32">;
  /** The state at `tail` becomes its representative, or its image under the list. */
  readonly represent?: () => void;
  readonly rename?: () => void;
  /** Not 0: it showed who was asked first, or a state had too many images to find its representative. */
  readonly namesMatter?: () => number;
}

export function assembleGraph(model: Model, layout: Layout, options: GraphOptions): GraphAssembly {
  const module = new ModuleBuilder();
  const drain = module.importFunction("graph", "drain", [], []);
  const crowded = module.importFunction("graph", "crowded", ["i32"], []);
  const ignored = module.function("ignore", ["i32"]);
  const nothingCounts = module.function("deadlock");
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
    deadlock: nothingCounts.index,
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
    tellsRenaming: (options.sorts ?? []).length > 0,
  });
  const places = writer.define(compiled, emit, cutStep, fail);
  module.importMemory({ module: "graph", name: "memory", initial: places.pages, maximum: mostPages, shared: false });
  return {
    search: module.bytes(),
    states: options.states,
    wordCount: layout.wordCount,
    atomWords: imageWords(options, layout).at(-1) ?? 0,
    images: graphImages(options, layout),
    places,
  };
}
