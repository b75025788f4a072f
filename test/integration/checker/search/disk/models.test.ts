/**
 * Tests that the disk-backed search gives the results of the search in memory on real and random models, with a memory
 * limit so small that it spills all the time, with workers, and when it is stopped and resumed.
 */
// @module-tag slow
import { describe, expect, it } from "vitest";
import { Supervisor } from "../../../../../src/base/support/index.ts";
import type { CheckerEnvironment } from "../../../../../src/checker/driver/request/environment.ts";
import type { SearchRequest } from "../../../../../src/checker/driver/request/request.ts";
import { checkModel } from "../../../../../src/checker/driver/search/check-model.ts";
import { toPlain } from "../../../../../src/checker/driver/search/plain-states.ts";
import { assemble, layOut } from "../../../../../src/checker/engine/index.ts";
import { asSearchable, createMachine, type State } from "../../../../../src/checker/interpreter/index.ts";
import { searchOnDisk } from "../../../../../src/checker/search/index.ts";
import { type Model, symmetryOf } from "../../../../../src/language/ir/index.ts";
import { modelOf } from "../../../../e2e/models/model.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { standardSample } from "../../../../sample.ts";
import { supervised } from "../../../../supervised.ts";
import { MemoryStorage } from "./memory-storage.ts";
import { diskSearchTests, onDisk, resumed, searched, tiny } from "./models.suite.ts";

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
    const options = { watch: supervised(), memoryBytes: tiny, seed: 1, workers: 1, maxStates: 500 };
    const disk = { storage: new MemoryStorage(), attempt: { stage: "reduced", slots: [] } } as const;
    const found = await searchOnDisk(asSearchable(machine), { assembly, encode }, { ...options, ...disk });
    const { states, transitions } = await searched(model, { sorts, maxStates: 500 });
    expect(found).toMatchObject({ outcome: { limit: "states", statistics: { states, transitions } } });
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
      new Supervisor(environment),
    );
    const { states, transitions, depth, cut } = statistics;
    return { states, transitions, depth, cut, properties, limit, symmetry, findings: findings.map(({ kind }) => kind) };
  }

  it("decides temporal properties if the graph fits in memory, and otherwise leaves them unknown", async () => {
    const model = modelOf("bench/models/two-phase-commit-live.spec", { settings: "Managers = 5" });
    const expected = await checked(model, {});
    expect(expected.limit).toBeUndefined();
    expect(await checked(model, { storage: new MemoryStorage() })).toEqual(expected);
    const short = await checked(model, { storage: new MemoryStorage(), maxMemory: tiny });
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
      return (await checkModel(createMachine(model), request, new Supervisor(environment))).statistics.collision;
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
    expect(await checked(modelIn(text), { storage, maxMemory: tiny, maxStates: 100 })).toMatchObject({
      limit: "states",
    });
    expect(storage.clearings.length).toBeGreaterThan(1);
    const again = storage.reopen();
    expect(await checked(modelIn(text), { storage: again, maxMemory: tiny })).toEqual(await checked(modelIn(text), {}));
    expect(again.clearings).toEqual([]);
  });
});

diskSearchTests(standardSample);
