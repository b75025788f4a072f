/** Tests the disk-backed search on a toy model: against the interpreter's search, when it is stopped, and its fingerprints. */
import { describe, expect, it } from "vitest";
import { type DiskSearchOptions, type Outcome, search, searchOnDisk } from "../../../../../src/checker/search/index.ts";
import { supervised } from "../../../../supervised.ts";
import { type Counters, type Step, type Toy, toyEngine, toyMachine } from "../../../../unit/checker/engine/toy.ts";
import { MemoryStorage } from "./memory-storage.ts";

type Options = Partial<DiskSearchOptions> & { readonly fingerprintMask?: bigint };

/** With this budget, the table holds about a hundred states. */
const tiny = 4096;

async function onDisk(toy: Toy, { fingerprintMask, ...options }: Options = {}) {
  const all: DiskSearchOptions = {
    watch: supervised(),
    memoryBytes: tiny,
    seed: 1,
    workers: 1,
    storage: new MemoryStorage(),
    attempt: { stage: "unreduced", slots: [] },
    ...options,
  };
  const result = await searchOnDisk(toyMachine(toy), toyEngine(toy, { wide: true, fingerprintMask }), all);
  if (result.kind !== "done") throw new Error("crowded");
  return { ...result, outcome: withoutTime(result.outcome) };
}

const withoutTime = (outcome: Outcome<Counters, Step, number, string>) => ({
  ...outcome,
  statistics: { ...outcome.statistics, seconds: 0 },
});

const reference = async (toy: Toy, options: Options = {}) =>
  withoutTime(await search(toyMachine(toy), { watch: supervised(), ...options }));

const grid: Toy = { counters: 4, limit: 6 };

const cases: readonly [string, Toy, Options?][] = [
  ["counts states, transitions and depth", grid],
  ["finds a violated invariant", { ...grid, badSum: 15 }],
  ["finds a violation in the initial state", { ...grid, badSum: 0 }],
  ["finds a violation in the last state", { ...grid, badSum: 24 }],
  ["finds a violated step invariant", { ...grid, badStepSum: 14 }],
  ["prefers the invariant that is declared first", { ...grid, badSum: 15, badStepSum: 15 }],
  ["finds a deadlock", { ...grid, terminal: false }],
  ["ignores deadlocks on request", { ...grid, terminal: false }, { deadlock: false }],
  ["finds a failure", { ...grid, failingSum: 13 }],
  ["finds a failure and a violation at once", { ...grid, failingSum: 13, badSum: 14 }],
  ["checks states outside the constraints", { ...grid, maxSum: 12, badSum: 13 }],
  ["finds a reachable state outside the constraints", { ...grid, wantedSum: 13, maxSum: 12 }],
  ["reports an unreachable state", { ...grid, wantedSum: 99 }],
  ["counts cut steps", { ...grid, cutSum: 11, wantedSum: 3 }],
  [
    "continues after a violation",
    { ...grid, badSum: 5, badStepSum: 9, failingSum: 16 },
    { continueAfterViolation: true },
  ],
  ["stops at the state limit", grid, { maxStates: 1000 }],
  ["stops at the depth limit", grid, { maxDepth: 14 }],
  ["finds a violation at the depth limit", { ...grid, badSum: 13 }, { maxDepth: 14 }],
];

/** A clock that advances with each reading, so that pauses are due all the time. */
function fastClock(): () => number {
  let time = 0;
  return () => (time += 8);
}

describe("a disk-backed search", () => {
  it.each(cases)("%s", { tags: "slow" }, async (_name, toy, options) => {
    const expected = await reference(toy, options);
    for (const memoryBytes of [tiny, 2 ** 24])
      expect((await onDisk(toy, { ...options, memoryBytes })).outcome).toEqual(expected);
  });

  it.each([2 ** 18, 2 ** 26])(
    "counts every state once while the table grows or spills, in %i bytes",
    { tags: "slow" },
    async (memoryBytes) => {
      const { outcome, resources } = await onDisk({ counters: 6, limit: 7 }, { memoryBytes });
      expect(outcome.statistics).toMatchObject({ states: 8 ** 6, transitions: 6 * 7 * 8 ** 5 + 1 });
      expect(resources.bytesPerState * 8 ** 6).toBeLessThan(memoryBytes);
      expect(resources.collision).toBeCloseTo(8 ** 12 / 2 ** 97, 22);
    },
  );

  it("tells states apart by the extra fingerprint bits alone", async () => {
    const { outcome } = await onDisk(grid, { fingerprintMask: 0xfn << 60n });
    expect(outcome).toEqual(await reference(grid));
  });

  it("does not scan the disk or commit for each level of a deep model", async () => {
    const storage = new MemoryStorage();
    const states = 401 ** 2;
    const { outcome } = await onDisk({ counters: 2, limit: 400 }, { storage, memoryBytes: 4 * states });
    expect(outcome.statistics).toMatchObject({ states, depth: 801 });
    expect(storage.counts.commits).toBe(1);
    expect(storage.counts.bytesWritten).toBeGreaterThan(10 * states);
    expect(storage.counts.bytesRead).toBeLessThan(5 * storage.counts.bytesWritten);
  });

  it("keeps no files when it is complete, except those for traces", async () => {
    const storage = new MemoryStorage();
    await onDisk(grid, { storage });
    expect(storage.names).toEqual([]);
    await onDisk({ ...grid, badSum: 15 }, { storage });
    expect(storage.names.filter((name) => !/^(log|index)-/.test(name))).toEqual([]);
  });
});

describe("a resumed search", () => {
  it.each(cases)("%s, when it is interrupted again and again", async (_name, toy, options) => {
    const expected = await reference(toy, options);
    let storage = new MemoryStorage();
    for (let round = 0; ; round++) {
      let pauses = 0;
      const watch = supervised(
        { now: fastClock(), yieldToEventLoop: async () => void pauses++ },
        { stopsIf: () => pauses > 12 + 6 * round },
      );
      const memoryBytes = [tiny, 2 ** 14, 2 ** 20][round % 3];
      const { outcome } = await onDisk(toy, { ...options, storage, memoryBytes, watch });
      storage = storage.reopen();
      if (outcome.kind !== "holds" && outcome.limit === "interrupted") continue;
      expect(outcome).toEqual(expected);
      if (expected.statistics.states > 1) expect(round).toBeGreaterThan(0);
      break;
    }
    expect((await onDisk(toy, { ...options, storage })).outcome).toEqual(expected);
  });

  it("loses nothing that was committed when the disk is full", { tags: "slow" }, async () => {
    const toy = { ...grid, badSum: 22 };
    let storage = new MemoryStorage(0);
    for (let round = 0; ; round++) {
      storage.writesLeft = 7 * round;
      const { outcome } = await onDisk(toy, { storage });
      storage = storage.reopen();
      if (outcome.kind === "inconclusive" && outcome.limit === "disk") continue;
      expect(outcome).toEqual(await reference(toy));
      expect(round).toBeGreaterThan(10);
      break;
    }
  });

  it("continues past a state limit, and stays inconclusive under a lower one", async () => {
    const storage = new MemoryStorage();
    await onDisk(grid, { storage, maxStates: 1000 });
    expect((await onDisk(grid, { storage: storage.reopen(), maxDepth: 3 })).outcome).toMatchObject({ limit: "depth" });
    const resumed = storage.reopen();
    expect((await onDisk(grid, { storage: resumed })).outcome).toEqual(await reference(grid));
    expect(resumed.clearings).toEqual([]);
  });

  it("saves a checkpoint when it is cancelled between updates", async () => {
    const storage = new MemoryStorage();
    let calls = 0;
    const cancellable = <T>(work: () => T) => {
      const value = work();
      return ++calls > 10 && value === undefined ? { ended: "interrupted" as const } : { value };
    };
    const { outcome } = await onDisk(grid, { storage, watch: supervised({ cancellable, now: fastClock() }) });
    expect(outcome).toMatchObject({ limit: "interrupted" });
    expect(storage.committed).toMatchObject({ statistics: { states: outcome.statistics.states } });
    expect((await onDisk(grid, { storage: storage.reopen() })).outcome).toEqual(await reference(grid));
  });

  it("starts beside a checkpoint that was written by other code", async () => {
    const storage = new MemoryStorage();
    await onDisk({ ...grid, shift: 8 }, { storage, maxStates: 1000 });
    const resumed = storage.reopen();
    expect((await onDisk(grid, { storage: resumed })).outcome).toEqual(await reference(grid));
    expect(resumed.clearings).toEqual(["beside"]);
  });
});
