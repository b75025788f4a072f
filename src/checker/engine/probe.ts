/**
 * A probe is a compiled model without a search. Each action and property is a separate function that can be called and
 * timed individually, and each successor is passed to a listener immediately. It is slower than the search, which does
 * not use it for exploration; it serves profiling and random walks. It is assembled once and can be opened on any
 * thread. Its memory is:
 *
 *     | 1 KiB: fields of walks, random numbers, actor | parent words | successor words | private area (cells, temporaries, tables) |
 *     | hash keys (with `sorts`) | the memory of the loop (with `isGuided`) |
 */

import { assert } from "../../base/support/index.ts";
import {
  type DeadData,
  isStepProperty,
  randomCount,
  randomsPerSampler,
  type Sort,
  type StepClasses,
  type StepLabel,
} from "../../language/ir/index.ts";
import type { CompiledModel, CompileOptions } from "./code/compiled-model.ts";
import { randomKeys } from "./code/keys.ts";
import { compile } from "./compile.ts";
import type { Layout } from "./layout/layout.ts";
import { viewLayoutOf } from "./layout/views.ts";
import { defineWalkLoop, importWalkFunctions, type WalkExports, type WalkImports } from "./walks/loop.ts";
import { field, type WalkMemory } from "./walks/memory.ts";
import { call, i32 } from "./wasm/instructions.ts";
import { ModuleBuilder } from "./wasm/module.ts";
import { hasWebAssembly, pageBytes } from "./wasm/platform.ts";

/** The plain data that a thread needs to open a probe. */
export interface ProbeAssembly {
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly wordCount: number;
  readonly cellCount: number;
  readonly actionCount: number;
  /** How many random numbers the steps of a state read. It is 0 unless the model has sampling. */
  readonly randomCount: number;
  /** The indices of the properties that are checked, and whether each is a step property. */
  readonly properties: readonly { readonly position: number; readonly isStepProperty: boolean }[];
  /** For each refinement, where the images of a step are stored. */
  readonly images: ReadonlyMap<number, AssembledImage>;
  readonly labels?: readonly StepLabel[];
  /** The lookup tables that must be copied to memory. */
  readonly tables: readonly { readonly address: number; readonly values: readonly number[] }[];
  readonly observe: CompiledModel["observe"];
  readonly isConstrained: boolean;
  readonly pages: number;
  /** Present if the module has the loop of guided walks. `groupCount` is that of their views. */
  readonly loop?: { readonly memory: WalkMemory; readonly groupCount: number };
  /**
   * The addresses of the current state and its successor: as packed words (`parent`, `tail`) and as cells (`current`,
   * `next`).
   */
  readonly addresses: {
    readonly parent: number;
    readonly tail: number;
    readonly current: number;
    readonly next: number;
  };
}

/** Callbacks for events in the current state. Events without a callback are ignored. */
interface ProbeListener {
  /** A branch of `action` completed. `successor` holds the new state until the callback returns. */
  readonly emit: (action: number) => void;
  readonly reached?: (property: number) => void;
  readonly violated?: (property: number) => void;
  /** Evaluating a property failed. */
  readonly failed?: (property: number) => void;
  /** A step changed the abstract state of a refinement. `images` holds the abstract states before and after. */
  readonly image?: (property: number) => void;
  /** A branch of `action` failed. An index equal to the number of actions means that `terminal` failed. */
  readonly fail?: (action: number) => void;
  readonly deadlock?: () => void;
  /** A bound cut off a step. */
  readonly cutStep?: () => void;
  /** A capacity overflowed, such as a network's slots. All results so far are invalid. */
  readonly crowded: (network: number) => void;
  /** Required if the probe has the loop of guided walks. */
  readonly walk?: WalkImports;
}

export interface ProbeLoop extends NonNullable<ProbeAssembly["loop"]> {
  readonly exports: WalkExports;
  /** The whole memory, and the words of the current state in it. */
  readonly words: Int32Array;
  readonly parent: Uint32Array;
}

export interface Probe {
  /** Makes the state at this index of `words` the current state. */
  load(words: Uint32Array, at?: number): void;
  /** Runs all steps of the current state, in the same order as the interpreter. */
  expand(): void;
  /** For each action, a function that runs all its steps from the current state. */
  readonly actions: readonly (() => void)[];
  /** For each property index, a function that checks the current state (or, during `emit`, the current step). */
  readonly properties: ReadonlyMap<number, () => void>;
  /** During `emit`: returns 1 if the successor satisfies the constraints, 0 if not, or 2 if evaluation fails. */
  inside(): number;
  /** Sets the random numbers with which the steps of the current state sample large ranges. */
  setRandoms(randoms: readonly number[]): void;
  readonly successor: Uint32Array;
  /** During `emit` and `cutStep`: returns the step's label, if the assembly has labels. */
  label(): StepLabel | undefined;
  /** For each refinement, the images before and after the step, concatenated. */
  readonly images: ReadonlyMap<number, Uint32Array>;
  /** Evaluates the observed expression in the current state. Returns its cells, or undefined if evaluation fails. */
  observe(): Uint32Array | undefined;
  /** With `deadData`: writes the current state without its dead data to `successor`. */
  readonly removeDeadData?: () => void;
  /** With `sorts`, one of these is present: it replaces `successor` with its representative, or hashes its orbit. */
  readonly represent?: () => void;
  readonly hashOrbit?: () => number;
  /** The cells of the current state. */
  readonly cells: Int32Array;
  /** Returns the number of branches cut off so far. */
  readonly cut: () => number;
  readonly loop?: ProbeLoop;
}

/** The address of a step's two consecutive images, and the abstract engine that decides whether such a step exists. */
export interface AssembledImage {
  readonly address: number;
  readonly abstract: ProbeAssembly;
  /** Add this to a capacity id of the abstract model to get the corresponding id in the concrete model. */
  readonly capacityIdOffset: number;
}

/** `frame` is the address of the private area. */
export const assembleImages = (compiled: CompiledModel, frame: number): ReadonlyMap<number, AssembledImage> =>
  new Map(
    [...compiled.images].map(([position, { offset, layout }]) => [
      position,
      {
        address: frame + offset,
        abstract: assembleProbe(layout, []),
        capacityIdOffset: compiled.layout.model.networks.length - layout.model.networks.length,
      },
    ]),
  );

const base = 1024;
const actorAddress = base - 4;
const randomsAddress = base / 2;
/** Guided walks have larger bitsets than a search, so a definition that reads one has a longer key. */
const memoOfWalks = { maxMemoEntries: 2 ** 12, maxMemoWords: 512 };

interface ProbeOptions extends Pick<CompileOptions, "observed" | "deadData" | "sorts"> {
  /** The step classes from which labels are computed. */
  readonly classes?: StepClasses;
  /** Call `image` even for pairs that were reported recently. */
  readonly everyImage?: boolean;
  /** Add the loop of guided walks. */
  readonly isGuided?: boolean;
}

/** `checked` lists the indices of the properties to compile. */
export function assembleProbe(layout: Layout, checked: readonly number[], options: ProbeOptions = {}): ProbeAssembly {
  const { classes, observed, everyImage, deadData, sorts } = options;
  const { model, wordCount, cellCount } = layout;
  const module = new ModuleBuilder();
  const one = (name: string) => module.importFunction("probe", name, ["i32"], []);
  const functions = {
    emit: one("emit"),
    fail: one("fail"),
    violated: one("violated"),
    reached: one("reached"),
    failed: one("failed"),
    image: one("image"),
    crowded: one("crowded"),
    cutStep: module.importFunction("probe", "cutStep", [], []),
    deadlock: module.importFunction("probe", "deadlock", [], []),
  };
  const stateBytes = (4 * wordCount + 63) & ~63;
  const [parent, tail, frame] = [base, base + stateBytes, base + 2 * stateBytes];
  const guided = options.isGuided && {
    imports: { ...importWalkFunctions(module), emit: functions.emit },
    emit: module.function("collect", ["i32"]),
    views: viewLayoutOf(layout),
  };
  const tailGlobal = module.global("i32", tail);
  // A refused step is not cached, so that a walk fails whether or not its worker has met the same violation before.
  const cachesImage = guided ? i32.eqz(field("isHalted")) : everyImage ? i32.const(0) : undefined;
  const compiled = compile(
    model,
    layout,
    module,
    {
      ...functions,
      ...(guided && { emit: guided.emit.index, actor: actorAddress }),
      cachesImage,
      randoms: model.sampling && randomsAddress,
      frame,
      tail: tailGlobal,
      parent: module.global("i32", parent),
      site: module.global("i32"),
      labels: classes && { classes, label: module.global("i32", 0, "label"), cut: functions.cutStep },
    },
    { properties: checked, observed, deadData, sorts, ...(guided && memoOfWalks) },
  );
  module.exportFunction(compiled.unpack, "unpack");
  module.exportFunction(compiled.expand, "expand");
  if (compiled.inside !== undefined) module.exportFunction(compiled.inside, "inside");
  if (compiled.removeDeadData !== undefined) module.exportFunction(compiled.removeDeadData, "removeDeadData");
  if (compiled.observe) module.exportFunction(compiled.observe.index, "observe");
  for (const [action, index] of compiled.actions.entries()) module.exportFunction(index, `action${action}`);
  for (const [property, index] of compiled.properties) module.exportFunction(index, `property${property}`);
  module.exportGlobal(compiled.cut, "cut");
  const keys = {
    address: (frame + compiled.privateBytes + 63) & ~63,
    values: [...new Int32Array(randomKeys(compiled.orbits?.keyCount ?? 0, 0).buffer)],
  };
  if (compiled.representatives) module.exportFunction(compiled.representatives.index, "represent");
  if (compiled.orbits) {
    const hashOrbit = module.function("hash orbit", [], ["i32"]);
    hashOrbit.body = i32.wrap(call(compiled.orbits.index, i32.const(keys.address)));
    module.exportFunction(hashOrbit.index, "hashOrbit");
  }
  const addresses = { parent, tail, current: frame + compiled.curOffset, next: frame + compiled.nextOffset };
  const keysEnd = keys.address + 4 * keys.values.length;
  const parts = { module, compiled, tail: tailGlobal, addresses: { ...addresses, actor: actorAddress } };
  const loop = guided ? defineWalkLoop({ ...guided, ...parts }, guided.views, keysEnd) : undefined;
  const pages = Math.ceil((loop?.end ?? keysEnd) / pageBytes);
  module.importMemory({ module: "probe", name: "memory", initial: pages, maximum: pages, shared: false });
  return {
    bytes: module.bytes(),
    wordCount,
    cellCount,
    actionCount: model.actions.length,
    randomCount: Math.min(randomCount, randomsPerSampler * (model.sampling?.samplers.size ?? 0)),
    properties: [...compiled.properties.keys()].map((position) => ({
      position,
      isStepProperty: isStepProperty(model.properties[position]!),
    })),
    images: assembleImages(compiled, frame),
    labels: classes?.labels,
    tables: [
      ...compiled.tables.map(({ offset, values }) => ({ address: frame + offset, values })),
      keys,
      ...(loop?.tables ?? []),
    ],
    observe: compiled.observe,
    isConstrained: compiled.inside !== undefined,
    pages,
    addresses,
    ...(guided && loop && { loop: { memory: loop.memory, groupCount: guided.views.groupCount } }),
  };
}

export function openProbe(assembly: ProbeAssembly, listener: ProbeListener): Probe {
  const { pages, addresses, wordCount, cellCount } = assembly;
  if (!hasWebAssembly()) throw new RangeError("cannot allocate the memory of a compiled model without WebAssembly");
  const memory = new WebAssembly.Memory({ initial: pages, maximum: pages });
  const ignore = () => {};
  const imports = {
    memory,
    emit: listener.emit,
    crowded: listener.crowded,
    reached: listener.reached ?? ignore,
    violated: listener.violated ?? ignore,
    failed: listener.failed ?? ignore,
    image: listener.image ?? ignore,
    cutStep: listener.cutStep ?? ignore,
    fail: listener.fail ?? ignore,
    deadlock: listener.deadlock ?? ignore,
  };
  const instance = new WebAssembly.Instance(new WebAssembly.Module(assembly.bytes), {
    probe: imports,
    walk: { ...listener.walk },
  });
  const exported = (name: string): ((value?: number) => number) => {
    const found = instance.exports[name];
    assert(typeof found === "function", `the module exports ${name}`);
    return found as (value?: number) => number;
  };
  const unpack = exported("unpack");
  const expand = exported("expand");
  const inside = assembly.isConstrained ? exported("inside") : undefined;
  const observe = assembly.observe && exported("observe");
  const observed = assembly.observe && new Uint32Array(memory.buffer, assembly.observe.address, assembly.observe.cells);
  const cut = instance.exports.cut as WebAssembly.Global<"i64">;
  const input = new Uint32Array(memory.buffer, addresses.parent, wordCount);
  const randoms = new Uint32Array(memory.buffer, randomsAddress, 2 * assembly.randomCount);
  const label = instance.exports.label as WebAssembly.Global<"i32"> | undefined;
  for (const { address, values } of assembly.tables) new Int32Array(memory.buffer, address, values.length).set(values);
  return {
    load(words, at = 0) {
      for (let word = 0; word < wordCount; word++) input[word] = words[at + word]!;
      unpack(addresses.parent);
    },
    expand: () => void expand(),
    actions: Array.from({ length: assembly.actionCount }, (_, at) => exported(`action${at}`) as () => void),
    properties: new Map(
      assembly.properties.map(({ position, isStepProperty }) => {
        const run = exported(`property${position}`);
        return [position, isStepProperty ? () => void run() : () => void run(addresses.current)];
      }),
    ),
    inside: () => (inside === undefined ? 1 : inside(addresses.next)),
    label: () => assembly.labels?.[label?.value ?? 0],
    setRandoms(values) {
      for (const [at, value] of values.entries()) {
        randoms[2 * at] = value % 2 ** 32;
        randoms[2 * at + 1] = value / 2 ** 32;
      }
    },
    successor: new Uint32Array(memory.buffer, addresses.tail, wordCount),
    images: new Map(
      [...assembly.images].map(([position, { address, abstract }]) => [
        position,
        new Uint32Array(memory.buffer, address, 2 * abstract.wordCount),
      ]),
    ),
    observe: () => (observe?.(addresses.current) === 0 ? observed : undefined),
    removeDeadData: instance.exports.removeDeadData as Probe["removeDeadData"],
    represent: instance.exports.represent as Probe["represent"],
    hashOrbit: instance.exports.hashOrbit as Probe["hashOrbit"],
    cells: new Int32Array(memory.buffer, addresses.current, cellCount),
    cut: () => Number(cut.value),
    loop: assembly.loop && {
      ...assembly.loop,
      exports: instance.exports as unknown as WalkExports,
      words: new Int32Array(memory.buffer),
      parent: input,
    },
  };
}

function openRemovingProbe(layout: Layout, deadData: DeadData, sorts?: readonly Sort[]): Probe {
  const model = { ...layout.model, actions: [], constraints: [], terminal: [] };
  return openProbe(assembleProbe({ ...layout, model }, [], { deadData, sorts }), { emit() {}, crowded() {} });
}

/** Returns a function that removes the dead data of a packed state. Each call overwrites the previous result. */
export function deadDataRemover(layout: Layout, deadData: DeadData): (words: Uint32Array) => Uint32Array {
  const probe = openRemovingProbe(layout, deadData);
  return (words) => {
    probe.load(words);
    probe.removeDeadData!();
    return probe.successor;
  };
}

/**
 * Returns a function that gives a 32-bit hash of the packed state at an index, without its dead data. With `sorts`, all
 * states of an orbit have the same hash.
 */
export function liveDataHasher(
  layout: Layout,
  deadData: DeadData,
  sorts?: readonly Sort[],
): (states: Uint32Array, at: number) => number {
  const { load, removeDeadData, represent, hashOrbit, successor } = openRemovingProbe(layout, deadData, sorts);
  const { wordCount } = layout;
  return (states, at) => {
    load(states, at);
    removeDeadData!();
    if (hashOrbit) return hashOrbit();
    represent?.();
    let hash = 0;
    for (let word = 0; word < wordCount; word++) hash = Math.imul(hash ^ (hash >>> 15) ^ successor[word]!, 0x85ebca6b);
    return hash;
  };
}
