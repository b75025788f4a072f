/**
 * Tests that the compiled search has the same outcome as the interpreter's search, for every kind of violation and
 * limit.
 */
import { describe, expect, it } from "vitest";
import {
  type CompiledSearchOptions,
  type Outcome,
  search,
  searchCompiled,
} from "../../../../src/checker/search/index.ts";
import { realTime, supervised } from "../../../supervised.ts";
import { type Counters, type Step, type Toy, toyEngine, toyMachine } from "../../../unit/checker/engine/toy.ts";

type Options = Partial<CompiledSearchOptions>;

async function compiled(toy: Toy, options: Options = {}, engine = toyEngine(toy)) {
  const all: CompiledSearchOptions = {
    watch: supervised(realTime),
    memoryBytes: 2 ** 30,
    seed: 1,
    workers: 1,
    ...options,
  };
  const result = await searchCompiled(toyMachine(toy), engine, all);
  if (result.kind !== "done") throw new Error("crowded");
  return result;
}

const withoutTime = (outcome: Outcome<Counters, Step, number, string>) => ({
  ...outcome,
  statistics: { ...outcome.statistics, seconds: 0 },
});

async function compare(toy: Toy, options: Options = {}) {
  const { outcome } = await compiled(toy, options);
  const reference = await search(toyMachine(toy), { watch: supervised(), ...options });
  expect(withoutTime(outcome)).toEqual(withoutTime(reference));
  return outcome;
}

const grid: Toy = { counters: 3, limit: 9 };

describe("a compiled search", () => {
  it.each<[string, Toy, Options?]>([
    ["counts states, transitions and depth", grid],
    ["finds a violated invariant", { ...grid, badSum: 5 }],
    ["finds a violation in the initial state", { ...grid, badSum: 0 }],
    ["finds a violation in the last state", { ...grid, badSum: 27 }],
    ["finds a violated step invariant", { ...grid, badStepSum: 4 }],
    ["prefers the invariant that is declared first", { ...grid, badSum: 5, badStepSum: 5 }],
    ["prefers the shallower violation", { ...grid, badSum: 6, badStepSum: 5 }],
    ["finds a deadlock", { ...grid, terminal: false }],
    ["finds a deadlock and a violation in the same state", { ...grid, limit: 2, terminal: false, badSum: 6 }],
    ["ignores deadlocks on request", { ...grid, terminal: false }, { deadlock: false }],
    ["finds a failure", { ...grid, failingSum: 3 }],
    ["finds a failure and a violation at once", { ...grid, failingSum: 3, badSum: 4 }],
    ["finds a violation before a failure", { ...grid, failingSum: 4, badSum: 4 }],
    ["does not expand states outside the constraints", { ...grid, maxSum: 7 }],
    ["checks states outside the constraints", { ...grid, maxSum: 7, badSum: 8 }],
    ["finds a reachable state", { ...grid, wantedSum: 11 }],
    ["finds a reachable state outside the constraints", { ...grid, wantedSum: 8, maxSum: 7 }],
    ["reports an unreachable state", { ...grid, wantedSum: 99 }],
    ["counts cut steps", { ...grid, cutSum: 6 }],
    [
      "continues after a violation",
      { ...grid, badSum: 5, badStepSum: 9, failingSum: 12 },
      { continueAfterViolation: true },
    ],
    ["stops at the state limit", grid, { maxStates: 100 }],
    ["stops at the depth limit", grid, { maxDepth: 4 }],
    ["finds a violation at the depth limit", { ...grid, badSum: 3 }, { maxDepth: 4 }],
    ["checks only the selected properties", { ...grid, badSum: 3, badStepSum: 5 }, { only: ["Good"] }],
  ])("%s", async (_name, toy, options) => {
    await compare(toy, options);
  });

  it("returns a shortest trace of interpreter states", async () => {
    const outcome = await compare({ ...grid, badSum: 5 });
    expect(outcome).toMatchObject({ violations: [{ kind: "property", depth: 6, path: { steps: { length: 5 } } }] });
  });

  it("counts every state exactly once while the table grows", async () => {
    const { outcome, resources } = await compiled({ counters: 6, limit: 9 });
    expect(outcome.statistics.states).toBe(10 ** 6);
    expect(resources.bytesPerState).toBeLessThan(24);
    expect(resources.collision).toBeGreaterThan(0);
    expect(resources.collision).toBeLessThan(1e-6);
  });

  it("continues in the next table when one is full", async () => {
    const toy = { counters: 6, limit: 7 };
    const { outcome } = await compiled(toy, { maxTablePages: 30 }, toyEngine(toy, { tables: 4 }));
    expect(outcome.statistics.states).toBe(8 ** 6);
  });

  it("reports running out of memory, with the statistics so far", async () => {
    const { outcome } = await compiled({ counters: 6, limit: 9 }, { memoryBytes: 4 * 2 ** 20 });
    expect(outcome).toMatchObject({ kind: "inconclusive", limit: "memory" });
    expect(outcome.statistics.states).toBeGreaterThan(10_000);
    expect(outcome.statistics.states).toBeLessThan(10 ** 6);
  });

  it("can be interrupted", async () => {
    const toy = { counters: 7, limit: 9 };
    let time = 0;
    const options: CompiledSearchOptions = {
      watch: supervised({ now: () => (time += 60) }, { stopsIf: () => true }),
      memoryBytes: 2 ** 30,
      seed: 1,
      workers: 1,
    };
    const result = await searchCompiled(toyMachine(toy), toyEngine(toy), options);
    expect(result).toMatchObject({ kind: "done", outcome: { kind: "inconclusive", limit: "interrupted" } });
  });

  it("throws if the interpreter does not confirm a violation", async () => {
    const { outcome } = await compiled({ ...grid, badSum: 5 });
    expect(outcome.kind).toBe("violated");
    const options: CompiledSearchOptions = { watch: supervised(), memoryBytes: 2 ** 30, seed: 1, workers: 1 };
    await expect(
      searchCompiled(toyMachine({ ...grid, badSum: 6 }), toyEngine({ ...grid, badSum: 5 }), options),
    ).rejects.toThrow(/disagree/);
  });
});

describe("fingerprints", () => {
  it.each([0, 8, 16, 22, 26])(
    "distinguish states that differ only in bits %i and up of their words",
    { tags: "slow" },
    async (shift) => {
      const toy = { counters: 4, limit: 31, shift };
      const { outcome } = await compiled(toy);
      expect(outcome.statistics.states).toBe(32 ** 4);
    },
  );

  it("give the same count with other seeds", async () => {
    for (const seed of [1, 2, 3, 4]) {
      const { outcome } = await compiled({ counters: 5, limit: 7 }, { seed });
      expect(outcome.statistics.states).toBe(8 ** 5);
    }
  });

  it("lose states when deliberately weakened, except in exact mode", { tags: "slow" }, async () => {
    const toy = { counters: 3, limit: 9 };
    const fingerprintMask = 0xff000000n << 32n;
    const weak = await compiled(toy, {}, toyEngine(toy, { fingerprintMask }));
    expect(weak.outcome.statistics.states).toBeLessThan(257);
    const exact = await compiled(toy, {}, toyEngine(toy, { fingerprintMask, exact: true }));
    expect(exact.outcome.statistics.states).toBe(1000);
    expect(exact.resources.collision).toBe(0);
  });

  it("are not relied on in exact mode", async () => {
    const toy = { counters: 6, limit: 6 };
    const { outcome } = await compiled(toy, {}, toyEngine(toy, { exact: true }));
    expect(outcome.statistics.states).toBe(7 ** 6);
  });
});
