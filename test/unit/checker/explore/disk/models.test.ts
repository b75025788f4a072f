/**
 * Tests that the disk-backed search gives the results of the search in memory on real and random models, with a memory
 * limit so small that it spills all the time, with workers, and when it is stopped and resumed.
 */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { checkModel } from "../../../../../src/checker/checker/check-model.ts";
import { type CompiledRequest, compileAndSearch } from "../../../../../src/checker/checker/compiled.ts";
import type { CheckerEnvironment } from "../../../../../src/checker/checker/environment.ts";
import { toPlain } from "../../../../../src/checker/checker/plain-states.ts";
import type { SearchRequest } from "../../../../../src/checker/checker/request.ts";
import { assemble, layOut } from "../../../../../src/checker/engine/index.ts";
import { searchOnDisk } from "../../../../../src/checker/explore/index.ts";
import { asSearchable, createMachine, type State } from "../../../../../src/checker/interpreter/index.ts";
import { type Model, symmetryOf } from "../../../../../src/language/ir/index.ts";
import { modelOf } from "../../../../e2e/models/model.ts";
import { findingsOf, interpret, limitsOf, modelIn } from "../../../../fuzz/soundness/examine.ts";
import { modelOf as randomModel } from "../../../../fuzz/soundness/whole-model.ts";
import { includesSlow, isFull, isSampled } from "../../../../sample.ts";
import { bundleWorker, type WorkerBundle } from "../worker-bundle.ts";
import { MemoryStorage } from "./memory-storage.ts";

let bundle: WorkerBundle;
beforeAll(async () => {
  bundle = await bundleWorker();
});
afterAll(() => bundle.end());

const tiny = 2 ** 13;

async function searched(model: Model, options: Partial<CompiledRequest>) {
  const machine = createMachine(model);
  const request = { now: () => 0, memoryBytes: 2 ** 28, seed: 1, workers: 1, exact: false, ...options };
  const { outcome, marks } = await compileAndSearch(machine, request);
  return { ...findingsOf(outcome, machine), marks: outcome.kind === "holds" ? [...marks] : [] };
}

const onDisk = (storage = new MemoryStorage()) => ({
  memoryBytes: tiny,
  disk: { storage, stage: "unreduced" as const },
});
const withWorkers = () => ({ workers: 2, spreadFrom: 30, startWorker: bundle.startWorker });

/** Searches up to half of the states, and then resumes in another storage object, as a new process would. */
async function resumed(model: Model, options: Partial<CompiledRequest>, states: number) {
  const storage = new MemoryStorage();
  await searched(model, {
    ...options,
    ...onDisk(storage),
    maxStates: Math.min(states / 2, options.maxStates ?? states),
  });
  return searched(model, { ...options, ...onDisk(storage.reopen()) });
}

describe("bundled models", () => {
  const cases: readonly (readonly [path: string, config: string | undefined, isReduced: boolean])[] = [
    ["models/paxos.spec", undefined, true],
    ["models/from-tla/ewd840.spec", "four", false],
    ["models/from-tla/two-phase.spec", "five", true],
    ["models/raft.spec", undefined, true],
    ["models/two-phase-commit.spec", "partitioned", false],
    ["models/from-tla/ewd998-small.spec", undefined, false],
    ["models/from-tla/mc-lamport-mutex.spec", "three", false],
    ["models/as-written/two-phase-commit-majority.spec", undefined, false],
    ["models/multi-paxos.spec", undefined, true],
    ["bench/models/peterson.spec", undefined, false],
  ];

  it.each(cases.filter((_case, at) => isSampled(at, 10)))("%s, %s, symmetry: %s", async (path, config, isReduced) => {
    const model = modelOf(path, { config });
    const options = { maxStates: includesSlow ? 50_000 : 5000, sorts: isReduced ? symmetryOf(model).sorts : undefined };
    if (isReduced) expect(options.sorts).not.toEqual([]);
    const expected = await searched(model, options);
    expect(await searched(model, { ...options, ...onDisk(), ...withWorkers() })).toEqual(expected);
    expect(await resumed(model, options, expected.states)).toEqual(expected);
  });
});

describe("a deep model whose steps lead back to old states", () => {
  it("has the same results", async () => {
    const model = modelOf("bench/models/sliding-window.spec", { settings: "Messages = 300, Window = 100" });
    const expected = await searched(model, {});
    expect(expected.depth).toBe(601);
    expect(await searched(model, onDisk())).toEqual(expected);
    expect(await resumed(model, {}, expected.states)).toEqual(expected);
  });
});

describe("orbit fingerprints", () => {
  it("tell orbits apart by their extra bits alone", async () => {
    const model = modelOf("models/paxos.spec", {});
    const { sorts } = symmetryOf(model);
    const [machine, layout] = [createMachine(model), layOut(model)];
    const assembly = assemble(model, layout, { sorts, wide: true, fingerprintMask: 0xfn << 60n });
    expect(assembly.symmetric).toBe(false);
    const encode = (state: State) => layout.encode(toPlain(layout, state));
    const options = { now: () => 0, memoryBytes: tiny, seed: 1, workers: 1, maxStates: 500 };
    const disk = { storage: new MemoryStorage(), attempt: { stage: "reduced", slots: [] } } as const;
    const found = await searchOnDisk(asSearchable(machine), { assembly, encode }, { ...options, ...disk });
    const { states, transitions } = await searched(model, { sorts, maxStates: 500 });
    expect(found).toMatchObject({ outcome: { limit: "states", statistics: { states, transitions } } });
  });
});

describe("random models", () => {
  it.each([...new Array(includesSlow ? 150 : isFull ? 20 : 2).keys()])("model %i", async (run) => {
    const model = modelIn(randomModel(51, run));
    const limits = limitsOf(run, { maxStates: 3000 });
    const options = { ...limits, sorts: run % 4 === 1 ? symmetryOf(model).sorts : undefined };
    const expected = await searched(model, options);
    const storage = new MemoryStorage(run % 2 === 0 ? 0 : undefined);
    expect(await searched(model, { ...options, ...onDisk(storage), ...(run % 6 === 5 && withWorkers()) })).toEqual(
      expected,
    );
    expect(await resumed(model, options, expected.states)).toEqual(expected);
    if (!options.sorts && expected.states < 500) expect(expected).toMatchObject(await interpret(model, limits));
  });
});

describe("a whole check", () => {
  const environment: CheckerEnvironment = {
    now: () => 0,
    onInterrupt: () => () => {},
    yieldToEventLoop: async () => {},
    cancellable: (work) => ({ value: work() }),
  };

  const plain = { continue: false, deadlock: false, engine: "compiled", exact: false } as const;

  async function checked(model: Model, options: Partial<SearchRequest>) {
    const request = { ...plain, ...options };
    const { statistics, properties, limit, symmetry, findings } = await checkModel(
      createMachine(model),
      request,
      environment,
    );
    const { states, transitions, depth, cut } = statistics;
    return { states, transitions, depth, cut, properties, limit, symmetry, findings: findings.map(({ kind }) => kind) };
  }

  it("decides temporal properties if the graph fits in memory, and otherwise leaves them unknown", async () => {
    const model = modelOf("bench/models/two-phase-commit-live.spec", { settings: "Managers = 5" });
    const expected = await checked(model, {});
    expect(expected.limit).toBeUndefined();
    expect(await checked(model, { storage: new MemoryStorage() })).toEqual(expected);
    const short = await checked(model, { storage: new MemoryStorage(), memory: tiny });
    expect(short).toMatchObject({ states: expected.states, limit: "memory" });
    expect(new Set(short.properties.map(({ verdict }) => verdict))).toEqual(new Set(["holds", "unknown"]));
  });

  it("counts the graph's 64-bit fingerprints in P(missed), unless its size shows that it missed nothing", async () => {
    const model = modelOf("bench/models/two-phase-commit-live.spec", { settings: "Managers = 3" });
    const renaming = {
      sorts: symmetryOf(model).sorts,
      use: { types: ["ResourceManager"], refused: [], exact: true },
      fewStates: 0,
    };
    const collision = async (options: Partial<SearchRequest>) => {
      const request = { ...plain, storage: new MemoryStorage(), ...options };
      return (await checkModel(createMachine(model), request, environment)).statistics.collision;
    };
    expect(await collision({})).toBeLessThan(2 ** -80);
    expect(await collision({ renaming })).toBeGreaterThan(2 ** -65);
  });

  it("resumes with symmetry reduction, without repeating the first search for small models", async () => {
    const model = modelOf("bench/models/two-phase-commit.spec", { settings: "Managers = 7" });
    const { sorts } = symmetryOf(model);
    const renaming = { sorts, use: { types: ["ResourceManager"], refused: [], exact: true }, fewStates: 100 };
    const storage = new MemoryStorage();
    expect(await checked(model, { renaming, storage, maxStates: 400 })).toMatchObject({ limit: "states" });
    const again = storage.reopen();
    expect(await checked(model, { renaming, storage: again })).toEqual(await checked(model, { renaming }));
    expect(again.clearings).toEqual([]);
  });

  it("is recompiled when a network overflows, and resumes with the larger capacity", async () => {
    const text = `model Flood
      message Note { half: Bool }
      network unordered capacity 100
      process Sender as s[1..1] {
        durable count: 0..24 = 0
        action post when count < 24 { count := count + 1; send Note { half: count > 12 } to self }
        on Note when count = 24 { }
      }
      invariant Small: ∀ one ∈ Sender: one.count ≤ 24`;
    const storage = new MemoryStorage();
    expect(await checked(modelIn(text), { storage, memory: tiny, maxStates: 100 })).toMatchObject({ limit: "states" });
    expect(storage.clearings.length).toBeGreaterThan(1);
    const again = storage.reopen();
    expect(await checked(modelIn(text), { storage: again, memory: tiny })).toEqual(await checked(modelIn(text), {}));
    expect(again.clearings).toEqual([]);
  });
});
