/**
 * Compares a compiled model with the interpreter, state by state. The interpreter drives the exploration. In each state
 * the compiled code must produce the same successors in the same order, and the same failures, cuts, deadlock, property
 * results and constraint result. Runtime imports such as `emit` are JavaScript functions here, so no search is
 * involved.
 */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { spanText } from "../../../../src/base/source/index.ts";
import { firstDifference, fromPlain, toPlain } from "../../../../src/checker/driver/search/plain-states.ts";
import { compile } from "../../../../src/checker/engine/compile.ts";
import { type Layout, layOut } from "../../../../src/checker/engine/layout/layout.ts";
import { ModuleBuilder } from "../../../../src/checker/engine/wasm/module.ts";
import {
  asSearchable,
  createMachine,
  type Expansion,
  type Machine,
  type State,
} from "../../../../src/checker/interpreter/index.ts";
import {
  configurations,
  isStepProperty,
  type Library,
  link,
  lower,
  type Model,
} from "../../../../src/language/ir/index.ts";
import { parse } from "../../../../src/language/syntax/index.ts";
import { NothingCompared } from "../../../comparisons.ts";
import { verified } from "../../../fuzz/lowering/verifier.ts";

export interface Comparison {
  readonly states: number;
  readonly steps: number;
  /** A description of the first difference, or undefined if there is none. */
  readonly difference: string | undefined;
}

/** The model of a file, under one of its configurations. */
export function modelOf(path: string, configuration?: string): Model {
  return lowered(path, (name) => readFileSync(name, "utf8"), configuration);
}

export function modelOfText(text: string, configuration?: string): Model {
  return lowered("test.spec", () => text, configuration);
}

export function configurationNames(path: string): readonly string[] {
  const file = parse({ path, text: readFileSync(path, "utf8") });
  return (file.value?.units ?? [])
    .filter(({ kind }) => kind === "model")
    .flatMap((unit) => configurations(unit).map(({ name }) => name));
}

function lowered(path: string, read: (name: string) => string, wanted?: string): Model {
  const problems: string[] = [];
  const library: Library = {
    resolve: (use, from) => join(dirname(from), use),
    load: (name) => {
      const file = parse({ path: name, text: read(name) });
      problems.push(...file.diagnostics.map(({ rule, message }) => `${rule}: ${message}`));
      return { file: file.value, failed: file.diagnostics.length > 0 };
    },
  };
  const program = link(path, library);
  const unit = program.value?.units.find(
    (each) => each.kind === "model" && configurations(each).some(({ name }) => !wanted || name === wanted),
  );
  const configuration = unit && configurations(unit).find(({ name }) => !wanted || name === wanted);
  const model = program.value && unit && lower(program.value, unit, configuration?.settings ?? []);
  const diagnostics = [...program.diagnostics, ...(model?.diagnostics ?? [])];
  problems.push(
    ...diagnostics.map(({ rule, message, span }) => `${rule}: ${message} at ${span ? spanText(span) : "?"}`),
  );
  if (!model?.value) throw new Error(`no model in ${path}:\n${problems.join("\n")}`);
  return verified(model.value);
}

type Event =
  | { readonly kind: "step"; readonly action: number; readonly words: Uint32Array; readonly step: readonly number[] }
  | { readonly kind: "fail"; readonly action: number; readonly site: number };

const maxPages = 2048;

/** Instantiates a compiled model and records the events that it reports. */
export class Harness {
  readonly layout: Layout;
  readonly #memory: WebAssembly.Memory;
  readonly #exports: Record<string, (...values: number[]) => number>;
  readonly #cut: WebAssembly.Global<"i64">;
  readonly #site: WebAssembly.Global<"i32">;
  readonly #words: number;
  readonly #cur: number;
  readonly wasm: Uint8Array;
  readonly privateBytes: number;
  events: Event[] = [];
  deadlocked = false;
  crowded: number | undefined;
  properties: string[] = [];
  #checksSteps = false;
  #tail: number;

  /** `memoEntries` is the size of each property's cache. */
  constructor(model: Model, slots?: readonly (number | undefined)[], memoEntries = 64) {
    this.layout = layOut(model, { slots });
    const module = new ModuleBuilder();
    module.importMemory({ module: "test", name: "memory", initial: 1, maximum: maxPages, shared: false });
    const one = (name: string) => module.importFunction("test", name, ["i32"], []);
    const functions = {
      emit: one("emit"),
      fail: one("fail"),
      violated: one("violated"),
      reached: one("reached"),
      failed: one("failed"),
      crowded: one("crowded"),
      image: one("image"),
      deadlock: module.importFunction("test", "deadlock", [], []),
    };
    const words = 4 * this.layout.wordCount;
    const parent = 64;
    this.#tail = parent + ((words + 15) & ~15);
    const frame = this.#tail + ((words + 15) & ~15) + 1024;
    this.#words = parent;
    const runtime = {
      ...functions,
      frame,
      tail: module.global("i32", this.#tail),
      parent: module.global("i32", parent),
      site: module.global("i32", 0, "site"),
    };
    const compiled = compile(model, this.layout, module, runtime, { maxMemoEntries: memoEntries });
    for (const [name, index] of Object.entries({
      unpack: compiled.unpack,
      expand: compiled.expand,
      check: compiled.check,
      checkStep: compiled.checkStep,
      ...(compiled.inside === undefined ? {} : { inside: compiled.inside }),
    })) {
      module.exportFunction(index, name);
    }
    module.exportGlobal(compiled.cut, "cut");
    this.#cur = frame + compiled.curOffset;
    this.privateBytes = compiled.privateBytes;
    // A large allocation makes V8 run a full garbage collection, so the memory is no larger than necessary.
    const initial = Math.ceil((frame + compiled.privateBytes) / 65536) + 1;
    this.#memory = new WebAssembly.Memory({ initial, maximum: maxPages });
    this.wasm = module.bytes();
    const instance = new WebAssembly.Instance(new WebAssembly.Module(this.wasm as Uint8Array<ArrayBuffer>), {
      test: {
        memory: this.#memory,
        emit: (action: number) => {
          const found = this.#takeProperties(() => {
            if (this.#checksSteps) this.#call("checkStep");
          });
          this.events.push({ kind: "step", action, words: this.#read(this.#tail), step: found });
        },
        fail: (action: number) => void this.events.push({ kind: "fail", action, site: this.#site.value }),
        violated: (property: number) => void this.properties.push(`violated ${property}`),
        reached: (property: number) => void this.properties.push(`reached ${property}`),
        failed: (property: number) => void this.properties.push(`failed ${property}`),
        image: () => {},
        crowded: (network: number) => {
          this.crowded = network;
        },
        deadlock: () => {
          this.deadlocked = true;
        },
      },
    });
    this.#exports = instance.exports as Record<string, (...values: number[]) => number>;
    this.#cut = instance.exports.cut as WebAssembly.Global<"i64">;
    this.#site = instance.exports.site as WebAssembly.Global<"i32">;
  }

  #call(name: string, ...values: number[]): number {
    const found = this.#exports[name];
    if (!found) throw new Error(`no function ${name}`);
    return found(...values);
  }

  #read(address: number): Uint32Array {
    return new Uint32Array(this.#memory.buffer, address, this.layout.wordCount).slice();
  }

  #takeProperties(run: () => void): readonly number[] {
    const outer = this.properties;
    this.properties = [];
    run();
    const found = this.properties.map(
      (text) => (text.startsWith("violated") ? 1 : -1) * (1 + Number(text.split(" ")[1])),
    );
    this.properties = outer;
    return found;
  }

  /** Expands the encoded state, recording its steps and failures in `events`. */
  expand(words: Uint32Array): { readonly cut: number } {
    this.#load(words);
    this.events = [];
    this.deadlocked = false;
    this.#checksSteps = true;
    const before = this.#cut.value;
    this.#call("expand");
    return { cut: Number(this.#cut.value - before) };
  }

  check(words: Uint32Array): readonly string[] {
    this.#load(words);
    // Clear the successor buffer.
    new Uint32Array(this.#memory.buffer, this.#tail, words.length).fill(0);
    this.properties = [];
    this.#call("check", this.#cur);
    return this.properties;
  }

  inside(words: Uint32Array): number | undefined {
    this.#load(words);
    return this.#exports.inside ? this.#call("inside", this.#cur) : undefined;
  }

  #load(words: Uint32Array): void {
    new Uint32Array(this.#memory.buffer, this.#words, words.length).set(words);
    this.#call("unpack", this.#words);
  }
}

/** Compares the evaluators in the given distinct states and returns the first difference. */
export const differenceIn = (model: Model, states: readonly State[]): string | undefined =>
  compare(model, states.length, undefined, undefined, states).difference;

/** Compares up to `maxStates` states, starting from `starts` or, by default, the initial states. */
export function compare(
  model: Model,
  maxStates = 2000,
  slots?: readonly (number | undefined)[],
  memoEntries?: number,
  starts?: readonly State[],
): Comparison {
  const machine = createMachine(model);
  const harness = new Harness(model, slots, memoEntries);
  const comparing = new Comparing(machine, harness);
  try {
    return comparing.run(maxStates, starts);
  } catch (problem) {
    if (problem instanceof NetworkFull) {
      const more = harness.layout.slots.map((count, at) => (at === problem.network ? 2 * (count ?? 8) : count));
      return compare(model, maxStates, more, memoEntries, starts);
    }
    throw problem;
  }
}

class NetworkFull extends Error {
  readonly network: number;
  constructor(network: number) {
    super("crowded");
    this.network = network;
  }
}

class Comparing {
  readonly #machine: Machine;
  readonly #harness: Harness;
  readonly #layout: Layout;
  #steps = 0;
  readonly #reached = new Set<number>();
  readonly #locationOfSite = new Map<number, string>();

  constructor(machine: Machine, harness: Harness) {
    this.#machine = machine;
    this.#harness = harness;
    this.#layout = harness.layout;
  }

  run(maxStates: number, starts = this.#machine.initialStates().states): Comparison {
    const seen = new Set<string>();
    const queue: State[] = [];
    const enter = (state: State): void => {
      const key = this.#machine.key(state);
      if (seen.has(key)) return;
      seen.add(key);
      queue.push(state);
    };
    for (const state of starts) enter(state);
    let expanded = 0;
    for (let state = queue.shift(); state && expanded < maxStates; state = queue.shift()) {
      expanded += 1;
      const expansion = this.#machine.expand(state);
      const difference = this.#compareState(state, expansion);
      if (difference) return { states: expanded, steps: this.#steps, difference: `state ${expanded}: ${difference}` };
      const inside = asSearchable(this.#machine).inside(state);
      if ("value" in inside && !inside.value) continue;
      for (const { target } of expansion.steps) enter(target);
    }
    if (expanded === 0) throw new NothingCompared("there is no state to start from");
    return { states: expanded, steps: this.#steps, difference: undefined };
  }

  #encode(state: State): Uint32Array {
    const words = this.#layout.encode(toPlain(this.#layout, state));
    if (words instanceof Uint32Array) return words;
    throw new NetworkFull(words.crowded);
  }

  #compareState(state: State, expansion: Expansion): string | undefined {
    const { model } = this.#machine;
    const words = this.#encode(state);
    const plain = toPlain(this.#layout, state);
    const decoded = this.#layout.decode(words);
    const restored = fromPlain(this.#layout, this.#machine, decoded);
    if (this.#machine.key(restored) !== this.#machine.key(state))
      return `decoding what was encoded: ${firstDifference(model, plain, toPlain(this.#layout, restored))}`;
    const again = this.#layout.encode(decoded);
    if (!(again instanceof Uint32Array) || !same(words, again))
      return `encoding what was decoded: ${words} and ${again}`;
    const { cut } = this.#harness.expand(words);
    if (this.#harness.crowded !== undefined) throw new NetworkFull(this.#harness.crowded);
    const found = this.#harness.events.filter((event) => event.kind === "step");
    const context = () => `in ${JSON.stringify(plain, (key, value) => (key === "message" ? value.name : value))}`;
    for (const [at, step] of expansion.steps.entries()) {
      this.#steps += 1;
      const other = found[at];
      const { label } = step;
      const name = `${label.self ?? ""}.${label.action.name} ${label.picks.map(({ name: pick, value }) => `${pick}=${this.#machine.show(value)}`)} ${label.envelope ? `${label.envelope.from}>${label.envelope.to}` : ""}`;
      if (!other) return `step ${at} ${name} is missing (${found.length} of ${expansion.steps.length}) ${context()}`;
      const actual = model.actions[other.action];
      if (actual !== label.action) return `step ${at} is ${actual?.name}, not ${name} ${context()}`;
      const target = this.#encode(step.target);
      if (!same(target, other.words)) {
        const difference = firstDifference(model, this.#layout.decode(target), this.#layout.decode(other.words));
        return `step ${at} ${name}: ${difference ?? `words ${target} and ${other.words}`} ${context()}`;
      }
      const steps = model.properties.flatMap((property, position) => {
        if (property.kind !== "step invariant") return [];
        const answer = this.#machine.property(property, step.target, state);
        if ("failure" in answer) return [-(1 + position)];
        return answer.value ? [] : [1 + position];
      });
      if (String(steps) !== String(other.step)) return `step ${at} ${name}: step invariants ${steps} and ${other.step}`;
    }
    if (found.length > expansion.steps.length)
      return `${found.length - expansion.steps.length} more steps ${context()}`;
    const failures = expansion.failures.map(({ label }) => model.actions.indexOf(label.action));
    const events = this.#harness.events.filter(
      (event) => event.kind === "fail" && event.action < model.actions.length,
    ) as Extract<Event, { kind: "fail" }>[];
    const failed = events.map(({ action }) => action);
    if (String(failures) !== String(failed)) {
      const [first] = expansion.failures;
      return `failures of ${failures} and ${failed}: ${first?.failure.message ?? ""} ${context()}`;
    }
    const strange = this.#compareSites(expansion, events);
    if (strange) return `${strange} ${context()}`;
    if (cut !== expansion.cut) return `${expansion.cut} and ${cut} cut ${context()}`;
    const terminal = asSearchable(this.#machine).terminal(state);
    const deadlocked = expansion.deadlocked && "value" in terminal && !terminal.value;
    if (deadlocked !== this.#harness.deadlocked)
      return `deadlock ${deadlocked} and ${this.#harness.deadlocked} ${context()}`;
    return this.#compareProperties(state, words) ?? this.#compareInside(state, words);
  }

  /**
   * Checks that each failure site maps to one source location, so that keeping the first failure per site misses no
   * location.
   */
  #compareSites({ failures }: Expansion, events: readonly Extract<Event, { kind: "fail" }>[]): string | undefined {
    for (const [at, { site }] of events.entries()) {
      const failure = failures[at]?.failure;
      const location = failure ? asSearchable(this.#machine).classify(failure).location : "nothing";
      const before = this.#locationOfSite.get(site) ?? location;
      if (before !== location) return `site ${site} maps to both ${before} and ${location} (${failure?.message})`;
      this.#locationOfSite.set(site, location);
    }
    return undefined;
  }

  #compareProperties(state: State, words: Uint32Array): string | undefined {
    const expected = this.#machine.model.properties.flatMap((property, position) => {
      // Refinements are compared in test/unit/checker/driver/refinement, because the compiled code delegates them and
      // does not check them in every state.
      if (isStepProperty(property)) return [];
      if (property.kind === "reachable" && this.#reached.has(position)) return [];
      const answer = this.#machine.property(property, state);
      if ("failure" in answer) return [`failed ${position}`];
      if (property.kind === "reachable") {
        if (!answer.value) return [];
        this.#reached.add(position);
        return [`reached ${position}`];
      }
      return answer.value ? [] : [`violated ${position}`];
    });
    const actual = this.#harness.check(words);
    const names = (list: readonly string[]) =>
      list.map((text) => `${text} ${this.#machine.model.properties[Number(text.split(" ")[1])]?.name}`).join(", ");
    return String(expected) === String(actual) ? undefined : `properties: ${names(expected)} and ${names(actual)}`;
  }

  #compareInside(state: State, words: Uint32Array): string | undefined {
    const actual = this.#harness.inside(words);
    if (actual === undefined) return undefined;
    const answer = asSearchable(this.#machine).inside(state);
    const expected = "failure" in answer ? 2 : Number(answer.value);
    return expected === actual ? undefined : `inside ${expected} and ${actual}`;
  }
}

const same = (left: Uint32Array, right: Uint32Array): boolean =>
  left.length === right.length && left.every((word, at) => word === right[at]);
